package io.barnabas.server.replica.roles;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.partition.FollowerLog;
import io.barnabas.partition.LeaderAndIsrState;
import io.barnabas.partition.Partition;
import io.barnabas.server.config.HeapShare;
import io.barnabas.server.replica.FakePeers;
import io.barnabas.server.replica.append.AppendQueue;
import io.barnabas.server.replica.append.RefusedFirstBatches;
import io.barnabas.server.replica.hosted.HostedPartition;
import io.barnabas.server.replica.hosted.PartitionOwner;
import io.barnabas.server.replica.hosted.ProducerMemory;
import io.barnabas.server.replica.logs.LogManagerLogs;
import io.barnabas.server.replica.logs.PartitionLogs;
import io.barnabas.server.replica.logs.TopicOverrides;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.PartitionLog;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.manager.LogManager;
import io.barnabas.storage.manager.LogManagers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The roles of broker 0, whose compacted log has lost the first of its three records. */
class DamagedReplicasTest implements DamagedReplicas.Others {
    private static final TopicPartition TP = new TopicPartition("orders", 0);

    @TempDir
    Path root;

    private LogManager manager;
    private PartitionLogs logs;
    private DamagedReplicas damaged;
    private long nowMs;
    private boolean otherIsWhole = true;
    private boolean otherHasStart;
    private boolean otherRuns = true;
    private String cleanupPolicy = "compact";

    @Override
    public CompletableFuture<Boolean> isWhole(int broker, TopicPartition tp) {
        return otherRuns ? CompletableFuture.completedFuture(otherIsWhole) : new CompletableFuture<>();
    }

    @Override
    public CompletableFuture<Boolean> isProvedWhole(int broker, TopicPartition tp) {
        return isWhole(broker, tp);
    }

    @Override
    public CompletableFuture<Boolean> hasOffset(int broker, TopicPartition tp, long offset) {
        return otherRuns ? CompletableFuture.completedFuture(otherHasStart) : new CompletableFuture<>();
    }

    @BeforeEach
    void setUp() throws IOException {
        start();
        UnifiedLog log = manager.getOrCreateLog(TP, Optional.empty(), true);
        appendThree(log);
        manager.close();
        start();
        Files.delete(log.logSegments().get(0).logFile());
        manager.close();
        start();
    }

    @AfterEach
    void close() {
        manager.close();
    }

    private void start() throws IOException {
        manager = new LogManager(
                LogManagers.settings(List.of(root.resolve("a"), root.resolve("b"))),
                LogConfig.of(Map.of("segment.bytes", "100", "cleanup.policy", cleanupPolicy)),
                new ManualLoop(),
                Time.SYSTEM);
        LogManagers.start(manager, topic -> Map.of());
        logs = new LogManagerLogs(manager, new TopicOverrides(null, 1));
        damaged = new DamagedReplicas(0, logs, new FakePeers(), () -> nowMs);
        damaged.setOthers(this);
    }

    private void restartWithoutCompaction() throws IOException {
        manager.close();
        cleanupPolicy = "delete";
        start();
    }

    private static void appendThree(PartitionLog log) {
        for (int i = 0; i < 3; i++) {
            RecordBatchBuilder batch = new RecordBatchBuilder(Compression.NONE);
            log.appendAsLeader(batch.append(0, new byte[1], new byte[5]).build(), 0);
        }
    }

    private PartitionLog sendState(int leader, Integer... isr) {
        Partition partition = new Partition(TP, 0, 1, () -> 0, broker -> true);
        ProducerMemory memory = new ProducerMemory(HeapShare.fixed(0), () -> 0, () -> 0, new Metrics());
        HostedPartition hosted = new HostedPartition(
                partition,
                new PartitionOwner(Runnable::run, () -> 0, partition::log),
                null,
                null,
                memory,
                target -> new AppendQueue(target, memory, new RefusedFirstBatches(() -> 0)));
        LeaderAndIsrState role = new LeaderAndIsrState(1, leader, 1, 1, List.of(isr), List.of(0, 1));
        return damaged.logFor(hosted, Uuid.ZERO_UUID, role, manager.getLog(TP).orElseThrow());
    }

    @Test
    void shouldRefuseToBeInSyncBesideAnotherReplicaAndAskForItsRoleAgain() {
        // Given
        int[] requests = {0};
        manager.setFreeSpaceListener(() -> requests[0]++);
        sendState(0, 0, 1);

        // When
        assertThrows(ApiException.class, () -> sendState(0, 0, 1));
        assertThrows(ApiException.class, () -> sendState(1, 0, 1));
        for (int second = 0; second < 8; second++) {
            manager.checkFreeSpace();
        }

        // Then
        assertEquals(4, requests[0]);
        assertEquals(0, sendState(-1, 0, 1).logStartOffset());
    }

