package io.barnabas.tests.integration.tier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tests.integration.ApacheKafka;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Ledger;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.SteadyProducer;
import io.barnabas.tests.integration.TieredCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Rolls a tiered cluster from Apache Kafka to Barnabas and back, under load. Each broker is killed in the middle of a copy. */
@Tag("rolls")
class TieredRollIT {
    private static final String TOPIC = "history";
    private static final int BROKERS = 3;
    private static final int PER_SECOND = 300;

    /** Each broker leads one partition. */
    private static final Map<Integer, List<Integer>> REPLICAS =
            Map.of(0, List.of(1, 2, 3), 1, List.of(2, 3, 1), 2, List.of(3, 1, 2));

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    @Test
    void shouldKeepEveryRecordReadableOnBothKinds() throws Exception {
        try (TieredCluster cluster = new TieredCluster(work, BROKERS, "zookeeper.session.timeout.ms=8000")) {
            // Given
            BrokerCluster brokers = logs.of(cluster.brokers).start(Product.APACHE);
            cluster.create(TOPIC, REPLICAS);
            Set<Product> controllersOfBothKinds = EnumSet.noneOf(Product.class);
            try (SteadyProducer producer = SteadyProducer.apache(brokers.bootstrap(), TOPIC, BROKERS, PER_SECOND)) {
                readFromTheStore(cluster, producer.ledger());

                // When
                for (Product kind : List.of(Product.BARNABAS, Product.APACHE)) {
                    for (ClusterBroker broker : controllerLast(cluster)) {
                        replaceDuringCopy(cluster, broker, kind);
                        readFromTheStore(cluster, producer.ledger());
                        if (brokers.brokers().stream().anyMatch(other -> other.product() != kind)) {
                            controllersOfBothKinds.add(
                                    brokers.broker(cluster.admin.controller()).product());
                        }
                    }
                }

                // Then
                producer.finish().assertHeldBy(Events.read(brokers.bootstrap(), TOPIC));
            }
            assertEquals(Set.of(Product.APACHE, Product.BARNABAS), controllersOfBothKinds);
            brokers.assertNoErrorsOfOurs();
            for (String falseAlarm : List.of("No remote segment is known", "Skipping directory")) {
                assertFalse(
                        brokers.brokers().stream()
                                .anyMatch(each -> each.transcript().contains(falseAlarm)),
                        brokers::state);
            }
            brokers.brokers().forEach(ClusterBroker::kill);
            assertBothToolsDecodeTheMetadata(brokers.broker(1));
        }
    }

    private void assertBothToolsDecodeTheMetadata(ClusterBroker broker) {
        String log = broker.dataDir() + "/__remote_log_metadata-%d/00000000000000000000.log";
        String[] options = {
            "--remote-log-metadata-decoder", "--files", log.replace("%d", "0") + "," + log.replace("%d", "1")
        };
        RunningProcess theirs = ApacheKafka.java("dump", work, "kafka.tools.DumpLogSegments", options);
        assertEquals(0, theirs.awaitExit(TieredCluster.LIMIT), theirs::transcript);
        List<String> expected = records(theirs);

        assertTrue(theirs.said("COPY_SEGMENT_FINISHED") && !theirs.said("skipping"), theirs::transcript);
        assertEquals(expected, records(Installation.run(work, "kafka-dump-log.sh", options)));
    }

    private static List<String> records(RunningProcess dump) {
        return dump.out().stream().filter(line -> line.startsWith("| ")).toList();
    }

    private static List<ClusterBroker> controllerLast(TieredCluster cluster) {
        int controller = cluster.admin.controller();
        List<ClusterBroker> order = new ArrayList<>(cluster.brokers.brokers());
        order.sort(Comparator.comparing(broker -> broker.id() == controller));
        return order;
    }

    private static void replaceDuringCopy(TieredCluster cluster, ClusterBroker broker, Product kind) throws Exception {
        // Only a leader copies. After a quick restart, the last call may have seen the metadata from before the kill.
        restoreLeaders(cluster);
        try (AutoCloseable fault = cluster.fault("hang-copy")) {
            cluster.awaitHanging(broker);
            broker.kill();
        }
        broker.start(kind);
        restoreLeaders(cluster);
    }

    private static void restoreLeaders(TieredCluster cluster) {
        cluster.admin.awaitInSync(TOPIC, BROKERS);
        cluster.admin.awaitInSync("__remote_log_metadata", BROKERS);
        cluster.admin.electPreferred(TOPIC);
    }

    /** Waits until all records that are acknowledged by now are only in the store, and reads them from offset 0. */
    private static void readFromTheStore(TieredCluster cluster, Ledger ledger) {
        int[] ends = IntStream.range(0, BROKERS)
                .map(index -> Math.max(1, ledger.offsets(index).length()))
                .toArray();
        for (int index = 0; index < BROKERS; index++) {
            cluster.awaitOnlyRemote(new TopicPartition(TOPIC, index), ends[index]);
        }
        Map<Integer, List<ConsumerRecord<String, String>>> found = Events.read(cluster.brokers.bootstrap(), TOPIC);
        for (int index = 0; index < BROKERS; index++) {
            List<ConsumerRecord<String, String>> records = found.get(index);
            assertTrue(records.size() >= ends[index], records.size() + " records of " + ends[index]);
            // The producer numbers the records of each partition from 0, and none of them may fail.
            for (int offset = 0; offset < records.size(); offset++) {
                assertEquals(
                        offset + " " + offset,
                        records.get(offset).offset() + " " + records.get(offset).value());
            }
        }
    }
}
