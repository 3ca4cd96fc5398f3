package io.barnabas.console.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.DescribeBalancerRequestData;
import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerBlockedPartition;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerBroker;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerHandover;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerLoad;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerLogDir;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerMove;
import io.barnabas.common.protocol.Errors;
import io.barnabas.console.access.FakeUser;
import io.barnabas.console.cluster.BalancerClient;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.page.Commands;
import io.barnabas.console.page.Html;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Response;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BalancePageTest {
    private final FakeCluster cluster = new FakeCluster(1, 2);
    private final BalancerClient balancer = new BalancerClient(cluster, 1);
    private final DescribeBalancerResponseData status = new DescribeBalancerResponseData()
            .setBalancerId(1)
            .setMode("suggest")
            .setTask("none")
            .setThrottle(20_000_000);
    private final List<Boolean> planRequested = new ArrayList<>();
    private boolean actions;

    @BeforeEach
    void respond() {
        cluster.sendResponse(DescribeBalancerRequestData.class, request -> {
            planRequested.add(request.plan());
            return status;
        });
    }

    @Test
    void shouldShowRunningMovesAndWhyItWaitsWithoutAskingForAPlan() {
        // Given
        status.setTask("balance")
                .setPaused(true)
                .setWaiting(List.of("Broker 3 is <restarting>."))
                .setRunning(List.of(
                        move("orders").setCopiedBytes(1_000).setStalledMs(59_000),
                        move("clicks").setStalledMs(120_000)));

        // When
        String text = Html.visible(show());

        // Then
        assertHas(
                text,
                "Mode suggest paused Balancer Broker 1 Throttle 20 MB/s",
                "kafka-balance.sh --bootstrap-server b:9092 --resume",
                "Waiting Broker 3 is &lt;restarting&gt;.",
                "Reason clicks-0 no progress for 2 min 0 B of 4 kB",
                "orders-0 1 kB of 4 kB 3 s [1] &rarr; [2] to /b of broker 2 broker 1 is drained");
        assertEquals(List.of(false), planRequested);
    }

    @Test
    void shouldShowADemotedBrokerAlsoInTheModeOff() {
        // Given
        status.setMode("off")
                .setDemoted(List.of(2))
                .setHandovers(List.of(new BalancerHandover()
                        .setBrokerId(2)
                        .setPending(5)
                        .setBlocked(2)
                        .setFirstBlocked(List.of(
                                new BalancerBlockedPartition()
                                        .setTopic("single")
                                        .setReason("it has no other replica"),
                                new BalancerBlockedPartition()
                                        .setTopic("secret")
                                        .setReason("it has no other replica")))));

        // When
        String text = Html.visible(show());

        // Then
        assertHas(
                text,
                "Broker 2 is demoted. It is handing over 5 partitions. It still leads 2 partitions.",
                "single-0 it has no other replica",
                "--undemote 2");
        assertFalse(text.contains("secret"), text);
    }

    @Test
    void shouldDrawBrokersAndDisksAgainstTheirMean() {
        // Given: the drained broker does not count for the mean.
        status.setDrained(List.of(3))
                .setNotes(List.of("Rack b has too few brokers."))
                .setBrokers(List.of(
                        broker(1, "up", 0, 600, directory("/a", 0, 400), directory("/b", 0, 200)),
                        broker(2, "restarting", 200, 400),
                        broker(3, "up", 800, 0, directory("/c", 800, 0)),
                        broker(4, "down", 200, 200)));

        // When
        String html = Html.of(show("plan", "true"));

        // Then: now, after and mean of each row. A drained broker and a single disk have no mean.
        assertEquals(
                "0.0 75.0 50.0 25.0 50.0 50.0 100.0 0.0 25.0 25.0 50.0 0.0 50.0 37.5 0.0 25.0 37.5 100.0 0.0",
                String.join(
                        " ",
                        Pattern.compile("(?<=(width|x1)=\")[\\d.]+")
                                .matcher(html)
                                .results()
                                .map(MatchResult::group)
                                .toList()));
        assertHas(
                Html.visible(show("plan", "true")),
                "2 restarting 200 B 400 B",
                "3 drained 800 B 0 B",
                "4 down",
                "3 /c 800 B 0 B 85 % of 1 kB used",
                "Rack b has too few brokers. The balancer plans no moves.");
    }

    @Test
    void shouldLeaveOutHiddenTopicsAndLimitTheLists() {
        // Given
        List<BalancerMove> running = new ArrayList<>(List.of(move("secret")));
        running.addAll(Collections.nCopies(102, move("clicks")));
        status.setRunning(running)
                .setPlanned(List.of(move("secret"), move("orders")))
                .setPlannedMoves(500)
                .setPlannedBytes(2_000_000)
                .setPlannedMs(60_000);

        // When
        String text = Html.visible(show("plan", "true"));

        // Then
        assertHas(
                text,
                "Not shown: 3 moves.",
                "500 moves with 2 MB to copy, in about 1 min.",
                "b:9092 --execute",
                "orders-0 4 kB 3 s",
                "Not shown: 499 moves.");
        assertFalse(Html.of(show("plan", "true")).contains("secret"));
    }

    @Test
    void shouldShowTheRatesThatReplaceTheThrottle() {
        // Given
        status.setOverrides(List.of("Another rate is set."))
                .setPlannedMoves(1)
                .setPlannedBytes(4_000)
                .setPlannedMs(5_000)
                .setPlannedRate(1_000);

        // Then
        assertHas(
                Html.visible(show("plan", "true")),
                "Throttle 20 MB/s per broker, overridden",
                "Override Another rate is set.",
                "in about 5 s. The broker that takes longest copies at 1 kB/s.");
    }

    @Test
    void shouldSayWhenADrainHasEnded() {
        status.setDrained(List.of(2));
        cluster.topic("orders", List.of(1, 2));
        assertHas(Html.visible(show()), "Broker 2 still has 1 replica. Do not remove it yet.");

        cluster.topic("orders", List.of(1));
        assertHas(Html.visible(show()), "Broker 2 has no replicas left.");
    }

    @Test
    void shouldOfferActionsOnlyIfTheyAreEnabled() {
        // Given
        status.setDrained(List.of(2))
                .setBrokers(List.of(broker(1, "up", 0, 0), broker(2, "up", 0, 0)))
                .setPlannedMoves(1);
        assertEquals(List.of(), offeredActions());

        // When
        actions = true;

        // Then
        assertEquals(
                List.of(
                        "pause-balancer",
                        "undrain?broker=2",
                        "drain?broker=1",
                        "demote?broker=1",
                        "demote?broker=2",
                        "balance"),
                offeredActions());
        status.setPaused(true).setTask("balance").setDemoted(List.of(2));
        assertEquals(
                List.of(
                        "resume-balancer",
                        "undrain?broker=2",
                        "drain?broker=1",
                        "demote?broker=1",
                        "undemote?broker=2"),
                offeredActions());
    }

    @Test
    void shouldRenewThePlanWhenTheTaskHasChanged() {
        assertHas(Html.of(show("plan", "true")), "hx-get=\"/balance?task=none\"", "task-changed from:body");
        assertFalse(show("task", "none").headers().containsKey("HX-Trigger"));
        assertEquals("task-changed", show("task", "drain").headers().get("HX-Trigger"));
    }

    private List<String> offeredActions() {
        return Pattern.compile("(?<=\"/actions/)[^\"]+")
                .matcher(Html.of(show("plan", "true")))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    @Test
    void shouldAddTheObstaclesThatOnlyAPlanFinds() {
        // Given
        status.setWaiting(List.of("It is paused."));
        DescribeBalancerResponseData plan =
                new DescribeBalancerResponseData().setWaiting(List.of("It is paused.", "Broker 2 has restarted."));
        cluster.sendResponse(DescribeBalancerRequestData.class, request -> request.plan() ? plan : status);

        // Then
        assertHas(
                Html.visible(show("plan", "true")),
                "Waiting It is paused. Brokers",
                "Planned moves Waiting Broker 2 has restarted. The");
    }

    @Test
    void shouldAskTheBrokerThatRunsTheBalancer() {
        // Given
        status.setErrorCode(Errors.NOT_CONTROLLER.code()).setBalancerId(2);
        cluster.silent.add(2);

        // Then
        assertHas(Html.visible(show()), "broker 2 does not answer");
    }

    @Test
    void shouldSayThatItIsOffOrNotElected() {
        status.setMode("off");
        assertHas(Html.visible(show()), "The balancer is off.");
        assertFalse(Html.visible(show("plan", "true")).contains("Planned moves"));

        status.setErrorCode(Errors.NOT_CONTROLLER.code()).setBalancerId(-1);
        assertHas(Html.visible(show()), "No broker runs the balancer");
    }

    @Test
    void shouldWaitForAtMostTwoPlansAtOnce() {
        // Given: another page is opened during each plan.
        List<String> pages = new ArrayList<>();
        cluster.sendResponse(DescribeBalancerRequestData.class, request -> {
            if (request.plan()) {
                pages.add(Html.visible(show("plan", "true")));
            }
            return status;
        });

        // When
        show("plan", "true");

        // Then
        assertEquals(2, pages.size());
        assertHas(pages.get(0), "Two other pages are waiting for a plan.");
        assertHas(Html.visible(show("plan", "true")), "Planned moves");
    }

    private Response show(String... parameters) {
        return new BalancePage(
                        balancer,
                        cluster.metadata::image,
                        () -> new Commands("b:9092", false),
                        actions,
                        1,
                        new Templates())
                .show(Html.request(parameters), FakeUser.without("alice", Set.of("DESCRIBE TOPIC secret")));
    }

    private static void assertHas(String text, String... parts) {
        for (String part : parts) {
            assertTrue(text.contains(part), part + " is not in: " + text);
        }
    }

    private static BalancerMove move(String topic) {
        return new BalancerMove()
                .setTopic(topic)
                .setFrom(List.of(1))
                .setTo(List.of(2))
                .setLogDirs(List.of("/b"))
                .setReason("broker 1 is drained")
                .setBytes(4_000)
                .setExpectedMs(3_000);
    }

    private static BalancerBroker broker(int id, String state, long now, long after, BalancerLogDir... directories) {
        return new BalancerBroker()
                .setBrokerId(id)
                .setState(state)
                .setNow(new BalancerLoad().setBytes(now))
                .setAfter(new BalancerLoad().setBytes(after))
                .setLogDirs(Arrays.asList(directories));
    }

    private static BalancerLogDir directory(String path, long now, long after) {
        return new BalancerLogDir()
                .setPath(path)
                .setTotalBytes(1_000)
                .setUsableBytes(150)
                .setBytes(now)
                .setBytesAfter(after);
    }
}
