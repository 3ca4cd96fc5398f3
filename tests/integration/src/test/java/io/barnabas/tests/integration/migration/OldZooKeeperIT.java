package io.barnabas.tests.integration.migration;

import static io.barnabas.tests.integration.ClusterAdmin.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.WireClient;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Our brokers and tools on older ZooKeeper servers. Before 3.6, those have neither multi-reads nor persistent watches. */
class OldZooKeeperIT {
    /** The oldest release that docs/deploy/zookeeper.md names. The pom downloads it. */
    private static final String OLDEST = "3.4.13";

    private static final String NO_STANDBY = "that needs ZooKeeper 3.6 or later";
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String[] WITH_ACLS = {
        "authorizer.class.name=kafka.security.authorizer.AclAuthorizer", "allow.everyone.if.no.acl.found=true"
    };

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    @Test
    @Tag("thorough")
    void shouldRunAClusterOnTheOldestSupportedRelease() {
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.ofRelease(work, OLDEST)) {
            assertClusterWorks(zooKeeper, OLDEST, NO_STANDBY);
        }
    }

    @ParameterizedTest(name = "the ZooKeeper of Kafka {0}")
    @Tag("rolls")
    @CsvSource({"2.8.2, 3.5., " + NO_STANDBY, "3.6.2, 3.8., Standby controller is ready"})
    void shouldRunAClusterOnTheServerOfAnOlderKafka(String release, String version, String standbyLine) {
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.ofApache(work, release)) {
            assertClusterWorks(zooKeeper, version, standbyLine);
        }
    }

    private void assertClusterWorks(ZooKeeperEnsemble zooKeeper, String version, String standbyLine) {
        try (BrokerCluster cluster = logs.of(new BrokerCluster(work, zooKeeper, 3, WITH_ACLS))
                        .start(Product.BARNABAS);
                ClusterAdmin admin = new ClusterAdmin(cluster)) {
            // Given: enough partitions for a multi-read
            admin.create("before", 20, 3, Map.of());
            assertToolsWork(cluster, zooKeeper.connect(), version);
            ClusterBroker controller = cluster.broker(admin.controller());
            List<ClusterBroker> others = cluster.brokers().stream()
                    .filter(broker -> !broker.equals(controller))
                    .toList();
            others.forEach(other -> other.process().awaitLine(standbyLine, LIMIT));

            // When
            controller.kill();

            // Then
            admin.awaitInSync("before", 2);
            admin.create("after", 20, 2, Map.of());
            admin.delete(List.of("after"));
            assertSettingReaches(others, admin.admin());
            assertAclReaches(others, admin.admin(), "before");
            for (ClusterBroker other : others) {
                long lost = other.transcript()
                        .lines()
                        .filter(line -> line.contains("Connection to ZooKeeper lost"))
                        .count();
                assertTrue(
                        lost <= 2,
                        () -> "broker " + other.id() + " lost its connection to ZooKeeper " + lost
                                + " times, but at most 2 are allowed\n" + other.transcript());
            }
            cluster.assertNoErrorsOfOurs();
        }
    }

    private void assertToolsWork(BrokerCluster cluster, String zooKeeper, String version) {
        RunningProcess doctor = succeed(
                "kafka-doctor.sh",
                "--timeout-ms=60000",
                "--bootstrap-server",
                cluster.bootstrap(),
                "--zookeeper",
                zooKeeper);
        assertTrue(doctor.said("is ZooKeeper " + version) && !doctor.said("not checked"), doctor::transcript);
        succeed("zookeeper-backup.sh", "--zookeeper", zooKeeper, "--backup", "cluster.backup");
    }

    private RunningProcess succeed(String script, String... arguments) {
        RunningProcess tool = Installation.run(work, script, arguments);
        assertEquals(0, tool.awaitExit(LIMIT), tool::transcript);
        return tool;
    }

    private static void assertSettingReaches(List<ClusterBroker> brokers, Admin admin) {
        ConfigEntry setting = new ConfigEntry("message.max.bytes", "2000");
        get(admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.BROKER, ""),
                        List.of(new AlterConfigOp(setting, AlterConfigOp.OpType.SET))))
                .all());
        for (ClusterBroker broker : brokers) {
            var own = new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker.id()));
            Await.until(
                    "broker " + broker.id() + " has the setting", LIMIT, () -> get(admin.describeConfigs(List.of(own))
                                    .all())
                            .get(own)
                            .get(setting.name())
                            .value()
                            .equals(setting.value()));
        }
    }

    private static void assertAclReaches(List<ClusterBroker> brokers, Admin admin, String topic) {
        get(admin.createAcls(List.of(new AclBinding(
                        new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                        new AccessControlEntry("User:*", "*", AclOperation.ALL, AclPermissionType.DENY))))
                .all());
        var request = new MetadataRequestData().setTopics(List.of(new MetadataRequestTopic().setName(topic)));
        for (ClusterBroker broker : brokers) {
            try (WireClient client = new WireClient("127.0.0.1", broker.port(), "denied")) {
                Await.until("broker " + broker.id() + " enforces the ACL", LIMIT, () -> {
                    var response = (MetadataResponseData) client.sendRequest(request, 9);
                    return response.topics().find(topic).errorCode() == Errors.TOPIC_AUTHORIZATION_FAILED.code();
                });
            }
        }
    }
}
