package io.barnabas.tests.integration.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.Ledger;
import io.barnabas.tests.integration.RecordSink;
import io.barnabas.tests.integration.SteadyGroup;
import io.barnabas.tests.integration.SteadyProducer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Apache's Java clients with their default time-outs, on three brokers. Broker N is the preferred leader of partition N - 1 of each topic.
 * So each broker also coordinates one group and one transactional producer, which use the partitions of all brokers.
 */
final class LoadOnEachBroker implements AutoCloseable {
    static final Duration LIMIT = Duration.ofSeconds(90);
    static final String ACKS_ALL = "acks-all";
    static final String ACKS_ONE = "acks-one";
    static final String ONE_REPLICA = "one-replica";
    static final List<String> REPLICATED =
            List.of(ACKS_ALL, ACKS_ONE, "0", "1", "2", "__consumer_offsets", "__transaction_state");

    private static final int BROKERS = 3;
    /** Each names a group, a transactional producer and that producer's topic. Its hash selects the partition with the same number. */
    private static final List<String> IDS = List.of("0", "1", "2");

    private static final Map<String, String> DEFAULT_TIMEOUTS = Map.of(
            "request.timeout.ms", "30000",
            "delivery.timeout.ms", "120000",
            "reconnect.backoff.max.ms", "1000",
            "metadata.max.age.ms", "300000");

    private final BrokerCluster cluster;
    private final Map<String, SteadyProducer> producers = new HashMap<>();
    private final List<SteadyGroup> groups = new ArrayList<>();
    private final ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();
    private final Progress transactions =
            new Progress("transactions", i -> ledger(IDS.get(i)).acknowledged());
    private final List<Progress> clients = List.of(
            new Progress(ACKS_ALL, i -> ledger(ACKS_ALL).acknowledged(i)),
            new Progress(ACKS_ONE, i -> ledger(ACKS_ONE).acknowledged(i)),
            new Progress(ONE_REPLICA, i -> ledger(ONE_REPLICA).acknowledged(i)),
            new Progress(
                    "group reads",
                    i -> groups.stream().mapToInt(group -> group.end(i)).min().orElseThrow()),
            new Progress("group commits", i -> groups.get(i).commits()),
            transactions);

    LoadOnEachBroker(BrokerCluster cluster) {
        this.cluster = cluster;
    }

    void start(ClusterAdmin admin) {
        REPLICATED.forEach(topic -> admin.create(topic, List.of(List.of(1, 2, 3), List.of(2, 3, 1), List.of(3, 1, 2))));
        admin.create(
                new NewTopic(ONE_REPLICA, Map.of(0, List.of(1), 1, List.of(2), 2, List.of(3)))
                        .configs(Map.of("min.insync.replicas", "1")),
                1);
        produce(ACKS_ALL, Map.of());
        produce(ACKS_ONE, Map.of("acks", "1", "enable.idempotence", "false"));
        produce(ONE_REPLICA, Map.of());
        for (String id : IDS) {
            groups.add(new SteadyGroup(cluster.bootstrap(), id, ACKS_ALL, 1, Map.of()));
            producers.put(id, new SteadyProducer(transactionForEachRecord(id), id, BROKERS, 3));
        }
        awaitProgress();
        var unused =
                sampler.scheduleWithFixedDelay(() -> clients.forEach(Progress::sample), 0, 50, TimeUnit.MILLISECONDS);
    }

    private void produce(String topic, Map<String, String> further) {
        Map<String, String> settings = new HashMap<>(DEFAULT_TIMEOUTS);
        settings.putAll(further);
        producers.put(topic, SteadyProducer.apache(cluster.bootstrap(), settings, topic, BROKERS, 15));
    }

