package io.barnabas.tests.streams;

import io.barnabas.common.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Collects the committed values of an output topic by key, in order. It is not thread-safe. */
final class Output<V> implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(200);

    private final String topic;
    private final KafkaConsumer<String, V> consumer;
    private final Map<String, List<V>> values = new TreeMap<>();
    private long size;

    Output(String bootstrap, String topic, int partitions, Deserializer<V> deserializer) {
        this.topic = topic;
        consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers", bootstrap,
                        "isolation.level", "read_committed",
                        "auto.offset.reset", "earliest",
                        "enable.auto.commit", "false",
                        "default.api.timeout.ms", "60000"),
                new StringDeserializer(),
                deserializer);
        List<TopicPartition> all = new ArrayList<>();
        for (int i = 0; i < partitions; i++) {
            all.add(new TopicPartition(topic, i));
        }
        consumer.assign(all);
    }

    /** Polls once and returns the number of records read so far. */
    long read() {
        for (ConsumerRecord<String, V> record : consumer.poll(POLL)) {
            values.computeIfAbsent(record.key(), key -> new ArrayList<>()).add(record.value());
            size++;
        }
        return size;
    }

    void readToEnd(Duration limit) {
        Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment());
        Await.until(topic + " is read up to " + ends, limit, () -> {
            read();
            return ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
        });
    }

    Map<String, List<V>> values() {
        return values;
    }

    @Override
    public String toString() {
        return topic + ": " + size + " records";
    }

    @Override
    public void close() {
        consumer.close();
    }
}
