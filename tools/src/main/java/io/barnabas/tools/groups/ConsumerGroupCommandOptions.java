package io.barnabas.tools.groups;

import io.barnabas.cli.GivenOptions;
import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import io.barnabas.tools.SharedHelp;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options of {@code kafka-consumer-groups.sh}. */
final class ConsumerGroupCommandOptions {
    /** The options that choose the new offsets of a reset. */
    static final String[] TARGETS = {
        "to-offset", "to-datetime", "by-duration", "to-earliest", "to-latest", "to-current", "shift-by", "from-file"
    };

    @Heading("Actions (choose one)")
    @Option(names = "--list", description = "Print the names of the groups.")
    boolean list;

    @Option(names = "--describe", description = "Print the offsets and lag of groups, or their members or state.")
    boolean describe;

    @Option(names = "--reset-offsets", description = "Move groups to other offsets. Stop their consumers first.")
    boolean reset;

    @Option(
            names = "--delete-offsets",
            description = "Forget the offsets of one --group for a --topic that it no longer reads.")
    boolean deleteOffsets;

    @Option(names = "--delete", description = "Delete groups that have no members, with their offsets.")
    boolean delete;

    @Heading("Connection")
    @Option(names = "--bootstrap-server", paramLabel = "HOST:PORT", description = SharedHelp.BOOTSTRAP_SERVER)
    String bootstrapServer;

    @Option(names = "--command-config", paramLabel = "FILE", description = SharedHelp.CLIENT_SETTINGS)
    String commandConfig;

    @Option(
            names = "--timeout",
            paramLabel = "MS",
            description = "Time limit of each call to the brokers, in ms. Default: 5000.")
    Long timeoutMs;

    @Option(names = "--zookeeper", hidden = true)
    String zooKeeper;

    @Heading("Which groups and topics")
    @Option(names = "--group", paramLabel = "NAME", description = "A group to work on. Repeatable.")
    List<String> groups = new ArrayList<>();

    @Option(names = "--all-groups", description = "Work on every group of the cluster.")
    boolean allGroups;

    @Option(
            names = "--topic",
            paramLabel = "NAME[:N,N]",
            description =
                    "A topic whose offsets are reset or deleted. orders:0,2 selects two of its partitions. Repeatable.")
    List<String> topics = new ArrayList<>();

    @Option(names = "--all-topics", description = "Reset every partition for which the group has an offset.")
    boolean allTopics;

    @Heading("For --list and --describe")
    @Option(
            names = "--state",
            paramLabel = "STATES",
            arity = "0..1",
            description = "With --list: add the state, and show only groups in these states, such as Stable,Empty."
                    + " With --describe, and without a value: print the state and the coordinator.")
    String state;

    @Option(
            names = "--type",
            paramLabel = "TYPES",
            arity = "0..1",
            description = "With --list: add the type, and show only groups of these types: classic, consumer.")
    String type;

    @Option(
            names = "--offsets",
            description = "Describe each partition's offset, lag and consumer. This is the default.")
    boolean offsets;

    @Option(names = "--members", description = "Describe each member's id, host and number of partitions.")
    boolean members;

    @Option(names = "--verbose", description = "With --members: also print which partitions each member has.")
    boolean verbose;

    @Heading("Target of --reset-offsets (choose one)")
    @Option(names = "--to-earliest", description = "The oldest record that is still there.")
    boolean toEarliest;

    @Option(names = "--to-latest", description = "The end of the log, which skips all records.")
    boolean toLatest;

    @Option(names = "--to-current", description = "The committed offset, or the end of the log if there is none.")
    boolean toCurrent;

    @Option(names = "--to-offset", paramLabel = "OFFSET", description = "This offset, or the nearest one in the log.")
    Long toOffset;

    @Option(
            names = "--shift-by",
            paramLabel = "N",
            description = "The committed offset plus N. A negative N goes back.")
    Long shiftBy;

    @Option(
            names = "--to-datetime",
            paramLabel = "TIME",
            description = "The first record since a time such as 2026-09-21T14:13:22.000. It is UTC unless a zone"
                    + " such as +02:00 follows.")
    String toDateTime;

    @Option(
            names = "--by-duration",
            paramLabel = "DURATION",
            description = "The first record since this long ago: PT30M is 30 minutes, P7D a week.")
    String byDuration;

    @Option(
            names = "--from-file",
            paramLabel = "FILE",
            description = "The offsets in a file with lines of [group,]topic,partition,offset.")
    String fromFile;

    @Heading("For --reset-offsets")
    @Option(names = "--dry-run", description = "Only print the new offsets. This is the default.")
    boolean dryRun;

    @Option(names = "--execute", description = "Commit the new offsets.")
    boolean execute;

    @Option(names = "--export", description = "Print the new offsets in the format of --from-file.")
    boolean export;

    /** @throws UsageException when the options do not go together */
    void check(GivenOptions given) {
        if (zooKeeper != null) {
            throw new UsageException(
                    "zookeeper is not a recognized option",
                    "groups are stored on the brokers: use --bootstrap-server.");
        }
        checkReports(given);
        given.require("bootstrap-server");
        if (describe) {
            checkDescribe(given);
        }
        if (delete) {
            requireGroups("delete");
            if (!topics.isEmpty()) {
                throw new UsageException(
                        "The consumer does not support topic-specific offset deletion from a consumer group.",
                        "--delete-offsets deletes the offsets of one topic.");
            }
        }
        if (deleteOffsets) {
            given.require("group", "topic");
            if (groups.size() > 1) {
                throw new UsageException("Found multiple arguments for option group, but you asked for only one");
            }
        }
        if (reset) {
            checkReset(given);
        }
        given.exclude("group", "all-groups", "list");
        given.exclude("topic", "describe", "list");
        if (given.among("list", "describe", "delete", "reset-offsets", "delete-offsets")
                        .size()
                != 1) {
            throw new UsageException("Command must include exactly one action: --list, --describe, --delete, "
                    + "--reset-offsets, --delete-offsets");
        }
    }

    private void checkReports(GivenOptions given) {
        List<String> misplaced = given.among("members", "offsets", "state", "type", "verbose");
        if (list) {
            misplaced.removeAll(List.of("state", "type"));
        }
        if (describe) {
            misplaced.retainAll(List.of("type"));
        }
        if (!misplaced.isEmpty()) {
            throw new UsageException(
                    "Option(s) " + misplaced + " are unavailable given other options on the command line",
                    "--list takes --state and --type; --describe takes --offsets, --members, --verbose and --state.");
        }
    }

    private void checkDescribe(GivenOptions given) {
        requireGroups("describe");
        if (given.among("members", "offsets", "state").size() > 1) {
            throw new UsageException(
                    "Option [describe] takes at most one of these options: [members], [offsets], [state]");
        }
        if (state != null && !state.isEmpty()) {
            throw new UsageException("Option [describe] does not take a value for [state]");
        }
    }

    private void checkReset(GivenOptions given) {
        if (dryRun && execute) {
            throw new UsageException("Option [reset-offsets] only accepts one of [execute] and [dry-run]");
        }
        requireGroups("reset-offsets");
        // As in Apache's command, a missing target is a mistake only once there is a group to move.
        if (!given.among(TARGETS).isEmpty()) {
            given.requireOne(TARGETS);
        }
    }

    private void requireGroups(String action) {
        if (groups.isEmpty() && !allGroups) {
            throw new UsageException("Option [" + action + "] takes one of these options: [all-groups], [group]");
        }
    }
}
