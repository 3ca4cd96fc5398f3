package io.barnabas.tools.zookeeperbackup;

import static io.barnabas.tools.zookeeperbackup.Fixtures.ID;
import static io.barnabas.tools.zookeeperbackup.Fixtures.NO_RECORDS;
import static io.barnabas.tools.zookeeperbackup.Fixtures.log;
import static io.barnabas.tools.zookeeperbackup.Fixtures.on;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Uuid;
import io.barnabas.coordination.znode.ExtraTopicConfigZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.znode.UnconfirmedZNode;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.storage.log.checkpoint.LeaderEpochCheckpoint.Line;
import io.barnabas.tools.zookeeperbackup.RestorePlan.Finding;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TopicReconciliationTest extends RestorePlanFixture {

    private static final Inventory.End END = new Inventory.End(1, 0, 0, -1);
    private static final Map<String, String> ENCRYPTION = Map.of("barnabas.encryption", "true");

    @Test
    void shouldFindNothingInATopicThatIsAsInTheBackup() {
        saveTopic(Map.of(), on(2, 1));
        save(ExtraTopicConfigZNode.path("t"), ExtraTopicConfigZNode.encode(ID, ENCRYPTION));
        disk(1, log("t", 0, 0, 1));
        disk(2, log("t", 0, 0, 1));

        plan();

        assertEquals(Map.of(0, on(2, 1)), topic("t").partitions());
        assertTrue(has(ExtraTopicConfigZNode.path("t")));
        assertFalse(plan.findings(Finding.WARNING).toString().contains("__remote_log_metadata"));
        assertEquals(
                List.of(Finding.WARNING),
                Stream.of(Finding.values())
                        .filter(kind -> !plan.findings(kind).isEmpty())
                        .toList());
    }

    @Test
    void shouldSpreadThePreferredLeadersOfATopicThatTheBackupLacks() {
        for (int broker = 1; broker <= 3; broker++) {
            disk(broker, log("t", 0, 0, 1), log("t", 1, 0, 1), log("t", 2, 0, 1));
        }

        plan();

        assertEquals(
                Map.of(0, on(3, 1, 2), 1, on(1, 2, 3), 2, on(2, 3, 1)),
                topic("t").partitions());
        assertEquals(List.of("t: 3 partitions"), plan.findings(Finding.NEW_TOPIC));
    }

    @Test
    void shouldKeepTheReplicationFactorWithTheFirstReplicaThatHasNoLog() {
        saveTopic(Map.of(), on(1, 2, 3));
        disk(1, log("t", 0, 0, 1));
        disk(2);
        disk(3);
        disk(4, log("t", 0, 0, 1));

        plan();

        assertEquals(Map.of(0, on(1, 2, 4)), topic("t").partitions());
        assertEquals(List.of(1, 4), state(T0).isr());
    }

    @Test
    void shouldPlaceAnEmptyPartitionAsInTheBackupOrElseLikeTheFirstLog() {
        saveTopic(Map.of(), on(2));
        disk(1, log("t", 2, 0, 1));
        disk(2);

        plan();

        assertEquals(Map.of(0, on(2), 1, on(1), 2, on(1)), topic("t").partitions());
    }

    @Test
    void shouldSayWhereTheReplicasThatAreBehindEnd() {
        disk(1, log("t", 0, 0, 9));
        disk(2, log("t", 0, -1, 0));

        plan();

        assertEquals(
                List.of("t-0: broker 2 ends at offset 0; broker 1 ends at offset 9 in epoch 0"),
                plan.findings(Finding.BEHIND));
    }

    @Test
    void shouldCountTheRecordsThatOnlyAReplicaOfAnOlderEpochHas() {
        // Given that epoch 5 begins at offset 70, and that broker 4 is Apache's
        var content = new Inventory.Content(0, 0, 0, List.of(), List.of(new Line(4, 0), new Line(5, 70)));
        Inventory.End end = new Inventory.End(100, 5, 5, -1);
        disk(1, new Inventory.Log("t", 0, ID.toString(), end, false, false, content, null));
        disk(2, log("t", 0, 4, 70));
        disk(3, log("t", 0, 4, 71));
        Inventory.Broker apache = new Inventory.Broker(4, Fixtures.CLUSTER, NOW, 0, 0, List.of(), Fixtures.SETTINGS);
        inventories.add(new Inventory(apache, List.of(log("t", 0, 4, 900))));

        // When
        plan();

        // Then
        assertEquals(
                List.of(
                        "t-0: at least 1 record, which broker 3 sets aside",
                        "t-0: at least 830 records, which broker 4 DELETES, because it is Apache's"),
                plan.findings(Finding.DIVERGED));
    }

    @Test
    void shouldCountDivergedRecordsOfTheFirstEpochByTheLogThatWillLead() {
        // Given
        var content = new Inventory.Content(0, 0, 0, List.of(), List.of(new Line(0, 0), new Line(1, 70)));
        Inventory.End end = new Inventory.End(100, 1, 1, -1);
        disk(1, log("t", 0, 0, 75));
        disk(2, new Inventory.Log("t", 0, ID.toString(), end, false, false, content, null));

        // When
        plan();

        // Then
        assertEquals(List.of("t-0: at least 5 records, which broker 1 sets aside"), plan.findings(Finding.DIVERGED));
    }

    @Test
    void shouldSayWhenEachOfTwoTopicsOfOneNameWasWritten() {
        disk(1, new Inventory.Log("t", 0, ID.toString(), END, false, false, NO_RECORDS, null));
        disk(2, log("t", 0, OTHER_ID, END));

        assertRefused("topic_id " + ID + ", last written 1970-01-01T00:01:00Z: t-0 on broker 1");
    }

    @Test
    void shouldTakeLogsWithoutATopicIdForThoseOfTheSavedTopic() {
        saveTopic(Map.of("segment.ms", "5"), on(1));
        disk(1, new Inventory.Log("t", 0, null, END, false, false, NO_RECORDS, null));

        plan();

        assertEquals(Optional.of(ID), topic("t").topicId());
        assertEquals("5", configs("t").get("segment.ms"));
    }

    @Test
    void shouldMakeUpATopicIdToKeepLogsWithoutOneEncrypted() {
        disk(1, new Inventory.Log("t", 0, null, END, true, false, NO_RECORDS, null));

        plan();

        Uuid id = topic("t").topicId().orElseThrow();
        assertEquals(ENCRYPTION, ExtraTopicConfigZNode.decode("t", id, data(ExtraTopicConfigZNode.path("t"))));
        assertEquals(List.of("t"), plan.findings(Finding.ENCRYPTED));
    }

    @Test
    void shouldNotOverrideTheEncryptionThatATopicHasByDefault() {
        saveTopic(Map.of(), on(1));
        save(
                ExtraTopicConfigZNode.path(ConfigEntity.DEFAULT),
                ExtraTopicConfigZNode.encode(Uuid.ZERO_UUID, ENCRYPTION));
        disk(1, new Inventory.Log("t", 0, ID.toString(), END, true, false, NO_RECORDS, null));

        plan();

        assertFalse(has(ExtraTopicConfigZNode.path("t")));
        assertEquals(List.of(), plan.findings(Finding.ENCRYPTED));
    }

    @Test
    void shouldExpectTheLastPartitionsOfAnInternalTopicOnlyIfOthersAreMissing() {
        disk(1, log("__consumer_offsets", 1, 0, 1));
        plan();
        assertWarned("__consumer_offsets gets 5 partitions. The disks show 2, and server.properties has 5.");

        disk(2, log("__consumer_offsets", 0, 0, 1));
        plan();
        assertWarned("__consumer_offsets gets 2 partitions.");
    }

    @Test
    void shouldNotTakeOldReplacedSettingsForThoseOfATopicWhoseSettingsAreLost() {
        saveTopic(Map.of(), on(1));
        saved.remove("/config/topics/t");
        save(UnconfirmedZNode.path("t"), UnconfirmedZNode.encode(Map.of("retention.ms", "1")));
        disk(1, log("t", 0, 0, 1));

        plan();

        assertFalse(has(UnconfirmedZNode.path("t")));
        assertEquals(List.of("t: 1 partition"), plan.findings(Finding.NEW_TOPIC));
    }

    @Test
    void shouldLeaveNoZnodeBelowADeletedTopic() {
        saveTopic(Map.of(), on(1));
        LeaderAndIsr old = new LeaderAndIsr(1, List.of(1));
        save(TopicPartitionZNode.statePath(T0), TopicPartitionZNode.encode(new PartitionRegistration(old, 7)));
        disk(1);

        plan();

        assertFalse(has(TopicPartitionZNode.statePath(T0)));
    }

    @Test
    void shouldWarnOfWhatApachesBrokersDeleteOnlyIfOneIsOrMayBeAmongThem() {
        disk(1, log("t", 0, 0, 1));
        plan();
        assertWarned("The retention freeze does not stop programs that manage topics.");
        assertFalse(plan.findings(Finding.WARNING).toString().contains("Apache"));

        inventories.add(new Inventory(
                new Inventory.Broker(2, Fixtures.CLUSTER, NOW, 0, 0, List.of(), Fixtures.SETTINGS), List.of()));
        lost.add(3);
        plan();
        assertWarned("The brokers 2 are Apache's");
        assertWarned("Do not start a lost broker with its disks and Apache Kafka");
    }

    private void assertWarned(String text) {
        String warnings = plan.findings(Finding.WARNING).toString();
        assertTrue(warnings.contains(text), warnings);
    }
}
