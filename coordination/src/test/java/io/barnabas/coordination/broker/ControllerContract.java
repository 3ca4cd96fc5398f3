package io.barnabas.coordination.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.AllocateProducerIdsRequestData;
import io.barnabas.common.message.AlterPartitionRequestData;
import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.protocol.Errors;
import io.barnabas.controller.PartitionAndReplica;
import io.barnabas.coordination.BrokerProbe;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.Controller;
import io.barnabas.coordination.ControllerConfig;
import io.barnabas.coordination.ControllerConfigs;
import io.barnabas.coordination.TopicAdmin;
import io.barnabas.coordination.TopicAdmin.NewTopic;
import io.barnabas.coordination.store.FencedStore;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.StoreProducerIdAllocator;
import io.barnabas.coordination.znode.EligibleReplicasZNode;
import io.barnabas.coordination.znode.LogDirEventNotificationZNode;
import io.barnabas.coordination.znode.PreferredReplicaElectionZNode;
import io.barnabas.coordination.znode.ReassignPartitionsZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.znode.UncleanStartZNode;
import io.barnabas.metadata.BrokerStart;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.LogEnd;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Tests the controller's reads and writes in the store during reassignments, elections and directory failures. Runs with
 * ZooKeeper and with the in-memory store.
 */
abstract class ControllerContract extends ControllerFixture {
    private static final String STATE = TopicPartitionZNode.statePath(T0);
    private static final String ELIGIBLE = EligibleReplicasZNode.path(T0);

    private String alter(Controller controller, int leader, int leaderEpoch, int partitionEpoch, List<Integer> isr) {
        var answer = Await.value(controller.alterPartition(
                new AlterPartitionRequestData()
                        .setBrokerId(leader)
                        .setBrokerEpoch(clusters.get(leader).brokerEpoch())
                        .setTopics(List.of(new AlterPartitionRequestData.TopicData()
                                .setTopicName("t")
                                .setPartitions(List.of(new AlterPartitionRequestData.PartitionData()
                                        .setPartitionIndex(0)
                                        .setLeaderEpoch(leaderEpoch)
                                        .setPartitionEpoch(partitionEpoch)
                                        .setNewIsr(isr))))),
                (short) 1));
        return Errors.forCode(answer.errorCode()) + " "
                + Errors.forCode(answer.topics().get(0).partitions().get(0).errorCode());
    }

    private static String text(MetadataStore store, String path) {
        byte[] data = Await.value(store.get(path)).data();
        return data == null ? "" : new String(data, StandardCharsets.UTF_8);
    }

    private static boolean exists(MetadataStore store, String path) {
        return Await.value(store.exists(path, null)).isPresent();
    }

    private static String replicas(MetadataStore store) {
        return text(store, "/brokers/topics/t").replaceAll("\"topic_id\":\"[^\"]*\",", "");
    }

    private Object value(int broker, String name) {
        MetricName metric = MetricName.of("kafka.controller", "KafkaController", name);
        return ((Gauge) metrics.get(broker).get(metric)).value();
    }

    @Test
    void shouldAnswerAndStartOverAfterAnErrorInAnEvent() {
        // Given
        Controller controller = controllerOfT();
        brokers.nextError.set(new NoClassDefFoundError("expected by the test"));

        // When
        var answer = Await.value(controller.alterPartitionReassignments(reassign(List.of(0, 2))));

        // Then
        assertEquals(Errors.NOT_CONTROLLER.code(), answer.errorCode());
        Await.until(
                "broker 2 has its replica",
                () -> brokers.leaders.getOrDefault(2, Map.of()).containsKey(T0));
    }

    @Test
    void shouldShowTheClusterOnTheActiveControllerOnly() {
        // Given
        controllerOfT();
        Controller next = clusters.get(1).startController(ControllerConfigs.of(1, "3.9-IV0"), brokers);
        Await.until("t is counted", () -> value(0, "GlobalPartitionCount").equals(1));
        assertEquals(List.of(1, 0), List.of(value(0, "ActiveControllerCount"), value(1, "ActiveControllerCount")));
        assertEquals(0, value(1, "GlobalPartitionCount"));

        // When
        clusters.get(0).close();

        // Then
        assertEquals(0, value(0, "ActiveControllerCount"));
        assertEquals(0, value(0, "GlobalPartitionCount"));
        Await.until("elected", next::isActive);
        assertEquals(1, value(1, "ActiveControllerCount"));
        Await.until("broker 1 leads t instead of broker 0", () -> value(1, "PreferredReplicaImbalanceCount")
                .equals(1));
        assertEquals(0, value(1, "OfflinePartitionsCount"));
    }

