package io.barnabas.console.groups;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.AppInfo;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import io.barnabas.console.access.FakeUser;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.groups.GroupTable.Readers;
import io.barnabas.console.history.FakeHistory;
import io.barnabas.console.history.History;
import io.barnabas.console.page.Html;
import io.barnabas.console.page.PathPrefix;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Response;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GroupPagesTest {
    private static final String HOSTILE = "<script>alert(1)</script>";
    private static final TopicPartition READ = new TopicPartition("orders", 0);
    private static final TopicPartition BEHIND = new TopicPartition("orders", 1);
    private static final TopicPartition SECRET = new TopicPartition("salaries", 0);
    private static final TopicPartition GONE = new TopicPartition("gone", 0);

    /** Version 0, topic "orders" with partition 0. */
    private static final byte[] ASSIGNMENT = {
        0, 0, 0, 0, 0, 1, 0, 6, 'o', 'r', 'd', 'e', 'r', 's', 0, 0, 0, 1, 0, 0, 0, 0, -1, -1, -1, -1
    };

    private final FakeCluster cluster = new FakeCluster(1, 2)
            .topic("__consumer_offsets", List.of(1), List.of(2))
            .topic("orders", List.of(1), List.of(2))
            .topic("salaries", List.of(1))
            .group(
                    "billing",
                    0,
                    Map.of(READ, 100L, BEHIND, 1_000L, SECRET, 0L, GONE, 5L),
                    new DescribedGroupMember()
                            .setClientId(HOSTILE)
                            .setClientHost("/10.0.0.7")
                            .setMemberAssignment(ASSIGNMENT))
            .group(HOSTILE, 1, Map.of());
    private final Set<String> denied = new HashSet<>();
    private final User user = FakeUser.without("alice", denied);
    private final GroupsPage groups = new GroupsPage(cluster.groups, cluster.offsets, 1, new Templates());
    private final GroupPage group = new GroupPage(
            cluster.groups, cluster.offsets, id -> FakeHistory.ofLags(cluster).lagOf(id), true, 1, new Templates());

    @BeforeEach
    void write() {
        cluster.time.pass(42, TimeUnit.SECONDS);
        cluster.logs.put(READ, new long[] {0, 100});
        cluster.logs.put(BEHIND, new long[] {1_500, 4_000});
        cluster.logs.put(SECRET, new long[] {0, 1_000_000});
    }

    @Test
    void shouldShowTheLagOfAllGroups() {
        denied.add("DESCRIBE TOPIC salaries");
        String page = Html.visible(groups.show(Html.request(), user));
        assertTrue(page.contains("All 2 Empty 1 Stable 1"), page);
        assertTrue(page.contains("billing 2,500 42 s 1 Stable"), page);
    }

    @Test
    void shouldShowALowerLimitDuringARebalance() {
        List<GroupOffset> offsets = List.of(new GroupOffset(READ, 93, 7));

        assertEquals("7", Lag.of("Stable", offsets).text());
        assertEquals("at least 7", Lag.of("PreparingRebalance", offsets).text());
    }

    @Test
    void shouldSortAllGroupsAndNotOnlyThePage() {
        for (int i = 0; i < 100; i++) {
            cluster.group("a" + i, 1, Map.of(READ, (long) i));
        }

        assertFalse(Html.visible(groups.show(Html.request(), user)).contains("billing"));
        for (String sort : List.of("lag", "members", "-name", "-state")) {
            String page = Html.visible(groups.show(Html.request("sort", sort), user));
            assertTrue(page.contains("Type billing 1,002,500 42 s 1 Stable"), page);
        }
    }

    @Test
    void shouldReadALimitedNumberOfGroupsForSorting() {
        for (int i = 0; i < GroupTable.MAX_SORTED; i++) {
            cluster.group("a" + i, 1, Map.of());
        }

        String page = Html.visible(groups.show(Html.request("sort", "lag"), user));

        assertFalse(page.contains("billing"), page);
        assertTrue(page.contains("Only the first 5,000 groups by name are sorted"), page);
        assertFalse(Html.visible(groups.show(Html.request(), user)).contains("Only the first"));
    }

    @Test
    void shouldShowALowerLimitIfALeaderDoesNotAnswer() {
        cluster.silent.add(2);
        String page = Html.visible(groups.show(Html.request(), user));
        assertTrue(page.contains("billing at least 1,000,000 at least 42 s 1 Stable"), page);
    }

    @Test
    void shouldFindTheGroupsThatReadATopic() {
        cluster.group("payroll", 1, Map.of(SECRET, 0L))
                .group("auditors", 1, Map.of(READ, 0L))
                .group("new", 1, Map.of(), new DescribedGroupMember().setMemberAssignment(ASSIGNMENT));
        denied.add("DESCRIBE GROUP auditors");
        Readers readers = new GroupTable(cluster.groups, cluster.offsets).readers("orders", user);
        assertEquals(
                List.of("billing", "new"),
                readers.rows().stream().map(GroupTable.Row::id).toList());
        assertEquals("2,500", readers.rows().get(0).lag().text());
        assertEquals(List.of(), readers.problems());
    }

    @Test
    void shouldAskALimitedNumberOfGroupsForATopic() {
        for (int i = 0; i < GroupTable.MAX_REQUESTED; i++) {
            cluster.group("group-" + i, 0, Map.of());
        }
        assertEquals(
                List.of("Some groups can be missing, because only 500 of 502 were searched."),
                new GroupTable(cluster.groups, cluster.offsets)
                        .readers("orders", user)
                        .problems());
    }

    @Test
    void shouldNameTheClusterAndTheVersion() {
        GroupsPage named = new GroupsPage(
                cluster.groups, cluster.offsets, 1, new Templates("shop & co", PathPrefix.NONE, Set.of(), ""));
        String html = Html.of(named.show(Html.request(), user));
        assertTrue(html.contains("<title>Consumer groups - shop &amp; co</title>"), html);
        assertTrue(html.contains("<a href=\"/\">shop &amp; co</a>"), html);
        assertTrue(html.contains("Barnabas " + AppInfo.barnabasVersion()), html);
    }

    @Test
    void shouldFindGroups() {
        assertFound("search", "BILL");
        assertFound("state", "Stable");
        assertFalse(
                Html.visible(groups.show(Html.request("search", "other"), user)).contains("billing"));
    }

    private void assertFound(String parameter, String value) {
        String page = Html.visible(groups.show(Html.request(parameter, value), user));
        assertTrue(page.contains("billing ") && !page.contains("alert(1)"), page);
    }

    @Test
    void shouldNeitherListNorCountHiddenGroups() {
        denied.add("DESCRIBE GROUP billing");
        String page = Html.visible(groups.show(Html.request("search", "billing"), user));
        assertTrue(page.endsWith("All 0 No group was found."), page);
        assertEquals(403, group.show(Html.request("name", "billing"), user).status());
    }

    @Test
    void shouldShowWhyGroupsAreMissing() {
        cluster.silent.add(1);
        String page = Html.visible(groups.show(Html.request(), user));
        assertTrue(page.contains("these brokers do not answer or still load their groups: 1."), page);
        Response response = group.show(Html.request("name", "billing"), user);
        assertEquals(503, response.status());
        assertTrue(Html.of(response).startsWith("Broker 1, which coordinates this group, does not answer"));
    }

    @Test
    void shouldShowTheProgressInEachPartition() {
        denied.add("DESCRIBE TOPIC salaries");
        String page = Html.visible(group.show(Html.request("name", "billing"), user));
        assertTrue(
                page.contains(
                        "State Stable Lag 2,500 messages Time lag 42 s oldest unread message Members 1 Coordinator Broker 1"),
                page);
        assertTrue(page.contains("0 orders 0 10.0.0.7"), page);
        assertTrue(page.contains("gone 0 5 deleted"), page);
        assertTrue(page.contains("orders 0 0 0 s 100 100 &lt;script&gt;"), page);
        assertTrue(
                page.contains("orders 1 2,500 42 s 1,000 4,000 500 messages deleted before the group read them"), page);
        assertFalse(page.contains("salaries"), page);
        String html = Html.of(group.show(Html.request("name", "billing"), user));
        assertTrue(html.contains("/topic?name=orders") && !html.contains("/topic?name=gone"), html);
    }

    @Test
    void shouldSortPartitionsByLag() {
        String page = Html.visible(group.show(Html.request("name", "billing", "sort", "lag"), user));
        assertTrue(
                page.indexOf("salaries 0") < page.indexOf("orders 1 2,500")
                        && page.indexOf("orders 1 2,500") < page.indexOf("orders 0 0 0 s 100"),
                page);
    }

    @Test
    void shouldEscapeNamesFromClients() {
        for (Response response : List.of(
                groups.show(Html.request("search", HOSTILE), user),
                group.show(Html.request("name", "billing"), user),
                group.show(Html.request("name", HOSTILE), user))) {
            String html = Html.of(response);
            assertTrue(html.contains("alert(1)") && !html.contains(HOSTILE), html);
        }
    }

    @Test
    void shouldOfferToResetOffsetsOfGroupsWithoutMembers() {
        cluster.group("idle", 0, Map.of(READ, 1L));
        assertTrue(Html.of(group.show(Html.request("name", "idle"), user)).contains("/actions/offsets"));
        assertFalse(Html.of(group.show(Html.request("name", "billing"), user)).contains("/actions/offsets"));
        String idle = Html.of(group.show(Html.request("name", "idle"), user));
        assertTrue(idle.indexOf("id=\"live\"") < idle.indexOf("/actions/offsets"), "a refresh brings the form");
        GroupPage readOnly =
                new GroupPage(cluster.groups, cluster.offsets, new History()::lagOf, false, 1, new Templates());
        assertFalse(Html.of(readOnly.show(Html.request("name", "idle"), user)).contains("/actions/offsets"));
    }

    private void assertShows(Response response, String... parts) {
        String text = Html.visible(response);
        List.of(parts).forEach(part -> assertTrue(text.contains(part), part + " is not in: " + text));
    }

    @Test
    void shouldShowALowerLimitIfAPartitionHasNoCommit() {
        DescribedGroupMember member =
                new DescribedGroupMember().setClientId("till").setMemberAssignment(ASSIGNMENT);
        cluster.group("stuck", 0, Map.of(BEHIND, 3_500L), member)
                .group("new", 0, Map.of(), member)
                .group("crashed", 0, Map.of(READ, 100L));

        assertShows(
                groups.show(Html.request(), user),
                "stuck at least 500 no commit yet in some partitions at least 42 s",
                "new no commit yet 1",
                "crashed at least 0 no commit yet in some partitions 0");
        assertShows(
                group.show(Html.request("name", "stuck"), user),
                "Lag at least 500 messages",
                "till no commit yet",
                "up to 100 messages unread");
        assertShows(group.show(Html.request("name", "new"), user), "no commit yet in 2 partitions with 2,600 messages");
    }

    @Test
    void shouldNeedNoCommitInAnEmptyPartition() {
        cluster.group("idle", 0, Map.of(READ, 99L)).logs.put(BEHIND, new long[] {7, 7});

        assertShows(groups.show(Html.request(), user), "idle 1 42 s");
    }

    @Test
    void shouldKeepALowerLimitIfTooManyCommitsAreMissing() {
        // Given
        MissingCommits missing = cluster.groups.missingCommits();
        for (int i = 0; i < MissingCommits.MAX_ADDED; i++) {
            missing.addTo(List.of(), Stream.of("salaries"));
        }

        // When
        List<GroupOffset> offsets = missing.addTo(List.of(), Stream.of("orders"));

        // Then
        assertEquals(1, offsets.size());
        assertFalse(Lag.of(GroupOffset.measure(List.of(offsets), cluster.offsets::find)
                        .apply(offsets))
                .isComplete());
    }

    @Test
    void shouldNotAddAnEntryForEachAssignedTopicBeyondTheBudget() {
        MissingCommits missing = cluster.groups.missingCommits();
        for (int i = 0; i < MissingCommits.MAX_ADDED; i++) {
            missing.addTo(List.of(), Stream.of("salaries"));
        }

        assertEquals(
                1,
                missing.addTo(List.of(), Stream.of("gone", "orders", "salaries"))
                        .size());
    }

    @Test
    void shouldShowTheGraphOfAGroupWithoutLagOnAnotherCoordinator() {
        cluster.group("quick", 1, Map.of(SECRET, 1_000_000L));
        for (int i = 0; i < 100; i++) {
            cluster.group("slow-" + i, 0, Map.of(SECRET, 0L));
        }

        assertShows(group.show(Html.request("name", "quick"), user), "Broker 2", "Time (UTC) quick 00:00 0 Partitions");
    }

    @Test
    void shouldSayWhyOffsetsCannotBeReset() {
        assertShows(group.show(Html.request("name", "billing"), user), "cannot be reset while the group has members");
    }

    @Test
    void shouldSayThatAGroupDoesNotExistBeforeTheFirstOne() {
        FakeCluster fresh = new FakeCluster(1);
        GroupPage page = new GroupPage(fresh.groups, fresh.offsets, new History()::lagOf, true, 1, new Templates());

        assertShows(page.show(Html.request("name", "billing"), user), "There is no such group.");
    }
}
