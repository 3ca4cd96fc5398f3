package io.barnabas.tests.integration;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A group member that runs Apache's Java consumer on its own thread. It polls, records the values, and commits. */
public final class GroupMember implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final KafkaConsumer<String, String> consumer;
    private final Thread thread;
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private volatile boolean closing;
    private volatile int generation = -1;
    private volatile Set<TopicPartition> owned = Set.of();
    private final Set<String> seen;

    /** @param seen collects the values that all members of the group read */
    public GroupMember(String bootstrap, String group, String topic, Set<String> seen, Map<String, String> settings) {
        Map<String, Object> all = new HashMap<>(Map.of(
                "bootstrap.servers", bootstrap,
                "group.id", group,
                "auto.offset.reset", "earliest",
                "enable.auto.commit", "false",
                "heartbeat.interval.ms", "300"));
        all.putAll(settings);
        this.seen = seen;
        this.consumer = new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
        this.thread = new Thread(() -> run(topic), "member of " + group);
        thread.setDaemon(true);
        thread.start();
    }

    public GroupMember(String bootstrap, String group, String topic) {
        this(bootstrap, group, topic, ConcurrentHashMap.newKeySet(), Map.of());
    }

    private void run(String topic) {
        try (consumer) {
            consumer.subscribe(Set.of(topic), new ConsumerRebalanceListener() {
                @Override
                public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                    owned = Set.of();
                }

                @Override
                public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                    generation = consumer.groupMetadata().generationId();
                }
            });
            while (!closing) {
                var records = consumer.poll(Duration.ofMillis(100));
                for (ConsumerRecord<String, String> each : records) {
                    seen.add(each.value());
                }
                if (!records.isEmpty()) {
                    consumer.commitSync();
                }
                generation = consumer.groupMetadata().generationId();
                owned = Set.copyOf(consumer.assignment());
            }
        } catch (Throwable e) {
            failure.set(e);
        }
    }

    public Set<TopicPartition> owned() {
        Throwable thrown = failure.get();
        if (thrown != null) {
            throw new AssertionError("a member failed", thrown);
        }
        return owned;
    }

    public int generation() {
        return generation;
    }

    public Set<String> seen() {
        return seen;
    }

    /** Closes the consumer and waits for its thread. A static member does not leave the group. */
    @Override
    public void close() {
        closing = true;
        try {
            thread.join(LIMIT.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        Throwable thrown = failure.get();
        if (thrown != null || thread.isAlive()) {
            throw new AssertionError("a member failed, or did not end", thrown);
        }
    }
}
