package io.barnabas.coordination.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.LeaderAndIsrRequestData;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.ControllerZNode;
import io.barnabas.coordination.znode.DeleteTopicsZNode;
import io.barnabas.coordination.znode.EligibleReplicasZNode;
import io.barnabas.coordination.znode.FeatureZNode;
import io.barnabas.coordination.znode.StandbyZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.EncodedUpdateMetadata;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionRegistration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counts what the controller reads, writes and encodes. Nothing here is timed. */
@Tag("slow")
class LargeClusterTest {
    /** The work from the kill of a broker until its last partition has been sent. */
    private record Cost(long storeRequests, long encodedBytes) {}

    /** Broker 0 has the replicas of one topic. All other topics are on the brokers from 1 on. */
    private static StubCluster cluster(int brokers, int otherTopics, int replicasOfBroker0) {
        StubCluster cluster = new StubCluster(brokers);
        cluster.addTopics("t", 1, replicasOfBroker0, p -> p % 2 == 0 ? List.of(0, 1, 2) : List.of(1, 2, 0));
        cluster.addTopics("other", otherTopics, 50, p -> List.of(1 + p % (brokers - 1), 1 + (p + 1) % (brokers - 1)));
        return cluster;
    }

    private static Cost killBroker0(StubCluster cluster, int replicas) {
        Cost before = new Cost(cluster.server.requests(), cluster.encodedBytes);
        Set<Integer> repaired = new TreeSet<>();
        List<Cost> costs = new ArrayList<>();
        cluster.observer = (broker, request) -> {
            if (broker == 2 && request instanceof LeaderAndIsrRequestData roles) {
                roles.topicStates().stream()
                        .filter(topic -> topic.topicName().equals("t0"))
                        .flatMap(topic -> topic.partitionStates().stream())
                        .filter(state -> !state.isr().contains(0))
                        .forEach(state -> repaired.add(state.partitionIndex()));
                if (repaired.size() == replicas) {
                    costs.add(new Cost(
                            cluster.server.requests() - before.storeRequests(),
                            cluster.encodedBytes - before.encodedBytes()));
                }
            }
        };
        cluster.kill(0);
        cluster.timeline.advance(10_000);
        return costs.get(0);
    }

    private static Cost failover(int brokers, int otherTopics, int replicas) {
        StubCluster cluster = cluster(brokers, otherTopics, replicas);
        cluster.start(0, 1, 2, 3);
        return killBroker0(cluster, replicas);
    }

    private static boolean isFull(ApiMessage request) {
        return request instanceof EncodedUpdateMetadata metadata
                && metadata.decode().type() == 2;
    }

    @Test
    void shouldFailOverAtACostThatGrowsOnlyWithTheDeadBrokersReplicas() {
        // When
        Cost small = failover(5, 1, 100);
        Cost manyPartitions = failover(5, 200, 100);
        Cost manyBrokers = failover(40, 200, 100);
        Cost manyReplicas = failover(5, 1, 1_000);

        // Then
        assertEquals(small, manyPartitions);
        assertEquals(small.storeRequests(), manyBrokers.storeRequests());
        // Each of three requests lists 35 more brokers, at 28 bytes each.
        assertEquals(3 * 35 * 28.0, manyBrokers.encodedBytes() - small.encodedBytes(), 100);
        assertTrue(manyReplicas.storeRequests() > small.storeRequests());
        assertTrue(manyReplicas.encodedBytes() > 5 * small.encodedBytes());
    }

    @Test
    void shouldReadManyStatesWithOneRequestWithoutAStandby() {
        // Given
        StubCluster cluster = cluster(5, 1, 10_000);
        List<Long> requests = new ArrayList<>();
        cluster.observer = (broker, request) -> requests.add(cluster.server.requests());

        // When
        cluster.start(0);

        // Then
        assertTrue(requests.get(0) < 50 + 2 * EligibleReplicasZNode.BUCKETS.size(), requests.get(0) + " requests");
    }