    @Test
    void shouldNotLetALeaderGoOnThatWasAwayWhileThereWasNoController() {
        // Given
        controllerOfT();
        MetadataStore store = connect();
        clusters.get(0).close();
        join(0);

        // When
        Controller next = clusters.get(1).startController(ControllerConfigs.of(1, "3.9-IV0"), brokers);

        // Then
        Await.until("elected", next::isActive);
        Await.until("broker 1 leads alone", () -> text(store, "/brokers/topics/t/partitions/0/state")
                .contains("\"leader\":1,\"version\":1,\"leader_epoch\":1,\"isr\":[1]"));
    }

    @Test
    void shouldTellARestartFromASecondRegistrationOfTheSameProcess() {
        // Given: without a controller, the leader restarts, and its follower loses only its registration
        controllerOfT();
        MetadataStore store = connect();
        clusters.get(0).close();
        long epoch = clusters.get(1).brokerEpoch();
        write(store, Write.delete("/brokers/ids/1", MetadataStore.ANY_VERSION));
        Await.until("broker 1 is back", () -> clusters.get(1).brokerEpoch() > epoch);
        joinUnclean(0);

        // When
        clusters.get(2).startController(ControllerConfigs.of(2, "3.9-IV0"), brokers);

        // Then
        Await.until("broker 1 leads alone", () -> text(store, "/brokers/topics/t/partitions/0/state")
                .contains("\"leader\":1,\"version\":1,\"leader_epoch\":1,\"isr\":[1]"));
    }

    private Controller startController(int id) {
        return clusters.get(id).startController(ControllerConfigs.of(id, "3.9-IV0"), brokers);
    }

    private static void awaitState(MetadataStore store, int leader, String isr) {
        Await.until("t-0 has leader " + leader + " and " + isr, () -> text(store, STATE)
                .matches(".*\"leader\":" + leader + ",.*\"isr\":" + Pattern.quote(isr) + ".*"));
    }

    /** Broker 1 leaves, and then the leader 0, which was the controller. Nobody takes over yet. */
    private MetadataStore withEligibleReplica() {
        minIsr = 2;
        controllerOfT();
        MetadataStore store = connect();
        clusters.get(1).close();
        awaitState(store, 0, "[0]");
        clusters.get(0).close();
        return store;
    }

    @Test
    void shouldElectAReplicaThatAnEarlierControllerHasMadeEligible() {
        // Given
        MetadataStore store = withEligibleReplica();
        assertEquals(
                Await.value(store.get(STATE)).stat().mzxid(),
                Await.value(store.get(ELIGIBLE)).stat().mzxid());
        joinUnclean(0).close();
        join(0);
        join(1);

        // When
        Controller next = startController(2);

        // Then
        awaitState(store, 1, "[1]");
        Await.until("the mark is deleted", () -> Await.value(store.children(UncleanStartZNode.PARENT))
                .isEmpty());
        assertEquals(
                List.of(0),
                EligibleReplicasZNode.decode(
                                T0, Await.value(store.get(ELIGIBLE)).data())
                        .unverified());
        LeaderAndIsr now = TopicPartitionZNode.decode(
                        T0, Await.value(store.get(STATE)).data(), 0)
                .leaderAndIsr();
        int version = Await.value(store.get(STATE)).stat().version();
        assertEquals("NONE NONE", alter(next, 1, now.leaderEpoch(), version, List.of(1, 0)));
        assertFalse(exists(store, ELIGIBLE));
    }

    @Test
    void shouldDropEligibleReplicasIfAnotherControllerHasWrittenTheStateSince() {
        // Given
        MetadataStore store = withEligibleReplica();
        write(store, Write.setData(STATE, Await.value(store.get(STATE)).data(), MetadataStore.ANY_VERSION));
        join(1);

        // When
        startController(2);

        // Then
        Await.until("broker 1 has the full state", () -> Integer.valueOf(-1).equals(brokers.leader(1, "t", 0)));
        assertEquals(
                List.of(),
                EligibleReplicasZNode.decode(
                                T0, Await.value(store.get(ELIGIBLE)).data())
                        .eligible());
    }

    @Test
    void shouldOverwriteOutdatedEligibleReplicasThatHaveAForeignChild() {
        // Given
        MetadataStore store = withEligibleReplica();
        write(store, Write.setData(STATE, Await.value(store.get(STATE)).data(), MetadataStore.ANY_VERSION));
        write(store, Write.create(ELIGIBLE + "/foreign", null));
        join(1);

        // When
        startController(2);

        // Then
        awaitState(store, -1, "[0]");
        assertEquals(
                Await.value(store.get(STATE)).stat().mzxid(),
                Await.value(store.get(ELIGIBLE)).stat().mzxid());
        assertTrue(exists(store, ELIGIBLE + "/foreign"));
    }

