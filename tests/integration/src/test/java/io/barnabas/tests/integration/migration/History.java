package io.barnabas.tests.integration.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.Events;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The clients of {@link OldClusterIT}. They remember each acknowledged record and offset, and compare the cluster with that. */
final class History {
    /** The topic that is never compacted. */
    static final String EVENTS = "events";
    /** A topic that every release compacts. */
    static final String PRICES = "prices";
    /** A topic that Barnabas is the first to compact. */
    static final String USERS = "users";
    /** Like {@link #USERS}, but the broker chooses the codec and the timestamps. */
    static final String AUDIT = "audit";

    static final List<String> TOPICS = List.of(EVENTS, PRICES, USERS, AUDIT);
    static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4");
    static final Duration LIMIT = Duration.ofMinutes(2);

    private record Entry(long offset, String key, String value, long timestamp) {}

    private final String bootstrap;
    private final Map<TopicPartition, List<Entry>> written = new HashMap<>();
    private final Map<String, Map<TopicPartition, OffsetAndMetadata>> committed = new HashMap<>();
    private long clockMs = Instant.parse("2016-08-10T00:00:00Z").toEpochMilli();
    private boolean hasTimestamps;
    /** A search for a later time may find a transaction marker, which has the real time. */
    private long oldFormatsEndMs;

    History(String bootstrap) {
        this.bootstrap = bootstrap;
    }

    static List<TopicPartition> partitions(String topic) {
        return List.of(new TopicPartition(topic, 0), new TopicPartition(topic, 1));
    }

    /** Writes a batch of each codec to each partition, the offsets of a new group, and transactions if the format has them. */
    void write(int magic) throws Exception {
        hasTimestamps = magic > 0;
        for (String codec : CODECS) {
            try (var producer = producer(Map.of("compression.type", codec, "enable.idempotence", magic == 2))) {
                for (String topic : TOPICS) {
                    for (TopicPartition partition : partitions(topic)) {
                        writeBatch(producer, partition);
                    }
                }
            }
        }
        commitOffsets("group-" + committed.size());
        if (magic == 2) {
            abortAndCommit();
        } else {
            oldFormatsEndMs = clockMs;
        }
    }

    /** Compaction removes the first, the last and a middle record of this batch. It keeps a value and a tombstone. */
    void writeBatch(KafkaProducer<String, String> producer, TopicPartition partition)
            throws ExecutionException, InterruptedException {
        Map<ProducerRecord<String, String>, Future<RecordMetadata>> sent = new LinkedHashMap<>();
        for (String key :
                List.of("replaced", "kept-" + clockMs, "deleted-" + clockMs, "deleted-" + clockMs, "replaced")) {
            String value = sent.size() == 3 ? null : "value-" + clockMs;
            var record = new ProducerRecord<>(partition.topic(), partition.partition(), clockMs++, key, value);
            sent.put(record, producer.send(record));
        }
        producer.flush();
        for (var each : sent.entrySet()) {
            RecordMetadata stored = each.getValue().get();
            long timestamp = hasTimestamps ? stored.timestamp() : -1;
            var record = each.getKey();
            written.computeIfAbsent(partition, absent -> new ArrayList<>())
                    .add(new Entry(stored.offset(), record.key(), record.value(), timestamp));
        }
    }

    private void abortAndCommit() throws Exception {
        try (var producer = producer(Map.of("transactional.id", "shop", "enable.idempotence", true))) {
            producer.initTransactions();
            producer.beginTransaction();
            for (TopicPartition partition : partitions(USERS)) {
                // The aborted record must not replace the oldest kept one.
                String key = written.get(partition).get(1).key();
                producer.send(new ProducerRecord<>(USERS, partition.partition(), clockMs++, key, "aborted"));
            }
            producer.flush();
            producer.abortTransaction();
            producer.beginTransaction();
            for (TopicPartition partition : partitions(USERS)) {
                writeBatch(producer, partition);
            }
            producer.commitTransaction();
        }
        try (var producer = producer(Map.of("transactional.id", "shop", "enable.idempotence", true))) {
            // This returns when the markers are written.
            producer.initTransactions();
        }
    }

