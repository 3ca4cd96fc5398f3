package io.barnabas.tools.admin;

import static io.barnabas.tools.JsonRun.assertJson;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.clients.admin.BrokerApiVersions.ApiVersion;
import io.barnabas.clients.admin.DelegationToken;
import io.barnabas.clients.admin.FeatureMetadata;
import io.barnabas.clients.admin.FeatureMetadata.LevelRange;
import io.barnabas.common.Node;
import io.barnabas.common.message.DescribeClientQuotasResponseData;
import io.barnabas.common.message.DescribeClientQuotasResponseData.EntityData;
import io.barnabas.common.message.DescribeClientQuotasResponseData.EntryData;
import io.barnabas.common.message.DescribeClientQuotasResponseData.ValueData;
import io.barnabas.common.message.DescribeClusterResponseData;
import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsSynonym;
import io.barnabas.common.message.DescribeLogDirsResponseData;
import io.barnabas.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;
import io.barnabas.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import io.barnabas.common.message.DescribeLogDirsResponseData.DescribeLogDirsTopic;
import io.barnabas.common.message.DescribeTransactionVersionsResponseData;
import io.barnabas.common.message.DescribeTransactionVersionsResponseData.VersionedProducer;
import io.barnabas.common.message.DescribeUserScramCredentialsResponseData;
import io.barnabas.common.message.DescribeUserScramCredentialsResponseData.CredentialInfo;
import io.barnabas.common.message.DescribeUserScramCredentialsResponseData.DescribeUserScramCredentialsResult;
import io.barnabas.common.message.ListOffsetsResponseData;
import io.barnabas.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import io.barnabas.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.JsonRun;
import io.barnabas.tools.ScriptedCluster;
import io.barnabas.tools.Transcripts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Pins the JSON of the commands in this package. Broker 1 leads orders-0, and broker 2 leads orders-1. */
@Timeout(60)
class AdminJsonTest {
    private final ScriptedCluster cluster = new ScriptedCluster();

    AdminJsonTest() throws IOException {

        cluster.addPartition("orders", 1);
        cluster.addPartition("orders", 2);
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    private JsonRun run(Transcripts.Factory command) {
        return new JsonRun(command, cluster.bootstrap());
    }

    @Test
    void shouldDescribeSettings() {
        var retention = new DescribeConfigsResourceResult()
                .setName("retention.ms")
                .setValue("5")
                .setConfigSource((byte) 1)
                .setSynonyms(List.of(new DescribeConfigsSynonym()
                        .setName("log.retention.ms")
                        .setValue("9")
                        .setSource((byte) 4)));
        cluster.serve(ApiKeys.DESCRIBE_CONFIGS, (id, request) -> new DescribeConfigsResponseData()
                .setResults(List.of(new DescribeConfigsResult()
                        .setResourceType((byte) 2)
                        .setResourceName("orders")
                        .setConfigs(List.of(retention)))));
        run(ConfigCommand::new)
                .check(
                        "--describe --entity-type topics",
                        0,
                        """
                {"entities":[{"entityType":"TOPIC","name":"orders","configs":[{"name":"retention.ms","value":"5","source":"DYNAMIC_TOPIC_CONFIG",
                 "sensitive":false,"synonyms":[{"name":"log.retention.ms","value":"9","source":"STATIC_BROKER_CONFIG"}]}]}]}
                """);
        assertJson(
                "{\"entityType\":\"BROKER\",\"name\":null,\"configs\":[]}",
                new EntityConfigs("brokers", "", false, List.of()));
    }

    @Test
    void shouldDescribeQuotasAlsoIfTheCredentialsCannotBeRead() {
        // Given
        cluster.serve(ApiKeys.DESCRIBE_CLIENT_QUOTAS, (id, request) -> new DescribeClientQuotasResponseData()
                .setEntries(List.of(new EntryData()
                        .setEntity(List.of(
                                new EntityData().setEntityType("client-id").setEntityName(null),
                                new EntityData().setEntityType("user").setEntityName("bob")))
                        .setValues(List.of(
                                new ValueData().setKey("request_percentage").setValue(0.5),
                                new ValueData().setKey("producer_byte_rate").setValue(1e8))))));
        var users = new DescribeUserScramCredentialsResponseData()
                .setResults(List.of(
                        new DescribeUserScramCredentialsResult()
                                .setUser("bob")
                                .setCredentialInfos(List.of(new CredentialInfo()
                                        .setMechanism((byte) 2)
                                        .setIterations(4096))),
                        new DescribeUserScramCredentialsResult()
                                .setUser("eve")
                                .setErrorCode(Errors.UNKNOWN_SERVER_ERROR.code())));
        cluster.serve(ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS, (id, request) -> users);
        String quotas =
                """
                {"quotas":[{"entity":[{"entityType":"USER","name":"bob"},{"entityType":"CLIENT_ID","name":null}],
                 "configs":[{"name":"producer_byte_rate","value":100000000},{"name":"request_percentage","value":0.5}]}],"scramUsers":
                """;

        // When, then
        String errors = run(ConfigCommand::new)
                .check(
                        "--describe --entity-type users",
                        1,
                        quotas
                                + """
                [{"user":"bob","error":null,"credentials":[{"mechanism":"SCRAM-SHA-512","iterations":4096}]},
                 {"user":"eve","error":"UNKNOWN_SERVER_ERROR","credentials":[]}]}
                """);
        assertTrue(errors.startsWith("Error retrieving SCRAM credential configs for user-principal 'eve'"), errors);
        users.setErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED.code());
        run(ConfigCommand::new).check("--describe --entity-type users", 1, quotas + "null}");
    }

