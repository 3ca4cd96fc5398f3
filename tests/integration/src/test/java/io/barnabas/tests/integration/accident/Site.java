package io.barnabas.tests.integration.accident;

import static io.barnabas.tests.integration.ClusterAdmin.get;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.FreezableDisk;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.NetworkNamespaces;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/**
 * One ZooKeeper server and three brokers of one product with default time-outs, each in its own network namespace, under a {@link Load}.
 * It stops and starts the brokers as a service manager does, so it goes on after a bounded wait if a broker does neither.
 */
final class Site implements AutoCloseable {
    /** The broker that has the fault. Broker 1 is the first controller. */
    static final int VICTIM = 3;

    /** The time between SIGTERM and SIGKILL, as in Kubernetes by default. */
    private static final Duration GRACE = Duration.ofSeconds(30);

    private static final Duration PORT_LIMIT = Duration.ofSeconds(30);
    /** A killed process does not end while one of its threads waits for a hanging disk. */
    private static final Duration KILL_LIMIT = Duration.ofSeconds(2);
    /** Like systemd, the site gives up a broker that exits again and again. */
    private static final int RESTARTS_AFTER_EXIT = 2;

    private static final String THROTTLED_REPLICAS = "follower.replication.throttled.replicas";

    final Path work;
    final NetworkNamespaces network;
    final BrokerCluster cluster;
    /** Further settings of all brokers, for later starts. */
    final Map<String, String> settings = new HashMap<>();
    /** The settings that belong to the victim's machine. Its replacement does not have them. */
    final Map<String, String> victimSettings = new HashMap<>();

    private final Product product;
    private final ZooKeeperEnsemble zooKeeper;
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    /** The remaining restarts of each broker that the operator has started. */
    private final Map<Integer, Integer> restartsLeft = new HashMap<>();

    private ClusterAdmin admin;
    private Load load;
    private Runnable thaw = () -> {};
    private boolean isMoving;

    Site(Path work, Product product, NetworkNamespaces network) {
        this.work = work;
        this.product = product;
        this.network = network;
        this.zooKeeper =
                closing(ZooKeeperEnsemble.started(work, network.places().subList(3, 4)));
        this.cluster = new BrokerCluster(
                work,
                zooKeeper,
                network.places().subList(0, 3),
                BrokerCluster.FOUR_NETWORK_THREADS,
                "offsets.topic.num.partitions=2",
                // These are Kafka's defaults, which BrokerCluster changes.
                "min.insync.replicas=1",
                "num.io.threads=8",
                "offsets.commit.timeout.ms=5000",
                "controlled.shutdown.retry.backoff.ms=5000");
    }

    /** Closes the resource with the site, after the brokers have ended. */
    <T extends AutoCloseable> T closing(T resource) {
        open.push(resource);
        return resource;
    }

    /** Starts the brokers and the load, and waits until everything is served. */
    void start() {
        closing(cluster);
        launch(1);
        cluster.broker(1).awaitStarted();
        launch(2);
        launch(VICTIM);
        cluster.brokers().forEach(ClusterBroker::awaitStarted);
        admin = closing(new ClusterAdmin(cluster));
        assertEquals(1, admin.controller());
        Load.createTopics(admin);
        load = closing(new Load(cluster.bootstrap()));
        Await.until("everything is served", Scene.LIMIT, load::hasBegun, () -> load.results() + cluster.state());
    }

    ClusterBroker victim() {
        return cluster.broker(VICTIM);
    }

    Load load() {
        return load;
    }

    void freeze(FreezableDisk disk) {
        thaw = disk::thaw;
        disk.freeze();
    }

    /** Sends SIGTERM, and SIGKILL if the broker still runs after the grace period. */
    void stop(int id) {
        restartsLeft.remove(id);
        RunningProcess process = cluster.broker(id).process();
        process.requestEnd();
        if (!allow(GRACE, () -> !process.isAlive())) {
            process.abandon();
            allow(KILL_LIMIT, () -> !process.isAlive());
        }
    }

    void restart(int id) {
        stop(id);
        startAndAwaitPort(id);
    }

