package io.barnabas.coordination.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.TopicPartition;
import io.barnabas.coordination.BrokerProbe;
import io.barnabas.coordination.Controller;
import io.barnabas.coordination.ControllerConfigs;
import io.barnabas.coordination.TopicAdmin.NewTopic;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.ReassignPartitionsZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.znode.UncleanStartZNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Tests the controller with znodes that another tool has added, changed or damaged. */
abstract class ForeignZnodesContract extends ControllerFixture {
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
}
