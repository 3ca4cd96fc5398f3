package io.barnabas.tools.restart;

import static io.barnabas.common.Quantities.count;

import io.barnabas.cli.Heading;
import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsageException;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.admin.Admin;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DescribeRestartsResponseData.RegisteredBroker;
import io.barnabas.common.message.DescribeRestartsResponseData.StopCheck;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.diagnosis.RestartReport;
import io.barnabas.metadata.RollingRestartLease;
import io.barnabas.tools.JsonOption;
import io.barnabas.tools.SharedHelp;
import io.barnabas.tools.StepwiseResult;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.admin.AdminTool;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kafka-rolling-restart.sh}: plans, runs, resumes and aborts a {@link RollingRestart}. Every failure gives the exit code 1. */
@UsesCluster(changedBy = {"--execute", "--resume", "--abort"})
@Command(
        name = "kafka-rolling-restart.sh",
        description =
                "Restarts the brokers one at a time with your command, the controller last. It waits until a broker"
                        + " may be stopped, and afterwards until it has caught up. Without an action it prints the plan.",
        footer = {
            "# Print the plan, and accept the outage of topics with one replica. --execute carries it out",
            "kafka-rolling-restart.sh --bootstrap-server localhost:9092 --accept-never-safe"
                    + " --command 'ssh {host} sudo systemctl restart barnabas-broker'",
            "# See whether a rolling restart runs, or was interrupted",
            "kafka-rolling-restart.sh --bootstrap-server localhost:9092 --status"
        })
public class RollingRestartCommand extends AdminTool {
    private static final long CLEAN_UP_S = 30;

    @Heading("Actions (choose one)")
    @Option(names = "--execute", description = "Restart the brokers.")
    boolean execute;

    @Option(
            names = "--resume",
            description = "Continue an interrupted rolling restart. It needs --command again, and --accept-never-safe"
                    + " and --pause if you gave them.")
    boolean resume;

    @Option(names = "--abort", description = "End an interrupted rolling restart, and undo its demotion.")
    boolean abort;

    @Option(names = "--status", description = "Print the progress. The exit code is 2 while brokers remain.")
    boolean status;

    @Heading("Connection")
    @Option(names = "--bootstrap-server", paramLabel = "HOST:PORT", description = SharedHelp.BOOTSTRAP_SERVER)
    String bootstrapServer;

    @Option(names = "--command-config", paramLabel = "FILE", description = SharedHelp.CLIENT_SETTINGS)
    String commandConfig;

    @Heading("The restart")
    @Option(
            names = "--command",
            paramLabel = "COMMAND",
            description =
                    "The shell command that stops and starts a broker. {id} stands for the broker's id, and {host}"
                            + " for its advertised host.")
    String command;

    @Option(
            names = "--brokers",
            paramLabel = "ID",
            split = ",",
            description = "The brokers to restart, separated by commas. Default: all that are running.")
    List<Integer> brokers;

