package io.barnabas.storage.tier;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Samples;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.storage.tier.RemoteStore.Index;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens the remote store that an earlier commit has written. */
class TierSamplesTest {
    private static final String CLUSTER = "FZcszzvpTUuf3XExEIsdAA";
    private static final String MARKER = "tdHi9SJ0TviGIVDRgjZ8zg";

    @TempDir
    Path dir;

    private BuiltInStore store;
    private final List<RemoteSegment> segments = new ArrayList<>();

    @BeforeEach
    void openStore() throws IOException {
        store = new BuiltInStore(new FolderStore(Samples.FIRST.copy("tier-store", dir)), "sample", CLUSTER);
        List<String> keys = new ArrayList<>();
        store.list(entry -> keys.add(entry.key()));
        for (String key : keys) {
            if (key.endsWith(".log")) {
                segments.add(store.verify(ObjectKey.parse(key).orElseThrow()));
            }
        }
        segments.sort(Comparator.comparingLong(RemoteSegment::startOffset));
    }

    private byte[] log(RemoteSegment segment) throws IOException {
        try (InputStream in = store.readLog(segment, 0, segment.sizeBytes())) {
            return in.readAllBytes();
        }
    }

    private byte[] index(RemoteSegment segment, Index index) throws IOException {
        try (InputStream in = store.readIndex(segment, index)) {
            return in.readAllBytes();
        }
    }

    @Test
    void shouldReadTheSegmentsAndMarks() throws IOException {
        // When
        List<String> records = new ArrayList<>();
        for (RemoteSegment segment : segments) {
            records.addAll(Samples.texts(new MemoryRecords(ByteBuffer.wrap(log(segment))).batches()));
        }

        // Then
        assertEquals(List.of("0 1989:first", "1 1990:second", "2 1991:third"), records);
        RemoteSegment second = segments.get(1);
        assertEquals(new TopicPartition("history", 0), second.partition());
        assertEquals(List.of(1L, 1L), List.of(second.startOffset(), second.endOffset()));
        assertEquals("0\n1\n0 0\n", new String(index(second, Index.LEADER_EPOCH), UTF_8));
        assertEquals(Set.of(MARKER), store.markers());
        assertEquals(Set.of(75L, 76L), store.generations());
    }

    @Test
    void shouldWriteTheSameObjects() throws IOException {
        // Given
        Path folder = Files.createDirectory(dir.resolve("again"));
        BuiltInStore again = new BuiltInStore(new FolderStore(folder), "again", CLUSTER);

        // When
        again.putMarker(MARKER);
        again.putGeneration(75L);
        again.putGeneration(76L);
        for (RemoteSegment segment : segments) {
            again.copy(
                    segment,
                    new SegmentFiles(
                            Files.write(dir.resolve("log"), log(segment)),
                            Files.write(dir.resolve("index"), index(segment, Index.OFFSET)),
                            Files.write(dir.resolve("timeindex"), index(segment, Index.TIMESTAMP)),
                            null,
                            Files.write(dir.resolve("snapshot"), index(segment, Index.PRODUCER_SNAPSHOT)),
                            ByteBuffer.wrap(index(segment, Index.LEADER_EPOCH))));
        }

        // Then
        Path sample = Samples.FIRST.path("tier-store");
        for (Path file : Samples.filesBelow(sample)) {
            Path written = folder.resolve(sample.relativize(file));
            assertArrayEquals(Files.readAllBytes(file), Files.readAllBytes(written), written.toString());
        }
    }
}
