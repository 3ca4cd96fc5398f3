package io.barnabas.server.handler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Uuid;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.message.ApiMessages;
import io.barnabas.common.message.ElectLeadersRequestData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.protocol.Message;
import io.barnabas.common.protocol.MessageReader;
import io.barnabas.feature.audit.TestAuditor;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every served API is either audited, or listed here. The requests are built from the specifications, and go to the real handlers. */
class AuditedApisTest {
    private static final Set<ApiKeys> NOT_AUDITED = EnumSet.of(
            // The daily work of applications. Failed logins and created topics are audited where they happen.
            ApiKeys.PRODUCE,
            ApiKeys.FETCH,
            ApiKeys.LIST_OFFSETS,
            ApiKeys.METADATA,
            ApiKeys.OFFSET_FOR_LEADER_EPOCH,
            ApiKeys.SHARE_FETCH,
            ApiKeys.SHARE_ACKNOWLEDGE,
            ApiKeys.API_VERSIONS,
            ApiKeys.SASL_HANDSHAKE,
            ApiKeys.SASL_AUTHENTICATE,
            ApiKeys.FIND_COORDINATOR,
            ApiKeys.JOIN_GROUP,
            ApiKeys.HEARTBEAT,
            ApiKeys.LEAVE_GROUP,
            ApiKeys.SYNC_GROUP,
            ApiKeys.CONSUMER_GROUP_HEARTBEAT,
            ApiKeys.SHARE_GROUP_HEARTBEAT,
            ApiKeys.INIT_PRODUCER_ID,
            ApiKeys.ADD_PARTITIONS_TO_TXN,
            ApiKeys.ADD_OFFSETS_TO_TXN,
            ApiKeys.END_TXN,
            // Only brokers send these.
            ApiKeys.LEADER_AND_ISR,
            ApiKeys.STOP_REPLICA,
            ApiKeys.UPDATE_METADATA,
            ApiKeys.CONTROLLED_SHUTDOWN,
            ApiKeys.ALTER_PARTITION,
            ApiKeys.ALLOCATE_PRODUCER_IDS,
            ApiKeys.INITIALIZE_SHARE_GROUP_STATE,
            ApiKeys.READ_SHARE_GROUP_STATE,
            ApiKeys.WRITE_SHARE_GROUP_STATE,
            ApiKeys.DELETE_SHARE_GROUP_STATE,
            ApiKeys.READ_SHARE_GROUP_STATE_SUMMARY,
            // These change nothing.
            ApiKeys.OFFSET_FETCH,
            ApiKeys.DESCRIBE_GROUPS,
            ApiKeys.LIST_GROUPS,
            ApiKeys.DESCRIBE_ACLS,
            ApiKeys.DESCRIBE_CONFIGS,
            ApiKeys.DESCRIBE_LOG_DIRS,
            ApiKeys.DESCRIBE_DELEGATION_TOKEN,
            ApiKeys.LIST_PARTITION_REASSIGNMENTS,
            ApiKeys.DESCRIBE_CLIENT_QUOTAS,
            ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS,
            ApiKeys.DESCRIBE_CLUSTER,
            ApiKeys.DESCRIBE_PRODUCERS,
            ApiKeys.DESCRIBE_TRANSACTIONS,
            ApiKeys.LIST_TRANSACTIONS,
            ApiKeys.CONSUMER_GROUP_DESCRIBE,
            ApiKeys.LIST_CONFIG_RESOURCES,
            ApiKeys.SHARE_GROUP_DESCRIBE,
            ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS,
            ApiKeys.DESCRIBE_BALANCER,
            ApiKeys.DESCRIBE_ENCRYPTION,
            ApiKeys.PREVIEW_ERASURE,
            ApiKeys.DESCRIBE_ERASURES,
            ApiKeys.DESCRIBE_PROBLEMS,
            ApiKeys.DESCRIBE_CLIENTS,
            ApiKeys.DESCRIBE_RESTARTS,
            ApiKeys.DESCRIBE_TRANSACTION_VERSIONS,
            ApiKeys.DESCRIBE_AUDIT_LOG);

    private static final byte[] SECRET = "z".repeat(32).getBytes(UTF_8);

    private static TestBroker broker;
    private static Uuid topicId;

    private TestAuditor log;

