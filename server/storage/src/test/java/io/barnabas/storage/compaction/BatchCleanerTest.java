package io.barnabas.storage.compaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.record.Compression;
import io.barnabas.common.record.CompressionType;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class BatchCleanerTest {
    private static final long NOW = 5_000_000;

    private final CompactedLog log = new CompactedLog();
    private final OffsetMap map = new OffsetMap(1 << 20, 0.9, 3, 4);

    private long clean(long firstDirty) {
        return log.clean(firstDirty, log.end, map, NOW);
    }

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void newestRecordOfEveryKeyStaysAtItsOffset(CompressionType type) {
        Compression codec = Compression.of(type);
        log.append(codec, "a=1", "b=1", "c=1");
        log.append(codec, "a=2", "d=1");
        RecordBatch last = log.append(codec, "e=1", "b=2");
        assertEquals(7, clean(0));
        assertEquals(List.of("2:c=1", "3:a=2", "4:d=1", "5:e=1", "6:b=2"), log.records());
        RecordBatch rewritten = log.batches.get(0);
        assertEquals(0, rewritten.baseOffset());
        assertEquals(2, rewritten.lastOffset());
        assertEquals(3, rewritten.partitionLeaderEpoch());
        assertEquals(type, rewritten.compressionType());
        assertTrue(rewritten.isValid());
        assertEquals(1_000_002, rewritten.maxTimestamp());
        assertSame(last, log.batches.get(2), "nothing of it went, so it is not written anew");
        assertEquals(7, log.stats.messagesRead());
        assertEquals(5, log.stats.messagesWritten());
    }

    @ParameterizedTest
    @CsvSource({"63, 126", "64, 128", "65, 130", "99, 198", "100, 200"})
    void shouldCleanALongBatchUpToTheFirstKeyThatDoesNotFit(int room, long expectedEnd) {
        // Given each key twice in a row
        log.append(IntStream.range(0, 200).mapToObj(i -> i / 2 + "=v").toArray(String[]::new));
        List<String> expected = IntStream.range(0, 200)
                .filter(i -> i % 2 == 1 || i >= expectedEnd)
                .mapToObj(log.records()::get)
                .toList();

        // When
        long end = log.clean(0, log.end, new OffsetMap((long) room * OffsetMap.BYTES_PER_ENTRY, 1, 3, 4), NOW);

        // Then
        assertEquals(expectedEnd, end);
        assertEquals(expected, log.records());
    }

    @ParameterizedTest
    @CsvSource({"0, GZIP", "0, LZ4", "1, SNAPPY", "1, LZ4"})
    void newestRecordOfEveryKeyStaysInItsOldFormat(byte magic, CompressionType type) {
        Compression codec = Compression.of(type);
        log.appendLegacy(magic, codec, "a=1", "b=1", "c=1");
        log.appendLegacy(magic, codec, "a", "b=2");
        log.append("d=1");
        clean(0);
        clean(log.end);
        assertEquals(List.of("2:c=1", "4:b=2", "5:d=1"), log.records());
        RecordBatch rewritten = log.batches.get(0);
        assertEquals(magic, rewritten.magic());
        assertEquals(type, rewritten.compressionType());
        assertTrue(rewritten.isValid());
    }

    @Test
    void rangeOfOffsetsAndSequencesStaysWhenTheLastRecordsGo() {
        log.append(9, false, Compression.NONE, "a=1", "b=1", "b=2");
        log.append(9, false, Compression.NONE, "b=3");
        clean(0);
        RecordBatch first = log.batches.get(0);
        assertEquals(List.of("0:a=1", "3:b=3"), log.records());
        assertEquals(2, first.lastOffset());
        assertEquals(0, first.baseSequence());
        assertEquals(2, first.lastSequence());
    }

    @Test
    void shouldKeepTheLastMarkerOfAnIdleLog() {
        log.isActiveSegmentEmpty = true;
        log.deleteRetentionMs = 0;
        log.append(7, true, Compression.NONE, "a=1");
        log.endTransaction(7, false);
        log.lastRecords.clear();

        clean(clean(clean(0)));

        assertEquals(List.of(1), log.batches.stream().map(RecordBatch::count).toList());
    }

    @Test
    void shouldKeepTheLastTombstoneOfAnIdleLog() {
        log.isActiveSegmentEmpty = true;
        log.appendLegacy((byte) 1, Compression.of(CompressionType.GZIP), "a=1", "b", "a");

        clean(0);

        assertEquals(List.of("2:a"), log.records());
    }

    @Test
    void shouldRemoveValuesButSetNoHorizonWhileAReplicaIsOutOfSync() {
        // Given
        log.append("a=1", "bb=1", "ccc=1");
        RecordBatch tombstone = log.append("a");
        log.append("bb", "ccc", "d=1");
        log.append(7, true, Compression.NONE, "d=aborted");
        log.endTransaction(7, false);
        RecordBatch marker = log.batches.get(4);
        log.lastRecords.clear();
        log.replicatedOffset = CleaningRun.HELD;

        // When
        clean(clean(0));

        // Then
        assertEquals(List.of("3:a", "4:bb", "5:ccc", "6:d=1"), log.records());
        assertSame(marker, log.batches.get(2));
        assertTrue(log.batches.stream().noneMatch(RecordBatch::hasDeleteHorizonMs));
        assertEquals(tombstone.sizeInBytes() + "bbccc".length() + marker.sizeInBytes(), log.stats.heldBytes());
    }

    @ParameterizedTest
    @CsvSource({"-1, 0", "0, 0", "1, 1", "2, 1", "3, 2"})
    void shouldDropOnlyWhatAllReplicasHaveHadAtItsHorizon(long replicatedOffset, int dropped) {
        // Given a tombstone at offset 0 and a marker at 2, with their horizons
        log.append("a");
        log.append(7, true, Compression.NONE, "b=1");
        log.endTransaction(7, true);
        log.append("b=2");
        log.lastRecords.clear();
        log.replicatedOffset = 0;
        clean(clean(0));
        assertEquals(0, log.stats.heldBytes());
        List<RecordBatch> before = List.copyOf(log.batches);

        // When
        log.replicatedOffset = replicatedOffset;
        log.clean(log.end, log.end, map, NOW + CompactedLog.DELETE_RETENTION_MS);

        // Then
        assertEquals(before.subList(dropped, 3), log.batches);
        assertEquals(dropped, log.stats.expiredMessages());
        assertEquals(
                before.subList(dropped, 2).stream()
                        .mapToInt(RecordBatch::sizeInBytes)
                        .sum(),
                log.stats.heldBytes());
    }

    @Test
    void shouldHoldTombstonesOfTheOldFormatsAndNotCountAnEmptyBatch() {
        RecordBatch tombstones = log.appendLegacy((byte) 1, Compression.of(CompressionType.GZIP), "a", "b");
        log.append(7, false, Compression.NONE, "c=1");
        log.append("c=2");
        log.replicatedOffset = CleaningRun.HELD;

        clean(0);

        assertEquals(List.of("0:a", "1:b", "3:c=2"), log.records());
        assertEquals(tombstones.sizeInBytes(), log.stats.heldBytes());
    }

    @Test
    void recordsAboveTheMapStayAndTheNextCleaningGoesOnThere() {
        log.append("a=1", "b=1", "a=2");
        log.append("c=1", "a=3", "c=2");
        OffsetMap small = new OffsetMap(2 * OffsetMap.BYTES_PER_ENTRY, 1, 1, 1);
        assertEquals(3, log.clean(0, log.end, small, NOW));
        assertEquals(List.of("1:b=1", "2:a=2", "3:c=1", "4:a=3", "5:c=2"), log.records());
        assertEquals(6, log.clean(3, log.end, small, NOW));
        assertEquals(List.of("1:b=1", "4:a=3", "5:c=2"), log.records());
    }

    @Test
    void tombstonesStayUntilTheHorizonThatTheFirstCleaningSets() {
        log.append("a=1");
        log.append("a", "b=1");
        clean(0);
        assertEquals(List.of("1:a", "2:b=1"), log.records());
        RecordBatch marked = log.batches.get(0);
        assertEquals(OptionalLong.of(NOW + CompactedLog.DELETE_RETENTION_MS), marked.deleteHorizonMs());
        assertEquals(1_000_001, marked.iterator().next().timestamp(), "records keep their time");
        assertTrue(marked.isValid());
        log.clean(3, log.end, map, NOW + CompactedLog.DELETE_RETENTION_MS - 1);
        assertSame(marked, log.batches.get(0));
        log.clean(3, log.end, map, NOW + CompactedLog.DELETE_RETENTION_MS);
        assertEquals(List.of("2:b=1"), log.records());
    }

    @Test
    void shouldCleanBatchesWithImpossibleTimes() {
        log.timestamp = -100;
        log.append("a=1", "b=1");
        log.append("a=2");
        clean(0);
        assertEquals(List.of("1:b=1", "2:a=2"), log.records());
        assertEquals(-99, log.batches.get(0).iterator().next().timestamp());
    }

    @Test
    void shouldKeepTheLastBatchOfTheRangeWithoutRecords() {
        // Given
        log.append("a=1");
        log.append("a");
        clean(0);

        // When
        log.clean(2, log.end, map, NOW + CompactedLog.DELETE_RETENTION_MS);

        // Then
        assertEquals(List.of(), log.records());
        assertEquals(1, log.batches.size());
        assertEquals(1, log.batches.get(0).lastOffset());
    }

    @Test
    void shouldKeepTombstonesWhenRetentionIsTheLargestLong() {
        // Given
        log.deleteRetentionMs = Long.MAX_VALUE;
        log.append("a=1");
        log.append("a", "b=1");

        // When
        clean(0);
        clean(3);

        // Then
        assertEquals(List.of("1:a", "2:b=1"), log.records());
        assertTrue(log.batches.get(0).deleteHorizonMs().orElseThrow() > NOW);
    }

    @Test
    void shouldKeepMarkersWhenRetentionIsTheLargestLong() {
        // Given
        log.deleteRetentionMs = Long.MAX_VALUE;
        log.append(7, true, Compression.NONE, "a=1");
        log.endTransaction(7, true);
        log.append("a=2");
        log.lastRecords.clear();

        // When
        clean(0);
        clean(3);
        clean(3);

        // Then
        assertTrue(log.batches.get(0).isControlBatch());
        assertEquals(1, log.batches.get(0).count());
    }

    @Test
    void shouldKeepTombstonesWithANegativeHorizonUntilTheyGetARealOne() {
        // Given
        RecordBatch overflowed = new RecordBatchBuilder(Compression.NONE)
                .deleteHorizonMs(Long.MIN_VALUE + NOW)
                .append(1_000_000, "a".getBytes(StandardCharsets.UTF_8), null)
                .build()
                .firstBatch();
        log.batches.add(overflowed);
        log.end = 1;

        // When
        clean(0);

        // Then
        assertEquals(List.of("0:a"), log.records());
        assertEquals(
                OptionalLong.of(NOW + CompactedLog.DELETE_RETENTION_MS),
                log.batches.get(0).deleteHorizonMs());
        assertEquals(1_000_000, log.batches.get(0).iterator().next().timestamp());
    }

    @Test
    void dataOfAbortedTransactionsGoesAndDoesNotShadowOlderValues() {
        log.append("a=1");
        log.append(7, true, Compression.NONE, "a=2", "x=1");
        log.append("b=1");
        log.endTransaction(7, false);
        log.append(7, true, Compression.NONE, "c=1");
        log.endTransaction(7, true);
        clean(0);
        assertEquals(List.of("0:a=1", "3:b=1", "5:c=1"), log.records());
        assertEquals(1, log.aborted.size(), "its marker stays and is in the index");
    }

    @Test
    void markersOutliveTheirDataUntilTheirOwnHorizon() {
        log.append(7, true, Compression.NONE, "a=1");
        log.endTransaction(7, false);
        log.append(8, true, Compression.NONE, "b=1");
        log.endTransaction(8, true);
        log.append("b=2");
        log.lastRecords.clear();
        clean(0);
        assertEquals(List.of("4:b=2"), log.records());
        assertEquals(3, log.batches.size(), "both markers had data before them");
        assertFalse(log.batches.get(0).hasDeleteHorizonMs());
        clean(4);
        assertEquals(3, log.batches.size());
        assertTrue(log.batches.get(0).hasDeleteHorizonMs());
        assertTrue(log.batches.get(1).hasDeleteHorizonMs());
        assertEquals(List.of(), log.aborted);
        log.clean(4, log.end, map, NOW + CompactedLog.DELETE_RETENTION_MS);
        assertEquals(1, log.batches.size());
    }

    @Test
    void lastBatchOfAnActiveProducerStaysWithoutRecords() {
        log.append(7, false, Compression.of(CompressionType.LZ4), "a=1", "b=1");
        log.append(8, true, Compression.NONE, "a=2", "b=2");
        log.endTransaction(8, false);
        log.append("a=3", "b=3");
        clean(0);
        assertEquals(List.of("5:a=3", "6:b=3"), log.records());
        RecordBatch idempotent = log.batches.get(0);
        assertEquals(0, idempotent.count());
        assertEquals(61, idempotent.sizeInBytes());
        assertEquals(7, idempotent.producerId());
        assertEquals(1, idempotent.lastSequence());
        assertEquals(1, idempotent.lastOffset());
        assertEquals(1_000_001, idempotent.maxTimestamp());
        assertTrue(idempotent.isValid());
        RecordBatch transactional = log.batches.get(1);
        assertTrue(transactional.isTransactional());
        assertEquals(0, transactional.count());
        clean(7);
        assertSame(idempotent, log.batches.get(0));
        assertSame(transactional, log.batches.get(1));
        log.lastRecords.clear();
        clean(7);
        assertFalse(log.batches.contains(idempotent));
    }

    @Test
    void lastMarkerOfAProducerWithoutDataStays() {
        log.append(8, true, Compression.NONE, "a=2");
        log.endTransaction(8, true);
        log.append("a=3");
        log.lastRecords.put(8L, new LastRecord(OptionalLong.empty(), (short) 0));
        clean(0);
        clean(2);
        log.clean(2, log.end, map, NOW + CompactedLog.DELETE_RETENTION_MS);
        assertTrue(log.batches.get(0).isControlBatch());
        assertEquals(0, log.batches.get(0).count(), "its fence is in the header");
    }

    @Test
    void recordsWithoutKeysGoAndAreCounted() {
        log.append("a=1");
        RecordBatch keyless = new RecordBatchBuilder(Compression.NONE)
                .baseOffset(1)
                .append(1, (byte[]) null, new byte[3])
                .build()
                .firstBatch();
        log.batches.add(keyless);
        log.end = 2;
        clean(0);
        assertEquals(List.of("0:a=1"), log.records());
        assertEquals(1, log.stats.invalidMessagesRead());
    }

    @Test
    void secondCleaningChangesNothing() {
        log.append(Compression.of(CompressionType.ZSTD), "a=1", "b", "c=1");
        log.append(7, true, Compression.NONE, "a=2");
        log.endTransaction(7, true);
        log.append("z=1", "c=2");
        clean(0);
        List<RecordBatch> once = List.copyOf(log.batches);
        clean(log.end);
        assertEquals(once, log.batches);
        for (RecordBatch batch : log.batches) {
            long before = batch.baseOffset() - 1;
            for (Record record : batch) {
                assertTrue(record.offset() > before);
                before = record.offset();
            }
        }
    }

    @Test
    void shouldCountTheRecordsOfBatchesThatAreDroppedUnread() {
        log.append(7, true, Compression.NONE, "a=1", "b=1");
        log.append(7, true, Compression.NONE, "c=1", "d=1");
        log.endTransaction(7, false);

        clean(0);

        assertEquals(5, log.stats.messagesRead());
        assertEquals(1, log.stats.messagesWritten());
    }

    @Test
    void shouldRemoveATombstoneWhoseHorizonIsZero() {
        log.deleteRetentionMs = 0;
        log.append("a", "b=1");

        log.clean(0, log.end, map, 0);
        clean(log.end);

        assertEquals(List.of("1:b=1"), log.records());
    }

    @Test
    void shouldMapAMarkerAtTheFirstDirtyOffsetAndTheDataBehindIt() {
        // Given a map with room for one key
        log.append(7, true, Compression.NONE, "a=1");
        log.endTransaction(7, false);
        log.append(7, true, Compression.NONE, "b=1", "b=2", "c=1");
        log.endTransaction(7, true);
        OffsetMap small = new OffsetMap(OffsetMap.BYTES_PER_ENTRY, 1, 1, 1);

        // When, then
        assertEquals(4, log.clean(1, log.end, small, NOW));
        assertEquals(List.of("3:b=2", "4:c=1"), log.records());
    }

    @ParameterizedTest
    @CsvSource({"0, 2", "1, 5"})
    void shouldCountBatchesWithoutLiveKeysAsCleanWhenTheMapIsFull(int keys, long end) {
        log.append(7, true, Compression.NONE, "a=1");
        log.endTransaction(7, false);
        log.append("b=1");
        log.append(7, true, Compression.NONE, "c=1");
        log.endTransaction(7, false);
        log.append("d=1");
        OffsetMap small = new OffsetMap((2L * keys + 1) * OffsetMap.BYTES_PER_ENTRY, 0.5, 1, 1);

        assertEquals(end, log.clean(1, log.end, small, NOW));
    }

    @Test
    void shouldKeepACommitMarkerAsLongAsItsData() {
        log.append(7, true, Compression.NONE, "a=1");
        log.endTransaction(7, true);
        log.append("b=1");

        assertKeepsAllBatchesBeyondTheHorizon();
    }

    @Test
    void shouldKeepAControlBatchOfAnUnknownType() {
        log.batches.add(new RecordBatchBuilder(Compression.NONE)
                .control(true)
                .appendControlRecord(1, ControlRecordType.UNKNOWN, ByteBuffer.allocate(1))
                .build()
                .firstBatch());
        log.end = 1;
        log.append("a=1");

        assertKeepsAllBatchesBeyondTheHorizon();
    }

    private void assertKeepsAllBatchesBeyondTheHorizon() {
        List<RecordBatch> before = List.copyOf(log.batches);
        clean(0);
        log.clean(log.end, log.end, map, NOW + CompactedLog.DELETE_RETENTION_MS);
        assertEquals(before, log.batches);
    }
}
