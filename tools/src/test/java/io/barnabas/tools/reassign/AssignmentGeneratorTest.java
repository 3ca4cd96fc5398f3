package io.barnabas.tools.reassign;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.clients.admin.Admin;
import io.barnabas.common.message.DescribeClusterResponseData;
import io.barnabas.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseBroker;
import io.barnabas.common.message.MetadataResponseData.MetadataResponsePartition;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseTopic;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.tools.ScriptedBroker;
import io.barnabas.tools.ToolException;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class AssignmentGeneratorTest {
    /** The proposal for a partition with two replicas. Brokers 1 and 2 share a rack, 3 has another, and 4 has none. */
    private static List<Integer> propose(String brokers, boolean rackAware) throws Exception {
        DescribeClusterResponseData cluster = new DescribeClusterResponseData()
                .setBrokers(List.of(broker(1, "a"), broker(2, "a"), broker(3, "b"), broker(4, null)));
        MetadataResponseData metadata = new MetadataResponseData()
                .setTopics(List.of(new MetadataResponseTopic()
                        .setName("t")
                        .setPartitions(List.of(new MetadataResponsePartition().setReplicaNodes(List.of(4, 2))))));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ScriptedBroker broker =
                        new ScriptedBroker(Map.of(ApiKeys.DESCRIBE_CLUSTER, cluster, ApiKeys.METADATA, metadata));
                Admin admin = Admin.create(Map.of("bootstrap.servers", broker.address()))) {
            metadata.brokers()
                    .add(new MetadataResponseBroker()
                            .setNodeId(1)
                            .setHost("localhost")
                            .setPort(broker.port()));
            new AssignmentGenerator(admin, bound -> 0)
                    .generate("{\"topics\":[{\"topic\":\"t\"}]}", brokers, rackAware)
                    .printText(new PrintStream(out, true, UTF_8));
        }
        List<String> lines = out.toString(UTF_8).lines().toList();
        return ReassignmentFile.parse(lines.get(lines.size() - 1))
                .moves()
                .get(0)
                .replicas();
    }

    private static DescribeClusterBroker broker(int id, String rack) {
        return new DescribeClusterBroker().setBrokerId(id).setRack(rack);
    }

    @Test
    void shouldUseRacksUnlessTheyAreDisabled() throws Exception {
        assertEquals(List.of(1, 3), propose("1,2,3", true));
        assertEquals(List.of(1, 2), propose("1,2,3", false));
    }

    @Test
    void shouldRefuseIncompleteRacksUnlessTheyAreDisabled() throws Exception {
        ToolException refused = assertThrows(ToolException.class, () -> propose("1,4", true));

        assertTrue(refused.getMessage().startsWith("Not all brokers have rack information"), refused.getMessage());
        assertEquals(List.of(1, 4), propose("1,4", false));
    }
}
