package io.barnabas.tools.topicbackup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.controller.ReplicaPlacer;
import io.barnabas.storage.log.checkpoint.OffsetCheckpointFile;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BrokerRestoreTest {
    @TempDir
    Path folder;

    private final FakeLog log = new FakeLog();
    private Backups backups;

    @BeforeEach
    void openStore() throws IOException {
        backups = new Backups(folder);
    }

    @TempDir
    Path dir;

    private ClusterPlan plan() throws Exception {
        SavedTopic topic = Backups.topic("orders", Map.of(), List.of(backups.copy(log, null)));
        return ClusterPlan.of(
                List.of(topic), List.of(new ReplicaPlacer.Candidate(1, Optional.empty())), any -> 1, 0, note -> {});
    }

    private void restore(ClusterPlan plan) throws Exception {
        new BrokerRestore(plan, 1, List.of(dir)).execute(backups.store, Backups.TRANSFER);
    }

    /** Returns the batches of each segment, as "base offset of the segment: first-last (records)". */
    private List<String> write(SavedPartition saved) throws Exception {
        try (LogWriter writer = new LogWriter(dir, Backups.topic("orders", Map.of(), List.of()), saved.start())) {
            backups.store.read(saved.chunks(), writer::add);
            writer.finish(saved.end());
        }
        List<String> found = new ArrayList<>();
        for (long base : LogFileNames.offsets(LogFileNames.list(dir), LogFileNames.LOG)) {
            byte[] bytes = Files.readAllBytes(LogFileNames.file(dir, base, LogFileNames.LOG));
            for (RecordBatch batch : new MemoryRecords(ByteBuffer.wrap(bytes)).batches()) {
                assertTrue(batch.isValid() && !batch.isTransactional() && !batch.hasProducerId(), batch::toString);
                found.add(base + ": " + batch.baseOffset() + "-" + batch.lastOffset() + " (" + batch.count() + ")");
            }
        }
        return found;
    }

    @Test
    void shouldLeaveNoGapForMarkersAndAbortedRecords() throws Exception {
        long nextMonth = Duration.ofDays(30).toMillis();
        log.transaction(ControlRecordType.ABORT, 1, 1)
                .transaction(ControlRecordType.COMMIT, 1, 1)
                .write(nextMonth)
                .start = 1;
        log.transaction(ControlRecordType.ABORT, 1);

        assertEquals(List.of("1: 1-2 (0)", "1: 3-5 (2)", "6: 6-8 (1)"), write(backups.copy(log, null)));
    }

    @Test
    void shouldBridgeMoreOffsetsThanASegmentCanHave() throws Exception {
        log.write(1).end = 3_000_000_000L;

        assertEquals(
                List.of(
                        "0: 0-2147483647 (1)",
                        "2147483648: 2147483648-2999999999 (0)",
                        "2147483648: 3000000000-3000000000 (1)"),
                write(backups.copy(log.write(1), null)));
    }

    @Test
    @Tag("slow")
    void shouldContinueOnlyItsOwnUnfinishedRestore() throws Exception {
        log.write(1);
        ClusterPlan plan = plan();
        Path object = folder.resolve(
                plan.topics().get(0).partitions().get(0).chunks().get(0).key());
        Path away = Files.move(object, folder.resolve("away"));
        assertThrows(UnusableException.class, () -> restore(plan));
        Files.move(away, object);

        assertThrows(TerseException.class, () -> restore(plan()));
        restore(plan);

        assertEquals(
                1L,
                new OffsetCheckpointFile(dir, OffsetCheckpointFile.HIGH_WATERMARK)
                        .read()
                        .get(new TopicPartition("orders", 0)));
        assertThrows(TerseException.class, () -> restore(plan));
    }
}
