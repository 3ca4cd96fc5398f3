package io.barnabas.controller;

import static io.barnabas.controller.Transcript.brokers;
import static io.barnabas.controller.Transcript.topic;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.controller.ControllerEvent.BrokerChange;
import io.barnabas.controller.ControllerEvent.IsrChangeNotification;
import io.barnabas.controller.ControllerEvent.PartitionModifications;
import io.barnabas.controller.ControllerEvent.PartitionsReread;
import io.barnabas.controller.ControllerEvent.Startup;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.metadata.TopicAssignment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests how the controller takes over the brokers, topics and states that it reads from the store. Brokers 1 and 2 are
 * alive. Partition t-0 is on both, and broker 2 leads it.
 */
class StoreChangesTest {
    private static final TopicPartition T0 = new TopicPartition("t", 0);
    private static final TopicPartition T1 = new TopicPartition("t", 1);
    private static final LeaderAndIsr STATE = new LeaderAndIsr(2, List.of(2, 1));
    private static final TopicAssignment T = topic("t", List.of(1, 2));

    private final Transcript transcript = new Transcript();

    private void begin(TopicAssignment topic) {
        transcript.on(new Startup(Transcript.state(brokers(1, 2), List.of(topic), Map.of(T0, STATE))));
    }

    private static PartitionRegistration stored(LeaderAndIsr state) {
        return new PartitionRegistration(state, 6);
    }

    @Test
    void shouldSendNothingIfNothingHasChanged() {
        begin(T);

        assertEquals("", transcript.on(new BrokerChange(brokers(1, 2))));
        assertEquals("", transcript.on(new PartitionsReread(Map.of(T0, stored(STATE)))));
    }

    @Test
    void shouldSendTheStatesOfAWriteThatSeemedToFail() {
        // Given: the controller knows partition t-1, but not its first state
        begin(T);
        transcript.controller().replay(new ControllerRecord.TopicObserved(topic("t", List.of(1, 2), List.of(2))));
        LeaderAndIsr changed = STATE.newLeaderAndIsr(1, List.of(1)).withPartitionEpoch(1);
        LeaderAndIsr created = new LeaderAndIsr(2, List.of(2));

        // When
        String text = transcript.on(new PartitionsReread(Map.of(T0, stored(changed), T1, stored(created))));

        // Then
        assertEquals(
                List.of(
                        "to 1: LeaderAndIsr v7 t-0 leader=1 epoch=1 isr=[1]",
                        "to 2: LeaderAndIsr v7 t-0 leader=1 epoch=1 isr=[1], t-1 leader=2 epoch=0 isr=[2] new"),
                text.lines().filter(line -> !line.contains("UpdateMetadata")).toList());
    }

    @Test
    void shouldSendTheIsrOfANotificationEvenIfItKnowsThatState() {
        begin(T);

        assertEquals(
                """
                handled ISR_CHANGE [change]
                to 1: UpdateMetadata v8 brokers=[1, 2] t-0 leader=2
                to 2: UpdateMetadata v8 brokers=[1, 2] t-0 leader=2
                """,
                transcript.on(new IsrChangeNotification(Set.of("change"), Map.of(T0, stored(STATE)))));
    }

    @Test
    void shouldIgnoreNewPartitionsOfAnUnknownTopic() {
        begin(T);

        assertEquals("", transcript.on(new PartitionModifications(topic("gone", List.of(1)))));
    }

    @Test
    void shouldForgetTheLeadersOfATopicThatWasCreatedAgainWithAnotherId() {
        begin(T);
        Uuid id = new Uuid(9, 9);

        transcript.on(new PartitionModifications(topic("t", List.of(1)).withTopicId(id)));

        assertEquals(new LeaderAndIsr(1, List.of(1)), transcript.leaderAndIsr(T0));
        assertEquals(Optional.of("t"), transcript.controller().context().topicName(id));
    }

    @Test
    void shouldKeepTheLeadersOfATopicThatGetsItsFirstId() {
        begin(new TopicAssignment("t", Optional.empty(), T.partitions()));

        transcript.on(new PartitionModifications(T));

        assertEquals(STATE, transcript.leaderAndIsr(T0));
    }
}
