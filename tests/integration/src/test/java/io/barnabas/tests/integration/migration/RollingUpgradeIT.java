package io.barnabas.tests.integration.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.tests.integration.ApacheKafka;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.Ledger;
import io.barnabas.tests.integration.LogFiles;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RecordSink;
import io.barnabas.tests.integration.SteadyGroup;
import io.barnabas.tests.integration.SteadyProducer;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import io.barnabas.tests.integration.exactlyonce.Library;
import io.barnabas.tests.integration.exactlyonce.Pipeline;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Rolls Apache's brokers to Barnabas and back, one at a time. Producers and a consumer group run throughout. The rolls of three
 * brokers also have transactional applications.
 */
@Tag("slow")
class RollingUpgradeIT {
    private static final int PARTITIONS = 6;
    private static final int PER_SECOND = 400;
    private static final int FEW_PER_SECOND = 20;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    private List<String> transactional;

    @Test
    void shouldRollTwoBrokersToBarnabasAndBack() {
        String[] settings = {"min.insync.replicas=1", "offsets.topic.replication.factor=2"};
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster cluster = logs.of(new BrokerCluster(work, zooKeeper, 2, settings));
                ClusterAdmin admin = new ClusterAdmin(cluster.start(Product.APACHE))) {
            // Given
            admin.create("orders", PARTITIONS, 2, Map.of());
            try (SteadyProducer orders =
                            SteadyProducer.apache(cluster.bootstrap(), "orders", PARTITIONS, FEW_PER_SECOND);
                    SteadyGroup group = new SteadyGroup(cluster.bootstrap(), "readers", "orders", 1)) {
                group.awaitMore(FEW_PER_SECOND, cluster);

                // When
                for (Product kind : List.of(Product.BARNABAS, Product.APACHE)) {
                    for (ClusterBroker broker : cluster.brokers()) {
                        replace(broker, kind, cluster);
                        admin.awaitInSync("orders", 2);
                        admin.awaitInSync("__consumer_offsets", 2);
                        admin.electPreferred("orders");
                        group.awaitMore(FEW_PER_SECOND, cluster);
                    }
                }

                // Then
                verify(orders, "orders", cluster);
                group.finish(orders.ledger(), cluster);
            }
            LogFiles.awaitReplicated(cluster, "orders");
            LogFiles.assertReplicasAlike(cluster, "orders");
            cluster.assertNoErrorsOfOurs();
        }
    }

    @Test
    @Tag("thorough")
    void shouldRollToBarnabasAndBack() {
        roll(ApacheKafka.RELEASE, List.of(Product.BARNABAS, Product.APACHE), LogFiles.ALL_KINDS);
    }

    @ParameterizedTest
    @Tag("rolls")
    @ValueSource(strings = {"2.8.2", "3.6.2"})
    void shouldRollOlderReleasesToBarnabasAndBack(String release) {
        // End with our brokers, because the oldest release cannot list transactions. Skip the indexes: followers of
        // these releases index several batches as one, which Apache's own tool reports as a mismatch.
        roll(release, List.of(Product.BARNABAS, Product.APACHE, Product.BARNABAS), "log|txnindex|snapshot");
    }

    private void roll(String release, List<Product> kinds, String checkedFiles) {
        String protocol = "inter.broker.protocol.version=" + release.substring(0, release.lastIndexOf('.'));
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster cluster =
                        logs.of(new BrokerCluster(work, zooKeeper, 3, protocol).withApacheRelease(release));
                ClusterAdmin admin = new ClusterAdmin(cluster.start(Product.APACHE))) {
            admin.create("orders", PARTITIONS, 3, Map.of());
            admin.create("events", PARTITIONS, 3, Map.of("segment.bytes", "65536"));
            try (SteadyProducer orders = SteadyProducer.apache(cluster.bootstrap(), "orders", PARTITIONS, PER_SECOND);
                    SteadyProducer events = new SteadyProducer(
                            RecordSink.barnabas(cluster.bootstrap()), "events", PARTITIONS, PER_SECOND);
                    SteadyGroup group = new SteadyGroup(cluster.bootstrap(), "readers", "orders", 2);
                    Pipeline pipeline = Pipeline.small(work, cluster, admin, Library.KAFKA_3_9)) {
                transactional = pipeline.topics();
                group.awaitMore(PER_SECOND, cluster);
                events.awaitMore(PER_SECOND, cluster);
                pipeline.awaitMore(PER_SECOND / 4);
                for (Product kind : kinds) {
                    for (ClusterBroker broker : cluster.brokers()) {
                        roll(broker, kind, cluster, admin, pipeline);
                        orders.awaitMore(PER_SECOND, cluster);
                        events.awaitMore(PER_SECOND, cluster);
                        group.awaitMore(PER_SECOND, cluster);
                        pipeline.awaitMore(PER_SECOND / 4);
                    }
                }
                verify(orders, "orders", cluster);
                verify(events, "events", cluster);
                group.finish(orders.ledger(), cluster);
                pipeline.finish();
                awaitInSync(admin, pipeline);
            }
            cluster.terminate();
            cluster.assertNoErrorsOfOurs();
            LogFiles.assertDumpsClean(work, cluster, checkedFiles);
            LogFiles.assertReplicasAlike(cluster, "orders", "events");
            LogFiles.assertReplicasAlike(cluster, transactional.toArray(String[]::new));
        }
    }

    private void roll(
            ClusterBroker broker, Product kind, BrokerCluster cluster, ClusterAdmin admin, Pipeline pipeline) {
        replace(broker, kind, cluster);
        awaitInSync(admin, pipeline);
        admin.electPreferred("orders");
        admin.electPreferred("events");
        pipeline.prefer();
    }

    private static void replace(ClusterBroker broker, Product kind, BrokerCluster cluster) {
        assertEquals(143, broker.terminate(), () -> "a polite stop\n" + cluster.state());
        broker.start(kind);
    }

    private void awaitInSync(ClusterAdmin admin, Pipeline pipeline) {
        admin.awaitInSync("orders", 3);
        admin.awaitInSync("events", 3);
        pipeline.awaitInSync();
    }

    private void verify(SteadyProducer producer, String topic, BrokerCluster cluster) {
        Ledger ledger = producer.finish();
        assertEquals(List.of(), ledger.failures(), () -> topic + " " + ledger + "\n" + cluster.state());
        ledger.assertHeldBy(Events.read(cluster.bootstrap(), topic));
    }
}
