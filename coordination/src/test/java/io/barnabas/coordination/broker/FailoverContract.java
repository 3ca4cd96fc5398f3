package io.barnabas.coordination.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.message.ControlledShutdownRequestData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.Controller;
import io.barnabas.coordination.FailureDetectionConfig;
import io.barnabas.coordination.TopicAdmin.NewTopic;
import io.barnabas.coordination.memory.NoRegistrationMemory;
import io.barnabas.coordination.store.MetadataStore;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests how leaders and the controller move when a broker leaves or fails. */
abstract class FailoverContract extends ClusterFixture {
    @Test
    void shouldMoveLeadershipWhenABrokerLeavesAndWhenItFails() {
        // Given
        ClusterCoordination first = join(connect(), new NoRegistrationMemory());
        Controller controller = startBroker(first, 0);
        Await.until("elected", controller::isActive);
        MetadataStore secondStore = connect();
        ClusterCoordination second = join(secondStore, new NoRegistrationMemory());
        Controller candidate = startBroker(second, 1);
        Await.until("both are known", () -> brokers.reachable.keySet().equals(Set.of(0, 1)));
        Map<Integer, List<Integer>> both = Map.of(0, List.of(1, 0));
        Map<Integer, List<Integer>> alone = Map.of(0, List.of(1));
        only(first.topicAdmin().createTopics(List.of(new NewTopic("t", -1, (short) -1, both, Map.of())), false));
        only(first.topicAdmin().createTopics(List.of(new NewTopic("u", -1, (short) -1, alone, Map.of())), false));
        Await.until("1 leads u", () -> Integer.valueOf(1).equals(brokers.leader(0, "u", 0)));
        Await.until("1 leads", () -> Integer.valueOf(1).equals(brokers.leader(0, "t", 0)));
        Await.until("the other sees who is in office", () -> candidate.activeControllerId() == 0);

        // When
        var answer = Await.value(controller.controlledShutdown(
                new ControlledShutdownRequestData().setBrokerId(1).setBrokerEpoch(second.brokerEpoch())));

        // Then
        assertEquals(Errors.NONE.code(), answer.errorCode());
        assertEquals(List.of(), answer.remainingPartitions());
        Await.until("0 leads", () -> Integer.valueOf(0).equals(brokers.leader(0, "t", 0)));
        assertEquals(1, brokers.leader(0, "u", 0));

        // When
        second.close();

        // Then
        Await.until("nobody leads what only 1 had", () -> Integer.valueOf(-1).equals(brokers.leader(0, "u", 0)));
        assertEquals(Set.of(0), new HashSet<>(brokers.reachable.keySet()));
        assertFalse(candidate.isActive());
    }

    @Test
    void shouldElectAnotherControllerThatFinishesDeletions() {
        // Given
        ClusterCoordination first = join(connect(), new NoRegistrationMemory());
        Controller old = startBroker(first, 0);
        Await.until("elected", old::isActive);
        MetadataStore store = connect();
        ClusterCoordination second = join(store, new NoRegistrationMemory());
        Controller young = startBroker(second, 1);
        Await.until("both are known", () -> brokers.reachable.keySet().equals(Set.of(0, 1)));
        Map<Integer, List<Integer>> byHand = Map.of(0, List.of(0, 1));
        only(first.topicAdmin().createTopics(List.of(new NewTopic("t", -1, (short) -1, byHand, Map.of())), false));
        Await.until("t is known", () -> brokers.knows(1, "t", 1));

        // When
        first.close();
        only(second.topicAdmin().deleteTopics(List.of("t")));

        // Then
        Await.until("elected", young::isActive);
        assertEquals("2", text(store, "/controller_epoch"));
        Await.until("t is marked still", () -> brokers.knows(1, "t", 0));
        assertTrue(Await.value(store.exists("/admin/delete_topics/t", null)).isPresent());

        // When
        ClusterCoordination back = join(connect(), new NoRegistrationMemory());
        startBroker(back, 0);

        // Then
        Await.until("t is gone", () -> Await.value(store.exists("/brokers/topics/t", null))
                .isEmpty());
    }

    @Test
    void shouldMoveLeadershipAtOnceWhenABrokerIsKilled() {
        // Given
        ClusterCoordination first = join(connect(), new NoRegistrationMemory());
        Controller controller = startBroker(first, 0);
        Await.until("elected", controller::isActive);
        responding.addAll(Set.of("host0:9092", "host1:9093"));
        ClusterCoordination second = join(connect(), new NoRegistrationMemory());
        startBroker(second, 1);
        List.of(first, second)
                .forEach(c -> c.startFailureDetection(new FailureDetectionConfig(true, 3, 10, "PLAINTEXT")));
        Await.until("both are known", () -> brokers.reachable.keySet().equals(Set.of(0, 1)));
        Map<Integer, List<Integer>> byHand = Map.of(0, List.of(1, 0));
        only(first.topicAdmin().createTopics(List.of(new NewTopic("t", -1, (short) -1, byHand, Map.of())), false));
        Await.until("1 leads", () -> Integer.valueOf(1).equals(brokers.leader(0, "t", 0)));

        // A broker that has never answered is not reported.
        Await.until("1 has answered", () -> responded.contains("host1:9093"));

        // When: a leaving broker does not object, so only its session shows that it is alive.
        second.leave();
        responding.remove("host1:9093");
        refusing.add("host1:9093");

        // Then
        Await.until("0 leads", () -> {
            first.suspect(1);
            return Integer.valueOf(0).equals(brokers.leader(0, "t", 0));
        });
    }
}
