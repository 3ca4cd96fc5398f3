package io.barnabas.tools.kraft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.znode.AclZNode;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.coordination.znode.ClusterIdZNode;
import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.coordination.znode.ControllerEpochZNode;
import io.barnabas.coordination.znode.EligibleReplicasZNode;
import io.barnabas.coordination.znode.ExportCheckZNode;
import io.barnabas.coordination.znode.ProducerIdBlockZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.EligibleReplicas;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.metadata.ProducerIdBlock;
import io.barnabas.metadata.ReplicaAssignment;
import io.barnabas.metadata.TopicAssignment;
import io.barnabas.storage.log.checkpoint.CleanShutdownFile;
import io.barnabas.storage.log.checkpoint.PartitionMetadataFile;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;

/**
 * The znodes and directories of a stopped cluster: the brokers 1 and 2 have the topic t, with one partition in each of two directories.
 * Both have passed their checks.
 */
final class StoppedFixture {

    static final String CLUSTER = "c1uster-c1uster-c1usteA";
    static final Uuid TOPIC_ID = new Uuid(7, 8);
    static final TopicPartition T0 = new TopicPartition("t", 0);
    static final String SNAPSHOT = "__cluster_metadata-0/00000000000000000001-0000000001.checkpoint";

    private static final AtomicInteger CHROOTS = new AtomicInteger();

    /** Has the directories of brokers and controllers. */
    final Path dir;

    private final Path settingsDir;
    private final CuratorFramework client;
    private final String chroot = "/cluster" + CHROOTS.incrementAndGet();

    /** Runs before and after each of the command's writes to znodes. */
    Runnable step = () -> {};

    /** @param settingsDir is on the real file system, which {@code dir} need not be */
    StoppedFixture(CuratorFramework client, Path settingsDir, Path dir) throws Exception {
        this.client = client;
        this.settingsDir = settingsDir;
        this.dir = dir;
        put(ClusterIdZNode.PATH, "{\"version\":\"1\", \"id\":\"" + CLUSTER + "\"}");
        put(ControllerEpochZNode.PATH, "3");
        put(BrokerIdZNode.PARENT, "");
        put(ProducerIdBlockZNode.PATH, ProducerIdBlockZNode.encode(new ProducerIdBlock(1, 2000, 2999)));
        assign(Optional.of(TOPIC_ID), ReplicaAssignment.of(List.of(1, 2)));
        put(TopicPartitionZNode.statePath(T0), state(List.of(2, 1)));
        put(TopicPartitionZNode.statePath(new TopicPartition("t", 1)), state(List.of(1)));
        acl("/kafka-acl/Topic/t", "*");
        for (int broker = 1; broker <= 2; broker++) {
            for (int i = 0; i < 2; i++) {
                Path logDir = logDir(broker, i);
                Files.createDirectories(logDir.resolve("t-" + i));
                Files.writeString(
                        logDir.resolve("meta.properties"),
                        "#\r\n#Tue\nbroker.id=" + broker + "\nversion=0\ndirectory.id=abc\ncluster.id=" + CLUSTER);
                new CleanShutdownFile(logDir).write(-1);
                new PartitionMetadataFile(logDir.resolve("t-" + i)).write(TOPIC_ID);
            }
            settings(broker);
            put(ExportCheckZNode.path(broker), "3");
        }
    }

    void assign(Optional<Uuid> id, ReplicaAssignment replicas) throws Exception {
        put(TopicZNode.path("t"), TopicZNode.encode(new TopicAssignment("t", id, Map.of(0, replicas, 1, replicas))));
    }

    private static byte[] state(List<Integer> isr) {
        return TopicPartitionZNode.encode(new PartitionRegistration(new LeaderAndIsr(-1, 5, isr, (byte) 0, 0), 3));
    }

