package io.barnabas.server.replica.roles;

import static io.barnabas.server.replica.ReplicaFixture.TOPIC_ID;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.LeaderAndIsrRequestData;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.partition.Batches;
import io.barnabas.partition.Partition;
import io.barnabas.server.config.HeapShare;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.replica.FakePeers;
import io.barnabas.server.replica.ReplicaFixture;
import io.barnabas.server.replica.append.AppendQueue;
import io.barnabas.server.replica.append.RefusedFirstBatches;
import io.barnabas.server.replica.hosted.HostedPartition;
import io.barnabas.server.replica.hosted.PartitionOwner;
import io.barnabas.server.replica.hosted.PartitionRegistry;
import io.barnabas.server.replica.hosted.ProducerMemory;
import io.barnabas.server.replica.logs.LogManagerLogs;
import io.barnabas.server.replica.logs.LogMove;
import io.barnabas.server.replica.logs.PartitionLogs;
import io.barnabas.server.replica.logs.TopicOverrides;
import io.barnabas.server.replica.reads.AwaitedFollowers;
import io.barnabas.server.replica.traffic.BrokerTraffic;
import io.barnabas.storage.log.ErasureMark;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.epoch.EpochEndOffset;
import io.barnabas.storage.manager.LoadHook;
import io.barnabas.storage.manager.LogManager;
import io.barnabas.storage.manager.LogManagers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The roles of broker 0, whose log of three records is older than its topic's only erasure. */
class WithheldReplicasTest implements DamagedReplicas.Others, LoadHook {
    private static final TopicPartition TP = new TopicPartition("orders", 0);
    private static final ErasureMark CURRENT = new ErasureMark(1, Set.of());

    @TempDir
    Path root;

    private final ProducerMemory memory = new ProducerMemory(HeapShare.fixed(0), () -> 0, () -> 0, new Metrics());
    private final FakePeers peers = new FakePeers();
    private LogManager manager;
    private PartitionLogs logs;
    private LeaderAndIsrApplier applier;
    private Partition partition;
    private PartitionOwner owner;
    private boolean otherServes;
    private boolean isDiskFull;
    private boolean mustErase;
    private int leaderEpoch = 1;

    @Override
    public CompletableFuture<Boolean> isWhole(int broker, TopicPartition tp) {
        return otherServes ? CompletableFuture.completedFuture(true) : new CompletableFuture<>();
    }

    @Override
    public CompletableFuture<Boolean> isProvedWhole(int broker, TopicPartition tp) {
        return isWhole(broker, tp);
    }

    @Override
    public CompletableFuture<Boolean> hasOffset(int broker, TopicPartition tp, long offset) {
        return isWhole(broker, tp);
    }

    @Override
    public boolean mustErase(TopicPartition tp) {
        return mustErase;
    }

    @Override
    public boolean isOutdated(UnifiedLog log) throws IOException {
        if (isDiskFull) {
            throw new IOException("No space left on device");
        }
        log.repair().updateErasureMark(mark -> log.size() == 0 ? CURRENT : mark);
        return !log.repair().erasureMark().equals(CURRENT);
    }

    @BeforeEach
    void write() throws IOException {
        start();
        manager.getOrCreateLog(TP, Optional.of(TOPIC_ID), true);
        commitThree(0);
    }

    private void start() throws IOException {
        manager = new LogManager(
                LogManagers.settings(List.of(root.resolve("a"), root.resolve("b"))),
                LogConfig.of(Map.of()),
                new ManualLoop(),
                Time.SYSTEM);
        manager.loading().setHook(this);
        LogManagers.start(manager, topic -> Map.of());
        TopicOverrides overrides = new TopicOverrides(null, 1);
        overrides.addIfAbsent(TP.topic());
        logs = new LogManagerLogs(manager, overrides);
        DamagedReplicas damaged = new DamagedReplicas(0, logs, peers, () -> 0);
        damaged.setOthers(this);
        partition = new Partition(TP, 0, 1, () -> 0, broker -> true);
        owner = new PartitionOwner(Runnable::run, () -> 0, partition::log);
        PartitionRegistry registry = new PartitionRegistry(new MetadataCache());
        applier = new LeaderAndIsrApplier(
                0,
                registry,
                logs,
                DelayedChanges.of(0, registry, logs, peers),
                peers,
                new AwaitedFollowers(() -> 0),
                damaged,
                tp -> new HostedPartition(
                        partition,
                        owner,
                        registry.trafficOf(tp.topic(), new BrokerTraffic(new Metrics())),
                        null,
                        memory,
                        target -> new AppendQueue(target, memory, new RefusedFirstBatches(() -> 0))));
    }

