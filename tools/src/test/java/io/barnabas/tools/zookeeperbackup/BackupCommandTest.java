package io.barnabas.tools.zookeeperbackup;

import static io.barnabas.tools.zookeeperbackup.Fixtures.log;
import static io.barnabas.tools.zookeeperbackup.Fixtures.on;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.znode.ClusterIdZNode;
import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.coordination.znode.EligibleReplicasZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.zookeeper.Znode;
import io.barnabas.coordination.zookeeper.ZooKeeperConfig;
import io.barnabas.coordination.zookeeper.ZooKeeperConnector;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.RetentionFreeze;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.security.auth.login.Configuration;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.curator.test.TestingServer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The command with a server that has SASL. Each test has one chroot for the old cluster, and one for the new. */
@Tag("slow")
class BackupCommandTest {

    private static final String MODULE = "org.apache.zookeeper.server.auth.DigestLoginModule required ";
    private static final ACL BROKERS = new ACL(ZooDefs.Perms.ALL, new Id("sasl", "kafka"));
    private static final ACL READERS = ZooDefs.Ids.READ_ACL_UNSAFE.get(0);

    private static Map<String, String> properties;
    private static TestingServer server;
    private static CuratorFramework client;

    @TempDir
    Path dir;

    private String old;
    private String fresh;
    private Path backup;

    @BeforeAll
    static void start(@TempDir Path shared) throws Exception {
        Path jaas = Files.writeString(
                shared.resolve("jaas.conf"),
                "Server { " + MODULE + "user_kafka=\"secret\"; };\nClient { " + MODULE
                        + "username=\"kafka\" password=\"secret\"; };");
        properties = Map.of(
                "java.security.auth.login.config", jaas.toString(),
                "zookeeper.authProvider.1", "org.apache.zookeeper.server.auth.SASLAuthenticationProvider",
                "zookeeper.fips-mode", "false");
        properties.forEach(System::setProperty);
        Configuration.setConfiguration(null);
        server = new TestingServer();
        client = CuratorFrameworkFactory.newClient(server.getConnectString(), new RetryOneTime(100));
        client.start();
    }

    @AfterAll
    static void stop() throws IOException {
        client.close();
        server.close();
        properties.keySet().forEach(System::clearProperty);
        Configuration.setConfiguration(null);
    }

    @BeforeEach
    void createCluster(TestInfo test) throws Exception {
        old = "/" + test.getTestMethod().orElseThrow().getName() + "/old";
        fresh = old.replace("/old", "/new/kafka");
        backup = dir.resolve("cluster.backup");
        create(ClusterIdZNode.PATH, ClusterIdZNode.encode(Fixtures.CLUSTER));
        for (var znode : Fixtures.topic("t", Map.of("retention.ms", "5", "retention.bytes", "6"), List.of(on(1, 1002)))
                .entrySet()) {
            create(znode.getKey(), znode.getValue());
        }
    }

