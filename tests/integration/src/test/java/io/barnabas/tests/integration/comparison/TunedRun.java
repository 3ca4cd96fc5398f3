package io.barnabas.tests.integration.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tests.integration.comparison.TunedCase.Burst;
import io.barnabas.tests.integration.comparison.TunedCase.Item;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Plays one case on one cluster with Apache's clients, and notes the results that both products must share. */
final class TunedRun implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String STORED = "stored at ";

    private final TunedCluster cluster;
    private final TunedCase tuned;
    private final String name;
    private final List<TopicPartition> partitions;
    private final KafkaProducer<String, byte[]> producer;
    private final KafkaConsumer<String, byte[]> consumer;
    private final List<String> responses = new ArrayList<>();
    private final List<ConsumerRecord<String, byte[]>> received = new ArrayList<>();
    private int sent;
    private long visible;

    /** @param name the topic, the client id and the transactional id */
    TunedRun(TunedCluster cluster, TunedCase tuned, String name) {
        this.cluster = cluster;
        this.tuned = tuned;
        this.name = name;
        partitions = IntStream.range(0, tuned.partitions)
                .mapToObj(i -> new TopicPartition(name, i))
                .toList();
        Map<String, Object> settings = clientSettings(tuned.producer);
        if (tuned.isTransactional) {
            settings.put("transactional.id", name);
        }
        producer = new KafkaProducer<>(settings, new StringSerializer(), new ByteArraySerializer());
        settings = clientSettings(tuned.consumer);
        settings.put("auto.offset.reset", "none");
        consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new ByteArrayDeserializer());
    }

    private Map<String, Object> clientSettings(Map<String, Object> drawn) {
        Map<String, Object> settings = new HashMap<>(drawn);
        settings.putAll(
                Map.of("bootstrap.servers", cluster.brokers.bootstrap(), "client.id", name, "retry.backoff.ms", 20));
        return settings;
    }

    void prepare() {
        cluster.setQuotas(name, tuned);
        if (tuned.addsReplicas) {
            cluster.setReplicationRate(tuned.bytesPerSecond);
        }
        cluster.createTopic(name, tuned);
        if (tuned.isTransactional) {
            producer.initTransactions();
        }
    }

    void writeBacklog() {
        tuned.backlog.forEach(this::write);
    }

    void copyBacklog() {
        if (tuned.addsReplicas) {
            cluster.addReplicas(partitions);
        }
    }

    void readBacklog() {
        consumer.assign(partitions);
        partitions.forEach(partition -> consumer.seek(partition, 0));
        read();
    }

    void followTail() {
        for (Burst burst : tuned.tail) {
            write(burst);
            read();
        }
    }

    private void write(Burst burst) {
        if (tuned.isTransactional) {
            producer.beginTransaction();
        }
        List<CompletableFuture<String>> pending =
                burst.items().stream().map(this::send).toList();
        producer.flush();
        List<String> results = pending.stream().map(CompletableFuture::join).toList();
        responses.addAll(results);
        long stored = results.stream().filter(result -> result.contains(STORED)).count();
        boolean aborts = tuned.isTransactional && (burst.aborts() || stored < results.size());
        if (aborts) {
            producer.abortTransaction();
        } else if (tuned.isTransactional) {
            producer.commitTransaction();
        }
        visible += aborts && "read_committed".equals(tuned.consumer.get("isolation.level")) ? 0 : stored;
    }

    private CompletableFuture<String> send(Item item) {
        String key = "key-" + sent++;
        byte[] random = new byte[item.randomBytes()];
        new SplittableRandom(sent).nextBytes(random);
        var record = new ProducerRecord<>(
                name, item.partition(), item.timestampMs(), key, Arrays.copyOf(random, item.bytes()));
        record.headers().add("copy", key.getBytes(UTF_8));
        CompletableFuture<String> result = new CompletableFuture<>();
        producer.send(
                record,
                (stored, error) -> result.complete(
                        error == null
                                ? STORED + stored + " " + time(stored.timestamp())
                                : error.getClass().getSimpleName()));
        return result.thenApply(text -> key + ": " + text);
    }

    private void read() {
        long deadlineNs = System.nanoTime() + LIMIT.toNanos();
        while (received.size() < visible) {
            assertTrue(System.nanoTime() < deadlineNs, () -> "got " + received.size() + " of " + visible + " records");
            consumer.poll(Duration.ofMillis(100)).forEach(received::add);
        }
    }

    /** Returns the producer's responses, and for each partition its records and the result of a search by time. */
    List<String> results() {
        List<String> lines = new ArrayList<>(responses);
        for (TopicPartition partition : partitions) {
            var records = received.stream()
                    .filter(each -> each.partition() == partition.partition())
                    .toList();
            records.forEach(each -> lines.add(text(each)));
            var middle = records.get(records.size() / 2);
            if (middle.timestampType() == TimestampType.CREATE_TIME) {
                lines.add("search in " + partition + ": "
                        + cluster.admin.offset(partition, OffsetSpec.forTimestamp(middle.timestamp())));
            }
        }
        return lines;
    }

    private String text(ConsumerRecord<String, byte[]> record) {
        return record.key() + ": read at " + record.partition() + "@" + record.offset() + " " + record.timestampType()
                + " " + time(record.timestamp()) + ", value " + Arrays.hashCode(record.value()) + ", "
                + record.headers();
    }

    /** No timestamp of the load lies within the run, so such a time comes from a broker's clock. */
    private String time(long timestampMs) {
        boolean isNow = timestampMs >= tuned.startMs && timestampMs <= System.currentTimeMillis();
        return isNow ? "now" : (timestampMs - tuned.startMs) + " ms";
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
        consumer.close(Duration.ZERO);
        cluster.admin.delete(List.of(name));
    }
}
