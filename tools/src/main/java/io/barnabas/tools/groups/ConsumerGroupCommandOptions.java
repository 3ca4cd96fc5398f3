package io.barnabas.tools.groups;

import io.barnabas.cli.GivenOptions;
import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import io.barnabas.tools.JsonOption;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code kafka-consumer-groups.sh}. */
final class ConsumerGroupCommandOptions {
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

    @Option(
            names = "--validate-regex",
            paramLabel = "REGEX",
            description =
                    "Check a subscription of the new consumer protocol, which has the syntax of RE2. Needs no broker.")
    String regex;

    @Mixin
    final ConnectionOptions connection = new ConnectionOptions();

    @Option(
            names = "--timeout",
            paramLabel = "MS",
            description = "Time limit of each call to the brokers, in ms. Default: 5000.")
    Long timeoutMs;

    @Option(names = "--zookeeper", hidden = true)
    String zooKeeper;

    @Mixin
    final ScopeOptions scope = new ScopeOptions();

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

    @Option(
            names = "--verbose",
            description =
                    "With --members: also print which partitions each member has. For groups of the type Consumer,"
                            + " every description also has epochs.")
    boolean verbose;

    @Mixin
    final ResetOptions target = new ResetOptions();

    @Mixin
    final JsonOption json = new JsonOption();

    /** @throws UsageException when the options do not go together */
    void check(GivenOptions given) {
        if (zooKeeper != null) {
            throw new UsageException(
                    "zookeeper is not a recognized option",
                    "groups are stored on the brokers: use --bootstrap-server.");
        }
        given.exclude("json", "delete", "delete-offsets", "export");
        checkReports(given);
        if (regex != null) {
            given.exclude("validate-regex", "list", "describe", "delete", "reset-offsets", "delete-offsets");
            return;
        }
        given.require("bootstrap-server");
        if (describe) {
            checkDescribe(given);
        }
        if (delete) {
            scope.requireGroups("delete");
            if (!scope.topics.isEmpty()) {
                throw new UsageException(
                        "The consumer does not support topic-specific offset deletion from a consumer group.",
                        "--delete-offsets deletes the offsets of one topic.");
            }
        }
        if (deleteOffsets) {
            given.require("group", "topic");
            scope.requireOneGroup();
        }
        if (reset) {
            target.check(given, scope);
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
        scope.requireGroups("describe");
        if (given.among("members", "offsets", "state").size() > 1) {
            throw new UsageException(
                    "Option [describe] takes at most one of these options: [members], [offsets], [state]");
        }
        if (state != null && !state.isEmpty()) {
            throw new UsageException("Option [describe] does not take a value for [state]");
        }
    }
}
