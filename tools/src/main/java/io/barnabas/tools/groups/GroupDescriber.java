package io.barnabas.tools.groups;

import io.barnabas.clients.admin.ConsumerGroupDescription;
import io.barnabas.clients.admin.ConsumerGroupState;
import io.barnabas.clients.admin.GroupType;
import io.barnabas.clients.admin.MemberDescription;
import io.barnabas.common.TopicPartition;
import io.barnabas.tools.Result;
import io.barnabas.tools.Table;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * {@code --describe}: offsets (see {@link OffsetReport}), members or state of groups, by name. Classic groups
 * are printed as by Apache Kafka 3.9, and those of the type Consumer as by 4.4.
 */
final class GroupDescriber {
    private static final int WIDE = 20;
    private static final int TARGET_EPOCH_WIDTH = 25;

    private final Cluster cluster;
    private final PrintStream messages;
    private final PrintStream err;
    private final List<String> missing = new ArrayList<>();

    GroupDescriber(Cluster cluster, PrintStream messages, PrintStream err) {
        this.cluster = cluster;
        this.messages = messages;
        this.err = err;
    }

    void describe(Collection<String> groups, ConsumerGroupCommandOptions options, Consumer<Result> found)
            throws InterruptedException {
        if (!options.members && options.state == null) {
            for (OffsetReport report : OffsetReport.of(cluster, groups, options.verbose, err)) {
                announce(report.group());
                found.accept(report);
            }
            return;
        }
        for (ConsumerGroupDescription group :
                Cluster.descriptions(cluster.requestDescriptions(groups)).values()) {
            announce(group);
            Table<?> table = options.members ? members(group, options.verbose) : state(group, options.verbose);
            found.accept(new DescribedGroup(group, options.members, table));
        }
    }

    /** Those of the groups that do not exist. */
    List<String> missing() {
        return missing;
    }

    /** Prints the state of a group that has no members or no committed offsets. */
    private void announce(ConsumerGroupDescription group) {
        String name = "Consumer group '" + group.groupId() + "'";
        switch (group.state()) {
            case DEAD -> {
                cluster.throwIfShareGroup(group);
                messages.println("\nError: " + name + " does not exist.");
                missing.add(group.groupId());
            }
            case EMPTY -> err.println("\n" + name + " has no active members.");
            case PREPARING_REBALANCE, COMPLETING_REBALANCE, ASSIGNING, RECONCILING ->
                err.println("\nWarning: " + name + " is rebalancing.");
            case STABLE -> {}
            default ->
                throw GroupCommandException.plain(
                        "org.apache.kafka.common.KafkaException",
                        "Expected a valid consumer group state, but found '" + group.state() + "'.",
                        null);
        }
    }

    private static Table<?> members(ConsumerGroupDescription group, boolean verbose) {
        Table<MemberDescription> table = GroupTables.ofMembers(group.groupId(), group.members(), Table.WIDTH);
        if (!verbose) {
            // Apache's lines end with a blank.
            table.fixed("", 0, member -> "");
        } else if (group.type() == GroupType.CLASSIC) {
            table.fixed("ASSIGNMENT", 0, GroupDescriber::assignment);
        } else {
            table.fixed("CURRENT-EPOCH", Table.WIDTH, member -> member.memberEpoch()
                            .orElseThrow())
                    .growing("CURRENT-ASSIGNMENT", WIDE, member -> GroupTables.text(member.assignment()))
                    .fixed("TARGET-EPOCH", Table.WIDTH, member -> group.targetAssignmentEpoch()
                            .orElseThrow())
                    .growing(
                            "TARGET-ASSIGNMENT",
                            WIDE,
                            member -> GroupTables.text(member.targetAssignment().orElseThrow()));
            if (group.members().stream().anyMatch(MemberDescription::classic)) {
                table.fixed("UPGRADED", 0, member -> !member.classic());
            }
        }
        return table;
    }

    /** The numbers of a member's partitions, sorted as text. Apache's command omits the topics. */
    private static String assignment(MemberDescription member) {
        Map<String, List<String>> numbers = new TreeMap<>();
        for (TopicPartition partition : member.assignment().topicPartitions()) {
            numbers.computeIfAbsent(partition.topic(), topic -> new ArrayList<>())
                    .add(Integer.toString(partition.partition()));
        }
        if (numbers.isEmpty()) {
            return "-";
        }
        List<String> texts = new ArrayList<>();
        for (List<String> each : numbers.values()) {
            each.sort(null);
            StringJoiner text = new StringJoiner(",", "(", ")");
            each.forEach(text::add);
            texts.add(text.toString());
        }
        texts.sort(null);
        return String.join(", ", texts);
    }

    /** Returns null for a group that does not exist. */
    private static Table<?> state(ConsumerGroupDescription group, boolean verbose) {
        if (group.state() == ConsumerGroupState.DEAD) {
            return null;
        }
        boolean classic = group.type() == GroupType.CLASSIC;
        Table<ConsumerGroupDescription> table = GroupTables.ofState(group)
                .fixed("ASSIGNMENT-STRATEGY", WIDE, ConsumerGroupDescription::partitionAssignor)
                .fixed("STATE", classic ? Table.WIDTH : WIDE, ConsumerGroupDescription::state);
        if (verbose && !classic) {
            table.fixed("GROUP-EPOCH", Table.WIDTH, row -> row.groupEpoch().orElseThrow())
                    .fixed("TARGET-ASSIGNMENT-EPOCH", TARGET_EPOCH_WIDTH, row -> row.targetAssignmentEpoch()
                            .orElseThrow());
        }
        return table.fixed("#MEMBERS", 0, row -> row.members().size());
    }
}