    /** Writes the state of t-0 and its eligible replicas in one transaction. */
    void eligible(List<Integer> isr, List<Integer> eligible, List<Integer> unverified) throws Exception {
        put(
                EligibleReplicasZNode.path(T0),
                EligibleReplicasZNode.encode(new EligibleReplicas(1, 2, 0, eligible, unverified)));
        client.transaction()
                .forOperations(
                        client.transactionOp()
                                .setData()
                                .forPath(chroot + TopicPartitionZNode.statePath(T0), state(isr)),
                        client.transactionOp()
                                .setData()
                                .forPath(chroot + EligibleReplicasZNode.path(T0), get(EligibleReplicasZNode.path(T0))));
    }

    void acl(String path, String host) throws Exception {
        put(
                path,
                AclZNode.encode(
                        List.of(new AccessControlEntry("User:eve", host, AclOperation.READ, AclPermissionType.DENY))));
    }

    void config(String entity, Map<String, String> settings) throws Exception {
        put(ConfigZNode.path(new ConfigEntity(entity)), ConfigZNode.encode(settings));
    }

    void register(int broker) throws Exception {
        client.create().withMode(CreateMode.EPHEMERAL).forPath(chroot + BrokerIdZNode.path(broker));
    }

    void put(String path, String data) throws Exception {
        put(path, data.getBytes(UTF_8));
    }

    void put(String path, byte[] data) throws Exception {
        client.create().orSetData().creatingParentsIfNeeded().forPath(chroot + path, data);
    }

    byte[] get(String path) throws Exception {
        return client.getData().forPath(chroot + path);
    }

    Path logDir(int broker, int index) {
        return dir.resolve("broker" + broker).resolve("data" + index);
    }

    /** Writes a broker's server.properties, and returns its path. */
    String settings(int broker, String... further) throws IOException {
        List<String> lines = new ArrayList<>(List.of(
                "broker.id=" + broker,
                "zookeeper.connect=" + connect(),
                "log.dirs=" + logDir(broker, 0) + "," + logDir(broker, 1)));
        lines.addAll(List.of(further));
        // In a properties file, the separator of Windows would begin an escape.
        lines.replaceAll(line -> line.replace(File.separatorChar, '/'));
        return Files.write(settingsDir.resolve(broker + ".properties"), lines).toString();
    }

    private String connect() {
        return client.getZookeeperClient().getCurrentConnectionString() + chroot;
    }

    /** The content of all files below a directory. */
    SortedMap<String, String> files(String folder) throws IOException {
        SortedMap<String, String> files = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(dir.resolve(folder))) {
            for (Path path : paths.filter(Files::isRegularFile).toList()) {
                files.put(
                        dir.resolve(folder).relativize(path).toString(),
                        HexFormat.of().formatHex(Files.readAllBytes(path)));
            }
        }
        return files;
    }

    /** The result of a command. */
    record Run(int status, String output) {
        String succeeded() {
            assertEquals(0, status, output);
            return output;
        }

        String refused(String cause) {
            assertTrue(status != 0 && output.contains(cause), output);
            return output;
        }
    }

    Run export(String... further) {
        return run(
                List.of("--zookeeper", connect(), "--output", dir.resolve("out").toString(), "--controller-ids", "7,8"),
                further);
    }

    Run broker(int broker, String... further) {
        return run(
                List.of("--broker", settingsDir.resolve(broker + ".properties").toString()), further);
    }

    Run release(String... further) {
        return run(List.of("--undo", "--zookeeper", connect()), further);
    }

    private Run run(List<String> arguments, String... further) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, UTF_8);
        int status = new KRaftExportCommand(out, out, dir.getFileSystem(), zooKeeper -> mortal(zooKeeper.store()))
                .run(Stream.concat(arguments.stream(), Stream.of(further)).toArray(String[]::new));
        return new Run(status, bytes.toString(UTF_8));
    }

    private MetadataStore mortal(MetadataStore store) {
        return (MetadataStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {MetadataStore.class}, (proxy, method, arguments) -> {
                    if (!method.getName().equals("multi")) {
                        return method.invoke(store, arguments);
                    }
                    step.run();
                    CompletableFuture<?> response = (CompletableFuture<?>) method.invoke(store, arguments);
                    response.handle((result, failure) -> true).join();
                    step.run();
                    return response;
                });
    }
}
