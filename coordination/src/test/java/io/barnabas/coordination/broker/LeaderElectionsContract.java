package io.barnabas.coordination.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.controller.PartitionAndReplica;
import io.barnabas.coordination.BrokerProbe;
import io.barnabas.coordination.Controller;
import io.barnabas.coordination.TopicAdmin.NewTopic;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.EligibleReplicasZNode;
import io.barnabas.coordination.znode.LogDirEventNotificationZNode;
import io.barnabas.coordination.znode.PreferredReplicaElectionZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.znode.UncleanStartZNode;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.LogEnd;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests the controller's reads and writes for elections and eligible replicas. */
abstract class LeaderElectionsContract extends ControllerFixture {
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
    void shouldCountALateResponseInAnUncleanElection() {
        // Given: the last ISR member, 2, is gone
        MetadataStore store = connect();
        List.of(0, 1, 2, 3).forEach(this::join);
        Controller controller = startController(3);
        NewTopic topic = new NewTopic("t", -1, (short) -1, Map.of(0, List.of(2, 0, 1)), Map.of());
        Await.value(
                clusters.get(3).topicAdmin().createTopics(List.of(topic), false).get("t"));
        Await.until("t is known", () -> brokers.knows(2, "t", 1));
        List.of(0, 1).forEach(id -> clusters.get(id).close());
        awaitState(store, 2, "[2]");
        clusters.get(2).close();
        awaitState(store, -1, "[2]");
        List.of(0, 1).forEach(this::join);
        Await.until("0 and 1 are back", () -> brokers.reachable.keySet().equals(Set.of(0, 1, 3)));
        brokers.logEnds.putAll(Map.of(0, new LogEnd(0, 0, 400), 1, new LogEnd(1, 0, 1_000)));
        brokers.slow.add(1);

        // When
        var errors = Await.value(controller.electLeaders(Set.of(T0), true));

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
    void shouldNoticeAMinimumThatIsLoweredWhileEligibleReplicasAreWritten() {
        // Given
        minIsr = 2;
        eligibleResponse = new CompletableFuture<>();
        controllerOfT();
        MetadataStore store = connect();
        clusters.get(1).close();
        Await.until("broker 1 is eligible", () -> exists(store, ELIGIBLE));

        // When: the controller's own listener is called before this one
        Map<String, String> lowered = Map.of("min.insync.replicas", "1");
        clusters.get(0).configStore().addListener((entity, overrides) -> {
            if (overrides.equals(lowered)) {
                eligibleResponse.complete(null);
            }
        });
        Await.value(clusters.get(2).configStore().alter(ConfigEntity.topic("t"), old -> lowered));

        // Then
        Await.until("no replica is eligible", () -> !exists(store, ELIGIBLE));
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
}
