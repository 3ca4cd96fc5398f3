package io.barnabas.tools.groups;

import io.barnabas.cli.TerminalOutput;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.BootstrapException;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.ConsumerGroupDescription;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.Columns;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * {@code kafka-consumer-groups.sh}: lists, describes and deletes groups and moves them to other offsets. As in Apache's
 * command, a failed request is reported on standard output.
 */
@UsesCluster(
        changedBy = {"--execute", "--delete", "--delete-offsets"},
        notFor = "--validate-regex")
@Command(
        name = "kafka-consumer-groups.sh",
        description = "Shows how far consumer groups have read, moves them to other offsets, and deletes them.",
        footer = {
            "# Show the offset and the lag of a group in each partition",
            "kafka-consumer-groups.sh --bootstrap-server localhost:9092 --describe --group readers",
            "# For a script: list the groups that lag, or whose lag is not fully known",
            "kafka-consumer-groups.sh --bootstrap-server localhost:9092 --describe --all-groups --json"
                    + " | jq -r '.groups[] | select(.totalLag > 0 or .unknownLagCount > 0) | .group'",
            "# Let a stopped group read again from yesterday noon in your time zone (with GNU date)",
            "kafka-consumer-groups.sh --bootstrap-server localhost:9092 --reset-offsets --group readers --all-topics"
                    + " --to-datetime \"$(date -Iseconds -d 'yesterday 12:00')\" --execute"
        })
public final class ConsumerGroupCommand extends GroupTool {
    private static final String FAILED = "\nError: Executing consumer group command failed due to ";
    private static final long DEFAULT_TIMEOUT_MS = 5000;
    private static final int NAME_WIDTH = 30;
    private static final int PARTITION_WIDTH = 10;
    private static final int OFFSET_WIDTH = 15;

    @Mixin
    final ConsumerGroupCommandOptions options = new ConsumerGroupCommandOptions();

    ConsumerGroupCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    public static void main(String[] args) {
        exit(new ConsumerGroupCommand(System.out, System.err), args);
    }

    @Override
    public Integer call() throws InterruptedException {
        options.check(given());
        if (options.regex != null) {
            RegexCheck check = RegexCheck.of(options.regex);
            options.json.print(check, out);
            return check.error() == null ? SUCCESS : FAILURE;
        }
        try (Admin admin = options.connection.connect(options.timeoutMs, DEFAULT_TIMEOUT_MS)) {
            Cluster cluster = new Cluster(admin);
            if (options.list) {
                options.json.print(new GroupLister(admin).list(options.state, options.type), out);
            } else if (options.describe) {
                describe(cluster);
            } else if (options.delete) {
                return delete(cluster, groups(admin));
            } else if (options.reset) {
                return reset(cluster, groups(admin));
            } else {
                return deleteOffsets(cluster);
            }
        }
        return SUCCESS;
    }

    @Override
    PrintStream messages() {
        return options.json.messages(out, err);
    }

    @Override
    String failurePrefix() {
        return FAILED;
    }

    private Collection<String> groups(Admin admin) throws InterruptedException {
        return options.scope.allGroups ? new GroupLister(admin).all() : options.scope.groups;
    }

    private void describe(Cluster cluster) throws InterruptedException {
        GroupDescriber describer = new GroupDescriber(cluster, messages(), err);
        options.json.printEach("groups", out, found -> describer.describe(groups(cluster.admin()), options, found));
        out.flush();
        MissingGroups.hints(describer.missing(), new GroupLister(cluster.admin()))
                .forEach(this::hint);
    }

