package io.barnabas.tests.integration.replication;

import static io.barnabas.tests.integration.Product.APACHE;
import static io.barnabas.tests.integration.Product.BARNABAS;
import static io.barnabas.tests.integration.replication.LoadOnEachBroker.ACKS_ONE;
import static io.barnabas.tests.integration.replication.LoadOnEachBroker.LIMIT;
import static io.barnabas.tests.integration.replication.LoadOnEachBroker.ONE_REPLICA;
import static io.barnabas.tests.integration.replication.LoadOnEachBroker.REPLICATED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.NetworkNamespaces;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.TestSecurity;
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
    /** Longer than the healing of a cut takes, and shorter than {@code replica.lag.time.max.ms}. */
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
    void shouldServeWhileTheControllerIsCutOff() throws Exception {
        // Given
        configure(List.of()).start(BARNABAS);
        startLoad();
        int controller = admin.controller();
        var staying = leaderEpochs(List.of(ACKS_ONE, ONE_REPLICA));

        // When
        cutOff(controller);

        // Then
        load.awaitProgress();
        Await.until("another broker is the controller", LIMIT, () -> admin.controller() != controller);
        RunningProcess doctor = Installation.run(
                work, "kafka-doctor.sh", "--bootstrap-server", cluster.bootstrap(), "--timeout-ms", "20000");
        String link = " cannot connect to broker " + controller + " at "
                + cluster.broker(controller).address();
        others(controller).forEach(other -> assertTrue(doctor.said("Broker " + other + link), doctor::transcript));
        assertTrue(doctor.said(ACKS_ONE + "-" + (controller - 1) + " keeps its cut-off leader"), doctor::transcript);
        repair("controller " + controller + " is cut off");
        assertEquals(staying, leaderEpochs(List.of(ACKS_ONE, ONE_REPLICA)));
        assertNothingLost();
    }

    @Test
    @Tag("comparison")
    void shouldServeWhileTheLinksOfAnotherBrokerAreBroken() throws Exception {
        // The default would also replace a forgotten connection, only later.
        configure(List.of("replica.socket.timeout.ms=120000")).start(BARNABAS);
        startLoad();
        int controller = admin.controller();
        int broker = controller % 3 + 1;
        var staying = leaderEpochs(List.of(ACKS_ONE, ONE_REPLICA));
        String controllerEpoch = controllerEpoch();

        cutOff(broker);
        load.awaitProgress();
        repair("broker " + broker + " is cut off");

        others(broker)
                .forEach(other ->
                        network.dropToPort(other, broker, cluster.broker(broker).port()));
        load.awaitProgress();
        repair("the port of broker " + broker + " is closed");

        network.dropBetween(broker, controller);
        // Both keep their partitions, so their transaction markers wait for the repair.
        load.awaitProgressExceptTransactions();
        repair("broker " + broker + " is cut off from controller " + controller);

        assertNothingMoves("the connections of broker " + broker + " are forgotten", () -> {
            others(broker).forEach(other -> network.forgetConnections(broker, other));
            load.awaitProgress();
        });

        assertEquals(staying, leaderEpochs(List.of(ACKS_ONE, ONE_REPLICA)));
        assertEquals(controllerEpoch, controllerEpoch());
        assertNothingLost();
    }

    @Test
    @Tag("comparison")
    void shouldServeWhileTheControllerOfASecuredClusterIsCutOff() {
        // Given
        List<String> settings = new ArrayList<>(new TestSecurity(work).brokerTls());
        settings.addAll(List.of(
                "security.inter.broker.protocol=SASL_SSL",
                // The certificate names only the loopback address.
                "ssl.endpoint.identification.algorithm=",
                "sasl.enabled.mechanisms=PLAIN",
                "sasl.mechanism.inter.broker.protocol=PLAIN",
                "listener.name.sasl_ssl.plain.sasl.jaas.config="
                        + TestSecurity.jaas("PLAIN", "broker", "user_broker=\"broker-secret\"")));
        for (ClusterBroker broker : configure(settings).brokers()) {
            broker.launch(
                    BARNABAS, "listeners=PLAINTEXT://" + broker.address() + ",SASL_SSL://" + host(broker) + ":9093");
        }
        cluster.brokers().forEach(ClusterBroker::awaitStarted);
        startLoad();
        int controller = admin.controller();

        // When
        cutOff(controller);

        // Then
        load.awaitProgress();
        repair("controller " + controller + " is cut off, with SASL_SSL");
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
