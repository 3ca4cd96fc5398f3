package io.barnabas.tools.restart;

import static io.barnabas.common.Quantities.count;
import static io.barnabas.common.Quantities.duration;

import io.barnabas.common.message.DescribeBalancerResponseData.BalancerHandover;
import io.barnabas.common.message.DescribeRestartsResponseData.RegisteredBroker;
import io.barnabas.common.message.DescribeRestartsResponseData.StopCheck;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.diagnosis.RestartReport;
import io.barnabas.diagnosis.RestartReport.Verdict;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.RollingRestartLease;
import io.barnabas.metadata.RollingRestartLease.Step;
import io.barnabas.tools.TerseException;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Restarts the remaining brokers of a rolling restart. It stores each step before it acts, so that another process can resume at any point.
 * In doubt, that one restarts the current broker again.
 */
final class RollingRestart {
    /** The wait for leaders to move. A restart is safe without that, because a controlled shutdown moves them too. */
    private static final long HANDOVER_MS = 60_000;
    /** The time in which a broker must stop after a command that has not waited for it. */
    private static final long STOP_MS = 120_000;

    private static final int NAMES_SHOWN = 20;

    private final RollingRestartPorts ports;
    private final Lease lease;
    private final Waits waits;
    private final PrintStream out;
    /** The epochs with which the restarted brokers have caught up, by their ids. */
    private final Map<Integer, Long> restarted = new TreeMap<>();

    /** The registrations before the current broker's restart. */
    private RestartReport before;
    /** The current broker's restart command. */
    private String commandLine;

    RollingRestart(RollingRestartPorts ports, Lease lease, PrintStream out, long timeoutMs) {
        this.ports = ports;
        this.lease = lease;
        this.waits = new Waits(ports, lease, out, timeoutMs);
        this.out = out;
    }

    /**
     * Restarts the remaining brokers.
     *
     * @param pauseMs how long each broker must keep running after it has caught up
     * @throws TerseException if the rolling restart cannot go on. The restart command has ended then
     */
    void run(RestartCommand command, boolean acceptNeverSafe, long pauseMs) throws InterruptedException {
        acceptRestarted();
        while (lease.state().current() >= 0) {
            RollingRestartLease state = lease.state();
            int id = state.current();
            long startMs = ports.nowMs();
            out.println("Broker " + id + " (" + (state.done().size() + 1) + " of "
                    + (state.done().size() + state.remaining().size()) + ")");
            waits.retry(() -> before = ports.describe(List.of()));
            if (state.step() != Step.STARTING || before.epoch(id) == state.epoch()) {
                store(state.at(Step.WAITING, BrokerRegistration.NO_EPOCH));
                waits.until(() -> obstacle(id, acceptNeverSafe));
                demote(id);
                waits.until(() -> claim(id, command, acceptNeverSafe));
                runCommand(id);
                store(lease.state().at(Step.STARTING, lease.state().epoch()));
                awaitStop(id);
            }
            waits.until(() -> lag(id));
            undemote();
            // After the undemotion, because a broker may fail only as a leader.
            waits.atMost(pauseMs, () -> {
                describe(List.of());
                return "broker " + id + " must keep running for " + duration(pauseMs) + " (--pause).";
            });
            waits.retry(() -> before = describe(List.of()));
            store(lease.state().advanced(before.response().controllerId()));
            out.println("  It has restarted and caught up, after " + duration(ports.nowMs() - startMs) + ".");
        }
    }

    /**
     * Records the current epochs of the brokers that an earlier process has restarted. A stopped one is accepted, because the operator has
     * resumed.
     */
    private void acceptRestarted() throws InterruptedException {
        waits.retry(() -> before = ports.describe(List.of()));
        for (int id : lease.state().done()) {
            if (before.isRegistered(id)) {
                restarted.put(id, before.epoch(id));
            } else {
                out.println("Going on, although broker " + id + " has stopped after its restart.");
            }
        }
    }

    /** @throws TerseException if a restarted broker has not kept running. Its release or settings may do the same to all others */
    private RestartReport describe(List<Integer> checked) throws InterruptedException {
        RestartReport report = ports.describe(checked);
        restarted.forEach((id, epoch) -> {
            if (report.epoch(id) != epoch) {
                throw new TerseException(
                        "Broker " + id + " has stopped or lost its registration after its restart.",
                        "find the cause in its log before you resume. It may hit the other brokers too.");
            }
        });
        return report;
    }

    /** Ends the rolling restart without further restarts. */
    void abort() throws InterruptedException {
        undemote();
        store(RollingRestartLease.of(lease.state().holder(), lease.state().done(), List.of()));
    }

    private void store(RollingRestartLease next) throws InterruptedException {
        waits.retry(() -> lease.store(next));
    }

    /** Says why the broker may not be stopped now, or returns null. */
    private String obstacle(int id, boolean acceptNeverSafe) throws InterruptedException {
        before = describe(List.of(id));
        if (!before.isRegistered(id)) {
            // It may be starting, and the command could disturb that.
            return "broker " + id + " is not running. Start it.";
        }
        throwIfNever(before, id, acceptNeverSafe);
        StopCheck check = before.check(id).orElseThrow();
        return before.verdict(check, acceptNeverSafe) == Verdict.YES
                ? null
                : "broker " + id + " is needed now." + reasons(before, check);
    }

