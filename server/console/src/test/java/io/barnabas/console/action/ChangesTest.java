package io.barnabas.console.action;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.CreatePartitionsRequestData;
import io.barnabas.common.message.CreatePartitionsResponseData;
import io.barnabas.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import io.barnabas.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData;
import io.barnabas.common.message.IncrementalAlterConfigsResponseData;
import io.barnabas.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataBroker;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataPartitionState;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataTopicState;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.console.access.FakeUser;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.integration.IntegrationPages;
import io.barnabas.console.integration.JsonSource;
import io.barnabas.console.integration.SchemaDecoder;
import io.barnabas.console.messages.FakeLogs;
import io.barnabas.console.page.Html;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Templates;
import io.barnabas.http.HttpLimits;
import io.barnabas.http.HttpServer;
import io.barnabas.http.Response;
import io.barnabas.server.handler.Auditor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when actions refuse. The cluster fails on any request that would change it. ConsoleActionsIT tests the changes. */
class ChangesTest {
    private static final Pattern TOKEN = Pattern.compile("name=\"token\" value=\"([^\"]+)\"");

    private final FakeCluster cluster = new FakeCluster(1)
            .topic("__consumer_offsets", List.of(1))
            .topic("_schemas", List.of(1))
            .topic("orders", List.of(1))
            .group("billing", 0, Map.of(new TopicPartition("orders", 0), 1L))
            .group("busy", 0, Map.of(), new DescribedGroupMember());
    private final FakeLogs logs = new FakeLogs(cluster);
    private final FakeTopics topics = new FakeTopics(cluster, 100);
    private final Set<String> denied = new HashSet<>();
    private final User user = FakeUser.without("alice", denied);
    private final ActionPages pages = new ActionPages(Time.SYSTEM, 1, new Templates(), Auditor.NONE);
    private JsonSource connect = path -> Map.of();

    @BeforeEach
    void prepare() {
        append(logs, 0, 1);
        cluster.sendResponse(CreatePartitionsRequestData.class, request -> {
            assertTrue(request.validateOnly());
            return new CreatePartitionsResponseData().setResults(List.of(new CreatePartitionsTopicResult()));
        });
        cluster.sendResponse(IncrementalAlterConfigsRequestData.class, request -> {
            assertTrue(request.validateOnly());
            return new IncrementalAlterConfigsResponseData().setResponses(List.of(new AlterConfigsResourceResponse()));
        });
    }

    private static void append(FakeLogs logs, long offset, int valueBytes, Header... headers) {
        logs.append(
                "orders",
                0,
                MemoryRecords.withRecords(
                        Compression.NONE,
                        List.of(new Record(offset, 1, null, ByteBuffer.allocate(valueBytes), headers))));
    }

    private Map<String, Page> previews() {
        return pages.previews(
                cluster.brokers,
                cluster.groups,
                cluster.offsets,
                cluster.metadata::image,
                () -> FakeTopics.DEFAULTS,
                null,
                SchemaDecoder.NONE,
                connect);
    }

    private String preview(String action, String topic, long offset, String group) {
        return Html.of(previews()
                .get("/actions/" + action)
                .show(
                        Html.request(
                                "topic",
                                topic,
                                "to",
                                topic,
                                "partition",
                                "0",
                                "offset",
                                "" + offset,
                                "partitions",
                                "2",
                                "setting",
                                "retention.ms",
                                "value",
                                "1",
                                "group",
                                group,
                                "connector",
                                "a/b c"),
                        user));
    }

    private String preview(String action) {
        return preview(action, "orders", 0, "billing");
    }

    private String confirm(String preview) {
        Matcher token = TOKEN.matcher(preview);
        assertTrue(token.find(), preview);
        return Html.visible(pages.confirm(Html.request("token", token.group(1)), user));
    }

    private static void assertRefused(String reason, String page) {
        assertTrue(page.contains(reason) && !TOKEN.matcher(page).find(), page);
    }

    @ParameterizedTest
    @CsvSource({
        "produce, WRITE TOPIC orders",
        "resend, WRITE TOPIC orders",
        "resend, READ TOPIC orders",
        "replay, WRITE TOPIC orders",
        "replay, READ TOPIC orders",
        "setting, ALTER_CONFIGS TOPIC orders",
        "partitions, ALTER TOPIC orders",
        "empty-topic, DELETE TOPIC orders",
        "delete-topic, DELETE TOPIC orders",
        "delete-group, DELETE GROUP billing",
        "pause-connector, ALTER CLUSTER kafka-cluster",
        "resume-connector, ALTER CLUSTER kafka-cluster",
        "restart-connector, ALTER CLUSTER kafka-cluster"
    })
    void shouldCheckThePermissionInBothSteps(String action, String permission) {
        String preview = preview(action);

        denied.add(permission);

        assertRefused("has no permission", confirm(preview));
        assertRefused("has no permission", preview(action));
    }

