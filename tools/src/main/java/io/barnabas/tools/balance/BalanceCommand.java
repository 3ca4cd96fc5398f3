package io.barnabas.tools.balance;

import static io.barnabas.common.Quantities.count;

import io.barnabas.cli.StandardStream;
import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.CallOptions;
import io.barnabas.clients.admin.TopicPartitionReplica;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerHandover;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerMove;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.admin.AdminTool;
import io.barnabas.tools.reassign.ReassignmentFile;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kafka-balance.sh}: shows and controls the balancer. Every failure gives the exit code 1. */
@UsesCluster(
        changedBy = {
            "--execute",
            "--pause",
            "--resume",
            "--drain",
            "--undrain",
            "--demote",
            "--undemote",
            "--mode",
            "--throttle"
        })
@Command(
        name = "kafka-balance.sh",
        description =
                "Spreads data and leaders evenly over brokers and log directories, empties a broker, or takes its leadership for maintenance.",
        footer = {
            "# See what would move, and why",
            "kafka-balance.sh --bootstrap-server localhost:9092 --plan",
            "# Balance the cluster at 50 MB/s per broker",
            "kafka-balance.sh --bootstrap-server localhost:9092 --execute --throttle 50000000",
            "# See the running moves, and why the balancer waits",
            "kafka-balance.sh --bootstrap-server localhost:9092 --status"
        })
public final class BalanceCommand extends AdminTool {
    private static final String CLIENT_ID = "kafka-balance";

    /** The most moves that a broker lists in a response. */
    private static final int MAX_MOVES = 100_000;

    @Mixin
    final BalanceOptions options = new BalanceOptions();

    private final BalanceReport report;
    private final ProgressDisplay display;

    BalanceCommand(PrintStream out, PrintStream err, ProgressDisplay display) {
        super(Syntax.STANDARD, out, err);
        this.report = new BalanceReport(out);
        this.display = display;
    }

    public static void main(String[] args) {
        ProgressDisplay display =
                new ProgressDisplay(System.out, StandardStream.OUT.isTerminal(), ProgressDisplay.POLL_MS);
        exit(new BalanceCommand(System.out, System.err, display), args);
    }

    @Override
    public Integer call() throws IOException, ExecutionException, InterruptedException {
        options.check(given());
        try (Admin admin = connect(options.bootstrapServer, options.commandConfig, CLIENT_ID)) {
            if (options.status) {
                DescribeBalancerResponseData state = admin.privateCalls()
                        .describeBalancer(0, CallOptions.DEFAULT)
                        .get();
                report.status(state);
                return BalanceReport.isHeldUp(state) ? PROBLEMS : SUCCESS;
            } else if (options.plan) {
                plan(admin);
            } else if (options.demote >= 0 || options.undemote >= 0) {
                return handOver(admin, Math.max(options.demote, options.undemote), options.demote >= 0);
            } else {
                confirm(admin.privateCalls()
                        .alterBalancer(options.change())
                        .get()
                        .overrides());
                if (options.execute || options.drain >= 0) {
                    return follow(admin);
                }
            }
        }
        return SUCCESS;
    }

    private void plan(Admin admin) throws ExecutionException, InterruptedException {
        DescribeBalancerResponseData plan =
                measure(admin, options.planFile == null ? BalanceReport.SHOWN_MOVES : MAX_MOVES);
        report.plan(plan);
        if (options.planFile != null) {
            write(plan.planned());
            out.println("Wrote " + count(plan.planned().size(), "move") + " to " + options.planFile + ".");
            if (plan.planned().size() < plan.plannedMoves()) {
                out.println("The other "
                        + count(plan.plannedMoves() - plan.planned().size())
                        + " do not fit into a response. Plan again when these have ended.");
            }
        } else if (plan.planned().size() < plan.plannedMoves()) {
            hint("--reassignment-json-file FILE writes all moves.");
        }
    }

    private static DescribeBalancerResponseData measure(Admin admin, int maxMoves)
            throws ExecutionException, InterruptedException {
        DescribeBalancerResponseData plan = admin.privateCalls()
                .describeBalancer(maxMoves, CallOptions.DEFAULT)
                .get();
        if (plan.mode().equals("off")) {
            throw new TerseException(
                    "The balancer is switched off, so it plans and moves nothing.",
                    "--mode suggest lets it plan again.");
        }
        return plan;
    }

    private void write(List<BalancerMove> moves) {
        Map<TopicPartition, List<Integer>> assignment = new HashMap<>();
        Map<TopicPartitionReplica, String> folders = new HashMap<>();
        for (BalancerMove move : moves) {
            assignment.put(new TopicPartition(move.topic(), move.partition()), move.to());
            for (int i = 0; i < move.logDirs().size(); i++) {
                if (!move.logDirs().get(i).isEmpty()) {
                    folders.put(
                            new TopicPartitionReplica(
                                    move.topic(), move.partition(), move.to().get(i)),
                            move.logDirs().get(i));
                }
            }
        }
        try {
            Files.writeString(Path.of(options.planFile), ReassignmentFile.format(assignment, folders) + "\n");
        } catch (IOException e) {
            throw new TerseException("Could not write the plan: " + e);
        }
    }

