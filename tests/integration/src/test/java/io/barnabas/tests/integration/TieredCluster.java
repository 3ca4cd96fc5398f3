package io.barnabas.tests.integration;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.plugins.PluginJars;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** ZooKeeper and brokers of either kind that share the store of {@code com.example.plugins.FolderStorageManager}. It starts no broker. */
public final class TieredCluster implements AutoCloseable {
    public static final Duration LIMIT = Duration.ofMinutes(3);

    /** A setting of the store. Its errors contain it. */
    public static final String PASSWORD = "swordfish";
    /** A tiered topic with small segments that leave the brokers soon. */
    static final Map<String, String> TOPIC_SETTINGS = Map.of(
            "remote.storage.enable", "true",
            "segment.bytes", "20000",
            "retention.ms", "-1",
            "local.retention.bytes", "1",
            "file.delete.delay.ms", "0");

    public final BrokerCluster brokers;
    public final ClusterAdmin admin;
    public final ZooKeeperEnsemble zooKeeper;
    private final Path store;

    public TieredCluster(Path work, int size, String... further) throws IOException {
        this(work, size, pluginSettings(work, size), further);
    }

    /** A cluster with the built-in store instead. */
    public static TieredCluster withStore(Path work, int size, String... settings) throws IOException {
        return new TieredCluster(work, size, List.of(), settings);
    }

    private static List<String> pluginSettings(Path work, int size) throws IOException {
        PluginJars.examples(work);
        return List.of(
                "remote.log.storage.system.enable=true",
                "remote.log.storage.manager.class.name=com.example.plugins.FolderStorageManager",
                "remote.log.storage.manager.class.path=" + PluginJars.EXAMPLES,
                "rsm.config.dir=" + Files.createDirectory(work.resolve("store")),
                "rsm.config.password=" + PASSWORD,
                "remote.log.metadata.manager.listener.name=PLAINTEXT",
                "rlmm.config.remote.log.metadata.topic.replication.factor=" + size);
    }

    private TieredCluster(Path work, int size, List<String> ofStore, String[] further) throws IOException {
        store = work.resolve("store");
        List<String> settings = new ArrayList<>(ofStore);
        settings.addAll(List.of(
                "rlmm.config.remote.log.metadata.topic.num.partitions=2",
                "remote.log.manager.task.interval.ms=300",
                "remote.log.manager.task.retry.backoff.max.ms=1000",
                "log.initial.task.delay.ms=500",
                "log.retention.check.interval.ms=300",
                "min.insync.replicas=" + Math.max(1, size - 1),
                "offsets.topic.replication.factor=" + size,
                "offsets.topic.num.partitions=1"));
        settings.addAll(List.of(further));
        zooKeeper = ZooKeeperEnsemble.started(work, 1);
        brokers = new BrokerCluster(work, zooKeeper, size, settings.toArray(String[]::new));
        admin = new ClusterAdmin(brokers);
    }

    public void create(String topic, Map<Integer, List<Integer>> replicas) {
        admin.create(
                new NewTopic(topic, replicas).configs(TOPIC_SETTINGS),
                replicas.get(0).size());
    }

    public long offset(TopicPartition partition, OffsetSpec spec) {
        return admin.offset(partition, spec);
    }

    /** Waits until the leader has the records below an offset only in the store. */
    public void awaitOnlyRemote(TopicPartition partition, long offset) {
        await(partition + " is remote below " + offset, () -> offset(partition, OffsetSpec.earliestLocal()) >= offset);
    }

    public void await(String what, Await.Condition condition) {
        Await.until(what, LIMIT, condition, brokers::state);
    }

    /** The names of a partition's segments in the store, also of unfinished ones. */
    public List<String> segments(TopicPartition partition) throws IOException {
        try (Stream<Path> all = Files.list(store)) {
            return all.map(path -> path.getFileName().toString())
                    .filter(name -> name.startsWith(partition + "."))
                    .toList();
        }
    }

    /** The files of a built-in store, without its generations, which come and go. */
    public static Stream<Path> filesIn(Path folder) {
        File[] children =
                folder.endsWith("generations") ? null : folder.toFile().listFiles();
        return children == null
                ? Stream.of(folder).filter(Files::isRegularFile)
                : Stream.of(children).flatMap(child -> filesIn(child.toPath()));
    }

    /** Begins a fault of the store, such as {@code hang-copy} or {@code fail-read}. Closing the result ends it. */
    public AutoCloseable fault(String name) throws IOException {
        Path file = Files.createFile(store.resolve(name));
        return () -> Files.delete(file);
    }

    /** Waits until a call of this broker hangs in the store. */
    public void awaitHanging(ClusterBroker broker) throws IOException {
        Path mark = store.resolve("hanging-" + broker.id());
        Files.deleteIfExists(mark);
        await("a call of broker " + broker.id() + " hangs", () -> Files.exists(mark));
    }

    @Override
    public void close() {
        admin.close();
        brokers.close();
        zooKeeper.close();
    }
}