    @Test
    void shouldExpandTheIsrThoughTheEligibleReplicasHaveAForeignChild() {
        // Given
        minIsr = 2;
        Controller controller = controllerOfT();
        MetadataStore store = connect();
        clusters.get(1).close();
        awaitState(store, 0, "[0]");
        write(store, Write.create(ELIGIBLE + "/foreign", null));
        join(1);

        // When: the controller leaves broker 1 out until it knows that it is back.
        Await.until("the expansion", () -> {
            var node = Await.value(store.get(STATE));
            var state = TopicPartitionZNode.decode(T0, node.data(), node.stat().version())
                    .leaderAndIsr();
            alter(controller, 0, state.leaderEpoch(), state.partitionEpoch(), List.of(0, 1));
            return state.isr().size() == 2;
        });

        // Then
        awaitState(store, 0, "[0,1]");
    }

    @Test
    void shouldNotTakeTheMarkOfARestoreForAForeignZnode() {
        // Given
        controllerOfT();
        MetadataStore store = connect();
        write(store, Write.create("/barnabas/unclean_starts/restore", null));

        // When
        join(3);

        // Then
        Await.until("the controller has acted", () -> !exists(store, "/barnabas/unclean_starts/restore"));
    }

    @Test
    void shouldDeleteATopicWhoseZnodesHaveForeignChildren() {
        // Given
        controllerOfT();
        MetadataStore store = connect();
        for (String parent : List.of(STATE, "/brokers/topics/t/partitions", "/brokers/topics/t", "/config/topics/t")) {
            write(store, Write.create(parent + "/foreign", null));
        }

        // When
        write(store, Write.create("/admin/delete_topics/t", null));

        // Then
        Await.until("the deletion", () -> !exists(store, "/admin/delete_topics/t"));
        assertEquals(false, exists(store, "/brokers/topics/t") || exists(store, "/config/topics/t"));
    }

    @Test
    void shouldEndAReassignmentWhoseZnodeHasAForeignChild() {
        // Given
        controllerOfT();
        MetadataStore store = connect();
        byte[] wanted = ReassignPartitionsZNode.encode(Map.of(new TopicPartition("nosuch", 0), List.of(1)));

        // When
        Await.value(store.multi(List.of(
                Write.create(ReassignPartitionsZNode.PATH, wanted),
                Write.create(ReassignPartitionsZNode.PATH + "/foreign", null))));

        // Then
        Await.until("the znode is gone", () -> !exists(store, ReassignPartitionsZNode.PATH));
    }

    @Test
    void shouldRegisterAndElectThoughAMarkHasAForeignChild() {
        // Given
        finding = BrokerProbe.Finding.RESPONDS;
        MetadataStore store = connect();
        joinUnclean(0).close();
        Supplier<List<String>> marks = () -> Await.value(store.children(UncleanStartZNode.PARENT));
        List<String> blocked = marks.get();
        write(store, Write.create(UncleanStartZNode.path(blocked.get(0)) + "/foreign", null));

        // When
        joinUnclean(0).close();
        controllerOfT();

        // Then
        Await.until("the other mark is gone", () -> marks.get().equals(blocked));
    }

    @Test
    void shouldAskTheCandidatesAndElectTheLongestLog() {
        // Given
        MetadataStore store = withEligibleReplica();
        brokers.logEnds.putAll(Map.of(0, new LogEnd(0, 0, 400), 1, new LogEnd(1, 0, 1_000)));
        startController(2);

        // When
        joinUnclean(0);
        joinUnclean(1);

        // Then
        awaitState(store, 1, "[1]");
    }

    @Test
    void shouldElectAfterAPowerCutAlthoughABrokerNeverReturnsAndIsStillRegistered() {
        // Given: t-0 is in sync on 0, 1 and 2, which are all registered, and nothing listens at their addresses
        minIsr = 2;
        MetadataStore store = connect();
        List.of(0, 1, 2, 3).forEach(this::join);
        startController(3);
        NewTopic topic = new NewTopic("t", -1, (short) -1, Map.of(0, List.of(0, 1, 2)), Map.of());
        Await.value(
                clusters.get(3).topicAdmin().createTopics(List.of(topic), false).get("t"));
        Await.until("t is known", () -> brokers.knows(2, "t", 1));
        List.of(3, 0).forEach(id -> clusters.get(id).close());
        brokers.logEnds.putAll(Map.of(0, new LogEnd(0, 0, 400), 1, new LogEnd(1, 0, 1_000)));

        // When
        var config = new ControllerConfig(
                0,
                "PLAINTEXT",
                "3.9-IV0",
                true,
                false,
                new ControllerConfig.LeaderRebalance(true, 300, 10),
                100,
                30_000);
        joinUnclean(0).startController(config, brokers);
        awaitState(store, -1, "[0,1,2]");
        clusters.get(1).close();
        joinUnclean(1);

        // Then
        awaitState(store, 1, "[1]");
    }

