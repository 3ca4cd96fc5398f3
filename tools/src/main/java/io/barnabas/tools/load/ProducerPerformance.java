package io.barnabas.tools.load;

import io.barnabas.cli.Heading;
import io.barnabas.cli.StandardStream;
import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsageException;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.BootstrapException;
import io.barnabas.clients.ClientConfigs;
import io.barnabas.clients.producer.Callback;
import io.barnabas.clients.producer.Producer;
import io.barnabas.clients.producer.ProducerConfig;
import io.barnabas.clients.producer.ProducerRecord;
import io.barnabas.clients.serialization.Serializers;
import io.barnabas.tools.SendFailures;
import io.barnabas.tools.Tool;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** {@code kafka-producer-perf-test.sh}: sends records and prints throughput and latency. */
@UsesCluster(changedBy = UsesCluster.ALWAYS)
@Command(
        name = "kafka-producer-perf-test.sh",
        description = "Measures the throughput and the latency of one producer.",
        footer = {
            "# Send 10000 records of 1 KiB as fast as possible",
            "kafka-producer-perf-test.sh --topic load --num-records 10000 --record-size 1024 --throughput -1 --producer-props bootstrap.servers=localhost:9092",
            "# Send 100 lines of a file per second, compressed",
            "seq 1000 > lines.txt && kafka-producer-perf-test.sh --topic load --num-records 200 --payload-file lines.txt --throughput 100 --producer-props bootstrap.servers=localhost:9092 compression.type=gzip",
            "# Commit a transaction every 100 ms",
            "kafka-producer-perf-test.sh --topic load --num-records 1000 --payload-monotonic --throughput 1000 --transaction-duration-ms 100 --producer-props bootstrap.servers=localhost:9092"
        })
public final class ProducerPerformance extends Tool {
    private static final long WINDOW_MS = 5000;

    @Heading("Load")
    @Option(names = "--topic", paramLabel = "NAME", required = true, description = "The topic to write to. Required.")
    String topic;

    @Option(
            names = "--num-records",
            paramLabel = "N",
            required = true,
            description = "The number of records to send. Required.")
    long records;

    @Option(
            names = "--throughput",
            paramLabel = "RATE",
            required = true,
            description = "The most records per second, or -1 for no limit. Required.")
    double throughput;

    @Heading("Values (choose one of the first three)")
    @Option(
            names = "--record-size",
            paramLabel = "BYTES",
            description = "Send random capital letters, this many in each record.")
    Integer recordBytes;

    @Option(
            names = "--payload-file",
            paramLabel = "FILE",
            description = "Send lines of this UTF-8 file, picked at random.")
    String payloadFile;

    @Option(names = "--payload-monotonic", description = "Send 0, 1, 2 and so on, as text.")
    boolean monotonic;

    @Option(
            names = "--payload-delimiter",
            paramLabel = "REGEX",
            description = "Split the file at this regular expression instead of at line ends.")
    String delimiter = "\\r\\n?|\\n";

    @Heading("Producer (at least one is required)")
    @Option(
            names = "--bootstrap-server",
            paramLabel = "HOST:PORT",
            description = "Brokers to contact first, separated by commas. It overrides the setting bootstrap.servers.")
    String bootstrapServer;

    @Option(
            names = "--producer-props",
            paramLabel = "KEY=VALUE",
            arity = "1..*",
            parameterConsumer = Words.class,
            description =
                    "Settings such as bootstrap.servers=localhost:9092, separated by spaces. They override the file.")
    List<String> properties = new ArrayList<>();

    @Option(
            names = {"--producer.config", "--command-config"},
            paramLabel = "FILE",
            description = "A properties file with producer settings.")
    String producerConfig;

    @Heading("Transactions")
    @Option(
            names = "--transaction-duration-ms",
            paramLabel = "MS",
            description = "Send in transactions, and commit each after this many ms. Default: no transactions.")
    long transactionMs;

    @Option(
            names = "--transactional-id",
            paramLabel = "ID",
            description = "The id of these transactions. Default: ${DEFAULT-VALUE}.")
    String transactionalId = "performance-producer-default-transactional-id";

