package io.barnabas.feature.encryption;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.Samples;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.record.FileRecords;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.coordination.EncryptionRules.KeySample;
import io.barnabas.coordination.znode.MasterKeyZNode;
import io.barnabas.storage.encryption.KeyWrap;
import io.barnabas.storage.encryption.Keyring;
import io.barnabas.storage.encryption.MasterKey.Wrapped;
import io.barnabas.storage.encryption.SegmentKey;
import io.barnabas.storage.encryption.TopicKey;
import io.barnabas.storage.encryption.TopicKeyFile;
import io.barnabas.storage.log.FetchIsolation;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.manager.LogManager;
import io.barnabas.storage.manager.LogManagers;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Opens the log directory with encrypted topics that an earlier commit has written. */
class EncryptionSamplesTest {
    private final KeyFile master = new KeyFile(Samples.FIRST.path("test-only-master.key"));

    @TempDir
    Path dir;

    private static List<String> records(LogManager logs, String topic) throws IOException {
        UnifiedLog log = logs.getLog(new TopicPartition(topic, 0)).orElseThrow();
        List<RecordBatch> batches = new ArrayList<>();
        for (long next = 0;
                next < log.logEndOffset();
                next = batches.get(batches.size() - 1).nextOffset()) {
            var read = log.read(next, 4096, FetchIsolation.LOG_END, true).records();
            MemoryRecords memory = read instanceof FileRecords file ? file.toMemory() : (MemoryRecords) read;
            batches.add(memory.firstBatch());
        }
        return Samples.texts(batches);
    }

    @Test
    void shouldReadAllRecordsExceptTheErasedOnes() throws IOException {
        // Given
        var settings = LogManagers.settings(List.of(Samples.FIRST.copy("log-dir", dir)));
        var config = LogConfig.of(Map.of("segment.index.bytes", "120"));
        try (var logs = new LogManager(settings, config, new ManualLoop(), Time.SYSTEM)) {
            logs.keys().use(new Keyring(master, new Random(1), Time.SYSTEM));

            // When
            LogManagers.start(logs, topic -> Map.of("barnabas.encryption", "" + topic.matches("orders|cards")));

            // Then
            assertEquals(List.of("0 alice:book", "2 carol:desk", "4 dave:chair"), records(logs, "orders"));
            assertEquals(List.of("0 alice:4111"), records(logs, "cards"));
            assertEquals(
                    List.of("0 p1:10", "1 p2:20", "2 p3:30", "3 p4:aborted", "5 p5:50"), records(logs, "payments"));
            assertTrue(logs.keys().isMarked());
        }
    }

    @ParameterizedTest
    @CsvSource({"cards-0, 0", "orders-0, 1"})
    void shouldWriteTheSameKeyFileAndKindOfSegment(String name, int olderKeys) throws IOException {
        // Given
        Path sample = Samples.FIRST.path("log-dir/" + name);
        TopicKey key = TopicKey.read(sample, master);
        Path segment = dir.resolve("00000000000000000000.log");

        // When
        key.file().write(dir);
        try (var file = FileChannel.open(segment, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            SegmentKey.create(file, key);
        }

        // Then
        assertEquals(olderKeys, key.file().olderKeys().size());
        assertEquals(
                Files.readString(sample.resolve("encryption.key")), Files.readString(dir.resolve(TopicKeyFile.NAME)));
        // The wrapped key after the magic number and the version is random.
        assertEquals(72, Files.size(segment));
        assertArrayEquals(
                Arrays.copyOf(Files.readAllBytes(sample.resolve(segment.getFileName())), 8),
                Arrays.copyOf(Files.readAllBytes(segment), 8));
    }

    @Test
    void shouldUnwrapTheProofOfTheMasterKey() throws IOException {
        // Given
        KeySample proof = MasterKeyZNode.decode(
                        Samples.FIRST.znodes("znodes.txt").get(MasterKeyZNode.PATH))
                .inUse();

        // When
        byte[] key = master.unwrap(new Wrapped(proof.masterKey(), proof.ciphertext()));

        // Then
        assertEquals(KeyWrap.KEY_BYTES, key.length);
    }
}
