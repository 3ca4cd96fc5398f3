package io.barnabas.tools.groups;

import io.barnabas.cli.GivenOptions;
import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import io.barnabas.tools.JsonOption;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code kafka-share-groups.sh}. */
final class ShareGroupCommandOptions {
    @Heading("Actions (choose one)")
    @Option(names = "--list", description = "Print the names of the share groups.")
    boolean list;

    @Option(names = "--describe", description = "Print the start offsets and lag of groups, or their members or state.")
    boolean describe;

    @Option(
            names = "--reset-offsets",
            description =
                    "Move one --group to other start offsets. Stop its consumers first. Needs --dry-run or --execute.")
    boolean reset;

    @Option(
            names = "--delete-offsets",
            description = "Forget the progress of one --group without members in a whole --topic.")
    boolean deleteOffsets;

    @Option(names = "--delete", description = "Delete groups that have no members, with their progress.")
    boolean delete;

    @Option(
            names = "--export-offsets",
            description = "Commit the start offsets of one --group for --to-group. Neither may have members.")
    boolean exportOffsets;

    @Mixin
    final ConnectionOptions connection = new ConnectionOptions();

    @Option(
            names = "--timeout",
            paramLabel = "MS",
            description = "Time limit of each call to the brokers, in ms. Default: 30000.")
    Long timeoutMs;

    @Mixin
    final ScopeOptions scope = new ScopeOptions();

    @Option(
            names = "--to-group",
            paramLabel = "NAME",
            description = "With --export-offsets: the classic group that gets the offsets.")
    String toGroup;

    @Heading("For --list and --describe")
    @Option(
            names = "--state",
            paramLabel = "STATES",
            arity = "0..1",
            description = "With --list: add the state, and show only groups in these states, such as Stable,Empty."
                    + " With --describe, and without a value: print the state and the coordinator.")
    String state;

    @Option(names = "--offsets", description = "Describe each partition's start offset and lag. This is the default.")
    boolean offsets;

    @Option(names = "--members", description = "Describe each member's id, host and partitions.")
    boolean members;

    @Option(names = "--verbose", description = "With --describe: also print epochs.")
    boolean verbose;

    @Mixin
    final ResetOptions target = new ResetOptions();

    @Mixin
    final JsonOption json = new JsonOption();

    /** @throws UsageException when the options do not go together */
    void check(GivenOptions given) {
        given.require("bootstrap-server");
        given.requireOne("list", "describe", "delete", "reset-offsets", "delete-offsets", "export-offsets");
        given.exclude("json", "delete", "delete-offsets", "export-offsets", "export");
        given.exclude("group", "all-groups", "list");
        // An ignored --dry-run or --topic would change more than the user expects.
        onlyWith(given, reset, "--reset-offsets", ResetOptions.TARGETS);
        onlyWith(given, reset, "--reset-offsets", "dry-run", "execute", "export", "all-topics");
        onlyWith(given, reset || deleteOffsets, "--reset-offsets or --delete-offsets", "topic");
        onlyWith(given, describe, "--describe", "offsets", "members", "verbose");
        onlyWith(given, describe || list, "--list or --describe", "state");
        onlyWith(given, exportOffsets, "--export-offsets", "to-group");
        if (describe || delete) {
            scope.requireGroups(describe ? "describe" : "delete");
        } else if (!list) {
            given.require("group");
            scope.requireOneGroup();
        }
        given.exclude("members", "offsets", "state");
        given.exclude("offsets", "state");
        if (describe && state != null && !state.isEmpty()) {
            throw new UsageException("Option [describe] does not take a value for [state]");
        }
        if (reset) {
            given.requireOne("dry-run", "execute");
            given.requireOne(ResetOptions.TARGETS);
            given.exclude("topic", "all-topics");
        }
        if (deleteOffsets) {
            given.require("topic");
            if (scope.topics.stream().anyMatch(topic -> topic.contains(":"))) {
                throw new UsageException("Option [delete-offsets] takes whole topics, without partitions");
            }
        }
        if (exportOffsets) {
            given.require("to-group");
            if (scope.groups.contains(toGroup)) {
                throw new UsageException(
                        "--to-group must differ from --group",
                        "a share group and a classic group cannot have the same name.");
            }
        }
    }

    private static void onlyWith(GivenOptions given, boolean allowed, String actions, String... options) {
        List<String> misplaced = given.among(options);
        if (!allowed && !misplaced.isEmpty()) {
            throw new UsageException("--" + misplaced.get(0) + " can only be used with " + actions);
        }
    }
}
