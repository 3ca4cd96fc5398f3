package io.barnabas.tests.integration;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Our controller on the ZooKeeper servers of older Kafka releases. 3.5 has neither multi-reads nor persistent watches. */
@Tag("rolls")
class OldZooKeeperIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    @ParameterizedTest(name = "the ZooKeeper of Kafka {0}")
    @CsvSource({"2.8.2, that needs ZooKeeper 3.6 or later", "3.6.2, Standby controller is ready"})
    void shouldFailOverAndNoticeLaterTopics(String release, String standbyLine) {
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.ofApache(work, release);
                BrokerCluster cluster =
                        logs.of(new BrokerCluster(work, zooKeeper, 3)).start(Product.BARNABAS);
                ClusterAdmin admin = new ClusterAdmin(cluster)) {
            // Given
            admin.create("before", 20, 3, Map.of());
            ClusterBroker controller = cluster.broker(admin.controller());
            ClusterBroker other = cluster.broker(controller.id() % 3 + 1);
            other.process().awaitLine(standbyLine, Duration.ofSeconds(60));

            // When
            controller.kill();

            // Then
            admin.awaitInSync("before", 2);
            admin.create("after", 20, 2, Map.of());
            long lost = other.transcript()
                    .lines()
                    .filter(line -> line.contains("Connection to ZooKeeper lost"))
                    .count();
            assertTrue(lost <= 2, other::transcript);
        }
    }
}
