package io.barnabas.storage.compaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.record.RecordBatch;
import java.util.List;
import org.junit.jupiter.api.Test;

class KnownRecordsTest {
    private final CompactedLog log = new CompactedLog();
    /** A map for three keys, which tracks twelve offsets. */
    private final OffsetMap map = new OffsetMap(3 * OffsetMap.BYTES_PER_ENTRY, 1, 3, 4);

    /** Cleans the log, and returns the known newest records of each batch that it had before. */
    private String clean(long firstDirty) {
        List<RecordBatch> before = List.copyOf(log.batches);
        log.clean(firstDirty, log.end, map, 0);
        return before.stream().map(map.known()::newestOf).toList().toString();
    }

    /** Overwrites the offset delta of the batch's first record. */
    private static void moveFirstRecord(RecordBatch batch, int delta) {
        batch.buffer().put(RecordBatch.RECORD_BATCH_OVERHEAD + 3, (byte) (2 * delta));
    }

    @Test
    void shouldKnowDirtyBatchesUnlessATombstoneStays() {
        // Given
        log.append("a=0", "a=1");
        log.append("a", "b=1");
        log.append("c=1", "a=2");
        log.append("b=2", "c");

        // When
        String known = clean(1);

        // Then
        assertEquals("[null, {}, {1}, null]", known);
        assertEquals(List.of("5:a=2", "6:b=2", "7:c"), log.records());
    }

    @Test
    void shouldLookUpTheKeysBeyondTheTrackedOffsets() {
        // Given
        log.append("a=1", "a=2", "a=3", "a=4", "a=5", "a=6", "a=7", "a=8", "a=9", "b=1", "c=1");
        log.append("a=10", "a=11");
        log.append("a=12", "b=2");

        // When
        String known = clean(0);

        // Then
        assertEquals("[{10}, null, null]", known);
        assertEquals(List.of("10:c=1", "13:a=12", "14:b=2"), log.records());
    }

    @Test
    void shouldKeepTheRestOfTheBatchThatFillsTheMap() {
        // Given
        log.append("a=1", "b=1");
        log.append("c=1", "a=2", "d=1", "b=2");

        // When
        String known = clean(0);

        // Then
        assertEquals("[{1}, null]", known);
        assertEquals(List.of("1:b=1", "2:c=1", "3:a=2", "4:d=1", "5:b=2"), log.records());
    }

    @Test
    void shouldKeepARecordWhoseOffsetAReplacedRecordClaimsToo() {
        // Given
        moveFirstRecord(log.append("a=1"), 1);
        log.append("b=1");
        log.append("a=2");

        // When
        clean(0);

        // Then
        assertEquals(List.of("1:b=1", "2:a=2"), log.records());
    }
}
