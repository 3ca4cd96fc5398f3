package io.barnabas.tools.groups;

import static io.barnabas.tools.JsonRun.assertJson;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.clients.admin.ConsumerGroupDescription;
import io.barnabas.clients.admin.ConsumerGroupState;
import io.barnabas.clients.admin.GroupType;
import io.barnabas.clients.admin.MemberAssignment;
import io.barnabas.clients.admin.MemberDescription;
import io.barnabas.clients.admin.SharePartitionOffset;
import io.barnabas.clients.consumer.OffsetAndMetadata;
import io.barnabas.common.Node;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.ConsumerGroupDescribeRequestData;
import io.barnabas.common.message.ConsumerGroupDescribeResponseData;
import io.barnabas.common.message.DescribeGroupsRequestData;
import io.barnabas.common.message.DescribeGroupsResponseData;
import io.barnabas.common.message.FindCoordinatorRequestData;
import io.barnabas.common.message.FindCoordinatorResponseData;
import io.barnabas.common.message.FindCoordinatorResponseData.Coordinator;
import io.barnabas.common.message.ListGroupsResponseData;
import io.barnabas.common.message.ListGroupsResponseData.ListedGroup;
import io.barnabas.common.message.ListOffsetsRequestData;
import io.barnabas.common.message.ListOffsetsResponseData;
import io.barnabas.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import io.barnabas.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import io.barnabas.common.message.OffsetCommitRequestData;
import io.barnabas.common.message.OffsetCommitResponseData;
import io.barnabas.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import io.barnabas.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import io.barnabas.common.message.OffsetFetchRequestData;
import io.barnabas.common.message.OffsetFetchResponseData;
import io.barnabas.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import io.barnabas.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import io.barnabas.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import io.barnabas.common.message.ShareGroupDescribeRequestData;
import io.barnabas.common.message.ShareGroupDescribeResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.JsonRun;
import io.barnabas.tools.ScriptedCluster;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** All partitions end at offset 10. The group billing has offsets, the group busy is rebalancing, and no other group exists. */
@Timeout(60)
class GroupJsonTest {
    private static final TopicPartition FIRST = new TopicPartition("orders", 0);
    private static final TopicPartition SECOND = new TopicPartition("orders", 1);
    private static final MemberDescription MEMBER = new MemberDescription(
            "m-1",
            Optional.of("pod-1"),
            "app",
            "/10.0.0.1",
            new MemberAssignment(Set.of(SECOND)),
            Optional.of(new MemberAssignment(Set.of(FIRST))),
            Optional.of(4),
            false);
    private static final ConsumerGroupDescription RUNNING = new ConsumerGroupDescription(
            "g",
            false,
            List.of(MEMBER),
            "uniform",
            GroupType.CONSUMER,
            ConsumerGroupState.RECONCILING,
            new Node(2, "b", 9092, null),
            Set.of(),
            Optional.of(5),
            Optional.of(6));
    private static final String RUNNING_STATE =
            """
            {"group":"g","type":"CONSUMER","state":"RECONCILING","coordinator":{"brokerId":2,"host":"b","port":9092},
             "assignor":"uniform","groupEpoch":5,"targetAssignmentEpoch":6,"memberCount":1
            """;

    private final ScriptedCluster cluster = new ScriptedCluster();
    private final JsonRun run = new JsonRun(ConsumerGroupCommand::new, cluster.bootstrap());

