package io.barnabas.tools.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.coordination.zookeeper.ZooKeeperConfig;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.curator.test.TestingServer;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The doctor's check of the ACLs of znodes, without a login. Each test has its own chroot. */
@Tag("slow")
class ZnodeProtectionTest {
    private static final ACL BROKERS = new ACL(Perms.ALL, new Id("ip", "192.0.2.1"));
    private static final ACL READERS = new ACL(Perms.READ, Ids.ANYONE_ID_UNSAFE);

    private static TestingServer server;
    private static CuratorFramework client;

    @BeforeAll
    static void start() throws Exception {
        server = new TestingServer();
        client = CuratorFrameworkFactory.newClient(server.getConnectString(), new RetryOneTime(100));
        client.start();
    }

    @AfterAll
    static void stop() throws IOException {
        client.close();
        server.close();
    }

    private static void create(String path) throws Exception {
        client.create().creatingParentsIfNeeded().forPath(path);
    }

    private static void protect(String path, ACL... acl) throws Exception {
        client.setACL().withACL(Arrays.asList(acl)).forPath(path);
    }

    private static Finding check(String chroot) {
        return ZooKeeperStep.protection(
                new ZooKeeperConfig(server.getConnectString() + chroot, 30_000, 30_000, false, Map.of()), "runs");
    }

    @Test
    void shouldNameOpenZnodesAmongProtectedOnes() throws Exception {
        create("/mixed/kafka-acl/Topic/a");
        create("/mixed/kafka-acl/Topic/b");
        create("/mixed/config/users/alice");
        protect("/mixed/config/users", BROKERS);
        protect("/mixed/config", BROKERS, READERS);

        Finding finding = check("/mixed");

        assertEquals(Finding.Verdict.WARN, finding.verdict());
        assertEquals(
                "Some znodes are protected, but every client of ZooKeeper can change /kafka-acl, /kafka-acl/Topic,"
                        + " /kafka-acl/Topic/a and 1 more.",
                finding.advice().get(0));
    }

    @Test
    void shouldAcceptAClusterThatIsAllOpenOrAllProtected() throws Exception {
        create("/alike/cluster/id");
        create("/alike/consumers");
        assertEquals(Finding.ok("runs"), check("/alike"));

        protect("/alike/cluster/id", BROKERS, READERS);
        protect("/alike/cluster", BROKERS, READERS);

        assertEquals(Finding.ok("runs"), check("/alike"));
    }

    @Test
    void shouldNotReadThePartitionsAndNotifications() throws Exception {
        create("/large/brokers/topics/t/partitions/0");
        create("/large/kafka-acl-changes/acl_changes_1");
        for (String path : List.of("/brokers/topics/t", "/brokers/topics", "/brokers", "/kafka-acl-changes")) {
            protect("/large" + path, BROKERS, READERS);
        }

        assertEquals(Finding.ok("runs"), check("/large"));
    }

    @Test
    void shouldGiveUpAtOnceOnAZooKeeperThatDemandsALogin() throws Exception {
        // Given
        Map<String, String> properties =
                Map.of("zookeeper.enforce.auth.enabled", "true", "zookeeper.enforce.auth.schemes", "digest");
        properties.forEach(System::setProperty);
        try (TestingServer strict = new TestingServer()) {
            var config = new ZooKeeperConfig(strict.getConnectString(), 30_000, 30_000, false, Map.of());

            // When
            Finding finding = ZooKeeperStep.protection(config, "runs");

            // Then
            assertEquals(Finding.Verdict.OK, finding.verdict());
            assertTrue(finding.advice().toString().contains("SESSIONCLOSEDREQUIRESASLAUTH"), finding::toString);
        } finally {
            properties.keySet().forEach(System::clearProperty);
        }
    }
}
