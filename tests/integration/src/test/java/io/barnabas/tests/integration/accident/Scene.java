package io.barnabas.tests.integration.accident;

import static io.barnabas.tests.integration.accident.Partitions.TOPIC;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.Place;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.MemoryRecords;

/**
 * One ZooKeeper server and three brokers of one product, with one topic, and the steps that accidents are made of. It remembers the
 * acknowledged records. A fourth broker is configured, as a spare machine.
 */
final class Scene implements AutoCloseable {
    static final Duration SESSION = Duration.ofSeconds(6);
    static final Duration LIMIT = Duration.ofMinutes(2);

    /** How long a cluster gets for a repair that it need not achieve. A slow machine makes the comparison weaker, but not fail. */
    private static final Duration TIMEOUT = Duration.ofSeconds(25);

    private static final int RECORDS_PER_WRITE = 20;

    final Path work;
    final ZooKeeperEnsemble zooKeeper;
    final BrokerCluster cluster;

    private final Product product;
    private final Map<Integer, Set<String>> acknowledged = new TreeMap<>();
    private int written;

    Scene(Path work, Product product, Place place) {
        this.work = work;
        this.product = product;
        this.zooKeeper = ZooKeeperEnsemble.started(work, 1);
        this.cluster = new BrokerCluster(
                work,
                zooKeeper,
                Collections.nCopies(4, place),
                BrokerCluster.FOUR_NETWORK_THREADS,
                "zookeeper.session.timeout.ms=" + SESSION.toMillis(),
                "replica.lag.time.max.ms=8000",
                "barnabas.election.candidate.wait.ms=5000",
                "controlled.shutdown.max.retries=1",
                "auto.leader.rebalance.enable=false",
                "log.segment.delete.delay.ms=1000");
    }

    /** Starts the brokers, and creates three partitions with three replicas. Broker N leads partition N - 1. */
    Scene usual() {
        start(1, 2, 3);
        create(List.of(List.of(1, 2, 3), List.of(2, 3, 1), List.of(3, 1, 2)));
        return this;
    }

    /** Creates the topic, and writes to it. */
    void create(List<List<Integer>> assignment) {
        try (ClusterAdmin admin = new ClusterAdmin(cluster)) {
            admin.create(TOPIC, assignment);
        }
        IntStream.range(0, assignment.size()).forEach(partition -> acknowledged.put(partition, new HashSet<>()));
        write();
    }

    /** Creates the topic with one partition, which may stay offline. */
    void createWithoutWaiting(List<Integer> replicas) {
        try (ClusterAdmin admin = new ClusterAdmin(cluster)) {
            admin.awaitBrokers(1, 2, 3);
            ClusterAdmin.get(admin.admin()
                    .createTopics(List.of(new NewTopic(TOPIC, Map.of(0, replicas))))
                    .all());
        }
        acknowledged.putIfAbsent(0, new HashSet<>());
    }

    /** Deletes the topic. Its records need not be kept. */
    void delete() {
        try (ClusterAdmin admin = new ClusterAdmin(cluster)) {
            admin.delete(List.of(TOPIC));
        }
        Await.until("the topic's znode is gone", LIMIT, () -> zooKeeper
                .children("/brokers/topics")
                .isEmpty());
        acknowledged.clear();
    }

    /** Reassigns partition 0. */
    void move(Integer... replicas) {
        try (ClusterAdmin admin = new ClusterAdmin(cluster)) {
            admin.move(new TopicPartition(TOPIC, 0), replicas);
        }
    }

    /** Writes to each partition with acks=all. */
    void write() {
        acknowledged.keySet().forEach(partition -> write(partition, -1));
    }

    void write(int partition, int acks) {
        for (int i = 0; i < RECORDS_PER_WRITE; i++) {
            Await.until(
                    "partition " + partition + " takes a record",
                    LIMIT,
                    () -> writeOnce(partition, acks),
                    cluster::state);
        }
    }

    /** Writes a record to each partition that takes it. Nobody knows yet whether the cluster should. */
    void tryToWrite() {
        acknowledged.keySet().forEach(partition -> writeOnce(partition, -1));
    }

    private boolean writeOnce(int partition, int acks) {
        String value = "record " + written++;
        return running().stream().anyMatch(broker -> Partitions.write(broker, partition, acks, value) >= 0)
                && acknowledged.get(partition).add(value);
    }

    /** Tries to write again and again, until the time has passed after which the brokers may react. */
    void writeFor(Duration time) {
        for (long end = System.nanoTime() + time.toNanos(); System.nanoTime() < end; ) {
            tryToWrite();
            LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
        }
    }

    /** Starts the brokers at once. They may refuse. */
    void start(int... ids) {
        IntStream.of(ids).forEach(id -> launch(id));
        IntStream.of(ids).forEach(id -> cluster.broker(id).awaitStartedOrEnded());
    }

