package io.barnabas.console.action;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.message.AlterBalancerRequestData;
import io.barnabas.common.message.AlterBalancerResponseData;
import io.barnabas.common.message.DescribeBalancerRequestData;
import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerBlockedPartition;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerBroker;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerHandover;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerLoad;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerMove;
import io.barnabas.common.protocol.Errors;
import io.barnabas.console.access.FakeUser;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.BalancerClient;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.page.Html;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Response;
import io.barnabas.server.handler.Auditor;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class BalancerActionsTest {
    private static final Pattern TOKEN = Pattern.compile("name=\"token\" value=\"([^\"]+)\"");

    private final FakeCluster cluster = new FakeCluster(1, 2);
    private final Set<String> denied = new HashSet<>();
    private final User user = FakeUser.without("alice", denied);
    private final ActionPages pages = new ActionPages(Time.SYSTEM, 1, new Templates(), Auditor.NONE);
    private final DescribeBalancerResponseData state = new DescribeBalancerResponseData()
            .setMode("suggest")
            .setTask("none")
            .setThrottle(20_000_000)
            .setDrained(List.of(2))
            .setPlanned(List.of(move("orders", 3)))
            .setPlannedMoves(1)
            .setPlannedBytes(4_000)
            .setPlannedMs(3_000);
    private final AlterBalancerResponseData result = new AlterBalancerResponseData();
    private final List<DescribeBalancerRequestData> requests = new ArrayList<>();
    private final List<AlterBalancerRequestData> changes = new ArrayList<>();

    @BeforeEach
    void respond() {
        cluster.sendResponse(DescribeBalancerRequestData.class, request -> {
            requests.add(request);
            return state;
        });
        cluster.sendResponse(AlterBalancerRequestData.class, request -> {
            changes.add(request);
            return result;
        });
    }

    @Test
    void shouldSendTheRequestsOfTheCommandOnlyAfterTheConfirmation() {
        for (String action : List.of("balance", "pause-balancer", "resume-balancer", "drain", "undrain")) {
            state.setPaused(action.equals("resume-balancer"));
            int before = changes.size();
            String token = token(action);
            assertEquals(before, changes.size());
            assertHas(confirm(token), "Done.");
        }

        assertEquals(
                List.of(
                                new AlterBalancerRequestData().setExecute(true),
                                new AlterBalancerRequestData().setPause(true),
                                new AlterBalancerRequestData().setResume(true),
                                new AlterBalancerRequestData().setDrain(2),
                                new AlterBalancerRequestData().setUndrain(2))
                        .toString(),
                changes.toString());
        assertEquals(
                List.of(
                                dryRun().setExecute(true),
                                dryRun().setResume(true),
                                dryRun().setDrain(2),
                                dryRun().setUndrain(2))
                        .toString(),
                requests.stream()
                        .filter(DescribeBalancerRequestData::plan)
                        .toList()
                        .toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"balance", "pause-balancer", "resume-balancer", "drain", "undrain"})
    void shouldNeedAlterOnTheClusterForThePreviewAndTheChange(String action) {
        // Given
        state.setPaused(action.equals("resume-balancer"));
        String token = token(action);
        requests.clear();

        // When
        denied.add("ALTER CLUSTER kafka-cluster");

        // Then
        assertHas(preview(action), "has no permission");
        assertHas(confirm(token), "has no permission");
        assertEquals(List.of(), requests);
        assertEquals(List.of(), changes);
    }

    @Test
    void shouldShowTheMovesAndTheRateThatApplies() {
        // Given
        denied.add("DESCRIBE TOPIC secret");
        state.setPlanned(List.of(move("secret", 3), move("orders", 3), move("clicks", 1)))
                .setPlannedMoves(500)
                .setPlannedRate(2_000)
                .setOverrides(List.of("Another rate is set."))
                .setWaiting(List.of("It is paused."))
                .setNotes(List.of("A volume stays full."));

        // Then
        assertHas(
                preview("balance"),
                "500 moves with 4 kB to copy, in about 3 s. The broker that takes longest copies at 2 kB/s.",
                "It is paused. A volume stays full. Another rate is set.",
                "Not shown: 498 moves.",
                "orders-0 1 3 4 kB a test wants it clicks-0 1 1 (/b on broker 1) 4 kB");
        assertFalse(Html.of(preview("balance")).contains("secret"));
    }

    @Test
    void shouldSayWhatADrainLeavesAndCancels() {
        state.setRunning(List.of(move("orders", 2), move("clicks", 3)))
                .setBrokers(List.of(new BalancerBroker().setBrokerId(2).setAfter(new BalancerLoad().setReplicas(4))));

        assertHas(preview("drain"), "leaves 4 replicas on broker 2", "cancels 1 running move to this broker");
    }

    @Test
    void shouldSayWhatGoesOnDuringAPause() {
        state.setRunning(List.of(move("orders", 2).setCopiedBytes(1_000))).setRemainingMoves(8);

        assertHas(
                preview("pause-balancer"),
                "holds back 7 planned moves. It still finishes 1 running move, with 3 kB left to copy.");
    }

    @Test
    void shouldRefuseWhatWouldChangeNothingOrIsImpossible() {
        state.setPlannedMoves(0).setDrained(List.of()).setNotes(List.of("A volume stays full."));
        assertHas(preview("balance"), "not possible The balancer plans no moves. A volume stays full.");
        assertHas(preview("undrain"), "not possible Broker 2 is not drained.");
        assertHas(preview("resume-balancer"), "not possible The balancer is not paused.");
        state.setPaused(true);
        assertHas(preview("pause-balancer"), "not possible The balancer is paused already.");
        state.setErrorCode(Errors.INVALID_REQUEST.code()).setErrorMessage("No broker would be left.");
        assertHas(preview("drain"), "not possible No broker would be left.");
    }

    static Stream<Consumer<DescribeBalancerResponseData>> otherChanges() {
        return Stream.of(
                state -> state.setMode("on"),
                state -> state.setTask("balance"),
                state -> state.setPaused(true),
                state -> state.setDrained(List.of(1, 2)),
                state -> state.setThrottle(1_000),
                state -> state.setOverrides(List.of("Another rate is set.")));
    }

    @ParameterizedTest
    @MethodSource("otherChanges")
    void shouldConfirmOnlyAPauseAfterAnotherChange(Consumer<DescribeBalancerResponseData> change) {
        // Given
        String drain = token("drain");
        String pause = token("pause-balancer");

        // When
        change.accept(state);

        // Then
        assertHas(confirm(drain), "no longer that of the preview");
        assertEquals(List.of(), changes);
        assertHas(confirm(pause), "Done.");
    }

    @Test
    void shouldReportAChangeThatIsRefusedOrGetsNoResponse() {
        result.setErrorCode(Errors.INVALID_REQUEST.code()).setErrorMessage("No broker would be left.");
        assertHas(confirm(token("drain")), "No broker would be left.");

        result.setErrorCode(Errors.NOT_CONTROLLER.code()).setBalancerId(2);
        cluster.silent.add(2);
        assertHas(confirm(token("drain")), "The balancer does not answer.");
    }

    @Test
    void shouldPreviewADemotionWithTheLeadersThatStayAndTheUserMaySee() {
        // Given
        denied.add("DESCRIBE TOPIC secret");
        state.setHandovers(List.of(new BalancerHandover()
                .setBrokerId(2)
                .setPending(5)
                .setBlocked(2)
                .setFirstBlocked(List.of(
                        new BalancerBlockedPartition().setTopic("single").setReason("it has no other replica"),
                        new BalancerBlockedPartition().setTopic("secret").setReason("it has no other replica")))));

        // Then
        assertHas(
                preview("demote"),
                "hands over the leadership of 5 partitions",
                "keeps leading 2 partitions",
                "single-0 it has no other replica");
        assertFalse(Html.of(preview("demote")).contains("secret"));
        assertHas(preview("undemote"), "Broker 2 is not demoted.");
        assertEquals(List.of(), changes);

        // When
        assertHas(confirm(token("demote")), "Done.");
        state.setDemoted(List.of(2));
        assertHas(confirm(token("undemote")), "Done.");

        // Then
        assertEquals(
                List.of(new AlterBalancerRequestData().setDemote(2), new AlterBalancerRequestData().setUndemote(2))
                        .toString(),
                changes.toString());
    }

    private Response preview(String action) {
        return pages.balancerPreviews(new BalancerClient(cluster, 1))
                .get("/actions/" + action)
                .show(Html.request("broker", "2"), user);
    }

    private String token(String action) {
        String html = Html.of(preview(action));
        Matcher token = TOKEN.matcher(html);
        assertTrue(token.find(), html);
        return token.group(1);
    }

    private Response confirm(String token) {
        return pages.confirm(Html.request("token", token), user);
    }

    private static void assertHas(Response page, String... parts) {
        String text = Html.visible(page);
        for (String part : parts) {
            assertTrue(text.contains(part), part + " is not in: " + text);
        }
    }

    private static DescribeBalancerRequestData dryRun() {
        return new DescribeBalancerRequestData().setPlan(true).setMaxMoves(100).setDryRun(true);
    }

    private static BalancerMove move(String topic, int to) {
        return new BalancerMove()
                .setTopic(topic)
                .setFrom(List.of(1))
                .setTo(List.of(to))
                .setLogDirs(List.of("/b"))
                .setReason("a test wants it")
                .setBytes(4_000);
    }
}
