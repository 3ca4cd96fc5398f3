package io.barnabas.console.groups;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.ConsumerGroupDescribeRequestData;
import io.barnabas.common.message.ConsumerGroupDescribeResponseData;
import io.barnabas.common.message.DescribeConfigsRequestData;
import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import io.barnabas.common.message.DescribeGroupsRequestData;
import io.barnabas.common.message.DescribeGroupsResponseData;
import io.barnabas.common.message.DescribeShareGroupOffsetsRequestData;
import io.barnabas.common.message.DescribeShareGroupOffsetsResponseData;
import io.barnabas.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import io.barnabas.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import io.barnabas.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseTopic;
import io.barnabas.common.message.ListGroupsRequestData;
import io.barnabas.common.message.ListGroupsResponseData;
import io.barnabas.common.message.ListGroupsResponseData.ListedGroup;
import io.barnabas.common.message.ShareGroupDescribeRequestData;
import io.barnabas.common.message.ShareGroupDescribeResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.console.access.FakeUser;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.history.FakeHistory;
import io.barnabas.console.history.History;
import io.barnabas.console.page.Html;
import io.barnabas.console.page.Measure;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Response;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The pages with the consumer group "billing" and the share group "workers". */
class Kafka4GroupPagesTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final FakeCluster cluster = new FakeCluster(1)
            .topic("__consumer_offsets", List.of(1))
            .topic("orders", List.of(1), List.of(1))
            .group("billing", 0, Map.of(ORDERS, 60L));
    private final Set<String> denied = new HashSet<>();
    private final User user = FakeUser.without("alice", denied);
    private Errors shareError = Errors.NONE;
    private boolean hasWorker = true;

    @BeforeEach
    void respond() {
        cluster.hasKafka4Groups = true;
        cluster.logs.put(ORDERS, new long[] {0, 100});
        cluster.sendResponse(ListGroupsRequestData.class, request -> new ListGroupsResponseData()
                .setGroups(List.of(listed("billing", "consumer"), listed("workers", "share"))));
        cluster.sendResponse(DescribeGroupsRequestData.class, request -> new DescribeGroupsResponseData()
                .setGroups(request.groups().stream()
                        .map(id -> new DescribeGroupsResponseData.DescribedGroup()
                                .setGroupId(id)
                                .setGroupState("Dead"))
                        .toList()));
        cluster.sendResponse(ConsumerGroupDescribeRequestData.class, request -> new ConsumerGroupDescribeResponseData()
                .setGroups(request.groupIds().stream()
                        .map(Kafka4GroupPagesTest::consumerGroup)
                        .toList()));
        cluster.sendResponse(ShareGroupDescribeRequestData.class, request -> new ShareGroupDescribeResponseData()
                .setGroups(request.groupIds().stream().map(this::shareGroup).toList()));
        cluster.sendResponse(DescribeShareGroupOffsetsRequestData.class, request -> startOffsets());
        cluster.sendResponse(DescribeConfigsRequestData.class, request -> new DescribeConfigsResponseData()
                .setResults(List.of(new DescribeConfigsResult()
                        .setConfigs(List.of(new DescribeConfigsResourceResult()
                                .setName("errors.deadletterqueue.topic.name")
                                .setValue("dlq.orders"))))));
    }

    private static ListedGroup listed(String id, String type) {
        return new ListedGroup().setGroupId(id).setProtocolType(type).setGroupType(type);
    }

    private static ConsumerGroupDescribeResponseData.DescribedGroup consumerGroup(String id) {
        var member = new ConsumerGroupDescribeResponseData.Member()
                .setClientId("till")
                .setAssignment(assignment(0, 1))
                .setTargetAssignment(assignment(1));
        return new ConsumerGroupDescribeResponseData.DescribedGroup()
                .setGroupId(id)
                .setErrorCode((id.equals("billing") ? Errors.NONE : Errors.GROUP_ID_NOT_FOUND).code())
                .setGroupState("Reconciling")
                .setMembers(List.of(member));
    }

    private static ConsumerGroupDescribeResponseData.Assignment assignment(Integer... partitions) {
        return new ConsumerGroupDescribeResponseData.Assignment()
                .setTopicPartitions(List.of(new ConsumerGroupDescribeResponseData.TopicPartitions()
                        .setTopicName("orders")
                        .setPartitions(List.of(partitions))));
    }

    private ShareGroupDescribeResponseData.DescribedGroup shareGroup(String id) {
        var member = new ShareGroupDescribeResponseData.Member().setClientId("packer");
        member.assignment()
                .setTopicPartitions(List.of(new ShareGroupDescribeResponseData.TopicPartitions()
                        .setTopicName("orders")
                        .setPartitions(List.of(0))));
        return new ShareGroupDescribeResponseData.DescribedGroup()
                .setGroupId(id)
                .setErrorCode(shareError.code())
                .setGroupState(hasWorker ? "Stable" : "Empty")
                .setMembers(hasWorker ? List.of(member) : List.of());
    }

    /** 83 of the 90 messages after the start offset are done. */
    private static DescribeShareGroupOffsetsResponseData startOffsets() {
        var topic = new DescribeShareGroupOffsetsResponseTopic()
                .setTopicName("orders")
                .setPartitions(List.of(new DescribeShareGroupOffsetsResponsePartition()
                        .setStartOffset(10)
                        .setLag(7)));
        return new DescribeShareGroupOffsetsResponseData()
                .setGroups(List.of(new DescribeShareGroupOffsetsResponseGroup()
                        .setGroupId("workers")
                        .setTopics(List.of(topic))));
    }

    private Response page(String id) {
        return new GroupPage(cluster.groups, cluster.offsets, new History()::lagOf, true, 1, new Templates())
                .show(Html.request("name", id), user);
    }

    private static void assertShows(Response response, String... parts) {
        String text = Html.visible(response);
        for (String part : parts) {
            assertTrue(text.contains(part), part + " is not in: " + text);
        }
    }

    @Test
    void shouldListBothTypes() {
        assertShows(
                new GroupsPage(cluster.groups, cluster.offsets, 1, new Templates()).show(Html.request(), user),
                "billing 40 0 s 1 Reconciling consumer",
                "workers 7 0 s 1 Stable share");
    }

    @Test
    void shouldShowAssignmentsAndTargets() {
        assertShows(page("billing"), "Type consumer State Reconciling", "till 40 orders 0-1 orders 1");
    }

    @Test
    void shouldShowAShareGroup() {
        assertShows(
                page("workers"),
                "Share group workers",
                "packer 7 orders 0",
                "Start offset",
                "orders 0 7 0 s 10 100",
                "dlq.orders");
    }

    @Test
    void shouldHideWhatTheApisHide() {
        denied.addAll(List.of("DESCRIBE_CONFIGS GROUP workers", "DESCRIBE TOPIC orders"));
        String text = Html.visible(page("workers")) + Html.visible(page("billing"));
        assertTrue(text.contains("The members are hidden"), text);
        assertFalse(text.contains("orders") || text.contains("packer") || text.contains("till"), text);
    }

    @Test
    void shouldOfferOnlyToDeleteAnEmptyShareGroup() {
        hasWorker = false;
        String html = Html.of(page("workers"));
        assertTrue(html.contains("/actions/delete-group") && !html.contains("/actions/offsets"), html);
    }

    @Test
    void shouldNotCallAGroupDeadWhoseCoordinatorFails() {
        shareError = Errors.NOT_COORDINATOR;
        assertEquals(503, page("workers").status());
    }

    @Test
    void shouldNotCountWhatAShareGroupHasFinished() {
        assertEquals(7.0, FakeHistory.ofLags(cluster).latest(Measure.GROUP_LAG).get("workers"));
    }
}