    @Heading("Output")
    @Option(names = "--print-metrics", description = "At the end, print the totals of the run as metrics.")
    boolean printMetrics;

    private final SendFailures failures = new SendFailures(!StandardStream.ERR.isTerminal());
    private volatile BootstrapException unreachable;
    private LatencyStats stats;

    ProducerPerformance(PrintStream out, PrintStream err) {
        super(Syntax.ARGPARSE, out, err);
    }

    public static void main(String[] args) {
        exit(new ProducerPerformance(System.out, System.err), args);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        given().requireOne("record-size", "payload-file", "payload-monotonic");
        if (properties.isEmpty() && producerConfig == null && bootstrapServer == null) {
            throw new UsageException("Either --producer-props or --producer.config must be specified.");
        }
        Map<String, String> settings = settings();
        Payloads payloads = payloads();
        try (Producer<byte[], byte[]> producer =
                new Producer<>(settings, Serializers.byteArray(), Serializers.byteArray())) {
            send(producer, payloads);
            if (printMetrics) {
                stats.metrics(settings.get(ClientConfigs.CLIENT_ID), producer.statistics())
                        .print(out);
            }
            return failures.report(records, err);
        }
    }

    /** Takes the words up to the next option. Picocli would miss an abbreviated option, and would join repeated lists. */
    static final class Words implements IParameterConsumer {
        @Override
        public void consumeParameters(Stack<String> args, ArgSpec option, CommandSpec command) {
            List<String> words = new ArrayList<>();
            while (!args.isEmpty() && !args.peek().startsWith("-")) {
                words.add(args.pop());
            }
            if (words.isEmpty()) {
                throw new MissingParameterException(command.commandLine(), option, "No settings");
            }
            option.setValue(words);
        }
    }

    private Payloads payloads() throws IOException {
        if (payloadFile != null) {
            return Payloads.fromFile(payloadFile, delimiter, out);
        }
        return monotonic ? Payloads.monotonic() : Payloads.random(recordBytes);
    }

    private Map<String, String> settings() throws IOException {
        Map<String, String> settings = producerConfig == null ? new HashMap<>() : propertiesFrom(producerConfig);
        for (String property : properties) {
            String[] pieces = property.split("=");
            if (pieces.length != 2) {
                throw new UsageException("Invalid property: " + property, "write KEY=VALUE, with one equals sign.");
            }
            settings.put(pieces[0], pieces[1]);
        }
        if (bootstrapServer != null) {
            settings.put(ClientConfigs.BOOTSTRAP_SERVERS, bootstrapServer);
        }
        if (transactionMs > 0) {
            settings.put(ProducerConfig.TRANSACTIONAL_ID, transactionalId);
        }
        settings.putIfAbsent(ClientConfigs.CLIENT_ID, "perf-producer-client");
        suitCommand(settings);
        return settings;
    }

    private void send(Producer<byte[], byte[]> producer, Payloads payloads) throws InterruptedException {
        Transactions transactions = new Transactions(producer, transactionMs);
        transactions.init();
        stats = new LatencyStats(records, WINDOW_MS, System.currentTimeMillis(), out);
        RateLimiter throttle = new RateLimiter(throughput, System.nanoTime());
        for (long i = 0; i < records && unreachable == null; i++) {
            throttle.await(i);
            byte[] payload = payloads.next(i);
            transactions.maybeBegin();
            long sentMs = System.currentTimeMillis();
            producer.send(new ProducerRecord<>(topic, payload), whenDone(sentMs, payload.length));
            transactions.maybeCommit(sentMs);
        }
        if (unreachable != null) {
            throw unreachable;
        }
        transactions.commit();
        producer.flush();
        stats.printTotal(System.currentTimeMillis());
    }

    private Callback whenDone(long sentMs, int bytes) {
        return (metadata, failure) -> {
            long nowMs = System.currentTimeMillis();
            if (failure == null) {
                stats.record((int) (nowMs - sentMs), bytes, nowMs);
                return;
            }
            stats.skip();
            boolean shown = failures.add(failure);
            if (failure instanceof BootstrapException noBroker) {
                unreachable = noBroker;
            } else if (shown) {
                err.println(kafkaText(failure));
            }
        };
    }
}
