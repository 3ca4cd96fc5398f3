package io.barnabas.tools.doctor;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseBroker;
import io.barnabas.common.message.MetadataResponseData.MetadataResponsePartition;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseTopic;
import io.barnabas.common.message.OffsetForLeaderEpochResponseData;
import io.barnabas.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import io.barnabas.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.ClusterIdZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.zookeeper.ZooKeeperConfig;
import io.barnabas.coordination.zookeeper.ZooKeeperConnector;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.tools.ScriptedBroker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.Test;

/** Broker 2 runs. All partitions of the topics s and t were last in sync on broker 1. */
class LeaderlessAdviceTest {
    private static final int TIMEOUT_MS = 30_000;

    private static MetadataResponseTopic topic(String name) {
        return new MetadataResponseTopic()
                .setName(name)
                .setPartitions(IntStream.range(0, 5)
                        .mapToObj(index -> new MetadataResponsePartition()
                                .setPartitionIndex(index)
                                .setLeaderId(-1)
                                .setLeaderEpoch(0)
                                .setReplicaNodes(List.of(1, 2))
                                .setIsrNodes(List.of(1)))
                        .toList());
    }

    private static String examine(String... options) throws IOException {
        var cluster = new MetadataResponseData()
                .setClusterId("c")
                .setControllerId(2)
                .setTopics(List.of(topic("s"), topic("t")));
        var ends = new OffsetForLeaderEpochResponseData();
        ends.topics()
                .add(new OffsetForLeaderTopicResult()
                        .setTopic("t")
                        .setPartitions(List.of(new EpochEndOffset().setEndOffset(400))));
        try (var broker =
                new ScriptedBroker(Map.of(ApiKeys.METADATA, cluster, ApiKeys.OFFSET_FOR_LEADER_EPOCH, ends))) {
            Server server = Server.parse(broker.address(), 0);
            cluster.setBrokers(List.of(new MetadataResponseBroker()
                    .setNodeId(2)
                    .setHost(server.host())
                    .setPort(server.port())));
            List<String> args = new ArrayList<>(List.of(options));
            args.addAll(
                    List.of("--bootstrap-server", broker.address(), "--topic", "t", "--timeout-ms", "" + TIMEOUT_MS));
            var said = new ByteArrayOutputStream();
            var out = new PrintStream(said, true, StandardCharsets.UTF_8);
            new DoctorCommand(out, out).run(args.toArray(String[]::new));
            return said.toString(StandardCharsets.UTF_8);
        }
    }

    @Test
    void shouldExplainTheFirstPartitionsOfTheTopicWithoutZooKeeper() throws IOException {
        String said = examine();

        assertTrue(said.contains("10 partitions without a leader") && said.contains("Add --zookeeper"), said);
        assertTrue(said.contains("from offset 400 on"), said);
        assertTrue(said.contains("--election-type unclean --topic t --partition 2"), said);
        assertFalse(said.contains("--partition 3") || said.contains("--topic s"), said);
    }

    @Test
    void shouldReadOnlyTheZooKeeperOfThisCluster() throws Exception {
        try (TestingServer zooKeeper = new TestingServer()) {
            String connect = zooKeeper.getConnectString() + "/kafka";
            try (MetadataStore store =
                    ZooKeeperConnector.connect(new ZooKeeperConfig(connect, TIMEOUT_MS, TIMEOUT_MS, false, Map.of()))) {
                create(store, ClusterIdZNode.PATH, ClusterIdZNode.encode("c"));
                create(
                        store,
                        TopicPartitionZNode.statePath(new TopicPartition("t", 0)),
                        TopicPartitionZNode.encode(new PartitionRegistration(new LeaderAndIsr(-1, List.of(1)), 1)));
            }

            String said = examine("--zookeeper", connect);
            assertTrue(said.contains("t-0 waits for broker 1:"), said);

            said = examine("--zookeeper", zooKeeper.getConnectString());
            assertTrue(said.contains("does not have this cluster") && said.contains("t-0 has no leader:"), said);
        }
    }

    private static void create(MetadataStore store, String path, byte[] data) {
        for (int end = path.indexOf('/', 1); end > 0; end = path.indexOf('/', end + 1)) {
            StoreFutures.createMissing(store, List.of(path.substring(0, end))).join();
        }
        store.multi(List.of(Write.create(path, data))).join();
    }
}