    @Test
    void shouldRestoreZnodesWithTheirAclsButNothingTransientOrForeign() throws Exception {
        // Given
        byte[] large = new byte[700_000];
        Arrays.fill(large, (byte) 0xff);
        for (String user : List.of("alice", "bob")) {
            create("/config/users/" + user, large);
            client.setACL().withACL(Arrays.asList(BROKERS)).forPath(old + "/config/users/" + user);
        }
        create("/config/changes/config_change_0000000007", null);
        create("/hbase", null);
        create("/brokers/ids", null);
        client.create().withMode(CreateMode.EPHEMERAL).forPath(old + "/brokers/ids/1");
        backUp();

        // When
        assertTrue(restore(0, false).contains("Nothing was changed"));
        assertNull(client.checkExists().forPath(fresh));
        restore(0, false, "--execute");

        // Then
        if (!OS.WINDOWS.isCurrentOs()) {
            assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(backup)));
        }
        assertArrayEquals(large, client.getData().forPath(fresh + "/config/users/bob"));
        assertEquals(List.of(BROKERS), client.getACL().forPath(fresh + "/config/users/bob"));
        assertEquals(List.of(), client.getChildren().forPath(fresh + "/config/changes"));
        assertEquals(List.of(), client.getChildren().forPath(fresh + "/brokers/ids"));
        assertNull(client.checkExists().forPath(fresh + "/hbase"));
        assertEquals(2, client.checkExists().forPath(fresh + "/brokers/seqid").getVersion());
        assertTrue(restore(1, false, "--execute").contains("is not empty: it has the cluster cluster-a"));
    }

    @Test
    void shouldPrintTheBackupAndTheRestoreAsJson() throws Exception {
        assertEquals(
                """
                {"clusterId":"cluster-a","znodeCount":8,"topicCount":1,"hasAcls":false,"consistent":true}""",
                json(old, "--backup", backup.toString()));

        String inventory = save(1, false, List.of(log("t", 0, 0, 1), log("newer", 0, 0, 1)));
        assertEquals(
                """
                {"clusterId":"cluster-a","brokerIds":[1],"lostBrokerIds":[1002],"znodeCount":29,\
                "partitions":[{"topic":"newer","partition":0,"replicas":[1]},{"topic":"t","partition":0,\
                "replicas":[1,1002]}],"findings":[{"topic":"newer","partition":null,"message":"newer: 1 partition",\
                "kind":"NEW_TOPIC"}],"executed":true}""",
                json(fresh, "--restore", backup.toString(), "--inventories", inventory, "--lost", "1002", "--execute"));
    }

    /** Returns standard output without the backup's time and the general warnings. */
    private static String json(String chroot, String... args) {
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        List<String> all = new ArrayList<>(List.of("--json", "--zookeeper", server.getConnectString() + chroot));
        all.addAll(List.of(args));
        PrintStream err = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
        assertEquals(0, new BackupCommand(new PrintStream(json, true, UTF_8), err).run(all.toArray(String[]::new)));
        return json.toString(UTF_8)
                .strip()
                .replaceFirst("\"backupMs\":\\d{13},", "")
                .replaceAll(",?\\{[^{]*\"WARNING\"}", "");
    }

    @Test
    void shouldSayIfABackupHasNoAcls() throws Exception {
        create("/kafka-acl/Topic", null);
        assertTrue(run(0, old, "--backup", dir.resolve("first").toString()).contains("It has no ACLs."));

        create("/kafka-acl/Topic/t", null);
        assertFalse(run(0, old, "--backup", backup.toString()).contains("It has no ACLs."));
    }

    @Test
    void shouldProtectAllZnodesIfTheBrokersDo() throws Exception {
        backUp();

        restore(0, true, "--execute");

        for (String path : List.of("/cluster/id", "/config/topics/t", "/barnabas/unconfirmed/t")) {
            assertEquals(List.of(BROKERS, READERS), client.getACL().forPath(fresh + path), path);
        }
    }

    @Test
    void shouldWriteNothingIfTheSavedAclsLockTheCommandOut() throws Exception {
        ACL other = new ACL(ZooDefs.Perms.ALL, new Id("sasl", "other"));
        client.setACL().withACL(Arrays.asList(other, READERS)).forPath(old + "/cluster");
        backUp();

        assertTrue(restore(1, false, "--execute").contains("Hint: log in"));

        assertEquals(List.of(), client.getChildren().forPath(fresh));
    }

    @Test
    void shouldWriteEachStateInOneTransactionWithItsElection() throws Exception {
        List<Inventory.Log> logs =
                IntStream.range(0, 400).mapToObj(i -> log("t", i, 0, 1)).toList();

        run(
                0,
                fresh,
                "--rebuild",
                "--brokers",
                "1,2",
                "--execute",
                "--inventories",
                save(1, false, logs),
                save(2, false, logs));

        for (Inventory.Log log : logs) {
            TopicPartition partition = log.name();
            assertEquals(mzxid(TopicPartitionZNode.statePath(partition)), mzxid(EligibleReplicasZNode.path(partition)));
        }
    }

    @Test
    void shouldKeepBrokersOffHalfATreeAndFinishWhenRepeated() throws Exception {
        // Given a backup with a znode that ZooKeeper refuses, after others were written
        backUp();
        Backup oversized = Backup.read(backup);
        oversized.znodes().put("/brokers/left", Znode.of("/brokers/left", null));
        oversized.znodes().put("/feature", Znode.of("/feature", new byte[2_000_000]));
        Files.delete(backup);
        oversized.write(backup);
        assertTrue(restore(1, false, "--execute").contains("Run this command again"));
        assertTrue(client.getChildren().forPath(fresh + "/brokers").contains("left"));

        // When / Then
        ZooKeeperConfig config =
                new ZooKeeperConfig(server.getConnectString() + fresh, 30_000, 30_000, false, Map.of());
        String refusal = assertThrows(
                        CoordinationException.class,
                        () -> ZooKeeperConnector.connectBroker(config, new Metrics(), id -> {}))
                .getMessage();
        assertTrue(refusal.contains("has not finished"), refusal);

        Files.delete(backup);
        backUp();
        // As Windows PowerShell would save it.
        Files.writeString(backup, Files.readString(backup).replace("\n", "\r\n"), StandardCharsets.UTF_16);
        restore(0, false, "--execute");
        assertFalse(client.getChildren().forPath(fresh + "/brokers").contains("left"));
        assertEquals(Fixtures.CLUSTER, ClusterIdZNode.decode(client.getData().forPath(fresh + ClusterIdZNode.PATH)));
    }

    @Test
    void shouldRefuseADamagedBackupAndReplaceNoFile() throws Exception {
        backUp();
        String content = Files.readString(backup);
        assertTrue(run(1, old, "--backup", backup.toString()).contains("replaces no file"));

        for (String damaged : List.of(
                content.substring(0, content.lastIndexOf("{\"crc")),
                content.substring(0, content.length() / 2),
                content.replace("/config/topics/t", "/config/topics/u"))) {
            Files.writeString(backup, damaged);
            assertTrue(restore(1, false, "--execute").contains("cut off or damaged"));
        }
        Files.writeString(backup, "");
        assertTrue(restore(1, false, "--execute").contains(backup + " is empty."));
        assertNull(client.checkExists().forPath(fresh));
    }

    @Test
    void shouldStartAPartitionEmptyOnlyOnRequest() throws Exception {
        String inventory = save(1, false, List.of(log("t", 1, 0, 1)));

        assertTrue(run(1, fresh, "--rebuild", "--brokers", "1", "--execute", "--inventories", inventory)
                .contains("No disk holds t-0"));
        run(0, fresh, "--rebuild", "--brokers", "1", "--accept-empty", "--execute", "--inventories", inventory);
    }

    @Test
    void shouldPrintTheCommandThatSetsTheTransactionVersionAfterARebuild() throws Exception {
        String inventory = save(1, false, List.of(log("t", 0, 0, 1)));

        String plan = run(0, fresh, "--rebuild", "--brokers", "1", "--inventories", inventory);

        assertTrue(
                plan.contains("kafka-features.sh --bootstrap-server HOST:PORT upgrade --feature transaction.version=2"),
                plan);
    }

    @Test
    void shouldConfirmRestoredSettingsAndKeepThoseThatWereSetMeanwhile() throws Exception {
        // Given
        backUp();
        restore(0, false, "--execute");
        Map<String, String> changed = new HashMap<>(configs("t"));
        changed.put("retention.ms", "-1");
        client.setData().forPath(fresh + "/config/topics/t", ConfigZNode.encode(changed));

        // When / Then
        run(0, fresh, "--confirm", "--all");
        assertEquals(changed, configs("t"));

        run(0, fresh, "--confirm", "--all", "--execute");
        assertEquals(Map.of("retention.ms", "-1", "retention.bytes", "6"), configs("t"));
        assertEquals(RetentionFreeze.SETTINGS, configs("newer"));

        run(1, fresh, "--confirm", "--topic", "t", "--execute");
        run(0, fresh, "--confirm", "--topic", "newer", "--execute");
        assertEquals(Map.of(), configs("newer"));
        assertTrue(run(0, fresh, "--confirm").startsWith("No topic"));
    }

    private void create(String path, byte[] data) throws Exception {
        client.create().creatingParentsIfNeeded().forPath(old + path, data);
    }

    private long mzxid(String path) throws Exception {
        return client.checkExists().forPath(fresh + path).getMzxid();
    }

    private Map<String, String> configs(String topic) throws Exception {
        return ConfigZNode.decode(
                ConfigEntity.topic(topic), client.getData().forPath(fresh + "/config/topics/" + topic));
    }

    private void backUp() {
        run(0, old, "--backup", backup.toString());
    }

    private String restore(int exitCode, boolean setAcl, String... more) throws IOException {
        List<Inventory.Log> logs = List.of(log("t", 0, 0, 1), log("newer", 0, 0, 1));
        List<String> args = new ArrayList<>(List.of(
                "--restore", backup.toString(), "--inventories", save(1, setAcl, logs), save(1002, setAcl, logs)));
        args.addAll(List.of(more));
        return run(exitCode, fresh, args.toArray(String[]::new));
    }

    private String save(int broker, boolean setAcl, List<Inventory.Log> logs) throws IOException {
        Path file = dir.resolve(broker + ".inventory");
        Inventory.Settings settings = Fixtures.settings(setAcl, false);
        try (OutputStream out = Files.newOutputStream(file)) {
            Fixtures.inventory(broker, System.currentTimeMillis(), settings, logs)
                    .write(out);
        }
        return file.toString();
    }

    /** Returns standard output and standard error together. */
    private static String run(int exitCode, String chroot, String... args) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, UTF_8);
        List<String> all = new ArrayList<>(List.of("--zookeeper", server.getConnectString() + chroot));
        all.addAll(List.of(args));
        assertEquals(exitCode, new BackupCommand(out, out).run(all.toArray(String[]::new)), () -> text.toString(UTF_8));
        return text.toString(UTF_8);
    }
}
