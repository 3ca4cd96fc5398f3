package io.barnabas.tools.zookeeperbackup;

import static io.barnabas.tools.zookeeperbackup.Fixtures.CLUSTER;
import static io.barnabas.tools.zookeeperbackup.Fixtures.ID;
import static io.barnabas.tools.zookeeperbackup.Fixtures.NO_RECORDS;
import static io.barnabas.tools.zookeeperbackup.Fixtures.SETTINGS;
import static io.barnabas.tools.zookeeperbackup.Fixtures.log;
import static io.barnabas.tools.zookeeperbackup.Fixtures.on;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.balancer.BalancerState;
import io.barnabas.balancer.Demotions;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.coordination.znode.BalancerZNode;
import io.barnabas.coordination.znode.BrokerProfileZNode;
import io.barnabas.coordination.znode.ClusterIdZNode;
import io.barnabas.coordination.znode.ControllerEpochZNode;
import io.barnabas.coordination.znode.EligibleReplicasZNode;
import io.barnabas.coordination.znode.ErasureZNode;
import io.barnabas.coordination.znode.ExtraTopicConfigZNode;
import io.barnabas.coordination.znode.ProducerIdBlockZNode;
import io.barnabas.coordination.znode.ProgressZNode;
import io.barnabas.coordination.znode.RollingRestartLeaseZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.coordination.znode.UnconfirmedZNode;
import io.barnabas.coordination.zookeeper.Znode;
import io.barnabas.metadata.EligibleReplicas;
import io.barnabas.metadata.Erasure;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.metadata.ProducerIdBlock;
import io.barnabas.metadata.RestoredEpochs;
import io.barnabas.metadata.RetentionFreeze;
import io.barnabas.metadata.Tiering;
import io.barnabas.metadata.TopicAssignment;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.TopicConfigs;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.zookeeperbackup.RestorePlan.Finding;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReconciliationTest extends RestorePlanFixture {

    @Test
    void shouldPreferTheLogOfTheNewerEpochToALongerOne() {
        saveTopic(Map.of(), on(1, 2, 3));
        disk(1, log("t", 0, 4, 900));
        disk(2, log("t", 0, 5, 100));
        disk(3, log("t", 0, 5, 100));

        plan();

        assertEquals(LeaderAndIsr.NO_LEADER, state(T0).leader());
        assertEquals(List.of(2, 3), state(T0).isr());
        EligibleReplicas election = EligibleReplicasZNode.decode(T0, data(EligibleReplicasZNode.path(T0)));
        assertEquals(List.of(1, 2, 3), election.unverified());
        assertEquals(3, election.minIsr(), "the election waits for all");
        assertEquals(1, plan.findings(Finding.BEHIND).size());
    }

    @Test
    void shouldLeaveTheElectionToTheInSyncSetIfABrokerIsApaches() {
        disk(1, log("t", 0, 0, 5));
        inventories.add(new Inventory(
                new Inventory.Broker(2, CLUSTER, NOW, 0, 0, List.of(), SETTINGS), List.of(log("t", 0, 0, 9))));

        plan();

        assertEquals(List.of(2), state(T0).isr());
        assertFalse(has(EligibleReplicasZNode.path(T0)) || has("/barnabas/brokers/2"));
        assertTrue(has("/barnabas/brokers/1"));
        assertEquals(77, ProgressZNode.decode(1, data(ProgressZNode.path(1))));
    }

    @Test
    void shouldFollowReplicasThatHaveMovedAndPartitionsThatWereAdded() {
        saveTopic(Map.of(), on(1));
        disk(1);
        disk(2, log("t", 0, 1, 10), log("t", 1, 0, 3));

        plan();

        assertEquals(Map.of(0, on(2), 1, on(2)), topic("t").partitions());
        assertEquals(List.of("t-0: 2 instead of 1"), plan.findings(Finding.MOVED));
        assertEquals(List.of("t: 2 instead of 1"), plan.findings(Finding.ADDED_PARTITIONS));
    }

    @Test
    void shouldKeepBothSidesOfAHalfDoneReassignment() {
        saveTopic(Map.of(), on(1).reassignTo(List.of(2)));
        save("/admin/reassign_partitions", new byte[1]);
        disk(1, log("t", 0, 1, 10));
        disk(2, log("t", 0, 1, 4));

        plan();

        assertEquals(on(2, 1), topic("t").partitions().get(0));
        assertEquals(List.of(1), state(T0).isr());
        assertFalse(has("/admin/reassign_partitions"));
    }

    @Test
    void shouldKeepAnEmptiedOrLostReplicaOutOfTheElection() {
        saveTopic(Map.of(), on(1, 2, 3));
        disk(1);
        disk(2, log("t", 0, 1, 10));
        lost.add(3);

        plan();

        assertEquals(on(1, 2, 3), topic("t").partitions().get(0));
        assertEquals(List.of(2), state(T0).isr());
        assertFalse(has(EligibleReplicasZNode.path(T0)));
    }

    @Test
    void shouldLetAPartitionWaitForTheLostBrokerThatMayHaveIt() {
        saveTopic(Map.of(), on(1, 3), on(1), on(1));
        disk(1, log("t", 2, 0, 1));
        lost.add(3);

        plan();

        assertEquals(List.of(3), state(T0).isr());
        assertEquals(List.of("t-0 waits for 3", "t-1 waits for 3"), plan.findings(Finding.WAITING));
    }

    @Test
    void shouldNameAPartitionThatNoDiskHolds() {
        disk(1, log("t", 1, 0, 1));

        plan();

        assertEquals(List.of("t-0"), plan.findings(Finding.EMPTY));
    }

    @Test
    void shouldLeaveOutADeletedTopicUnlessOnlyLostBrokersHadIt() {
        saveTopic(Map.of(), on(1, 3));
        Fixtures.topic("u", Map.of(), List.of(on(3))).forEach(this::save);
        disk(1);
        lost.add(3);

        plan();

        assertEquals(List.of("t"), plan.findings(Finding.DELETED_TOPIC));
        assertFalse(has(TopicZNode.path("t")) || has("/config/topics/t"));
        assertEquals(Optional.of(ID), topic("u").topicId());
    }

    @Test
    void shouldApplyNeitherSettingsNorDeletionOfAnEarlierTopicOfTheSameName() {
        saveTopic(Map.of("retention.ms", "1", "cleanup.policy", "compact"), on(1), on(1));
        save("/admin/delete_topics/t", null);
        disk(1, log("t", 0, OTHER_ID, new Inventory.End(1, 0, 0, -1)));

        plan();

        assertEquals(new TopicAssignment("t", Optional.of(OTHER_ID), Map.of(0, on(1))), topic("t"));
        assertEquals(RetentionFreeze.SETTINGS, configs("t"));
        assertFalse(has(UnconfirmedZNode.path("t")) || has("/admin/delete_topics/t"));
        assertEquals(1, plan.findings(Finding.REPLACED_TOPIC).size());
    }

    @Test
    void shouldRefuseTwoTopicsOfOneName() {
        disk(1, log("t", 0, 9, 9));
        disk(2, log("t", 0, OTHER_ID, new Inventory.End(1, 0, 0, -1)));

        assertRefused("different topics with the name t");
    }

    @Test
    void shouldKeepTheSettingsThatDeleteAsideAlsoOverASecondRestore() {
        Map<String, String> own = Map.of("retention.ms", "1", "cleanup.policy", "compact,delete");
        saveTopic(own, on(1));
        disk(1, log("t", 0, 0, 1));

        for (int restore = 0; restore < 2; restore++) {
            plan();

            assertTrue(configs("t").entrySet().containsAll(RetentionFreeze.SETTINGS.entrySet()));
            assertEquals(
                    own,
                    RetentionFreeze.release(
                            configs("t"), UnconfirmedZNode.decode("t", data(UnconfirmedZNode.path("t")))));
            saved.putAll(plan.znodes());
        }
    }

    @Test
    void shouldKeepATopicTieredWhoseSettingsAreLost() {
        disk(
                1,
                withTier("t", ID, new Inventory.Tier(true, List.of(), List.of())),
                log("u", 0, OTHER_ID, new Inventory.End(1, 0, 0, -1)));

        plan();

        assertEquals(
                Map.of("remote.storage.enable", "true", "cleanup.policy", "delete"),
                RetentionFreeze.release(configs("t"), Map.of()));
        assertEquals(RetentionFreeze.SETTINGS, configs("u"));
        assertEquals(List.of("t"), plan.findings(Finding.TIERED));
        assertTrue(plan.findings(Finding.WARNING).toString().contains("No disk holds __remote_log_metadata"));
    }

    @Test
    void shouldKeepATopicTieredWhoseSettingsAreOlderThanItsTiering() {
        saveTopic(Map.of("cleanup.policy", "compact", "retention.ms", "5"), on(1));
        save(ExtraTopicConfigZNode.path("t"), ExtraTopicConfigZNode.encode(ID, Map.of("barnabas.encryption", "true")));
        disk(1, log("t", 0, 0, 1), metadata(true));

        plan();

        assertEquals(
                Map.of("remote.storage.enable", "true", "cleanup.policy", "delete", "retention.ms", "5"),
                released(configs("t")));
        assertEquals(
                Map.of("barnabas.encryption", "false"),
                ExtraTopicConfigZNode.decode("t", ID, data(ExtraTopicConfigZNode.path("t"))));
        assertEquals(Optional.of(OTHER_ID), topic("__remote_log_metadata").topicId());
    }

    @Test
    void shouldKeepTheSettingsOfATieredTopicValidDuringAndAfterTheFreeze() {
        // Given
        Map<String, String> own = Map.of(
                "remote.storage.enable",
                "true",
                "retention.bytes",
                "-1",
                "local.retention.bytes",
                "-1",
                "local.retention.ms",
                "9000");
        KafkaConfig broker =
                KafkaConfig.of(Map.of("zookeeper.connect", "zk:1", "remote.log.storage.system.enable", "true"));
        saveTopic(own, on(1));
        disk(1, log("t", 0, 0, 1));

        // When
        plan();

        // Then
        Map<String, String> corrected = new TreeMap<>(configs("t"));
        corrected.put("retention.ms", "1000");
        assertEquals(own, released(configs("t")));
        List.of(configs("t"), corrected, released(corrected))
                .forEach(configs -> TopicConfigs.validate(broker, configs));
    }

    @Test
    void shouldNotTierATopicAgainThatHadLeftTheTierBeforeTheBackup() {
        Map<String, String> own = Map.of("cleanup.policy", "compact", Tiering.DELETE_ON_DISABLE, "true");
        saveTopic(own, on(1));
        save(ExtraTopicConfigZNode.path("t"), ExtraTopicConfigZNode.encode(ID, Map.of(Tiering.LEFT_MS, "5")));
        disk(1, log("t", 0, 0, 1), metadata(false));

        plan();

        assertEquals(own, released(configs("t")));
        assertEquals(Map.of(Tiering.LEFT_MS, "5"), extras());
        assertEquals(List.of(), plan.findings(Finding.UNTIERED));
    }

    @Test
    void shouldNotPurgeATopicThatWasTieredAgainAfterTheBackup() {
        saveTopic(Map.of(Tiering.DELETE_ON_DISABLE, "true"), on(1));
        disk(1, log("t", 0, 0, 1), metadata(true));

        plan();

        assertEquals(Map.of("remote.storage.enable", "true", "cleanup.policy", "delete"), released(configs("t")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldSwitchOffTheTieringOfTheBackupOnlyIfTheLogsAreEncrypted(boolean isEncrypted) {
        saveTopic(Map.of("remote.storage.enable", "true"), on(1));
        var log = new Inventory.Log(
                "t", 0, ID.toString(), new Inventory.End(1, 0, 0, -1), isEncrypted, false, Fixtures.NO_RECORDS, null);
        disk(1, log, metadata(false));

        plan();

        assertEquals(!isEncrypted, Tiering.isOn(released(configs("t"))));
        assertEquals(1, plan.findings(Finding.UNTIERED).size());
        assertEquals(isEncrypted ? Map.of("barnabas.encryption", "true", Tiering.LEFT_MS, "0") : Map.of(), extras());
    }

    @Test
    void shouldRebuildATopicThatHasLeftTheTierAsOneThatWasTiered() {
        var log = new Inventory.Log(
                "t", 0, ID.toString(), new Inventory.End(1, 0, 0, -1), false, true, Fixtures.NO_RECORDS, null);
        disk(1, log, metadata(false));

        plan();

        assertEquals(RetentionFreeze.SETTINGS, configs("t"));
        assertEquals(Map.of(Tiering.LEFT_MS, "0"), extras());
        assertEquals(List.of("t is no longer tiered"), plan.findings(Finding.UNTIERED));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldDoubtThePolicyOfATieredTopicWithACompactedLogUnlessItHasRemoteSegments(boolean hasSegments) {
        saveTopic(Map.of("remote.storage.enable", "true", "cleanup.policy", "delete"), on(1));
        disk(1, log("t", true, Fixtures.segment(1_000, NOW)), metadata(hasSegments));

        plan();

        assertEquals(
                hasSegments ? List.of() : List.of("t: It is compacted, or once was. Check its cleanup.policy."),
                plan.findings(Finding.IN_DOUBT));
    }

    @Test
    void shouldRemoveTheSettingsOfTheSwitchIfABrokerIsApaches() {
        saveTopic(Map.of("remote.storage.enable", "true", Tiering.COPY_DISABLE, "true"), on(1));
        inventories.add(new Inventory(
                new Inventory.Broker(1, CLUSTER, NOW, 0, 0, List.of(), SETTINGS), List.of(log("t", 0, 0, 9))));

        plan();

        assertEquals(Map.of("remote.storage.enable", "true"), released(configs("t")));
    }

    private Map<String, String> extras() {
        String path = ExtraTopicConfigZNode.path("t");
        return has(path) ? ExtraTopicConfigZNode.decode("t", ID, data(path)) : Map.of();
    }

    /** A log of the tier's metadata that names the topic t. */
    private static Inventory.Log metadata(boolean hasSegments) {
        List<String> ids = List.of(ID.toString());
        var tier = new Inventory.Tier(false, hasSegments ? ids : List.of(), hasSegments ? List.of() : ids);
        return withTier("__remote_log_metadata", OTHER_ID, tier);
    }

    private Map<String, String> released(Map<String, String> configs) {
        return RetentionFreeze.release(configs, UnconfirmedZNode.decode("t", data(UnconfirmedZNode.path("t"))));
    }

    private static Inventory.Log withTier(String topic, Uuid id, Inventory.Tier tier) {
        return new Inventory.Log(
                topic, 0, id.toString(), new Inventory.End(1, 0, 0, -1), false, false, NO_RECORDS, tier);
    }

    @Test
    void shouldRebuildWhatTheDisksShowOfTheSettings() {
        Inventory.End end = new Inventory.End(1, 0, 0, -1);
        disk(
                1,
                new Inventory.Log("t", 0, ID.toString(), end, true, true, NO_RECORDS, null),
                log("__consumer_offsets", 0, 0, 1),
                log("__consumer_offsets", 2, 0, 1));
        lost.add(2);

        plan();

        assertEquals(RetentionFreeze.SETTINGS, configs("t"), "the checkpoint of the cleaner is only a hint");
        assertEquals(
                Map.of("barnabas.encryption", "true"),
                ExtraTopicConfigZNode.decode("t", ID, data(ExtraTopicConfigZNode.path("t"))));
        assertFalse(has(UnconfirmedZNode.path("t")));
        assertEquals("compact", configs("__consumer_offsets").get("cleanup.policy"));
        assertEquals(5, topic("__consumer_offsets").partitions().size());
    }

    @Test
    void shouldRaiseEpochsAndIdsAboveDisksAndBackup() {
        saveTopic(Map.of(), on(1003));
        LeaderAndIsr old = new LeaderAndIsr(1003, List.of(1003)).withLeaderEpoch(3_999_999);
        save(TopicPartitionZNode.statePath(T0), TopicPartitionZNode.encode(new PartitionRegistration(old, 7)));
        save(ControllerEpochZNode.PATH, ControllerEpochZNode.encode(7));
        save(ProducerIdBlockZNode.PATH, ProducerIdBlockZNode.encode(new ProducerIdBlock(1, 0, 999)));
        disk(1003, log("t", 0, 0, 1), log("u", 0, ID, new Inventory.End(1, 0, 2, NOW * 2_000)));

        plan();

        int epoch = state(new TopicPartition("u", 0)).leaderEpoch();
        assertTrue(epoch >= 4_999_999 && !RestoredEpochs.followsFork(epoch), "epoch " + epoch);
        assertEquals(1_000_007, ControllerEpochZNode.decode(data(ControllerEpochZNode.PATH)));
        assertEquals(
                1_000_007,
                TopicPartitionZNode.decode(T0, data(TopicPartitionZNode.statePath(T0)), 0)
                        .controllerEpoch());
        ProducerIdBlock block =
                ProducerIdBlockZNode.decode(data(ProducerIdBlockZNode.PATH)).orElseThrow();
        assertTrue(block.firstProducerId() > NOW * 2_000 + 1_000_000_000L);
        assertEquals(3, plan.znodes().get("/brokers/seqid").version());
    }

    @Test
    void shouldNeitherEraseNorBalanceByOldOrders() {
        Erasure.Topic topic = new Erasure.Topic("t", ID, List.of(Erasure.UNFIXED));
        save(
                ErasureZNode.path(ID),
                ErasureZNode.encode(new Erasure(ID, "User:a", "", 1, List.of(topic), Erasure.State.OPEN, 1, -1)));
        save(ErasureZNode.keysPath(ID), new byte[1]);
        BalancerState initial = BalancerState.INITIAL;
        save(
                BalancerZNode.STATE,
                BalancerZNode.encode(initial.withOrders(initial.orders()
                        .withTask(BalancerState.Task.DRAIN)
                        .withFactors(new TreeMap<>(Map.of("t", new BalancerState.Factor(ID, 1)))))));
        disk(1);

        plan();

        assertEquals(
                Erasure.State.ABANDONED,
                ErasureZNode.decode(ID, data(ErasureZNode.path(ID))).state());
        assertFalse(has(ErasureZNode.keysPath(ID)));
        BalancerState.Orders orders =
                BalancerZNode.decode(data(BalancerZNode.STATE)).orders();
        assertTrue(orders.paused() && !orders.hasWork());
        assertEquals(2, plan.findings(Finding.NOT_REPEATED).size());
    }

    @Test
    void shouldEndTheRollingRestartAndTheDemotionsOfTheBackup() {
        SortedMap<TopicPartition, Integer> displaced = new TreeMap<>(Map.of(T0, 1));
        save(RollingRestartLeaseZNode.PATH, new byte[1]);
        save(
                BalancerZNode.DEMOTIONS,
                BalancerZNode.encodeDemotions(
                        new Demotions(new TreeSet<>(Set.of(1)), new TreeSet<>(Set.of(2)), displaced)));
        disk(1);

        plan();

        assertFalse(has(RollingRestartLeaseZNode.PATH));
        assertEquals(
                new Demotions(new TreeSet<>(), new TreeSet<>(Set.of(1, 2)), displaced),
                BalancerZNode.decodeDemotions(data(BalancerZNode.DEMOTIONS)));
        assertEquals(1, plan.findings(Finding.NOT_REPEATED).size());
    }

    @Test
    void shouldExpectTheLastPartitionsOfAnInternalTopicOnLostBrokersIfTheyCanHaveAllReplicas() {
        disk(1, log("__consumer_offsets", 0, 0, 1), log("__consumer_offsets", 1, 0, 1));
        lost.add(3);
        plan();
        assertEquals(5, topic("__consumer_offsets").partitions().size());

        disk(2, log("__consumer_offsets", 0, 0, 1));
        plan();
        assertEquals(2, topic("__consumer_offsets").partitions().size());
    }

    @Test
    void shouldWarnOfWhatMissingAclsOpen() {
        inventories.add(Fixtures.inventory(1, NOW, Fixtures.settings(false, true), List.of()));

        plan();

        assertTrue(plan.findings(Finding.WARNING).toString().contains("DELETE everything"));
    }

    @Test
    void shouldRefuseWithoutExactlyOneInventoryOfEachBroker() {
        saveTopic(Map.of(), on(1, 2));
        disk(1);
        assertRefused("no inventory: 2");

        lost.addAll(Set.of(1, 2));
        assertRefused("is not lost");

        lost.remove(1);
        disk(1);
        assertRefused("two inventories");
    }

    @Test
    void shouldRefuseInventoriesThatAreForeignOrOutdated() {
        disk(1);
        assertRefused(new Inventory.Broker(2, "cluster-b", NOW, 0, 1, List.of(), SETTINGS), "of the cluster cluster-b");
        assertRefused(new Inventory.Broker(2, CLUSTER, NOW + 9, NOW + 5, 1, List.of(), SETTINGS), "broker 2 ran until");
        assertRefused(new Inventory.Broker(2, CLUSTER, NOW - 90_000_000, 0, 1, List.of(), SETTINGS), "than a day ago");
        saveTopic(Map.of(), on(1));
        assertRefused(new Inventory.Broker(2, CLUSTER, NOW - 2_000, 0, 1, List.of(), SETTINGS), "before the backup");
        inventories.clear();
        assertRefused(new Inventory.Broker(1, "cluster-b", NOW, 0, 1, List.of(), SETTINGS), "the backup is of");
    }

    @Test
    void shouldAcceptInventoriesThatAreJustCurrent() {
        long dayAgo = NOW - TimeUnit.DAYS.toMillis(1);
        inventories.add(
                new Inventory(new Inventory.Broker(1, CLUSTER, dayAgo, dayAgo, 1, List.of(), SETTINGS), List.of()));
        save(ControllerEpochZNode.PATH, ControllerEpochZNode.encode(7));
        Backup backup = new Backup(new Backup.Header(CLUSTER, dayAgo, Set.of(1)), saved);

        assertEquals(
                CLUSTER, Evidence.of(backup, inventories, Set.of(), lost, NOW).clusterId());
        assertEquals(
                "The inventory of broker 1 may be outdated: it was taken at 2027-01-14T08:00:00Z, more than a day ago.",
                assertThrows(TerseException.class, () -> Evidence.of(backup, inventories, Set.of(), lost, NOW + 1))
                        .getMessage());
    }

    @Test
    void shouldRefuseALeaderEpochThatIsTooHighToRaise() {
        disk(1, log("t", 0, 2_000_000_000, 1));
        plan();
        assertEquals(2_002_000_000, state(T0).leaderEpoch());

        disk(2, log("t", 0, 2_000_000_001, 1));
        assertRefused("A log of t-0 has the leader epoch 2000000001");
    }

    @Test
    void shouldReplaceTheSavedProfilesAndWriteTheClusterId() {
        save(ClusterIdZNode.PATH, null);
        save(BrokerProfileZNode.path(2), new byte[1]);
        disk(1);
        lost.add(2);

        plan();

        assertEquals(CLUSTER, ClusterIdZNode.decode(data(ClusterIdZNode.PATH)));
        assertEquals(List.of("/data"), BrokerProfileZNode.logDirs(1, data(BrokerProfileZNode.path(1))));
        assertFalse(has(BrokerProfileZNode.path(2)));
    }

    @Test
    void shouldKeepTheAclOfAChangedZnodeAndAddMissingParents() {
        List<Znode.Permission> acl = List.of(new Znode.Permission("sasl", "kafka", 31));
        saved.put("/cluster", new Znode("/cluster", null, acl, 0));
        saved.put(ClusterIdZNode.PATH, new Znode(ClusterIdZNode.PATH, null, acl, 0));
        disk(1, log("t", 0, 0, 1));

        plan();

        assertEquals(acl, plan.znodes().get("/cluster").acl());
        assertEquals(acl, plan.znodes().get(ClusterIdZNode.PATH).acl());
        assertTrue(has("/brokers") && has("/brokers/topics/t/partitions"));
    }

    @Test
    void shouldNameThePendingWorkThatItDrops() {
        saveTopic(Map.of(), on(1).reassignTo(List.of(2)));
        List<String> orders = List.of(
                "/admin/delete_topics/t",
                "/admin/delete_topics/gone",
                "/admin/reassign_partitions",
                "/admin/preferred_replica_election");
        orders.forEach(path -> save(path, new byte[1]));
        disk(1, log("t", 0, 0, 1));
        disk(2);

        plan();

        assertEquals(List.of(), orders.stream().filter(this::has).toList());
        assertEquals(
                List.of(
                        "The move of t-0 to 2.",
                        "The deletion of t.",
                        "The reassignments in /admin/reassign_partitions."),
                plan.findings(Finding.NOT_REPEATED));
    }

    @Test
    void shouldLeaveAnIdleBalancerRunning() {
        save(BalancerZNode.STATE, BalancerZNode.encode(BalancerState.INITIAL));
        disk(1);

        plan();

        assertFalse(BalancerZNode.decode(data(BalancerZNode.STATE)).orders().paused());
        assertEquals(List.of(), plan.findings(Finding.NOT_REPEATED));
    }

    private void assertRefused(Inventory.Broker further, String text) {
        inventories.add(new Inventory(further, List.of()));
        assertRefused(text);
        inventories.remove(inventories.size() - 1);
    }
}
