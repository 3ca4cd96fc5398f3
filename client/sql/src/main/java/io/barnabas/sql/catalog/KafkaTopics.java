package io.barnabas.sql.catalog;

import io.barnabas.sql.connector.SchemaHeader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** The topics of a running cluster. */
public final class KafkaTopics implements Topics {
    /** The numbers of records that are read at the beginning and at the end of a topic. */
    private static final int OLDEST = 200;

    private static final int NEWEST = 800;
    private static final Duration TIME_LIMIT = Duration.ofMinutes(1);
    private static final int NOTICE_AFTER_SECONDS = 10;
    private static final Duration POLL = Duration.ofMillis(100);

    private final Map<String, Object> settings;
    private final KafkaConsumer<byte[], byte[]> consumer;

    /** @param client settings of Kafka's clients */
    public KafkaTopics(Map<String, String> client) {
        settings = new HashMap<>(client);
        settings.put("client.id", "kafka-sql");
        Map<String, Object> reader = new HashMap<>(settings);
        reader.putAll(Map.of(
                "allow.auto.create.topics", "false",
                // Retention may pass the offset at which a sample starts.
                "auto.offset.reset", "earliest",
                "enable.auto.commit", "false",
                "max.partition.fetch.bytes", "262144",
                "max.poll.records", String.valueOf(NEWEST)));
        reader.remove("group.id");
        consumer = new KafkaConsumer<>(reader, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    @Override
    public Set<String> names() {
        // This is a statement's first request, so a wrong address shows here. The client would be silent for a minute.
        CompletableFuture<Void> notice = CompletableFuture.runAsync(
                () -> System.err.println("Still waiting for the brokers at " + settings.get("bootstrap.servers")),
                CompletableFuture.delayedExecutor(NOTICE_AFTER_SECONDS, TimeUnit.SECONDS));
        try {
            return consumer.listTopics().keySet();
        } finally {
            notice.cancel(false);
        }
    }

    @Override
    public List<byte[]> sample(String topic) {
        List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                .map(info -> new TopicPartition(topic, info.partition()))
                .toList();
        Map<TopicPartition, Long> begins = consumer.beginningOffsets(partitions);
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
        List<TopicPartition> filled =
                partitions.stream().filter(p -> begins.get(p) < ends.get(p)).toList();
        if (filled.isEmpty()) {
            return List.of();
        }
        consumer.assign(filled);
        int newest = Math.max(1, NEWEST / filled.size());
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        boolean hasMore = false;
        for (TopicPartition partition : filled) {
            long start = Math.max(begins.get(partition), ends.get(partition) - newest);
            hasMore |= start > begins.get(partition);
            consumer.seek(partition, start);
        }
        read(records, ends, NEWEST);
        if (hasMore) {
            // Older records may have other fields.
            consumer.seekToBeginning(filled);
            read(records, ends, records.size() + OLDEST);
        }
        consumer.unsubscribe();
        return records.stream()
                .sorted(Comparator.comparingLong(ConsumerRecord::timestamp))
                .map(SchemaHeader::value)
                .toList();
    }

    /** Reads to the end, or until there are enough records. A transaction's marker is no record but has an offset. */
    private void read(List<ConsumerRecord<byte[], byte[]>> records, Map<TopicPartition, Long> ends, int enough) {
        Collection<TopicPartition> partitions = consumer.assignment();
        long deadline = System.nanoTime() + TIME_LIMIT.toNanos();
        while (records.size() < enough && partitions.stream().anyMatch(p -> consumer.position(p) < ends.get(p))) {
            if (System.nanoTime() - deadline > 0) {
                if (records.isEmpty()) {
                    // The topic would count as empty, and an INSERT would give it another format.
                    throw new TimeoutException("Could not read a record of the topic "
                            + partitions.iterator().next().topic());
                }
                return;
            }
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
                if (record.value() != null) {
                    records.add(record);
                }
            }
        }
    }

    @Override
    public void create(String topic) {
        try (Admin admin = Admin.create(settings)) {
            admin.createTopics(List.of(new NewTopic(topic, Optional.empty(), Optional.empty())))
                    .all()
                    .get();
        } catch (ExecutionException e) {
            throw new KafkaException(e.getCause().getMessage(), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KafkaException("Interrupted while the topic " + topic + " was created", e);
        }
    }

    @Override
    public void close() {
        consumer.close();
    }
}
