package io.barnabas.tests.integration;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.record.DefaultRecordBatch;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.record.Record;
import org.apache.kafka.common.record.RecordBatch;
import org.apache.kafka.common.record.Records;

/** Searches the files of running brokers for a text, as a thief of their disks would. Apache's library decompresses the batches. */
public final class Marks {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private Marks() {}

    public static void assertNowhere(BrokerCluster cluster, String mark) {
        assertEquals(List.of(), filesWith(cluster, mark), mark + " is readable");
    }

    public static List<Path> filesWith(BrokerCluster cluster, String mark) {
        return cluster.brokers().stream()
                .flatMap(broker -> filesWith(broker, mark).stream())
                .toList();
    }

    public static List<Path> filesWith(ClusterBroker broker, String mark) {
        return files(broker, file -> {
            byte[] content = read(file);
            return has(ByteBuffer.wrap(content), mark) || hasInBatch(content, mark);
        });
    }

    /** The files below the broker's data directory whose whole path matches. */
    public static List<Path> files(ClusterBroker broker, String regex) {
        return files(broker, file -> file.toString().matches(regex));
    }

    /** Starts again if a file has vanished, because it may only have been renamed. */
    private static List<Path> files(ClusterBroker broker, Predicate<Path> wanted) {
        if (!Files.exists(broker.dataDir())) {
            return List.of();
        }
        AtomicReference<List<Path>> found = new AtomicReference<>();
        Await.until("the files of broker " + broker.id() + " are read", LIMIT, () -> {
            try (Stream<Path> all = Files.walk(broker.dataDir())) {
                found.set(all.filter(path -> !Files.isDirectory(path))
                        .filter(wanted)
                        .sorted()
                        .toList());
                return true;
            }
        });
        return found.get();
    }

    public static byte[] read(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Tries every position, so that it also finds a batch behind a header or behind encrypted bytes. */
    private static boolean hasInBatch(byte[] content, String mark) {
        ByteBuffer bytes = ByteBuffer.wrap(content);
        for (int at = 0; at + DefaultRecordBatch.RECORD_BATCH_OVERHEAD <= content.length; at++) {
            if (content[at + Records.MAGIC_OFFSET] != RecordBatch.MAGIC_VALUE_V2) {
                continue;
            }
            int size = Records.LOG_OVERHEAD + bytes.getInt(at + Records.SIZE_OFFSET);
            if (size >= DefaultRecordBatch.RECORD_BATCH_OVERHEAD && size <= content.length - at) {
                RecordBatch batch =
                        MemoryRecords.readableRecords(bytes.slice(at, size)).firstBatch();
                if (batch.isValid() && has(batch, mark)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean has(RecordBatch batch, String mark) {
        for (Record record : batch) {
            if (has(record.key(), mark) || has(record.value(), mark)) {
                return true;
            }
        }
        return false;
    }

    private static boolean has(ByteBuffer bytes, String mark) {
        return bytes != null && ISO_8859_1.decode(bytes).toString().contains(mark);
    }
}
