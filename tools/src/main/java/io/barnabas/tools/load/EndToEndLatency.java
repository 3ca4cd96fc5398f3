package io.barnabas.tools.load;

import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsageException;
import io.barnabas.clients.ClientConfigs;
import io.barnabas.clients.PartitionMetadata;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.NewTopic;
import io.barnabas.clients.consumer.Consumer;
import io.barnabas.clients.consumer.ConsumerConfig;
import io.barnabas.clients.consumer.ConsumerRecords;
import io.barnabas.clients.producer.Producer;
import io.barnabas.clients.producer.ProducerConfig;
import io.barnabas.clients.producer.ProducerRecord;
import io.barnabas.clients.serialization.Deserializers;
import io.barnabas.clients.serialization.Serializers;
import io.barnabas.common.TopicPartition;
import io.barnabas.tools.SharedHelp;
import io.barnabas.tools.Tool;
import io.barnabas.tools.ToolException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kafka-e2e-latency.sh}: repeatedly measures the time that one record takes from a producer to a consumer. */
@Command(
        name = "kafka-e2e-latency.sh",
        description = "Measures the time from a producer to a consumer, with one record at a time.",
        footer = {
            "# Send 1000 records of 100 bytes, each acknowledged by all in-sync replicas",
            "kafka-e2e-latency.sh localhost:9092 latency 1000 all 100",
            "# Measure a listener that requires a login",
            "kafka-e2e-latency.sh localhost:9093 latency 1000 1 100 client.properties"
        })
public final class EndToEndLatency extends Tool {
    private static final long POLL_TIMEOUT_MS = 60_000;
    private static final int SHOWN_EVERY = 1000;
    private static final double NANOS_PER_MS = 1e6;

    @Parameters(
            index = "0",
            paramLabel = "BROKERS",
            description = "Brokers to contact first, separated by commas. Required.")
    String brokers;

    @Parameters(
            index = "1",
            paramLabel = "TOPIC",
            description = "A topic that no other client writes to. It is created if it is missing. Required.")
    String topic;

    @Parameters(index = "2", paramLabel = "RECORDS", description = "The number of records to send. Required.")
    int messages;

    @Parameters(
            index = "3",
            paramLabel = "ACKS",
            description = "1 waits for the leader, all for all in-sync replicas. Required.")
    String acks;

    @Parameters(index = "4", paramLabel = "BYTES", description = "The size of each record's value. Required.")
    int bytes;

    @Parameters(index = "5", arity = "0..1", paramLabel = "FILE", description = SharedHelp.CLIENT_SETTINGS)
    String file = "";

    @Option(names = "--command-config", paramLabel = "FILE", description = "Another way to give FILE.")
    String commandConfig;

    EndToEndLatency(PrintStream out, PrintStream err) {
        super(Syntax.ARGPARSE, out, err);
    }

    public static void main(String[] args) {
        exit(new EndToEndLatency(System.out, System.err), args);
    }

    @Override
    public Integer call() throws IOException, ExecutionException, InterruptedException {
        if (!acks.equals("1") && !acks.equals("all")) {
            throw new UsageException("Latency testing requires synchronous acknowledgement.", "ACKS is 1 or all.");
        }
        if (commandConfig != null) {
            if (!file.isBlank()) {
                throw new UsageException("Give either FILE or --command-config");
            }
            file = commandConfig;
        }
        Map<String, String> reading = settings();
        reading.put(ConsumerConfig.GROUP_ID, "test-group-" + System.currentTimeMillis());
        reading.put(ConsumerConfig.ENABLE_AUTO_COMMIT, "false");
        reading.put(ConsumerConfig.AUTO_OFFSET_RESET, "latest");
        reading.put(ConsumerConfig.FETCH_MAX_WAIT_MS, "0");
        Map<String, String> writing = settings();
        writing.put(ProducerConfig.LINGER_MS, "0");
        writing.put(ProducerConfig.MAX_BLOCK_MS, Long.toString(Long.MAX_VALUE));
        writing.put(ProducerConfig.ACKS, acks);
        try (Consumer<byte[], byte[]> consumer =
                        new Consumer<>(reading, Deserializers.byteArray(), Deserializers.byteArray());
                Producer<byte[], byte[]> producer =
                        new Producer<>(writing, Serializers.byteArray(), Serializers.byteArray())) {
            if (!consumer.listTopics().containsKey(topic)) {
                createTopic();
            }
            seekToEnd(consumer, topic);
            report(sendAndReceive(consumer, producer));
            return SUCCESS;
        }
    }

