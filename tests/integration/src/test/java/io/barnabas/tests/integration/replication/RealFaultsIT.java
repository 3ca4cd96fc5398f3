package io.barnabas.tests.integration.replication;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.Faults;
import io.barnabas.tests.integration.Ledger;
import io.barnabas.tests.integration.LogFiles;
import io.barnabas.tests.integration.NetworkNamespaces;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RecordSink;
import io.barnabas.tests.integration.SteadyGroup;
import io.barnabas.tests.integration.SteadyProducer;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Injects faults into three broker processes and a ZooKeeper ensemble of three. A steady producer (idempotent, acks=all,
 * min.insync.replicas=2) and a consumer group run meanwhile. At the end, the acknowledged records are compared with the topic.
 */
class RealFaultsIT {
    private static final int PARTITIONS = 6;
    private static final int PER_SECOND = 400;
    private static final String[] SETTINGS = Faults.SETTINGS.toArray(String[]::new);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    @Test
    @Tag("thorough")
    void shouldLoseNothingWhenProcessesAreKilledAndPaused() {
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 3);
                BrokerCluster cluster = logs.of(new BrokerCluster(work, zooKeeper, 3, SETTINGS))) {
            play(cluster, faults -> {
                faults.killLeader();
                faults.pauseController();
                faults.killCoordinator();
                faults.killZooKeeperLeader(zooKeeper);
                faults.killEverybody();
            });
        }
    }

    @Test
    @Tag("thorough")
    void shouldLoseNothingWhenBrokersAreRestartedAndPaused() {
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 3);
                BrokerCluster cluster = logs.of(new BrokerCluster(work, zooKeeper, 3, SETTINGS))) {
            play(cluster, faults -> {
                faults.killController();
                faults.pauseLeader();
                faults.restartInTurns();
            });
        }
    }

    @Test
    @Tag("thorough")
    void shouldLoseNothingWhenOneReplicaLosesData() {
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster cluster = logs.of(new BrokerCluster(work, zooKeeper, 3, SETTINGS))) {
            // All brokers restart one after the other, which takes over a minute on a busy machine.
            play(cluster, Map.of("delivery.timeout.ms", "240000"), faults -> {
                faults.replaceDiskOfLastReplica();
                faults.cutPower();
            });
        }
    }

    @Test
    @Tag("thorough")
    void shouldLoseNothingWhenTheNetworkIsCut() {
        String obstacle = NetworkNamespaces.obstacle();
        assumeTrue(obstacle.isEmpty(), "skipped: network namespaces cannot be made here (" + obstacle + ")");
        try (NetworkNamespaces network = NetworkNamespaces.made(3);
                ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, network.places());
                BrokerCluster cluster = logs.of(new BrokerCluster(work, zooKeeper, network.places(), SETTINGS))) {
            play(cluster, faults -> {
                faults.isolateLeader(network, zooKeeper);
                faults.isolateController(network, zooKeeper);
                faults.cutFollowerFromLeader(network);
            });
        }
    }

    /** The faults to inject under load. */
    @FunctionalInterface
    private interface Story {
        void tell(Faults faults);
    }

    /**
     * Runs the faults under load. A few records may fail. When packets are dropped or a leader is paused, kafka-clients sends
     * newer batches to the new leader while older ones wait for the old leader. After five newer batches, the broker rejects the
     * retry of an older one as out of order, although it was written. Such a record may occur at most once, in send order.
     */
    private void play(BrokerCluster cluster, Story story) {
        play(cluster, Map.of(), story);
    }

    private void play(BrokerCluster cluster, Map<String, String> producer, Story story) {
        cluster.start(Product.valueOf(System.getProperty("faults.product", "BARNABAS")));
        try (ClusterAdmin admin = new ClusterAdmin(cluster)) {
            admin.create("orders", PARTITIONS, 3, Map.of());
            try (SteadyProducer orders = new SteadyProducer(
                            RecordSink.apache(cluster.bootstrap(), producer), "orders", PARTITIONS, PER_SECOND);
                    SteadyGroup group = new SteadyGroup(cluster.bootstrap(), "readers", "orders", 2)) {
                group.awaitMore(PER_SECOND, cluster);
                admin.awaitInSync("__consumer_offsets", 3);
                story.tell(new Faults(cluster, admin, orders, group, what -> {}));
                Ledger ledger = orders.finish();
                int uncertain = ledger.failures().size();
                System.out.println("without an outcome: " + uncertain + " records of " + ledger.sent());
                assertTrue(uncertain <= ledger.sent() / 20, () -> ledger + "\n" + cluster.state());
                ledger.assertHeldBy(Events.read(cluster.bootstrap(), "orders"));
                group.finish(ledger, cluster);
            }
            admin.awaitInSync("orders", 3);
            admin.awaitInSync("__consumer_offsets", 3);
        }
        // The coordinator writes the empty group after it has answered the last member.
        LogFiles.awaitReplicated(cluster, "__consumer_offsets");
        cluster.terminate();
        cluster.assertNoErrorsOfOurs();
        LogFiles.assertDumpsClean(work, cluster);
        LogFiles.assertReplicasAlike(cluster, "orders", "__consumer_offsets");
    }
}
