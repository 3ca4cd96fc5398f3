package io.barnabas.controller;

import static io.barnabas.controller.Transcript.broker;
import static io.barnabas.controller.Transcript.brokers;
import static io.barnabas.controller.Transcript.topic;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.AlterPartitionRequestData;
import io.barnabas.common.message.AlterPartitionResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.controller.ControllerEvent.AlterPartitionReceived;
import io.barnabas.controller.ControllerEvent.BrokerChange;
import io.barnabas.controller.ControllerEvent.Startup;
import io.barnabas.controller.ControllerEvent.TopicDeletion;
import io.barnabas.metadata.LeaderAndIsr;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests the rules for changes of the ISR. Partition t-0 is on brokers 1, 2 and 3, whose broker epochs are 101, 102 and
 * 103. Broker 1 leads, and is alone in the ISR.
 */
class AlterPartitionTest {
    private static final TopicPartition T0 = new TopicPartition("t", 0);
    private static final Uuid TOPIC_ID = topic("t").topicId().orElseThrow();

    private final Transcript transcript = new Transcript();

    private void begin(byte recoveryState) {
        LeaderAndIsr state = new LeaderAndIsr(1, 0, List.of(1), recoveryState, 0);
        transcript.on(new Startup(
                Transcript.state(brokers(1, 2, 3), List.of(topic("t", List.of(1, 2, 3))), Map.of(T0, state))));
    }

    private LeaderAndIsr now() {
        return transcript.leaderAndIsr(T0);
    }

    /** The leader's proposal for the current state, with the fields of all versions. */
    private AlterPartitionRequestData proposal(Integer... isr) {
        var request = Transcript.alterRequest(T0, 1, now().leaderEpoch(), now().partitionEpoch(), List.of(isr));
        request.topics().get(0).setTopicName("t");
        partition(request).setNewIsr(List.of(isr));
        return request;
    }

    private AlterPartitionRequestData proposalOfBroker2WithEpoch(long brokerEpoch) {
        var request = proposal(1, 2);
        partition(request).newIsrWithEpochs().get(0).setBrokerEpoch(101);
        partition(request).newIsrWithEpochs().get(1).setBrokerEpoch(brokerEpoch);
        return request;
    }

    private AlterPartitionRequestData proposalWhileRecovering(Integer... isr) {
        var request = proposal(isr);
        partition(request).setLeaderRecoveryState(LeaderAndIsr.RECOVERING);
        return request;
    }

    private static AlterPartitionRequestData.PartitionData partition(AlterPartitionRequestData request) {
        return request.topics().get(0).partitions().get(0);
    }

    private AlterPartitionResponseData.TopicData answer(AlterPartitionRequestData request, int version) {
        KafkaController controller = transcript.controller();
        var verdicts = controller.alterPartitionVerdicts(request, (short) version);
        transcript.on(new AlterPartitionReceived(request, (short) version));
        return controller
                .alterPartitionResponse(request, (short) version, verdicts)
                .topics()
                .get(0);
    }

    private Errors send(AlterPartitionRequestData request, int version) {
        return Errors.forCode(answer(request, version).partitions().get(0).errorCode());
    }

    /** KIP-903: the replica may have returned with an empty disk while the proposal was on its way. */
    @Test
    void shouldAdmitAReplicaOnlyWithItsCurrentBrokerEpoch() {
        // Given: broker 2 has caught up, and has restarted since
        begin(LeaderAndIsr.RECOVERED);
        transcript.on(new BrokerChange(List.of(broker(1, 101), broker(2, 500), broker(3, 103))));

        // When, then
        assertEquals(Errors.INELIGIBLE_REPLICA, send(proposalOfBroker2WithEpoch(102), 3));
        assertEquals(Errors.INELIGIBLE_REPLICA, send(proposalOfBroker2WithEpoch(501), 3));
        assertEquals(List.of(1), now().isr());
        assertEquals(Errors.NONE, send(proposalOfBroker2WithEpoch(500), 3));
        assertEquals(List.of(1, 2), now().isr());
    }