    private int delete(Cluster cluster, Collection<String> groups) throws InterruptedException {
        Map<String, Throwable> failed = new GroupDeleter(cluster, out).delete(groups);
        out.flush();
        List<String> busy = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        BootstrapException unreachable = null;
        Throwable other = null;
        for (Map.Entry<String, Throwable> each : failed.entrySet()) {
            if (each.getValue() instanceof BootstrapException bootstrap) {
                unreachable = bootstrap;
            } else if (Errors.forException(each.getValue()) == Errors.NON_EMPTY_GROUP) {
                busy.add(each.getKey());
            } else if (Errors.forException(each.getValue()) == Errors.GROUP_ID_NOT_FOUND) {
                missing.add(each.getKey());
            } else {
                other = each.getValue();
            }
        }
        if (unreachable != null) {
            hint(unreachable);
        }
        if (other != null) {
            hint(reason(other));
        }
        MissingGroups.hints(missing, new GroupLister(cluster.admin())).forEach(this::hint);
        if (!busy.isEmpty()) {
            for (ConsumerGroupDescription group :
                    Cluster.descriptions(cluster.requestDescriptions(busy)).values()) {
                hint(ConnectedMembers.hint(group));
            }
        }
        return failed.isEmpty() ? SUCCESS : FAILURE;
    }

    private int deleteOffsets(Cluster cluster) throws InterruptedException {
        String group = options.scope.groups.get(0);
        Throwable failure = new GroupDeleter(cluster, out).deleteOffsets(group, options.scope.topics);
        out.flush();
        if (failure != null && Errors.forException(failure) == Errors.GROUP_ID_NOT_FOUND) {
            MissingGroups.hints(List.of(group), new GroupLister(cluster.admin()))
                    .forEach(this::hint);
        } else if (failure != null && Errors.forException(failure) == Errors.GROUP_SUBSCRIBED_TO_TOPIC) {
            for (ConsumerGroupDescription described : Cluster.descriptions(cluster.requestDescriptions(List.of(group)))
                    .values()) {
                hint(ConnectedMembers.hint(described));
            }
        } else if (failure != null) {
            hint(reason(failure));
        }
        return failure == null ? SUCCESS : FAILURE;
    }

    private int reset(Cluster cluster, Collection<String> groups) throws InterruptedException {
        OffsetResetter resetter = new OffsetResetter(cluster, options, messages(), err);
        ResetResult result = new ResetResult(
                new ArrayList<>(), options.target.execute, plans -> text(plans, resetter.hasOnlyNewProtocol()));
        try {
            resetter.reset(groups, result.groups()::add);
        } catch (RuntimeException e) {
            // A script must learn which groups have moved already. Apache's text has no table after a failure.
            if (options.json.isOn() && !result.groups().isEmpty()) {
                options.json.print(result, out);
            }
            throw e;
        }
        if (!options.target.dryRun && !options.target.execute) {
            err.println("WARN: No action will be performed as the --execute option is missing.");
            hint("add --execute to commit these offsets, or --dry-run to print them without this warning.");
        }
        options.json.print(result, out);
        out.flush();
        resetter.hints().forEach(this::hint);
        return result.hasFailed() ? FAILURE : SUCCESS;
    }

    private String text(Map<String, Map<TopicPartition, Long>> plans, boolean newProtocol) {
        if (options.target.export) {
            return ResetPlanFile.write(plans, options.scope.groups.size() == 1) + System.lineSeparator();
        }
        if (!TerminalOutput.isTerminal(out) && !newProtocol) {
            return oneLine(plans);
        }
        boolean nothing =
                TerminalOutput.isTerminal(out) && plans.values().stream().allMatch(Map::isEmpty);
        return nothing ? "" : GroupTables.ofPlans(plans) + System.lineSeparator();
    }

    /** Puts everything on one line without a line break, as Apache Kafka 3.9.1 does. */
    private static String oneLine(Map<String, Map<TopicPartition, Long>> plans) {
        StringBuilder text = new StringBuilder();
        if (!plans.isEmpty()) {
            text.append('\n').append(line("GROUP", "TOPIC", "PARTITION", "NEW-OFFSET"));
        }
        plans.forEach((group, plan) -> plan.forEach((partition, offset) -> text.append(
                line(group, partition.topic(), Integer.toString(partition.partition()), Long.toString(offset)))));
        return text.toString();
    }

    private static String line(String group, String topic, String partition, String offset) {
        return Columns.pad(group, NAME_WIDTH) + " " + Columns.pad(topic, NAME_WIDTH) + " "
                + Columns.pad(partition, PARTITION_WIDTH) + " " + Columns.pad(offset, OFFSET_WIDTH);
    }
}
