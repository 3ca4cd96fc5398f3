package io.barnabas.tools.restart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.clients.admin.Admin;
import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.RollingRestartLease;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RollingRestartCommandTest {
    private static final String WHOLE_ROLL =
            "demote 2, restart 2, undemote 2, demote 3, restart 3, undemote 3, demote 1, restart 1, undemote 1";

    private final FakePorts cluster = new FakePorts();

    private String run(int exitCode, String text, String arguments) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        return run(exitCode, text, arguments, bytes, bytes);
    }

    /** Returns standard output, and expects the text on standard error. */
    private String json(int exitCode, String text, String arguments) {
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        run(exitCode, text, "--json " + arguments, json, new ByteArrayOutputStream());
        return json.toString(StandardCharsets.UTF_8).strip();
    }

    private String run(
            int exitCode, String text, String arguments, ByteArrayOutputStream out, ByteArrayOutputStream err) {
        RollingRestartCommand command =
                new RollingRestartCommand(
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8)) {
                    @Override
                    RollingRestartPorts ports(Admin admin) {
                        return cluster;
                    }
                };
        int actual = command.run(("--bootstrap-server 127.0.0.1:1 --command {id} " + arguments)
                .strip()
                .split(" "));
        String output = err.toString(StandardCharsets.UTF_8);
        assertEquals(exitCode, actual, output);
        assertTrue(output.contains(text), output);
        return output;
    }

    private void assertEvents(String events) {
        assertEquals(events, String.join(", ", cluster.events));
    }

    private void assertRestarts(Integer... ids) {
        assertEquals(
                List.of(ids),
                cluster.events.stream()
                        .filter(event -> event.startsWith("restart "))
                        .map(event -> Integer.valueOf(event.substring("restart ".length())))
                        .toList());
    }

    @Test
    void shouldChangeNothingWithoutExecute() {
        run(0, "1 (controller): 1", "");

        assertEvents("");
        assertEquals(RollingRestartLease.NONE, cluster.lease);
    }

    @Test
    void shouldRestartTheControllerLastAndLetEachBrokerCatchUp() {
        run(0, "has finished. Restarted brokers: 2, 3, 1.", "--execute");

        assertEvents(WHOLE_ROLL);
        run(0, "No rolling restart", "--status");
    }

    @Test
    void shouldWarnOfRunningMovesAndGoOn() {
        assertFalse(run(0, "Nothing was changed", "").contains("Warning"));
        cluster.moves = Set.of(new TopicPartition("t", 1), new TopicPartition("t", 0));

        run(0, "Warning: a reassignment is moving 2 partitions, for example t-0.", "");
        run(0, "Warning: a reassignment is moving", "--execute");

        assertEvents(WHOLE_ROLL);
    }

    @Test
    void shouldGoOnIfTheMovesCannotBeListed() {
        cluster.moves = null;

        run(0, "could not check for running reassignments", "--execute");

        assertEvents(WHOLE_ROLL);
    }

    @Test
    void shouldPrintARefusedPlanAsJsonAndSayHowToAddReplicas() {
        cluster.neverSafe.add(1);

        assertEquals(
                """
                {"state":"REFUSED","done":[],"remaining":[2,1],"demoted":false,"brokers":[{"brokerId":2,\
                "controller":false,"command":"2","mayStop":"YES","affectedPartitions":0,"problems":[]},\
                {"brokerId":1,"controller":true,"command":"1","mayStop":"NEVER","affectedPartitions":1,\
                "problems":[{"topic":"t","partition":0,"message":"Would go offline"}]}]}""",
                json(1, "kafka-balance.sh --replication-factor N --topic NAME", "--brokers 1,2"));
    }

    @Test
    void shouldPrintThePlanTheProgressAndTheEndAsJson() {
        assertEquals(
                """
                {"state":"PLANNED","done":[],"remaining":[2],"demoted":false,"brokers":[{"brokerId":2,\
                "controller":false,"command":"2","mayStop":"YES","affectedPartitions":0,"problems":[]}],\
                "movingPartitions":0}""",
                json(0, "Nothing was changed", "--brokers 2"));
        cluster.command = id -> cluster.restart(id).thenApply(code -> id == 3 ? 5 : 0);
        assertTrue(json(1, "exit code 5", "--execute").startsWith("{\"state\":\"INTERRUPTED\",\"done\":[2],"));
        assertEquals(
                """
                {"state":"INTERRUPTED","done":[2],"remaining":[3,1],"demoted":true,"step":"RESTARTING",\
                "user":"alice"}""",
                json(2, "", "--status"));
        cluster.command = cluster::restart;
        assertTrue(json(0, "Running: 1", "--resume")
                .startsWith("{\"state\":\"FINISHED\",\"done\":[2,3,1],\"remaining\":[],"));
    }

    @Test
    void shouldFollowTheController() {
        cluster.afterCheck = () -> cluster.controller = 3;

        run(0, "2, 1, 3.", "--execute");
    }

    @Test
    void shouldGoOnWhenResponsesAreLost() {
        cluster.losesResponses = true;

        run(0, "has finished", "--execute");

        assertEvents(WHOLE_ROLL);
    }

    @Test
    void shouldRefuseARollingRestartThatWouldGetStuckBeforeItBegins() {
        cluster.neverSafe.add(1);
        cluster.hosts.put(3, "b");

        run(1, "Broker 1 cannot be stopped without an outage", "--execute");
        run(1, "Brokers 2 and 3 would get the same command", "--execute --command {host}");
        run(1, "Broker 7 is not running", "--execute --brokers 2,7");
        cluster.hosts.put(2, "b;reboot");
        run(1, "not safe in a command", "--execute --command {host}");

        assertEvents("");
        run(0, "has finished", "--execute --accept-never-safe");
    }

    @Test
    void shouldCheckAgainAfterTheDemotion() {
        cluster.afterCheck = () -> cluster.needed.add(2);

        run(1, "Gave up after 30 min (--timeout): broker 2 is needed now", "--execute");

        assertEvents("demote 2");
        run(1, "--resume continues it", "--execute");
        run(0, "was aborted", "--abort");
        assertEvents("demote 2, undemote 2");
    }

    @Test
    void shouldStopAfterAFailedCommandAndRepeatItWhenResumed() {
        cluster.command = id -> cluster.restart(id).thenApply(code -> id == 3 ? 5 : 0);
        run(1, "of broker 3 has failed with the exit code 5", "--execute");
        run(2, "interrupted at broker 3. Done: 2. Remaining: 3, 1.", "--status");

        cluster.command = cluster::restart;
        run(0, "has finished", "--resume");

        assertRestarts(2, 3, 3, 1);
        assertEquals(Set.of(), cluster.demoted);
    }

    @Test
    void shouldReportAFailedCommandAtOnceWhileTheLeaseCannotBeRenewed() {
        cluster.command = id -> {
            cluster.isDown = true;
            cluster.nowMs += RollingRestartLease.LEASE_MS;
            return CompletableFuture.completedFuture(5);
        };

        run(1, "has failed with the exit code 5", "--execute");

        assertEquals(RollingRestartLease.LEASE_MS, cluster.nowMs);
    }

    @Test
    void shouldNotBelieveACommandThatRestartsNothing() {
        cluster.command = id -> CompletableFuture.completedFuture(0);
        run(1, "has succeeded, but broker 2 has not stopped", "--execute");

        cluster.command = cluster::restart;
        run(0, "has finished", "--resume");

        assertRestarts(2, 2, 3, 1);
    }

    @Test
    void shouldStopWhenTheWrongBrokerRestarts() {
        cluster.command = id -> cluster.restart(3);

        run(1, "Broker 3 has stopped or restarted during the turn of broker 2", "--execute");

        assertRestarts(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldStopWhenARestartedBrokerDiesAndGoOnWhenResumed(boolean returns) {
        cluster.accidents.put(FakePorts.CATCH_UP_MS * 3 / 2, () -> die(2, returns));

        run(1, "Broker 2 has stopped or lost its registration after its restart", "--execute");
        assertRestarts(2, 3);

        run(0, returns ? "has finished" : "Going on, although broker 2 has stopped after its restart", "--resume");
        assertEvents(WHOLE_ROLL);
    }

    @Test
    void shouldCheckTheRestartedBrokersRightBeforeTheCommandAlsoWhenResumed() {
        cluster.needed.add(3);
        run(1, "broker 3 is needed now", "--execute");
        cluster.needed.clear();
        cluster.afterCheck = () -> die(2, true);

        run(1, "Broker 2 has stopped or lost its registration", "--resume");

        assertRestarts(2);
    }

    @ParameterizedTest
    @CsvSource({"2, 65000, 1", "1, 205000, 3"})
    void shouldNoticeADeathDuringThePauseAlsoOfTheLastBroker(int id, long atMs, int restarts) {
        cluster.accidents.put(atMs, () -> die(id, false));

        run(1, "has stopped at broker " + id + ". --resume", "--execute --pause 60");

        assertRestarts(List.of(2, 3, 1).subList(0, restarts).toArray(Integer[]::new));
        assertEquals(Set.of(), cluster.demoted);
    }

    @Test
    void shouldFinishAfterThePausesIfAllBrokersKeepRunning() {
        run(1, "--pause must be between 0 and --timeout", "--execute --pause 61 --timeout 60");
        run(0, "has finished", "--execute --pause 60 --timeout 60");

        assertEvents(WHOLE_ROLL);
        assertEquals(3, cluster.nowMs / (FakePorts.CATCH_UP_MS + 60_000));
    }

    private void die(int id, boolean returns) {
        cluster.epochs.compute(id, (same, epoch) -> returns ? epoch + 100 : null);
    }

    @Test
    void shouldKeepTheLeaseWhileACommandHangsAndThenTerminateIt() {
        cluster.command = id -> new CompletableFuture<>() {
            @Override
            public boolean isDone() {
                assertEquals(
                        RollingRestartLease.Status.RUNNING,
                        cluster.describe(List.of()).leaseStatus());
                return super.isDone();
            }
        };

        run(1, "has not ended within 5 min", "--execute --timeout 300");

        assertEvents("demote 2, restart 2, terminate");
    }

    @Test
    void shouldResumeAfterCtrlCAndKeepTheOperatorsDemotion() {
        cluster.demoted.add(2);
        cluster.interruptMs = FakePorts.CATCH_UP_MS / 2;
        run(1, "stopped at broker 2.", "--execute");
        cluster.interruptMs = FakePorts.CATCH_UP_MS * 3 / 2;
        run(1, "stopped at broker 3, which stays demoted.", "--resume");

        run(0, "has finished", "--resume");

        assertRestarts(2, 3, 1);
        assertEquals(Set.of(2), cluster.demoted);
    }

    @Test
    void shouldNotActOnAYesFromBeforeATakeover() {
        cluster.afterCheck = () -> cluster.afterCheck = () -> {
            run(1, "is running", "--resume --force");
            cluster.nowMs += RollingRestartLease.LEASE_MS;
            run(0, "has finished", "--resume");
        };

        run(1, "Another process has taken over", "--execute");

        assertEvents(WHOLE_ROLL);
    }

    @Test
    void shouldTakeOverFromAPausedCommandOnlyByForce() {
        cluster.command = id -> {
            cluster.nowMs += 100 * RollingRestartLease.LEASE_MS;
            for (String action : List.of("--execute", "--resume", "--abort")) {
                run(1, "its command may still restart broker 2", action);
            }
            run(0, "was aborted", "--abort --force");
            return cluster.restart(id);
        };

        run(1, "Another process has taken over", "--execute");

        assertRestarts(2);
    }
}
