package io.barnabas.tools.balance;

import static io.barnabas.common.Quantities.count;

import io.barnabas.cli.StandardStream;
import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.CallOptions;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.clients.admin.TopicPartitionReplica;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.AlterBalancerResponseData;
import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerHandover;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerMove;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.JsonOption;
import io.barnabas.tools.Report;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.admin.AdminTool;
import io.barnabas.tools.balance.Outcome.State;
import io.barnabas.tools.reassign.ReassignmentFile;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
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
                "Spreads data and leaders evenly over brokers and log directories, changes replication factors, empties a broker, or takes its leadership for maintenance.",
        footer = {
            "# See what would move, and why",
            "kafka-balance.sh --bootstrap-server localhost:9092 --plan",
            "# Balance the cluster at 50 MB/s per broker",
            "kafka-balance.sh --bootstrap-server localhost:9092 --execute --throttle 50000000",
            "# See the moves that change a topic's replication factor, here to 1. --execute makes them",
            "kafka-balance.sh --bootstrap-server localhost:9092 --replication-factor 1 --topic orders"
        })
public final class BalanceCommand extends AdminTool {
    private static final String CLIENT_ID = "kafka-balance";

    /** The most moves that a broker lists in a response. */
    private static final int MAX_MOVES = 100_000;

    @Mixin
    final BalanceOptions options = new BalanceOptions();

    @Mixin
    final JsonOption json = new JsonOption();

    private final Predicate<StandardStream> isTerminal;
    private final long pollMs;

    BalanceCommand(PrintStream out, PrintStream err, Predicate<StandardStream> isTerminal, long pollMs) {
        super(Syntax.STANDARD, out, err);
        this.isTerminal = isTerminal;
        this.pollMs = pollMs;
    }

    public static void main(String[] args) {
        exit(new BalanceCommand(System.out, System.err, StandardStream::isTerminal, ProgressDisplay.POLL_MS), args);
    }

    @Override
    public Integer call() throws IOException, ExecutionException, InterruptedException {
        options.check(given());
        try (Admin admin = connect(options.bootstrapServer, options.commandConfig, CLIENT_ID)) {
            if (options.status) {
                DescribeBalancerResponseData state = admin.privateCalls()
                        .describeBalancer(0, CallOptions.DEFAULT)
                        .get();
                json.print(new BalanceResults.Status(state), out);
                return BalanceReport.isHeldUp(state) ? PROBLEMS : SUCCESS;
            } else if (options.showsPlan()) {
                plan(admin);
            } else if (options.changesFactor()) {
                changeFactor(admin);
            } else if (options.demote >= 0 || options.undemote >= 0) {
                return handOver(admin, Math.max(options.demote, options.undemote), options.demote >= 0);
            } else {
                confirm(admin.privateCalls()
                        .alterBalancer(options.change())
                        .get()
                        .overrides());
                if (options.execute) {
                    return balance(admin);
                } else if (options.drain >= 0) {
                    drain(admin, options.drain);
                }
            }
        }
        return SUCCESS;
    }

    private PrintStream messages() {
        return json.messages(out, err);
    }

    private ProgressDisplay display() {
        return new ProgressDisplay(
                messages(), isTerminal.test(json.isOn() ? StandardStream.ERR : StandardStream.OUT), pollMs);
    }

    private void plan(Admin admin) throws ExecutionException, InterruptedException {
        int maxMoves = options.planFile == null && !json.isOn() ? BalanceReport.SHOWN_MOVES : MAX_MOVES;
        DescribeBalancerResponseData plan =
                options.changesFactor() ? selectTopics(admin).plan(admin, maxMoves) : measure(admin, maxMoves);
        json.print(new BalanceResults.Plan(plan), out);
        if (options.planFile != null) {
            write(plan.planned());
            messages().println("Wrote " + count(plan.planned().size(), "move") + " to " + options.planFile + ".");
            if (plan.planned().size() < plan.plannedMoves()) {
                messages()
                        .println("The other "
                                + count(plan.plannedMoves() - plan.planned().size())
                                + " do not fit into a response. Plan again when these have ended.");
            }
        } else if (plan.planned().size() < plan.plannedMoves() && maxMoves < MAX_MOVES) {
            hint("--reassignment-json-file FILE writes all moves.");
        }
        if (options.changesFactor() && plan.plannedMoves() > 0) {
            messages().println("Nothing has changed. Add --execute to make these moves.");
        }
    }

