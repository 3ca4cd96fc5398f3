package io.barnabas.tools.reassign;

import io.barnabas.common.message.DescribeLogDirsResponseData;
import io.barnabas.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;
import io.barnabas.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import io.barnabas.common.message.DescribeLogDirsResponseData.DescribeLogDirsTopic;
import io.barnabas.common.message.ListPartitionReassignmentsResponseData;
import io.barnabas.common.message.ListPartitionReassignmentsResponseData.OngoingPartitionReassignment;
import io.barnabas.common.message.ListPartitionReassignmentsResponseData.OngoingTopicReassignment;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.tools.JsonRun;
import io.barnabas.tools.ScriptedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Both partitions of orders are on broker 1, and orders-1 is moving to broker 2. */
@Timeout(60)
class ReassignJsonTest {
    private final ScriptedCluster cluster = new ScriptedCluster();
    private final JsonRun run = new JsonRun(ReassignPartitionsCommand::new, cluster.bootstrap());

    @TempDir
    Path folder;

    ReassignJsonTest() throws IOException {

        cluster.addPartition("orders", 1);
        cluster.addPartition("orders", 1);
        var move = new OngoingPartitionReassignment()
                .setPartitionIndex(1)
                .setReplicas(List.of(2, 1))
                .setAddingReplicas(List.of(2))
                .setRemovingReplicas(List.of(1));
        cluster.serve(
                ApiKeys.LIST_PARTITION_REASSIGNMENTS, (id, request) -> new ListPartitionReassignmentsResponseData()
                        .setTopics(List.of(
                                new OngoingTopicReassignment().setName("orders").setPartitions(List.of(move)))));
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    @Test
    void shouldListMoves() {
        run.check(
                "--list",
                0,
                """
                {"partitions":[{"topic":"orders","partition":1,"replicas":[2,1],"addingReplicas":[2],"removingReplicas":[1]}]}
                """);
        run.checkRefused("--execute --reassignment-json-file plan.json");
    }

    @Test
    void shouldProposeAPlanInTheFormatOfItsFile() throws IOException {
        cluster.addPartition("audit", 1);
        Path topics = Files.writeString(folder.resolve("topics.json"), "{\"topics\":[{\"topic\":\"audit\"}]}");
        run.check(
                "--generate --broker-list 3 --topics-to-move-json-file " + topics,
                0,
                """
                {"current":{"version":1,"partitions":[{"topic":"audit","partition":0,"replicas":[1],"log_dirs":["any"]}]},
                 "proposed":{"version":1,"partitions":[{"topic":"audit","partition":0,"replicas":[3],"log_dirs":["any"]}]}}
                """);
    }

    @Test
    void shouldGiveAPlanTheWorstStateOfItsMoves() throws IOException {
        var stored =
                new DescribeLogDirsTopic().setName("orders").setPartitions(List.of(new DescribeLogDirsPartition()));
        cluster.serve(ApiKeys.DESCRIBE_LOG_DIRS, (id, request) -> new DescribeLogDirsResponseData()
                .setResults(List.of(new DescribeLogDirsResult().setLogDir("/a").setTopics(List.of(stored)))));
        Path plan = Files.writeString(
                folder.resolve("plan.json"),
                """
                {"partitions":[{"topic":"orders","partition":0,"replicas":[1],"log_dirs":["/a"]},{"topic":"orders","partition":1,"replicas":[2]}]}
                """);
        run.check(
                "--verify --reassignment-json-file " + plan,
                0,
                """
                {"state":"IN_PROGRESS","partitions":[{"topic":"orders","partition":0,"state":"COMPLETED","replicas":[1],"targetReplicas":[1]},
                  {"topic":"orders","partition":1,"state":"IN_PROGRESS","replicas":[2,1],"targetReplicas":[2]}],
                 "logDirMoves":[{"topic":"orders","partition":0,"brokerId":1,"state":"COMPLETED","logDir":"/a","futureLogDir":null,"targetLogDir":"/a"}]}
                """);
    }
}