    @AfterEach
    void close() {
        manager.close();
    }

    private UnifiedLog log() {
        return manager.getLog(TP).orElseThrow();
    }

    private void commitThree(int epoch) {
        for (int i = 0; i < 3; i++) {
            log().appendAsLeader(Batches.of("value"), epoch);
        }
        log().updateHighWatermark(log().logEndOffset());
    }

    private Errors sendState(int leader, Integer... isr) {
        LeaderAndIsrRequestData request = ReplicaFixture.leaderAndIsr(1, leader, leaderEpoch, List.of(isr), 0);
        request.topicStates().get(0).partitionStates().get(0).setReplicas(List.of(0, 1));
        return Errors.forCode(applier.apply(request, (short) 7)
                .topics()
                .get(0)
                .partitionErrors()
                .get(0)
                .errorCode());
    }

    private void assertNotServed() {
        assertThrows(ApiException.class, () -> partition.offsetSnapshot(-1));
        assertInstanceOf(
                ApiException.class,
                assertThrows(CompletionException.class, this::appendAsLeader).getCause());
    }

    private int straysAfterACheck(boolean inSync) {
        logs.deleteReplaced(tp -> inSync);
        manager.checkFreeSpace();
        return manager.strays().all().size();
    }

    @Test
    void shouldRemainACandidateAndKeepTheLeadWithoutServingUntilItIsAccepted() throws IOException {
        assertEquals(Errors.NONE, sendState(-1, 0));
        assertEquals(3, partition.logEnd(1).endOffset());
        assertNotServed();

        otherServes = true;
        assertEquals(Errors.NONE, sendState(0, 0));
        assertEquals(Errors.NONE, sendState(0, 0));
        assertNotServed();

        log().repair().updateErasureMark(mark -> CURRENT);
        sendState(0, 0);
        assertEquals(3, appendAsLeader());
    }

    @Test
    void shouldLeaveTheIsrButKeepItsLogWhileItMustErase() throws IOException {
        // Given
        log().repair().updateErasureMark(mark -> CURRENT);
        mustErase = true;
        otherServes = true;
        sendState(0, 0, 1);
        assertNotServed();

        // When
        assertEquals(Errors.KAFKA_STORAGE_ERROR, sendState(0, 0, 1));
        leaderEpoch++;
        assertEquals(Errors.NONE, sendState(1, 1));

        // Then
        assertNotServed();
        assertTrue(log().repair().reportDamage());
        assertFalse(peers.notified.toString().contains("follow orders-0 of"), peers.notified::toString);

        // When
        mustErase = false;
        sendState(1, 1);

        // Then
        assertEquals(3, log().logEndOffset());
        assertEquals("follow orders-0 of 1 in epoch 2", peers.notified.get(peers.notified.size() - 1));
    }

    @Test
    void shouldLeaveTheIsrOnlyBesideAReplicaThatServes() {
        sendState(0, 0, 1);
        assertEquals(Errors.NONE, sendState(0, 0, 1));
        assertNotServed();

        otherServes = true;
        sendState(0, 0, 1);

        assertEquals(Errors.KAFKA_STORAGE_ERROR, sendState(0, 0, 1));
    }

    @Test
    void shouldKeepItsLogAndFetchNothingUntilTheLeaderServes() {
        // Given
        int[] askedForRoles = {0};
        manager.setFreeSpaceListener(() -> askedForRoles[0]++);

        // When
        sendState(1, 1);
        sendState(1, 1);
        manager.checkFreeSpace();

        // Then
        assertNotServed();
        assertEquals(3, log().logEndOffset());
        assertFalse(peers.notified.toString().contains("follow orders-0 of"), peers.notified::toString);
        assertEquals(1, askedForRoles[0]);
    }

    @Test
    void shouldAskForTheRoleAgainButNotCountAsRestoredIfTheMarkFindsNoRoom() {
        // Given
        int[] askedForRoles = {0};
        manager.setFreeSpaceListener(() -> askedForRoles[0]++);
        isDiskFull = true;

        // When
        assertEquals(Errors.KAFKA_STORAGE_ERROR, sendState(1, 1));
        manager.checkFreeSpace();

        // Then
        assertFalse(log().repair().isWithheld());
        assertEquals(1, askedForRoles[0]);
    }

    @Test
    void shouldBeCopiedAnewAndKeepTheOldLogUntilTheCopyIsInSync() {
        otherServes = true;
        sendState(1, 1);

        sendState(1, 1);

        assertEquals(0, log().logEndOffset());
        assertEquals(CURRENT, log().repair().erasureMark());
        assertEquals("follow orders-0 of 1 in epoch 1", peers.notified.get(peers.notified.size() - 1));
        assertEquals(1, straysAfterACheck(true));
        commitThree(0);
        assertEquals(1, straysAfterACheck(false));
        assertEquals(0, straysAfterACheck(true));
    }

