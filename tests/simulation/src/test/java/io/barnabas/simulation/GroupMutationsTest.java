package io.barnabas.simulation;

import io.barnabas.common.message.ConsumerGroupHeartbeatRequestData;
import io.barnabas.common.message.OffsetCommitRequestData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.simulation.broker.Hooks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Violates the rules of Kafka 4's groups on purpose and checks that the simulation detects it. */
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

    @Test
    void shouldNoticePartitionsThatNobodyGets() {
        expectWithMembers("Liveness", heartbeats(request -> request.setSubscribedTopicRegex("")));
    }
}
