package io.barnabas.tools.tier;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.DescribeClusterResponseData;
import io.barnabas.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import io.barnabas.common.message.DescribeTierResponseData;
import io.barnabas.common.message.DescribeTierResponseData.TieredReplica;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseBroker;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.tools.ScriptedBroker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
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
}
