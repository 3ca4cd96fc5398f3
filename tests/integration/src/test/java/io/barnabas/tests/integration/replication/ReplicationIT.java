package io.barnabas.tests.integration.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.LogFiles;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests replication on three broker processes: the in-sync set, acks=all, fetching from followers, deletions, and a failed log
 * directory. The tests also pass with Apache's brokers (-Dreplication.product=APACHE).
 */
@Tag("thorough")
class ReplicationIT {
    private static final Product PRODUCT =
            Product.valueOf(System.getProperty("replication.product", Product.BARNABAS.name()));
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final TopicPartition TP = new TopicPartition("orders", 0);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    /** The session timeout is much longer than the allowed lag, so only the leader can remove a follower from the in-sync set. */
    @Test
    void shouldLetPausedFollowersFallOutAndJoinAgain() throws Exception {
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster cluster = logs.of(new BrokerCluster(
                        work,
                        zooKeeper,
                        3,
                        BrokerCluster.FOUR_NETWORK_THREADS,
                        "zookeeper.session.timeout.ms=40000",
                        "replica.lag.time.max.ms=3000",
                        "replica.fetch.wait.max.ms=500"))) {
            cluster.start(PRODUCT);
            try (ClusterAdmin admin = new ClusterAdmin(cluster);
                    KafkaProducer<String, String> producer = producer(cluster)) {
                // The controller must keep running to confirm the leader's changes of the in-sync set.
                int leader = admin.controller();
                int second = leader % 3 + 1;
                int third = second % 3 + 1;
                admin.create("orders", List.of(List.of(leader, second, third)));
                send(producer);
                cluster.broker(third).pause();
                awaitIsr(producer, admin, Set.of(leader, second));
                send(producer);

                cluster.broker(second).pause();
                awaitRefusal(cluster);

                cluster.broker(second).resume();
                cluster.broker(third).resume();
                admin.awaitInSync("orders", 3);
                long end = send(producer);
                assertEquals(end + 1, latest(admin));
            }
            // A broker that was paused may have reported the in-sync set from before its pause.
            LogFiles.awaitReplicated(cluster, "orders");
            cluster.terminate();
            LogFiles.assertReplicasAlike(cluster, "orders");
        }
    }

    @Test
    void shouldServeConsumersWhereTheyAreAndDeleteEverywhere() throws Exception {
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster cluster = logs.of(new BrokerCluster(
                        work,
                        zooKeeper,
                        3,
                        BrokerCluster.FOUR_NETWORK_THREADS,
                        "replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector"))) {
            for (ClusterBroker broker : cluster.brokers()) {
                broker.launch(PRODUCT, "broker.rack=rack-" + broker.id());
            }
            cluster.brokers().forEach(ClusterBroker::awaitStarted);
            try (ClusterAdmin admin = new ClusterAdmin(cluster);
                    KafkaProducer<String, String> producer = producer(cluster)) {
                admin.create("orders", List.of(List.of(1, 2, 3)));
                for (int i = 0; i < 10; i++) {
                    send(producer);
                }
                assertEquals(3, readFrom(cluster, "rack-3"));
                assertEquals(-1, readFrom(cluster, "rack-1"), "the leader's own rack");
                assertEquals(-1, readFrom(cluster, "rack-nobody"));

                var deleted = admin.admin().deleteRecords(Map.of(TP, RecordsToDelete.beforeOffset(4)));
                assertEquals(
                        4, ClusterAdmin.get(deleted.lowWatermarks().get(TP)).lowWatermark());
                cluster.broker(1).kill();
                admin.awaitBrokers(2, 3);
                admin.awaitLeader("orders", 0, 2);
                assertEquals(4, earliest(admin), "the low watermark was everybody's");
            }
        }
    }

    @Test
    void shouldGoOnWithOneLogDirectoryWhenTheOtherFails() throws Exception {
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster cluster = logs.of(new BrokerCluster(
                        work,
                        zooKeeper,
                        3,
                        BrokerCluster.FOUR_NETWORK_THREADS,
                        "replica.high.watermark.checkpoint.interval.ms=1000"))) {
            Path good = cluster.broker(1).dataDir();
            Path bad = work.resolve("data-1-bad");
            cluster.broker(1).launch(PRODUCT, "log.dirs=" + good + "," + bad);
            cluster.broker(2).launch(PRODUCT);
            cluster.broker(3).launch(PRODUCT);
            cluster.brokers().forEach(ClusterBroker::awaitStarted);
            try (ClusterAdmin admin = new ClusterAdmin(cluster);
                    KafkaProducer<String, String> producer = producer(cluster)) {
                admin.create(
                        "orders",
                        IntStream.range(0, 6).mapToObj(i -> List.of(1, 2, 3)).toList());
                // The in-sync sets name broker 1 before it has made the logs.
                Await.until("broker 1 has all logs", LIMIT, () -> IntStream.range(0, 6)
                        .mapToObj(i -> "orders-" + i)
                        .allMatch(log -> Files.isDirectory(good.resolve(log)) || Files.isDirectory(bad.resolve(log))));
                List<Integer> lost = IntStream.range(0, 6)
                        .filter(i -> Files.isDirectory(bad.resolve("orders-" + i)))
                        .boxed()
                        .toList();
                assertTrue(!lost.isEmpty() && lost.size() < 6, "both directories are in use: " + lost);

                Files.move(bad, work.resolve("data-1-gone"));
                Await.until(
                        "broker 1 leads what it still has and nothing else",
                        LIMIT,
                        () -> admin.describe("orders").values().stream()
                                .allMatch(info -> info.leader().id() == 1 != lost.contains(info.partition())
                                        && info.isr().stream()
                                                        .map(Node::id)
                                                        .toList()
                                                        .contains(1)
                                                != lost.contains(info.partition())),
                        () -> admin.describe("orders") + "\n" + cluster.state());
                for (int partition = 0; partition < 6; partition++) {
                    producer.send(new ProducerRecord<>("orders", partition, "key", "after"))
                            .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
                }

                // The broker exits when its last log directory fails.
                Files.move(good, work.resolve("data-1-gone-too"));
                assertEquals(1, cluster.broker(1).process().awaitExit(LIMIT));
                Await.until("the others lead everything", LIMIT, () -> admin.describe("orders").values().stream()
                        .noneMatch(info -> info.leader().id() == 1));
            }
        }
    }

    private static KafkaProducer<String, String> producer(BrokerCluster cluster) {
        return producer(cluster, Map.of(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, 60_000));
    }

    private static KafkaProducer<String, String> producer(BrokerCluster cluster, Map<String, Object> more) {
        Map<String, Object> configs = new HashMap<>(more);
        configs.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrap());
        configs.put(ProducerConfig.ACKS_CONFIG, "all");
        configs.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, 2_000);
        configs.put(ProducerConfig.LINGER_MS_CONFIG, 0);
        configs.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, 60_000);
        return new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer());
    }

    /** Returns the offset. */
    private static long send(KafkaProducer<String, String> producer)
            throws ExecutionException, InterruptedException, TimeoutException {
        return producer.send(new ProducerRecord<>("orders", 0, "key", "value"))
                .get(LIMIT.toSeconds(), TimeUnit.SECONDS)
                .offset();
    }

    /** Keeps writing while it waits, because a follower only lags if there are new records. */
    private static void awaitIsr(KafkaProducer<String, String> producer, ClusterAdmin admin, Set<Integer> expected) {
        Await.until(
                "in sync are " + expected,
                LIMIT,
                () -> {
                    send(producer);
                    return Set.copyOf(admin.describe("orders").get(0).isr().stream()
                                    .map(Node::id)
                                    .toList())
                            .equals(expected);
                },
                () -> admin.describe("orders").toString());
    }

    /** Writes without retries until the leader returns NOT_ENOUGH_REPLICAS. */
    private static void awaitRefusal(BrokerCluster cluster) {
        Map<String, Object> once = Map.of(
                ProducerConfig.RETRIES_CONFIG, 0,
                ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, false,
                ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, 2_000);
        try (KafkaProducer<String, String> producer = producer(cluster, once)) {
            Await.until("acks=all is refused", LIMIT, () -> {
                try {
                    send(producer);
                    return false;
                } catch (ExecutionException e) {
                    return e.getCause() instanceof NotEnoughReplicasException;
                }
            });
        }
    }

    /** Reads all records. Returns the preferred read replica, or -1 if the leader served the consumer. */
    private static int readFrom(BrokerCluster cluster, String rack) {
        Map<String, Object> configs = Map.of(
                ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
                cluster.bootstrap(),
                ConsumerConfig.CLIENT_RACK_CONFIG,
                rack,
                ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG,
                100);
        int[] preferred = {-1};
        int[] read = {0};
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(configs, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(TP));
            consumer.seekToBeginning(List.of(TP));
            Await.until("ten records", LIMIT, () -> {
                read[0] += consumer.poll(Duration.ofMillis(200)).count();
                for (Map.Entry<MetricName, ? extends Metric> metric :
                        consumer.metrics().entrySet()) {
                    if (metric.getKey().name().equals("preferred-read-replica")) {
                        preferred[0] = ((Number) metric.getValue().metricValue()).intValue();
                    }
                }
                return read[0] == 10;
            });
        }
        return preferred[0];
    }

    private static long latest(ClusterAdmin admin) {
        return ClusterAdmin.get(admin.admin()
                        .listOffsets(Map.of(TP, OffsetSpec.latest()))
                        .partitionResult(TP))
                .offset();
    }

    private static long earliest(ClusterAdmin admin) {
        return ClusterAdmin.get(admin.admin()
                        .listOffsets(Map.of(TP, OffsetSpec.earliest()))
                        .partitionResult(TP))
                .offset();
    }
}
