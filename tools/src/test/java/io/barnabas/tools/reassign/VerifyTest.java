package io.barnabas.tools.reassign;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.DescribeLogDirsResponseData;
import io.barnabas.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;
import io.barnabas.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import io.barnabas.common.message.DescribeLogDirsResponseData.DescribeLogDirsTopic;
import io.barnabas.common.message.ListPartitionReassignmentsResponseData;
import io.barnabas.common.message.ListPartitionReassignmentsResponseData.OngoingPartitionReassignment;
import io.barnabas.common.message.ListPartitionReassignmentsResponseData.OngoingTopicReassignment;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.tools.ScriptedCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class VerifyTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "1, /a, false, 0, completed successfully",
        "2, any, true, 0, is still in progress",
        "1, /b, true, 0, is still in progress",
        "2, any, false, 1, but replica set is 1 rather than 2",
        "1, /b, false, 1, is not being moved from log dir /a to /b"
    })
    void shouldFailOnlyIfAMoveHasMissedItsTarget(int broker, String logDir, boolean moves, int exitCode, String text)
            throws IOException {
        try (ScriptedCluster cluster = new ScriptedCluster()) {
            // Given a replica in /a on broker 1
            cluster.addPartition("orders", 1);
            var stored =
                    new DescribeLogDirsTopic().setName("orders").setPartitions(List.of(new DescribeLogDirsPartition()));
            cluster.serve(ApiKeys.DESCRIBE_LOG_DIRS, (id, request) -> new DescribeLogDirsResponseData()
                    .setResults(
                            List.of(new DescribeLogDirsResult().setLogDir("/a").setTopics(List.of(stored)))));
            var move = new OngoingTopicReassignment()
                    .setName("orders")
                    .setPartitions(List.of(new OngoingPartitionReassignment()));
            cluster.serve(
                    ApiKeys.LIST_PARTITION_REASSIGNMENTS, (id, request) -> new ListPartitionReassignmentsResponseData()
                            .setTopics(moves ? List.of(move) : List.of()));
            Path plan = Files.writeString(
                    folder.resolve("plan.json"),
                    "{\"partitions\":[{\"topic\":\"orders\",\"partition\":0,\"replicas\":[" + broker
                            + "],\"log_dirs\":[\"" + logDir + "\"]}]}");
            var bytes = new ByteArrayOutputStream();
            var out = new PrintStream(bytes, true, UTF_8);

            // When
            int actual = new ReassignPartitionsCommand(out, out)
                    .run(
                            "--bootstrap-server=" + cluster.bootstrap(),
                            "--verify",
                            "--preserve-throttles",
                            "--reassignment-json-file=" + plan);

            // Then
            assertEquals(exitCode, actual, bytes.toString(UTF_8));
            assertTrue(bytes.toString(UTF_8).contains(text), bytes.toString(UTF_8));
        }
    }
}