    /** The second commit replaces one record of the first one's batch. */
    private void commitOffsets(String group) {
        try (var consumer = consumer(Map.of("group.id", group))) {
            consumer.subscribe(List.of(EVENTS));
            Await.until(group + " reads", LIMIT, () -> !consumer.poll(Duration.ofSeconds(1))
                    .isEmpty());
            TopicPartition first = partitions(EVENTS).get(0);
            TopicPartition second = partitions(EVENTS).get(1);
            var end = new OffsetAndMetadata(written.get(first).size(), "note of " + group);
            consumer.commitSync(Map.of(first, new OffsetAndMetadata(1), second, end));
            consumer.commitSync(Map.of(first, end));
            committed.put(group, Map.of(first, end, second, end));
        }
    }

    /** @param compacted the topics that may lack a record if its key has a later one */
    void assertIntact(Set<String> compacted) {
        for (String topic : TOPICS) {
            var records = Events.read(
                    bootstrap, topic, Map.of("isolation.level", "read_committed", "fetch.max.wait.ms", "10"));
            for (TopicPartition partition : partitions(topic)) {
                List<Entry> found = records.getOrDefault(partition.partition(), List.of()).stream()
                        .map(each -> new Entry(each.offset(), each.key(), each.value(), each.timestamp()))
                        .toList();
                List<Entry> expected = new ArrayList<>(written.get(partition));
                if (compacted.contains(topic)) {
                    Map<String, Entry> latest = new HashMap<>();
                    expected.forEach(entry -> latest.put(entry.key(), entry));
                    expected.removeIf(entry -> !found.contains(entry) && !latest.containsValue(entry));
                }
                assertIterableEquals(expected, found, partition.toString());
            }
        }
        committed.forEach((group, offsets) -> {
            try (var consumer = consumer(Map.of("group.id", group))) {
                assertEquals(offsets, consumer.committed(offsets.keySet()), group);
            }
        });
    }

    /**
     * Returns the old-format records of {@link #USERS} that compaction keeps, as a console consumer prints them. With either broker, a
     * consumer of 0.10 stops at a segment of the new format that has lost its last record.
     */
    List<String> keptLines() {
        return partitions(USERS).stream()
                .flatMap(partition -> written.get(partition).stream())
                .filter(entry -> entry.timestamp() < oldFormatsEndMs)
                .filter(entry -> entry.key().startsWith("kept"))
                .map(entry -> entry.key() + "\t" + entry.value())
                .toList();
    }

    /** Only for our brokers. Apache's search ends at a segment without timestamps if its file is newer than the wanted time. */
    void assertFoundByTime() {
        try (var consumer = consumer(Map.of())) {
            for (TopicPartition partition : partitions(USERS)) {
                for (Entry entry : written.get(partition)) {
                    boolean isOld = entry.timestamp() >= 0 && entry.timestamp() < oldFormatsEndMs;
                    if (isOld && entry.key().startsWith("kept")) {
                        var found = consumer.offsetsForTimes(Map.of(partition, entry.timestamp()));
                        assertEquals(entry.offset(), found.get(partition).offset(), partition + " " + entry);
                    }
                }
            }
        }
    }

    /** Returns a producer that sends only when it is flushed, so that the batches are the same in each run. */
    KafkaProducer<String, String> producer(Map<String, ?> further) {
        Map<String, Object> settings =
                new HashMap<>(Map.of("bootstrap.servers", bootstrap, "linger.ms", 60_000, "enable.idempotence", false));
        settings.putAll(further);
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    KafkaConsumer<String, String> consumer(Map<String, ?> further) {
        Map<String, Object> settings = new HashMap<>(
                Map.of("bootstrap.servers", bootstrap, "auto.offset.reset", "earliest", "enable.auto.commit", false));
        settings.putAll(further);
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }
}
