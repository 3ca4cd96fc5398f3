package io.barnabas.tools.groups;

import io.barnabas.cli.GivenOptions;
import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import picocli.CommandLine.Option;

/** The options of {@code --reset-offsets}, for consumer groups and share groups. */
final class ResetOptions {
    /** The options that choose the new offsets of a reset. */
    static final String[] TARGETS = {
        "to-offset", "to-datetime", "by-duration", "to-earliest", "to-latest", "to-current", "shift-by", "from-file"
    };

    @Heading("Target of --reset-offsets (choose one)")
    @Option(names = "--to-earliest", description = "The oldest record that is still there.")
    boolean toEarliest;

    @Option(names = "--to-latest", description = "The end of the log, which skips all records.")
    boolean toLatest;

    @Option(names = "--to-current", description = "The current offset, or the end of the log if there is none.")
    boolean toCurrent;

    @Option(names = "--to-offset", paramLabel = "OFFSET", description = "This offset, or the nearest one in the log.")
    Long toOffset;

    @Option(names = "--shift-by", paramLabel = "N", description = "The current offset plus N. A negative N goes back.")
    Long shiftBy;

    @Option(
            names = "--to-datetime",
            paramLabel = "TIME",
            description =
                    "The first record since a time. 2026-09-21T12:00 is noon in UTC, whatever the time zone of this machine."
                            + " For local time, add its offset: 2026-09-21T12:00+02:00.")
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
    @Option(names = "--dry-run", description = "Only print the new offsets. Nothing changes without --execute.")
    boolean dryRun;

    @Option(names = "--execute", description = "Store the new offsets.")
    boolean execute;

    @Option(names = "--export", description = "Print the new offsets in the format of --from-file.")
    boolean export;

    void check(GivenOptions given, ScopeOptions scope) {
        if (dryRun && execute) {
            throw new UsageException("Option [reset-offsets] only accepts one of [execute] and [dry-run]");
        }
        scope.requireGroups("reset-offsets");
        // As in Apache's command, a missing target is a mistake only once there is a group to move.
        if (!given.among(TARGETS).isEmpty()) {
            given.requireOne(TARGETS);
        }
    }
}
