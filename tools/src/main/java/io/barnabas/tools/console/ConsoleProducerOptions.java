package io.barnabas.tools.console;

import io.barnabas.cli.Choices;
import io.barnabas.cli.GivenOptions;
import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import io.barnabas.clients.ClientConfigs;
import io.barnabas.clients.producer.ProducerConfig;
import io.barnabas.tools.Bootstrap;
import io.barnabas.tools.KeyValues;
import io.barnabas.tools.SharedHelp;
import io.barnabas.tools.Tool;
import io.barnabas.tools.ToolException;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** The command line of {@code kafka-console-producer.sh}, and the resulting producer settings. */
final class ConsoleProducerOptions {
    private static final String LINE_READER = "kafka.tools.ConsoleProducer$LineMessageReader";
    /** The name in documents and scripts for Confluent's tool. */
    private static final String AVRO_READER = "io.confluent.kafka.formatter.AvroMessageReader";

    @Heading("What to write")
    @Option(names = "--topic", paramLabel = "NAME", description = "The topic to write to. Required.")
    String topic;

    @Option(names = "--sync", description = "Wait for the answer to each record, and stop at the first one that fails.")
    boolean sync;

    @Mixin
    final Bootstrap bootstrap = new Bootstrap();

    @Option(
            names = {"--producer.config", "--command-config"},
            paramLabel = "FILE",
            description = SharedHelp.CLIENT_SETTINGS)
    String producerConfig;

    @Option(
            names = "--producer-property",
            paramLabel = "KEY=VALUE",
            description = "A producer setting. It overrides the file. Repeatable.")
    List<String> producerProperties = new ArrayList<>();

    @Heading("Format of the input")
    @Option(
            names = "--exact-bytes",
            description = "Read the lines of kafka-console-consumer.sh --exact-bytes, or of the web console's download."
                    + " Each record keeps its key, value, headers, timestamp and partition. The topic must exist,"
                    + " and the copy stops at the first record that it would not keep.")
    boolean exactBytes;

    @Option(
            names = "--repartition",
            description = "With --exact-bytes: choose partitions by key. Use it if the topic has another number of"
                    + " partitions than the original one.")
    boolean repartition;

    @Option(
            names = "--new-timestamps",
            description = "With --exact-bytes: give the copies the present time. Use it if the records are older than"
                    + " the topic's retention, or if the topic uses LogAppendTime.")
    boolean newTimestamps;

    @Option(
            names = "--property",
            paramLabel = "KEY=VALUE",
            description = {
                "How to read a line. Repeatable.",
                "parse.key=true: a key comes before the value, and ends at key.separator (tab).",
                "parse.headers=true: the line starts with headers such as a:1,b:2. They end at"
                        + " headers.delimiter (tab). headers.separator and headers.key.separator replace the comma and"
                        + " the colon.",
                "null.marker=TEXT: this text stands for null.",
                "ignore.error=true: send a line even if a separator is missing.",
                "For Avro: value.schema=JSON, value.schema.file=FILE or value.schema.id=ID; the same for key;"
                        + " and schema.registry.url (http://localhost:8081)."
            })
    List<String> properties = new ArrayList<>();

    @Option(
            names = "--reader-config",
            paramLabel = "FILE",
            description = "A properties file with the settings of --property, which overrides it.")
    String readerConfig;

    @Option(
            names = "--line-reader",
            paramLabel = "CLASS",
            preprocessor = AvroScriptName.class,
            description = "io.confluent.kafka.formatter.AvroMessageReader encodes JSON as Avro;"
                    + " kafka-avro-console-producer.sh sets it. Your own classes cannot be loaded. Default: text.")
    String lineReader = LINE_READER;

    @Heading("Delivery (these override the producer settings)")
    @Option(
            names = "--request-required-acks",
            paramLabel = "ACKS",
            description = "Replicas that must have a record before it counts as written: 0, 1 or all (also -1)."
                    + " Default: all.")
    String acks;

    @Option(
            names = "--message-send-max-retries",
            paramLabel = "N",
            description =
                    "Further attempts after a failed one. Default: 3, or no limit with --exact-bytes. Unless it is 0, the producer also waits for a new leader.")
    Integer retries;

    @Option(
            names = "--retry-backoff-ms",
            paramLabel = "MS",
            description = "The pause before the first retry. Default: 100.")
    Long retryBackoffMs;

    @Option(
            names = "--request-timeout-ms",
            paramLabel = "MS",
            description = "The wait for the answer to a request. Default: 1500, or 30000 with --exact-bytes.")
    Integer requestTimeoutMs;

    @Option(
            names = "--max-block-ms",
            paramLabel = "MS",
            description = "The wait for the topic's metadata, or for room in the buffer. Default: 60000.")
    Long maxBlockMs;

    @Option(
            names = "--metadata-expiry-ms",
            paramLabel = "MS",
            description = "The age at which metadata is fetched again. Default: 300000.")
    Long metadataMaxAgeMs;

    @Heading("Batches (these override the producer settings)")
    @Option(
            names = "--compression-codec",
            completionCandidates = Codecs.class,
            paramLabel = "CODEC",
            arity = "0..1",
            fallbackValue = "gzip",
            description = "none, gzip, snappy, lz4 or zstd. Without a value: gzip. Default: none.")
    String compression;