    private Map<String, String> settings() throws IOException {
        Map<String, String> settings = file.isBlank() ? new HashMap<>() : propertiesFrom(file);
        settings.put(ClientConfigs.BOOTSTRAP_SERVERS, brokers);
        suitCommand(settings);
        return settings;
    }

    private void createTopic() throws IOException, ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(settings())) {
            out.println("Topic \"" + topic
                    + "\" does not exist. Will create topic with 1 partition(s) and replication factor = 1");
            NewTopic created = new NewTopic(topic, 1, (short) 1);
            try {
                admin.createTopics(List.of(created)).get(topic).get();
            } catch (ExecutionException e) {
                out.println("Creation of topic " + topic + " failed");
                throw e;
            }
        }
    }

    private static void seekToEnd(Consumer<byte[], byte[]> consumer, String topic) {
        List<TopicPartition> partitions = new ArrayList<>();
        for (PartitionMetadata partition : consumer.partitionsFor(topic)) {
            partitions.add(new TopicPartition(topic, partition.partition()));
        }
        consumer.assign(partitions);
        consumer.seekToEnd(partitions);
        partitions.forEach(consumer::position);
    }

    /** The time of each message, in ns. */
    private long[] sendAndReceive(Consumer<byte[], byte[]> consumer, Producer<byte[], byte[]> producer)
            throws ExecutionException, InterruptedException {
        long[] latencies = new long[messages];
        Random random = new Random(0);
        for (int i = 0; i < messages; i++) {
            byte[] message = new byte[bytes];
            Arrays.fill(message, (byte) (random.nextInt(26) + 'A'));
            long beganNs = System.nanoTime();
            producer.send(new ProducerRecord<>(topic, message)).get();
            ConsumerRecords<byte[], byte[]> received = consumer.poll(Duration.ofMillis(POLL_TIMEOUT_MS));
            latencies[i] = System.nanoTime() - beganNs;
            throwIfWrong(message, received);
            if (i % SHOWN_EVERY == 0) {
                out.println(i + "\t" + latencies[i] / NANOS_PER_MS);
            }
        }
        return latencies;
    }

    private static void throwIfWrong(byte[] sent, ConsumerRecords<byte[], byte[]> received) {
        if (received.isEmpty()) {
            throw wrong("poll() timed out before finding a result (timeout:[" + POLL_TIMEOUT_MS + "])");
        }
        byte[] read = received.iterator().next().value();
        if (!Arrays.equals(sent, read)) {
            throw wrong("The message read [" + text(read) + "] did not match the message sent [" + text(sent) + "]");
        }
        if (received.count() != 1) {
            throw wrong("Only one result was expected during this test. We found [" + received.count() + "]");
        }
    }

    private static String text(byte[] bytes) {
        return bytes == null ? "null" : new String(bytes, StandardCharsets.UTF_8);
    }

    private static ToolException wrong(String message) {
        return new ToolException("java.lang.RuntimeException", message);
    }

    private void report(long[] latencies) {
        double sumMs = 0;
        for (long latency : latencies) {
            sumMs += latency / NANOS_PER_MS;
        }
        out.printf(Locale.ROOT, "Avg latency: %.4f ms%n", sumMs / latencies.length);
        Arrays.sort(latencies);
        out.printf(
                Locale.ROOT,
                "Percentiles: 50th = %d, 99th = %d, 99.9th = %d%n",
                percentileMs(latencies, 0.5),
                percentileMs(latencies, 0.99),
                percentileMs(latencies, 0.999));
    }

    private static long percentileMs(long[] sorted, double share) {
        return sorted[(int) (sorted.length * share)] / 1_000_000;
    }
}
