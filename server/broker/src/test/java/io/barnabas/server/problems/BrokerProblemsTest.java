package io.barnabas.server.problems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.ManualTime;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataBroker;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataPartitionState;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataTopicState;
import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.tls.TestCertificates;
import io.barnabas.common.security.tls.WatchedCertificate;
import io.barnabas.coordination.LinkFailure;
import io.barnabas.coordinator.common.ShardMemory;
import io.barnabas.metadata.RetentionFreeze;
import io.barnabas.partition.Batches;
import io.barnabas.server.replica.ReplicaFixture;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.RewritableLog;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.cleaner.TombstoneHolds.Hold;
import io.barnabas.storage.manager.LogCleaning;
import io.barnabas.storage.manager.LogManager;
import io.barnabas.storage.manager.LogManagers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BrokerProblemsTest {
    private final ReplicaFixture broker = new ReplicaFixture();
    private final ManualTime time = new ManualTime();

    private LogManager logs;
    private UnifiedLog log;
    private BrokerProblems problems;
    private List<Hold> holds = List.of();
    private List<LinkFailure> brokenLinks = List.of();
    private List<WatchedCertificate> certificates = List.of();
    private boolean isRestored;
    private String transactionsObstacle;

    @BeforeEach
    void start(@TempDir Path dir) throws IOException {
        logs = new LogManager(
                LogManagers.settings(List.of(dir)), LogConfig.of(Map.of()), new ManualLoop(), Time.SYSTEM);
        LogManagers.start(logs, topic -> Map.of());
        log = logs.getOrCreateLog(new TopicPartition("orders", 0), Optional.empty(), true);
        log.appendAsLeader(Batches.of("value"), 0);
        time.pass(1, TimeUnit.DAYS);
        problems = new BrokerProblems(
                broker.manager,
                logs,
                () -> holds,
                new UnreachablePeers(2, () -> brokenLinks, broker.metrics),
                broker.metadataCache,
                Optional::empty,
                time,
                () -> isRestored,
                () -> Optional.ofNullable(transactionsObstacle),
                () -> certificates,
                broker.metrics);
    }

    @AfterEach
    void close() {
        logs.close();
    }

    @Test
    void shouldReportALogWhileTheMetadataLacksItsTopic() {
        assertEquals(List.of(), titles(), "before the first metadata");

        update("other");
        assertEquals(List.of("Logs of unknown topics"), titles());

        update("orders");
        assertEquals(List.of(), titles());
    }

    @Test
    void shouldNameACertificateBeforeAndAfterItExpires(@TempDir Path dir) throws Exception {
        // Given
        Instant from = Instant.ofEpochMilli(time.milliseconds());
        TestCertificates authority = new TestCertificates(dir).issue("own", from, from.plus(Duration.ofDays(90)));
        certificates = List.of(new WatchedCertificate("listener SSL", authority.certificate("own"), false));
        assertEquals(List.of(), titles());

        // When, then
        time.pass(88, TimeUnit.DAYS);
        assertEquals(List.of("Certificates that expire soon"), titles());
        assertTrue(examples().get(0).startsWith("The certificate CN=localhost of listener SSL expires on "));

        time.pass(3, TimeUnit.DAYS);
        assertEquals(List.of("Expired certificates"), titles());
    }

    @Test
    void shouldNameALogWithoutRoomForCompaction() {
        logs.useCleaning(new LogCleaning() {
            @Override
            public Map<TopicPartition, String> waitingForRoom() {
                return Map.of(log.topicPartition(), "No room");
            }

            @Override
            public boolean isEnabled() {
                return true;
            }

            @Override
            public void onTruncated(RewritableLog truncated) {}

            @Override
            public void forget(TopicPartition topicPartition, LogDir dir) {}

            @Override
            public void onMoved(RewritableLog from, RewritableLog to) {}
        });

        assertEquals(List.of("Logs without room for compaction"), titles());
        assertEquals(List.of("orders-0: No room."), examples());
    }

    @Test
    void shouldNameHeldTombstonesAndTheReassignmentThatReleasesThem() {
        update("orders", Uuid.ZERO_UUID, new UpdateMetadataPartitionState().setReplicas(List.of(3, 0)));
        holds = List.of(new Hold(log.topicPartition(), 500, List.of(3)));

        var problem = problems.describe().problems().get(0);

        assertEquals(
                "orders-0 holds 500 B for broker 3.", problem.examples().get(0).text());
        assertEquals(
                "bin/kafka-balance.sh --bootstrap-server HOST:PORT --drain 3",
                problem.commands().get(1));
        assertEquals(
                "echo '{\"version\":1,\"partitions\":[{\"topic\":\"orders\",\"partition\":0,\"replicas\":[0]}]}' > release.json",
                problem.commands().get(3));
    }

    @Test
    void shouldNotAdviseToRemoveAReplicaThatRunsOrMayHaveTheOnlyLog() {
        update("orders");
        update(
                "offline",
                Uuid.ZERO_UUID,
                new UpdateMetadataPartitionState().setLeader(-1).setReplicas(List.of(3, 0)));
        holds = List.of(
                new Hold(new TopicPartition("offline", 0), 3, List.of(3, 0)),
                new Hold(new TopicPartition("deleted", 0), 2, List.of(3)),
                new Hold(log.topicPartition(), 1, List.of(0)));

        var problem = problems.describe().problems().get(0);

        assertEquals(
                "offline-0 holds 3 B for brokers 3, 0.",
                problem.examples().get(0).text());
        assertEquals(List.of(), problem.commands());
    }

    @Test
    void shouldGiveTheCommandThatEndsALeadersWaitForItsOldestRecords() throws IOException {
        // Given
        logs.updateTopicConfig("orders", Map.of("segment.bytes", "100"));
        log.appendAsLeader(Batches.of("next"), 0);
        broker.lead(List.of(0), 0);

        // When
        log.logSegments().get(0).closeUntilUse();
        Files.delete(log.logSegments().get(0).logFile());
        log.repair().check();

        // Then
        String commands =
                String.join("\n", problems.describe().problems().get(0).commands());
        assertTrue(commands.contains("Delete the offsets 0 to 0 of orders-0 for good"), commands);
        assertTrue(
                commands.contains("'{\"partitions\":[{\"topic\":\"orders\",\"partition\":0,\"offset\":1}]}'"),
                commands);
    }

    @Test
    void shouldReportThatTheBrokersHaveSwitchedTransactionsOff() {
        transactionsObstacle = "broker 2 runs Apache Kafka";

        assertEquals(List.of("Transactions without protection"), titles());
    }

    @Test
    void shouldReportAFollowerThatMakesNoProgress() {
        broker.peers.stuck.put(log.topicPartition(), Errors.OFFSET_OUT_OF_RANGE);

        assertEquals(List.of("Followers that make no progress"), titles());
    }

    @Test
    void shouldReportALogWhoseNameBelongsToAnotherTopic() {
        logs.getOrCreateLog(log.topicPartition(), Optional.of(new Uuid(1, 1)), false);

        update("orders", new Uuid(1, 1));
        assertEquals(List.of(), titles());

        update("orders", new Uuid(2, 2));
        assertEquals(List.of("Logs of unknown topics"), titles());
    }

    /** KAFKA-14190. The leader still accepts records, and retention has stopped. */
    @Test
    void shouldReportALeaderWhoseTopicHasGotAnotherId() {
        broker.lead(List.of(0), 0);

        update("orders", ReplicaFixture.TOPIC_ID);
        assertEquals(List.of(), titles());

        update("orders", new Uuid(2, 2));
        assertEquals(List.of("Logs with another topic id"), titles());
    }

    @Test
    void shouldNotReportANewTopicWhoseMetadataIsOnItsWay() {
        update("other");

        broker.lead(List.of(0), 0);

        assertEquals(List.of(), titles());
    }

    @Test
    void shouldReportAndCountALogThatWasSetAside() {
        logs.setAside(log);

        assertEquals(List.of("Stray logs"), titles());
        assertEquals(
                1, ((Gauge) broker.metrics.get(MetricName.of("kafka.log", "LogManager", "StrayLogCount"))).value());
    }

    @Test
    void shouldReportAFailedLoadAsAnOutageUntilALoadSucceeds() {
        broker.lead(List.of(0), 0);

        log.setLoadFailure(new IOException("No descriptors"));
        assertEquals(List.of("Logs that a coordinator cannot load"), titles());
        assertTrue(problems.describe().problems().get(0).outage());

        log.setLoadFailure(null);
        assertEquals(List.of(), titles());
    }

    @Test
    void shouldReportAClockThatIsAhead() {
        Gauge gauge = (Gauge) broker.metrics.get(MetricName.of("kafka.log", "LogManager", "RetentionWaitsForClock"));
        assertEquals(0, gauge.value());

        time.setAhead(400, TimeUnit.DAYS);

        assertEquals(1, gauge.value());
        assertEquals(List.of("Retention waits for the clock"), titles());
        assertEquals(
                "The clock is 400 days ahead of ZooKeeper's.",
                problems.describe().problems().get(0).examples().get(0).text());
    }

    @Test
    void shouldReportAFailedKeyCheckWhileAllLogsAreOpen() {
        broker.metrics.gauge(MetricName.of("kafka.server", "Encryption", "KeyCheckFailed"), () -> 1);

        assertEquals(List.of("Failed check of the master key"), titles());
    }

    @Test
    void shouldReportAndCountALogUntilItsSettingsAreConfirmed() {
        Gauge gauge = (Gauge) broker.metrics.get(MetricName.of("kafka.log", "LogManager", "UnconfirmedLogCount"));
        update("orders");

        logs.updateTopicConfig("orders", RetentionFreeze.SETTINGS);
        assertEquals(List.of("Logs with unconfirmed settings"), titles());
        assertEquals(1, gauge.value());

        logs.updateTopicConfig("orders", Map.of("retention.ms", "-1"));
        assertEquals(List.of(), titles());
        assertEquals(0, gauge.value());
    }

    @Test
    void shouldReportAStartOnAnOldZooKeeperAndCountAllLogsAsUnconfirmed() {
        Gauge gauge = (Gauge) broker.metrics.get(MetricName.of("kafka.log", "LogManager", "UnconfirmedLogCount"));
        update("orders");
        assertEquals(List.of(), titles());

        isRestored = true;

        assertEquals(List.of("Start with an old copy of ZooKeeper's data"), titles());
        assertEquals(1, gauge.value());
    }

    @Test
    void shouldReportARefusalForLackOfHeapForTenMinutes() {
        ShardMemory groups = new ShardMemory(broker.manager.coordinatorMemory(), warning -> {});

        groups.mayGrow("small", false, "alice", 1, 0);
        assertEquals(List.of(), titles());

        groups.mayGrow("large", false, "alice", ReplicaFixture.STATE_BYTES, 0);
        broker.nowMs += 599_999;
        assertEquals(List.of("Refusals for lack of heap"), titles());

        broker.nowMs++;
        assertEquals(List.of(), titles());
    }

    @Test
    void shouldNameBrokenLinksBeforeTheFirstMetadata() {
        List<LinkFailure> silent = List.of(new LinkFailure(3, "host3:9092", 0, "no route"));

        assertEquals(silent, UnreachablePeers.merge(List.of(), silent, Set.of()));
    }

    @Test
    void shouldNameEachBrokenLinkOnceUntilItIsRepaired() {
        // Given
        MetricName gauge =
                MetricName.of("kafka.server", "BrokerLinks", "Broken").with("toBroker", "3");
        brokenLinks = UnreachablePeers.merge(
                List.of(new LinkFailure(3, "host3:9092", 180_000, "later"), new LinkFailure(4, "gone:1", 0, "")),
                List.of(new LinkFailure(3, "host3:9092", 120_000, "no route")),
                Set.of(2, 3));

        // When
        problems.sample();

        // Then
        assertEquals(
                List.of("Broker 2 cannot connect to broker 3 at host3:9092, since 00:02 UTC on 1970-01-01: no route."),
                examples());
        assertEquals(List.of(3), problems.describe().problems().get(0).peers());
        assertEquals(1, ((Gauge) broker.metrics.get(gauge)).value());

        // When
        brokenLinks = List.of();
        problems.sample();

        // Then
        assertEquals(List.of(), titles());
        assertNull(broker.metrics.get(gauge));
    }

    @Test
    void shouldReportAHighWatermarkOnlyWhileItStandsStillBelowTheLogEnd() {
        // Given a partition with two uncommitted records, and an idle one
        broker.lead(List.of(0, 1), 0, 1);
        broker.produce(1, 0);
        broker.produce(1, 0);
        problems.sample();
        time.pass(29, TimeUnit.SECONDS);
        problems.sample();
        assertEquals(List.of(), titles());

        // When
        time.pass(1, TimeUnit.SECONDS);

        // Then
        assertEquals(List.of("orders-0 has had its high watermark at 0, below its log end, for 30 s."), examples());
        assertTrue(problems.describe().problems().get(0).outage());

        // When the follower advances, but stays behind
        broker.fetch(ReplicaFixture.follower(1), 1, 0);

        // Then
        assertEquals(List.of(), titles());
    }

    private List<String> examples() {
        return problems.describe().problems().get(0).examples().stream()
                .map(each -> each.text())
                .toList();
    }

    private List<String> titles() {
        return problems.describe().problems().stream().map(each -> each.title()).toList();
    }

    private void update(String topic) {
        update(topic, Uuid.ZERO_UUID);
    }

    private void update(String topic, Uuid id) {
        update(topic, id, new UpdateMetadataPartitionState().setReplicas(List.of(0)));
    }

    private void update(String topic, Uuid id, UpdateMetadataPartitionState partition) {
        UpdateMetadataRequestData update = new UpdateMetadataRequestData()
                .setControllerEpoch(1)
                .setBrokerEpoch(broker.brokerEpoch)
                .setLiveBrokers(List.of(new UpdateMetadataBroker()));
        update.topicStates()
                .add(new UpdateMetadataTopicState()
                        .setTopicName(topic)
                        .setTopicId(id)
                        .setPartitionStates(List.of(partition)));
        broker.manager.updateMetadata(update);
    }
}