    private RecordSink transactionForEachRecord(String id) {
        KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap(), "transactional.id", id),
                new StringSerializer(),
                new StringSerializer());
        producer.initTransactions();
        return new RecordSink() {
            @Override
            public void send(String topic, int partition, String key, String value, Outcome outcome) {
                producer.beginTransaction();
                long[] offset = new long[1];
                producer.send(
                        new ProducerRecord<>(topic, partition, key, value),
                        (written, failure) -> offset[0] = written.offset());
                producer.commitTransaction();
                outcome.on(offset[0], null);
            }

            @Override
            public void close() {
                producer.close(LIMIT);
            }
        };
    }

    private Ledger ledger(String topic) {
        return producers.get(topic).ledger();
    }

    void awaitProgress() {
        // Answers to earlier records prove nothing about a fault that has just begun.
        int sent = ledger(ACKS_ALL).sent() / BROKERS + 1;
        clients.get(0).awaitAbove(i -> sent);
        clients.stream().filter(each -> each != transactions).forEach(Progress::awaitMore);
        // One transaction may be in flight. The next ones use each partition.
        IDS.forEach(id -> producers.get(id).awaitMore(1 + BROKERS, cluster));
    }

    /** Prints the longest pauses since the last call. */
    void printPauses(String when) {
        System.out.printf(
                "%tT Pauses in seconds for brokers 1, 2 and 3, %s: %s%n",
                System.currentTimeMillis(),
                when,
                String.join(", ", clients.stream().map(Progress::takePauses).toList()));
    }

    /** Stops the clients. Checks that no record has failed, that each is stored once, and that the groups have read theirs. */
    void finish() {
        producers
                .values()
                .forEach(producer -> assertEquals(List.of(), producer.finish().failures()));
        groups.forEach(group -> group.finish(ledger(ACKS_ALL), cluster));
        // Records with acks=1 and transactions become readable only after their acknowledgement.
        producers
                .keySet()
                .forEach(topic -> Await.until("all records of " + topic + " are readable", LIMIT, () -> {
                    var found = Events.read(
                            cluster.bootstrap(),
                            topic,
                            Map.of("isolation.level", "read_committed", "fetch.max.wait.ms", "10"));
                    if (found.values().stream().mapToInt(List::size).sum()
                            < ledger(topic).sent()) {
                        return false;
                    }
                    ledger(topic).assertHeldBy(found);
                    return true;
                }));
    }

    @Override
    public void close() {
        sampler.shutdownNow();
        producers.values().forEach(SteadyProducer::close);
        groups.forEach(SteadyGroup::close);
    }

    /** A count for each broker, which rises while one kind of client makes progress. */
    private static final class Progress {
        private final String name;
        private final IntUnaryOperator count;
        private final int[] sampled = new int[BROKERS];
        private final long[] changedAtMs = new long[BROKERS];
        private final long[] longestPauseMs = new long[BROKERS];

        Progress(String name, IntUnaryOperator count) {
            this.name = name;
            this.count = count;
        }

        void awaitMore() {
            int[] before = IntStream.range(0, BROKERS).map(count).toArray();
            awaitAbove(i -> before[i] + 1);
        }

        void awaitAbove(IntUnaryOperator goal) {
            Await.until(
                    "progress of " + name,
                    LIMIT,
                    () -> IntStream.range(0, BROKERS).allMatch(i -> count.applyAsInt(i) > goal.applyAsInt(i)),
                    this::takePauses);
        }

        synchronized void sample() {
            long nowMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
            for (int i = 0; i < BROKERS; i++) {
                if (sampled[i] != count.applyAsInt(i)) {
                    sampled[i] = count.applyAsInt(i);
                    changedAtMs[i] = nowMs;
                }
                longestPauseMs[i] = Math.max(longestPauseMs[i], nowMs - changedAtMs[i]);
            }
        }

        synchronized String takePauses() {
            String text = name + " "
                    + Arrays.stream(longestPauseMs)
                            .mapToObj(ms -> Math.round(ms / 1000.0))
                            .toList();
            Arrays.fill(longestPauseMs, 0);
            return text;
        }
    }
}
