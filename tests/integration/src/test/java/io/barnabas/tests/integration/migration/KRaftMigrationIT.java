package io.barnabas.tests.integration.migration;

import static io.barnabas.tests.integration.ClusterAdmin.get;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.ApacheKafka;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.GroupMember;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Ledger;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.SteadyGroup;
import io.barnabas.tests.integration.SteadyProducer;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import io.barnabas.tests.integration.exactlyonce.Library;
import io.barnabas.tests.integration.exactlyonce.Pipeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows docs/migrate/kafka-4-online.md: three Barnabas brokers become Apache Kafka 4 by rolling restarts and Apache Kafka's migration to
 * KRaft. A producer, a consumer group and transactional applications run throughout.
 */
@Tag("rolls")
class KRaftMigrationIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String ORDERS = "orders";
    private static final int PARTITIONS = 3;
    private static final int PER_SECOND = 100;

    /** The topic of a group that uses Kafka 4's protocol before and after the migration, and has no member in between. */
    private static final String INVOICES = "invoices";

    private static final int INVOICES_PER_STEP = 20;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    /** What the test has started, latest first. */
    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    private ZooKeeperEnsemble zooKeeper;
    private MigrationControllers controllers;
    private BrokerCluster cluster;
    private ClusterAdmin admin;
    private SteadyProducer orders;
    private SteadyGroup group;
    private Pipeline pipeline;

    @BeforeEach
    void startBarnabasUnderLoad() {
        zooKeeper = closeLater(ZooKeeperEnsemble.started(work, 1));
        controllers = closeLater(new MigrationControllers(work));
        cluster = closeLater(logs.of(new BrokerCluster(work, zooKeeper, 3, "inter.broker.protocol.version=3.9")));
        admin = closeLater(new ClusterAdmin(cluster.start(Product.BARNABAS)));
        admin.create(ORDERS, PARTITIONS, 3, Map.of());
        admin.create(INVOICES, PARTITIONS, 3, Map.of());
        orders = closeLater(SteadyProducer.apache(cluster.bootstrap(), ORDERS, PARTITIONS, PER_SECOND));
        group = closeLater(new SteadyGroup(cluster.bootstrap(), "readers", ORDERS, 2));
        pipeline = closeLater(Pipeline.small(work, cluster, admin, Library.KAFKA_3_9));
        awaitProgress();
        admin.awaitFeature("group.version", level -> level == 1);
        Events.write(cluster.bootstrap(), INVOICES, 0, INVOICES_PER_STEP, "none");
        assertReadsInvoices("consumer", 0, INVOICES_PER_STEP);
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : started) {
            each.close();
        }
    }

    @Test
    void shouldReachKafka4AfterARollback() throws IOException {
        // When
        prepareRollback();
        rollBrokers((broker, settings) -> {});
        migrate();
        upgradeToKafka4();

        // Then
        assertNothingLost();
    }

    @Test
    void shouldReachKafka4IfTheFirstRollEnablesTheMigration() throws IOException {
        // When
        prepareRollback();
        migrate();
        upgradeToKafka4();

        // Then
        assertNothingLost();
    }

    private void prepareRollback() {
        // This member commits nothing, so the offsets that must survive are those of Kafka 4's protocol.
        assertReadsInvoices("classic", 0, 0);
        String disable = "disable --feature group.version --feature share.version --feature transaction.version";
        assertSucceeds(Installation.start(work, "kafka-features.sh", withBootstrap(disable)));
    }

    private void migrate() throws IOException {
        controllers.start(get(admin.admin().describeCluster().clusterId()), zooKeeper.connect());
        rollBrokers((broker, settings) -> {
            settings.add("zookeeper.metadata.migration.enable=true");
            settings.addAll(controllers.quorumSettings());
        });
        controllers.awaitLine("Completed migration of metadata from ZooKeeper to KRaft");
        rollBrokers((broker, settings) -> {
            settings.removeIf(
                    line -> line.matches("(zookeeper\\..*|broker\\.id|inter\\.broker\\.protocol\\.version)=.*"));
            settings.addAll(List.of("process.roles=broker", "node.id=" + broker.id()));
        });
        controllers.rollWithoutZooKeeper(ApacheKafka.RELEASE);
        controllers.awaitLine("Completing the ZK migration");
    }

    private void upgradeToKafka4() throws IOException {
        controllers.rollWithoutZooKeeper(ApacheKafka.KRAFT_RELEASE);
        cluster.withApacheRelease(ApacheKafka.KRAFT_RELEASE);
        rollBrokers((broker, settings) -> {});
        assertSucceeds(ApacheKafka.java(
                "features",
                work,
                List.of(),
                ApacheKafka.KRAFT_RELEASE,
                "org.apache.kafka.tools.FeatureCommand",
                withBootstrap("upgrade --release-version 4.4")));
        admin.awaitFeature("group.version", level -> level == 1);
        awaitProgress();
    }

    /** Restarts each broker as Apache Kafka, with a change to the lines of its server.properties. */
    private void rollBrokers(BiConsumer<ClusterBroker, List<String>> change) throws IOException {
        // The controller is last, as the guide says. So in the first roll, a Barnabas controller manages Apache Kafka's
        // brokers.
        int controller = admin.controller();
        List<ClusterBroker> brokers = new ArrayList<>(cluster.brokers());
        brokers.sort(Comparator.comparing(broker -> broker.id() == controller));
        for (ClusterBroker broker : brokers) {
            assertEquals(143, broker.terminate(), "the exit code after SIGTERM");
            List<String> settings = new ArrayList<>(Files.readAllLines(broker.properties()));
            change.accept(broker, settings);
            Files.write(broker.properties(), settings);
            broker.launch(Product.APACHE);
            // The logger is KafkaServer with ZooKeeper, and KafkaRaftServer with KRaft.
            broker.process().awaitLine("started (kafka.server.Kafka", LIMIT);
            admin.awaitBrokers(1, 2, 3);
            admin.awaitInSync(ORDERS, 3);
            admin.awaitInSync(INVOICES, 3);
            pipeline.awaitInSync();
            admin.electPreferred(ORDERS);
            pipeline.prefer();
            awaitProgress();
        }
    }

    private void awaitProgress() {
        group.awaitMore(PER_SECOND, cluster);
        pipeline.awaitMore(PER_SECOND / 4);
    }

    private void assertNothingLost() {
        Ledger ledger = orders.finish();
        assertEquals(List.of(), ledger.failures());
        ledger.assertHeldBy(Events.read(cluster.bootstrap(), ORDERS));
        group.finish(ledger, cluster);
        pipeline.finish();
        Events.write(cluster.bootstrap(), INVOICES, INVOICES_PER_STEP, 2 * INVOICES_PER_STEP, "none");
        assertReadsInvoices("consumer", INVOICES_PER_STEP, 2 * INVOICES_PER_STEP);
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, ORDERS);
        Config settings =
                get(admin.admin().describeConfigs(List.of(topic)).all()).get(topic);
        assertEquals("2", settings.get("min.insync.replicas").value(), "min.insync.replicas of the brokers' files");
        cluster.assertNoErrorsOfOurs();
    }

    /** A group that has lost its offsets would also read the records before {@code from}. */
    private void assertReadsInvoices(String protocol, int from, int to) {
        Set<String> expected = IntStream.range(from, to).mapToObj(Events::value).collect(Collectors.toSet());
        Set<String> seen = ConcurrentHashMap.newKeySet();
        try (GroupMember member =
                new GroupMember(cluster.bootstrap(), "billing", INVOICES, seen, Map.of("group.protocol", protocol))) {
            Await.until(
                    "a " + protocol + " member has all partitions and the new invoices",
                    LIMIT,
                    () -> member.owned().size() == PARTITIONS && seen.containsAll(expected),
                    seen::toString);
        }
        assertEquals(expected, seen);
    }

    private String[] withBootstrap(String arguments) {
        return ("--bootstrap-server " + cluster.bootstrap() + " " + arguments).split(" ");
    }

    private static void assertSucceeds(RunningProcess tool) {
        try (tool) {
            assertEquals(0, tool.awaitExit(LIMIT), tool::transcript);
        }
    }

    private <T extends AutoCloseable> T closeLater(T resource) {
        started.push(resource);
        return resource;
    }
}
