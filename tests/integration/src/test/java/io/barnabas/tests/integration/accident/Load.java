package io.barnabas.tests.integration.accident;

import static io.barnabas.tests.integration.accident.Site.VICTIM;

import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.RecordSink;
import io.barnabas.tests.integration.SteadyGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The clients of a {@link Site}: Apache's Java clients on every kind of topic, and two groups. The victim coordinates one of the groups.
 *
 * <p>Each topic has one partition and its own producer, so that a partition that waits delays no other. The producer sends a numbered
 * record again until it is acknowledged, and only then the next one. A consumer reads all topics from their start, again and again. So a
 * partition is served while higher numbers arrive, and each number that is missing below them is a lost record.
 */
final class Load implements AutoCloseable {
    static final List<Topic> TOPICS = topics();
    static final List<Topic> MOVING = TOPICS.stream()
            .filter(topic -> topic.replicas().size() == 2 && topic.acksAll())
            .toList();

    private static final long WRITE_INTERVAL_MS = 500;
    private static final long REREAD_INTERVAL_MS = 4_000;
    /** A shorter silence is no pause, because a busy machine can cause it. */
    private static final long PAUSE_MS = 3_000;
    /** A partition is down after this silence, which is twice the time-out after which the clients try another broker. */
    private static final long DOWN_MS = 10_000;

    private final Map<String, TopicFlow> topics = new TreeMap<>();
    private final List<Flow> flows = new ArrayList<>();
    private final KafkaConsumer<String, String> consumer;
    private final CompletableFuture<Void> running;
    private volatile boolean stopping;

    record Topic(String name, List<Integer> replicas, int minInSync, boolean acksAll, boolean isCompacted) {
        TopicPartition partition() {
            return new TopicPartition(name, 0);
        }
    }

    /**
     * The state of a partition, or of a group and its commits.
     *
     * @param needsVictim whether it has too few replicas for {@code min.insync.replicas} without the victim
     * @param isServed whether new records are acknowledged and can be read
     * @param isReadable whether at least old records can be read
     * @param isWiped whether even the first record is lost, which all replicas had before the fault
     */
    record Result(
            String name,
            boolean acksAll,
            boolean needsVictim,
            boolean isServed,
            boolean isReadable,
            int acknowledged,
            int lost,
            boolean isWiped) {}

    /** Returns each kind of topic once with the victim as its leader, once as its follower, and if possible once without it. */
    private static List<Topic> topics() {
        List<Topic> all = new ArrayList<>();
        for (List<Integer> replicas : List.of(
                List.of(VICTIM, 1, 2), List.of(1, VICTIM, 2), List.of(VICTIM, 1), List.of(1, VICTIM), List.of(2, 1))) {
            String role = replicas.get(0) == VICTIM ? "led" : replicas.contains(VICTIM) ? "followed" : "elsewhere";
            String prefix = role + "-rf" + replicas.size();
            for (int minInSync = 1; minInSync <= 2; minInSync++) {
                all.add(new Topic(prefix + "-min" + minInSync + "-all", replicas, minInSync, true, false));
                all.add(new Topic(prefix + "-min" + minInSync + "-one", replicas, minInSync, false, false));
            }
            if (replicas.size() == 2) {
                all.add(new Topic(prefix + "-compacted", replicas, 1, true, true));
            }
        }
        return all;
    }

    static void createTopics(ClusterAdmin admin) {
        admin.create(
                new NewTopic("__consumer_offsets", Map.of(0, List.of(VICTIM, 1, 2), 1, List.of(1, VICTIM, 2)))
                        .configs(Map.of("cleanup.policy", "compact")),
                3);
        // One at a time. On a busy machine, Apache Kafka needs longer for all than the client's request timeout, and
        // the retry fails because the topics exist.
        for (Topic topic : TOPICS) {
            Map<String, String> configs = topic.isCompacted()
                    ? Map.of("cleanup.policy", "compact", "segment.ms", "10000", "min.cleanable.dirty.ratio", "0.01")
                    : Map.of("min.insync.replicas", "" + topic.minInSync());
            NewTopic created = new NewTopic(topic.name(), Map.of(0, topic.replicas())).configs(configs);
            ClusterAdmin.get(admin.admin().createTopics(List.of(created)).all());
        }
    }