    @Test
    void shouldDeleteTheOldLogOfATopicWhoseNameIsShortenedInItsDirectory() {
        // Given
        TopicPartition tp = new TopicPartition("x".repeat(249), 0);
        UnifiedLog old = manager.getOrCreateLog(tp, Optional.of(TOPIC_ID), false);
        old.appendAsLeader(Batches.of("value"), 0);
        old.repair().setWithheld(true, false);
        logs.setAside(tp, "It is older than an erasure.");

        // When
        UnifiedLog copy = manager.getOrCreateLog(tp, Optional.of(TOPIC_ID), false);
        copy.appendAsLeader(Batches.of("value"), 0);
        copy.updateHighWatermark(1);

        // Then
        assertEquals(1, straysAfterACheck(false));
        assertEquals(0, straysAfterACheck(true));
    }

    @Test
    void shouldKeepTheOldLogIfTheLeaderHasOtherRecords() {
        otherServes = true;
        sendState(1, 1);
        sendState(1, 1);

        commitThree(1);

        assertEquals(1, straysAfterACheck(true));
    }

    private void loseTheLeaderAfterOneRecordOfTheCopy(int epoch) {
        otherServes = true;
        sendState(1, 1);
        sendState(1, 1);
        log().appendAsLeader(Batches.of("value"), epoch);
        otherServes = false;
        leaderEpoch++;
    }

    /** Returns the end that the replica has reported for the election. */
    private EpochEndOffset elect() {
        assertEquals(Errors.NONE, sendState(-1, 1));
        EpochEndOffset reported = partition.logEnd(leaderEpoch);
        leaderEpoch++;
        assertEquals(Errors.NONE, sendState(0, 0));
        return reported;
    }

    @ParameterizedTest
    @ValueSource(strings = {"running", "restarted", "with an unmarked copy"})
    void shouldStandWithTheOldLogWhileTheCopyIsIncomplete(String broker) throws IOException {
        // Given
        log().maybeIncrementLogStartOffset(1);
        loseTheLeaderAfterOneRecordOfTheCopy(0);
        if (broker.equals("with an unmarked copy")) {
            // As after a crash before the new log has its mark, or before the old one has its name back.
            logs.delete(TP);
            manager.getOrCreateLog(TP, Optional.of(TOPIC_ID), true);
        }
        if (!broker.equals("running")) {
            manager.close();
            start();
        }

        // When
        assertEquals(new EpochEndOffset(0, 3), elect());

        // Then
        assertEquals(1, log().logStartOffset());
        assertEquals(3, partition.logEnd(leaderEpoch).endOffset());
        assertNotServed();

        // When it is accepted
        log().repair().updateErasureMark(mark -> CURRENT);
        sendState(0, 0);

        // Then
        assertEquals(3, appendAsLeader());
        assertEquals(4, partition.logEnd(leaderEpoch).endOffset());
        manager.close();
        start();
        assertEquals(4, log().logEndOffset());
    }

    @Test
    void shouldStandWithTheCopyIfTheLeaderHadOtherRecords() {
        loseTheLeaderAfterOneRecordOfTheCopy(1);

        assertEquals(new EpochEndOffset(1, 1), elect());

        assertEquals(1, appendAsLeader());
        assertEquals(1, straysAfterACheck(true));
    }

    @Test
    void shouldLeaveTheLeadToAnotherInSyncReplicaWhileTheCopyIsIncomplete() {
        loseTheLeaderAfterOneRecordOfTheCopy(0);

        assertEquals(Errors.KAFKA_STORAGE_ERROR, sendState(0, 0, 1));

        assertEquals(1, log().logEndOffset());
    }

    @Test
    void shouldMoveToAnotherDirectoryWithTheMarkThatItHadWhenTheMoveBegan() throws IOException {
        // Given
        log().repair().updateErasureMark(mark -> CURRENT);
        LogMove move = logs.beginMove(
                log().topicPartition(),
                root.resolve(log().logDir().path().endsWith("a") ? "b" : "a").toString(),
                moved -> {});
        move.append(move.read(100_000));
        log().repair().updateErasureMark(mark -> new ErasureMark(2, Set.of()));

        // When
        assertTrue(move.maybeFinish());

        // Then
        assertEquals(CURRENT, log().repair().erasureMark());
    }

    private long appendAsLeader() {
        return CompletableFuture.supplyAsync(
                        () -> partition.appendAsLeader(Batches.of("value"), (short) 1), owner::executeAlways)
                .join()
                .firstOffset();
    }
}