    @Test
    void shouldAwaitALeaderThatHasRecordedItsStopAlsoIfItStopsAgainWithoutARole() {
        // Given
        MetadataStore store = withEligibleReplica();
        Await.value(join(0).recordStop(0, Set.of(T0), Set.of(T0)));
        clusters.get(0).close();
        Await.value(join(0).recordStop(0, Set.of(), Set.of()));
        clusters.get(0).close();
        join(1);

        // When
        startController(2);

        // Then
        awaitState(store, -1, "[0]");
        assertTrue(EligibleReplicasZNode.decode(
                        T0, Await.value(store.get(ELIGIBLE)).data())
                .awaitsLeader());
        join(0);
        awaitState(store, 0, "[0]");
        Await.value(clusters.get(0).recordStop(0, Set.of(), Set.of(T0)));
        clusters.get(0).close();
        awaitState(store, 1, "[1]");
    }

    @Test
    void shouldReportTheLogsThatAnUncleanStartHasNotFound() {
        // Given
        MetadataStore store = connect();
        var offline = new BrokerStart.LogDir("/b", false, -1, Set.of(), null);
        var empty = new BrokerStart.LogDir("/a", true, -1, Set.of(), Set.of());

        // When
        joinUnclean(0);
        join(1, new BrokerStart(2, List.of(empty), List.of()));
        join(2, new BrokerStart(2, List.of(empty, offline), List.of()));

        // Then
        assertEquals(List.of(false, true, false), lackT0(store));
    }

    @Test
    void shouldCountTheLogsOfABrokerThatHasTooManyToListUnlessADiskIsEmpty() {
        // Given
        MetadataStore store = connect();
        Set<TopicPartition> logs = new HashSet<>(Set.of(T0));
        for (int i = 0; i < 1_200; i++) {
            logs.add(new TopicPartition("t".repeat(240) + i, 0));
        }
        var large = new BrokerStart.LogDir("/a", true, -1, Set.of(), logs);
        var empty = new BrokerStart.LogDir("/b", true, -1, Set.of(), Set.of());

        // When
        join(0, new BrokerStart(2, List.of(large), List.of()));
        join(1, new BrokerStart(2, List.of(large, empty), List.of()));

        // Then
        assertEquals(List.of(false, true), lackT0(store));
    }

    @Test
    void shouldNotTrustADiskThatWasStoppedBeforeBrokerEpochsBeganAgain() {
        // Given
        MetadataStore store = connect();
        join(0).close();

        // When
        join(0, new BrokerStart(2, List.of(clean("/a", Long.MAX_VALUE), clean("/b", Long.MAX_VALUE)), List.of()));

        // Then
        assertEquals(List.of(false), lackT0(store));
    }

    private static List<Boolean> lackT0(MetadataStore store) {
        return Await.value(store.children(UncleanStartZNode.PARENT)).stream()
                .sorted()
                .map(name -> Await.value(store.get(UncleanStartZNode.path(name))))
                .map(node -> UncleanStartZNode.decode("", 0, 0, node.data()).lacksLog(T0))
                .toList();
    }

    @Test
    void shouldNotWaitForeverForASilentReplicaInAnUncleanElection() {
        // Given
        MetadataStore store = withEligibleReplica();
        brokers.logEnds.put(1, new LogEnd(1, 0, 1_000));
        joinUnclean(0);
        joinUnclean(1);
        Controller next = startController(2);
        Await.until("t-0 has no leader", () -> Integer.valueOf(-1).equals(brokers.leader(2, "t", 0)));

        // When
        var errors = Await.value(next.electLeaders(Set.of(T0), true));

        // Then
        assertNull(errors.get(T0));
        awaitState(store, 1, "[1]");
    }

    @Test
    void shouldDeleteEligibleReplicasWhenTheMinimumIsLowered() {
        // Given
        minIsr = 2;
        controllerOfT();
        MetadataStore store = connect();
        clusters.get(1).close();
        Await.until("broker 1 is eligible", () -> exists(store, ELIGIBLE));

        // When
        Await.value(clusters.get(2)
                .configStore()
                .alter(ConfigEntity.topic("t"), old -> Map.of("min.insync.replicas", "1")));

        // Then
        Await.until("no replica is eligible", () -> !exists(store, ELIGIBLE));
    }

