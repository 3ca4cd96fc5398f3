package io.barnabas.console.action;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.CreateTopicsRequestData;
import io.barnabas.common.message.CreateTopicsResponseData;
import io.barnabas.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import io.barnabas.common.message.CreateTopicsResponseData.CreatableTopicResult;
import io.barnabas.common.message.DescribeBalancerRequestData;
import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import io.barnabas.common.message.ElectLeadersRequestData;
import io.barnabas.common.message.ElectLeadersResponseData;
import io.barnabas.common.message.ElectLeadersResponseData.PartitionResult;
import io.barnabas.common.message.ElectLeadersResponseData.ReplicaElectionResult;
import io.barnabas.common.message.OffsetCommitRequestData;
import io.barnabas.common.message.OffsetCommitResponseData;
import io.barnabas.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import io.barnabas.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataPartitionState;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.console.access.FakeUser;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.integration.SchemaDecoder;
import io.barnabas.console.page.Html;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Request;
import io.barnabas.server.handler.Auditor;
import io.barnabas.server.security.AuthorizableRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ActionPagesTest {
    private static final Pattern TOKEN = Pattern.compile("name=\"token\" value=\"([^\"]+)\"");
    private static final TopicPartition FIRST = new TopicPartition("orders", 0);
    private static final TopicPartition SECOND = new TopicPartition("orders", 1);
    private static final String OFFSETS = "/actions/offsets";
    private static final String TOPIC = "/actions/topic";
    private static final String LEADERS = "/actions/leaders";

    private final FakeCluster cluster = new FakeCluster(1, 2)
            .topic("__consumer_offsets", List.of(2))
            .topic("orders", List.of(1), List.of(2))
            .group("billing", 0, Map.of(FIRST, 100L, SECOND, 50L, new TopicPartition("gone", 0), 1L));
    private final Set<String> denied = new HashSet<>();
    private final User user = FakeUser.without("alice", denied);
    private final List<String> audited = new ArrayList<>();
    private final ActionPages pages = new ActionPages(Time.SYSTEM, 1, new Templates(), new Auditor() {
        @Override
        public void onConsoleAction(AuthorizableRequest by, Subject subject, String action, Outcome outcome) {
            audited.add(by.principal() + " " + subject.operation() + " " + subject.resource() + " " + outcome);
        }
    });
    /** The requests that changed something. */
    private final List<ApiMessage> changes = new ArrayList<>();

    private final DescribeBalancerResponseData balancer = new DescribeBalancerResponseData();
    private Errors response = Errors.NONE;

    @BeforeEach
    void prepare() {
        cluster.logs.put(FIRST, new long[] {10, 300});
        cluster.logs.put(SECOND, new long[] {0, 50});
        cluster.sendResponse(OffsetCommitRequestData.class, this::commit);
        cluster.sendResponse(CreateTopicsRequestData.class, this::create);
        cluster.sendResponse(ElectLeadersRequestData.class, this::elect);
        cluster.sendResponse(DescribeBalancerRequestData.class, request -> balancer);
    }

    private ApiMessage commit(OffsetCommitRequestData request) {
        changes.add(request);
        return new OffsetCommitResponseData()
                .setTopics(request.topics().stream()
                        .map(topic -> new OffsetCommitResponseTopic()
                                .setName(topic.name())
                                .setPartitions(topic.partitions().stream()
                                        .map(partition -> new OffsetCommitResponsePartition()
                                                .setPartitionIndex(partition.partitionIndex())
                                                .setErrorCode(response.code()))
                                        .toList()))
                        .toList());
    }

    private ApiMessage create(CreateTopicsRequestData request) {
        if (!request.validateOnly()) {
            changes.add(request);
        }
        return new CreateTopicsResponseData()
                .setTopics(List.of(new CreatableTopicResult()
                        .setName(request.topics().get(0).name())
                        .setNumPartitions(3)
                        .setReplicationFactor((short) 1)
                        .setConfigs(request.topics().get(0).configs().stream()
                                .map(each -> new CreatableTopicConfigs()
                                        .setName(each.name())
                                        .setValue(each.value()))
                                .toList())
                        .setErrorCode(response.code())));
    }

    private ApiMessage elect(ElectLeadersRequestData request) {
        changes.add(request);
        return new ElectLeadersResponseData()
                .setReplicaElectionResults(request.topicPartitions().stream()
                        .map(topic -> new ReplicaElectionResult()
                                .setTopic(topic.topic())
                                .setPartitionResult(topic.partitions().stream()
                                        .map(id -> new PartitionResult()
                                                .setPartitionId(id)
                                                .setErrorCode(response.code()))
                                        .toList()))
                        .toList());
    }

    private String preview(String path, String... parameters) {
        return Html.of(pages.previews(
                        cluster.brokers,
                        cluster.groups,
                        cluster.offsets,
                        cluster.metadata::image,
                        Map::of,
                        null,
                        SchemaDecoder.NONE,
                        null)
                .get(path)
                .show(Html.request(parameters), user));
    }

    private static Request confirmation(String preview) {
        Matcher token = TOKEN.matcher(preview);
        assertTrue(token.find(), preview);
        return Html.request("token", token.group(1));
    }

    private String confirm(String preview) {
        return Html.visible(pages.confirm(confirmation(preview), user));
    }

    @ParameterizedTest
    @CsvSource({
        "earliest, '', 100 10 reads 90 messages again",
        "latest, '', 100 300 skips 200 messages",
        "offset, 7, 100 10 reads 90 messages again",
        "offset, 110, 100 110 skips 10 messages",
        "offset, 9000, 100 300 skips 200 messages",
    })
    void shouldShowTheNewOffsetsBeforeItCommitsThem(String to, String offset, String expected) {
        String preview =
                preview(OFFSETS, "group", "billing", "topic", "orders", "partition", "0", "to", to, "offset", offset);
        assertTrue(
                preview.replaceAll("<[^>]*>", " ").replaceAll("\\s+", " ").contains("orders 0 " + expected), preview);
        assertEquals(List.of(), changes);

        assertTrue(confirm(preview).contains("Done."));
        OffsetCommitRequestData request = (OffsetCommitRequestData) changes.get(0);
        assertEquals(
                Long.parseLong(expected.split(" ")[1]),
                request.topics().get(0).partitions().get(0).committedOffset());
        assertEquals("billing", request.groupId());
    }

    @Test
    void shouldResetAllTopicsOfAGroupThatStillExist() {
        String preview = preview(OFFSETS, "group", "billing", "to", "earliest");
        assertTrue(preview.contains("Reset 2 offsets of group billing"), preview);
        assertFalse(preview.contains("gone"), preview);
    }

    @ParameterizedTest
    @CsvSource({
        "'', 2026-01-31T08:15, '', skips 200 messages",
        "'', '', 110, skips 10 messages",
        "earliest, 2026-01-31T08:15, '', Choose only one",
        "latest, '', 110, Choose only one",
        "'', 2026-01-31T08:15, 110, Choose only one",
        "'', '', '', Choose where",
        "'', +999999999-01-01T00:00, '', Enter a date and a time",
        "'', '', -5, is not a possible offset",
    })
    void shouldIgnoreNoFieldOfAReset(String to, String time, String offset, String expected) {
        String preview =
                preview(OFFSETS, "group", "billing", "partition", "0", "to", to, "time", time, "offset", offset);

        assertTrue(preview.contains(expected), preview);
    }

    @Test
    void shouldResetPartitionsWithoutACommitToo() {
        cluster.group("young", 0, Map.of(FIRST, 300L));

        String preview = preview(OFFSETS, "group", "young", "to", "time", "time", "2026-01-31T08:15");
        confirm(preview);

        assertTrue(preview.contains("no commit yet") && preview.contains("since 2026-01-31 08:15"), preview);
        var committed =
                ((OffsetCommitRequestData) changes.get(0)).topics().get(0).partitions();
        assertEquals(
                List.of("1: 50"),
                committed.stream()
                        .map(each -> each.partitionIndex() + ": " + each.committedOffset())
                        .toList());
    }

    @Test
    void shouldNotApplyAResetWhosePreviewIsOutOfDate() {
        // Given
        String first = preview(OFFSETS, "group", "billing", "to", "latest");
        String second = preview(OFFSETS, "group", "billing", "to", "latest");

        // When the group has read on
        cluster.group("billing", 0, Map.of(FIRST, 101L, SECOND, 50L));

        // Then
        assertTrue(confirm(first).contains("other offsets than in the preview"));

        // When the topic is created again
        cluster.group("billing", 0, Map.of(FIRST, 100L, SECOND, 50L)).recreate("orders");

        // Then
        assertTrue(confirm(second).contains("orders was deleted since the preview"));
        assertEquals(List.of(), changes);
    }

    @Test
    void shouldReadUnitsAndWarnOfTooFewReplicasInANewTopic() {
        String preview = preview(TOPIC, "name", "new", "settings", "retention.ms=7d\nmin.insync.replicas=2");
        confirm(preview);

        assertTrue(preview.contains("min.insync.replicas is 2, but the replication factor is only 1"), preview);
        assertEquals(
                "604800000",
                ((CreateTopicsRequestData) changes.get(0))
                        .topics()
                        .get(0)
                        .configs()
                        .get(0)
                        .value());
        assertTrue(preview(TOPIC, "name", "a", "settings", "x=1\nx=2").contains("x is on two lines"));
    }

    @Test
    void shouldNotResetOffsetsOfAGroupWithMembers() {
        cluster.group(
                "busy",
                0,
                Map.of(FIRST, 1L),
                new DescribedGroupMember().setClientId("shop").setClientHost("/10.0.0.1"));
        String preview = preview(OFFSETS, "group", "busy", "to", "earliest");
        assertTrue(preview.contains("Stop its members first. One of them is shop on /10.0.0.1"), preview);
        assertFalse(TOKEN.matcher(preview).find(), preview);
    }

    @Test
    void shouldLeaveOutTheOffsetsOfTopicsThatTheUserMayNotDescribe() {
        cluster.topic("secret", List.of(1)).group("mixed", 0, Map.of(FIRST, 100L, new TopicPartition("secret", 0), 1L));
        denied.addAll(List.of("DESCRIBE TOPIC secret", "READ TOPIC secret"));

        String preview = preview(OFFSETS, "group", "mixed", "to", "earliest");

        assertFalse(preview.contains("secret"), preview);
        assertTrue(preview.contains("Reset 2 offsets of group mixed"), preview);
        assertTrue(preview(OFFSETS, "group", "mixed", "topic", "secret").contains("The group has no offsets there."));
    }

    @Test
    void shouldNotNameAHiddenTopicWhoseElectionFails() {
        cluster.update("orders", List.of(partition(0, 2, List.of(1, 2), List.of(1, 2))));
        denied.add("DESCRIBE TOPIC orders");
        response = Errors.PREFERRED_LEADER_NOT_AVAILABLE;

        String result = confirm(preview(LEADERS));

        assertFalse(result.contains("orders"), result);
        assertTrue(result.contains("has no new leader"), result);
    }

    @Test
    void shouldNotNameTheTopicThatANewOneCollidesWith() {
        cluster.sendResponse(CreateTopicsRequestData.class, request -> new CreateTopicsResponseData()
                .setTopics(List.of(new CreatableTopicResult()
                        .setErrorCode(Errors.INVALID_TOPIC_EXCEPTION.code())
                        .setErrorMessage("Topic 'pay_roll' collides with existing topics: pay.roll"))));

        String preview = preview(TOPIC, "name", "pay_roll");

        assertFalse(preview.contains("pay.roll"), preview);
        assertTrue(preview.contains("Choose another name"), preview);
    }

    @Test
    void shouldAuditConfirmedActionsUnderTheNameOfTheUser() {
        confirm(preview(TOPIC, "name", "new"));
        String preview = preview(OFFSETS, "group", "billing", "to", "earliest");
        response = Errors.UNKNOWN_MEMBER_ID;
        confirm(preview);

        assertEquals(List.of("User:alice CreateTopics new OK", "User:alice OffsetCommit billing UNKNOWN"), audited);
    }

    @Test
    void shouldTellThatMembersCameBack() {
        String preview = preview(OFFSETS, "group", "billing", "to", "earliest");
        response = Errors.UNKNOWN_MEMBER_ID;
        String result = confirm(preview);
        assertTrue(result.contains("orders 0 keeps its offset. The group has members again."), result);
        assertFalse(result.contains("Done"), result);
    }

    @Test
    void shouldCreateATopic() {
        String preview = preview(TOPIC, "name", "new", "partitions", "3", "settings", "a=b\n\n c = d=e ");
        assertTrue(preview.contains("The topic gets 3 partitions with 1 replica each."), preview);
        assertEquals(List.of(), changes);

        confirm(preview);
        var topic = ((CreateTopicsRequestData) changes.get(0)).topics().get(0);
        assertEquals("new 3 -1", topic.name() + " " + topic.numPartitions() + " " + topic.replicationFactor());
        assertEquals(
                List.of("a=b", "c=d=e"),
                topic.configs().stream()
                        .map(config -> config.name() + "=" + config.value())
                        .toList());
    }

    @Test
    void shouldShowWhyATopicIsNotPossible() {
        response = Errors.TOPIC_ALREADY_EXISTS;
        String preview = preview(TOPIC, "name", "orders");
        assertTrue(preview.contains(Errors.TOPIC_ALREADY_EXISTS.message()), preview);
        assertTrue(preview(TOPIC, "name", "a", "replicas", "40000").contains("40000 is not a possible number"));
        assertTrue(preview(TOPIC, "name", "a", "settings", "x").contains("Enter each setting on a line of its own"));
    }

    @Test
    void shouldElectThePreferredLeadersThatAreInSync() {
        // Given
        cluster.update(
                "orders",
                List.of(
                        partition(0, 2, List.of(1, 2), List.of(1, 2)),
                        partition(1, 2, List.of(1, 2), List.of(2)),
                        partition(2, 1, List.of(3, 1), List.of(3, 1)),
                        partition(3, 1, List.of(1, 2), List.of(1, 2))));

        // When
        String preview = preview(LEADERS);
        confirm(preview);

        // Then
        assertTrue(preview.contains("wait until these brokers run and have all messages: 1, 3."), preview);
        ElectLeadersRequestData request = (ElectLeadersRequestData) changes.get(0);
        assertEquals(0, request.electionType());
        assertEquals(List.of(0), request.topicPartitions().get(0).partitions());
    }

    private static UpdateMetadataPartitionState partition(
            int index, int leader, List<Integer> replicas, List<Integer> inSync) {
        return new UpdateMetadataPartitionState()
                .setPartitionIndex(index)
                .setLeader(leader)
                .setReplicas(replicas)
                .setIsr(inSync);
    }

    @Test
    void shouldNotOfferToElectADemotedBroker() {
        cluster.update("orders", List.of(partition(0, 2, List.of(1, 2), List.of(1, 2))));
        balancer.setDemoted(List.of(1));

        assertTrue(preview(LEADERS).contains("already. Demoted brokers do not count."));
    }

    @Test
    void shouldSayThatNoElectionIsNeeded() {
        assertTrue(preview(LEADERS).contains("All partitions have their preferred leaders already."));
    }

    @ParameterizedTest
    @CsvSource({
        "/actions/offsets, READ GROUP billing, --operation Read --group",
        "/actions/offsets, READ TOPIC orders, --operation Read --topic",
        "/actions/leaders, ALTER CLUSTER kafka-cluster, --operation Alter --cluster",
        "/actions/topic, CREATE TOPIC new, --operation Create --topic",
    })
    void shouldNeedThePermissionOfTheApiForThePreviewAndTheChange(String path, String permission, String advice) {
        // Given
        cluster.update(
                "orders",
                List.of(partition(0, 2, List.of(1, 2), List.of(1, 2)), partition(1, 2, List.of(2), List.of(2))));
        if (path.equals(TOPIC)) {
            denied.add("CREATE CLUSTER kafka-cluster");
        }
        String allowed = preview(path, "group", "billing", "to", "earliest", "name", "new");

        // When
        denied.add(permission);

        // Then
        assertTrue(
                preview(path, "group", "billing", "to", "earliest", "name", "new")
                        .contains(advice),
                advice);
        assertTrue(confirm(allowed).contains(advice), advice);
        assertEquals(List.of(), changes);
    }

    @Test
    void shouldMakeAChangeOnceAndOnlyForTheUserWhoHasSeenIt() {
        // Given
        Request confirmation = confirmation(preview(TOPIC, "name", "new"));

        // When
        String other = Html.visible(pages.confirm(confirmation, FakeUser.without("bob", denied)));
        pages.confirm(confirmation, user);
        String second = Html.visible(pages.confirm(confirmation, user));

        // Then
        assertTrue(other.contains("not possible") && second.contains("made already"), other + second);
        assertEquals(1, changes.size());
    }
}
