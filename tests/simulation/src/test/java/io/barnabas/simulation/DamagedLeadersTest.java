package io.barnabas.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.balancer.Demotions;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.AlterBalancerRequestData;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.BalancerZNode;
import io.barnabas.coordination.znode.ControllerZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.simulation.broker.Hooks;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.client.SimAdmin;
import io.barnabas.simulation.client.SimOperator;
import io.barnabas.storage.log.UnifiedLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A partition whose preferred leader, broker 0, has a damaged log. The leaders are rebalanced every 10 s. */
@Tag("slow")
class DamagedLeadersTest {
    private static final List<Integer> IDS = List.of(0, 1, 2);

    private final SimulatedCluster cluster =
            new SimulatedCluster(1, IDS.size(), Map.of("log.segment.bytes", "1024"), Hooks.NONE);
    private final SimAdmin admin = new SimAdmin(cluster.network(), 10, IDS);
    private final SimOperator operator = new SimOperator(cluster.network(), 11, IDS, admin);
    private TopicPartition partition;

    @Test
    void shouldSkipAReplicaWithoutItsOldestSegmentUntilRetentionHasPassedIt() throws IOException {
        // Given
        start("orders");

        // When
        removeOldestSegment();

        // Then
        assertLeaderStays(1);

        // When
        cluster.brokers().forEach(broker -> broker.setTopicSettings("orders", Map.of("retention.bytes", "1")));
        run(600);

        // Then
        assertLeaderStays(0);
    }

    @Test
    void shouldSkipItUnderANewControllerAndAfterADemotion() throws IOException {
        // Given
        start("orders");
        removeOldestSegment();
        int epoch = state().leaderEpoch();

        // When
        cluster.zooKeeper()
                .server()
                .connect()
                .multi(List.of(Write.delete(ControllerZNode.PATH, MetadataStore.ANY_VERSION)));
        run(20);
        operator.alter(new AlterBalancerRequestData().setDemote(0));
        run(10);
        assertTrue(demotions().demoted().contains(0));
        operator.alter(new AlterBalancerRequestData().setUndemote(0));
        run(30);

        // Then
        assertEquals(epoch, state().leaderEpoch());
        assertEquals(Demotions.NONE, demotions());
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "3, 0"})
    void shouldTryEachCorruptReplicaOfACoordinatorOnce(int corruptReplicas, int lastLeader) throws IOException {
        // Given
        start("__consumer_offsets");
        for (int broker = 0; broker < corruptReplicas; broker++) {
            try (FileChannel file =
                    FileChannel.open(log(broker).logSegments().get(0).logFile(), StandardOpenOption.WRITE)) {
                file.write(ByteBuffer.wrap(new byte[] {1}), 300);
            }
        }

        // When another broker leads for a while, so that broker 0 loads the log again
        operator.alter(new AlterBalancerRequestData().setDemote(0));
        run(10);
        operator.alter(new AlterBalancerRequestData().setUndemote(0));
        run(60);

        // Then
        assertLeaderStays(lastLeader);
        for (int broker : IDS) {
            assertEquals(broker < corruptReplicas, log(broker).repair().isCorrupt());
        }
    }

    /** Creates the topic with three segments. Their records have a type that coordinators skip. */
    private void start(String topic) {
        partition = new TopicPartition(topic, 0);
        cluster.brokers().forEach(SimBroker::start);
        run(5);
        admin.create(topic, List.of(IDS));
        run(5);
        for (int i = 0; i < 3; i++) {
            RecordBatchBuilder batch = new RecordBatchBuilder(Compression.NONE);
            batch.append(cluster.brokers().get(0).time().milliseconds(), new byte[] {99, 0}, new byte[600]);
            log(0).appendAsLeader(batch.build(), 0);
        }
        // Idle followers are not told of such appends.
        cluster.brokers().get(0).broker().replicaManager().forEachHosted((name, hosted) -> hosted.onFetchChange());
        run(5);
        assertEquals(3, log(1).highWatermark());
    }

    private void removeOldestSegment() throws IOException {
        log(0).logSegments().get(0).closeUntilUse();
        Files.delete(log(0).logSegments().get(0).logFile());
        log(0).repair().check();
        run(20);
    }

    private void assertLeaderStays(int leader) {
        int epoch = state().leaderEpoch();
        run(120);
        assertEquals(epoch, state().leaderEpoch(), "leader epoch");
        assertEquals(leader, state().leader(), "leader");
        assertTrue(state().isr().containsAll(IDS));
    }

    /** Runs without the invariants, because they forbid damaged files. */
    private void run(int seconds) {
        long untilMs = cluster.queue().nowMs() + seconds * 1_000L;
        while (cluster.queue().nowMs() < untilMs) {
            cluster.queue().step();
        }
    }

    private UnifiedLog log(int broker) {
        return cluster.brokers().get(broker).logs().log(partition).real();
    }

    private LeaderAndIsr state() {
        var node = cluster.zooKeeper().server().peek(TopicPartitionZNode.statePath(partition));
        return TopicPartitionZNode.decode(partition, node.data(), node.stat().version())
                .leaderAndIsr();
    }

    private Demotions demotions() {
        var node = cluster.zooKeeper().server().peek(BalancerZNode.DEMOTIONS);
        return node == null ? Demotions.NONE : BalancerZNode.decodeDemotions(node.data());
    }
}