    private void confirm(List<String> overrides) {
        if (options.throttle >= 0) {
            out.println("The throttle is " + BalanceReport.throttle(options.throttle, overrides) + ".");
        }
        if (options.mode != null) {
            out.println("The mode is " + BalanceReport.mode(options.mode) + ".");
        } else if (options.pause) {
            out.println("The balancer is paused. Its running moves finish, and no new one starts until --resume.");
        } else if (options.resume) {
            out.println("The balancer may start moves again.");
        } else if (options.undrain >= 0) {
            out.println("Broker " + options.undrain + " may get replicas again.");
        }
        if (!options.pause) {
            report.overrides(overrides);
        }
    }

    private int follow(Admin admin) throws ExecutionException, InterruptedException {
        out.println((options.execute ? "Balancing the cluster. " : "Draining broker " + options.drain + ". ")
                + (options.noWait ? "--status shows the progress." : "Ctrl-C ends only this display, not the moves."));
        if (options.noWait) {
            return SUCCESS;
        }
        List<String> notes = display.follow(admin).notes();
        report.sentences("Notes", notes);
        // A task also ends when the balancer gives up, or when an operator changes the mode. So check the result.
        DescribeBalancerResponseData plan = measure(admin, 1);
        if (!options.execute) {
            checkEmpty(admin, plan, options.drain);
        } else if (plan.plannedMoves() > 0) {
            out.println(
                    "The balancer has stopped. A new plan has " + count(plan.plannedMoves(), "move") + ": see --plan.");
            return PROBLEMS;
        } else if (plan.brokers().stream().anyMatch(broker -> broker.state().equals("restarting"))) {
            out.println("The balancer has made all moves that it can for now."
                    + " Run --execute again when --plan shows no broker as restarting.");
        } else {
            out.println(notes.isEmpty() ? "The cluster is balanced." : "The balancer has made all moves that it can.");
        }
        return SUCCESS;
    }

    private int handOver(Admin admin, int broker, boolean demotes) throws ExecutionException, InterruptedException {
        boolean wasDemoted = admin.privateCalls()
                .describeBalancer(0, CallOptions.DEFAULT)
                .get()
                .demoted()
                .contains(broker);
        admin.privateCalls().alterBalancer(options.change()).get();
        out.println("Broker " + broker
                + (demotes
                        ? " is demoted until --undemote " + broker + "."
                        : wasDemoted ? " is no longer demoted." : " was not demoted."));
        if (options.noWait) {
            return SUCCESS;
        }
        DescribeBalancerResponseData state = display.followHandover(admin, broker);
        if (state.demoted().contains(broker) != demotes) {
            throw new TerseException(
                    "Broker " + broker + " was " + (demotes ? "undemoted" : "demoted again") + " in the meantime.");
        }
        BalancerHandover handover = BalanceReport.handoverOf(broker, state);
        if (!demotes && admin.describeCluster().get().nodes().stream().noneMatch(node -> node.id() == broker)) {
            out.println("It is not running. After its start, it may lead like any other broker.");
        } else if (handover.blocked() > 0) {
            report.handover(handover, demotes);
            return PROBLEMS;
        } else if (demotes) {
            out.println("It leads no partitions.");
        } else if (wasDemoted) {
            out.println("It has its leadership back.");
        }
        return SUCCESS;
    }

    /**
     * Fails if the drained broker still has replicas. It does not use the metadata, which omits the topics that this client may not
     * describe.
     */
    private void checkEmpty(Admin admin, DescribeBalancerResponseData plan, int broker)
            throws ExecutionException, InterruptedException {
        if (!plan.drained().contains(broker)) {
            throw new TerseException("Broker " + broker + " was undrained in the meantime.");
        }
        long staying = plan.brokers().stream()
                .filter(each -> each.brokerId() == broker)
                .mapToLong(each -> each.now().replicas())
                .sum();
        // A plan counts running moves as finished.
        long leaving = admin.listPartitionReassignments(null).get().values().stream()
                .filter(move -> move.removingReplicas().contains(broker))
                .count();
        if (staying + leaving > 0) {
            throw new TerseException(
                    "Broker " + broker + " still has " + count(staying + leaving, "replica")
                            + ". Do not remove it yet.",
                    "--plan shows what can still move, and --drain " + broker + " tries again.");
        }
        out.println("Broker " + broker + " has no replicas left. It can be stopped now.");
    }

    @Override
    protected int failed(Exception failure) {
        if (unwrap(failure) instanceof ApiException api && api.error() == Errors.CLUSTER_AUTHORIZATION_FAILED) {
            err.println("Changes need the permission Alter on the cluster. The plan and the status need Describe.");
            return FAILURE;
        }
        return failedPlainly("The balancer", failure);
    }
}
