package io.barnabas.simulation;

import io.barnabas.common.message.ConsumerGroupHeartbeatRequestData;
import io.barnabas.common.message.OffsetCommitRequestData;
import io.barnabas.common.message.ShareAcknowledgeRequestData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.feature.share.rules.delivery.AcknowledgeType;
import io.barnabas.simulation.broker.Hooks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Violates the rules of Kafka 4's groups on purpose and checks that the simulation detects it. */
@Tag("slow")
class GroupMutationsTest {
    private static void expectWithMembers(String invariant, Hooks hooks) {
        Mutations.expect(invariant, hooks, 3, 4);
    }

    private static Hooks heartbeats(Consumer<ConsumerGroupHeartbeatRequestData> tamper) {
        return Mutations.handler(
                ApiKeys.CONSUMER_GROUP_HEARTBEAT,
                request -> tamper.accept((ConsumerGroupHeartbeatRequestData) request));
    }

    @Test
    void shouldNoticeAPartitionThatIsTakenFromAMemberBeforeItIsGivenUp() {
        expectWithMembers("OneOwnerPerPartition", heartbeats(request -> request.setTopicPartitions(List.of())));
    }

    @Test
    void shouldNoticeACommitWithAnOldEpoch() {
        Map<String, Integer> newest = new HashMap<>();
        expectWithMembers("OnlyOwnersCommit", Mutations.handler(ApiKeys.OFFSET_COMMIT, message -> {
            OffsetCommitRequestData request = (OffsetCommitRequestData) message;
            request.setGenerationIdOrMemberEpoch(
                    newest.merge(request.memberId(), request.generationIdOrMemberEpoch(), Math::max));
        }));
    }

    private static void expectWithShareGroup(String invariant, Hooks hooks) {
        Mutations.expect(invariant, hooks, 4, 4);
    }

    private static Hooks setting(String name, int value) {
        return new Hooks() {
            @Override
            public Map<String, String> settings() {
                return Map.of(name, Integer.toString(value));
            }
        };
    }

    /** Replaces one type of acknowledgement with another. */
    private static Hooks acknowledgements(AcknowledgeType sent, AcknowledgeType applied) {
        return Mutations.handler(ApiKeys.SHARE_ACKNOWLEDGE, request -> ((ShareAcknowledgeRequestData) request)
                .topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .flatMap(partition -> partition.acknowledgementBatches().stream())
                        .filter(batch -> batch.acknowledgeTypes().get(0) == sent.ordinal())
                        .forEach(batch -> batch.setAcknowledgeTypes(List.of((byte) applied.ordinal()))));
    }

    @Test
    void shouldNoticeLocksThatEndTooEarly() {
        expectWithShareGroup("OneLockPerRecord", setting("group.share.record.lock.duration.ms", 1_000));
    }

    @Test
    void shouldNoticeTooManyDeliveries() {
        expectWithShareGroup("DeliveriesAreLimited", setting("group.share.delivery.count.limit", 5));
    }

    @Test
    void shouldNoticeRecordsThatAreGivenUpTooEarly() {
        expectWithShareGroup("NoRecordIsDropped", setting("group.share.delivery.count.limit", 3));
    }

    @Test
    void shouldNoticeAnAcceptThatIsConfirmedAndForgotten() {
        expectWithShareGroup("ConfirmedMeansStored", acknowledgements(AcknowledgeType.ACCEPT, AcknowledgeType.RELEASE));
    }

    @Test
    void shouldNoticeARejectedRecordWithoutADeadLetter() {
        expectWithShareGroup("DeadLettersAreWritten", acknowledgements(AcknowledgeType.REJECT, AcknowledgeType.GAP));
    }

    @Test
    void shouldNoticePartitionsThatNobodyGets() {
        expectWithMembers("Liveness", heartbeats(request -> request.setSubscribedTopicRegex("")));
    }
}
