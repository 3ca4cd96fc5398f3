package io.barnabas.tools.load;

import io.barnabas.cli.Heading;
import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.BootstrapException;
import io.barnabas.clients.ClientConfigs;
import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.consumer.Consumer;
import io.barnabas.clients.consumer.ConsumerConfig;
import io.barnabas.clients.consumer.ConsumerRebalanceListener;
import io.barnabas.clients.consumer.ConsumerRecord;
import io.barnabas.clients.consumer.ConsumerRecords;
import io.barnabas.clients.consumer.OffsetAndMetadata;
import io.barnabas.clients.consumer.WakeupException;
import io.barnabas.clients.serialization.Deserializers;
import io.barnabas.common.TopicPartition;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.RecordOutput;
import io.barnabas.tools.ShownFailure;
import io.barnabas.tools.Tool;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kafka-verifiable-consumer.sh}: reads a topic in a group and prints every event as JSON. */
@UsesCluster(changedBy = UsesCluster.ALWAYS)
@Command(
        name = "kafka-verifiable-consumer.sh",
        description =
                "Reads a topic as a member of a group, and prints a line of JSON for each rebalance, poll and commit.",
        footer = {
            "# Read one record and commit its offset",
            "kafka-verifiable-consumer.sh --bootstrap-server localhost:9092 --topic orders --group-id checkers --max-messages 1",
            "# Also print its key and value",
            "kafka-verifiable-consumer.sh --bootstrap-server localhost:9092 --topic orders --group-id inspectors --max-messages 1 --verbose"
        })
public final class VerifiableConsumer extends Tool implements ConsumerRebalanceListener {
    private static final String LOGGER = "org.apache.kafka.tools.VerifiableConsumer";
    private static final String CONSUMER_PROTOCOL = "CONSUMER";
    private static final Duration LONGEST_WAIT = Duration.ofMillis(Integer.MAX_VALUE);

    @Mixin
    final VerifiableOptions connection = new VerifiableOptions();

    @Option(
            names = {"--consumer.config", "--command-config"},
            paramLabel = "FILE",
            description = "A properties file with consumer settings. The options and their defaults override it.")
    String consumerConfig;

    @Heading("Reading")
    @Option(names = "--topic", paramLabel = "NAME", required = true, description = "The topic to read. Required.")
    String topic;

    @Option(
            names = "--max-messages",
            paramLabel = "N",
            description = "Stop after this many records. Default: go on until Ctrl-C.")
    int limit = -1;

    @Option(
            names = "--reset-policy",
            paramLabel = "POLICY",
            description =
                    "Where to start without a committed offset: earliest, latest, or none to fail. Default: ${DEFAULT-VALUE}.")
    String resetPolicy = "earliest";

    @Option(
            names = "--enable-autocommit",
            description = "Commit at intervals and without a line of JSON, instead of after each poll.")
    boolean autoCommit;

    @Option(names = "--verbose", description = "Also print each record.")
    boolean verbose;

    @Heading("Group")
    @Option(names = "--group-id", paramLabel = "ID", required = true, description = "The consumer group. Required.")
    String group;

    @Option(
            names = "--group-instance-id",
            paramLabel = "ID",
            description = "Join as a static member, which can restart without a rebalance.")
    String instanceId;

    @Option(
            names = "--session-timeout",
            paramLabel = "MS",
            description =
                    "The group drops the member after this many ms without a heartbeat. Default: ${DEFAULT-VALUE}.")
    int sessionTimeoutMs = 30_000;

    @Option(
            names = "--assignment-strategy",
            paramLabel = "NAME",
            description =
                    "range, roundrobin, sticky or cooperative-sticky, or the name of Apache's class. Default: ${DEFAULT-VALUE}.")
    String strategy = "range";

    @Heading("For KRaft clusters")
    @Option(
            names = "--group-protocol",
            paramLabel = "NAME",
            description = "Only classic is supported. The value consumer is refused.")
    String protocol;

    @Option(names = "--group-remote-assignor", paramLabel = "NAME", description = "No effect.")
    String remoteAssignor;

    private final CountDownLatch done = new CountDownLatch(1);
    private final RecordOutput output;
    private int consumed;
    private boolean lastCommitFailed;

    /** @param events where the lines of JSON go */
    VerifiableConsumer(OutputStream events, PrintStream out, PrintStream err) {
        super(Syntax.ARGPARSE, out, err);
        this.output = new RecordOutput(events);
    }

    public static void main(String[] args) {
        exit(new VerifiableConsumer(new FileOutputStream(FileDescriptor.out), System.out, System.err), args);
    }

    @Override
    public Integer call() {
        Consumer<String, String> consumer = new Consumer<>(settings(), Deserializers.string(), Deserializers.string());
        Thread onExit = new Thread(() -> stop(consumer), "verifiable-consumer-shutdown-hook");
        Runtime.getRuntime().addShutdownHook(onExit);
        int exitCode = consume(consumer);
        if (output.failure() != null && !output.isClosedPipe()) {
            err.println("Unable to write to standard out: " + output.failure().getMessage());
            return FAILURE;
        }
        return lastCommitFailed || consumer.hasLastCommitFailed() ? FAILURE : exitCode;
    }