    @Test
    void shouldFollowWithoutItsOldestSegmentsButLeaveTheLeadToAWholeReplica() throws IOException {
        // Given
        restartWithoutCompaction();
        sendState(1, 1);

        // When / Then: outside the ISR, and in it
        assertEquals(3, sendState(1, 1).logEndOffset());
        assertEquals(3, sendState(1, 0, 1).logEndOffset());
        assertEquals(List.of(), manager.strays().all());

        // When / Then: it is elected
        assertEquals(0, sendState(0, 0, 1).logStartOffset());
        assertThrows(ApiException.class, () -> sendState(0, 0, 1));
        assertEquals(3, sendState(1, 1).logEndOffset());
    }

    @Test
    void shouldGiveUpTheLeadAfterAFailedLoadOnlyIfItsLogIsCorrupt() {
        // Given a log without gaps
        UnifiedLog log = manager.getLog(TP).orElseThrow();
        log.truncateFullyAndStartAt(0);
        appendThree(log);

        // When / Then
        log.setLoadFailure(new IOException("No descriptors"));
        sendState(0, 0, 1);
        assertEquals(log, sendState(0, 0, 1));

        // When / Then
        log.setLoadFailure(new CorruptRecordException("Wrong checksum"));
        sendState(0, 0, 1);
        assertThrows(ApiException.class, () -> sendState(0, 0, 1));
        assertEquals(log, sendState(1, 1));
        assertEquals(log, sendState(1, 0, 1));
    }

    @Test
    void shouldBeCopiedAnewIfItAlsoLacksALaterSegment() throws IOException {
        // Given
        appendThree(manager.getLog(TP).orElseThrow());
        restartWithoutCompaction();
        UnifiedLog log = manager.getLog(TP).orElseThrow();
        Files.delete(log.logSegments().get(1).logFile());
        log.repair().check();
        sendState(1, 1);

        // When / Then
        assertEquals(0, sendState(1, 1).logEndOffset());
    }

    @ParameterizedTest
    @CsvSource({
        "true, true, false, false",
        "true, true, true, true",
        "true, false, true, true",
        "false, true, false, true"
    })
    void shouldSkipASegmentThatHasVanishedDuringAStopUnlessAnotherReplicaMayBringIt(
            boolean runs, boolean isWhole, boolean hasRecords, boolean waits) throws IOException {
        // Given
        UnifiedLog log = manager.getLog(TP).orElseThrow();
        log.truncateFullyAndStartAt(0);
        appendThree(log);
        restartWithoutCompaction();
        manager.close();
        Files.delete(log.logSegments().get(1).logFile());
        start();
        otherRuns = runs;
        otherIsWhole = isWhole;
        otherHasStart = hasRecords;
        log = manager.getLog(TP).orElseThrow();

        // When / Then
        for (; nowMs < DamagedReplicas.RETURN_MS; nowMs += DamagedReplicas.GRACE_MS / 2) {
            sendState(0, 0);
            assertEquals(waits || nowMs < DamagedReplicas.GRACE_MS, log.hasGaps());
        }
        sendState(0, 0);
        assertFalse(log.hasGaps());
        assertEquals(0, log.logStartOffset());
    }

    @Test
    void shouldTellTheLeaderWhereConsumersCanBeginToRead() throws IOException {
        // Given
        restartWithoutCompaction();
        Partition partition = new Partition(TP, 0, 1, () -> 0, broker -> true);

        // When
        partition.replaceLog(sendState(1, 1));

        // Then
        assertEquals(1, new FollowerLog(partition, 1).firstReadableOffset());
    }

    @Test
    void shouldLeaveNoProofOfAKillOnceItsLogWasSetAside() throws IOException {
        // Given
        LogDir dir = manager.getLog(TP).orElseThrow().logDir();
        dir.stamp("run");
        sendState(1, 1);

        // When
        sendState(1, 1);

        // Then
        assertEquals("", dir.takeStamp());
        dir.stamp("again");
        assertEquals("", dir.takeStamp());
    }

    @Test
    void shouldBeCopiedAnewAndNotLeadBeforeThatIsDone() throws IOException {
        // Given the leader's answer
        sendState(1, 1);

        // When
        assertEquals(0, sendState(1, 1).logEndOffset());
        manager.close();
        start();

        // Then
        assertEquals(1, manager.strays().all().size());
        assertTrue(manager.atStart().stream().anyMatch(dir -> dir.intact().contains(TP)), "the stop was clean");
        assertThrows(ApiException.class, () -> sendState(0, 0));
        PartitionLog copy = sendState(1, 1);
        appendThree(copy);
        assertSame(copy, sendState(0, 0));
    }

