package io.barnabas.server.replica.append;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.ManualTime;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.server.replica.ReplicaFixture;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.PartitionLog;
import io.barnabas.storage.manager.LogManager;
import io.barnabas.storage.manager.LogManagers;
import io.barnabas.storage.producer.ForgottenBatchException;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Producer 7 repeats its last five batches after a restart. The log is real, and has several segments. */
class ForgottenBatchesTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final int RECORDS = 3;

    @TempDir
    Path directory;

    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
    private final ManualLoop disk = new ManualLoop();
    private final List<Long> offsets = new ArrayList<>();
    private final ReplicaFixture broker = new ReplicaFixture();
    private LogManager manager;
    private PartitionLog log;

    @BeforeEach
    void writeAndRestart() throws IOException {
        start();
        for (int i = 0; i < 5; i++) {
            offsets.add(log.appendAsLeader(batch(7, i * RECORDS), 0).firstOffset());
            for (int other = 0; other < 20; other++) {
                log.appendAsLeader(batch(100 + other, i * RECORDS), 0);
            }
        }
        manager.close();
        start();
        broker.logs.given = withManualDisk(log);
        broker.lead(List.of(0), 0);
    }

    /** The clock stands still, because a write that counts as slow would move all events to the manual disk. */
    private void start() throws IOException {
        manager = new LogManager(
                LogManagers.settings(List.of(directory)), LogConfig.of(Map.of()), scheduler, new ManualTime());
        LogManagers.start(manager, topic -> Map.of("segment.bytes", "2000"));
        log = manager.getOrCreateLog(ORDERS, Optional.of(ReplicaFixture.TOPIC_ID), true);
    }

    private PartitionLog withManualDisk(PartitionLog real) {
        InvocationHandler handler =
                (proxy, method, args) -> method.getName().equals("diskThreads") ? disk : method.invoke(real, args);
        return (PartitionLog)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {PartitionLog.class}, handler);
    }

    @AfterEach
    void stop() {
        manager.close();
        scheduler.shutdownNow();
    }

    private static MemoryRecords batch(long producerId, int sequence) {
        RecordBatchBuilder batch =
                new RecordBatchBuilder(Compression.NONE).producerState(producerId, (short) 0, sequence);
        for (int i = 0; i < RECORDS; i++) {
            batch.append(System.currentTimeMillis(), null, new byte[1]);
        }
        return batch.build();
    }

    private ReplicaFixture.Produce produce(int acks, int sequence) {
        ReplicaFixture.Produce produce = broker.new Produce(acks);
        produce.add("orders", 0, batch(7, sequence));
        broker.manager.appendRecords(produce);
        return produce;
    }

    @Test
    void shouldAnswerAllFiveWithTheirOffsetsAndLetNewBatchesPass() {
        // Given
        long end = log.logEndOffset();

        // When
        List<ReplicaFixture.Produce> sent = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            sent.add(produce(-1, i * RECORDS));
        }
        List<Integer> beforeSearch = sent.stream().map(each -> each.completed).toList();
        disk.run();

        // Then
        assertEquals(List.of(0, 0, 0, 0, 1, 1), beforeSearch);
        sent.forEach(each -> assertEquals(List.of(Errors.NONE), each.errors()));
        offsets.add(end);
        assertEquals(
                offsets,
                sent.stream()
                        .map(each -> each.appends().get(0).info().firstOffset())
                        .toList());
        assertEquals(end + RECORDS, log.logEndOffset());
    }

    @Test
    void shouldFindTheBatchesOfEarlierLeadersAfterManyNewOnes() {
        // Given: batches 5 to 11 in one leader epoch, and 12 to 18 in the next
        for (int i = 5; i < 19; i++) {
            if (i == 12) {
                broker.manager.becomeLeaderOrFollower(ReplicaFixture.leaderAndIsr(1, 0, 1, List.of(0), 0), (short) 7);
            }
            offsets.add(produce(1, i * RECORDS).appends().get(0).info().firstOffset());
        }
        long end = log.logEndOffset();

        // When
        List<ReplicaFixture.Produce> repeated =
                IntStream.range(0, 12).mapToObj(i -> produce(1, i * RECORDS)).toList();
        var ofThisLeader = produce(1, 12 * RECORDS);
        assertEquals(1, ofThisLeader.completed, "without a search");
        disk.run();

        // Then
        assertEquals(
                offsets.subList(0, 12),
                repeated.stream()
                        .map(each -> each.appends().get(0).info().firstOffset())
                        .toList());
        assertEquals(List.of(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER), ofThisLeader.errors());
        assertEquals(end, log.logEndOffset());
    }

    @Test
    void shouldRefuseBatchesThatWereNeverWritten() {
        // When
        var gap = produce(1, 100);
        var overlapping = produce(1, 1);
        assertEquals(1, gap.completed, "without a search");
        disk.run();

        // Then
        assertEquals(List.of(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER), gap.errors());
        assertEquals(List.of(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER), overlapping.errors());
    }

    @Test
    void shouldWaitUntilTheOriginalIsCommitted() {
        // Given
        broker.manager.becomeLeaderOrFollower(ReplicaFixture.leaderAndIsr(1, 0, 1, List.of(0, 1), 0), (short) 7);
        log.updateHighWatermark(0);

        // When
        var repeated = produce(-1, 0);
        disk.run();
        broker.loop.run();

        // Then
        assertEquals(0, repeated.completed);
        broker.fetch(ReplicaFixture.follower(1), RECORDS, 0);
        broker.loop.run();
        assertEquals(1, repeated.completed);
        assertEquals(List.of(Errors.NONE), repeated.errors());
    }

    @Test
    void shouldNotTrustASearchDuringWhichItWasAFollower() {
        // When
        var repeated = produce(1, 0);
        broker.manager.becomeLeaderOrFollower(ReplicaFixture.leaderAndIsr(1, 1, 1, List.of(0, 1), 0), (short) 7);
        broker.manager.becomeLeaderOrFollower(ReplicaFixture.leaderAndIsr(1, 0, 2, List.of(0), 0), (short) 7);
        disk.run();

        // Then
        assertEquals(List.of(Errors.NOT_LEADER_OR_FOLLOWER), repeated.errors());
    }

    @Test
    void shouldLimitWaitingBatchesAndSearchedBytes() throws IOException {
        // Given
        for (int i = 0; i < PendingDuplicates.MAX_WAITING; i++) {
            produce(1, 0);
        }
        var refusal = assertThrows(ForgottenBatchException.class, () -> log.appendAsLeader(batch(7, 0), 0));

        // When / Then
        assertEquals(List.of(Errors.REQUEST_TIMED_OUT), produce(1, 0).errors());
        assertNull(new DuplicateSearch(log, refusal, 1_000).run());
        assertEquals(0, new DuplicateSearch(log, refusal, 100_000).run().firstOffset());
    }
}
