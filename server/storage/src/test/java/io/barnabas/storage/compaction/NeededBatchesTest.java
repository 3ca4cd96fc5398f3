package io.barnabas.storage.compaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatch;
import java.util.List;
import org.junit.jupiter.api.Test;

class NeededBatchesTest {
    private final CompactedLog log = new CompactedLog();

    private void appendPlain(int batches) {
        for (int i = 0; i < batches; i++) {
            log.append("a=1");
        }
    }

    private void append(long producerId, boolean transactional, int batches) {
        for (int i = 0; i < batches; i++) {
            log.append(producerId, transactional, Compression.NONE, "a=1");
        }
    }

    private List<Long> needed(long stableOffset) {
        return needed(new NeededBatches(stableOffset));
    }

    private List<Long> needed(NeededBatches needed) {
        log.batches.forEach(needed::count);
        return log.batches.stream()
                .filter(needed::isNeeded)
                .map(RecordBatch::baseOffset)
                .toList();
    }

    @Test
    void shouldKeepTheEndsOfTheSegmentAndTheFirstBatchOfEachLeader() {
        appendPlain(3);
        for (int i = 0; i < 3; i++) {
            log.append("a=1").setPartitionLeaderEpoch(4);
        }

        assertEquals(List.of(0L, 3L, 5L), needed(Long.MAX_VALUE));
    }

    @Test
    void shouldKeepTheLastFiveStableBatchesOfAProducerAndAllUnstableOnes() {
        appendPlain(1);
        append(7, false, 7);
        appendPlain(2);
        append(7, false, 2);

        assertEquals(List.of(0L, 3L, 4L, 5L, 6L, 7L, 9L, 10L, 11L), needed(10));
    }

    @Test
    void shouldKeepTheFirstBatchAndTheMarkerOfEachTransaction() {
        appendPlain(1);
        append(7, true, 3);
        log.endTransaction(7, true);
        append(7, true, 7);
        log.endTransaction(7, false);
        appendPlain(1);

        assertEquals(List.of(0L, 1L, 4L, 5L, 7L, 8L, 9L, 10L, 11L, 12L, 13L), needed(Long.MAX_VALUE));
    }

    @Test
    void shouldKeepAllBatchesOfProducersBeyondTheLimit() {
        // Given room for one more producer
        NeededBatches needed = new NeededBatches(Long.MAX_VALUE);
        RecordBatch other = new CompactedLog().append("a=1");
        for (int i = 1; i < 100_000; i++) {
            other.setProducerState(100L + i, (short) 0, 0);
            needed.count(other);
        }

        // When
        appendPlain(1);
        append(7, false, 6);
        append(8, false, 6);

        // Then
        assertEquals(List.of(0L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L, 11L, 12L), needed(needed));
    }
}