    @Test
    void shouldKeepOneMarkOfAnUncleanStartPerBroker() {
        MetadataStore store = connect();
        Supplier<List<String>> marks = () -> Await.value(store.children(UncleanStartZNode.PARENT)).stream()
                .map(name -> text(store, UncleanStartZNode.path(name)))
                .toList();
        join(0).close();
        assertEquals(List.of(), marks.get());

        join(0, new BrokerStart(2, List.of(clean("/a", -1)), List.of())).close();
        assertEquals(List.of(mark("/b", 1, "\"t\":[0]", "")), marks.get());

        join(0, new BrokerStart(1, List.of(clean("/a", -1), unclean("/c")), List.of()));
        assertEquals(List.of(mark("/c", 2, "", "\"t\":[0]")), marks.get());
    }

    private static String mark(String dir, int lastMinIsr, String intact, String found) {
        return "{\"version\":1,\"log_dirs\":[\"" + dir + "\"],\"last_min_insync_replicas\":" + lastMinIsr
                + ",\"intact\":{" + intact + "},\"found\":{" + found + "},\"all_found\":false}";
    }

    @Test
    void shouldNotTrustADirectoryThatWasShutDownBeforeTheLastRegistration() {
        // Given
        MetadataStore store = connect();
        ClusterCoordination first = join(0, new BrokerStart(1, List.of(clean("/a", -1)), List.of()));
        BrokerStart asItWasLeft = new BrokerStart(1, List.of(clean("/a", first.brokerEpoch())), List.of());
        first.close();
        join(0, asItWasLeft).close();
        assertEquals(List.of(), Await.value(store.children(UncleanStartZNode.PARENT)));

        // When
        join(0, asItWasLeft);

        // Then
        String name = Await.value(store.children(UncleanStartZNode.PARENT)).get(0);
        assertEquals(mark("/a", 1, "", ""), text(store, UncleanStartZNode.path(name)));
    }

    @Test
    void shouldDeleteTheProfileOfABrokerThatHasGoneBackToApacheKafka() {
        // Given
        controllerOfT();
        MetadataStore store = connect();
        byte[] registration = Await.value(store.get("/brokers/ids/1")).data();
        clusters.get(1).close();

        // When
        write(store, Write.createEphemeral("/brokers/ids/1", registration));

        // Then
        Await.until("its profile is gone", () -> !exists(store, "/barnabas/brokers/1"));
    }

    private static void write(MetadataStore store, Write write) {
        Await.value(store.multi(List.of(write)));
    }

    @Test
    void shouldNotLetABrokerLeadThatTakesNoOrders() {
        // Given
        controllerOfT();
        MetadataStore store = connect();
        brokers.overflows.get(1).run();
        Await.until("1 counts as gone", () -> !brokers.reachable.containsKey(1));

        // When
        Await.until("1 is not in sync", () -> text(store, "/brokers/topics/t/partitions/0/state")
                .contains("\"isr\":[0]"));
        brokers.metadata.remove(1);
        finding = BrokerProbe.Finding.RESPONDS;

        // Then
        Await.until("1 is back", () -> brokers.reachable.containsKey(1));
        Await.until("1 is told everything", () -> brokers.knows(1, "t", 1));
    }

    @Test
    void shouldElectLeadersThoughATopicCannotBeRead() {
        // Given
        controllerOfT();
        MetadataStore store = connect();
        Controller next = clusters.get(2).startController(ControllerConfigs.of(2, "3.9-IV0"), brokers);
        write(store, Write.create("/brokers/topics/old", new byte[0]));

        // When
        clusters.get(0).close();

        // Then
        Await.until("elected", next::isActive);
        Await.until("1 leads", () -> Integer.valueOf(1).equals(brokers.leader(2, "t", 0)));
        assertTrue(exists(store, "/brokers/topics/old"));
    }

