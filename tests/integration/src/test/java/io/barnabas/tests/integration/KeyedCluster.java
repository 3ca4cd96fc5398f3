package io.barnabas.tests.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.config.ConfigResource;

/**
 * The cluster of the tests of encryption and erasure. Brokers 1 and 2 are ours, with one key file and two log directories each. Broker 3
 * may be Apache's. Deleted files stay for the default minute, so a search finds those that a broker has not removed at once.
 */
public final class KeyedCluster implements AutoCloseable {
    public static final Duration LIMIT = Duration.ofSeconds(60);
    public static final String ENCRYPTION = "barnabas.encryption";
    public static final ConfigResource ALL_BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");

    public final Path keyFile;
    public final ZooKeeperEnsemble zooKeeper;
    public final BrokerCluster brokers;
    public final ClusterAdmin admin;
    public final KeyedRecords records;

    private final Path work;

    /** Starts only ZooKeeper. */
    public KeyedCluster(Path work, String... further) {
        this.work = work;
        keyFile = work.resolve("master.key");
        createKeyFile(keyFile);
        zooKeeper = ZooKeeperEnsemble.started(work, 1);
        List<String> settings = new ArrayList<>(List.of(
                "barnabas.encryption.key.file=" + keyFile,
                "zookeeper.session.timeout.ms=6000",
                "min.insync.replicas=1",
                "offsets.topic.replication.factor=2",
                "offsets.topic.num.partitions=1",
                "transaction.state.log.replication.factor=2",
                "transaction.state.log.min.isr=1",
                "transaction.state.log.num.partitions=1",
                "replica.fetch.wait.max.ms=100",
                "replica.fetch.backoff.ms=100",
                "log.segment.bytes=65536",
                // The search reads the preallocated indexes too.
                "log.index.size.max.bytes=4096",
                "log.cleaner.backoff.ms=200",
                "log.cleaner.min.cleanable.ratio=0.01"));
        settings.addAll(List.of(further));
        brokers = new BrokerCluster(work, zooKeeper, 3, settings.toArray(String[]::new));
        admin = new ClusterAdmin(brokers);
        records = new KeyedRecords(brokers);
    }

    public ClusterBroker broker(int id) {
        return brokers.broker(id);
    }

    public void launch(int id, Product product) {
        Path data = broker(id).dataDir();
        broker(id).launch(product, "log.dirs=" + data.resolve("a") + "," + data.resolve("b"));
    }

    public void start(int id, Product product) {
        launch(id, product);
        broker(id).awaitStarted();
    }

    /** Creates a topic with these replicas of partitions 0, 1, ... */
    public void create(String topic, List<List<Integer>> assignment, Map<String, String> configs) {
        Map<Integer, List<Integer>> replicas = new HashMap<>();
        assignment.forEach(each -> replicas.put(replicas.size(), each));
        admin.create(
                new NewTopic(topic, replicas).configs(configs),
                assignment.get(0).size());
    }

    public void set(ConfigResource resource, String name, String value) {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        ClusterAdmin.get(admin.admin()
                .incrementalAlterConfigs(Map.of(resource, List.of(change)))
                .all());
    }

    /** Moves a replica of partition 0 to the broker's other log directory. That leaves a directory which ends with -delete. */
    public void moveToOtherDirectory(String topic, int id) {
        Path from = segments(topic, id).get(0).getParent().getParent();
        Path to = from.resolveSibling(from.endsWith("a") ? "b" : "a");
        TopicPartitionReplica replica = new TopicPartitionReplica(topic, 0, id);
        ClusterAdmin.get(admin.admin()
                .alterReplicaLogDirs(Map.of(replica, to.toString()))
                .all());
        Await.until(replica + " is in " + to, LIMIT, () -> to.toString()
                .equals(ClusterAdmin.get(admin.admin()
                                .describeReplicaLogDirs(Set.of(replica))
                                .all())
                        .get(replica)
                        .getCurrentReplicaLogDir()));
    }

    /** The {@code .log} files of partition 0. */
    public List<Path> segments(String topic, int id) {
        List<Path> files = Marks.files(broker(id), ".*/" + topic + "-0/\\d+\\.log");
        assertFalse(files.isEmpty(), "broker " + id + " has " + topic);
        return files;
    }

    /** Returns the name of the key. */
    public String createKeyFile(Path file) {
        return keyName(expect(0, Installation.run(work, "kafka-encryption.sh", "--create-key-file", file.toString())));
    }

    /** The first name of a master key in a text. */
    public static String keyName(String text) {
        Matcher name = Pattern.compile("file:[0-9a-f]{8}").matcher(text);
        assertTrue(name.find(), text);
        return name.group();
    }

    /** Starts a command for this cluster. Blanks separate the arguments. */
    public RunningProcess command(String script, String arguments) {
        List<String> all = new ArrayList<>(List.of("--bootstrap-server", brokers.bootstrap()));
        all.addAll(List.of(arguments.split(" ")));
        return Installation.start(work, script, all.toArray(String[]::new));
    }

    /** Runs kafka-dump-log.sh on the segments of partition 0 of both brokers. */
    public RunningProcess dump(String topic, String... options) {
        List<Path> files = new ArrayList<>(segments(topic, 1));
        files.addAll(segments(topic, 2));
        List<String> all = new ArrayList<>(List.of(options));
        all.addAll(List.of(
                "--print-data-log",
                "--files",
                files.stream().map(Path::toString).collect(Collectors.joining(","))));
        return Installation.start(work, "kafka-dump-log.sh", all.toArray(String[]::new));
    }

    /** Checks the exit code and parts of the output, and returns the output. */
    public static String expect(int exitCode, RunningProcess command, String... texts) {
        try (command) {
            assertEquals(exitCode, command.awaitExit(LIMIT), command::transcript);
        }
        for (String text : texts) {
            assertTrue(command.said(text), () -> "no '" + text + "' in\n" + command.transcript());
        }
        return command.transcript();
    }

    @Override
    public void close() {
        admin.close();
        brokers.close();
        zooKeeper.close();
    }
}
