package io.barnabas.tests.integration.migration;

import static io.barnabas.tests.integration.KeyedCluster.expect;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.KeyedCluster;
import io.barnabas.tests.integration.Ledger;
import io.barnabas.tests.integration.LogFiles;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.ReleasedBuild;
import io.barnabas.tests.integration.SteadyGroup;
import io.barnabas.tests.integration.SteadyProducer;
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

/**
 * Rolls the brokers of our oldest release to this build and back, under load. Each step also writes to an encrypted
 * topic and erases a key, so that both builds read the segments and znodes that the other has written.
 */
@Tag("rolls")
class ReleaseUpgradeIT {
    private static final int PARTITIONS = 6;
    private static final int PER_SECOND = 400;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    private int erasures;

    @Test
    void shouldRollTheOldestReleaseToThisBuildAndBack() {
        Path released = ReleasedBuild.home();
        String[] settings = {
            "min.insync.replicas=2",
            "offsets.topic.replication.factor=3",
            "transaction.state.log.replication.factor=3",
            "transaction.state.log.min.isr=2"
        };
        try (KeyedCluster keyed = new KeyedCluster(work, settings)) {
            // Given
            BrokerCluster cluster = logs.of(keyed.brokers);
            cluster.brokers().forEach(broker -> broker.setInstallation(released));
            cluster.start(Product.BARNABAS);
            keyed.admin.create("orders", PARTITIONS, 3, Map.of());
            keyed.admin.create("people", 2, 3, Map.of(KeyedCluster.ENCRYPTION, "true"));
            try (SteadyProducer orders = SteadyProducer.apache(cluster.bootstrap(), "orders", PARTITIONS, PER_SECOND);
                    SteadyGroup group = new SteadyGroup(cluster.bootstrap(), "readers", "orders", 2);
                    Pipeline pipeline = Pipeline.small(work, cluster, keyed.admin, Library.KAFKA_3_9)) {
                writeAndErase(keyed, released);

                // When
                for (Path installation : List.of(Installation.HOME, released)) {
                    for (ClusterBroker broker : cluster.brokers()) {
                        replace(broker, installation);
                        keyed.admin.awaitInSync("orders", 3);
                        keyed.admin.awaitInSync("people", 3);
                        keyed.admin.awaitInSync("__consumer_offsets", 3);
                        pipeline.awaitInSync();
                        keyed.admin.electPreferred("orders");
                        keyed.admin.electPreferred("people");
                        pipeline.prefer();
                        writeAndErase(keyed, released);
                        group.awaitMore(PER_SECOND, cluster);
                        pipeline.awaitMore(PER_SECOND / 4);
                    }
                }

                // Then
                Ledger ledger = orders.finish();
                assertEquals(List.of(), ledger.failures(), cluster::state);
                ledger.assertHeldBy(Events.read(cluster.bootstrap(), "orders"));
                group.finish(ledger, cluster);
                pipeline.finish();
            }
            LogFiles.awaitReplicated(cluster, "orders");
            LogFiles.assertReplicasAlike(cluster, "orders");
            cluster.assertNoErrorsOfOurs();
        }
    }

    private static void replace(ClusterBroker broker, Path installation) {
        assertEquals(143, broker.terminate(), broker::transcript);
        broker.setInstallation(installation);
        broker.start(Product.BARNABAS);
    }

    /** Uses the command of the release, because operators upgrade their commands after the brokers. */
    private void writeAndErase(KeyedCluster keyed, Path released) {
        String key = "person-" + erasures++;
        keyed.records.write("people", "lz4", 200, i -> i % 2 == 0 ? key : "stays-" + i);
        String options = "--bootstrap-server " + keyed.brokers.bootstrap() + " --topic people --execute --key " + key;
        expect(0, Installation.start(released, work, List.of(), Map.of(), "kafka-erase.sh", options.split(" ")));
        keyed.records.forget("people", entry -> entry.key().equals(key));
        keyed.records.assertServed("people");
    }
}