    @Test
    void shouldNeverTellThatATopicIsGoneWhichCannotBeRead() {
        // Given
        controllerOfT();
        MetadataStore store = connect();
        byte[] good = Await.value(store.get("/brokers/topics/t")).data();
        write(store, Write.setData("/brokers/topics/t", new byte[0], MetadataStore.ANY_VERSION));
        Controller next = clusters.get(2).startController(ControllerConfigs.of(2, "3.9-IV0"), brokers);

        // When
        clusters.get(0).close();
        Await.until("elected", next::isActive);
        Await.value(clusters.get(1)
                .topicAdmin()
                .createTopics(List.of(new NewTopic("n", 1, (short) 1, Map.of(), Map.of())), false)
                .get("n"));

        // Then
        Await.until("others are served", () -> brokers.knows(1, "n", 1) && brokers.knows(2, "n", 1));
        assertTrue(brokers.knows(1, "t", 1) && brokers.knows(2, "t", 1));

        // When
        write(store, Write.setData("/brokers/topics/t", good, MetadataStore.ANY_VERSION));

        // Then
        Await.until("1 leads", () -> Integer.valueOf(1).equals(brokers.leader(2, "t", 0)));
    }

    @Test
    void shouldLeaveAPartitionOfflineWhoseStateCannotBeRead() {
        // Given
        controllerOfT();
        MetadataStore store = connect();
        Await.value(clusters.get(1)
                .topicAdmin()
                .createTopics(List.of(new NewTopic("n", -1, (short) -1, Map.of(0, List.of(0, 1)), Map.of())), false)
                .get("n"));
        Await.until("n is known", () -> brokers.knows(2, "n", 1));
        String state = "/brokers/topics/n/partitions/0/state";
        write(store, Write.setData(state, "nonsense".getBytes(StandardCharsets.UTF_8), MetadataStore.ANY_VERSION));
        Controller next = clusters.get(2).startController(ControllerConfigs.of(2, "3.9-IV0"), brokers);

        // When
        clusters.get(0).close();

        // Then
        Await.until("elected", next::isActive);
        Await.until("1 leads t", () -> Integer.valueOf(1).equals(brokers.leader(2, "t", 0)));
        Await.until("nobody leads n", () -> Integer.valueOf(-1).equals(brokers.leader(2, "n", 0)));
        assertEquals("nonsense", text(store, state));
    }

    @Test
    void shouldGiveATopicItsIdBackAfterAnotherToolHasAddedPartitions() {
        // Given
        controllerOfT();
        MetadataStore store = connect();
        String id = topicId(store);
        String byCmak = "{\"version\":1,\"partitions\":{\"0\":[0,1],\"1\":[1,2]}}";

        // When
        write(
                store,
                Write.setData("/brokers/topics/t", byCmak.getBytes(StandardCharsets.UTF_8), MetadataStore.ANY_VERSION));

        // Then
        Await.until("partition 1 is known", () -> brokers.knows(2, "t", 2));
        assertEquals(id, topicId(store));
    }

    private static String topicId(MetadataStore store) {
        return text(store, "/brokers/topics/t").replaceAll(".*(\"topic_id\":\"[^\"]*\").*", "$1");
    }

    @Test
    void shouldMoveReplicasAndWriteEveryStepAsApacheDoes() {
        // Given
        Controller controller = controllerOfT();
        MetadataStore store = connect();

        // When
        var answer = Await.value(controller.alterPartitionReassignments(reassign(List.of(2, 1))));

        // Then
        assertEquals(
                Errors.NONE.code(),
                answer.responses().get(0).partitions().get(0).errorCode());
        assertEquals(
                "{\"partitions\":{\"0\":[2,1,0]},\"adding_replicas\":{\"0\":[2]},\"removing_replicas\":{\"0\":[0]},"
                        + "\"version\":3}",
                replicas(store));
        assertEquals(
                "{\"controller_epoch\":1,\"leader\":0,\"version\":1,\"leader_epoch\":1,\"isr\":[0,1]}",
                text(store, "/brokers/topics/t/partitions/0/state"));
        assertTrue(list(controller).contains("replicas=[2, 1, 0], addingReplicas=[2], removingReplicas=[0]"));

        // When
        assertEquals("NONE NONE", alter(controller, 0, 1, 1, List.of(0, 1, 2)));

        // Then
        Await.until(
                "moved",
                () -> replicas(store)
                        .equals(
                                "{\"partitions\":{\"0\":[2,1]},\"adding_replicas\":{},\"removing_replicas\":{},\"version\":3}"));
        assertEquals(
                "{\"controller_epoch\":1,\"leader\":2,\"version\":1,\"leader_epoch\":2,\"isr\":[1,2]}",
                text(store, "/brokers/topics/t/partitions/0/state"));
        Await.until(
                "the controller has replayed its write", () -> list(controller).equals("[]"));
        assertEquals(
                "NO_REASSIGNMENT_IN_PROGRESS",
                Errors.forCode(Await.value(controller.alterPartitionReassignments(reassign(null)))
                                .responses()
                                .get(0)
                                .partitions()
                                .get(0)
                                .errorCode())
                        .name());
    }

