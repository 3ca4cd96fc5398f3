package io.barnabas.tests.groups;

import static io.barnabas.tests.integration.ClusterAdmin.get;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.Faults;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Ledger;
import io.barnabas.tests.integration.LogFiles;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.Seeds;
import io.barnabas.tests.integration.SteadyGroup;
import io.barnabas.tests.integration.SteadyProducer;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.log4j.FileAppender;
import org.apache.log4j.Level;
import org.apache.log4j.Logger;
import org.apache.log4j.PatternLayout;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Injects random {@link Faults} into four brokers and three ZooKeeper servers, while the balancer empties and fills brokers. A plain, a
 * tiered, an encrypted and a compressed topic each have a producer, a consumer group and a share group. The replicas of a compacted topic are
 * compared. The logs and the list of stalls stay in {@code target/soak}, also after a success.
 */
@Tag("soak")
class SoakIT {
    private static final Duration SOAK = Duration.ofMinutes(Long.getLong("soak.minutes", 15));
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Path LOGS = Path.of("target", "soak").toAbsolutePath();
    private static final int BROKERS = 4;
    private static final int REPLICAS = 3;
    private static final int FAULTS_PER_DRAIN = 4;

    private static final String PLAIN = "orders";
    private static final String TIERED = "history";
    private static final String ENCRYPTED = "secrets";
    private static final String COMPRESSED = "clicks";
    private static final String COMPACTED = "customers";
    private static final List<String> TOPICS = List.of(
            PLAIN,
            TIERED,
            ENCRYPTED,
            COMPRESSED,
            COMPACTED,
            GroupCluster.OFFSETS,
            "__share_group_state",
            "__remote_log_metadata");

    /** Some faults restart all brokers one after the other, which takes over a minute on a busy machine. */
    private static final Map<String, String> LONG_TIMEOUT = Map.of("delivery.timeout.ms", "240000");

    /** Batches of about 60 KB, which the brokers validate and compress again on other threads than their network threads. */
    private static final Map<String, String> LARGE_BATCHES = Map.of(
            "compression.type", "lz4",
            "linger.ms", "2000",
            "batch.size", "500000",
            "interceptor.classes", PaddingInterceptor.class.getName());

    /** The key of each record, after the byte with its length. Encrypted bytes are too few to match that by chance. */
    private static final Pattern READABLE_KEY = Pattern.compile("\nkey-\\d");

    private static final List<String> SETTINGS = List.of(
            "leader.imbalance.check.interval.seconds=5",
            "log.cleaner.backoff.ms=1000",
            "log.initial.task.delay.ms=500",
            "log.retention.check.interval.ms=1000",
            "log.segment.delete.delay.ms=1000",
            "offsets.topic.segment.bytes=4000000",
            "share.coordinator.state.topic.num.partitions=3",
            "share.coordinator.state.topic.segment.bytes=4000000",
            "share.coordinator.state.topic.prune.interval.ms=10000",
            "rlmm.config.remote.log.metadata.topic.num.partitions=3",
            "remote.log.manager.task.interval.ms=1000",
            "barnabas.balancer.interval.ms=2000",
            "barnabas.balancer.restart.grace.ms=3000");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    private final Stalls stalls = new Stalls(Instant::now);
    private final ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();
    private final List<Load> loads = new ArrayList<>();
    private ZooKeeperEnsemble zooKeeper;
    private BrokerCluster cluster;
    private ClusterAdmin admin;
    private SteadyTable table;

    /** The clients of one topic. */
    private record Load(String topic, SteadyProducer producer, SteadyGroup group, SteadyShareGroup shareGroup) {}

    @BeforeEach
    void startCluster() throws IOException {
        Files.createDirectories(LOGS);
        Logger.getRootLogger().removeAllAppenders();
        Logger.getRootLogger().setLevel(Level.INFO);
        // While no broker runs, the admin client would write hundreds of lines per second.
        Logger.getLogger("org.apache.kafka.clients.admin").setLevel(Level.WARN);
        Logger.getRootLogger()
                .addAppender(new FileAppender(
                        new PatternLayout("[%d] %p %m%n"),
                        LOGS.resolve("clients.log").toString(),
                        false));
        Path key = work.resolve("master.key");
        assertSucceeds(Installation.run(work, "kafka-encryption.sh", "--create-key-file", key.toString()));
        List<String> settings = new ArrayList<>(Faults.SETTINGS);
        settings.addAll(SETTINGS);
        settings.add("barnabas.encryption.key.file=" + key);
        settings.add("barnabas.tier.url="
                + Files.createDirectory(work.resolve("store")).toUri());
        zooKeeper = ZooKeeperEnsemble.started(work, 3);
        cluster = new BrokerCluster(work, zooKeeper, BROKERS, settings.toArray(String[]::new));
        admin = new ClusterAdmin(cluster);
        cluster.start(Product.BARNABAS);
        admin.awaitBrokers(1, 2, 3, 4);
        // A broker refuses a tiered topic until all have tested the store.
        cluster.brokers().forEach(broker -> broker.process().awaitLine("has passed its test", LIMIT));
    }

