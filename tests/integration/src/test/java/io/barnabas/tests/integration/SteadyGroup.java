package io.barnabas.tests.integration;

import io.barnabas.common.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * A consumer group of kafka-clients that reads and commits during faults. It checks that the new owner of a partition
 * begins at or after the last acknowledged commit, that offsets only rise while a partition is owned, and that every record
 * is processed in the end.
 *
 * <p>There is one exception. If a member closes a connection during a network cut, TCP still delivers its commit when the
 * network is back. That commit replaces newer ones of the same generation, with Apache's brokers as well. So a new owner may
 * also begin at exactly the offset of such an abandoned commit.
 */
public final class SteadyGroup implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private static final Map<String, String> SHORT_TIMEOUTS = Map.of(
            "session.timeout.ms", "6000",
            "heartbeat.interval.ms", "500",
            "request.timeout.ms", "5000",
            "default.api.timeout.ms", "10000",
            "reconnect.backoff.max.ms", "500",
            "metadata.max.age.ms", "5000");

    private final Map<String, Object> settings =
            new HashMap<>(Map.of("auto.offset.reset", "earliest", "enable.auto.commit", "false"));
    private final String group;
    private final String topic;
    private final Map<TopicPartition, Long> committed = new ConcurrentHashMap<>();
    private final Set<Commit> abandoned = ConcurrentHashMap.newKeySet();
    private final Map<Integer, BitSet> processed = new HashMap<>();
    private final ConcurrentLinkedQueue<String> wrong = new ConcurrentLinkedQueue<>();
    private final AtomicInteger commits = new AtomicInteger();
    private final List<Thread> members = new ArrayList<>();
    private volatile boolean stopping;

    private record Commit(TopicPartition partition, long offset) {}

    public SteadyGroup(String bootstrap, String group, String topic, int size) {
        this(bootstrap, group, topic, size, SHORT_TIMEOUTS);
    }

    /** @param timeouts the settings that replace the consumer's defaults */
    public SteadyGroup(String bootstrap, String group, String topic, int size, Map<String, String> timeouts) {
        settings.putAll(timeouts);
        settings.put("bootstrap.servers", bootstrap);
        settings.put("group.id", group);
        this.group = group;
        this.topic = topic;
        for (int i = 0; i < size; i++) {
            Thread member = new Thread(() -> new Member().run(), group + "-" + i);
            member.setDaemon(true);
            members.add(member);
            member.start();
        }
    }

    private final class Member implements ConsumerRebalanceListener {
        private final KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        private final Metric closedConnections = consumer.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals("connection-close-total"))
                .findAny()
                .orElseThrow();
        /** The last acknowledged commit of each owned partition, at the time of its assignment. */
        private final Map<TopicPartition, Long> starts = new HashMap<>();
        /** The last record that was read from each owned partition since its assignment. */
        private final Map<TopicPartition, ConsumerRecord<String, String>> lastRead = new HashMap<>();

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            lastRead.keySet().removeAll(partitions);
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            partitions.forEach(partition -> starts.put(partition, committed.getOrDefault(partition, 0L)));
        }

        void run() {
            try (consumer) {
                consumer.subscribe(Set.of(topic), this);
                while (!stopping) {
                    ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(100));
                    records.forEach(this::process);
                    if (!records.isEmpty()) {
                        commit();
                    }
                }
            } catch (RuntimeException | Error e) {
                wrong.add(Thread.currentThread().getName() + " failed: " + e);
            }
        }

        private void process(ConsumerRecord<String, String> record) {
            TopicPartition partition = new TopicPartition(record.topic(), record.partition());
            checkOrder(partition, lastRead.put(partition, record), record.offset());
            synchronized (processed) {
                processed.computeIfAbsent(record.partition(), p -> new BitSet()).set(Math.toIntExact(record.offset()));
            }
        }

        private void checkOrder(TopicPartition partition, ConsumerRecord<String, String> last, long offset) {
            if (last != null && offset <= last.offset()) {
                wrong.add(partition + ": a member read offset " + offset + " after offset " + last.offset());
            }
            long start = starts.get(partition);
            if (last == null && offset < start && !abandoned.contains(new Commit(partition, offset))) {
                wrong.add(
                        partition + ": the new owner began at offset " + offset + ", but " + start + " was committed");
            }
        }

        private void commit() {
            Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
            // Without the leader epoch, the next owner may ask a replaced leader, and reset its position (KIP-320).
            lastRead.forEach((partition, last) ->
                    offsets.put(partition, new OffsetAndMetadata(last.offset() + 1, last.leaderEpoch(), "")));
            Object closedBefore = closedConnections.metricValue();
            boolean timedOut = false;
            try {
                consumer.commitSync(offsets);
                offsets.forEach((partition, offset) -> committed.merge(partition, offset.offset(), Math::max));
                commits.incrementAndGet();
            } catch (CommitFailedException | RebalanceInProgressException | RetriableException e) {
                timedOut = e instanceof RetriableException;
            }
            // The consumer repeats a commit on a new connection without telling its caller.
            if (timedOut || !closedConnections.metricValue().equals(closedBefore)) {
                offsets.forEach((partition, offset) -> abandoned.add(new Commit(partition, offset.offset())));
            }
        }
    }

    private int processedCount() {
        synchronized (processed) {
            return processed.values().stream().mapToInt(BitSet::cardinality).sum();
        }
    }

    public int commits() {
        return commits.get();
    }

    /** The checks that have failed so far, for example because a committed offset was lost. */
    public List<String> violations() {
        return List.copyOf(wrong);
    }

    /** The offset after the highest one that was processed. */
    public int end(int partition) {
        synchronized (processed) {
            return processed.getOrDefault(partition, new BitSet()).length();
        }
    }

    /** Waits until the members together have processed {@code records} more records. */
    public void awaitMore(int records, BrokerCluster cluster) {
        int goal = processedCount() + records;
        Await.until(
                group + " processes " + records + " more records",
                LIMIT,
                () -> processedCount() >= goal || !wrong.isEmpty(),
                () -> this + "\n" + cluster.state());
        throwIfWrong();
    }

    /** Waits until every acknowledged record is processed, then closes the members. */
    public void finish(Ledger ledger, BrokerCluster cluster) {
        Await.until(
                group + " processes every record",
                LIMIT,
                () -> missing(ledger) == 0 || !wrong.isEmpty(),
                () -> missing(ledger) + " missing, " + this + "\n" + cluster.state());
        close();
        throwIfWrong();
    }

    private int missing(Ledger ledger) {
        int missing = 0;
        synchronized (processed) {
            for (int partition = 0; partition < ledger.partitions(); partition++) {
                BitSet left = ledger.offsets(partition);
                left.andNot(processed.getOrDefault(partition, new BitSet()));
                missing += left.cardinality();
            }
        }
        return missing;
    }

    private void throwIfWrong() {
        if (!wrong.isEmpty()) {
            throw new AssertionError(group + ": " + String.join("\n", wrong));
        }
    }

    @Override
    public String toString() {
        return group + ": " + processedCount() + " processed, " + commits + " commits, " + wrong;
    }

    @Override
    public void close() {
        stopping = true;
        try {
            for (Thread member : members) {
                member.join(Duration.ofSeconds(20).toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
