package io.barnabas.tools.topics;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import io.barnabas.common.message.ListPartitionReassignmentsResponseData;
import io.barnabas.common.message.ListPartitionReassignmentsResponseData.OngoingPartitionReassignment;
import io.barnabas.common.message.ListPartitionReassignmentsResponseData.OngoingTopicReassignment;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.JsonRun;
import io.barnabas.tools.ScriptedCluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The topic audit needs two replicas in sync, and has one. Broker 3 is being added to orders-1. */
@Timeout(60)
class TopicJsonTest {
    private static final String AUDIT =
            """
            {"topics":[{"topic":"audit","topicId":null,"internal":false,"partitionCount":1,"replicationFactor":1,
             "configs":[{"name":"min.insync.replicas","value":"2","source":"DYNAMIC_TOPIC_CONFIG"}],
             "partitions":[{"partition":0,"leader":2,"replicas":[2],"isr":[2],"addingReplicas":[],"removingReplicas":[]}]}]}
            """;

    private final List<DescribeConfigsResult> results =
            new ArrayList<>(List.of(minIsr("audit", "2", 1), minIsr("orders", "1", 5)));
    private final ScriptedCluster cluster = new ScriptedCluster();
    private final JsonRun run = new JsonRun(TopicCommand::new, cluster.bootstrap());

    TopicJsonTest() throws IOException {

        cluster.addPartition("audit", 2);
        cluster.addPartition("orders", 1, 2);
        cluster.addPartition("orders", 2, 3);
        cluster.serve(ApiKeys.DESCRIBE_CONFIGS, (id, request) -> new DescribeConfigsResponseData().setResults(results));
        var move = new OngoingPartitionReassignment()
                .setPartitionIndex(1)
                .setReplicas(List.of(2, 3))
                .setAddingReplicas(List.of(3));
        cluster.serve(
                ApiKeys.LIST_PARTITION_REASSIGNMENTS, (id, request) -> new ListPartitionReassignmentsResponseData()
                        .setTopics(List.of(
                                new OngoingTopicReassignment().setName("orders").setPartitions(List.of(move)))));
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    private static DescribeConfigsResult minIsr(String topic, String value, int source) {
        return new DescribeConfigsResult()
                .setResourceType((byte) 2)
                .setResourceName(topic)
                .setConfigs(List.of(new DescribeConfigsResourceResult()
                        .setName("min.insync.replicas")
                        .setValue(value)
                        .setConfigSource((byte) source)));
    }

    @Test
    void shouldListTopics() {
        run.check("--list", 0, "{\"topics\":[{\"topic\":\"audit\"},{\"topic\":\"orders\"}]}");
    }

    @Test
    void shouldDescribeOnlyWhatAFilterSelects() {
        run.check("--describe --under-min-isr-partitions", 0, AUDIT);
        run.check("--describe --topics-with-overrides", 0, AUDIT);
        run.check("--describe --under-replicated-partitions", 0, "{\"topics\":[]}");
    }

    @Test
    void shouldDescribeAReassignment() {
        results.remove(0);
        run.check(
                "--describe --topic orders",
                0,
                """
                {"topics":[{"topic":"orders","topicId":null,"internal":false,"partitionCount":2,"replicationFactor":2,"configs":[],
                 "partitions":[{"partition":0,"leader":1,"replicas":[1,2],"isr":[1,2],"addingReplicas":[],"removingReplicas":[]},
                  {"partition":1,"leader":2,"replicas":[2,3],"isr":[2,3],"addingReplicas":[3],"removingReplicas":[]}]}]}
                """);
    }

    @Test
    void shouldPrintWhatWasFoundBeforeAFailure() {
        results.get(1).setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code());
        String errors = run.check("--describe", 1, AUDIT);
        assertTrue(errors.startsWith("Error while executing topic command"), errors);

        run.check("--describe --topic nosuch", 1, "");
        run.checkRefused("--delete --topic orders");
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {"orders, --topic orders", "ord.* --partitions 4, --include 'ord.*'"})
    void shouldPointToTheBalancerForAnotherReplicationFactor(String given, String suggested) {
        String errors = run.check("--alter --replication-factor 3 --topic " + given, 1, "");
        assertTrue(
                errors.contains("Hint: kafka-balance.sh --bootstrap-server " + cluster.bootstrap()
                        + " --replication-factor 3 " + suggested + " shows"),
                errors);
    }
}
