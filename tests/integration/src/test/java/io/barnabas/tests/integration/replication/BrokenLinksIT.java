package io.barnabas.tests.integration.replication;

import static io.barnabas.tests.integration.Product.APACHE;
import static io.barnabas.tests.integration.Product.BARNABAS;
import static io.barnabas.tests.integration.replication.LoadOnEachBroker.LIMIT;
import static io.barnabas.tests.integration.replication.LoadOnEachBroker.REPLICATED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.NetworkNamespaces;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Lets the kernel drop packets between three brokers with default time-outs, while ZooKeeper and the clients reach all of them. Prints the
 * pauses that the clients see.
 */
class BrokenLinksIT {
    /** Longer than the brokers need to report a broken link, and shorter than {@code replica.lag.time.max.ms}. */
    private static final Duration LONG_FAULT = Duration.ofSeconds(20);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    private NetworkNamespaces network;
    private ZooKeeperEnsemble zooKeeper;
    private BrokerCluster cluster;
    private ClusterAdmin admin;
    private LoadOnEachBroker load;

    @BeforeEach
    void startZooKeeper() {
        String obstacle = NetworkNamespaces.obstacle();
        assumeTrue(obstacle.isEmpty(), "skipped: network namespaces cannot be made here (" + obstacle + ")");
        network = NetworkNamespaces.made(4);
        zooKeeper = ZooKeeperEnsemble.started(work, network.places().subList(3, 4));
    }

    @AfterEach
    void stopAll() throws Exception {
        for (AutoCloseable each : new AutoCloseable[] {load, admin, cluster, zooKeeper, network}) {
            if (each != null) {
                each.close();
            }
        }
    }

    @Test
    @Tag("thorough")
    void shouldMoveNoRoleAndLetTheDoctorNameTheIsolatedBroker() throws Exception {
        // Given
        configure(List.of()).start(BARNABAS);
        startLoad();
        int broker = admin.controller() % 3 + 1;
        var before = List.of(controllerEpoch(), leaderEpochs(REPLICATED));

        // When
        cutOff(broker);

        // Then
        String link = " cannot connect to broker " + broker + " at "
                + cluster.broker(broker).address();
        Await.until("the doctor fails, and names both links and the broker to stop", LIMIT, () -> {
            RunningProcess doctor = Installation.run(
                    work, "kafka-doctor.sh", "--bootstrap-server", cluster.bootstrap(), "--timeout-ms", "20000");
            return doctor.awaitExit(LIMIT) == 1
                    && others(broker).allMatch(other -> doctor.said("Broker " + other + link))
                    && doctor.said("stop broker " + broker + " and leave it down");
        });
        repair("broker " + broker + " is cut off");
        assertEquals(before, List.of(controllerEpoch(), leaderEpochs(REPLICATED)));
        assertNothingLost();
    }

    @Test
    @Tag("comparison")
    void shouldReplaceConnectionsThatAFirewallHasForgotten() throws Exception {
        // The default would also replace a forgotten connection, only later.
        configure(List.of("replica.socket.timeout.ms=120000")).start(BARNABAS);
        startLoad();
        int broker = admin.controller() % 3 + 1;

        assertNothingMoves("the connections of broker " + broker + " are forgotten", () -> {
            others(broker).forEach(other -> network.forgetConnections(broker, other));
            load.awaitProgress();
        });

        assertNothingLost();
    }

    @Test
    @Tag("comparison")
    void shouldMoveNoRoleInAClusterWithApachesBroker() throws Exception {
        // Given: broker 1 is the controller
        configure(List.of()).broker(1).start(BARNABAS);
        cluster.broker(2).launch(BARNABAS);
        cluster.broker(3).launch(APACHE);
        cluster.brokers().forEach(ClusterBroker::awaitStarted);
        startLoad();
        var before = List.of(controllerEpoch(), leaderEpochs(REPLICATED));

        // When
        cutOff(1);
        letPass(LONG_FAULT);
        repair("controller 1 is cut off, and broker 3 is Apache's");

        // Then
        assertEquals(before, List.of(controllerEpoch(), leaderEpochs(REPLICATED)));
        assertNothingLost();
    }

