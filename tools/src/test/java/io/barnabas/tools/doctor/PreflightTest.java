package io.barnabas.tools.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.config.DataFolder;
import io.barnabas.coordination.zookeeper.ClusterSnapshot;
import io.barnabas.coordination.zookeeper.ClusterSnapshot.Partition;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.ReplicaAssignment;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.MetadataVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cases that PreflightIT cannot set up quickly. */
class PreflightTest {
    private final List<Finding> findings = new ArrayList<>();
    private Map<String, String> topicSettings = Map.of();
    private boolean compactsByDefault;
    private boolean holdsTombstones;

    @TempDir
    Path work;

    private List<String> obstacles() {
        return findings.stream().filter(Finding::failed).map(Finding::text).toList();
    }

    private void checkCluster(boolean migrating, ReplicaAssignment assignment, List<Integer> isr, Integer... live) {
        List<BrokerRegistration> brokers = Stream.of(live)
                .map(id -> new BrokerRegistration(id, List.of(), Optional.empty(), -1, 0, 0))
                .toList();
        List<Partition> partitions = List.of(new Partition(new TopicPartition("orders", 0), assignment, isr));
        new ClusterCheck(
                        new ClusterSnapshot(
                                "id",
                                brokers,
                                Optional.of(1),
                                migrating,
                                partitions,
                                Set.of("orders"),
                                Map.of(ConfigEntity.topic("orders"), topicSettings),
                                Set.of(),
                                Set.of(),
                                Optional.empty()),
                        1,
                        1,
                        compactsByDefault,
                        holdsTombstones)
                .run(findings);
    }

    @Test
    void shouldNameAMigrationAndAReassignment() {
        checkCluster(true, ReplicaAssignment.of(List.of(1, 2)).reassignTo(List.of(1, 3)), List.of(1, 2), 1, 2, 3);

        assertEquals(
                List.of("A migration to KRaft has started (/migration)", "Being reassigned: orders-0"), obstacles());
    }

    @ParameterizedTest
    @CsvSource({
        "'compact,delete', false, true, true",
        ", true, true, true",
        "delete, true, true, false",
        ", false, true, false",
        ", true, false, false"
    })
    void shouldWarnOfCompactedReplicasOnAnotherBrokerThatIsGone(
            String policy, boolean byDefault, boolean holds, boolean warns) {
        topicSettings = policy == null ? Map.of() : Map.of("cleanup.policy", policy);
        compactsByDefault = byDefault;
        holdsTombstones = holds;

        checkCluster(false, ReplicaAssignment.of(List.of(1, 2, 9)), List.of(2), 2);

        String warning = "Broker 9 is not running, so Barnabas would hold the tombstones of orders-0";
        assertEquals(
                warns ? List.of(warning) : List.of(),
                findings.stream()
                        .map(Finding::text)
                        .filter(text -> text.contains("tombstones"))
                        .toList());
    }

    @Test
    void shouldNotCountADeadBrokerAsInSync() {
        checkCluster(false, ReplicaAssignment.of(List.of(2)), List.of(2), 1, 3);

        assertEquals(List.of("Under-replicated: orders-0"), obstacles());
    }

    @Test
    void shouldOnlyWarnBeforeTheOnlyBrokerIsReplaced() {
        checkCluster(false, ReplicaAssignment.of(List.of(1)), List.of(1), 1);

        assertEquals(
                List.of(Finding.Verdict.WARN),
                findings.stream().map(Finding::verdict).toList());
    }

    /** The newest versions of Fetch are those of Apache Kafka 3.9, 3.8, 2.8 and 2.6. */
    @ParameterizedTest
    @CsvSource({
        "17, 3.9, ''",
        "16, 3.8, ''",
        "16, 3.9, B is too old for inter.broker.protocol.version=3.9",
        "12, 2.8, ''",
        "11, 2.6, B is older than Apache Kafka 2.7"
    })
    void shouldCompareTheProtocolVersionWithEachBroker(int newestFetch, String version, String obstacle) {
        Preflight.versions("B", newestFetch, MetadataVersion.parse(version).orElseThrow(), findings);

        assertEquals(obstacle, String.join("", obstacles()));
    }

    @Test
    void shouldNameADirectoryThatWouldBeOffline() throws IOException {
        Files.writeString(work.resolve("meta.properties"), "version=7");

        new LogDirCheck(KafkaConfig.of(Map.of("zookeeper.connect", "localhost", "log.dirs", work.toString())))
                .directories(findings);

        assertTrue(obstacles().toString().contains(work + " would be offline"), findings::toString);
    }

    @Test
    void shouldNotTurnOnDebugOutputThatShowsPasswords() {
        JvmCheck check = new JvmCheck(List.of("java", "-Djavax.net.debug=all", "-Da=b", "kafka.Kafka", "file"));

        assertEquals("{a=b}", check.harmlessProperties().toString());
    }

    @Test
    void shouldNotShowTheRestOfAPasswordWithASpace() throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();

        new JvmCheck(List.of(
                        java, "-Dkafka.logs.dir=" + work, "-Dpassword=a", "hunter2", "-cp", "", "kafka.Kafka", "file"))
                .run(findings);

        assertEquals(1, obstacles().size(), findings::toString);
        assertFalse(findings.toString().contains("hunter2"), findings::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "new, ${barnabas.data}/kafka-logs, 1, 1",
        "new, OLD/data/kafka-logs, 1, 1",
        "old, ${barnabas.data}/kafka-logs, 1, 0",
        "new, OLD/../kafka-logs, 0, 0"
    })
    void shouldAskToMoveTheDataOutOfTheInstallation(String release, String dirs, int found, int failed)
            throws IOException {
        // Given
        Path old = work.resolve("old");
        Files.createFile(Files.createDirectories(old.resolve("bin")).resolve("barnabas"));
        Files.createFile(Files.createDirectories(old.resolve("data/kafka-logs")).resolve("meta.properties"));
        Map<String, String> written = Map.of("log.dirs", dirs.replace("OLD", old.toString()));
        System.setProperty(DataFolder.HOME, work.resolve(release).toString());

        // When
        try {
            String expanded = DataFolder.expand("log.dirs", written.get("log.dirs"));
            new LogDirCheck(KafkaConfig.of(Map.of("zookeeper.connect", "localhost:2181", "log.dirs", expanded)))
                    .installation(written, findings);
        } finally {
            System.clearProperty(DataFolder.HOME);
        }

        // Then
        assertEquals(found, findings.size(), findings::toString);
        assertEquals(failed, obstacles().size(), findings::toString);
    }
}
