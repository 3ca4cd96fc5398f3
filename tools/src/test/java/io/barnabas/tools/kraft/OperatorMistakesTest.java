package io.barnabas.tools.kraft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Uuid;
import io.barnabas.coordination.znode.ClusterIdZNode;
import io.barnabas.coordination.znode.ControllerEpochZNode;
import io.barnabas.coordination.znode.ExportCheckZNode;
import io.barnabas.metadata.KRaftExport;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.checkpoint.OffsetCheckpointFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The plan must not lead an operator into a loss, also with a wrong or an old file. */
@Tag("slow")
class OperatorMistakesTest extends FixtureTest {

    private static final String AUTHORIZER = "authorizer.class.name=kafka.security.authorizer.AclAuthorizer";

    private static void assertSays(String output, String... texts) {
        for (String text : texts) {
            assertTrue(output.contains(text), text + " is not in " + output);
        }
    }

    @Test
    void shouldNameTheLogsOfAForgottenDirectoryThatAreNotInSync() throws Exception {
        cluster.settings(2, "log.dirs=" + cluster.logDir(2, 0));
        assertSays(cluster.broker(2).succeeded(), "Check that log.dirs names all directories: t-1");
    }

    @Test
    void shouldRefuseAnInSyncReplicaWhoseSegmentsWereDeleted() throws Exception {
        new OffsetCheckpointFile(cluster.logDir(1, 0), OffsetCheckpointFile.HIGH_WATERMARK)
                .write(Map.of(StoppedFixture.T0, 5L));
        cluster.broker(1).refused("lack records");
        Files.createFile(cluster.logDir(1, 0).resolve("t-0/00000000000000000005.log"));
        cluster.broker(1).succeeded();
    }

    @Test
    void shouldNameEveryLogThatKafka4SetsAsideWithItsSize() throws Exception {
        for (int i = 0; i < 6; i++) {
            Path folder = Files.createDirectory(cluster.logDir(1, 0).resolve("unknown-" + i));
            Files.write(folder.resolve("00000000000000000000.log"), new byte[2_000]);
        }
        assertSays(cluster.broker(1).succeeded(), "unknown-5 (2 kB): Kafka 4 sets it aside");
    }

    @Test
    void shouldNameTheRetentionThatKafka4MustGet() {
        assertFalse(cluster.broker(1).succeeded().contains("after 7 days"));
        assertSays(
                cluster.broker(1, "--override", "log.retention.hours=-1").succeeded(),
                "unless it gets these settings too: log.retention.hours=-1");
    }

    @Test
    void shouldWarnOfEmptyControllersAndEmptyDisksBeforeTheFirstStart() {
        assertSays(cluster.export(EXECUTE).succeeded(), "must show metadata.version 3.9-IV0");
        assertSays(cluster.broker(1, EXECUTE).succeeded(), "If a disk is lost before that start");
    }

    @Test
    void shouldWarnOfAclsWithoutAnAuthorizer() throws Exception {
        assertSays(cluster.broker(1).succeeded(), "Kafka 4 will ignore the ACLs");
        assertFalse(cluster.broker(1, "--override", AUTHORIZER).succeeded().contains("ignore the ACLs"));
    }

    @Test
    void shouldNameTheSettingsThatOnlyKafka2Has() throws Exception {
        cluster.settings(1, "host.name=10.0.0.1", "port=9093", "quota.producer.default=1000");
        assertSays(
                cluster.broker(1).succeeded(),
                "Set listeners and advertised.listeners: host.name, port",
                "with kafka-configs.sh: quota.producer.default");
    }