    @Test
    void shouldMarkThePartitionWhoseOffsetIsMissing() {
        cluster.serve(ApiKeys.LIST_OFFSETS, (id, request) -> new ListOffsetsResponseData()
                .setTopics(List.of(new ListOffsetsTopicResponse()
                        .setName("orders")
                        .setPartitions(List.of(new ListOffsetsPartitionResponse()
                                .setPartitionIndex(id - 1)
                                .setOffset(7)
                                .setTimestamp(1234)
                                .setErrorCode((id == 2 ? Errors.UNKNOWN_SERVER_ERROR : Errors.NONE).code()))))));
        run(GetOffsetShell::new)
                .check(
                        "--time 1000",
                        1,
                        """
                {"partitions":[{"topic":"orders","partition":0,"offset":7,"timestampMs":1234,"error":null},
                 {"topic":"orders","partition":1,"offset":null,"timestampMs":null,"error":"UNKNOWN_SERVER_ERROR"}]}
                """);
    }

    @Test
    void shouldDescribeLogDirectories() {
        var orders = new DescribeLogDirsTopic()
                .setName("orders")
                .setPartitions(List.of(new DescribeLogDirsPartition().setPartitionSize(70)));
        cluster.serve(ApiKeys.DESCRIBE_LOG_DIRS, (id, request) -> new DescribeLogDirsResponseData()
                .setResults(List.of(
                        new DescribeLogDirsResult().setLogDir("/b").setErrorCode(Errors.KAFKA_STORAGE_ERROR.code()),
                        new DescribeLogDirsResult()
                                .setLogDir("/a")
                                .setTotalBytes(900)
                                .setUsableBytes(800)
                                .setTopics(List.of(orders)))));
        run(LogDirsCommand::new)
                .check(
                        "--describe --broker-list 1",
                        0,
                        """
                {"brokers":[{"brokerId":1,"logDirs":[{"logDir":"/a","error":null,"totalBytes":900,"usableBytes":800,
                  "partitions":[{"topic":"orders","partition":0,"sizeBytes":70,"offsetLag":0,"future":false}]},
                 {"logDir":"/b","error":"KAFKA_STORAGE_ERROR","totalBytes":null,"usableBytes":null,"partitions":[]}]}]}
                """);
    }

    @Test
    void shouldPrintTheClusterIdAndTheFeatures() {
        cluster.serve(ApiKeys.DESCRIBE_CLUSTER, (id, request) -> new DescribeClusterResponseData().setClusterId("c1"));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new ClusterTool(new PrintStream(out, true, StandardCharsets.UTF_8), System.err)
                .run("cluster", "--bootstrap-s", cluster.bootstrap(), "--j");
        assertEquals(
                "{\"clusterId\":\"c1\"}", out.toString(StandardCharsets.UTF_8).strip());

        var supported = Map.of("group.version", new LevelRange((short) 0, (short) 1));
        assertJson(
                "{\"epoch\":null,\"features\":[{\"feature\":\"group.version\",\"minLevel\":0,\"maxLevel\":1,\"level\":0}]}",
                new FeatureLevels(new FeatureMetadata(Map.of(), -1, supported)));
    }

    @Test
    void shouldCheckTransactions() {
        cluster.serve(
                ApiKeys.DESCRIBE_TRANSACTION_VERSIONS, (id, request) -> new DescribeTransactionVersionsResponseData()
                        .setLevel((short) 2)
                        .setProducers(
                                id == 1
                                        ? List.of(new VersionedProducer()
                                                .setTransactionalId("shop")
                                                .setVersion((byte) 2)
                                                .setIdleMs(5))
                                        : List.of()));
        run(FeatureCommand::new)
                .check(
                        "check-transactions",
                        2,
                        """
                {"ready":false,"obstacles":[{"message":"The feature is on. Run kafka-features.sh disable --feature transaction.version first."}],
                 "producers":[{"transactionalId":"shop","idleMs":5,"reason":"LAST_SEEN_WITH_VERSION_2"}]}
                """);
    }

    @Test
    void shouldListTheVersionsOfKnownAndUnknownApis() {
        var versions = List.of(
                new ApiVersion((short) 999, (short) 0, (short) 1),
                new ApiVersion(ApiKeys.METADATA.id, (short) 1, (short) 4));
        assertJson(
                """
                {"brokerId":1,"host":"a","port":9092,"rack":"r1","error":null,"apis":[
                 {"apiKey":3,"name":"Metadata","minVersion":1,"maxVersion":4,"usableVersion":4},
                 {"apiKey":999,"name":null,"minVersion":0,"maxVersion":1,"usableVersion":null}]}
                """,
                new BrokerApis(new Node(1, "a", 9092, "r1"), versions, null));
    }

    @Test
    void shouldLeaveOutTheSecretOfAToken() {
        var token =
                new DelegationToken("t1", new byte[] {1, 2, 3}, "User:alice", "User:ops", List.of("User:bob"), 1, 2, 3);
        assertJson(
                """
                {"tokens":[{"tokenId":"t1","owner":"User:alice","requester":"User:ops","renewers":["User:bob"],
                 "issueTimestampMs":1,"expiryTimestampMs":2,"maxTimestampMs":3}]}
                """,
                new DelegationTokens(List.of(token)));
    }

    @Test
    void shouldRefuseJsonForActionsWithoutAResult() {
        run(ConfigCommand::new).checkRefused("--alter --topic orders --add-config a=b");
        run(FeatureCommand::new).checkRefused("disable --feature group.version");
        run(DelegationTokenCommand::new).checkRefused("--command-config none --create --max-life-time-period 1");
    }
}