    @Test
    void shouldIgnoreALeaderWithAnOldBrokerEpoch() {
        begin(LeaderAndIsr.RECOVERED);

        String text = transcript.on(new AlterPartitionReceived(proposal(1, 2).setBrokerEpoch(100), (short) 3));

        assertEquals("", text);
    }

    @Test
    void shouldRefuseAFailedReplicaFromVersion2AndLeaveItOutBefore() {
        begin(LeaderAndIsr.RECOVERED);
        transcript.on(new BrokerChange(brokers(1, 2)));

        assertEquals(Errors.INELIGIBLE_REPLICA, send(proposal(1, 2, 3), 2));
        assertEquals(List.of(1), now().isr());
        assertEquals(Errors.NONE, send(proposal(1, 2, 3), 1));
        assertEquals(List.of(1, 2), now().isr());
    }

    @Test
    void shouldNameTheTopicByIdFromVersion2AndByNameBefore() {
        begin(LeaderAndIsr.RECOVERED);
        var byId = proposal(1, 2);
        byId.topics().get(0).setTopicName("ignored");

        var second = answer(byId, 2);
        var first = answer(proposal(1, 2, 3), 1);

        assertEquals(List.of("", TOPIC_ID), List.of(second.topicName(), second.topicId()));
        assertEquals(List.of(1, 2), second.partitions().get(0).isr());
        assertEquals(List.of("t", Uuid.ZERO_UUID), List.of(first.topicName(), first.topicId()));
    }

    @Test
    void shouldWriteAnUnchangedIsrOnlyForAnOldLeaderAndOnlyOnce() {
        begin(LeaderAndIsr.RECOVERED);
        var unchanged = proposal(1);

        assertEquals(Errors.NONE, send(unchanged, 2));
        assertEquals(0, now().partitionEpoch());
        assertEquals(Errors.NONE, send(unchanged, 1));
        assertEquals(Errors.NONE, send(unchanged, 1), "a retry");
        assertEquals(1, now().partitionEpoch());
    }

    /** KIP-704. */
    @Test
    void shouldAdmitNoFollowerUntilTheLeaderHasRecoveredAndNeverGoBack() {
        begin(LeaderAndIsr.RECOVERING);

        assertEquals(Errors.INVALID_REQUEST, send(proposalWhileRecovering(1, 2), 3));
        assertEquals(Errors.NONE, send(proposalWhileRecovering(1), 1));
        assertEquals(LeaderAndIsr.RECOVERING, now().leaderRecoveryState());
        assertEquals(Errors.NONE, send(proposal(1), 3));
        assertEquals(Errors.INVALID_REQUEST, send(proposalWhileRecovering(1), 3));
        assertEquals(LeaderAndIsr.RECOVERED, now().leaderRecoveryState());
    }

    @Test
    void shouldRefuseATopicThatIsUnknownOrBeingDeleted() {
        begin(LeaderAndIsr.RECOVERED);
        var unknown = proposal(1, 2);
        unknown.topics().get(0).setTopicId(new Uuid(9, 9));

        assertEquals(Errors.UNKNOWN_TOPIC_ID, send(unknown, 3));
        transcript.on(new TopicDeletion(Set.of("t")));
        assertEquals(Errors.UNKNOWN_TOPIC_OR_PARTITION, send(proposal(1, 2), 3));
        assertEquals(List.of(1), now().isr());
    }

    @Test
    void shouldAnswerEachPartitionOfARequestByItself() {
        begin(LeaderAndIsr.RECOVERED);
        var request = proposal(1, 2);
        var unknown = new AlterPartitionRequestData.PartitionData().setPartitionIndex(9);
        request.topics().get(0).setPartitions(List.of(unknown, partition(request)));

        var answers = answer(request, 3).partitions();

        assertEquals(Errors.UNKNOWN_TOPIC_OR_PARTITION.code(), answers.get(0).errorCode());
        assertEquals(Errors.NONE.code(), answers.get(1).errorCode());
        assertEquals(List.of(1, 2), answers.get(1).isr());
    }
}
