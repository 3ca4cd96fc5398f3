package io.barnabas.tests.integration;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes records with Apache's producer, and remembers the offset at which a consumer must find each. A value contains its key. */
public final class KeyedRecords {
    private static final Comparator<Entry> ORDER =
            Comparator.comparingInt(Entry::partition).thenComparingLong(Entry::offset);
    private static final String PADDING = " and some more text".repeat(10);

    private final BrokerCluster cluster;
    private final Map<String, List<Entry>> byTopic = new HashMap<>();
    private int sequence;

    public record Entry(int partition, long offset, String key, String value) {
        public static Entry of(ConsumerRecord<String, String> record) {
            return new Entry(record.partition(), record.offset(), record.key(), record.value());
        }
    }

    KeyedRecords(BrokerCluster cluster) {
        this.cluster = cluster;
    }

    /** An idempotent producer with small batches, so that a segment has several. */
    public KafkaProducer<String, String> producer(Map<String, String> further) {
        Map<String, Object> settings =
                new HashMap<>(Map.of("bootstrap.servers", cluster.bootstrap(), "batch.size", "4096", "linger.ms", "5"));
        settings.putAll(further);
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    /** Writes records of about 250 bytes to the partitions in turn, and returns them when all are acknowledged. */
    public List<Entry> write(
            KafkaProducer<String, String> producer, String topic, int count, IntFunction<String> keys) {
        int partitions = producer.partitionsFor(topic).size();
        List<ProducerRecord<String, String>> records = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String key = keys.apply(sequence);
            records.add(new ProducerRecord<>(topic, i % partitions, key, sequence++ + " of " + key + PADDING));
        }
        List<Future<RecordMetadata>> sent = records.stream().map(producer::send).toList();
        List<Entry> written = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                ProducerRecord<String, String> record = records.get(i);
                written.add(new Entry(record.partition(), sent.get(i).get().offset(), record.key(), record.value()));
            }
        } catch (InterruptedException | ExecutionException e) {
            throw new AssertionError("a record was not acknowledged", e);
        }
        byTopic.computeIfAbsent(topic, name -> new ArrayList<>()).addAll(written);
        return written;
    }

    /** The same with a new producer. */
    public List<Entry> write(String topic, String codec, int count, IntFunction<String> keys) {
        try (KafkaProducer<String, String> producer = producer(Map.of("compression.type", codec))) {
            return write(producer, topic, count, keys);
        }
    }

    /** These records must not be found any more. */
    public void forget(String topic, Predicate<Entry> gone) {
        byTopic.get(topic).removeIf(gone);
    }

    /** By partition and offset. */
    public List<Entry> expected(String topic) {
        return byTopic.get(topic).stream().sorted(ORDER).toList();
    }

    /** Reads the committed records, each partition with one fetch. */
    public List<Entry> read(String topic) {
        return read(topic, "read_committed");
    }

    public List<Entry> read(String topic, String isolation) {
        Map<String, String> settings = Map.of(
                "isolation.level", isolation, "max.partition.fetch.bytes", "16000000", "fetch.max.wait.ms", "10");
        return Events.read(cluster.bootstrap(), topic, settings).values().stream()
                .flatMap(List::stream)
                .map(Entry::of)
                .toList();
    }

    public void assertServed(String... topics) {
        for (String topic : topics) {
            assertFalse(expected(topic).isEmpty(), topic);
            assertIterableEquals(expected(topic), read(topic), topic);
        }
    }
}
