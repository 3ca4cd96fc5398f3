package io.barnabas.coordination.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.Time;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.coordination.BrokerChannel;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.ControllerConfigs;
import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.FailureDetectionConfig;
import io.barnabas.coordination.TopicAdmin.NewTopic;
import io.barnabas.coordination.TopicAdminConfig;
import io.barnabas.coordination.broker.StoreClusterCoordination;
import io.barnabas.coordination.broker.SystemEnvironment;
import io.barnabas.coordination.memory.NoRegistrationMemory;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.BrokerStart;
import io.barnabas.metadata.EndPoint;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the ACLs of znodes with those that Apache Kafka 3.9 sets. */
@Tag("slow")
class ZnodeAclsTest {
    private static final String OPEN = "world:anyone:31";
    private static final String SECURE = "sasl:kafka:31,world:anyone:1";

    @TempDir
    private static Path dir;

    private static SecuredServer server;
    /** What Apache's broker sets with zookeeper.set.acl=true: paths and ACLs. */
    private static Map<String, String> recorded;

    @BeforeAll
    static void start() throws IOException {
        server = new SecuredServer(dir).start(SecuredServer.PASSWORD);
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(
                ZnodeAclsTest.class.getResourceAsStream("secured-znodes.txt"), StandardCharsets.UTF_8))) {
            recorded = lines.lines()
                    .map(line -> line.split(" "))
                    .collect(Collectors.toMap(words -> words[0], words -> words[1], (a, b) -> a, TreeMap::new));
        }
    }

    @AfterAll
    static void stop() throws InterruptedException {
        SecuredServer.logOut();
        server.close();
    }

    @BeforeEach
    void logIn() throws IOException {
        SecuredServer.logIn(dir, "kafka", SecuredServer.PASSWORD);
    }

    private static ZooKeeperConfig config(String chroot, boolean setAcl) {
        return new ZooKeeperConfig(server.address() + chroot, 10_000, 10_000, setAcl, Map.of());
    }

    /** All ACLs below a chroot, which is named "/". */
    private static Map<String, String> acls(String chroot) throws Exception {
        try (CuratorFramework client = Acls.connect(config(chroot, false))) {
            return Acls.below(client, "/");
        }
    }

    private static void createRecordedZnodes(String chroot, boolean setAcl) {
        try (MetadataStore store = ZooKeeperConnector.connect(config(chroot, setAcl))) {
            Await.value(store.multi(recorded.keySet().stream()
                    .map(path -> Write.create(path, null))
                    .toList()));
        }
    }

    @Test
    void shouldSetTheAclsThatApacheSets() throws Exception {
        createRecordedZnodes("/recorded", true);

        Map<String, String> expected = new TreeMap<>(recorded);
        expected.put("/", SECURE);
        assertEquals(expected, acls("/recorded"));
    }

    @Test
    void shouldFailThePreflightIfOurFolderCannotBeWritten() throws Exception {
        // Given
        ZooKeeperConfig config = config("/preflight", false);
        try (ClusterCoordination cluster = new StoreClusterCoordination(
                        ZooKeeperConnector.connect(config),
                        SystemEnvironment.create(Time.SYSTEM, new NoRegistrationMemory(), new Metrics()),
                        new TopicAdminConfig(1, (short) 1, true, (topic, configs) -> {}));
                CuratorFramework other = Acls.connect(config)) {
            String clusterId = cluster.clusterId(Map.of());
            Map<String, String> before = acls("/preflight");
            assertEquals(clusterId, ClusterSnapshot.read(config).clusterId());
            assertEquals(before, acls("/preflight"));

            for (String folder : List.of("/barnabas/clean_stops", "/barnabas/progress")) {
                // When
                other.create().withACL(Ids.READ_ACL_UNSAFE).forPath(folder);

                // Then
                assertThrows(CoordinationException.class, () -> ClusterSnapshot.read(config), folder);
                other.delete().forPath(folder);
            }

            // When
            other.setACL().withACL(Ids.READ_ACL_UNSAFE).forPath("/barnabas");

            // Then
            String message = assertThrows(CoordinationException.class, () -> ClusterSnapshot.read(config))
                    .getMessage();
            assertTrue(message.contains("does not let it write there"), message);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"master_key", "erasure/topics/t", "config/groups/g"})
    void shouldFailThePreflightAtAZnodeOfANewerRelease(String name) throws Exception {
        // Given
        ZooKeeperConfig config = config("/newer-" + name.replace('/', '-'), false);
        try (ClusterCoordination cluster = new StoreClusterCoordination(
                        ZooKeeperConnector.connect(config),
                        SystemEnvironment.create(Time.SYSTEM, new NoRegistrationMemory(), new Metrics()),
                        new TopicAdminConfig(1, (short) 1, true, (topic, configs) -> {}));
                CuratorFramework other = Acls.connect(config)) {
            cluster.clusterId(Map.of());
            byte[] newer = "{\"version\":2}".getBytes(StandardCharsets.UTF_8);
            other.create().creatingParentsIfNeeded().forPath("/barnabas/" + name, newer);

            // When
            String message = assertThrows(CoordinationException.class, () -> ClusterSnapshot.read(config))
                    .getMessage();

            // Then
            assertTrue(message.contains("/barnabas/" + name + " has format version 2,"), message);
        }
    }

    @Test
    void shouldSecureWhatABrokerCreates() throws Exception {
        // Given
        MetadataStore store = ZooKeeperConnector.connect(config("/broker", true));
        EndPoint endPoint = new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "localhost", 9092);
        try (ClusterCoordination cluster = new StoreClusterCoordination(
                store,
                SystemEnvironment.create(Time.SYSTEM, new NoRegistrationMemory(), new Metrics()),
                new TopicAdminConfig(1, (short) 1, true, (topic, configs) -> {}))) {
            // When
            cluster.clusterId(Map.of());
            Await.value(cluster.registerBroker(
                    new BrokerRegistration(0, List.of(endPoint), Optional.empty(), -1, 0, BrokerRegistration.NO_EPOCH),
                    new BrokerStart(1, List.of(), List.of())));
            cluster.startController(ControllerConfigs.of(0, "3.9-IV0"), new NoBrokers());
            cluster.startFailureDetection(new FailureDetectionConfig(true, 3, 1_000, "PLAINTEXT"));
            Await.until("a topic", () -> {
                cluster.topicAdmin()
                        .createTopics(List.of(new NewTopic("orders", 1, (short) 1, Map.of(), Map.of())), false);
                return Await.value(store.exists("/brokers/topics/orders/partitions/0/state", null))
                        .isPresent();
            });
            Await.until("the failure detector", () -> !Await.value(store.exists("/barnabas/failure_detection", null))
                    .isEmpty());

            // Then
            Map<String, String> created = acls("/broker");
            assertTrue(
                    created.keySet().containsAll(List.of("/controller", "/brokers/ids/0", "/feature", "/cluster/id")));
            created.forEach((path, acl) -> assertEquals(recorded.getOrDefault(path, SECURE), acl, path));
        }
    }

    private static final class NoBrokers implements BrokerChannel {
        @Override
        public void addBroker(BrokerRegistration broker, Runnable onOverflow) {
            // Nothing is sent.
        }

        @Override
        public void removeBroker(int brokerId) {
            // Nothing is sent.
        }

        @Override
        public void send(int brokerId, ApiMessage request, short version, Consumer<ApiMessage> onResponse) {
            // The test is over before an answer would matter.
        }
    }

    @Test
    void shouldMigrateThereAndBack() throws Exception {
        // Given
        createRecordedZnodes("/migrated", false);
        try (MetadataStore store = ZooKeeperConnector.connect(config("/migrated", false))) {
            Await.value(store.multi(List.of(Write.create("/barnabas", null), Write.create("/barnabas/x", null))));
        }
        Map<String, String> open = acls("/migrated");
        open.forEach((path, acl) -> assertEquals(OPEN, acl, path));

        // When
        migrate("/migrated", true);

        // Then
        Map<String, String> expected = new TreeMap<>(recorded);
        expected.putAll(Map.of("/", SECURE, "/barnabas", SECURE, "/barnabas/x", SECURE));
        assertEquals(expected, acls("/migrated"));
        SecuredServer.logOut();
        assertTrue(assertThrows(CoordinationException.class, () -> migrate("/migrated", false))
                .getMessage()
                .startsWith("org.apache.zookeeper.KeeperException$NoAuthException: KeeperErrorCode = NoAuth for /."));

        // When
        logIn();
        migrate("/migrated", false);

        // Then
        assertEquals(open, acls("/migrated"));
    }

    private static void migrate(String chroot, boolean secure) {
        try (ZnodeAclMigration migration = ZnodeAclMigration.connect(config(chroot, secure))) {
            migration.run();
        }
    }

    @Test
    void shouldNotCreateZnodesThatNeedData() throws Exception {
        try (MetadataStore store = ZooKeeperConnector.connect(config("/empty", true))) {
            assertTrue(Await.value(store.exists("/admin", null)).isEmpty());
        }

        migrate("/empty", true);

        Map<String, String> created = acls("/empty");
        assertEquals(SECURE, created.get("/admin"));
        assertEquals(null, created.get("/feature"));
        assertEquals(null, created.get("/controller_epoch"));
        assertTrue(assertThrows(CoordinationException.class, () -> migrate("/missing", true))
                .getMessage()
                .contains("/missing does not exist"));
    }
}