    @Test
    void shouldFreeTheNameOfADeletedTopic() {
        // Given
        controllerOfT();
        TopicAdmin admin = clusters.get(0).topicAdmin();

        // When
        Await.value(admin.deleteTopics(List.of("t")).get("t"));
        Await.value(admin.awaitDeletion("t", 600_000));

        // Then
        Await.value(admin.createTopics(List.of(new NewTopic("t", 2, (short) 1, Map.of(), Map.of())), false)
                .get("t"));
        Await.until("the new t is known", () -> brokers.knows(2, "t", 2));
    }

    @Test
    void shouldStopWaitingForADeletionThatDoesNotEnd() {
        // Given no controller
        TopicAdmin admin = join(0).topicAdmin();
        Await.value(admin.createTopics(List.of(new NewTopic("t", 1, (short) 1, Map.of(), Map.of())), false)
                .get("t"));
        Await.value(admin.deleteTopics(List.of("t")).get("t"));

        // When
        Await.value(admin.awaitDeletion("t", 1));

        // Then
        assertTrue(exists(connect(), "/brokers/topics/t"));
    }

    @Test
    void shouldRefuseAReassignmentThatIsTooLargeForItsZnode() {
        // Given
        maxTopicBytes = 130;
        Controller controller = controllerOfT();
        MetadataStore store = connect();
        String before = replicas(store);

        // When
        var answer = Await.value(controller.alterPartitionReassignments(reassign(List.of(2, 1))));

        // Then
        assertEquals("too large", answer.responses().get(0).partitions().get(0).errorMessage());
        assertEquals(before, replicas(store));

        // When it is in the old znode
        byte[] json = "{\"version\":1,\"partitions\":[{\"topic\":\"t\",\"partition\":0,\"replicas\":[2,1]}]}"
                .getBytes(StandardCharsets.UTF_8);
        Await.value(store.multi(List.of(Write.create(ReassignPartitionsZNode.PATH, json))));

        // Then
        Await.until("the znode is gone", () -> !exists(store, ReassignPartitionsZNode.PATH));
        assertEquals(before, replicas(store));
    }

    @Test
    void shouldServeReassignmentsOfTheOldZnodeAcrossAFailover() {
        // Given
        Controller old = controllerOfT();
        Controller next = clusters.get(2).startController(ControllerConfigs.of(2, "3.9-IV0"), brokers);
        MetadataStore store = connect();
        byte[] wanted =
                ReassignPartitionsZNode.encode(Map.of(T0, List.of(1, 2), new TopicPartition("nosuch", 0), List.of(1)));

        // When
        Await.value(store.multi(List.of(Write.create(ReassignPartitionsZNode.PATH, wanted))));

        // Then
        Await.until("what cannot be done is taken out", () -> text(store, ReassignPartitionsZNode.PATH)
                .equals("{\"version\":1,\"partitions\":[{\"topic\":\"t\",\"partition\":0,\"replicas\":[1,2]}]}"));
        Await.until("begun", () -> replicas(store).contains("\"0\":[1,2,0]"));

        // When
        clusters.get(0).close();
        Await.until("elected", next::isActive);
        Await.until("1 leads", () -> Integer.valueOf(1).equals(brokers.leader(2, "t", 0)));
        Await.until("taken up", () -> alter(next, 1, 3, 3, List.of(1, 2)).equals("NONE NONE"));

        // Then
        Await.until("the znode is gone", () -> !exists(store, ReassignPartitionsZNode.PATH));
        assertTrue(replicas(store).contains("\"0\":[1,2]}"), replicas(store));
        assertEquals(false, old.isActive());
    }

    @Test
    void shouldHoldTheElectionsOfTheOldZnode() {
        // Given
        Controller controller = controllerOfT();
        MetadataStore store = connect();
        Await.value(controller.alterPartitionReassignments(reassign(List.of(1, 0))));
        Await.until("reordered", () -> replicas(store).contains("\"0\":[1,0]"));

        // When
        Await.value(store.multi(List.of(
                Write.create(PreferredReplicaElectionZNode.PATH, PreferredReplicaElectionZNode.encode(Set.of(T0))))));

        // Then
        Await.until("1 leads", () -> Integer.valueOf(1).equals(brokers.leader(0, "t", 0)));
        Await.until("the znode is gone", () -> !exists(store, PreferredReplicaElectionZNode.PATH));

        // When
        Await.value(store.multi(List.of(
                Write.create(PreferredReplicaElectionZNode.PATH, "nonsense".getBytes(StandardCharsets.UTF_8)))));

        // Then
        Await.until("nonsense is gone, too", () -> !exists(store, PreferredReplicaElectionZNode.PATH));
    }

