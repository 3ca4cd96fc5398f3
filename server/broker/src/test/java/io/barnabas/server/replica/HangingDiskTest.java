package io.barnabas.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.SharedThread;
import io.barnabas.common.message.ListOffsetsRequestData;
import io.barnabas.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import io.barnabas.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.StopReplicaRequestData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.handler.FakeContext;
import io.barnabas.server.handler.records.ListOffsetsHandler;
import io.barnabas.server.handler.records.ProduceHandler;
import io.barnabas.server.replica.append.DecompressionQueue;
import io.barnabas.server.replica.hosted.PartitionOwner;
import io.barnabas.server.replica.logs.DiskQueries;
import io.barnabas.storage.log.DiskState;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Broker 0 leads partitions 0 and 1 beside broker 1. The disk of partition 0 stalls. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HangingDiskTest {
    private static final TopicPartition SICK = new TopicPartition("orders", 0);
    private static final List<Integer> BOTH = List.of(0, 1);
    private static final Errors STORAGE_ERROR = Errors.KAFKA_STORAGE_ERROR;

    private final ReplicaFixture broker = new ReplicaFixture();
    private final ManualLoop disk = new ManualLoop();

    HangingDiskTest() {
        broker.lead(BOTH, 0, 1);
    }

    private void setState(DiskState state) {
        broker.logs.rolesRequested = false;
        broker.setDiskState(SICK, state);
    }

    private List<Errors> sendRoles(int leader, int epoch, List<Integer> isr, int... partitions) {
        var request = ReplicaFixture.leaderAndIsr(1, leader, epoch, isr, partitions);
        request.topicStates().get(0).partitionStates().forEach(state -> state.setReplicas(BOTH)
                .setPartitionEpoch(epoch));
        return broker.manager.becomeLeaderOrFollower(request, (short) 7).topics().get(0).partitionErrors().stream()
                .map(each -> Errors.forCode(each.errorCode()))
                .toList();
    }

    private List<Errors> sendStop(boolean delete, Integer... partitions) {
        var request = new StopReplicaRequestData()
                .setControllerEpoch(1)
                .setBrokerEpoch(-1)
                .setDeletePartitions(delete);
        request.topics()
                .add(new StopReplicaRequestData.StopReplicaTopicV1()
                        .setName("orders")
                        .setPartitionIndexes(List.of(partitions)));
        return broker.manager.stopReplica(request).partitionErrors().stream()
                .map(each -> Errors.forCode(each.errorCode()))
                .toList();
    }

    private int epochOf(int partition) {
        return broker.manager.partition("orders", partition).state().leaderEpoch();
    }

    @Test
    void shouldLetAppendsWaitForAStalledDiskInMemoryOfTheirOwn() {
        // Given
        broker.log(0).slowDisk(disk);
        var waiting = broker.produce(1, 0);
        assertFalse(waiting.waitsForDisk);

        // When
        setState(DiskState.STALLED);
        var late = broker.produce(0, 0);
        var healthy = broker.produce(1, 1);

        // Then
        assertEquals(List.of(0, 0, 1), List.of(waiting.completed, late.completed, healthy.completed));
        assertEquals(
                List.of(true, true, false), List.of(waiting.waitsForDisk, late.waitsForDisk, healthy.waitsForDisk));
        setState(DiskState.RESPONSIVE);
        disk.run();
        assertEquals(0, waiting.appends().get(0).info().firstOffset());
        assertEquals(1, late.appends().get(0).info().firstOffset());
    }

    @Test
    void shouldRefuseOnlyNewAppendsToAStalledDiskWithoutMemoryForTheirWait() {
        // Given
        broker.log(0).slowDisk(disk);
        var waiting = broker.produce(1, 0);
        broker.hasRoomToWait = false;

        // When
        setState(DiskState.STALLED);
        var late = broker.produce(1, 0, 1);
        disk.run();

        // Then
        assertEquals(List.of(Errors.NONE), waiting.errors());
        assertEquals(List.of(Errors.REQUEST_TIMED_OUT, Errors.NONE), late.errors());
    }

    @Test
    void shouldAllowPipeliningOnlyWhileNoDiskIsStalled() {
        // Given
        var handler = new ProduceHandler(broker.manager, null, null, null, null, null);
        var request = new ProduceRequestData().setAcks((short) 1);

        // When
        setState(DiskState.STALLED);

        // Then
        assertFalse(handler.pipelined(request));
        setState(DiskState.RESPONSIVE);
        assertTrue(handler.pipelined(request));
    }

    @Test
    void shouldRefuseWaitingAndNewAppendsAndReleaseTheirMemory() {
        // Given
        broker.log(0).slowDisk(disk);
        var waiting = broker.produce(1, 0);

        // When
        setState(DiskState.HANGING);
        var late = broker.produce(1, 0, 1);

        // Then
        assertEquals(List.of(STORAGE_ERROR), waiting.errors());
        assertEquals(List.of(STORAGE_ERROR, Errors.NONE), late.errors());
        assertEquals(List.of(1, 1), List.of(waiting.released, late.released));
        setState(DiskState.RESPONSIVE);
        var resumed = broker.produce(1, 0);
        disk.run();
        assertEquals(0, resumed.appends().get(0).info().firstOffset());
    }

    @Test
    void shouldRunAppendsThatWaitForABlockedLoop() {
        // Given
        broker.endsTurns = true;
        var healthy = broker.produce(1, 1);

        // When
        broker.manager.onBlockedLoop();

        // Then
        assertEquals(1, healthy.completed);
        broker.loop.run();
        assertEquals(1, broker.log(1).logEndOffset());
    }

    @Test
    void shouldRefuseOnlyReadsThatNeedAHangingDisk() {
        // Given
        broker.produce(1, 0);
        setState(DiskState.STALLED);
        assertEquals(
                List.of(true), broker.fetch(ReplicaFixture.follower(1), 0, 0).withRecords());

        // When
        setState(DiskState.HANGING);

        // Then: not with the error that a damaged replica takes for missing records
        assertEquals(
                List.of(Errors.NOT_LEADER_OR_FOLLOWER),
                broker.fetch(ReplicaFixture.follower(1), 0, 0).errors());
        assertEquals(List.of(Errors.NONE), broker.fetch(0, 1, 0).errors());
    }

    @Test
    void shouldSearchOnTheThreadsOfTheDiskOnlyWhileItIsStalled() {
        // Given
        ManualLoop shared = new ManualLoop();
        var handler = new ListOffsetsHandler(broker.manager, new DecompressionQueue(shared, 1));
        var request = new ListOffsetsRequestData()
                .setTopics(List.of(
                        new ListOffsetsTopic().setName("orders").setPartitions(List.of(new ListOffsetsPartition()))));
        broker.log(0).slowDisk(disk);

        for (DiskState state : DiskState.values()) {
            // When
            setState(state);
            FakeContext context = new FakeContext(ApiKeys.LIST_OFFSETS, 7);
            handler.handle(context, request);
            (state == DiskState.STALLED ? disk : shared).run();

            // Then
            assertNotNull(context.response, state.name());
        }
    }

    @Test
    void shouldLetAQueryOfProducersWaitUntilTheDiskHangs() {
        // Given
        DiskQueries queries = broker.manager.diskQueries();
        broker.log(0).slowDisk(disk);
        setState(DiskState.STALLED);

        // When
        var waiting = queries.activeProducers("orders", 0);
        setState(DiskState.HANGING);

        // Then
        ApiException refusal = assertThrows(ApiException.class, () -> queries.activeProducers("orders", 0));
        assertEquals(STORAGE_ERROR, refusal.error());
        assertFalse(waiting.isDone());
        disk.run();
        assertEquals(List.of(), waiting.getNow(null));
    }

    @Test
    void shouldKeepLeadingOnAStalledDiskUnlessAnotherReplicaMayHaveLed() {
        // Given
        setState(DiskState.STALLED);

        // When
        sendRoles(0, 1, List.of(0), 0);

        // Then
        assertFalse(broker.manager.partition("orders", 0).isFenced());
        sendRoles(0, 3, List.of(0), 0);
        assertTrue(broker.manager.partition("orders", 0).isFenced());
    }

    @Test
    void shouldApplyTheRolesOfAStalledDiskWhenItResponds() {
        // Given
        setState(DiskState.STALLED);

        // When
        List<Errors> errors = sendRoles(1, 1, BOTH, 0, 1);

        // Then
        assertEquals(List.of(Errors.NONE, Errors.NONE), errors);
        assertEquals(List.of(0, 1), List.of(epochOf(0), epochOf(1)));
        setState(DiskState.RESPONSIVE);
        assertEquals(1, epochOf(0));
        assertFalse(broker.manager.partition("orders", 0).isFenced());
        assertFalse(broker.logs.rolesRequested);
    }

    @Test
    void shouldRefuseToLeadOnlyBesideAnotherInSyncReplica() {
        // When
        setState(DiskState.HANGING);

        // Then
        assertTrue(broker.logs.rolesRequested);
        assertEquals(List.of(STORAGE_ERROR, Errors.NONE), sendRoles(0, 0, BOTH, 0, 1));
        assertEquals(List.of(Errors.NONE), sendRoles(1, 1, BOTH, 0));
        assertEquals(List.of(Errors.NONE), sendRoles(0, 2, List.of(0), 0));
        setState(DiskState.RESPONSIVE);
        assertTrue(broker.logs.rolesRequested);
        assertEquals(List.of(Errors.NONE), broker.produce(1, 0).errors());
    }

    @Test
    void shouldKeepTheLeadIfItIsRemovingTheOtherReplica() {
        // Given
        broker.produce(1, 0);
        broker.nowMs += 60_000;
        broker.maybeShrinkIsrs();

        // When
        setState(DiskState.HANGING);

        // Then
        assertEquals(List.of(Errors.NONE), sendRoles(0, 0, BOTH, 0));
    }

    @Test
    void shouldNotShrinkTheIsrOfAStalledLeader() {
        // Given
        broker.produce(1, 0, 1);
        setState(DiskState.STALLED);

        // When
        broker.nowMs += 60_000;
        broker.maybeShrinkIsrs();

        // Then
        assertEquals(
                List.of(1),
                broker.peers.proposals.stream()
                        .map(each -> each.proposal().partition().partition())
                        .toList());
    }

    @Test
    void shouldNotAcknowledgeAWriteThatReturnsAfterTheLeaderHasMoved() {
        // Given
        broker.log(0).beforeAppend(() -> {
            setState(DiskState.HANGING);
            sendRoles(0, 0, BOTH, 0);
        });

        // When
        var late = broker.produce(1, 0);

        // Then
        assertEquals(1, broker.log(0).logEndOffset());
        assertEquals(List.of(Errors.NOT_LEADER_OR_FOLLOWER), late.errors());
    }

    @Test
    void shouldRequestItsRoleAgainIfTheStopForARefusalComesAfterIt() {
        // Given
        setState(DiskState.HANGING);
        sendRoles(0, 0, BOTH, 0);
        setState(DiskState.RESPONSIVE);
        sendRoles(0, 0, BOTH, 0);
        broker.logs.rolesRequested = false;

        // When
        sendStop(false, 0);

        // Then
        assertTrue(broker.logs.rolesRequested);
    }

    @Test
    void shouldDeleteWhenTheDiskRespondsAndBeforeALaterRole() {
        // Given
        broker.produce(1, 0);
        setState(DiskState.STALLED);

        // When
        List<Errors> errors = sendStop(true, 0, 1);
        sendRoles(1, 1, BOTH, 0);

        // Then
        assertEquals(List.of(STORAGE_ERROR, Errors.NONE), errors);
        assertEquals(1, broker.logs.deleted.size());
        assertFalse(broker.logs.rolesRequested);
        setState(DiskState.RESPONSIVE);
        assertEquals(0, broker.log(0).logEndOffset());
        assertEquals(1, epochOf(0));
        assertTrue(broker.logs.rolesRequested);
    }

    @Test
    void shouldLeaveAStepBehindWhoseDiskStallsAndNotServeItsOutdatedRole() throws InterruptedException {
        // Given
        BlockingQueue<Runnable> diskTasks = new LinkedBlockingQueue<>();
        BlockingQueue<Runnable> stateChanges = new LinkedBlockingQueue<>();
        broker.manager.useWorkers(task -> new Thread(task).start(), stateChanges::add);
        broker.log(0).slowDisk(task -> {
            broker.logs.diskStates.put(SICK, DiskState.STALLED);
            diskTasks.add(task);
        });

        // When
        sendRoles(0, 1, BOTH, 0);
        broker.manager.useWorkers(Runnable::run, stateChanges::add);
        sendRoles(1, 2, BOTH, 0, 1);

        // Then
        assertEquals(List.of(0, 2), List.of(epochOf(0), epochOf(1)));
        Runnable late = diskTasks.take();
        broker.log(0).slowDisk(null);
        setState(DiskState.RESPONSIVE);
        late.run();
        assertEquals(
                List.of(Errors.NOT_LEADER_OR_FOLLOWER), broker.produce(1, 0).errors());
        stateChanges.take().run();
        assertEquals(2, epochOf(0));
        assertFalse(broker.manager.partition("orders", 0).isFenced());
    }

    @Test
    void shouldRefuseAllRolesOfADirectoryThatFailsWhileItIsStalled() {
        // Given
        broker.log(0).slowDisk(disk);
        setState(DiskState.STALLED);

        // When
        broker.manager.onLogDirFailure("/all");

        // Then
        assertEquals(List.of(STORAGE_ERROR), sendRoles(0, 0, BOTH, 0));
        assertEquals(List.of(STORAGE_ERROR), sendRoles(1, 1, BOTH, 0));
    }

    @Test
    void shouldHandTheEventsOfASharedThreadToTheDiskThreads() throws InterruptedException {
        // Given
        PartitionOwner owner = new PartitionOwner(Runnable::run, () -> 0, () -> broker.log(0));
        AtomicBoolean hasRun = new AtomicBoolean();
        broker.log(0).useDiskThreads(disk);
        Thread timer = SharedThread.named("timer").newThread(() -> owner.executeAlways(() -> hasRun.set(true)));

        // When
        timer.start();
        timer.join();

        // Then
        assertFalse(hasRun.get());
        disk.run();
        assertTrue(hasRun.get());
    }
}
