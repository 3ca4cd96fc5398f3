package io.barnabas.common.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.message.FetchResponseData.AbortedTransaction;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.EmptiedBatch;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CommittedFilterTest {
    private static final long PRODUCER = 7;
    private static final long OTHER = 8;

    @Test
    void shouldDropOnlyMarkersWithoutAListOfAborts() {
        assertEquals(List.of(0L, 2L), accepted(null, data(0), abort(1), data(2), commit(3)));
    }

    @Test
    void shouldKeepTheCommitsOfAProducerAroundItsTwoAborts() {
        // Given a list that is not in the order of the offsets
        List<AbortedTransaction> aborts = List.of(abortedFrom(6), abortedFrom(2));

        // When
        List<Long> accepted =
                accepted(aborts, data(0), commit(1), data(2), abort(3), data(4), commit(5), data(6), abort(7), data(8));

        // Then
        assertEquals(List.of(0L, 4L, 8L), accepted);
    }

    @Test
    void shouldDropTwoAbortsThatFollowEachOther() {
        List<AbortedTransaction> aborts = List.of(abortedFrom(0), abortedFrom(2));

        assertEquals(List.of(4L), accepted(aborts, data(0), abort(1), data(2), abort(3), data(4)));
    }

    @Test
    void shouldDropTheRestOfAnAbortThatBeganBeforeTheFetch() {
        assertEquals(List.of(12L), accepted(List.of(abortedFrom(3)), data(10), abort(11), data(12)));
    }

    @Test
    void shouldEndAnAbortWhoseMarkerIsTheFirstBatch() {
        assertEquals(List.of(12L), accepted(List.of(abortedFrom(3)), abort(11), data(12)));
    }

    @Test
    void shouldNotEndAnAbortAtAControlBatchThatCompactionHasEmptied() {
        MemoryRecords emptied =
                new MemoryRecords(EmptiedBatch.of(commit(1).firstBatch()).buffer());

        assertEquals(List.of(4L), accepted(List.of(abortedFrom(0)), data(0), emptied, data(2), abort(3), data(4)));
    }

    @Test
    void shouldNotEndAnAbortAtAnUnknownControlRecord() {
        MemoryRecords unknown = batch(PRODUCER, 1)
                .control(true)
                .appendControlRecord(0, ControlRecordType.UNKNOWN, ByteBuffer.allocate(0))
                .build();

        assertEquals(List.of(4L), accepted(List.of(abortedFrom(0)), data(0), unknown, data(2), abort(3), data(4)));
    }

    @Test
    void shouldKeepOtherProducersApartFromAnAbort() {
        MemoryRecords other = withRecord(batch(OTHER, 1));
        MemoryRecords otherMarker = marker(OTHER, 2, ControlRecordType.COMMIT);
        MemoryRecords plain = withRecord(new RecordBatchBuilder(Compression.NONE).baseOffset(3));

        assertEquals(List.of(1L, 3L), accepted(List.of(abortedFrom(0)), data(0), other, otherMarker, plain, data(4)));
    }

    /** Returns the first offsets of the batches that the filter accepts. */
    private static List<Long> accepted(List<AbortedTransaction> aborts, MemoryRecords... batches) {
        return Stream.of(batches)
                .map(MemoryRecords::firstBatch)
                .filter(new CommittedFilter(aborts)::accepts)
                .map(RecordBatch::baseOffset)
                .toList();
    }

    private static AbortedTransaction abortedFrom(long offset) {
        return new AbortedTransaction().setProducerId(PRODUCER).setFirstOffset(offset);
    }

    private static MemoryRecords data(long offset) {
        return withRecord(batch(PRODUCER, offset));
    }

    private static MemoryRecords withRecord(RecordBatchBuilder batch) {
        return batch.append(0, new byte[1], new byte[1]).build();
    }

    private static RecordBatchBuilder batch(long producer, long offset) {
        return new RecordBatchBuilder(Compression.NONE)
                .baseOffset(offset)
                .producerState(producer, (short) 0, 0)
                .transactional(true);
    }

    private static MemoryRecords abort(long offset) {
        return marker(PRODUCER, offset, ControlRecordType.ABORT);
    }

    private static MemoryRecords commit(long offset) {
        return marker(PRODUCER, offset, ControlRecordType.COMMIT);
    }

    private static MemoryRecords marker(long producer, long offset, ControlRecordType type) {
        return MemoryRecords.withEndTransactionMarker(
                offset, 0, producer, (short) 0, new EndTransactionMarker(type, 0));
    }
}