    @Test
    void shouldPrintWhatControllersNeedToRecognizeTheBrokers() throws Exception {
        cluster.settings(
                1,
                AUTHORIZER,
                "listeners=SASL_PLAINTEXT://:9092",
                "security.inter.broker.protocol=SASL_PLAINTEXT",
                "sasl.enabled.mechanisms=SCRAM-SHA-256",
                "sasl.mechanism.inter.broker.protocol=SCRAM-SHA-256",
                "ssl.principal.mapping.rules=RULE:^CN=(.*)$/$1/",
                "super.users=User:Z\\u00fcrich");
        String output = cluster.broker(1).succeeded();
        assertSays(
                output.substring(output.indexOf("Set on each controller")),
                "listener.name.controller.sasl.enabled.mechanisms=PLAIN",
                "ssl.principal.mapping.rules=RULE:^CN=(.*)$/$1/",
                "super.users=User:Z\\u00fcrich");
    }

    @Test
    void shouldSayWhatToDoWithTheLogOfARevertedMigration() throws Exception {
        Files.createDirectory(cluster.logDir(1, 0).resolve(MetaFile.METADATA_LOG));
        cluster.broker(1).refused("online migration");
    }

    @Test
    void shouldExportOnlyIfEachBrokerIsLostOrWasCheckedAfterTheLastRun() throws Exception {
        cluster.put(ControllerEpochZNode.PATH, "4");
        cluster.export(EXECUTE).refused("empty disk: 1, 2");
        Map<String, String> files = cluster.files("broker1");
        cluster.broker(1, "--check", EXECUTE).succeeded();
        cluster.broker(2, "--check").succeeded();
        PlatformFiles.deleteTree(cluster.logDir(2, 0).resolve("t-0"));
        cluster.broker(2, "--check", EXECUTE).refused("none of its log directories");

        cluster.export(EXECUTE).refused("empty disk: 2");
        cluster.export("--lost", "2", EXECUTE).succeeded();

        cluster.broker(1, "--check", EXECUTE).succeeded();
        assertEquals(files, cluster.files("broker1"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/kafka-acl/Topic/t",
                "/kafka-acl-extended/prefixed/Group/g",
                "/config/topics/t",
                "/config/users/alice/clients/c",
                "/admin/delete_topics/t"
            })
    void shouldNoticeAChangeOfZnodesAfterTheExport(String path) throws Exception {
        cluster.export(EXECUTE).succeeded();
        // A broker of Apache Kafka creates such folders before it fails on the mark.
        cluster.put("/config/clients", "");
        cluster.broker(1).succeeded();

        cluster.put(path, "{\"version\":1,\"config\":{},\"acls\":[]}");

        cluster.broker(1, EXECUTE).refused("have changed since the export");
        assertSays(cluster.broker(1, "--ignore-changes", EXECUTE).succeeded(), "KRaft does not see the changes");
    }

    @Test
    void shouldNeedNewChecksAfterAnUndo() {
        cluster.export(EXECUTE).succeeded();
        cluster.release("--lost", "1,2", "--controllers-deleted", EXECUTE).succeeded();
        cluster.broker(1, "--check", EXECUTE).succeeded();
        cluster.export().refused("empty disk: 2");
    }

    @Test
    void shouldNotRecordTheCheckOfABrokerThatAnUnfinishedExportCallsLost() throws Exception {
        // Given: the export was killed after its mark
        String id = Base64.getEncoder().encodeToString(cluster.get(ClusterIdZNode.PATH));
        KRaftExport unfinished = new KRaftExport(Uuid.randomUuid(), 0, id, 3, Set.of(7, 8), Set.of(2), "", Set.of());
        cluster.put(ExportCheckZNode.path(2), "2");
        cluster.put(ClusterIdZNode.PATH, ClusterIdZNode.encode(unfinished));
        PlatformFiles.deleteTree(cluster.logDir(2, 0).resolve("t-0"));

        // When
        cluster.broker(2, "--check", EXECUTE).succeeded();
        cluster.release("--controllers-deleted", EXECUTE).succeeded();

        // Then
        cluster.export().refused("empty disk: 2");
    }

    @Test
    void shouldCheckAnEligibleReplicaBecauseItsLeaderMayBeLost() throws Exception {
        cluster.eligible(List.of(2), List.of(1), List.of());
        PlatformFiles.deleteTree(cluster.logDir(1, 0).resolve("t-0"));
        cluster.broker(1).refused("none of its log directories: t-0");
    }
}
