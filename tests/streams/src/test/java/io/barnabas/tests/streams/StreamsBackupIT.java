package io.barnabas.tests.streams;

import static io.barnabas.tests.integration.KeyedCluster.expect;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.Seeds;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Backs up the application of {@link StreamsProgram} while two instances commit overlapping transactions, and lets it
 * go on in a restored cluster. There, each word of the restored input must be counted exactly once.
 */
@Tag("thorough")
class StreamsBackupIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String ID = "app";
    private static final int PARTITIONS = 2;
    private static final String[] ONE_BROKER = {
        "default.replication.factor=1",
        "min.insync.replicas=1",
        "offsets.topic.replication.factor=1",
        "offsets.topic.num.partitions=2",
        "transaction.state.log.replication.factor=1",
        "transaction.state.log.min.isr=1",
        "transaction.state.log.num.partitions=1",
        "group.initial.rebalance.delay.ms=0"
    };

    @TempDir
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    @Test
    void shouldCountEachWordOnceAfterTheRestoreOfABackupUnderLoad() throws IOException {
        Files.createDirectory(work.resolve("store"));
        saveUnderLoad(Files.createDirectory(work.resolve("source")));

        Path site = Files.createDirectory(work.resolve("target"));
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(site, 1);
                BrokerCluster cluster = logs.of(new BrokerCluster(site, zooKeeper, 1, ONE_BROKER))) {
            String plan = " --plan plan --execute";
            System.out.println(backup("--from store --plan-cluster --brokers 1" + plan, "stops at the cut"));
            backup("--from store --restore-broker "
                    + work.relativize(cluster.broker(1).properties()) + plan);
            backup("--restore-zookeeper " + zooKeeper.connect() + " --inventories broker-1.inventory" + plan);
            cluster.start(Product.BARNABAS);
            try (Application application = instance(site, 1, cluster).start()) {
                assertCountsEachWordOnce(cluster.bootstrap(), application);
            }
        }
    }

    private static Application instance(Path site, int number, BrokerCluster cluster) {
        return new Application(site, StreamsIT.releases().get(0), ID, number, cluster.bootstrap());
    }

    private String backup(String options, String... texts) {
        return expect(0, Installation.start(work, "kafka-backup.sh", options.split(" ")), texts);
    }

    private void saveUnderLoad(Path site) {
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(site, 1);
                BrokerCluster cluster = logs.of(new BrokerCluster(site, zooKeeper, 1, ONE_BROKER))
                        .start(Product.BARNABAS);
                ClusterAdmin admin = new ClusterAdmin(cluster);
                Feed feed = new Feed(Seeds.of("streams.seed"), cluster.bootstrap());
                Application first = instance(site, 1, cluster);
                Application second = instance(site, 2, cluster);
                var counts = counts(cluster.bootstrap())) {
            admin.awaitBrokers(1);
            Stream.of(
                            StreamsProgram.LINES,
                            StreamsProgram.CUSTOMERS,
                            StreamsProgram.ORDERS,
                            StreamsProgram.counts(ID),
                            StreamsProgram.windows(ID),
                            StreamsProgram.named(ID))
                    .forEach(topic -> admin.create(topic, PARTITIONS, 1, Map.of()));
            feed.customers();
            List.of(first.start(), second.start()).forEach(Application::awaitRunning);
            AtomicBoolean isFeeding = new AtomicBoolean(true);
            CompletableFuture<Void> load = CompletableFuture.runAsync(() -> {
                while (isFeeding.get()) {
                    feed.lines(1);
                }
            });
            try {
                Await.until("words are counted", LIMIT, () -> counts.read() > 100, first::transcript);
                String save = "--bootstrap-server " + cluster.bootstrap() + " --to store --backup";
                System.out.println(backup(save));
                // On a slow machine, a run can miss every pause between the commits.
                Await.until("a further run has a cut", LIMIT, () -> {
                    String output = backup(save);
                    System.out.println(output);
                    return output.contains("It has a cut");
                });
            } finally {
                isFeeding.set(false);
                load.join();
            }
        }
    }

    private static Output<Long> counts(String bootstrap) {
        return new Output<>(bootstrap, StreamsProgram.counts(ID), PARTITIONS, new LongDeserializer());
    }

    private static void assertCountsEachWordOnce(String bootstrap, Application application) {
        try (var lines = new Output<>(bootstrap, StreamsProgram.LINES, PARTITIONS, new StringDeserializer());
                var counts = counts(bootstrap);
                Feed feed = new Feed(0, bootstrap)) {
            // These lines come out only after all that the application repeats, and they continue the restored counts.
            feed.lines(50);
            lines.readToEnd(LIMIT);
            Map<String, Long> words = new TreeMap<>();
            lines.values().values().stream()
                    .flatMap(List::stream)
                    .flatMap(line -> Stream.of(line.split(" ")))
                    .forEach(word -> words.merge(word, 1L, Long::sum));
            long total = StreamsIT.total(words);
            Await.until(
                    total + " words are counted",
                    LIMIT,
                    () -> counts.read() >= total,
                    () -> counts + "\n" + application.transcript());
            application.stop();
            counts.readToEnd(LIMIT);
            assertEquals(StreamsIT.oneByOne(words), counts.values());
        }
    }
}