    @Test
    @Tag("comparison")
    void shouldChangeNothingForFaultsThatAreNoLastingCuts() throws Exception {
        // The session must outlast the pause.
        configure(List.of("zookeeper.session.timeout.ms=60000")).start(BARNABAS);
        startLoad();
        ClusterBroker controller = cluster.broker(admin.controller());

        assertNothingMoves("a cut of 5 s", () -> {
            cutOff(controller.id());
            letPass(Duration.ofSeconds(5));
        });
        assertNothingMoves("a pause with a full accept queue", () -> {
            controller.pause();
            fillAcceptQueue(controller);
            letPass(LONG_FAULT);
            controller.resume();
        });
        assertNothingMoves("a saturated link", () -> {
            network.throttle(controller.id(), 100);
            letPass(LONG_FAULT);
        });
        assertNothingMoves(
                "5 % packet loss",
                () -> {
                    cluster.brokers().forEach(broker -> network.losePackets(broker.id(), 5));
                    letPass(LONG_FAULT);
                });

        assertNothingLost();
    }

    private BrokerCluster configure(List<String> further) {
        List<String> settings = new ArrayList<>(List.of(
                BrokerCluster.FOUR_NETWORK_THREADS,
                "offsets.topic.num.partitions=3",
                "offsets.commit.timeout.ms=5000",
                // Leaderships return soon after the repair, and have many chances to return too early.
                "leader.imbalance.check.interval.seconds=2",
                "leader.imbalance.per.broker.percentage=0"));
        settings.addAll(further);
        cluster = logs.of(
                new BrokerCluster(work, zooKeeper, network.places().subList(0, 3), settings.toArray(String[]::new)));
        return cluster;
    }

    private void startLoad() {
        admin = new ClusterAdmin(cluster);
        load = new LoadOnEachBroker(cluster);
        load.start(admin);
    }

    private String host(ClusterBroker broker) {
        return network.places().get(broker.id() - 1).host();
    }

    private static IntStream others(int broker) {
        return IntStream.rangeClosed(1, 3).filter(other -> other != broker);
    }

    private void cutOff(int broker) {
        others(broker).forEach(other -> network.dropBetween(broker, other));
    }

    /** A closed connection stays in the queue until the broker accepts it. */
    private void fillAcceptQueue(ClusterBroker paused) {
        assertThrows(SocketTimeoutException.class, () -> {
            for (int i = 0; i < 1000; i++) {
                try (Socket socket = new Socket()) {
                    socket.connect(new InetSocketAddress(host(paused), paused.port()), 500);
                }
            }
        });
    }

    private static void letPass(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        Await.until("the end of the fault", LIMIT, () -> System.nanoTime() >= end);
    }

    /** Ends the fault, and waits until everything has returned by itself. */
    private void repair(String fault) {
        load.printPauses(fault);
        network.repair();
        for (String topic : REPLICATED) {
            admin.awaitInSync(topic, 3);
            cluster.brokers().forEach(broker -> admin.awaitLeader(topic, broker.id() - 1, broker.id()));
        }
        load.awaitProgress();
        load.printPauses("after the repair");
    }

    /** Every change of a leader or an ISR raises the version of the partition's znode. */
    private void assertNothingMoves(String name, Runnable fault) throws Exception {
        var before = List.of(controllerEpoch(), states(REPLICATED, (json, stat) -> stat.getVersion()));
        fault.run();
        repair(name);
        assertEquals(before, List.of(controllerEpoch(), states(REPLICATED, (json, stat) -> stat.getVersion())), name);
    }

    private void assertNothingLost() {
        load.finish();
        cluster.assertNoErrorsOfOurs();
    }

    private String controllerEpoch() throws Exception {
        return new String(zooKeeper.data("/controller_epoch"), UTF_8);
    }

    /** Returns the leader epochs, which also show a leadership that has moved and returned. */
    private Map<String, Object> leaderEpochs(List<String> topics) throws Exception {
        return states(topics, (json, stat) -> json.replaceFirst(".*\"leader_epoch\":(\\d+).*", "$1"));
    }

    private Map<String, Object> states(List<String> topics, BiFunction<String, Stat, Object> part) throws Exception {
        Map<String, Object> states = new TreeMap<>();
        try (ZooKeeper client = new ZooKeeper(zooKeeper.connect(), (int) LIMIT.toMillis(), event -> {})) {
            for (String topic : topics) {
                for (int i = 0; i < 3; i++) {
                    Stat stat = new Stat();
                    byte[] json =
                            client.getData("/brokers/topics/" + topic + "/partitions/" + i + "/state", false, stat);
                    states.put(topic + "-" + i, part.apply(new String(json, UTF_8), stat));
                }
            }
        }
        return states;
    }
}