    /** From a part of a topic's partitions, producers would choose other partitions for their keys. */
    @Test
    void shouldSendNewBrokersTheFullStateFirstAlsoAfterALongLoad() {
        // Given: the clock passes many session timeouts at the first write after the election
        StubCluster cluster = cluster(3, 1, 2);
        AtomicLong nowMs = new AtomicLong();
        cluster.time = new Time() {
            @Override
            public long milliseconds() {
                return nowMs.get();
            }

            @Override
            public long nanoseconds() {
                return Time.SYSTEM.nanoseconds();
            }
        };
        cluster.server.observe(writes -> {
            if (writes.stream().anyMatch(write -> write.path().equals(FeatureZNode.PATH))) {
                nowMs.set(600_000);
            }
        });
        Map<Integer, Boolean> beginsWithFullState = new TreeMap<>();
        cluster.observer = (broker, request) -> beginsWithFullState.putIfAbsent(broker, isFull(request));

        // When
        cluster.start(0);

        // Then
        assertEquals(600_000, nowMs.get());
        assertEquals(Map.of(0, true, 1, true, 2, true), beginsWithFullState);
    }

    @Test
    void shouldKeepTwoStandbysAndLetOneOfThemWin() {
        // Given
        StubCluster cluster = cluster(5, 1, 2);
        cluster.start(0, 1, 2, 3, 4);
        cluster.kill(1);
        cluster.timeline.advance(100);
        assertEquals(List.of(0, 2, 3), withImage(cluster));

        // When
        cluster.kill(0);
        cluster.timeline.advance(2_000);

        // Then
        assertFalse(cluster.controllers.get(4).isActive());
        assertEquals(List.of(2, 3, 4), withImage(cluster));
        StandbyZNode.PATHS.forEach(slot -> assertNotNull(cluster.server.peek(slot)));
    }

    @Test
    void shouldResignAfterAnElectionThatItHasWonWithoutBeingAStandby() {
        // Given: the standbys hold their slots, but do nothing
        StubCluster cluster = cluster(5, 1, 2);
        cluster.start(0, 1, 2, 3);
        cluster.controllers.remove(1).close();
        cluster.controllers.remove(2).close();
        cluster.kill(0);
        cluster.timeline.advance(100);
        assertFalse(cluster.controllers.get(3).isActive());
        cluster.timeline.advance(1_000);
        assertTrue(cluster.controllers.get(3).isActive());

        // When
        cluster.stores
                .get(4)
                .multi(List.of(
                        Write.delete(ControllerZNode.PATH, -1),
                        Write.createEphemeral(ControllerZNode.PATH, ControllerZNode.encode(4, 0))));
        cluster.timeline.advance(100);

        // Then
        assertFalse(cluster.controllers.get(3).isActive());
    }

    @Test
    void shouldTreatALeaderThatStandsForADeletionAsInvalidData() {
        // Given
        StubCluster cluster = cluster(5, 1, 2);
        TopicPartition broken = new TopicPartition("t0", 0);
        PartitionRegistration state =
                new PartitionRegistration(new LeaderAndIsr(LeaderAndIsr.LEADER_DURING_DELETE, List.of(1)), 1);
        cluster.server.write(
                List.of(Write.setData(TopicPartitionZNode.statePath(broken), TopicPartitionZNode.encode(state), 0)));

        // When
        cluster.start(0);

        // Then
        assertEquals(
                LeaderAndIsr.NO_LEADER,
                cluster.controllers
                        .get(0)
                        .image()
                        .orElseThrow()
                        .partition(broken)
                        .leader());
    }

    private static List<Integer> withImage(StubCluster cluster) {
        return cluster.controllers.keySet().stream()
                .filter(id -> cluster.controllers.get(id).image().isPresent())
                .toList();
    }

    @Test
    void shouldSendTheFullStateInWavesThatASilentBrokerOnlyDelays() {
        // Given
        StubCluster cluster = cluster(41, 1, 2);
        cluster.start(0, 1);
        cluster.silent.add(7);
        List<Integer> informed = new ArrayList<>();
        cluster.observer = (broker, request) -> {
            if (isFull(request)) {
                informed.add(broker);
            }
        };

        // When
        cluster.kill(0);

        // Then
        cluster.timeline.advance(FullStatePacer.MAX_WAIT_MS - 1);
        assertEquals(List.of(), informed);
        cluster.timeline.advance(1);
        assertEquals(List.of(1, 2, 3, 4, 5), informed);
        cluster.timeline.advance(7 * FullStatePacer.MAX_WAIT_MS);
        assertEquals(IntStream.rangeClosed(1, 40).boxed().toList(), informed);
    }