    @BeforeAll
    static void start(@TempDir Path logDir) throws IOException {
        broker = new TestBroker(logDir, Map.of());
        topicId = broker.cluster.create(FilledRequests.NAME, 1);
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @BeforeEach
    void open(@TempDir Path work) throws IOException {
        log = new TestAuditor(work.resolve("audit"));
    }

    @AfterEach
    void close() {
        log.close();
    }

    static Stream<ApiKeys> served() {
        return broker.handlers.all().stream().map(RequestHandler::apiKey);
    }

    static Stream<ApiKeys> audited() {
        return served().filter(api -> !NOT_AUDITED.contains(api));
    }

    /** In the newest DeleteTopics, a topic with both a name and an id is invalid. */
    private static short version(ApiKeys api) {
        return api == ApiKeys.DELETE_TOPICS ? 5 : broker.handlers.forId(api.id).maxVersion();
    }

    private static ApiMessage request(ApiKeys api) {
        ApiMessage request = ApiMessages.newRequest(api);
        byte[] bytes = new FilledRequests(api, version(api), topicId).encode();
        request.read(new MessageReader(Unpooled.wrappedBuffer(bytes)), version(api));
        addSecrets(request);
        if (request instanceof ElectLeadersRequestData election) {
            // The fake controller sends no metadata to wait for.
            election.setTimeoutMs(0);
        }
        return request;
    }

    private static void addSecrets(Object value) {
        if (value instanceof List<?> list) {
            list.forEach(AuditedApisTest::addSecrets);
        } else if (value instanceof Message) {
            FilledRequests.slots(value).forEach(slot -> {
                if (slot.is(byte[].class)) {
                    slot.set(SECRET);
                }
                addSecrets(slot.get());
            });
        }
    }

    private List<String> entries(String... fields) throws IOException {
        return Stream.concat(log.entries("changes.log", fields).stream(), log.entries("refusals.log", fields).stream())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("served")
    void shouldAuditAnApiUnlessItIsListed(ApiKeys api) throws IOException {
        log.serve("alice", request(api), null);

        assertEquals(
                NOT_AUDITED.contains(api) ? Set.of() : Set.of(api.name + " UNKNOWN"),
                Set.copyOf(entries("operation", "result")),
                "Add " + api + " to AuditedApis if it changes anything, and otherwise to NOT_AUDITED");
    }

    @ParameterizedTest
    @MethodSource("audited")
    void shouldFindTheResultInTheResponseAndLeaveOutAllBytes(ApiKeys api) throws IOException {
        // Given
        ApiMessage request = request(api);
        RequestHandler<ApiMessage> handler = broker.handlers.forId(api.id);
        FakeContext context =
                new FakeContext(api, version(api)).handledBy(handler, request).awaited();
        ApiMessage response = context.failure == null
                ? context.response
                : handler.errorResponse(request, version(api), Errors.forException(context.failure), "zzzz");
        addSecrets(response);
        Set<String> results = new HashSet<>();
        response.errorCodes(
                version(api),
                code -> results.add(
                        code == 0 ? "OK" : Errors.forCode((short) code).name()));

        // When
        log.serve("alice", request, response);

        // Then
        List<String> entries = entries("result");
        assertTrue(!entries.isEmpty() && results.containsAll(entries), entries + " for " + response);
        assertEquals(results.equals(Set.of("OK")), entries.contains("OK"), entries + " for " + response);
        String text = log.text("changes.log") + log.text("refusals.log");
        // The secret as text, in Base64, in hex, as numbers, and as an array.
        assertTrue(Stream.of("zzzz", "enp6", "7a7a7a", "122,122", "[B@").noneMatch(text::contains), text);
    }

    /** Otherwise a user without permissions could write false lines, and rotate true ones away. */
    @ParameterizedTest
    @MethodSource("audited")
    void shouldAddNoChangeForAUserWithoutPermissions(ApiKeys api) throws IOException {
        RequestHandler<ApiMessage> handler = broker.handlers.forId(api.id);
        for (short version = handler.minVersion(); version <= handler.maxVersion(); version++) {
            int arrays = new FilledRequests(api, version, topicId).arrays().size();
            for (int emptied = -1; emptied < arrays; emptied++) {
                FilledRequests filled = new FilledRequests(api, version, topicId);
                if (emptied >= 0) {
                    filled.arrays().get(emptied).set(List.of());
                }
                ApiMessage request = ApiMessages.newRequest(api);
                request.read(new MessageReader(Unpooled.wrappedBuffer(filled.encode())), version);
                FakeContext context = new FakeContext(api, version);
                Stream.of(AclOperation.values()).forEach(context::denied);
                context.handledBy(handler, request).awaited();

                log.serve(
                        "mallory",
                        request,
                        context.failure == null
                                ? context.response
                                : handler.errorResponse(request, version, Errors.forException(context.failure), ""));

                assertEquals(List.of(), log.entries("changes.log", "result"), "Version " + version + " of " + request);
            }
        }
        assertEquals(0, log.lost("changes.log"));
    }
}
