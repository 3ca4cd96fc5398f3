package io.barnabas.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.LeaderAndIsrRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataBroker;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataPartitionState;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataTopicState;
import io.barnabas.storage.log.DiskState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Broker 0 has restarted. Broker 1 runs, and broker 2 does not. */
class CatchUpProbeTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final List<Integer> BOTH = List.of(0, 1);
    private static final String CAUGHT_UP = "caught up";
    private static final String NO_METADATA = "The broker has not received the metadata from the controller yet.";
    private static final String NOT_SERVED = "Replicas that are not served yet: 1.";
    private static final String NOT_IN_SYNC = "Replicas that are not in sync yet: 1.";
    private static final String OFFLINE =
            "Replicas that are offline or on a stalled disk (kafka-doctor.sh says why): 1.";

    private final ReplicaFixture broker = new ReplicaFixture();
    private boolean hasStoredTopics = true;
    private final CatchUpProbe probe =
            new CatchUpProbe(0, broker.manager, broker.metadataCache, () -> hasStoredTopics, new Time() {
                @Override
                public long milliseconds() {
                    return broker.nowMs;
                }

                @Override
                public long nanoseconds() {
                    return broker.nowMs * 1_000_000;
                }
            });

    @Test
    void shouldWaitForTheMetadataTheRolesAndTheIsr() {
        assertProbe(NO_METADATA);

        update(state(1, BOTH, List.of(1)));
        assertProbe(NOT_SERVED);

        assign(1, BOTH, List.of());
        assertProbe(NOT_IN_SYNC);

        update(state(1, BOTH, BOTH));
        assertProbe(CAUGHT_UP);
    }

    @Test
    void shouldStayCaughtUpWhenAReplicaFallsBehindLater() {
        assign(1, BOTH, List.of());
        update(state(1, BOTH, BOTH));
        assertProbe(CAUGHT_UP);

        update(state(1, BOTH, List.of(1)));

        assertProbe(CAUGHT_UP);
    }

    @Test
    void shouldIgnoreThePartitionsOfOtherBrokers() {
        update(state(1, List.of(1, 2), List.of(1)));

        assertProbe(CAUGHT_UP);
    }

    @Test
    void shouldNotWaitForAPartitionThatNeedsAnotherBrokerAsLeader() {
        update(state(-1, List.of(0, 2), List.of(2)));

        assertProbe(CAUGHT_UP);
    }

    @Test
    void shouldWaitUntilItLeadsAPartitionThatHasNoOtherReplica() {
        assign(-1, List.of(0), List.of());
        update(state(-1, List.of(0), List.of(0)));
        assertProbe(NOT_SERVED);

        assign(0, List.of(0), List.of());
        update(state(0, List.of(0), List.of(0)));
        assertProbe(CAUGHT_UP);
    }

    @Test
    void shouldNotWaitForAMoveOntoThisBroker() {
        assign(1, BOTH, List.of(0));
        update(state(1, BOTH, List.of(1)));

        assertProbe(CAUGHT_UP);
    }

    @Test
    void shouldWaitForAReplicaThatAMoveKeepsHere() {
        assign(1, List.of(0, 1, 2), List.of(2));
        update(state(1, List.of(0, 1, 2), List.of(1)));

        assertProbe(NOT_IN_SYNC);
    }

    @Test
    void shouldWaitForAReplicaWhoseLogHasFailed() {
        broker.logs.broken.add(ORDERS);
        assign(1, BOTH, List.of());
        update(state(1, BOTH, BOTH));

        assertProbe(OFFLINE);
    }

    @Test
    void shouldWaitForAnOfflineReplicaThatTheControllerHasStopped() {
        update(state(1, BOTH, List.of(1)).setOfflineReplicas(List.of(0)));

        assertProbe(OFFLINE);
    }

    @Test
    void shouldWaitForAStalledDisk() {
        assign(1, BOTH, List.of());
        update(state(1, BOTH, BOTH));
        broker.logs.diskStates.put(ORDERS, DiskState.STALLED);
        broker.manager.onDiskState(DiskState.STALLED, Runnable::run);

        assertProbe(OFFLINE);
    }

    @Test
    void shouldWaitForAFencedReplica() {
        assign(1, BOTH, List.of());
        update(state(1, BOTH, BOTH));
        broker.manager.fence(broker.brokerEpoch, Runnable::run);

        assertProbe(NOT_SERVED);
    }

    @Test
    void shouldWaitAMinuteForTheTopicsOfANewController() {
        update();
        assertProbe(NO_METADATA);

        broker.nowMs += 58_000;
        assertProbe(NO_METADATA);

        assertProbe(CAUGHT_UP);
    }

    @Test
    void shouldNeedOnlyTheControllerInAClusterWithoutTopics() {
        hasStoredTopics = false;
        assertProbe(NO_METADATA);

        update();
        assertProbe(CAUGHT_UP);
    }

    @Test
    void shouldLookAtThePartitionsOnlyOnceForAFloodOfRequests() {
        assign(1, BOTH, List.of());
        update(state(1, BOTH, List.of(1)));
        assertEquals(NOT_IN_SYNC, probe.whyNotCaughtUp().orElseThrow());

        update(state(1, BOTH, BOTH));

        assertProbe(NOT_IN_SYNC);
        assertProbe(CAUGHT_UP);
    }

    /** Requests the probe, and lets a second pass. */
    private void assertProbe(String expected) {
        assertEquals(expected, probe.whyNotCaughtUp().orElse(CAUGHT_UP));
        broker.nowMs += 1_000;
    }

    private void assign(int leader, List<Integer> replicas, List<Integer> adding) {
        LeaderAndIsrRequestData request = ReplicaFixture.leaderAndIsr(1, leader, 0, replicas, 0);
        request.topicStates().get(0).partitionStates().get(0).setAddingReplicas(adding);
        broker.manager.becomeLeaderOrFollower(request, (short) 7);
    }

    private static UpdateMetadataPartitionState state(int leader, List<Integer> replicas, List<Integer> isr) {
        return new UpdateMetadataPartitionState()
                .setLeader(leader)
                .setReplicas(replicas)
                .setIsr(isr);
    }

    private void update(UpdateMetadataPartitionState... states) {
        UpdateMetadataRequestData update = new UpdateMetadataRequestData()
                .setControllerEpoch(1)
                .setBrokerEpoch(broker.brokerEpoch)
                .setLiveBrokers(List.of(new UpdateMetadataBroker().setId(0), new UpdateMetadataBroker().setId(1)));
        update.topicStates()
                .add(new UpdateMetadataTopicState().setTopicName(ORDERS.topic()).setPartitionStates(List.of(states)));
        broker.manager.updateMetadata(update);
    }
}
