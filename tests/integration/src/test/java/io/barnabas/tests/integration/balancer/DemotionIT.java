package io.barnabas.tests.integration.balancer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code kafka-balance.sh --demote} under Apache's controller, which the simulation lacks, and then under ours. */
@Tag("thorough")
class DemotionIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String TOPIC = "orders";
    private static final List<List<Integer>> REPLICAS = List.of(List.of(2, 3, 1), List.of(2, 1, 3), List.of(3, 2, 1));

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path work;

    @Test
    void shouldMoveLeadershipAwayAndBackUnderBothControllers() throws Exception {
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster cluster = new BrokerCluster(work, zooKeeper, 3, "replica.lag.time.max.ms=10000")) {
            // Given
            cluster.broker(1).start(Product.APACHE);
            cluster.broker(2).start(Product.BARNABAS);
            cluster.broker(3).start(Product.BARNABAS);
            try (ClusterAdmin admin = new ClusterAdmin(cluster)) {
                admin.create(TOPIC, REPLICAS);
                admin.create("single", List.of(List.of(2)));
                assertEquals(1, admin.controller());

                // When
                String output = balance(cluster, "--demote", 2);
                admin.electPreferred(TOPIC);

                // Then
                assertTrue(output.contains("single-0   it has no other replica"), output);
                awaitLeaders(admin, 3, 1, 3);

                // When
                balance(cluster, "--undemote", 0);

                // Then
                awaitLeaders(admin, 2, 2, 3);
                assertEquals(REPLICAS, replicas(admin));

                // When our controller takes over, and a replica is out of sync
                cluster.broker(1).terminate();
                admin.awaitBrokers(2, 3);
                balance(cluster, "--demote", 2);

                // Then
                awaitLeaders(admin, 3, 3, 3);
                assertEquals(REPLICAS, replicas(admin));

                // When
                balance(cluster, "--undemote", 0);

                // Then
                awaitLeaders(admin, 2, 2, 3);
                cluster.assertNoErrorsOfOurs();
            }
        }
    }

    private static void awaitLeaders(ClusterAdmin admin, int... leaders) {
        for (int partition = 0; partition < leaders.length; partition++) {
            admin.awaitLeader(TOPIC, partition, leaders[partition]);
        }
    }

    private static List<List<Integer>> replicas(ClusterAdmin admin) {
        return admin.describe(TOPIC).values().stream()
                .map(info -> info.replicas().stream().map(Node::id).toList())
                .toList();
    }

    private String balance(BrokerCluster cluster, String action, int exitCode) {
        RunningProcess run =
                Installation.run(work, "kafka-balance.sh", "--bootstrap-server", cluster.bootstrap(), action, "2");
        assertEquals(exitCode, run.awaitExit(LIMIT), run::transcript);
        return run.transcript();
    }
}