    /** Switches the victim's machine off. The new one has the same id and address, an empty disk, and none of the faults. */
    void replaceVictim() {
        restartsLeft.remove(VICTIM);
        victim().process().abandon();
        thaw.run();
        victim().process().awaitExit(Scene.LIMIT);
        // Setting up a machine takes longer than a ZooKeeper session lasts.
        victim().awaitUnregistered();
        network.repair();
        victimSettings.clear();
        victimSettings.put("log.dirs", work.resolve("new-disk").toString());
        startAndAwaitPort(VICTIM);
    }

    /** Starts a broker, and waits until its port is open, it has exited for the last time, or the limit has passed. */
    private void startAndAwaitPort(int id) {
        launch(id);
        restartsLeft.put(id, RESTARTS_AFTER_EXIT);
        allow(PORT_LIMIT, () -> {
            try (Socket socket = new Socket()) {
                socket.connect(
                        new InetSocketAddress(host(id), cluster.broker(id).port()), 1000);
                return true;
            } catch (IOException e) {
                return restartsLeft.get(id) == 0 && !cluster.broker(id).isAlive();
            }
        });
    }

    private void launch(int id) {
        Map<String, String> all = new HashMap<>(settings);
        if (all.containsKey("security.inter.broker.protocol")) {
            all.put(
                    "listeners",
                    "PLAINTEXT://" + cluster.broker(id).address() + ",SASL_PLAINTEXT://" + host(id) + ":9093");
        }
        if (id == VICTIM) {
            all.putAll(victimSettings);
        }
        cluster.broker(id)
                .launch(product, all.entrySet().stream().map(Object::toString).toArray(String[]::new));
    }

    private String host(int id) {
        return network.places().get(id - 1).host();
    }

    /** Waits for a state that need not come, and returns whether it came. Meanwhile, it starts brokers again that have exited. */
    boolean allow(Duration limit, BooleanSupplier state) {
        for (long end = System.nanoTime() + limit.toNanos(); !state.getAsBoolean(); Await.backOff(200)) {
            if (System.nanoTime() > end) {
                return false;
            }
            restartsLeft.replaceAll((id, left) -> {
                if (left == 0 || cluster.broker(id).isAlive()) {
                    return left;
                }
                launch(id);
                return left - 1;
            });
        }
        return true;
    }

    void letPass(Duration time) {
        allow(time, () -> false);
    }

    /** Moves one replica of each moving topic, at 1 kB/s. The victim loses its replicas, and gets those that it lacked. */
    void beginMoves() {
        load.addBallast();
        cluster.brokers()
                .forEach(broker -> alter(
                        ConfigResource.Type.BROKER, "" + broker.id(), "follower.replication.throttled.rate", "1000"));
        Map<TopicPartition, Optional<NewPartitionReassignment>> moves = new HashMap<>();
        for (Load.Topic topic : Load.MOVING) {
            int target = topic.replicas().contains(VICTIM) ? 2 : VICTIM;
            alter(ConfigResource.Type.TOPIC, topic.name(), THROTTLED_REPLICAS, "0:" + target);
            moves.put(topic.partition(), Optional.of(new NewPartitionReassignment(List.of(1, target))));
        }
        // The brokers read the throttle from ZooKeeper, and do not tell when they apply it.
        letPass(Duration.ofSeconds(1));
        get(admin.admin().alterPartitionReassignments(moves).all());
        isMoving = true;
    }

    void removeThrottle() {
        Load.MOVING.forEach(topic -> alter(ConfigResource.Type.TOPIC, topic.name(), THROTTLED_REPLICAS, ""));
    }

    private void alter(ConfigResource.Type type, String name, String key, String value) {
        Collection<AlterConfigOp> change =
                List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET));
        get(admin.admin()
                .incrementalAlterConfigs(Map.of(new ConfigResource(type, name), change))
                .all());
    }

    boolean isMoving() {
        try {
            isMoving = isMoving
                    && !get(admin.admin().listPartitionReassignments().reassignments())
                            .isEmpty();
        } catch (IllegalStateException noController) {
            // The last answer stands.
        }
        return isMoving;
    }

    RunningProcess runDoctor() {
        return Installation.run(
                work, "kafka-doctor.sh", "--bootstrap-server", cluster.bootstrap(), "--zookeeper", zooKeeper.connect());
    }

    @Override
    public void close() throws Exception {
        cluster.brokers()
                .forEach(broker ->
                        Installation.write(work.resolve("broker-" + broker.id() + ".log"), broker.transcript()));
        thaw.run();
        for (AutoCloseable resource : open) {
            resource.close();
        }
    }
}
