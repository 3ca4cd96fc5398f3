package io.barnabas.tools.reassign;

import io.barnabas.cli.GivenOptions;
import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import io.barnabas.tools.JsonOption;
import io.barnabas.tools.SharedHelp;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code kafka-reassign-partitions.sh}. */
final class ReassignPartitionsCommandOptions {
    private static final String[] ACTIONS = {"generate", "execute", "verify", "cancel", "list"};
    private static final String PLAN = "reassignment-json-file";
    private static final String TOPICS = "topics-to-move-json-file";
    private static final String BROKERS = "broker-list";
    private static final String NO_RACKS = "disable-rack-aware";
    private static final String FOLDER_THROTTLE = "replica-alter-log-dirs-throttle";
    private static final String PRESERVE = "preserve-throttles";

    @Heading("Actions (choose one)")
    @Option(names = "--generate", description = "Print a plan that spreads topics over brokers. It moves nothing.")
    boolean generate;

    @Option(names = "--execute", description = "Start the moves of a plan, and print a plan that undoes them.")
    boolean execute;

    @Option(
            names = "--verify",
            description = "Print which moves of a plan are done. Remove the throttles once all are.")
    boolean verify;

    @Option(names = "--cancel", description = "Stop the unfinished moves of a plan, and remove the throttles.")
    boolean cancel;

    @Option(names = "--list", description = "Print the moves between brokers that are in progress.")
    boolean list;

    @Heading("Connection")
    @Option(names = "--bootstrap-server", paramLabel = "HOST:PORT", description = SharedHelp.BOOTSTRAP_SERVER)
    String bootstrapServer;

    @Option(names = "--command-config", paramLabel = "FILE", description = SharedHelp.CLIENT_SETTINGS)
    String commandConfig;

    @Option(names = "--zookeeper", hidden = true)
    String zooKeeper;

    @Heading("For --generate")
    @Option(
            names = "--topics-to-move-json-file",
            paramLabel = "FILE",
            description = "The topics, as {\"topics\":[{\"topic\":\"orders\"}]}. Required.")
    String topicsFile;

    @Option(
            names = "--broker-list",
            paramLabel = "IDS",
            description = "The ids of the brokers that get the replicas, such as 1,2,3. Required.")
    String brokers;

    @Option(names = "--disable-rack-aware", description = "Place the replicas without regard to broker.rack.")
    boolean ignoreRacks;

    @Heading("For --execute, --verify and --cancel")
    @Option(
            names = "--reassignment-json-file",
            paramLabel = "FILE",
            description = "The plan, as --generate prints it. Its optional log_dirs choose a log directory for each"
                    + " replica. Required.")
    String planFile;

    @Option(
            names = "--throttle",
            paramLabel = "BYTES",
            description = "With --execute: the bytes per second that each broker may send or receive for the moves."
                    + " Default: no limit.")
    long throttle = -1;

    @Option(
            names = "--replica-alter-log-dirs-throttle",
            paramLabel = "BYTES",
            description = "With --execute: the bytes per second that each broker may copy between its log"
                    + " directories. Default: no limit.")
    long folderThrottle = -1;

    @Option(
            names = "--additional",
            description = "With --execute: go on although moves are in progress, for example to change their throttle.")
    boolean additional;

    @Option(names = "--preserve-throttles", description = "With --verify and --cancel: leave the throttles in place.")
    boolean preserveThrottles;

    @Option(
            names = "--timeout",
            paramLabel = "MS",
            description = "With --execute and --cancel: how long to wait for moves between log directories to"
                    + " start, in ms. Default: ${DEFAULT-VALUE}.")
    long timeoutMs = 10_000;

    @Mixin
    final JsonOption json = new JsonOption();

    /** @throws UsageException when the options do not go together */
    void check(GivenOptions given) {
        if (zooKeeper != null) {
            throw new UsageException(
                    "zookeeper is not a recognized option", "name one of the brokers with --bootstrap-server.");
        }
        List<String> actions = given.among(ACTIONS);
        if (actions.size() != 1) {
            throw new UsageException("Command must include exactly one action: --" + String.join(", --", ACTIONS));
        }
        if (bootstrapServer == null) {
            throw new UsageException("Please specify --bootstrap-server");
        }
        given.exclude("json", "execute", "cancel");
        if (generate) {
            given.require(TOPICS, BROKERS);
        } else if (!list) {
            given.require(PLAN);
        }
        List<String> misplaced = given.among(
                PLAN, TOPICS, BROKERS, "throttle", FOLDER_THROTTLE, "timeout", "additional", PRESERVE, NO_RACKS);
        misplaced.removeAll(optionsOf(actions.get(0)));
        if (!misplaced.isEmpty()) {
            throw new UsageException(
                    "Option \"[" + misplaced.get(0) + "]\" can't be used with action \"" + actions + "\"");
        }
    }

    private static List<String> optionsOf(String action) {
        return switch (action) {
            case "generate" -> List.of(TOPICS, BROKERS, NO_RACKS);
            case "execute" -> List.of(PLAN, "additional", "throttle", FOLDER_THROTTLE, "timeout");
            case "verify" -> List.of(PLAN, PRESERVE);
            case "cancel" -> List.of(PLAN, PRESERVE, "timeout");
            default -> List.of();
        };
    }
}