    @AfterEach
    void stopAndKeepLogs() throws IOException {
        sampler.shutdownNow();
        for (Load load : loads) {
            load.producer.close();
            load.group.close();
            load.shareGroup.close();
        }
        if (table != null) {
            table.close();
        }
        if (admin != null) {
            admin.close();
            cluster.close();
            zooKeeper.close();
            for (ClusterBroker broker : cluster.brokers()) {
                Files.writeString(LOGS.resolve("broker-" + broker.id() + ".log"), broker.transcript());
            }
            Files.writeString(LOGS.resolve("zookeeper.log"), zooKeeper.transcript());
        }
    }

    @Test
    void shouldLoseNothingInALongSoak() throws IOException, InterruptedException {
        // Given
        var unused = sampler.scheduleWithFixedDelay(stalls::sample, 0, 250, TimeUnit.MILLISECONDS);
        Load plain = startLoad(PLAIN, 6, 400, Map.of());
        Load tiered = startLoad(
                TIERED,
                3,
                100,
                Map.of("remote.storage.enable", "true", "segment.bytes", "20000", "local.retention.bytes", "50000"));
        startLoad(ENCRYPTED, 3, 100, Map.of("barnabas.encryption", "true", "segment.bytes", "200000"));
        startLoad(COMPRESSED, 3, 60, Map.of("compression.type", "zstd"));
        admin.create(COMPACTED, 3, REPLICAS, SteadyTable.TOPIC_SETTINGS);
        table = new SteadyTable(cluster.bootstrap(), LONG_TIMEOUT, COMPACTED);
        awaitWhole();
        balance("--mode", "on");

        // When
        try {
            inject(new Faults(cluster, admin, plain.producer, plain.group, stalls::note).ofProcesses(zooKeeper));
        } finally {
            reportStalls();
        }
        RunningProcess execute = startBalance("--execute");
        // The load goes on, so a new plan may have moves as soon as the last one has ended.
        assertEquals(execute.said("A new plan has") ? 2 : 0, execute.awaitExit(LIMIT), execute::transcript);
        balance("--mode", "off");
        Await.until("no replica moves", LIMIT, () -> get(admin.admin()
                        .listPartitionReassignments()
                        .reassignments())
                .isEmpty());

        // Then
        awaitOnlyRemoteAtStart(tiered);
        loads.forEach(this::assertNothingLost);
        table.finish();
        TOPICS.forEach(topic -> admin.awaitInSync(topic, REPLICAS));
        TOPICS.forEach(topic -> Replicas.awaitEqual(
                cluster, admin, topic, topic.equals(GroupCluster.OFFSETS) || topic.equals(COMPACTED)));
        assertReplicasGiveTheSameTables();
        cluster.terminate();
        cluster.assertNoErrorsOfOurs();
        // A failed compaction is only a warning, and leaves the same table.
        cluster.brokers()
                .forEach(broker ->
                        assertFalse(broker.transcript().contains("as uncleanable"), "a compaction has failed"));
        assertFalse(readableFiles(TIERED).isEmpty(), "the search finds plain records");
        assertEquals(List.of(), readableFiles(ENCRYPTED));
        LogFiles.assertDumpsClean(work, cluster);
        LogFiles.assertReplicasAlike(cluster, PLAIN);
        loads.forEach(load -> assertMoved(load.topic));
    }

    private Load startLoad(String topic, int partitions, int perSecond, Map<String, String> settings) {
        admin.create(topic, partitions, REPLICAS, settings);
        String bootstrap = cluster.bootstrap();
        Map<String, String> ofProducer = new HashMap<>(LONG_TIMEOUT);
        if (topic.equals(COMPRESSED)) {
            ofProducer.putAll(LARGE_BATCHES);
        }
        Load load = new Load(
                topic,
                SteadyProducer.apache(bootstrap, ofProducer, topic, partitions, perSecond),
                new SteadyGroup(bootstrap, topic.equals(PLAIN) ? "readers" : "readers-" + topic, topic, 2),
                new SteadyShareGroup(admin.admin(), bootstrap, topic, partitions));
        loads.add(load);
        load.shareGroup.awaitMore();
        stalls.watch("producer of " + topic, partitions, load.producer.ledger()::acknowledged);
        stalls.watch("consumer group of " + topic, partitions, load.group::end);
        stalls.watch("share group of " + topic, partitions, load.shareGroup::end);
        return load;
    }