    private FactorChange selectTopics(Admin admin) throws ExecutionException, InterruptedException {
        // The balancer would refuse a misspelt name too, but could not suggest the right one.
        describeTopics(admin, options.topics);
        FactorChange change = FactorChange.select(admin, options);
        change.warning(admin).ifPresent(err::println);
        return change;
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
            messages().println("The throttle is " + BalanceReport.throttle(options.throttle, overrides) + ".");
        }
        if (options.mode != null) {
            messages().println("The mode is " + BalanceReport.mode(options.mode) + ".");
        } else if (options.pause) {
            messages()
                    .println("The balancer is paused. Its running moves finish, and no new one starts until --resume.");
        } else if (options.resume) {
            messages().println("The balancer may start moves again.");
        } else if (options.undrain >= 0) {
            messages().println("Broker " + options.undrain + " may get replicas again.");
        }
        if (!options.pause) {
            new BalanceReport(messages()).overrides(overrides);
        }
    }

    /**
     * Announces work that the balancer has accepted, and shows its progress.
     *
     * @return the balancer's notes at the end; empty if the command does not wait
     */
    private Optional<List<String>> follow(
            Admin admin, String work, JsonObject subject, Predicate<DescribeBalancerResponseData> hasEnded)
            throws ExecutionException, InterruptedException {
        messages()
                .println(work
                        + (options.noWait
                                ? " --status shows the progress."
                                : " Ctrl-C ends only this display, not the moves."));
        if (options.noWait) {
            report(subject, State.STARTED, List.of(), null);
            return Optional.empty();
        }
        List<String> notes = display().follow(admin, hasEnded).notes();
        new BalanceReport(messages()).sentences("Notes", notes);
        return Optional.of(notes);
    }

    /**
     * Whether a drain or a balance has ended. A task also ends when the balancer gives up, or when an operator changes the mode, so each
     * caller checks the result.
     */
    private static boolean hasTaskEnded(DescribeBalancerResponseData state) {
        return state.task().equals("none") || state.task().equals("replication-factor");
    }

    /** @param sentence the text for people, or null */
    private void report(JsonObject subject, State state, List<String> notes, String sentence) {
        json.print(
                new Outcome(subject, state, notes, text -> Optional.ofNullable(sentence)
                        .ifPresent(text::println)),
                out);
    }

    private static JsonObject action(String name) {
        return new JsonObject().with("action", name);
    }

    private int balance(Admin admin) throws ExecutionException, InterruptedException {
        JsonObject subject = action("BALANCE").with("remainingMoveCount", null);
        List<String> notes = follow(admin, "Balancing the cluster.", subject, BalanceCommand::hasTaskEnded)
                .orElse(null);
        if (notes == null) {
            return SUCCESS;
        }
        DescribeBalancerResponseData plan = measure(admin, 1);
        subject.with("remainingMoveCount", plan.plannedMoves());
        if (plan.plannedMoves() > 0) {
            report(
                    subject,
                    State.INCOMPLETE,
                    notes,
                    "The balancer has stopped. A new plan has " + count(plan.plannedMoves(), "move") + ": see --plan.");
            return PROBLEMS;
        } else if (plan.brokers().stream().anyMatch(broker -> broker.state().equals("restarting"))) {
            report(
                    subject,
                    State.INCOMPLETE,
                    notes,
                    "The balancer has made all moves that it can for now."
                            + " Run --execute again when --plan shows no broker as restarting.");
        } else {
            report(
                    subject,
                    State.DONE,
                    notes,
                    notes.isEmpty() ? "The cluster is balanced." : "The balancer has made all moves that it can.");
        }
        return SUCCESS;
    }

    /** Fails if the broker still has replicas. It does not use the metadata, which omits the topics that this client may not describe. */
    private void drain(Admin admin, int broker) throws ExecutionException, InterruptedException {
        JsonObject subject = action("DRAIN").with("brokerId", broker).with("remainingReplicaCount", null);
        List<String> notes = follow(admin, "Draining broker " + broker + ".", subject, BalanceCommand::hasTaskEnded)
                .orElse(null);
        if (notes == null) {
            return;
        }
        DescribeBalancerResponseData plan = measure(admin, 1);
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
        subject.with("remainingReplicaCount", staying + leaving);
        if (staying + leaving > 0) {
            report(subject, State.INCOMPLETE, notes, null);
            throw new TerseException(
                    "Broker " + broker + " still has " + count(staying + leaving, "replica")
                            + ". Do not remove it yet.",
                    "--plan shows what can still move, and --drain " + broker + " tries again.");
        }
        report(subject, State.DONE, notes, "Broker " + broker + " has no replicas left. It can be stopped now.");
    }

    private void changeFactor(Admin admin) throws ExecutionException, InterruptedException {
        FactorChange change = selectTopics(admin);
        List<String> topics = List.copyOf(change.topics());
        AlterBalancerResponseData response = admin.privateCalls()
                .alterBalancer(options.change().setTopics(topics))
                .get();
        FactorChange.requireSupport(response.supportsReplicationFactor(), response.balancerId());
        confirm(response.overrides());
        JsonObject subject = action("REPLICATION_FACTOR")
                .with("replicationFactor", change.factor())
                .with("topics", topics)
                .with("unchanged", null);
        String work = "Changing the replication factor of " + Report.some(topics) + " to " + change.factor() + ".";
        List<String> notes = follow(admin, work, subject, change::hasEnded).orElse(null);
        if (notes == null) {
            return;
        }
        List<TopicDescription> described = change.describe(admin);
        List<TopicPartition> unchanged = change.unchanged(admin, described);
        List<String> left =
                described.stream().map(TopicDescription::name).sorted().toList();
        subject.with("topics", left).with("unchanged", BalanceResults.each(unchanged, name -> new JsonObject()
                .with("topic", name.topic())
                .with("partition", name.partition())));
        if (left.isEmpty()) {
            throw new TerseException(
                    Report.some(topics) + (topics.size() == 1 ? " was" : " were") + " deleted in the meantime.");
        } else if (!unchanged.isEmpty()) {
            report(subject, State.INCOMPLETE, notes, null);
            throw new TerseException(
                    "The balancer has stopped, and the replication factor is not " + change.factor() + " for "
                            + Report.some(unchanged) + ".",
                    "the same command without --execute shows what can still change.");
        }
        report(
                subject,
                State.DONE,
                notes,
                "The replication factor of " + Report.some(left) + " is " + change.factor() + ".");
    }

    private int handOver(Admin admin, int broker, boolean demotes) throws ExecutionException, InterruptedException {
        boolean wasDemoted = admin.privateCalls()
                .describeBalancer(0, CallOptions.DEFAULT)
                .get()
                .demoted()
                .contains(broker);
        admin.privateCalls().alterBalancer(options.change()).get();
        messages()
                .println("Broker " + broker
                        + (demotes
                                ? " is demoted until --undemote " + broker + "."
                                : wasDemoted ? " is no longer demoted." : " was not demoted."));
        JsonObject subject =
                action(demotes ? "DEMOTE" : "UNDEMOTE").with("brokerId", broker).with("handover", null);
        if (options.noWait) {
            report(subject, State.STARTED, List.of(), null);
            return SUCCESS;
        }
        DescribeBalancerResponseData state = display().followHandover(admin, broker);
        if (state.demoted().contains(broker) != demotes) {
            throw new TerseException(
                    "Broker " + broker + " was " + (demotes ? "undemoted" : "demoted again") + " in the meantime.");
        }
        BalancerHandover handover = BalanceReport.handoverOf(broker, state);
        subject.with("handover", BalanceResults.handover(handover));
        if (!demotes && admin.describeCluster().get().nodes().stream().noneMatch(node -> node.id() == broker)) {
            report(
                    subject,
                    State.DONE,
                    List.of(),
                    "It is not running. After its start, it may lead like any other broker.");
        } else if (handover.blocked() > 0) {
            json.print(
                    new Outcome(subject, State.INCOMPLETE, List.of(), text -> new BalanceReport(text)
                            .handover(handover, demotes)),
                    out);
            return PROBLEMS;
        } else {
            report(
                    subject,
                    State.DONE,
                    List.of(),
                    demotes ? "It leads no partitions." : wasDemoted ? "It has its leadership back." : null);
        }
        return SUCCESS;
    }

    @Override
    protected int failed(Exception failure) {
        if (unwrap(failure) instanceof ApiException api && api.error() == Errors.CLUSTER_AUTHORIZATION_FAILED) {
            err.println("Changes need the permission Alter on the cluster. The plan and the status need Describe.");
            return FAILURE;
        }
        failedPlainly("The balancer", failure);
        if (String.valueOf(unwrap(failure).getMessage())
                .matches("(?s).* cannot be drained.* of the brokers can take one.*")) {
            hint("add a broker, or lower the factor of each topic with that many replicas, with --replication-factor.");
        }
        return FAILURE;
    }
}
