package io.barnabas.controller;

import static io.barnabas.controller.Transcript.brokers;
import static io.barnabas.controller.Transcript.image;
import static io.barnabas.controller.Transcript.topic;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.TopicPartition;
import io.barnabas.controller.ControllerEvent.FullStateDue;
import io.barnabas.controller.ControllerEvent.Startup;
import io.barnabas.metadata.EncodedUpdateMetadata;
import io.barnabas.metadata.LeaderAndIsr;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A new controller after the failure of broker 3, and the order in which brokers 1 and 2 learn the state. */
class FailoverTest {
    private final Transcript transcript = new Transcript();

    private String startup(String topic, Set<Integer> running) {
        List<List<Integer>> replicas = List.of(List.of(1, 3), List.of(3, 2, 1), List.of(1, 2));
        Map<TopicPartition, LeaderAndIsr> states = new TreeMap<>();
        for (int i = 0; i < replicas.size(); i++) {
            states.put(
                    new TopicPartition(topic, i),
                    new LeaderAndIsr(replicas.get(i).get(0), replicas.get(i)));
        }
        var image = image(brokers(1, 2), List.of(topic(topic, replicas.toArray(new List<?>[0]))), states);
        return transcript.only(new Startup(Transcript.state(image, running, Transcript.APACHE_BROKERS)));
    }

    private FullStates fullStates() {
        return transcript.controller().context().fullStates();
    }

    @Test
    void shouldSendNewLeadersFirstThenInSyncSetsAndNothingElse() {
        assertEquals(
                """
                connect 1
                connect 2
                to 1: UpdateMetadata v8 brokers=[1, 2]
                to 2: UpdateMetadata v8 brokers=[1, 2]
                change t-1 leader=2 epoch=1 isr=[2, 1] by=7 from v0
                to 1: LeaderAndIsr v7 t-1 leader=2 epoch=1 isr=[2, 1]
                to 1: UpdateMetadata v8 brokers=[1, 2] t-1 leader=2 offline=[3]
                to 2: LeaderAndIsr v7 t-1 leader=2 epoch=1 isr=[2, 1]
                to 2: UpdateMetadata v8 brokers=[1, 2] t-1 leader=2 offline=[3]
                change t-0 leader=1 epoch=1 isr=[1] by=7 from v0
                to 1: LeaderAndIsr v7 t-0 leader=1 epoch=1 isr=[1]
                to 1: UpdateMetadata v8 brokers=[1, 2] t-0 leader=1 offline=[3]
                to 2: UpdateMetadata v8 brokers=[1, 2] t-0 leader=1 offline=[3]
                """,
                startup("t", Set.of(1, 2)));
        assertEquals(Set.of(1, 2), fullStates().waiting());
        assertEquals(Set.of(), fullStates().urgent());
    }

    @Test
    void shouldPreferAReplicaThatOnlyLostItsSessionToALeaderThatHasRestarted() {
        // Given: both have registered since the state was written, and only broker 2 would report an unclean start
        long later = Transcript.STATE_ZXID + 1;
        var image = image(
                List.of(Transcript.broker(1, later), Transcript.broker(2, later + 1)),
                List.of(topic("t", List.of(1, 2))),
                Map.of(new TopicPartition("t", 0), new LeaderAndIsr(1, List.of(1, 2))));

        // When
        String text = transcript.only(
                new Startup(Transcript.state(image, Set.of(), new BrokerStarts(Map.of(2, 1), Set.of(), List.of()))));

        // Then
        assertEquals("connect 1\nconnect 2\nchange t-0 leader=2 epoch=1 isr=[2] by=7 from v0\n", text);
    }

    @Test
    void shouldElectARestartedReplicaIfTheRestOfTheIsrHasFailed() {
        TopicPartition partition = new TopicPartition("t", 0);

        transcript.only(new Startup(Transcript.state(
                List.of(Transcript.broker(1, Transcript.STATE_ZXID + 1)),
                List.of(topic("t", List.of(3, 1))),
                Map.of(partition, new LeaderAndIsr(3, List.of(3, 1))))));

        assertEquals(1, transcript.leaderAndIsr(partition).leader());
    }

    @Test
    void shouldBuildTheFullStateWhenItIsSent() {
        // Given
        startup("t", Set.of(1, 2));
        transcript.only(new FullStateDue(Set.of(1)));
        transcript.only(new ControllerEvent.ControlledShutdown(1, 101));

        // When
        String text = transcript.only(new FullStateDue(Set.of(2)));

        // Then
        assertEquals(
                """
                to 2: UpdateMetadata v8 full brokers=[1, 2] t-0 leader=1 offline=[1, 3], t-1 leader=2 offline=[3, 1], \
                t-2 leader=2 offline=[1]
                to 2: LeaderAndIsr v7 t-1 leader=2 epoch=2 isr=[2], t-2 leader=2 epoch=1 isr=[2]
                """,
                text);
        assertEquals(Set.of(), fullStates().waiting());
    }

    @Test
    void shouldShareTheFullMetadataBetweenWavesButNotKeepItAfterTheLast() {
        // Given
        startup("t", Set.of(1, 2));

        // When
        EncodedUpdateMetadata first = fullMetadataFor(1);
        EncodedUpdateMetadata last = fullMetadataFor(2);

        // Then
        assertSame(first.shared(), last.shared());
        assertEquals(101, first.decode().brokerEpoch());
        assertEquals(102, last.decode().brokerEpoch());
        assertNotSame(last.shared(), fullMetadataFor(2).shared());
    }

    private EncodedUpdateMetadata fullMetadataFor(int broker) {
        KafkaController controller = transcript.controller();
        Decision decision = controller.decide(new FullStateDue(Set.of(broker)));
        decision.records().forEach(controller::replay);
        var send = (ControllerEffect.SendRequest) controller.effects(decision).get(0);
        return (EncodedUpdateMetadata) send.request();
    }

    @Test
    void shouldMakeNoBrokerACoordinatorBeforeItKnowsAllTopics() {
        // When
        String text = startup(InternalTopics.TRANSACTION_STATE, Set.of(1, 2));

        // Then
        assertEquals(
                List.of("to 1: LeaderAndIsr v7 __transaction_state-1 leader=2 epoch=1 isr=[2, 1]"),
                text.lines().filter(line -> line.contains("LeaderAndIsr")).toList());
        assertEquals(Set.of(1, 2), fullStates().urgent());
    }

    @Test
    void shouldSendANewBrokerNothingBeforeTheFullStateAndTellItWhichReplicasAreNew() {
        // Given
        String before = startup("t", Set.of(1))
                + transcript.only(new ControllerEvent.TopicChange(Set.of("t", "n"), List.of(topic("n", List.of(2)))));
        assertEquals(
                List.of(),
                before.lines().filter(line -> line.startsWith("to 2")).toList());
        assertEquals(Set.of(2), fullStates().urgent());

        // When
        List<String> sent = transcript.only(new FullStateDue(Set.of(2))).lines().toList();

        // Then
        assertEquals(
                "to 2: LeaderAndIsr v7 n-0 leader=2 epoch=0 isr=[2] new, t-1 leader=2 epoch=1 isr=[2, 1], "
                        + "t-2 leader=1 epoch=0 isr=[1, 2]",
                sent.get(1));
    }
}