    /** Nothing waits for the balancer, so the next fault hits its moves. */
    private void inject(List<Runnable> faults) {
        Random random = new Random(Seeds.of("soak.seed"));
        long end = System.nanoTime() + SOAK.toNanos();
        while (System.nanoTime() < end) {
            String drained = Integer.toString(1 + random.nextInt(BROKERS));
            drain(drained);
            for (int i = 1; i <= FAULTS_PER_DRAIN; i++) {
                if (System.nanoTime() < end) {
                    faults.get(random.nextInt(faults.size())).run();
                    awaitWhole();
                }
                if (i == FAULTS_PER_DRAIN / 2) {
                    balance("--undrain", drained);
                }
            }
        }
    }

    /** The next fault may destroy a replica, so all topics need their other ones. */
    private void awaitWhole() {
        // A drained broker is in no in-sync set.
        admin.awaitBrokers(1, 2, 3, 4);
        for (Load load : loads) {
            load.producer.awaitMore(1, cluster);
            load.group.awaitMore(1, cluster);
            load.shareGroup.awaitMore();
        }
        TOPICS.forEach(topic -> admin.awaitInSync(topic, REPLICAS));
    }

    private void reportStalls() throws IOException {
        sampler.shutdown();
        List<String> lines = new ArrayList<>(stalls.report());
        lines.add(lines.size() + " stalls of more than 20 s. The logs are in " + LOGS);
        lines.forEach(System.out::println);
        Files.write(LOGS.resolve("stalls.txt"), lines);
    }

    /** After this, a read from offset 0 needs the tier. */
    private void awaitOnlyRemoteAtStart(Load load) {
        for (int number : admin.describe(load.topic).keySet()) {
            TopicPartition partition = new TopicPartition(load.topic, number);
            long half = load.producer.ledger().acknowledged(number) / 2;
            Await.until("no broker has the first half of " + partition, LIMIT, () -> cluster.brokers().stream()
                    .flatMap(broker -> Replicas.baseOffsets(broker, partition).stream())
                    .allMatch(base -> base > half));
        }
    }

    /** A few records may fail, as in {@code RealFaultsIT}. They may occur at most once. */
    private void assertNothingLost(Load load) {
        Ledger ledger = load.producer.finish();
        System.out.println(load.topic + ": " + ledger);
        assertTrue(ledger.failures().size() <= ledger.sent() / 20, ledger::toString);
        ledger.assertHeldBy(Events.read(cluster.bootstrap(), load.topic));
        load.group.finish(ledger, cluster);
        load.shareGroup.finish(ledger);
        load.shareGroup.close();
    }

    private void assertReplicasGiveTheSameTables() {
        RunningProcess tool = Installation.run(
                work, "kafka-replica-verification.sh", "--broker-list", cluster.bootstrap(), "--compacted");
        assertSucceeds(tool);
        tool.out().forEach(System.out::println);
    }

    /** A move that only reorders the replicas does not count. */
    private void assertMoved(String topic) {
        Pattern moved = Pattern.compile("Moved " + topic + "-\\d+ from \\[(.*?)] to \\[(.*?)]");
        long moves = cluster.brokers().stream()
                .flatMap(broker -> moved.matcher(broker.transcript()).results())
                .filter(move -> !Set.of(move.group(1).split(", "))
                        .equals(Set.of(move.group(2).split(", "))))
                .count();
        System.out.println("The balancer has moved " + moves + " replicas of " + topic);
        assertTrue(moves > 0, "the balancer has moved no replica of " + topic);
    }

    /** Searches all directories of the topic, also stray and deleted ones. */
    private List<Path> readableFiles(String topic) throws IOException {
        List<Path> readable = new ArrayList<>();
        try (Stream<Path> all = Files.walk(work)) {
            List<Path> files = all.filter(Files::isRegularFile)
                    .filter(file -> file.getParent().getFileName().toString().startsWith(topic + "-"))
                    .toList();
            assertFalse(files.isEmpty(), topic + " has files");
            for (Path file : files) {
                if (READABLE_KEY.matcher(Files.readString(file, ISO_8859_1)).find()) {
                    readable.add(file);
                }
            }
        }
        return readable;
    }

    /** A drain needs all other brokers. After a time-out, the balancer does not ask a broker for ten seconds. */
    private void drain(String broker) {
        Await.until("the drain of broker " + broker + " is accepted", LIMIT, () -> {
            RunningProcess tool = startBalance("--drain", broker, "--no-wait");
            int status = tool.awaitExit(LIMIT);
            assertTrue(status == 0 || tool.transcript().contains("does not answer"), tool::transcript);
            return status == 0;
        });
    }

    private void balance(String... arguments) {
        assertSucceeds(startBalance(arguments));
    }

    private RunningProcess startBalance(String... arguments) {
        String command = "kafka-balance.sh " + String.join(" ", arguments);
        System.out.printf("%tT %s%n", System.currentTimeMillis(), command);
        stalls.note(command);
        return Installation.run(
                work,
                "kafka-balance.sh",
                Stream.concat(Stream.of("--bootstrap-server", cluster.bootstrap()), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    private static void assertSucceeds(RunningProcess tool) {
        assertEquals(0, tool.awaitExit(LIMIT), tool::transcript);
    }
}