    @Option(names = "--accept-never-safe", description = SharedHelp.ACCEPT_NEVER_SAFE)
    boolean acceptNeverSafe;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "The limit of each wait, and of each run of the command. Default: ${DEFAULT-VALUE}.")
    int timeoutSeconds = 1800;

    @Option(
            names = "--pause",
            paramLabel = "SECONDS",
            description = "How long each broker must keep running after it has caught up, before the rolling restart"
                    + " goes on. Default: ${DEFAULT-VALUE}.")
    int pauseSeconds;

    @Option(
            names = "--force",
            description = "With --resume or --abort: confirm that a process has ended whose lease expired during its"
                    + " restart command.")
    boolean force;

    @Mixin
    final JsonOption json = new JsonOption();

    RollingRestartCommand(PrintStream out, PrintStream err) {
        super(Syntax.STANDARD, out, err);
    }

    public static void main(String[] args) {
        Thread main = Thread.currentThread();
        CompletableFuture<Void> ended = new CompletableFuture<>();
        // After Ctrl-C or SIGTERM, the JVM stays until the restart command has ended and the lease is released.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            main.interrupt();
            ended.completeOnTimeout(null, CLEAN_UP_S, TimeUnit.SECONDS).join();
        }));
        int exitCode;
        try {
            exitCode = new RollingRestartCommand(System.out, System.err).run(args);
        } finally {
            ended.complete(null);
        }
        System.exit(exitCode);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        checkOptions();
        try (Admin admin = connect(bootstrapServer, commandConfig, "kafka-rolling-restart");
                StepwiseResult result = new StepwiseResult(json, out, err, status)) {
            return call(ports(admin), result);
        }
    }

    /** Tests replace the cluster. */
    RollingRestartPorts ports(Admin admin) {
        return new SystemPorts(admin, json.isOn());
    }

    private void checkOptions() {
        given().require("bootstrap-server");
        given().exclude("execute", "resume", "abort", "status");
        given().exclude("resume", "abort", "status", "brokers");
        given().exclude("abort", "status", "brokers");
        if (!abort && !status) {
            given().require("command");
        }
        if (force && !resume && !abort) {
            throw new UsageException("--force needs --resume or --abort");
        }
        if (timeoutSeconds < 1) {
            throw new UsageException("--timeout must be at least 1");
        }
        if (pauseSeconds < 0 || pauseSeconds > timeoutSeconds) {
            throw new UsageException("--pause must be between 0 and --timeout");
        }
    }

    private int call(RollingRestartPorts ports, StepwiseResult result) throws InterruptedException {
        RestartReport report = ports.describe(List.of());
        if (status) {
            result.println(report.rollingRestartText());
            result.add(fields -> RestartJson.status(fields, report));
            return report.leaseStatus() == RollingRestartLease.Status.NONE ? SUCCESS : PROBLEMS;
        }
        Lease.throwIfHeld(report, force);
        boolean continues = resume || abort;
        if (continues && report.leaseStatus() == RollingRestartLease.Status.NONE) {
            throw new TerseException("There is no interrupted rolling restart.");
        } else if (!continues && report.leaseStatus() != RollingRestartLease.Status.NONE) {
            throw new TerseException(report.rollingRestartText(), "--resume continues it, and --abort ends it.");
        }
        RollingRestartLease state = continues ? report.lease() : RollingRestartLease.of("", List.of(), order(report));
        if (!abort) {
            plan(ports, state, result);
            warnOfMoves(ports, result);
        }
        if (!continues && !execute) {
            result.println("Nothing was changed. --execute restarts the brokers.");
            return SUCCESS;
        }
        return carryOut(ports, Lease.take(ports, report, state, force), result);
    }

    private List<Integer> order(RestartReport report) {
        List<Integer> ids = brokers != null
                ? brokers.stream().distinct().toList()
                : report.response().registered().stream()
                        .map(RegisteredBroker::brokerId)
                        .toList();
        for (int id : ids) {
            if (!report.isRegistered(id)) {
                throw new TerseException("Broker " + id + " is not running.");
            }
        }
        return RollingRestartLease.controllerLast(ids, report.response().controllerId());
    }

    /** Prints the commands. It refuses a rolling restart that would get stuck, before any broker is touched. */
    private void plan(RollingRestartPorts ports, RollingRestartLease state, StepwiseResult result)
            throws InterruptedException {
        List<Integer> ids = state.remaining();
        RestartReport report = ports.describe(ids);
        Map<Integer, String> hosts = ports.hosts();
        Function<Integer, String> lines =
                id -> hosts.containsKey(id) ? new RestartCommand(command).of(id, hosts.get(id)) : null;
        // Before the checks, so that a program sees the partitions that stand in the way.
        result.add(fields -> RestartJson.progress(fields, "REFUSED", state)
                .withEach("brokers", ids, id -> RestartJson.broker(report, id, lines.apply(id), acceptNeverSafe)));
        Map<String, Integer> byCommand = new HashMap<>();
        StringBuilder plan = new StringBuilder("The brokers are restarted in this order:");
        for (int id : ids) {
            RollingRestart.throwIfNever(report, id, acceptNeverSafe);
            String line = lines.apply(id);
            Integer same = line == null ? null : byCommand.put(line, id);
            if (same != null) {
                throw new TerseException(
                        "Brokers " + same + " and " + id + " would get the same command: " + line,
                        "use {id} or {host} in --command.");
            }
            plan.append(System.lineSeparator())
                    .append("  " + id + (id == report.response().controllerId() ? " (controller): " : ": "))
                    .append(line == null ? "not running" : line);
            StopCheck check = report.check(id).orElse(null);
            plan.append(check == null ? "" : RollingRestart.reasons(report, check));
        }
        result.println(plan);
        result.add(fields -> fields.with("state", "PLANNED"));
    }

    private void warnOfMoves(RollingRestartPorts ports, StepwiseResult result) throws InterruptedException {
        try {
            Set<TopicPartition> moves = ports.moves();
            result.add(fields -> fields.with("movingPartitions", moves.size()));
            if (!moves.isEmpty()) {
                err.println("Warning: a reassignment is moving " + count(moves.size(), "partition")
                        + (moves.size() == 1 ? ": " : ", for example ") + Collections.min(moves)
                        + ". If a topic is compacted, a restart can make its copy begin again, or bring deleted keys"
                        + " back. The restart does not wait, so let such moves end first."
                        + " kafka-reassign-partitions.sh --list shows them.");
            }
        } catch (ApiException e) {
            // Only the controller knows the moves, and the rolling restart may be meant to repair a controller that
            // hangs.
            err.println("Warning: could not check for running reassignments. " + e.getMessage());
            result.add(fields -> fields.with("movingPartitions", null));
        }
    }

    private int carryOut(RollingRestartPorts ports, Lease lease, StepwiseResult result) {
        RollingRestart restart =
                new RollingRestart(ports, lease, result.text(), TimeUnit.SECONDS.toMillis(timeoutSeconds));
        try {
            if (abort) {
                restart.abort();
            } else {
                restart.run(new RestartCommand(command), acceptNeverSafe, TimeUnit.SECONDS.toMillis(pauseSeconds));
            }
            result.add(fields -> RestartJson.progress(fields, abort ? "ABORTED" : "FINISHED", lease.state()));
            result.println("The rolling restart " + (abort ? "was aborted" : "has finished") + ". Restarted brokers: "
                    + RestartReport.ids(lease.state().done()) + ".");
            return SUCCESS;
        } catch (InterruptedException e) {
            err.println("Interrupted.");
        } catch (TerseException | ApiException e) {
            failed(e);
        }
        RollingRestartLease state = lease.state();
        result.add(fields -> RestartJson.progress(fields, "INTERRUPTED", state));
        if (lease.release()) {
            err.println("The rolling restart has stopped at broker " + state.current()
                    + (state.demoted() ? ", which stays demoted" : "")
                    + ". --resume continues it, and --abort ends it.");
        } else {
            err.println("This process could not release the lease. --status shows the state of the rolling restart.");
        }
        return FAILURE;
    }

    @Override
    protected int failed(Exception failure) {
        if (failure instanceof ApiException api && api.error() == Errors.CLUSTER_AUTHORIZATION_FAILED) {
            err.println(
                    "A rolling restart needs the permission Alter on the cluster. Its plan and status need Describe.");
            return FAILURE;
        }
        return failedPlainly("The cluster", failure);
    }
}