    @Test
    void shouldTreatASilentBrokerAsOfflineWhenItsRequestsTakeTooMuchMemory() {
        // Given
        StubCluster cluster = new StubCluster(4);
        // Long names make each UpdateMetadata large. They differ at the start, which makes them cheap to compare.
        for (int i = 0; i < 100; i++) {
            cluster.addTopics(i + "x".repeat(30_000), 1, 1, p -> List.of(1, 3));
        }
        cluster.addTopics("t", 1, 1, p -> List.of(2, 1));
        cluster.start(0);
        cluster.silent.add(2);

        // When
        while (cluster.encodedBytes < 4 * FullStatePacer.MAX_OUTSTANDING_BYTES) {
            cluster.restart(3);
        }

        // Then
        assertEquals(2, cluster.state("t0", 0).leader());
        cluster.timeline.advance(FullStatePacer.STALLED_MS);
        assertEquals(1, cluster.state("t0", 0).leader());
    }

    @Test
    void shouldReadOnlyWhatAFailedWriteHasTouched() {
        List<Long> requests = new ArrayList<>();
        for (int otherTopics : new int[] {1, 100}) {
            // Given
            StubCluster cluster = cluster(5, otherTopics, 1_000);
            cluster.start(1);
            cluster.stores.get(1).loseRequests(1);
            cluster.stores.get(1).loseReplies(1);
            long before = cluster.server.requests();

            // When
            killBroker0(cluster, 1_000);

            // Then
            requests.add(cluster.server.requests() - before);
            IntStream.range(0, 1_000)
                    .forEach(p -> assertEquals(
                            new LeaderAndIsr(1, 1, List.of(1, 2), LeaderAndIsr.RECOVERED, 1), cluster.state("t0", p)));
        }
        assertEquals(requests.get(0), requests.get(1));
    }

    @Test
    void shouldDecideAgainIfALeaderHasWrittenItsOwnState() {
        // Given
        StubCluster cluster = cluster(5, 100, 400);
        cluster.start(1);
        PartitionRegistration shrunk = new PartitionRegistration(new LeaderAndIsr(0, List.of(0, 2)), 1);
        cluster.server.write(List.of(Write.setData(
                TopicPartitionZNode.statePath(new TopicPartition("t0", 0)), TopicPartitionZNode.encode(shrunk), 0)));

        // When
        Cost cost = killBroker0(cluster, 400);

        // Then
        assertEquals(new LeaderAndIsr(2, 1, List.of(2), LeaderAndIsr.RECOVERED, 2), cluster.state("t0", 0));
        assertEquals(new LeaderAndIsr(1, 1, List.of(1, 2), LeaderAndIsr.RECOVERED, 1), cluster.state("t0", 398));
        assertTrue(cost.storeRequests() < 20, cost.toString());
    }

    @Test
    void shouldNotDeleteANewTopicWhenTheReplyToTheOldOnesDeletionIsLost() {
        // Given
        StubCluster cluster = recreatingT0(1);
        cluster.stores.get(0).loseReplies(2);

        // When
        cluster.server.write(List.of(Write.create(DeleteTopicsZNode.path("t0"), null)));
        cluster.timeline.advance(100);

        // Then
        assertNull(cluster.server.peek(DeleteTopicsZNode.path("t0")));
        assertEquals(1, cluster.state("t0", 0).leader());
    }

    @Test
    void shouldLeadANewTopicThatIsCreatedWhileOthersAreStillBeingDeleted() {
        // Given. The deletion of t1 takes more requests, because it has no znode for its settings.
        StubCluster cluster = recreatingT0(2);

        // When
        cluster.server.write(List.of(
                Write.create(DeleteTopicsZNode.path("t0"), null), Write.create(DeleteTopicsZNode.path("t1"), null)));
        cluster.timeline.advance(100);

        // Then
        assertNull(cluster.server.peek(TopicZNode.path("t1")));
        assertEquals(1, cluster.state("t0", 0).leader());
    }

    /** The topics are on broker 0. As soon as t0 is gone, a client creates it on broker 1. */
    private static StubCluster recreatingT0(int topics) {
        StubCluster cluster = new StubCluster(2);
        cluster.addTopics("t", topics, 1, p -> List.of(0));
        cluster.start(0);
        byte[] again = "{\"version\":2,\"partitions\":{\"0\":[1]}}".getBytes(java.nio.charset.StandardCharsets.UTF_8);
        cluster.server.write(List.of(Write.create("/config/topics/t0", null)));
        cluster.server.observe(writes -> {
            if (writes.contains(Write.delete(TopicZNode.path("t0"), -1))) {
                cluster.server.write(List.of(Write.create(TopicZNode.path("t0"), again)));
            }
        });
        return cluster;
    }
}
