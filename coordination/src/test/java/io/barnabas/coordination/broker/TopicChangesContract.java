package io.barnabas.coordination.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.Controller;
import io.barnabas.coordination.ControllerConfigs;
import io.barnabas.coordination.TopicAdmin;
import io.barnabas.coordination.TopicAdmin.NewTopic;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.ReassignPartitionsZNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the controller's reads and writes for reassignments and for deletions of topics. */
abstract class TopicChangesContract extends ControllerFixture {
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
}
