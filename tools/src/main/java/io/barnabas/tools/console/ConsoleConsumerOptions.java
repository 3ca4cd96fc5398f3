package io.barnabas.tools.console;

import io.barnabas.cli.Choices;
import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import io.barnabas.clients.ClientConfigs;
import io.barnabas.clients.consumer.ConsumerConfig;
import io.barnabas.tools.Bootstrap;
import io.barnabas.tools.KeyValues;
import io.barnabas.tools.SharedHelp;
import io.barnabas.tools.Tool;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command line of {@code kafka-console-consumer.sh}, and the resulting consumer settings. */
final class ConsoleConsumerOptions {
    static final long EARLIEST = -2;
    static final long LATEST = -1;

    /** New partitions must appear quickly. Kafka's default of five minutes is too long for interactive use. */
    private static final String METADATA_MAX_AGE_MS = "5000";

    @Heading("What to read (choose one)")
    @Option(names = "--topic", paramLabel = "NAME", description = "The topic to read.")
    String topic;

    @Option(
            names = "--include",
            paramLabel = "REGEX",
            description = "Read all topics whose whole name matches, also new ones.")
    String include;

    @Mixin
    final Bootstrap bootstrap = new Bootstrap();

    @Option(
            names = {"--consumer.config", "--command-config"},
            paramLabel = "FILE",
            description = SharedHelp.CLIENT_SETTINGS)
    String consumerConfig;

    @Option(
            names = "--consumer-property",
            paramLabel = "KEY=VALUE",
            description = "A consumer setting. It overrides the file. Repeatable.")
    List<String> consumerProperties = new ArrayList<>();

    @Heading("Where to start and stop")
    @Option(
            names = "--from-beginning",
            description = "Start with the oldest records, unless the group has committed offsets. Default: only new"
                    + " records.")
    boolean fromBeginning;

    @Option(
            names = "--group",
            paramLabel = "NAME",
            description = "Share the partitions with this group's members, and commit the progress. Default: a random"
                    + " group that commits nothing.")
    String group;

    @Option(
            names = "--partition",
            paramLabel = "N",
            description = "Read only this partition of --topic, without a group.")
    Integer partition;

    @Option(
            names = "--offset",
            paramLabel = "OFFSET",
            description = "Where to start in --partition: a number, earliest or latest. Default: latest.")
    String offset;

    @Option(
            names = "--max-messages",
            paramLabel = "N",
            description = "Stop after this number of records. Default: no limit.")
    int maxMessages = -1;

    @Option(
            names = "--timeout-ms",
            paramLabel = "MS",
            description = "Stop after this time without a record. Default: wait until Ctrl-C.")
    long timeoutMs = -1;

    @Option(
            names = "--isolation-level",
            completionCandidates = IsolationLevels.class,
            paramLabel = "LEVEL",
            description =
                    "read_committed hides open and aborted transactions. Default: read_uncommitted, but read_committed in a search.")
    String isolationLevel;

    @Mixin
    final SearchOptions search = new SearchOptions();

    @Heading("Format of the output")
    @Option(
            names = "--property",
            paramLabel = "KEY=VALUE",
            description = {
                "How to print a record. Repeatable.",
                "print.key, print.partition, print.offset, print.timestamp, print.headers: true adds that" + " field.",
                "print.value=false: leave out the value.",
                "key.separator (tab), line.separator (newline), headers.separator (comma): the text between"
                        + " fields, records and headers.",
                "null.literal=TEXT: what to print for null.",
                "For Avro: schema.registry.url (http://localhost:8081) and print.schema.ids=true."
            })
    List<String> properties = new ArrayList<>();

    @Mixin
    final FormatOptions format = new FormatOptions();

    @Option(
            names = "--skip-message-on-error",
            description = "Log a record that cannot be formatted and go on. Default: stop.")
    boolean skipOnError;

    @Option(names = "--enable-systest-events", description = "Print shutdown_complete at the end, for test frameworks.")
    boolean systestEvents;

    @Heading("For old scripts")
    @Option(names = "--whitelist", paramLabel = "REGEX", description = "The old name of --include, which overrides it.")
    String whitelist;