    /** Starts a broker with wrong settings. It may refuse. */
    void startWith(int id, String... settings) {
        launch(id, settings);
        cluster.broker(id).awaitStartedOrEnded();
    }

    private void launch(int id, String... settings) {
        List<String> all = new ArrayList<>(List.of("log.dirs=" + disk(id, "a") + "," + disk(id, "b")));
        all.addAll(List.of(settings));
        cluster.broker(id).launch(product, all.toArray(String[]::new));
    }

    /** Stops the brokers cleanly, one after the other. */
    void stop(int... ids) {
        IntStream.of(ids).forEach(id -> cluster.broker(id).terminate());
    }

    /** Kills the brokers before any of them can react to the others' death. */
    void kill(int... ids) {
        IntStream.of(ids).forEach(id -> cluster.broker(id).process().abandon());
        IntStream.of(ids).forEach(id -> cluster.broker(id).process().awaitExit(LIMIT));
    }

    /** The folder with both log directories of a broker. */
    Path disks(int id) {
        return cluster.broker(id).dataDir();
    }

    Path disk(int id, String name) {
        return disks(id).resolve(name);
    }

    /** The folder of a partition's log, if the broker has one. */
    Optional<Path> log(int id, int partition) {
        return List.of("a", "b").stream()
                .map(name -> disk(id, name).resolve(TOPIC + "-" + partition))
                .filter(Files::exists)
                .findAny();
    }

    void backUpZooKeeper() throws IOException {
        Folders.copy(zooKeeper.dataDir(1), work.resolve("backup"));
    }

    /** Puts an old copy of the files of ZooKeeper back. docs/operate/backup-zookeeper.md describes that case. */
    void restoreZooKeeper() throws IOException {
        cluster.terminate();
        zooKeeper.kill(1);
        Folders.copy(work.resolve("backup"), zooKeeper.dataDir(1));
        zooKeeper.restart(1);
        cluster.brokers().forEach(ClusterBroker::awaitUnregistered);
    }

    /** Waits until each partition of the topic has this many replicas in sync. */
    void awaitInSync(int replicas) {
        try (ClusterAdmin admin = new ClusterAdmin(cluster)) {
            admin.awaitInSync(TOPIC, replicas);
        }
    }

    /** Gives the cluster the time to reach a state that only one of the products may reach. */
    void allow(Await.Condition state) {
        try {
            Await.until("a state that need not come", TIMEOUT, state);
        } catch (AssertionError notReached) {
            // The outcome shows what that means.
        }
    }

    /** Returns the outcome once the cluster has repaired itself, or has had the time if it need not. */
    Outcome settle(boolean mustRepair) throws IOException {
        Await.Condition isRepaired = () -> outcome().intact().equals(acknowledged.keySet());
        if (mustRepair) {
            Await.until("all partitions serve all records", LIMIT, isRepaired, cluster::state);
        } else {
            allow(isRepaired);
        }
        // A replica deletes what the leader lacks when it starts to follow.
        try (ClusterAdmin admin = new ClusterAdmin(cluster)) {
            allow(() -> admin.describe(TOPIC).values().stream().allMatch(partition -> partition.replicas().stream()
                    .allMatch(replica -> partition.isr().contains(replica)
                            || !cluster.broker(replica.id()).isAlive())));
        }
        return outcome();
    }

    private Outcome outcome() throws IOException {
        Outcome outcome = new Outcome(onDisk(), new HashSet<>(), new TreeSet<>(), new TreeSet<>());
        acknowledged.forEach((partition, values) -> {
            for (ClusterBroker broker : running()) {
                long end = Partitions.write(broker, partition, -1, "probe");
                if (end >= 0) {
                    Set<String> read = Partitions.read(broker, partition, end);
                    outcome.writable().add(partition);
                    outcome.readable().addAll(read);
                    if (read.containsAll(values)) {
                        outcome.intact().add(partition);
                    }
                }
            }
        });
        outcome.kept().retainAll(acknowledged());
        outcome.readable().retainAll(acknowledged());
        return outcome;
    }

    Set<String> acknowledged() {
        Set<String> all = new HashSet<>();
        acknowledged.values().forEach(all::addAll);
        return all;
    }

    private Set<String> onDisk() throws IOException {
        Set<String> values = new HashSet<>();
        for (int id = 1; id <= 3; id++) {
            for (Path file : Folders.tree(disks(id))) {
                if (file.toString().endsWith(".log")
                        && !file.getParent().toString().endsWith("-delete")) {
                    values.addAll(Partitions.values(
                            MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(file)))));
                }
            }
        }
        return values;
    }

    private List<ClusterBroker> running() {
        return cluster.brokers().stream().filter(ClusterBroker::isAlive).toList();
    }

    @Override
    public void close() {
        cluster.close();
        zooKeeper.close();
    }
}
