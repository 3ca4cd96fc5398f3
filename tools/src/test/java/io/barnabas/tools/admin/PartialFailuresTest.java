package io.barnabas.tools.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.DeleteRecordsResponseData;
import io.barnabas.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import io.barnabas.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import io.barnabas.common.message.DescribeClientQuotasResponseData;
import io.barnabas.common.message.DescribeUserScramCredentialsResponseData;
import io.barnabas.common.message.DescribeUserScramCredentialsResponseData.DescribeUserScramCredentialsResult;
import io.barnabas.common.message.ListOffsetsResponseData;
import io.barnabas.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import io.barnabas.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.ScriptedCluster;
import io.barnabas.tools.Transcripts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A command whose work succeeds in part prints that part, and fails. Broker 1 leads orders-0, and broker 2 leads orders-1. */
class PartialFailuresTest {
    private final ScriptedCluster cluster = new ScriptedCluster();

    PartialFailuresTest() throws IOException {
        cluster.addPartition("orders", 1);
        cluster.addPartition("orders", 2);
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    @Test
    void shouldFailIfAnOffsetIsSkipped() {
        cluster.serve(ApiKeys.LIST_OFFSETS, (broker, request) -> new ListOffsetsResponseData()
                .setTopics(List.of(new ListOffsetsTopicResponse()
                        .setName("orders")
                        .setPartitions(List.of(new ListOffsetsPartitionResponse()
                                .setPartitionIndex(broker - 1)
                                .setOffset(7)
                                .setErrorCode(failureOfSecond(broker)))))));

        String said = fail(GetOffsetShell::new, "--topic", "orders");

        assertTrue(said.contains("orders:0:7"), said);
        assertTrue(said.contains("Skip getting offsets for topic-partition orders-1"), said);
    }

    @Test
    void shouldFailIfOnePartitionKeepsItsRecords(@TempDir Path folder) throws IOException {
        // Given
        Path file = Files.writeString(
                folder.resolve("offsets.json"),
                """
                {"partitions":[{"topic":"orders","partition":0,"offset":7},{"topic":"orders","partition":1,"offset":7}]}
                """);
        cluster.serve(ApiKeys.DELETE_RECORDS, (broker, request) -> new DeleteRecordsResponseData()
                .setTopics(List.of(new DeleteRecordsTopicResult()
                        .setName("orders")
                        .setPartitions(List.of(new DeleteRecordsPartitionResult()
                                .setPartitionIndex(broker - 1)
                                .setLowWatermark(7)
                                .setErrorCode(failureOfSecond(broker)))))));

        // When
        String said = fail(DeleteRecordsCommand::new, "--offset-json-file", file.toString());

        // Then
        assertTrue(said.contains("orders-0\tlow_watermark: 7") && said.contains("orders-1\terror: "), said);
    }

    @Test
    void shouldFailIfTheCredentialsOfAUserCannotBeRead() {
        cluster.serve(ApiKeys.DESCRIBE_CLIENT_QUOTAS, (broker, request) -> new DescribeClientQuotasResponseData());
        cluster.serve(
                ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS,
                (broker, request) -> new DescribeUserScramCredentialsResponseData()
                        .setResults(List.of(new DescribeUserScramCredentialsResult()
                                .setUser("bob")
                                .setErrorCode(Errors.UNKNOWN_SERVER_ERROR.code()))));

        String said = fail(ConfigCommand::new, "--describe", "--user", "bob");

        assertTrue(said.contains("Error retrieving SCRAM credential configs for user-principal 'bob'"), said);
    }

    private static short failureOfSecond(int broker) {
        return (broker == 2 ? Errors.UNKNOWN_SERVER_ERROR : Errors.NONE).code();
    }

    /** Returns all that the command has printed before it exited with 1. */
    private String fail(Transcripts.Factory command, String... options) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, UTF_8);
        int exitCode = command.tool(out, out)
                .run(Stream.concat(Stream.of("--bootstrap-server", cluster.bootstrap()), Stream.of(options))
                        .toArray(String[]::new));
        assertEquals(1, exitCode, bytes.toString(UTF_8));
        return bytes.toString(UTF_8);
    }
}
