package io.barnabas.tests.integration;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A cluster of real broker processes with the ids 1 to N. Each broker is Apache's or ours. It can restart as the other product
 * with the same server.properties and log directories.
 */
public final class BrokerCluster implements AutoCloseable {
    /**
     * The setting for tests with faults, in which requests should race as on a large machine. A broker has one network thread
     * fewer than processors, so with this setting ours are also told that they have five.
     */
    public static final String FOUR_NETWORK_THREADS = "num.network.threads=4";

    /** The setting for tests in which all connections share a thread. Our brokers are also told that they have two processors. */
    public static final String ONE_NETWORK_THREAD = "num.network.threads=1";

    private static final int TAIL = 60;

    /** Defaults for a small, fast cluster with replication factor 3. The settings of a test override them. */
    private static final List<String> SETTINGS = List.of(
            "num.network.threads=2",
            "num.io.threads=2",
            "default.replication.factor=3",
            "min.insync.replicas=2",
            "offsets.topic.replication.factor=3",
            "offsets.topic.num.partitions=6",
            "transaction.state.log.replication.factor=3",
            "transaction.state.log.num.partitions=3",
            "group.initial.rebalance.delay.ms=0",
            // Longer than it takes to detect a dead broker. If a transaction's offset commit times out and is
            // retried, Apache's coordinator loses the offsets. Their records are then processed twice.
            "offsets.commit.timeout.ms=30000",
            "group.min.session.timeout.ms=2000",
            "auto.create.topics.enable=false",
            // When all brokers stop at once, the last one cannot move its leaderships. It should give up soon.
            "controlled.shutdown.retry.backoff.ms=500",
            // The default is the session timeout, which tests make short. A busy machine may need longer to connect.
            "zookeeper.connection.timeout.ms=20000",
            "log.cleaner.dedupe.buffer.size=4194304");

    /**
     * Expected errors: a producer sends a batch twice, too few brokers are alive to create the offsets topic, or a network cut
     * disconnects the ZooKeeper client.
     */
    private static final List<String> HARMLESS = List.of(
            "Error processing append operation",
            "does not meet the required replication factor",
            "(org.apache.zookeeper.ClientCnxn");

    private final List<ClusterBroker> brokers;

    /** Writes the configuration files but starts no broker. */
    public BrokerCluster(Path work, ZooKeeperEnsemble zooKeeper, int size, String... settings) {
        this(
                work,
                zooKeeper,
                IntStream.range(0, size).mapToObj(i -> Place.LOOPBACK).toList(),
                settings);
    }

    /** Writes the configuration files for one broker in each of the places. */
    public BrokerCluster(Path work, ZooKeeperEnsemble zooKeeper, List<Place> places, String... settings) {
        List<String> all = new ArrayList<>(SETTINGS);
        all.addAll(Arrays.asList(settings));
        brokers = IntStream.range(0, places.size())
                .mapToObj(i -> new ClusterBroker(work, i + 1, places.get(i), zooKeeper, all))
                .toList();
    }

    /** Sets the release of Apache's brokers for later starts. */
    public BrokerCluster withApacheRelease(String release) {
        brokers.forEach(broker -> broker.setApacheRelease(release));
        return this;
    }

    /** Starts all brokers at once as the given kind; returns when all have started. */
    public BrokerCluster start(Product kind) {
        brokers.forEach(broker -> broker.launch(kind));
        brokers.forEach(ClusterBroker::awaitStarted);
        return this;
    }

    /** Starts broker 1 as the first kind, broker 2 as the second, ...; returns when all have started. */
    public BrokerCluster start(Product... kinds) {
        for (int i = 0; i < kinds.length; i++) {
            brokers.get(i).launch(kinds[i]);
        }
        brokers.forEach(ClusterBroker::awaitStarted);
        return this;
    }

    public List<ClusterBroker> brokers() {
        return brokers;
    }

    /** @param id 1 to N */
    public ClusterBroker broker(int id) {
        return brokers.get(id - 1);
    }

    /** All brokers' addresses, whether alive or not. */
    public String bootstrap() {
        return brokers.stream().map(ClusterBroker::address).collect(Collectors.joining(","));
    }

    /** Sends SIGTERM to all brokers at once and waits until they exit. */
    public void terminate() {
        brokers.stream().filter(ClusterBroker::isAlive).forEach(each -> each.process()
                .requestEnd());
        brokers.stream().filter(ClusterBroker::isAlive).forEach(ClusterBroker::terminate);
    }

    /** Returns the latest warnings and log lines of each broker, for a failure message. */
    public String state() {
        StringBuilder text = new StringBuilder();
        for (ClusterBroker broker : brokers) {
            text.append("=== broker ").append(broker.id()).append(" (").append(broker.product());
            text.append(broker.isAlive() ? ", alive)" : ", not alive)").append('\n');
            List<String> complaints = broker.complaints();
            complaints
                    .subList(Math.max(0, complaints.size() - TAIL), complaints.size())
                    .forEach(line -> text.append(line).append('\n'));
            text.append("--- its last lines\n").append(broker.tail(TAIL)).append('\n');
        }
        return text.toString();
    }

    /** Checks that our brokers logged no errors, except those that Apache's brokers also log in such tests. */
    public void assertNoErrorsOfOurs() {
        List<String> errors = brokers.stream()
                .flatMap(broker -> broker.ourErrors().stream())
                .filter(error -> HARMLESS.stream().noneMatch(error::contains))
                .toList();
        if (!errors.isEmpty()) {
            throw new AssertionError(errors.size() + " errors in our logs:\n"
                    + String.join("\n", errors.subList(0, Math.min(TAIL, errors.size()))));
        }
    }

    /** Counts the warnings and errors in the brokers' logs by message, ignoring digits. This helps to diagnose failures. */
    private String complaints() {
        Map<String, Integer> kinds = new TreeMap<>();
        for (ClusterBroker broker : brokers) {
            broker.complaints()
                    .forEach(line -> kinds.merge(
                            line.replaceFirst("^\\[[^]]*] ", "").replaceAll("[0-9]+", "#"), 1, Integer::sum));
        }
        StringBuilder text = new StringBuilder();
        kinds.forEach(
                (kind, count) -> text.append(count).append(" x ").append(kind).append('\n'));
        return text.toString();
    }

    @Override
    public void close() {
        if (Boolean.getBoolean("cluster.complaints")) {
            System.out.println(complaints());
        }
        brokers.forEach(ClusterBroker::abandon);
        brokers.forEach(ClusterBroker::close);
    }
}