    /** @throws UsageException if the options do not go together */
    void check() {
        if ((topic == null) == (pattern() == null)) {
            throw new UsageException(
                    "Exactly one of --include/--topic is required.",
                    whitelist == null ? null : "--whitelist is the old name of --include.");
        }
        if (partition == null && offset != null) {
            throw new UsageException("The partition is required when offset is specified.");
        }
        if (partition != null && topic == null) {
            throw new UsageException("The topic is required when partition is specified.");
        }
        if (fromBeginning && offset != null) {
            throw new UsageException("Options from-beginning and offset cannot be specified together.");
        }
        bootstrap.require();
        startOffset();
    }

    /**
     * The settings of the consumer. Options override the file, and both override this tool's defaults.
     *
     * @throws UsageException if the settings contradict the options
     */
    Map<String, String> consumerSettings(boolean isSearch, PrintStream err) throws IOException {
        Map<String, String> settings = consumerConfig == null ? new HashMap<>() : Tool.propertiesFrom(consumerConfig);
        Map<String, String> extra = KeyValues.parse(consumerProperties);
        String groupId = isSearch ? null : groupId(settings, extra);
        settings.putAll(extra);
        String reset = settings.putIfAbsent(ConsumerConfig.AUTO_OFFSET_RESET, fromBeginning ? "earliest" : "latest");
        if (fromBeginning && reset != null && !reset.equals("earliest")) {
            throw new UsageException("Can't simultaneously specify --from-beginning and 'auto.offset.reset=" + reset
                    + "', please remove one option");
        }
        settings.put(ClientConfigs.BOOTSTRAP_SERVERS, bootstrap.servers(err));
        settings.putIfAbsent(ClientConfigs.CLIENT_ID, "console-consumer");
        settings.putIfAbsent(ClientConfigs.METADATA_MAX_AGE_MS, METADATA_MAX_AGE_MS);
        if (isolationLevel != null) {
            settings.put(ConsumerConfig.ISOLATION_LEVEL, isolationLevel);
        }
        if (isSearch) {
            fromBeginning |= "earliest".equals(reset);
            suitSearch(settings);
        } else if (groupId == null) {
            // A group with a random name is never used again.
            settings.put(
                    ConsumerConfig.GROUP_ID,
                    "console-consumer-" + ThreadLocalRandom.current().nextInt(100_000));
            settings.putIfAbsent(ConsumerConfig.ENABLE_AUTO_COMMIT, "false");
        } else {
            settings.put(ConsumerConfig.GROUP_ID, groupId);
        }
        Tool.suitCommand(settings);
        return settings;
    }

    private void suitSearch(Map<String, String> settings) {
        settings.remove(ConsumerConfig.GROUP_ID);
        settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT, "false");
        settings.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS, "false");
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET, "none");
        settings.putIfAbsent(ConsumerConfig.ISOLATION_LEVEL, "read_committed");
        // A fetch that waits at the end of a partition holds up the next range.
        settings.putIfAbsent(ConsumerConfig.FETCH_MAX_WAIT_MS, "100");
        // A search fails after this time without an answer, and a healthy cluster may need a few seconds.
        settings.putIfAbsent(
                ConsumerConfig.DEFAULT_API_TIMEOUT_MS,
                Long.toString(timeoutMs < 0 ? 60_000 : Math.min(Math.max(timeoutMs, 5000), Integer.MAX_VALUE)));
    }

    /** The group to read in, or null when none is given. */
    private String groupId(Map<String, String> fromFile, Map<String, String> extra) {
        String groupId = ConsoleReader.groupId(group, extra, fromFile, "--consumer-property and --consumer.config");
        if (partition != null && groupId != null) {
            throw new UsageException("Options group and partition cannot be specified together.");
        }
        return groupId;
    }

    /** The pattern of topics to read, or null. */
    String pattern() {
        return include == null ? whitelist : include;
    }

    /** Where to begin in the partition. */
    long startOffset() {
        if (offset == null) {
            return fromBeginning ? EARLIEST : LATEST;
        }
        return switch (offset.toLowerCase(Locale.ROOT)) {
            case "earliest" -> EARLIEST;
            case "latest" -> LATEST;
            default -> number(offset);
        };
    }

    private static long number(String offset) {
        try {
            long number = Long.parseLong(offset);
            if (number >= 0) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Reported below, like a negative number.
        }
        throw new UsageException(
                "The provided offset value '" + offset + "' is incorrect.",
                "write earliest, latest or a number from 0 up.");
    }

    static final class IsolationLevels extends Choices {
        IsolationLevels() {
            super("read_committed", "read_uncommitted");
        }
    }
}
