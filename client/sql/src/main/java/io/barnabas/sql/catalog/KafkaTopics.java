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
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** The topics of a running cluster. */
public final class KafkaTopics implements Topics {
    /** The numbers of records that are read at the beginning and at the end of a topic. */
    private static final int OLDEST = 200;

    private static final int NEWEST = 800;
    private static final Duration TIME_LIMIT = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(100);

    private final Map<String, Object> settings;
    private final KafkaConsumer<byte[], byte[]> consumer;

    /** @param client settings of Kafka's clients */
    public KafkaTopics(Map<String, String> client) {
        settings = new HashMap<>(Map.of("default.api.timeout.ms", "10000", "request.timeout.ms", "8000"));
        settings.putAll(client);
        settings.put("client.id", "kafka-sql");
        Map<String, Object> reader = new HashMap<>(settings);
        reader.putAll(Map.of(
                "allow.auto.create.topics", "false",
                "enable.auto.commit", "false",
                "max.partition.fetch.bytes", "262144",
                "max.poll.records", String.valueOf(NEWEST)));
        reader.remove("group.id");
        consumer = new KafkaConsumer<>(reader, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    @Override
    public Set<String> names() {
        return consumer.listTopics().keySet();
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
        while (records.size() < enough
                && System.nanoTime() < deadline
                && partitions.stream().anyMatch(p -> consumer.position(p) < ends.get(p))) {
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
