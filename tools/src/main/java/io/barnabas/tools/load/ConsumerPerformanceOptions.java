package io.barnabas.tools.load;

import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import io.barnabas.clients.ClientConfigs;
import io.barnabas.clients.consumer.ConsumerConfig;
import io.barnabas.tools.SharedHelp;
import io.barnabas.tools.Tool;
import java.io.IOException;
import java.text.SimpleDateFormat;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/** The command line of {@code kafka-consumer-perf-test.sh}, and the resulting consumer settings. */
final class ConsumerPerformanceOptions {
    private static final long TIMEOUT_MS = 10_000;

    @Heading("Connection")
    @Option(names = "--bootstrap-server", paramLabel = "HOST:PORT", description = SharedHelp.BOOTSTRAP_SERVER)
    String bootstrapServer;

    @Option(
            names = {"--consumer.config", "--command-config"},
            paramLabel = "FILE",
            description = "A properties file with consumer settings. The options override it.")
    String consumerConfig;

    @Heading("What to read")
    @Option(names = "--topic", paramLabel = "NAME", required = true, description = "The topic to read. Required.")
    String topic;

    @Option(
            names = "--messages",
            paramLabel = "N",
            required = true,
            description = "Stop after at least this many records. Required.")
    long messages;

    @Option(
            names = "--timeout",
            paramLabel = "MS",
            arity = "0..1",
            converter = Timeout.class,
            description = "Stop after this many ms without a record. Default: ${DEFAULT-VALUE}.")
    long timeoutMs = TIMEOUT_MS;

    @Option(
            names = "--group",
            paramLabel = "ID",
            description = "The consumer group. Default: perf-consumer- and a random number.")
    String group = "perf-consumer-" + ThreadLocalRandom.current().nextInt(100_000);

    @Option(
            names = "--from-latest",
            description = "Start at the end of a partition without a committed offset, not at its beginning.")
    boolean fromLatest;

    @Heading("Tuning")
    @Option(
            names = "--fetch-size",
            paramLabel = "BYTES",
            description = "The most to fetch from one partition in one request. Default: ${DEFAULT-VALUE}.")
    int fetchBytes = 1024 * 1024;

    @Option(
            names = "--socket-buffer-size",
            paramLabel = "BYTES",
            description = "The socket's receive buffer. Default: ${DEFAULT-VALUE}.")
    int socketBufferBytes = 2 * 1024 * 1024;

    @Heading("Output")
    @Option(names = "--show-detailed-stats", description = "Print a line for each interval instead of the total.")
    boolean showDetailedStats;

    @Option(
            names = "--reporting-interval",
            paramLabel = "MS",
            description = "The length of such an interval, in ms. Default: ${DEFAULT-VALUE}.")
    long reportingIntervalMs = 5000;

    @Option(
            names = "--date-format",
            paramLabel = "PATTERN",
            description = "The form of times. Default: ${DEFAULT-VALUE}.")
    String datePattern = "yyyy-MM-dd HH:mm:ss:SSS";

    @Option(names = "--hide-header", description = "Leave out the names of the columns.")
    boolean hideHeader;

    @Option(
            names = "--print-metrics",
            description = "At the end, print the totals of records, bytes and rebalance time.")
    boolean printMetrics;

    @Heading("For old scripts")
    @Option(names = "--broker-list", paramLabel = "HOST:PORT", description = "The old name of --bootstrap-server.")
    String brokerList;

    @Option(names = "--threads", paramLabel = "N", description = "No effect.")
    List<String> threads;

    @Option(names = "--num-fetch-threads", paramLabel = "N", description = "No effect.")
    List<String> fetchThreads;

    /** The argument is optional, so a word that is not a number does not belong to it. */
    static final class Timeout implements ITypeConverter<Long> {
        @Override
        public Long convert(String word) {
            try {
                return Long.valueOf(word);
            } catch (NumberFormatException e) {
                return TIMEOUT_MS;
            }
        }
    }

    /** @throws UsageException if the servers are missing, or the interval is not positive */
    void check() {
        if (bootstrapServer == null && brokerList == null) {
            throw new UsageException("Missing required option(s) [bootstrap-server]");
        }
        if (reportingIntervalMs <= 0) {
            throw new UsageException("Reporting interval must be greater than 0.");
        }
    }

    /** @throws UsageException if the pattern is invalid */
    SimpleDateFormat dateFormat() {
        try {
            return new SimpleDateFormat(datePattern);
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage(), "--date-format takes a pattern such as HH:mm:ss.");
        }
    }

    /** The consumer's settings. Options override the file. */
    Map<String, String> consumerSettings() throws IOException {
        Map<String, String> settings = consumerConfig == null ? new HashMap<>() : Tool.propertiesFrom(consumerConfig);
        settings.put(ClientConfigs.BOOTSTRAP_SERVERS, bootstrapServer == null ? brokerList : bootstrapServer);
        settings.put(ConsumerConfig.GROUP_ID, group);
        settings.put(ClientConfigs.RECEIVE_BUFFER_BYTES, Integer.toString(socketBufferBytes));
        settings.put(ConsumerConfig.MAX_PARTITION_FETCH_BYTES, Integer.toString(fetchBytes));
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET, fromLatest ? "latest" : "earliest");
        settings.put(ConsumerConfig.CHECK_CRCS, "false");
        settings.putIfAbsent(ClientConfigs.CLIENT_ID, "perf-consumer-client");
        Tool.suitCommand(settings);
        return settings;
    }
}
