package io.barnabas.tools.groups;

import io.barnabas.cli.GivenOptions;
import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import io.barnabas.tools.SharedHelp;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options of {@code kafka-streams-application-reset.sh}. */
final class StreamsResetterOptions {
    private static final String[] TARGETS = {
        "to-offset", "to-datetime", "by-duration", "to-earliest", "to-latest", "from-file", "shift-by"
    };

    @Heading("What to reset")
    @Option(
            names = "--application-id",
            paramLabel = "ID",
            description = "The application.id of the application, which is also its group. Required.")
    String applicationId;

    @Option(
            names = "--input-topics",
            paramLabel = "TOPIC",
            split = ",",
            description = "Topics to read again, separated by commas. Repeatable.")
    List<String> inputTopics = new ArrayList<>();

    @Option(
            names = "--intermediate-topics",
            paramLabel = "TOPIC",
            split = ",",
            description = "Topics that the application both writes and reads, separated by commas. It continues at"
                    + " their end. Repeatable.")
    List<String> intermediateTopics = new ArrayList<>();

    @Option(
            names = "--internal-topics",
            paramLabel = "TOPIC",
            split = ",",
            description =
                    "Delete only these internal topics, separated by commas. Repeatable. Default: all whose"
                            + " names start with ID- and end like those of Kafka Streams, such as -changelog, except those that fit another group with a longer name.")
    List<String> internalTopics = new ArrayList<>();

    @Option(names = "--dry-run", description = "Print the new offsets and the topics to delete, and change nothing.")
    boolean dryRun;

    @Option(names = "--force", description = "Remove members that are still in the group. Stop the application first.")
    boolean force;

    @Heading("Connection")
    @Option(
            names = "--bootstrap-server",
            paramLabel = "HOST:PORT",
            description = "Brokers to contact first, separated by commas. Default: localhost:9092.")
    String bootstrapServer;

    @Option(
            names = {"--config-file", "--command-config"},
            paramLabel = "FILE",
            description = SharedHelp.CLIENT_SETTINGS)
    String configFile;

    @Heading("Where to start in the input topics (choose one)")
    @Option(names = "--to-earliest", description = "The oldest record that is still there. This is the default.")
    boolean toEarliest;

    @Option(names = "--to-latest", description = "The end of the log, which skips all records.")
    boolean toLatest;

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
            description = "The first record since a time such as 2026-09-21T14:13:22. It is UTC unless a zone"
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
            description = "The offsets in a file with lines of topic,partition,offset.")
    String fromFile;

    @Heading("For old scripts")
    @Option(
            names = "--bootstrap-servers",
            paramLabel = "HOST:PORT",
            description = "The old name of --bootstrap-server.")
    String oldBootstrapServers = "localhost:9092";

    String servers() {
        return bootstrapServer == null ? oldBootstrapServers : bootstrapServer;
    }

    /** @throws UsageException when the options do not go together */
    void check(GivenOptions given) {
        if (applicationId == null) {
            throw new UsageException("Missing required option(s) [application-id]");
        }
        List.of(inputTopics, intermediateTopics, internalTopics).forEach(topics -> topics.removeIf(String::isEmpty));
        // An empty list would mean all internal topics.
        if (given.has("internal-topics") && internalTopics.isEmpty()) {
            throw new UsageException("--internal-topics names no topic");
        }
        if (!given.among(TARGETS).isEmpty()) {
            given.requireOne(TARGETS);
        }
    }
}