    GroupJsonTest() throws IOException {

        cluster.addPartition("orders", 1);
        cluster.addPartition("orders", 1);
        cluster.serve(ApiKeys.FIND_COORDINATOR, (id, request) -> new FindCoordinatorResponseData()
                .setCoordinators(((FindCoordinatorRequestData) request)
                        .coordinatorKeys().stream()
                                .map(key -> new Coordinator()
                                        .setKey(key)
                                        .setNodeId(3)
                                        .setHost("localhost")
                                        .setPort(port()))
                                .toList()));
        cluster.serve(ApiKeys.LIST_GROUPS, (id, request) -> new ListGroupsResponseData()
                .setGroups(
                        id != 3
                                ? List.of()
                                : List.of(new ListedGroup()
                                        .setGroupId("billing")
                                        .setProtocolType("consumer")
                                        .setGroupState("Empty")
                                        .setGroupType("classic"))));
        short notFound = Errors.GROUP_ID_NOT_FOUND.code();
        cluster.serve(ApiKeys.CONSUMER_GROUP_DESCRIBE, (id, request) -> new ConsumerGroupDescribeResponseData()
                .setGroups(((ConsumerGroupDescribeRequestData) request)
                        .groupIds().stream()
                                .map(group -> new ConsumerGroupDescribeResponseData.DescribedGroup()
                                        .setGroupId(group)
                                        .setErrorCode(notFound))
                                .toList()));
        cluster.serve(ApiKeys.SHARE_GROUP_DESCRIBE, (id, request) -> new ShareGroupDescribeResponseData()
                .setGroups(((ShareGroupDescribeRequestData) request)
                        .groupIds().stream()
                                .map(group -> new ShareGroupDescribeResponseData.DescribedGroup()
                                        .setGroupId(group)
                                        .setErrorCode(notFound))
                                .toList()));
        Map<String, String> states = Map.of("billing", "Empty", "busy", "PreparingRebalance");
        cluster.serve(ApiKeys.DESCRIBE_GROUPS, (id, request) -> new DescribeGroupsResponseData()
                .setGroups(((DescribeGroupsRequestData) request)
                        .groups().stream()
                                .map(group -> new DescribeGroupsResponseData.DescribedGroup()
                                        .setGroupId(group)
                                        .setGroupState(states.getOrDefault(group, "Dead")))
                                .toList()));
        cluster.serve(ApiKeys.OFFSET_FETCH, (id, request) -> new OffsetFetchResponseData()
                .setGroups(((OffsetFetchRequestData) request)
                        .groups().stream()
                                .map(group -> committed(group.groupId()))
                                .toList()));
        cluster.serve(ApiKeys.LIST_OFFSETS, (id, request) -> new ListOffsetsResponseData()
                .setTopics(List.of(new ListOffsetsTopicResponse()
                        .setName("orders")
                        .setPartitions(((ListOffsetsRequestData) request)
                                .topics().get(0).partitions().stream()
                                        .map(asked -> new ListOffsetsPartitionResponse()
                                                .setPartitionIndex(asked.partitionIndex())
                                                .setOffset(10))
                                        .toList()))));
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    private int port() {
        return Integer.parseInt(cluster.bootstrap().split(":", -1)[1]);
    }

    private static OffsetFetchResponseGroup committed(String group) {
        var orders = new OffsetFetchResponseTopics()
                .setName("orders")
                .setPartitions(List.of(
                        new OffsetFetchResponsePartitions()
                                .setCommittedOffset(3)
                                .setCommittedLeaderEpoch(2),
                        new OffsetFetchResponsePartitions().setPartitionIndex(1).setCommittedOffset(12)));
        return new OffsetFetchResponseGroup()
                .setGroupId(group)
                .setTopics(group.equals("billing") ? List.of(orders) : List.of());
    }

    @Test
    void shouldListGroups() {
        String billing =
                "{\"groups\":[{\"group\":\"billing\",\"type\":\"CLASSIC\",\"state\":\"EMPTY\",\"protocol\":\"consumer\"}]}";
        run.check("--list", 0, billing);
        new JsonRun(GroupsCommand::new, cluster.bootstrap()).check("--list", 0, billing);
        new JsonRun(ShareGroupCommand::new, cluster.bootstrap()).check("--list", 0, "{\"groups\":[]}");
    }

    @Test
    void shouldNotLetAnOffsetBeyondTheEndHideTheLagOfAGroup() {
        String errors = run.check(
                "--describe --group billing --group nobody",
                0,
                """
                {"groups":[{"group":"billing","type":"CLASSIC","state":"EMPTY","coordinator":{"brokerId":3,"host":"localhost","port":PORT},
                  "assignor":null,"groupEpoch":null,"targetAssignmentEpoch":null,"memberCount":0,"totalLag":7,"unknownLagCount":0,
                  "partitions":[{"topic":"orders","partition":0,"offset":3,"leaderEpoch":2,"endOffset":10,"lag":7,"member":null},
                   {"topic":"orders","partition":1,"offset":12,"leaderEpoch":null,"endOffset":10,"lag":-2,"member":null}]},
                 {"group":"nobody","type":null,"state":"DEAD","coordinator":{"brokerId":3,"host":"localhost","port":PORT},
                  "assignor":null,"groupEpoch":null,"targetAssignmentEpoch":null,"memberCount":0,"totalLag":null,"unknownLagCount":0,
                  "partitions":[]}]}
                """
                        .replace("PORT", "" + port()));
        assertTrue(errors.contains("Error: Consumer group 'nobody' does not exist."), errors);
    }

    @Test
    void shouldSumTheKnownLagsAndCountTheOthers() {
        var rows = List.of(
                new OffsetReport.Row(SECOND, MEMBER, null),
                new OffsetReport.Row(FIRST, null, new OffsetAndMetadata(1)));
        assertJson(
                RUNNING_STATE
                        + """
                ,"totalLag":8,"unknownLagCount":1,"partitions":[
                 {"topic":"orders","partition":0,"offset":1,"leaderEpoch":null,"endOffset":9,"lag":8,"member":null},
                 {"topic":"orders","partition":1,"offset":null,"leaderEpoch":null,"endOffset":9,"lag":null,
                  "member":{"memberId":"m-1","groupInstanceId":"pod-1","clientId":"app","host":"10.0.0.1"}}]}
                """,
                new OffsetReport(RUNNING, rows, Map.of(FIRST, 9L, SECOND, 9L), false));

        var shares = new TreeMap<>(
                Map.of(FIRST, new SharePartitionOffset(3, 0, 4), SECOND, SharePartitionOffset.UNAVAILABLE));
        assertJson(
                RUNNING_STATE
                        + """
                ,"totalLag":4,"unknownLagCount":1,"partitions":[{"topic":"orders","partition":0,"startOffset":3,"leaderEpoch":0,"lag":4},
                 {"topic":"orders","partition":1,"startOffset":null,"leaderEpoch":null,"lag":null}]}
                """,
                new ShareOffsetReport(RUNNING, shares, false));
    }

    @Test
    void shouldDescribeTheStateAndTheMembers() {
        assertJson(RUNNING_STATE + "}", new DescribedGroup(RUNNING, false, null));
        assertJson(
                RUNNING_STATE
                        + """
                ,"members":[{"memberId":"m-1","groupInstanceId":"pod-1","clientId":"app","host":"10.0.0.1","memberEpoch":4,
                 "classicProtocol":false,"assignment":[{"topic":"orders","partition":1}],"targetAssignment":[{"topic":"orders","partition":0}]}]}
                """,
                new DescribedGroup(RUNNING, true, null));
    }

    @Test
    void shouldSayInADryRunWhichGroupWouldBeCreated() {
        String errors = run.check(
                "--reset-offsets --group billing --group busy --group fresh --topic orders:1 --to-latest --dry-run",
                1,
                """
                {"groups":[{"group":"billing","outcome":"PLANNED","createsGroup":false,"partitions":[{"topic":"orders","partition":1,"offset":10}]},
                 {"group":"busy","outcome":"FAILED","createsGroup":false,"partitions":[]},
                 {"group":"fresh","outcome":"PLANNED","createsGroup":true,"partitions":[{"topic":"orders","partition":1,"offset":10}]}]}
                """);
        assertEquals(
                List.of("WARN: There is no consumer group 'fresh'. Storing offsets for it creates it."),
                errors.lines().filter(line -> line.startsWith("WARN")).toList());

        errors = run.check(
                "--reset-offsets --group fresh --all-topics --to-latest --dry-run",
                0,
                "{\"groups\":[{\"group\":\"fresh\",\"outcome\":\"PLANNED\",\"createsGroup\":false,\"partitions\":[]}]}");
        assertEquals("Hint: there is no group 'fresh', so --all-topics has found nothing to reset.", errors.strip());
    }

    @Test
    void shouldTellWhichGroupsWereResetBeforeAFailure() {
        cluster.serve(ApiKeys.OFFSET_COMMIT, (id, request) -> {
            Errors error = ((OffsetCommitRequestData) request).groupId().equals("billing")
                    ? Errors.NONE
                    : Errors.GROUP_AUTHORIZATION_FAILED;
            return new OffsetCommitResponseData()
                    .setTopics(List.of(new OffsetCommitResponseTopic()
                            .setName("orders")
                            .setPartitions(List.of(new OffsetCommitResponsePartition().setErrorCode(error.code())))));
        });
        String errors = run.check(
                "--reset-offsets --group billing --group fresh --topic orders:0 --to-latest --execute",
                1,
                """
                {"groups":[{"group":"billing","outcome":"EXECUTED","createsGroup":false,"partitions":[{"topic":"orders","partition":0,"offset":10}]}]}
                """);
        assertTrue(errors.contains("GroupAuthorizationException"), errors);
    }

    @Test
    void shouldCheckAnExpression() {
        run.check("--validate-regex (a", 1, "{\"regex\":\"(a\",\"valid\":false,\"error\":\"missing closing ).\"}");
    }

    @Test
    void shouldRefuseJsonForActionsWithoutAResult() {
        run.checkRefused("--delete --group billing");
        run.checkRefused("--reset-offsets --group billing --all-topics --to-latest --export --execute");
        new JsonRun(ShareGroupCommand::new, cluster.bootstrap())
                .checkRefused("--export-offsets --group a --to-group b");
    }
}