    @Test
    void shouldFindOutWhatAFailedDirectoryHasTaken() {
        // Given
        controllerOfT();
        MetadataStore store = connect();
        brokers.failed.add(new PartitionAndReplica(T0, 0));

        // When
        Await.value(store.multi(List.of(Write.createSequential(
                LogDirEventNotificationZNode.createPath(), LogDirEventNotificationZNode.encode(0)))));

        // Then
        Await.until("1 leads", () -> Integer.valueOf(1).equals(brokers.leader(2, "t", 0)));
        Await.until("the notification is gone", () -> Await.value(store.children(LogDirEventNotificationZNode.PARENT))
                .isEmpty());
    }

    @Test
    void shouldElectUncleanlyOnceTheTopicAllowsIt() {
        // Given
        Controller controller = controllerOfT();
        assertEquals("NONE NONE", alter(controller, 0, 0, 0, List.of(0)));
        clusters.get(1).close();
        Await.until("1 is away", () -> !brokers.reachable.containsKey(1));
        brokers.failed.add(new PartitionAndReplica(T0, 0));
        join(1);
        MetadataStore store = connect();
        Await.until("1 is back", () -> brokers.reachable.containsKey(1));
        Await.value(store.multi(List.of(Write.createSequential(
                LogDirEventNotificationZNode.createPath(), LogDirEventNotificationZNode.encode(0)))));
        Await.until("nobody leads", () -> Integer.valueOf(-1).equals(brokers.leader(2, "t", 0)));

        // When
        Await.value(clusters.get(2)
                .configStore()
                .alter(ConfigEntity.topic("t"), configs -> Map.of("unclean.leader.election.enable", "true")));

        // Then
        Await.until("1 leads", () -> Integer.valueOf(1).equals(brokers.leader(2, "t", 0)));
        assertTrue(text(store, "/brokers/topics/t/partitions/0/state").contains("\"leader_recovery_state\":1"));
    }

    @Test
    void shouldHandOutBlocksOfProducerIdsToBrokersThatAreWhoTheySay() {
        // Given
        Controller controller = controllerOfT();
        AllocateProducerIdsRequestData request = new AllocateProducerIdsRequestData()
                .setBrokerId(1)
                .setBrokerEpoch(clusters.get(1).brokerEpoch());

        // When
        var first = Await.value(controller.allocateProducerIds(request));
        var second = Await.value(controller.allocateProducerIds(request));

        // Then
        assertEquals("0 1000", first.producerIdStart() + " " + first.producerIdLen());
        assertEquals(1000, second.producerIdStart());
        assertEquals(
                "{\"version\":1,\"broker\":1,\"block_start\":\"1000\",\"block_end\":\"1999\"}",
                text(connect(), "/latest_producer_id_block"));
        assertEquals(
                Errors.STALE_BROKER_EPOCH.code(),
                Await.value(controller.allocateProducerIds(request.setBrokerEpoch(1)))
                        .errorCode());
        assertEquals(
                Errors.BROKER_ID_NOT_REGISTERED.code(),
                Await.value(controller.allocateProducerIds(request.setBrokerId(9)))
                        .errorCode());
    }

    @Test
    void shouldWriteNothingUnderAnEpochThatIsOver() {
        // Given
        controllerOfT();
        MetadataStore store = connect();
        FencedStore former = new FencedStore(store, -7);
        FencedStore present = new FencedStore(
                store, Await.value(store.get("/controller_epoch")).stat().version());
        String before = text(store, "/brokers/topics/t");
        Write write = Write.setData("/brokers/topics/t", new byte[0], MetadataStore.ANY_VERSION);

        // Then
        assertTrue(FencedStore.isFenced(
                assertThrows(CompletionException.class, () -> Await.value(former.multi(List.of(write))))));
        assertTrue(FencedStore.isFenced(assertThrows(
                CompletionException.class,
                () -> Await.value(former.update("/brokers/topics/t", node -> Optional.of(write))))));
        assertTrue(FencedStore.isFenced(assertThrows(
                CompletionException.class,
                () -> Await.value(former.deleteLeniently(List.of("/brokers/topics/t", "/nosuch"))))));
        assertTrue(FencedStore.isFenced(assertThrows(
                CompletionException.class,
                () -> Await.value(new StoreProducerIdAllocator(store, 1, List.of(former.fence())).allocateBlock()))));
        assertEquals(before, text(store, "/brokers/topics/t"));
        Await.value(present.deleteLeniently(List.of("/nosuch", "/latest_producer_id_block")));
        assertTrue(!exists(store, "/latest_producer_id_block"));
    }
}