    @ParameterizedTest
    @CsvSource({
        "topic, __transaction_state, 1, internal topic",
        "topic, new, 2000000000, not a possible number",
        "partitions, orders, 2000000000, not a possible number"
    })
    void shouldNotAskTheControllerForWhatHarmsTheCluster(String action, String topic, String count, String reason) {
        assertRefused(
                reason,
                Html.of(previews()
                        .get("/actions/" + action)
                        .show(Html.request("topic", topic, "name", topic, "partitions", count), user)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"produce", "resend", "replay", "setting", "partitions", "empty-topic", "delete-topic"})
    void shouldChangeNeitherInternalTopicsNorANewTopicWithTheSameName(String action) {
        assertRefused("internal topic", preview(action, "_schemas", 0, ""));
        assertRefused("internal topic", preview(action, "__consumer_offsets", 0, ""));
        assertRefused("internal topic", preview(action, "connect-offsets", 0, ""));
        String preview = preview(action);

        cluster.metadata.update(new UpdateMetadataRequestData()
                .setControllerId(1)
                .setLiveBrokers(List.of(new UpdateMetadataBroker().setId(1)))
                .setTopicStates(List.of(new UpdateMetadataTopicState()
                        .setTopicName("orders")
                        .setTopicId(Uuid.randomUuid())
                        .setPartitionStates(List.of(new UpdateMetadataPartitionState()
                                .setLeader(1)
                                .setReplicas(List.of(1))
                                .setIsr(List.of(1)))))));

        assertRefused("created again", confirm(preview));
    }

    @ParameterizedTest
    @ValueSource(strings = {"setting", "empty-topic", "delete-topic", "delete-group"})
    void shouldWarnBeforeItDestroysSomething(String action) {
        assertTrue(preview(action).contains("for good"));
    }

    @Test
    void shouldWarnBeforeItDecryptsATopic() {
        topics.overrides.put("barnabas.encryption", "true");

        String page = Html.of(previews()
                .get("/actions/setting")
                .show(Html.request("topic", "orders", "setting", "barnabas.encryption"), user));

        assertTrue(page.contains("the brokers decrypt all messages"), page);
    }

    @Test
    void shouldWarnBeforeItCopiesAnEncryptedMessageToAPlainTopic() {
        cluster.topic("plain", List.of(1));
        topics.overrides.put("barnabas.encryption", "true");

        String page = Html.of(previews()
                .get("/actions/resend")
                .show(Html.request("topic", "orders", "partition", "0", "offset", "0", "to", "plain"), user));

        assertTrue(page.contains("The copy will be readable"), page);
        assertFalse(preview("resend").contains("The copy will be readable"));
    }

    @Test
    void shouldSendOnlyExactCopies() {
        Header[] many = new Header[101];
        Arrays.fill(many, new Header("a", null));
        append(logs, 1, 3 << 20);
        append(logs, 2, 1, many);
        append(logs, 3, 1, new Header("a".repeat(201), null));
        append(logs, 4, 1, new Header("\uFFFD", null));
        append(logs, 5, 1, new Header("a", new byte[3 << 20]));
        // Compaction has removed offset 6.
        append(logs, 7, 1);

        for (int offset = 1; offset <= 5; offset++) {
            assertRefused("cannot copy this message exactly", preview("resend", "orders", offset, ""));
        }
        assertRefused("no readable message", preview("resend", "orders", 6, ""));
        String preview = preview("resend");
        append(new FakeLogs(cluster), 0, 2);
        assertRefused("Another message has this offset", confirm(preview));
    }

    @Test
    void shouldDeleteOnlyGroupsThatExistAndHaveNoMembers() {
        assertRefused("Stop its members", preview("delete-group", "", 0, "busy"));
        assertRefused("There is no group", preview("delete-group", "", 0, "other"));
    }

    @ParameterizedTest
    @CsvSource({"restart, POST, restart?includeTasks=true", "pause, PUT, pause", "resume, PUT, resume"})
    void shouldSendTheCommandToConnect(String action, String method, String command) throws IOException {
        List<String> requests = new CopyOnWriteArrayList<>();
        try (HttpServer server = new HttpServer(
                (request, reply) -> {
                    requests.add(request.method() + " " + request.uri());
                    reply.accept(Response.text(request.method().equals("GET") ? 200 : 202, "{}"));
                },
                null,
                HttpLimits.FEW_USERS)) {
            connect = IntegrationPages.connect("http://127.0.0.1:" + server.bind("127.0.0.1", 0));

            assertTrue(confirm(preview(action + "-connector")).contains("Done."));
        }

        assertEquals(
                List.of("GET /connectors/a%2Fb%20c/status", method + " /connectors/a%2Fb%20c/" + command), requests);
    }
}