    private Map<String, String> settings() {
        Map<String, String> settings = VerifiableOptions.settingsIn(consumerConfig);
        if (CONSUMER_PROTOCOL.equalsIgnoreCase(protocol)) {
            settings.put("group.protocol", protocol);
        } else {
            settings.put("partition.assignment.strategy", strategy);
        }
        settings.put(ConsumerConfig.GROUP_ID, group);
        if (instanceId != null) {
            settings.put("group.instance.id", instanceId);
        }
        settings.put(ClientConfigs.BOOTSTRAP_SERVERS, connection.servers(given()));
        settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT, Boolean.toString(autoCommit));
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET, resetPolicy);
        settings.put("session.timeout.ms", Integer.toString(sessionTimeoutMs));
        suitCommand(settings);
        return settings;
    }

    private int consume(Consumer<String, String> consumer) {
        try {
            print(Events.now("startup_complete"));
            consumer.subscribe(List.of(topic), this);
            while (!isFinished() && output.failure() == null) {
                ConsumerRecords<String, String> records = consumer.poll(LONGEST_WAIT);
                Map<TopicPartition, OffsetAndMetadata> offsets = onReceived(records);
                if (output.failure() != null) {
                    offsets.clear();
                }
                if (isFinished() || output.failure() != null) {
                    seekToUnreported(consumer, records, offsets);
                }
                if (!autoCommit && !offsets.isEmpty()) {
                    commit(consumer, offsets);
                }
            }
            return SUCCESS;
        } catch (WakeupException e) {
            // Asked to stop.
            return SUCCESS;
        } catch (BootstrapException e) {
            return failed(e);
        } catch (RuntimeException e) {
            new ClientLogger("")
                    .error(LOGGER, "Error during processing, terminating consumer process: ", ShownFailure.of(e));
            hint(e);
            return FAILURE;
        } finally {
            consumer.close();
            print(Events.now("shutdown_complete"));
            done.countDown();
        }
    }

    /** Keeps the last automatic commit from covering records that were fetched, but not reported. */
    private static void seekToUnreported(
            Consumer<String, String> consumer,
            ConsumerRecords<String, String> records,
            Map<TopicPartition, OffsetAndMetadata> reported) {
        for (TopicPartition partition : records.partitions()) {
            OffsetAndMetadata next = reported.get(partition);
            consumer.seek(
                    partition, next == null ? records.records(partition).get(0).offset() : next.offset());
        }
    }

    /** Handles SIGTERM. The consumer commits its offsets and leaves the group before the process ends. */
    private void stop(Consumer<String, String> consumer) {
        consumer.wakeup();
        try {
            done.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isFinished() {
        return limit >= 0 && consumed >= limit;
    }

    private Map<TopicPartition, OffsetAndMetadata> onReceived(ConsumerRecords<String, String> records) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        if (records.isEmpty()) {
            return offsets;
        }
        List<JsonObject> summaries = new ArrayList<>();
        for (TopicPartition partition : records.partitions()) {
            List<ConsumerRecord<String, String>> read = records.records(partition);
            if (limit >= 0 && consumed + read.size() > limit) {
                read = read.subList(0, limit - consumed);
            }
            if (read.isEmpty()) {
                continue;
            }
            long last = read.get(read.size() - 1).offset();
            offsets.put(partition, new OffsetAndMetadata(last + 1));
            summaries.add(ofPartition(partition)
                    .with("count", read.size())
                    .with("minOffset", read.get(0).offset())
                    .with("maxOffset", last));
            if (verbose) {
                read.forEach(this::printRecord);
            }
            consumed += read.size();
            if (isFinished()) {
                break;
            }
        }
        print(Events.now("records_consumed").with("count", records.count()).with("partitions", summaries));
        return offsets;
    }

    private void printRecord(ConsumerRecord<String, String> record) {
        print(Events.now("record_data")
                .with("key", record.key())
                .with("value", record.value())
                .with("topic", record.topic())
                .with("partition", record.partition())
                .with("offset", record.offset()));
    }

    private void commit(Consumer<String, String> consumer, Map<TopicPartition, OffsetAndMetadata> offsets) {
        try {
            consumer.commitSync(offsets);
            printCommit(offsets, null);
        } catch (WakeupException e) {
            // The wakeup only interrupted the wait. The offsets must still be committed before the exit.
            commit(consumer, offsets);
            throw e;
        } catch (RuntimeException e) {
            printCommit(offsets, e);
        }
    }

    private void printCommit(Map<TopicPartition, OffsetAndMetadata> offsets, RuntimeException failure) {
        List<JsonObject> committed = new ArrayList<>();
        offsets.forEach(
                (partition, offset) -> committed.add(ofPartition(partition).with("offset", offset.offset())));
        JsonObject event = Events.now("offsets_committed").with("offsets", committed);
        if (failure != null) {
            event.with("error", failure.getMessage());
        }
        lastCommitFailed = failure != null;
        print(event.with("success", failure == null));
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        printPartitions("partitions_assigned", partitions);
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        printPartitions("partitions_revoked", partitions);
    }

    private void printPartitions(String event, Collection<TopicPartition> partitions) {
        List<JsonObject> shown = new ArrayList<>();
        partitions.forEach(partition -> shown.add(ofPartition(partition)));
        print(Events.now(event).with("partitions", shown));
    }

    private static JsonObject ofPartition(TopicPartition partition) {
        return new JsonObject().with("topic", partition.topic()).with("partition", partition.partition());
    }

    private void print(JsonObject event) {
        output.write((event + System.lineSeparator()).getBytes(StandardCharsets.UTF_8));
        output.endRecord();
        output.writeOut();
    }
}
