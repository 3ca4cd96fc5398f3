package io.barnabas.server.handler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.ApiMessages;
import io.barnabas.common.message.ApiVersionsRequestData;
import io.barnabas.common.message.ApiVersionsResponseData;
import io.barnabas.common.message.DescribeAuditLogRequestData;
import io.barnabas.common.message.DescribeErasuresRequestData;
import io.barnabas.common.message.EraseRecordsRequestData;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.ListGroupsRequestData;
import io.barnabas.common.message.ListGroupsResponseData;
import io.barnabas.common.message.ListTransactionsRequestData;
import io.barnabas.common.message.ListTransactionsResponseData;
import io.barnabas.common.message.PreviewErasureRequestData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.protocol.MessageReader;
import io.barnabas.common.protocol.MessageWriter;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.server.security.KafkaPrincipal;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Every API in every version, sent by clients with one or two permissions. The answers must be those of Apache's broker,
 * which {@code recording.txt} has.
 */
class PermissionMatrixTest {
    /** Served, and not recorded: it is a part of the login, before a client has permissions. */
    private static final Set<ApiKeys> NOT_RECORDED = EnumSet.of(ApiKeys.SASL_AUTHENTICATE);

    /** Kafka 4's APIs, which the recording of 3.9 cannot have. The tests of their handlers check the permissions. */
    static final Set<ApiKeys> KAFKA_4 = EnumSet.of(
            ApiKeys.LIST_CONFIG_RESOURCES,
            ApiKeys.CONSUMER_GROUP_HEARTBEAT,
            ApiKeys.CONSUMER_GROUP_DESCRIBE,
            ApiKeys.SHARE_GROUP_HEARTBEAT,
            ApiKeys.SHARE_GROUP_DESCRIBE,
            ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS,
            ApiKeys.ALTER_SHARE_GROUP_OFFSETS,
            ApiKeys.DELETE_SHARE_GROUP_OFFSETS,
            ApiKeys.SHARE_FETCH,
            ApiKeys.SHARE_ACKNOWLEDGE,
            ApiKeys.INITIALIZE_SHARE_GROUP_STATE,
            ApiKeys.READ_SHARE_GROUP_STATE,
            ApiKeys.WRITE_SHARE_GROUP_STATE,
            ApiKeys.READ_SHARE_GROUP_STATE_SUMMARY);

    private static TestBroker broker;
    private static PermissionMatrix matrix;

    @BeforeAll
    static void start(@TempDir Path logDir) throws Exception {
        broker = new TestBroker(
                logDir,
                Map.of(
                        "auto.create.topics.enable", "false",
                        "offsets.topic.num.partitions", "1",
                        "transaction.state.log.num.partitions", "1"));
        broker.controller = new RecordedController();
        broker.verifierInUse = (transactionalId, producerId, epoch, version, partitions, done) -> {
            Map<TopicPartition, Errors> outcomes = new HashMap<>();
            partitions.forEach(tp -> outcomes.put(tp, Errors.INVALID_PRODUCER_ID_MAPPING));
            done.accept(outcomes);
        };
        Map<String, Uuid> topicIds =
                Map.of("t", broker.cluster.create("t", 1), "hidden", broker.cluster.create("hidden", 1));
        broker.cluster.create("__consumer_offsets", 1);
        broker.cluster.create("__transaction_state", 1);
        awaitCoordinators();
        matrix = new PermissionMatrix(topicIds);
    }

    private static void awaitCoordinators() {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
        short groups;
        short transactions;
        do {
            assertTrue(System.nanoTime() < deadlineNs, "not loaded in time");
            groups = ((ListGroupsResponseData) sendRequest(ApiKeys.LIST_GROUPS, new ListGroupsRequestData()))
                    .errorCode();
            transactions = ((ListTransactionsResponseData)
                            sendRequest(ApiKeys.LIST_TRANSACTIONS, new ListTransactionsRequestData()))
                    .errorCode();
        } while (groups != Errors.NONE.code() || transactions != Errors.NONE.code());
    }