    @Test
    void shouldNotLeadWithANewLogThatCouldNotBeCreatedAtOnce() throws IOException {
        // Given: a file is in the way in the directory that gets the new log
        sendState(1, 1);
        manager.preferLogDir(TP, manager.logDir(otherDirectory().toString()).orElseThrow());
        Files.createFile(otherDirectory().resolve("orders-0"));
        assertThrows(ApiException.class, () -> sendState(1, 1));

        // When
        manager.getOrCreateLog(TP, Optional.empty(), true);

        // Then
        assertThrows(ApiException.class, () -> sendState(0, 0));
    }

    @Test
    void shouldNotStopCleanlyWhileANewLogLacksItsMark() throws IOException {
        // Given
        sendState(1, 1);
        manager.preferLogDir(TP, manager.logDir(otherDirectory().toString()).orElseThrow());
        Path obstacle = Files.createFile(otherDirectory().resolve("orders-0"));
        assertThrows(ApiException.class, () -> sendState(1, 1));
        Files.delete(obstacle);
        manager.getOrCreateLog(TP, Optional.empty(), true);

        // When
        manager.close();
        start();

        // Then
        assertTrue(manager.atStart().stream().noneMatch(dir -> dir.intact().contains(TP)));
    }

    @Test
    void shouldNotLeadWithAnIncompleteLogThatHasMovedToAnotherDirectory() {
        // Given
        sendState(1, 1);
        sendState(1, 1);

        // When
        assertTrue(logs.beginMove(TP, otherDirectory().toString(), moved -> {}).maybeFinish());

        // Then
        assertThrows(ApiException.class, () -> sendState(0, 0));
    }

    private Path otherDirectory() {
        return root.resolve(manager.getLog(TP).orElseThrow().logDir().path().endsWith("a") ? "b" : "a");
    }

    @Test
    void shouldFollowWithItsGapIfTheLeaderIsDamagedToo() {
        // Given
        otherIsWhole = false;
        sendState(1, 1);

        // When / Then: outside the ISR, and in it
        assertEquals(3, sendState(1, 1).logEndOffset());
        assertEquals(3, sendState(1, 0, 1).logEndOffset());
        assertEquals(List.of(), manager.strays().all());
    }

    @Test
    void shouldMoveTheLogStartBesideAReplicaThatLacksItToo() {
        // Given
        otherIsWhole = false;
        sendState(0, 0, 1);
        nowMs += DamagedReplicas.GRACE_MS;

        // When / Then: the old answer does not count
        assertEquals(0, sendState(0, 0, 1).logStartOffset());
        assertEquals(1, sendState(0, 0, 1).logStartOffset());
    }

    @Test
    void shouldLeaveTheLeadToADamagedReplicaThatHasTheStart() {
        // Given
        otherIsWhole = false;
        otherHasStart = true;
        sendState(0, 0, 1);

        // When / Then
        assertThrows(ApiException.class, () -> sendState(0, 0, 1));
        assertEquals(3, sendState(1, 0, 1).logEndOffset());
    }

    @Test
    void shouldMoveTheLogStartOnlyWhenNoOtherReplicaHasJoinedInTime() {
        // Given
        assertEquals(0, sendState(0, 0).logStartOffset());

        // When
        nowMs += DamagedReplicas.GRACE_MS;

        // Then: it needs a new answer
        assertEquals(0, sendState(0, 0).logStartOffset());
        assertEquals(1, sendState(0, 0).logStartOffset());
    }

    @Test
    void shouldKeepTheLogStartWhileAReplicaThatHasItRestartsAndCatchesUp() {
        // Given
        otherRuns = false;
        otherHasStart = true;
        sendState(0, 0);
        nowMs += DamagedReplicas.GRACE_MS;
        assertEquals(0, sendState(0, 0).logStartOffset());

        // When
        otherRuns = true;
        sendState(0, 0);

        // Then
        assertEquals(0, sendState(0, 0).logStartOffset());
        assertThrows(ApiException.class, () -> sendState(0, 0, 1));
    }

    @Test
    void shouldMoveTheLogStartWhenAStoppedReplicaStaysAway() {
        // Given
        otherRuns = false;
        sendState(0, 0);
        nowMs += DamagedReplicas.RETURN_MS - 1;
        assertEquals(0, sendState(0, 0).logStartOffset());

        // When
        nowMs++;

        // Then
        assertEquals(1, sendState(0, 0).logStartOffset());
    }
}
