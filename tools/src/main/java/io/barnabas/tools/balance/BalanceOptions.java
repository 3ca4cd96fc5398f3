package io.barnabas.tools.balance;

import io.barnabas.cli.Choices;
import io.barnabas.cli.GivenOptions;
import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import io.barnabas.common.message.AlterBalancerRequestData;
import io.barnabas.tools.SharedHelp;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The options of {@code kafka-balance.sh}. */
final class BalanceOptions {
    private static final String[] ACTIONS = {
        "status", "plan", "execute", "pause", "resume", "drain", "undrain", "demote", "undemote", "mode"
    };

    @Heading("Actions (choose one)")
    @Option(
            names = "--status",
            description =
                    "Print the mode, the running moves, and why the balancer waits. The exit code is 2 if anything but --pause holds it up.")
    boolean status;

    @Option(
            names = "--plan",
            description = "Print the moves that would balance the cluster, with their reasons. It moves nothing.")
    boolean plan;

    @Option(names = "--execute", description = "Balance the cluster now, and show the progress.")
    boolean execute;

    @Option(
            names = "--replication-factor",
            paramLabel = "N",
            description =
                    "Print the moves that give the topics of --topic or --include N replicas of each partition. With --execute,"
                            + " make only these moves, and show the progress. It never goes below min.insync.replicas. --mode off cancels the change.")
    int replicationFactor;

    @Option(names = "--pause", description = "Start no further moves. The running ones finish.")
    boolean pause;

    @Option(names = "--resume", description = "End a pause.")
    boolean resume;

    @Option(
            names = "--drain",
            paramLabel = "BROKER",
            description = "Move all replicas away from the broker with this id, give it no new ones, and show the"
                    + " progress. The exit code is 0 when it is empty.")
    int drain = -1;

    @Option(names = "--undrain", paramLabel = "BROKER", description = "Let a drained broker get replicas again.")
    int undrain = -1;

    @Option(
            names = "--demote",
            paramLabel = "BROKER",
            description = "Move all leadership away from the broker with this id, without copying data, and keep it"
                    + " away. It still leads where no other replica can, and the command lists those partitions.")
    int demote = -1;

    @Option(
            names = "--undemote",
            paramLabel = "BROKER",
            description = "Give a demoted broker its leadership back. It need not be running.")
    int undemote = -1;

    @Option(
            names = "--mode",
            paramLabel = "MODE",
            completionCandidates = Modes.class,
            description = "off: cancel the balancer's moves and plan nothing. suggest: move only for --execute and"
                    + " --drain, as in a new cluster. on: balance without a command.")
    String mode;

    @Option(
            names = "--throttle",
            paramLabel = "BYTES",
            description = "Set the bytes per second at which each broker copies replicas, also for later moves."
                    + " Use it alone, or with --execute, --drain or --mode.")
    long throttle = -1;

    @Heading("Connection")
    @Option(names = "--bootstrap-server", paramLabel = "HOST:PORT", description = SharedHelp.BOOTSTRAP_SERVER)
    String bootstrapServer;

    @Option(names = "--command-config", paramLabel = "FILE", description = SharedHelp.CLIENT_SETTINGS)
    String commandConfig;

    @Heading("For --replication-factor")
    @Option(
            names = "--topic",
            paramLabel = "NAME",
            description = "A topic to change. Repeat the option for several topics.")
    List<String> topics = new ArrayList<>();

    @Option(
            names = "--include",
            paramLabel = "REGEX",
            description = "Change the topics whose whole name matches, also internal ones.")
    Pattern include;

    @Heading("For --plan, and --replication-factor without --execute")
    @Option(
            names = "--reassignment-json-file",
            paramLabel = "FILE",
            description = "Also write all moves to this file, for kafka-reassign-partitions.sh.")
    String planFile;

    @Heading("For --execute, --drain, --demote and --undemote")
    @Option(names = "--no-wait", description = "Return as soon as the balancer has accepted the request.")
    boolean noWait;

    /** @throws UsageException when the options do not go together. The balancer checks their values. */
    void check(GivenOptions given) {
        given.require("bootstrap-server");
        if (given.has("replication-factor")) {
            checkFactor(given);
        } else if (!given.among("topic", "include").isEmpty()) {
            throw new UsageException("--topic and --include need --replication-factor");
        } else if (!given.has("throttle") || !given.among(ACTIONS).isEmpty()) {
            given.requireOne(ACTIONS);
        }
        if (given.has("json")
                && !(status
                        || showsPlan()
                        || execute
                        || !given.among("drain", "demote", "undemote").isEmpty())) {
            throw new UsageException("This action has no result for --json", "--status --json shows its effect.");
        }
        given.exclude("throttle", "status", "plan", "pause", "resume", "undrain", "demote", "undemote");
        if (planFile != null && !showsPlan()) {
            throw new UsageException(
                    "--reassignment-json-file needs --plan",
                    "kafka-reassign-partitions.sh --execute carries out a file.");
        }
        if (noWait && given.among("execute", "drain", "demote", "undemote").isEmpty()) {
            throw new UsageException("--no-wait needs --execute, --drain, --demote or --undemote");
        }
        // In the request, -1 means "no change".
        refuseNegative(given, "drain", drain);
        refuseNegative(given, "undrain", undrain);
        refuseNegative(given, "demote", demote);
        refuseNegative(given, "undemote", undemote);
        refuseNegative(given, "throttle", throttle);
    }

    private void checkFactor(GivenOptions given) {
        given.exclude(
                "replication-factor", "status", "pause", "resume", "drain", "undrain", "demote", "undemote", "mode");
        given.exclude("plan", "execute");
        if (replicationFactor < 1) {
            throw new UsageException("--replication-factor must be 1 or more");
        }
        if (given.among("topic", "include").isEmpty()) {
            throw new UsageException("--replication-factor needs --topic or --include");
        }
        if (given.has("throttle") && !execute) {
            throw new UsageException("--throttle needs --execute here, because it changes the throttle of all moves");
        }
    }

    boolean changesFactor() {
        return replicationFactor > 0;
    }

    boolean showsPlan() {
        return plan || (changesFactor() && !execute);
    }

    private static void refuseNegative(GivenOptions given, String option, long value) {
        if (given.has(option) && value < 0) {
            throw new UsageException("--" + option + " must not be negative");
        }
    }

    AlterBalancerRequestData change() {
        return new AlterBalancerRequestData()
                .setMode(mode)
                .setThrottle(throttle)
                .setPause(pause)
                .setResume(resume)
                .setExecute(execute && !changesFactor())
                .setReplicationFactor(replicationFactor)
                .setDrain(drain)
                .setUndrain(undrain)
                .setDemote(demote)
                .setUndemote(undemote);
    }

    static final class Modes extends Choices {
        Modes() {
            super("off", "suggest", "on");
        }
    }
}
