package io.barnabas.tools.tier;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.clients.admin.Admin;
import io.barnabas.common.message.DescribeClusterResponseData;
import io.barnabas.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import io.barnabas.common.message.DescribeTierResponseData;
import io.barnabas.common.message.DescribeTierResponseData.TieredReplica;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseBroker;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.tools.CapturedResult;
import io.barnabas.tools.ScriptedBroker;
import io.barnabas.tools.ScriptedCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StatusReportTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldNameForeignSegmentsAndTopicsThatAreLeavingTheTier(int foreign) throws IOException {
        try (ScriptedBroker broker = new ScriptedBroker(Map.of())) {
            // Given
            var node = new MetadataResponseBroker()
                    .setNodeId(1)
                    .setHost("localhost")
                    .setPort(broker.port());
            var replica = new TieredReplica().setTopic("orders").setForeignSegments(foreign);
            broker.serve(ApiKeys.METADATA, request -> new MetadataResponseData().setBrokers(List.of(node)));
            var described = new DescribeClusterResponseData();
            described
                    .brokers()
                    .add(new DescribeClusterBroker()
                            .setBrokerId(1)
                            .setHost(node.host())
                            .setPort(node.port()));
            broker.serve(ApiKeys.DESCRIBE_CLUSTER, request -> described);
            broker.serve(
                    ApiKeys.DESCRIBE_TIER, request -> new DescribeTierResponseData().setReplicas(List.of(replica)));
            var bytes = new ByteArrayOutputStream();
            var out = new PrintStream(bytes, true, UTF_8);

            // When
            int exitCode =
                    new TierCommand(out, out).run(new String[] {"--bootstrap-server", broker.address(), "--status"});

            // Then
            String said = bytes.toString(UTF_8);
            assertEquals(foreign > 0 ? 2 : 0, exitCode, said);
            assertEquals(foreign > 0, said.contains("With foreign remote segments: orders-0."), said);
            assertTrue(said.contains("Not tiered, but still with remote segments:\n  orders\n"), said);
        }
    }

    @Test
    void shouldPrintThePartitionsAsJson() throws IOException {
        try (ScriptedCluster cluster = new ScriptedCluster()) {
            // Given
            cluster.addPartition("orders", 1);
            var replica = new TieredReplica()
                    .setTopic("orders")
                    .setIsLeader(true)
                    .setLocalBytes(1)
                    .setRemoteBytes(2)
                    .setRemoteSegments(3)
                    .setLagBytes(4)
                    .setProblem("The store is full.");
            cluster.serve(ApiKeys.DESCRIBE_TIER, (broker, request) -> new DescribeTierResponseData()
                    .setReplicas(broker == 1 ? List.of(replica) : List.of()));
            var captured = new CapturedResult(OutputStream.nullOutputStream());
            Map<String, String> settings = Map.of("bootstrap.servers", cluster.bootstrap());

            // When
            try (Admin admin = Admin.create(settings)) {
                var orders =
                        admin.describeTopics(List.of("orders")).get("orders").join();
                new StatusReport(captured.result, admin, settings).print(List.of(orders), Set.of());
            }

            // Then
            assertEquals(
                    """
                {"partitions":[{"topic":"orders","partition":0,"leader":1,"localBytes":1,"remoteBytes":2,\
                "remoteSegments":3,"copyLagBytes":4,"logStartOffset":null,"localStartOffset":null,\
                "lastCopiedOffset":null,"logEndOffset":null}],"switchedOff":[],"withForeignSegments":[],\
                "problems":[{"topic":"orders","partition":0,"message":"orders-0 on broker 1: The store is full."}]}""",
                    captured.json());
        }
    }
}