    @Option(
            names = "--timeout",
            paramLabel = "MS",
            description = "How long a batch that is not full waits for more records (linger.ms). Default: 1000.")
    Long lingerMs;

    @Option(names = "--batch-size", paramLabel = "BYTES", description = "The size of a full batch. Default: 16384.")
    Integer batchBytes;

    @Option(
            names = "--max-memory-bytes",
            paramLabel = "BYTES",
            description = "The buffer for all records that are not sent yet. Default: 33554432.")
    Long bufferBytes;

    @Option(
            names = "--socket-buffer-size",
            paramLabel = "BYTES",
            description = "The send buffer of a TCP connection. Default: 102400.")
    Integer sendBufferBytes;

    @Heading("For old scripts")
    @Option(
            names = "--max-partition-memory-bytes",
            paramLabel = "BYTES",
            description = "Another name of --batch-size. It wins if both are given.")
    Integer partitionBytes;

    /** Lists {@code --broker-list} in the help, as Apache's producer does. {@link Bootstrap} hides it. */
    static final class ShowBrokerList implements IModelTransformer {
        @Override
        public CommandSpec transform(CommandSpec command) {
            OptionSpec hidden = command.findOption("--broker-list");
            command.remove(hidden);
            return command.addOption(hidden.toBuilder()
                    .hidden(false)
                    .paramLabel("HOST:PORT")
                    .description("The deprecated name of --bootstrap-server.")
                    .build());
        }
    }

    /**
     * Checks the command line and returns the servers.
     *
     * @throws UsageException if a required option is missing, or a server has no port
     */
    String check(GivenOptions given, PrintStream err) {
        if (given.among("bootstrap-server", "broker-list", "zookeeper").isEmpty()) {
            throw new UsageException("Missing required option(s) [bootstrap-server]");
        }
        given.require("topic");
        given.exclude("exact-bytes", "property", "reader-config", "line-reader");
        if ((repartition || newTimestamps) && !exactBytes) {
            throw new UsageException((repartition ? "--repartition" : "--new-timestamps") + " needs --exact-bytes.");
        }
        String servers = bootstrap.servers(err);
        for (String server : servers.split(",")) {
            if (!server.matches(".+:\\d+")) {
                throw new UsageException("Please provide valid host:port like host1:9091,host2:9092");
            }
        }
        return servers;
    }

    /** Whether lines are JSON for Avro schemas. */
    boolean usesAvro() {
        return AVRO_READER.equals(lineReader);
    }

    /** The settings of the line reader. */
    Map<String, String> readerSettings() throws IOException {
        if (!usesAvro()
                && !lineReader.equals(LINE_READER)
                && !lineReader.equals("org.apache.kafka.tools.LineMessageReader")) {
            throw new ToolException("java.lang.ClassNotFoundException", lineReader);
        }
        Map<String, String> settings = readerConfig == null ? new HashMap<>() : Tool.propertiesFrom(readerConfig);
        settings.putAll(KeyValues.parse(properties));
        return settings;
    }

    /** The settings of the producer. Options override the file, and both override this tool's defaults. */
    Map<String, String> producerSettings(String servers) throws IOException {
        Map<String, String> settings = producerConfig == null ? new HashMap<>() : Tool.propertiesFrom(producerConfig);
        settings.putAll(KeyValues.parse(producerProperties));
        settings.put(ClientConfigs.BOOTSTRAP_SERVERS, servers);
        settings.putIfAbsent(ClientConfigs.CLIENT_ID, "console-producer");
        if (exactBytes) {
            // A copy must outlast a busy broker, and only the topic should limit the size of a record.
            settings.putIfAbsent(ClientConfigs.REQUEST_TIMEOUT_MS, "30000");
            settings.putIfAbsent(ProducerConfig.RETRIES, Integer.toString(Integer.MAX_VALUE));
            settings.putIfAbsent(ProducerConfig.MAX_REQUEST_SIZE, "33554432");
        }
        merge(settings, ProducerConfig.COMPRESSION_TYPE, compression, "none");
        merge(settings, ProducerConfig.LINGER_MS, lingerMs, "1000");
        merge(settings, ProducerConfig.ACKS, acks, "-1");
        merge(settings, ClientConfigs.REQUEST_TIMEOUT_MS, requestTimeoutMs, "1500");
        merge(settings, ProducerConfig.RETRIES, retries, "3");
        merge(settings, ClientConfigs.RETRY_BACKOFF_MS, retryBackoffMs, "100");
        merge(settings, ClientConfigs.SEND_BUFFER_BYTES, sendBufferBytes, "102400");
        merge(settings, ProducerConfig.BUFFER_MEMORY, bufferBytes, "33554432");
        merge(settings, ProducerConfig.BATCH_SIZE, partitionBytes == null ? batchBytes : partitionBytes, "16384");
        merge(settings, ClientConfigs.METADATA_MAX_AGE_MS, metadataMaxAgeMs, "300000");
        merge(settings, ProducerConfig.MAX_BLOCK_MS, maxBlockMs, "60000");
        Tool.suitCommand(settings);
        return settings;
    }

    /** @param option null if it is not on the command line */
    private static void merge(Map<String, String> settings, String key, Object option, String otherwise) {
        settings.put(key, option == null ? settings.getOrDefault(key, otherwise) : option.toString());
    }

    static final class Codecs extends Choices {
        Codecs() {
            super("none", "gzip", "snappy", "lz4", "zstd");
        }
    }
}
