package io.barnabas.console.groups;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.FetchResponseData.AbortedTransaction;
import io.barnabas.common.message.FetchResponseData.FetchableTopicResponse;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.CompressionType;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.console.cluster.FakeCluster;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TimeLagsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final long NOW = 10_000;
    private static final long PRODUCER = 7;

    private final FakeCluster cluster = new FakeCluster(1).topic("orders", List.of(1));
    private final long[] bounds = cluster.logs.get(ORDERS);
    private final List<RecordBatch> log = new ArrayList<>();
    private final List<AbortedTransaction> aborted = new ArrayList<>();
    private long stableOffset = Long.MAX_VALUE;
    private long fetchMs;
    private int fetches;

    TimeLagsTest() {
        cluster.time.pass(NOW, TimeUnit.MILLISECONDS);
        cluster.sendResponse(FetchRequestData.class, this::fetch);
    }

    /** Returns three batches at most. */
    private FetchResponseData fetch(FetchRequestData request) {
        fetches++;
        cluster.time.pass(fetchMs, TimeUnit.MILLISECONDS);
        long offset = request.topics().get(0).partitions().get(0).fetchOffset();
        boolean isIsolated = request.isolationLevel() == 1;
        List<RecordBatch> batches = log.stream()
                .filter(batch -> batch.lastOffset() >= offset && !(isIsolated && batch.baseOffset() >= stableOffset))
                .limit(3)
                .toList();
        ByteBuffer bytes = ByteBuffer.allocate(
                batches.stream().mapToInt(RecordBatch::sizeInBytes).sum());
        batches.forEach(batch -> bytes.put(batch.buffer()));
        PartitionData data = new PartitionData()
                .setErrorCode((offset < bounds[0] ? Errors.OFFSET_OUT_OF_RANGE : Errors.NONE).code())
                .setAbortedTransactions(isIsolated ? aborted : null)
                .setRecords(new MemoryRecords(bytes.flip()));
        return new FetchResponseData().setResponses(List.of(new FetchableTopicResponse().setPartitions(List.of(data))));
    }

    private void append(MemoryRecords batch) {
        log.add(batch.firstBatch());
        bounds[1] = batch.firstBatch().nextOffset();
    }

    private static RecordBatchBuilder batch(long offset) {
        return new RecordBatchBuilder(Compression.NONE).baseOffset(offset);
    }

    private void message(long offset, long ageMs) {
        append(batch(offset).append(NOW - ageMs, null, new byte[1]).build());
    }

    private void inTransaction(long offset, long ageMs) {
        append(batch(offset)
                .producerState(PRODUCER, (short) 0, 0)
                .transactional(true)
                .append(NOW - ageMs, null, new byte[1])
                .build());
    }

    private void marker(long offset, ControlRecordType type) {
        append(MemoryRecords.withEndTransactionMarker(
                offset, 0, PRODUCER, (short) 0, new EndTransactionMarker(type, 0)));
    }

    private GroupOffset at(long committed) {
        return new GroupOffset(ORDERS, committed, GroupOffset.UNKNOWN).withLag(bounds[0], bounds[1]);
    }

    private Long lagMs(long committed) {
        return cluster.groups.timeLagsMs(List.of(List.of(at(committed)))).get(at(committed));
    }

    private List<GroupOffset> offsets(int count) {
        return IntStream.range(0, count).mapToObj(this::at).toList();
    }

    @Test
    void shouldMeasureTheAgeOfTheOldestUnreadMessage() {
        message(0, 900);
        message(1, 500);
        message(2, -100);
        assertEquals(List.of(900L, 500L, 0L), List.of(lagMs(0), lagMs(1), lagMs(2)));
    }

    @Test
    void shouldNotTakeASlowRemoteStoreForAGroupWithoutLag() {
        bounds[1] = 9;
        cluster.localStarts.put(ORDERS, 5L);

        assertNull(lagMs(0));
    }

    @Test
    void shouldReadNothingForAGroupAtTheEndOfAnIdleTopic() {
        message(0, 900);
        assertEquals(0, lagMs(1));
        assertEquals(0, fetches);
    }

    @Test
    void shouldBeginAtTheLogStart() {
        message(5, 900);
        bounds[0] = 5;
        assertEquals(900, lagMs(1));
        bounds[0] = 6;
        assertEquals(0, lagMs(1));
    }

    @Test
    void shouldSkipWhatCompactionHasRemoved() {
        message(0, 900);
        append(batch(3).producerState(PRODUCER, (short) 0, 0)
                .append(0, null, new byte[1])
                .build());
        log.get(1).buffer().putInt(RecordBatch.RECORD_BATCH_OVERHEAD - Integer.BYTES, 0);
        message(8, 500);
        assertEquals(500, lagMs(1));
    }

    @Test
    void shouldSkipMarkersAndAbortedTransactions() {
        inTransaction(0, 900);
        marker(1, ControlRecordType.COMMIT);
        assertEquals(0, lagMs(1));

        inTransaction(2, 700);
        marker(3, ControlRecordType.ABORT);
        aborted.add(new AbortedTransaction().setProducerId(PRODUCER).setFirstOffset(2));
        assertEquals(0, lagMs(1));
        assertEquals(900, lagMs(0));

        inTransaction(4, 500);
        marker(5, ControlRecordType.COMMIT);
        assertEquals(500, lagMs(2));
    }

    @Test
    void shouldCountMessagesThatWaitForAnOpenTransaction() {
        marker(0, ControlRecordType.COMMIT);
        inTransaction(1, 700);
        stableOffset = 1;
        assertEquals(700, lagMs(0));
    }

    @Test
    void shouldNotGuessWithoutATimestampOrAnAnswer() {
        message(0, NOW - RecordBatch.NO_TIMESTAMP);
        message(1, 500);
        assertNull(lagMs(0));
        cluster.sendResponse(FetchRequestData.class, request -> new FetchResponseData());
        assertNull(lagMs(1));
    }

    @Test
    void shouldShareALimitedNumberOfFetchesBetweenGroups() {
        message(5_000, 900);
        Map<GroupOffset, Long> lags = cluster.groups.timeLagsMs(List.of(offsets(2_000), List.of(at(4_999))));
        assertEquals(TimeLags.MAX_FETCHES, fetches);
        assertEquals(900, lags.get(at(0)));
        assertEquals(900, lags.get(at(4_999)));
        assertFalse(lags.containsKey(at(1_999)));
    }

    @Test
    void shouldLimitTheFetchesForOnePartition() {
        IntStream.range(0, 4 * TimeLags.MAX_FETCHES).forEach(offset -> marker(offset, ControlRecordType.COMMIT));
        assertNull(lagMs(0));
        assertEquals(TimeLags.MAX_FETCHES, fetches);
    }

    @Test
    void shouldLimitTheBytes() {
        append(batch(100).append(0, null, new byte[TimeLags.MAX_BYTES / 4]).build());
        assertEquals(4, cluster.groups.timeLagsMs(List.of(offsets(100))).size());
    }

    @Test
    void shouldLimitTheTime() {
        message(100, 900);
        fetchMs = 400;
        assertEquals(3, cluster.groups.timeLagsMs(List.of(offsets(100))).size());
    }

    @Test
    void shouldUseTheTimestampOfTheMessageAndNotTheNewestOfItsBatch() {
        append(new RecordBatchBuilder(Compression.of(CompressionType.GZIP))
                .append(NOW - 900, null, new byte[1])
                .append(NOW - 700, null, new byte[1])
                .append(NOW - 200, null, new byte[1])
                .build());

        assertEquals(List.of(900L, 700L, 200L), List.of(lagMs(0), lagMs(1), lagMs(2)));
    }

    @Test
    void shouldShowAFewHoursWithADecimal() {
        GroupOffset offset = new GroupOffset(ORDERS, 0, 1);

        assertEquals(
                List.of("59 min", "1 h", "1.9 h", "3.5 h", "10 h"),
                LongStream.of(59, 60, 119, 210, 630)
                        .mapToObj(minutes -> Lag.time(List.of(offset), Map.of(offset, minutes * 60_000))
                                .text())
                        .toList());
    }

    @Test
    void shouldNotCountDeletedMessagesAsLag() {
        bounds[0] = 300;
        bounds[1] = 300;
        List<GroupOffset> offsets = List.of(new GroupOffset(ORDERS, 0, GroupOffset.UNKNOWN));

        assertEquals(
                0,
                GroupOffset.measure(List.of(offsets), cluster.offsets::find)
                        .apply(offsets)
                        .get(0)
                        .lag());
    }
}