    private static ApiMessage sendRequest(ApiKeys api, ApiMessage request) {
        return new FakeContext(api, 0)
                .handledBy(broker.handlers.forId(api.id), request)
                .awaited()
                .response();
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    @Tag("slow")
    void shouldRequireThePermissionsThatApacheRequires() throws Exception {
        List<String> differences =
                PermissionMatrix.differences(PermissionMatrix.recorded(), matrix.sendRequest(this::send));
        assertTrue(
                differences.isEmpty(), () -> differences.size() + " differences:\n" + String.join("\n", differences));
        assertEquals(Set.of(), NamedClient.CALLED_IN_CALLBACKS);
    }

    private ByteBuffer send(String client, ApiKeys api, short version, ByteBuf request) {
        RequestHandler<ApiMessage> handler = broker.handlers.forId(api.id);
        ApiMessage message = ApiMessages.newRequest(api);
        message.read(new MessageReader(request), version);
        FakeContext context = new FakeContext(api, version)
                .from(new KafkaPrincipal(KafkaPrincipal.USER_TYPE, client), SecurityProtocol.SASL_PLAINTEXT)
                .authorizedBy(new NamedClient(client))
                .handledBy(handler, message)
                .awaited();
        ApiMessage response = context.failure instanceof ApiException known
                ? handler.errorResponse(message, version, known.error(), known.getMessage())
                : context.response();
        if (response instanceof FetchResponseData fetched) {
            // They are parts of files, which only the socket server can send.
            fetched.responses().forEach(topic -> topic.partitions().forEach(partition -> partition.setRecords(null)));
        }
        ByteBuf buffer = Unpooled.buffer();
        response.write(new MessageWriter(buffer), version);
        return buffer.nioBuffer();
    }

    /** This broker does not run the balancer, so NOT_CONTROLLER shows that a request was allowed. */
    @ParameterizedTest
    @CsvSource({
        "DESCRIBE_BALANCER, topic_All, CLUSTER_AUTHORIZATION_FAILED",
        "DESCRIBE_BALANCER, cluster_Describe, NOT_CONTROLLER",
        "ALTER_BALANCER, cluster_Describe, CLUSTER_AUTHORIZATION_FAILED",
        "ALTER_BALANCER, cluster_AlterConfigs, CLUSTER_AUTHORIZATION_FAILED",
        "ALTER_BALANCER, cluster_Alter, NOT_CONTROLLER"
    })
    void shouldGuardTheBalancer(ApiKeys api, String client, Errors expected) {
        FakeContext context = sendAs(client, api, ApiMessages.newRequest(api));

        assertEquals(expected, ((ApiException) context.failure).error());
    }

    /** An empty roll is invalid, so that error shows that a request was allowed. */
    @ParameterizedTest
    @CsvSource({
        "DESCRIBE_RESTARTS, topic_All, CLUSTER_AUTHORIZATION_FAILED",
        "DESCRIBE_RESTARTS, cluster_Describe, NONE",
        "ALTER_ROLL, cluster_Describe, CLUSTER_AUTHORIZATION_FAILED",
        "ALTER_ROLL, cluster_AlterConfigs, CLUSTER_AUTHORIZATION_FAILED",
        "ALTER_ROLL, cluster_Alter, INVALID_REQUEST"
    })
    void shouldGuardRestarts(ApiKeys api, String client, Errors expected) {
        FakeContext context = sendAs(client, api, ApiMessages.newRequest(api));

        assertEquals(expected, context.failure == null ? Errors.NONE : ((ApiException) context.failure).error());
    }

    /** This broker has no master key, and the hashes are empty. So those errors show that a request was allowed. */
    @ParameterizedTest
    @CsvSource({
        "DESCRIBE_ENCRYPTION, topic_All, CLUSTER_AUTHORIZATION_FAILED",
        "DESCRIBE_ENCRYPTION, cluster_Describe, NONE",
        "DESCRIBE_PROBLEMS, topic_All, CLUSTER_AUTHORIZATION_FAILED",
        "DESCRIBE_PROBLEMS, cluster_Describe, NONE",
        "DESCRIBE_CLIENTS, topic_All, CLUSTER_AUTHORIZATION_FAILED",
        "DESCRIBE_CLIENTS, cluster_Describe, NONE",
        "DESCRIBE_TRANSACTION_VERSIONS, topic_All, CLUSTER_AUTHORIZATION_FAILED",
        "DESCRIBE_TRANSACTION_VERSIONS, cluster_Describe, NONE",
        "REWRAP_KEYS, cluster_Describe, CLUSTER_AUTHORIZATION_FAILED",
        "REWRAP_KEYS, cluster_Alter, INVALID_CONFIG",
        "PREVIEW_ERASURE, topic_Describe, TOPIC_AUTHORIZATION_FAILED",
        "PREVIEW_ERASURE, topic_Read, INVALID_REQUEST",
        "PREVIEW_ERASURE, topic_Delete, INVALID_REQUEST",
        "ERASE_RECORDS, topic_Read, TOPIC_AUTHORIZATION_FAILED",
        "ERASE_RECORDS, cluster_All, TOPIC_AUTHORIZATION_FAILED",
        "ERASE_RECORDS, topic_Delete, INVALID_REQUEST"
    })
    void shouldGuardEncryptionAndErasure(ApiKeys api, String client, Errors expected) {
        ApiMessage request =
                switch (api) {
                    case PREVIEW_ERASURE -> new PreviewErasureRequestData().setTopic("t");
                    case ERASE_RECORDS -> new EraseRecordsRequestData().setTopics(List.of("t"));
                    default -> ApiMessages.newRequest(api);
                };

        FakeContext context = sendAs(client, api, request);

        assertEquals(expected, context.failure == null ? Errors.NONE : ((ApiException) context.failure).error());
    }

    @ParameterizedTest
    @CsvSource({
        "topic_All, false, false",
        "cluster_Describe, false, true",
        "cluster_Describe, true, false",
        "cluster_Alter, true, true"
    })
    void shouldShowTheLinesOfTheAuditLogOnlyWithAlter(String client, boolean lines, boolean isAllowed) {
        FakeContext context =
                sendAs(client, ApiKeys.DESCRIBE_AUDIT_LOG, new DescribeAuditLogRequestData().setIncludeLines(lines));

        assertEquals(isAllowed, context.failure == null);
    }

    @ParameterizedTest
    @CsvSource({"cluster_All, false", "topic_Describe, true", "topic_Delete, true"})
    void shouldReadErasuresOnlyForAClientThatMaySeeATopic(String client, boolean reads) {
        Uuid id = new Uuid(1, 1);
        for (ApiMessage request : List.of(
                new DescribeErasuresRequestData(),
                new DescribeErasuresRequestData().setId(id),
                new EraseRecordsRequestData().setId(id).setAbandon(true))) {
            long before = broker.erasureServer.requests();

            sendAs(
                    client,
                    request instanceof EraseRecordsRequestData ? ApiKeys.ERASE_RECORDS : ApiKeys.DESCRIBE_ERASURES,
                    request);

            assertEquals(reads, broker.erasureServer.requests() > before, request::toString);
        }
    }

    @ParameterizedTest
    @CsvSource({"topic_Read, true", "topic_Delete, false"})
    void shouldAcceptRestoredLogsOnlyWithDelete(String client, boolean refused) {
        ApiMessage request =
                new EraseRecordsRequestData().setAcceptRestored(true).setTopics(List.of("t"));

        assertEquals(refused, sendAs(client, ApiKeys.ERASE_RECORDS, request).failure != null);
    }

    private static FakeContext sendAs(String client, ApiKeys api, ApiMessage request) {
        return new FakeContext(api, 0)
                .authorizedBy(new NamedClient(client))
                .handledBy(broker.handlers.forId(api.id), request)
                .awaited();
    }

    @ParameterizedTest
    @CsvSource({"barnabas-java, true", "apache-kafka-java, false"})
    void shouldAdvertisePrivateApisOnlyToOurOwnClient(String software, boolean advertised) {
        FakeContext context = new FakeContext(ApiKeys.API_VERSIONS, 3)
                .handledBy(
                        broker.handlers.forId(ApiKeys.API_VERSIONS.id),
                        new ApiVersionsRequestData()
                                .setClientSoftwareName(software)
                                .setClientSoftwareVersion("1"))
                .awaited();

        assertEquals(
                advertised,
                ((ApiVersionsResponseData) context.response())
                        .apiKeys().stream().anyMatch(api -> api.apiKey() == ApiKeys.ALTER_BALANCER.id));
    }

    @Test
    void shouldCompareAllThatIsServed() throws Exception {
        // Given
        Set<ApiKeys> compared = EnumSet.noneOf(ApiKeys.class);
        RecordedApi.readAll().forEach(recorded -> compared.add(recorded.api()));

        // When
        Set<ApiKeys> served = EnumSet.noneOf(ApiKeys.class);
        broker.handlers.all().forEach(handler -> served.add(handler.apiKey()));
        served.removeAll(NOT_RECORDED);
        served.removeAll(KAFKA_4);
        served.removeIf(ApiKeys::isPrivate);

        // Then
        assertEquals(compared, served);
    }
}