    /** @throws TerseException if waiting does not help */
    static void throwIfNever(RestartReport report, int id, boolean acceptNeverSafe) {
        StopCheck check = report.check(id).orElse(null);
        if (check != null && report.verdict(check, acceptNeverSafe) == Verdict.NEVER) {
            throw new TerseException(
                    "Broker " + id + " cannot be stopped without an outage." + reasons(report, check),
                    "add replicas with kafka-balance.sh --replication-factor N --topic NAME, or lower"
                            + " min.insync.replicas. --accept-never-safe accepts the outage.");
        }
    }

    static String reasons(RestartReport report, StopCheck check) {
        return report.reasons(check, topic -> true, NAMES_SHOWN).stream()
                .map(line -> System.lineSeparator() + "    " + line)
                .collect(Collectors.joining());
    }

    /** Checks the broker, and stores at once that it is restarted. If that fails, the check is repeated too. */
    private String claim(int id, RestartCommand command, boolean acceptNeverSafe) throws InterruptedException {
        String host = ports.hosts().get(id);
        String obstacle = obstacle(id, acceptNeverSafe);
        if (obstacle != null || host == null) {
            return obstacle != null ? obstacle : "the address of broker " + id + " is not known.";
        }
        commandLine = command.of(id, host);
        lease.store(lease.state().at(Step.RESTARTING, before.epoch(id)));
        return null;
    }

    private void demote(int id) throws InterruptedException {
        waits.retry(() -> {
            if (!lease.state().demoted() && !ports.balancer().demoted().contains(id)) {
                lease.store(lease.state().asDemoted());
            }
        });
        if (lease.state().demoted()) {
            out.println("  Demoting it.");
            setDemoted(id, true);
        } else {
            out.println("  It is demoted already, and stays so.");
        }
        String obstacle = waits.atMost(HANDOVER_MS, () -> {
            int pending = ports.balancer().handovers().stream()
                    .filter(handover -> handover.brokerId() == id)
                    .mapToInt(BalancerHandover::pending)
                    .sum();
            return pending == 0 ? null : "the leadership of " + count(pending, "partition") + " has not moved.";
        });
        if (obstacle != null) {
            out.println("  Going on, although " + obstacle);
        }
    }

    private void undemote() throws InterruptedException {
        if (lease.state().demoted()) {
            setDemoted(lease.state().current(), false);
            store(lease.state().asUndemoted());
        }
    }

    private void setDemoted(int id, boolean demoted) throws InterruptedException {
        waits.retry(() -> {
            try {
                ports.setDemoted(id, demoted);
            } catch (ApiException e) {
                if (e.error() != Errors.INVALID_REQUEST && e.error() != Errors.UNSUPPORTED_VERSION) {
                    throw e;
                }
                // Apache's brokers have no demotions, and a restart is safe without one.
                out.println((demoted
                                ? "  It could not be demoted. "
                                : "  Run kafka-balance.sh --undemote " + id + " later if it is still demoted. ")
                        + e.getMessage());
            }
        });
    }

    private void runCommand(int id) throws InterruptedException {
        out.println("  Running: " + commandLine);
        CompletableFuture<Integer> exit = ports.start(commandLine);
        try {
            waits.forExit(exit);
            if (!exit.isDone()) {
                throw new TerseException("The restart command of broker " + id + " has not ended within "
                        + duration(waits.timeoutMs()) + " (--timeout), and was terminated.");
            }
        } finally {
            ports.stopCommand();
        }
        if (exit.join() != 0) {
            throw new TerseException(
                    "The restart command of broker " + id + " has failed with the exit code " + exit.join() + ".");
        }
    }

    /** Waits until the broker's old registration has ended. A successful command does not prove that. */
    private void awaitStop(int id) throws InterruptedException {
        String unchanged = "broker " + id + " has not stopped.";
        String obstacle = waits.atMost(STOP_MS, () -> {
            RestartReport now = ports.describe(List.of());
            for (RegisteredBroker other : before.response().registered()) {
                if (other.brokerId() != id && now.epoch(other.brokerId()) != other.epoch()) {
                    throw new TerseException(
                            "Broker " + other.brokerId() + " has stopped or restarted during the turn of broker " + id
                                    + ".",
                            "check that the command restarts only the broker that it is given.");
                }
            }
            return now.epoch(id) == before.epoch(id) ? unchanged : null;
        });
        // Requests fail while the only Barnabas broker is down. The next wait covers that.
        if (unchanged.equals(obstacle)) {
            throw new TerseException(
                    "The restart command has succeeded, but " + unchanged,
                    "check that the command restarts the broker that it is given.");
        }
    }

    /** Returns what the restarted broker still lacks. If it has caught up, this records its epoch and returns null. */
    private String lag(int id) throws InterruptedException {
        RestartReport report = describe(List.of(id));
        if (!report.isRegistered(id) || report.epoch(id) == lease.state().epoch()) {
            return "broker " + id
                    + " has not registered again. It may be loading its logs. If it stays down, read its log and start it.";
        }
        StopCheck check = report.check(id).orElseThrow();
        if (check.problem() != null) {
            return "broker " + id + " " + check.problem() + ".";
        }
        if (check.lagging() > 0) {
            return "broker " + id + " has " + count(check.lagging(), "replica") + " offline or out of sync.";
        }
        restarted.put(id, report.epoch(id));
        return null;
    }
}