    Load(String bootstrap) {
        TOPICS.forEach(topic -> topics.put(topic.name(), new TopicFlow(bootstrap, topic)));
        flows.addAll(topics.values());
        // The hash of each id selects the partition of __consumer_offsets with the same number.
        List.of("0", "1").forEach(id -> flows.add(new GroupFlow(bootstrap, id)));
        consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers", bootstrap,
                        "auto.offset.reset", "earliest",
                        "fetch.max.wait.ms", "200",
                        "request.timeout.ms", "5000",
                        "metadata.max.age.ms", "5000"),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.assign(TOPICS.stream().map(Topic::partition).toList());
        running = CompletableFuture.runAsync(this::run, task -> new Thread(task, "load").start());
    }

    static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private void run() {
        long writtenAtMs = nowMs();
        long rereadAtMs = nowMs();
        while (!stopping) {
            var records = consumer.poll(Duration.ofMillis(100));
            synchronized (this) {
                records.forEach(record -> topics.get(record.topic()).onRead(record.key()));
                if (nowMs() - writtenAtMs >= WRITE_INTERVAL_MS) {
                    writtenAtMs = nowMs();
                    flows.forEach(Flow::tick);
                }
                if (nowMs() - rereadAtMs >= REREAD_INTERVAL_MS) {
                    rereadAtMs = nowMs();
                    topics.values().forEach(TopicFlow::reread);
                }
            }
        }
    }

    /** Makes the moving topics so large that a throttled move takes minutes. */
    void addBallast() {
        for (Topic topic : MOVING) {
            KafkaProducer<String, String> producer = topics.get(topic.name()).producer;
            for (int i = 0; i < 300; i++) {
                var unused = producer.send(new ProducerRecord<>(topic.name(), "ballast " + i, "x".repeat(1000)));
            }
            producer.flush();
        }
    }

    synchronized boolean hasBegun() {
        return flows.stream().allMatch(flow -> flow.progress > 2);
    }

    synchronized List<Result> results() {
        if (running.isCompletedExceptionally()) {
            running.join();
        }
        return flows.stream().map(Flow::result).toList();
    }

    /** Returns when the last pause of a served partition or group ended. */
    synchronized long resumedAtMs() {
        return flows.stream()
                .filter(Flow::isServed)
                .mapToLong(flow -> flow.resumedAtMs)
                .max()
                .orElse(nowMs());
    }

    /** Returns when the last pause began or ended. */
    synchronized long changedAtMs() {
        return flows.stream()
                .mapToLong(flow -> nowMs() - flow.progressAtMs > PAUSE_MS ? flow.progressAtMs : flow.resumedAtMs)
                .max()
                .orElseThrow();
    }

    @Override
    public void close() {
        stopping = true;
        running.exceptionally(reportedByResults -> null).join();
        consumer.close(Duration.ZERO);
        flows.forEach(Flow::close);
    }

    /** The progress of one partition or group. */
    private abstract static class Flow {
        /** The number of records that could be read, or of the group's commits. */
        int progress;

        long progressAtMs = nowMs();
        long resumedAtMs = nowMs();

        void advanceTo(int count) {
            if (count > progress) {
                if (nowMs() - progressAtMs > PAUSE_MS) {
                    resumedAtMs = nowMs();
                }
                progress = count;
                progressAtMs = nowMs();
            }
        }

        boolean isServed() {
            return nowMs() - progressAtMs < DOWN_MS;
        }

        abstract void tick();

        abstract Result result();

        abstract void close();
    }

    private final class TopicFlow extends Flow {
        private final Topic topic;
        private final KafkaProducer<String, String> producer;
        private final AtomicInteger acknowledged = new AtomicInteger();
        private volatile boolean isSending;
        /** The numbers that the consumer has read since it last went back to the start. */
        private BitSet reading = new BitSet();
        /** The numbers of the last pass that has found any. */
        private BitSet read = new BitSet();

        private long readAtMs = nowMs();

        TopicFlow(String bootstrap, Topic topic) {
            this.topic = topic;
            Map<String, Object> settings = new HashMap<>(RecordSink.SETTINGS);
            settings.putAll(Map.of("bootstrap.servers", bootstrap, "max.block.ms", "0"));
            if (!topic.acksAll()) {
                settings.putAll(Map.of("acks", "1", "enable.idempotence", "false"));
            }
            producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        }

        @Override
        void tick() {
            if (isSending) {
                return;
            }
            isSending = true;
            if (topic.isCompacted()) {
                // The numbered records have distinct keys, so that the cleaner must keep them. This one gives it work.
                var unused = producer.send(new ProducerRecord<>(topic.name(), "overwritten", ""));
            }
            var unused = producer.send(new ProducerRecord<>(topic.name(), "" + acknowledged, ""), (done, failure) -> {
                if (failure == null) {
                    acknowledged.incrementAndGet();
                }
                isSending = false;
            });
        }

        void onRead(String key) {
            if (Character.isDigit(key.charAt(0))) {
                reading.set(Integer.parseInt(key));
                readAtMs = nowMs();
                advanceTo(reading.length());
            }
        }

        void reread() {
            if (!reading.isEmpty()) {
                read = reading;
                reading = new BitSet();
            }
            consumer.seek(topic.partition(), 0);
        }

        @Override
        Result result() {
            return new Result(
                    topic.name(),
                    topic.acksAll(),
                    topic.replicas().contains(VICTIM) && topic.replicas().size() == topic.minInSync(),
                    isServed(),
                    nowMs() - readAtMs < DOWN_MS,
                    acknowledged.get(),
                    read.length() - read.cardinality(),
                    read.nextSetBit(0) > 0);
        }

        @Override
        void close() {
            producer.close(Duration.ZERO);
        }
    }

    private static final class GroupFlow extends Flow {
        private final String id;
        private final SteadyGroup group;

        GroupFlow(String bootstrap, String id) {
            this.id = id;
            this.group = new SteadyGroup(bootstrap, id, "followed-rf3-min2-all", 1);
        }

        @Override
        void tick() {
            advanceTo(group.commits());
        }

        /** A group notices that commits are lost, but not how many. So each such event counts as one record. */
        @Override
        Result result() {
            int lost = group.violations().size();
            return new Result("group " + id, true, false, isServed(), isServed(), progress, lost, lost > 0);
        }

        @Override
        void close() {
            group.violations().forEach(System.out::println);
            group.close();
        }
    }
}
