package io.barnabas.server.controlplane;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.AlterPartitionRequestData;
import io.barnabas.common.message.AlterPartitionRequestData.BrokerState;
import io.barnabas.common.message.AlterPartitionRequestData.PartitionData;
import io.barnabas.common.message.AlterPartitionRequestData.TopicData;
import io.barnabas.common.message.AlterPartitionResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.controller.InterBrokerProtocol;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.server.replica.InSyncReplicas.Proposal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Converts ISR proposals to AlterPartition requests of each version, and reads the responses. */
final class AlterPartitionMessages {
    private static final short FIRST_VERSION_WITH_EPOCHS = 3;
    private static final short FIRST_VERSION_BY_TOPIC_ID = 2;

    private AlterPartitionMessages() {}

    /** The controller's response to one proposal. */
    record PartitionResult(Errors error, LeaderAndIsr state) {}

    /** The newest version that this request can have. */
    static short version(AlterPartitionRequestData request, InterBrokerProtocol protocol) {
        return protocol.alterPartitionVersion(
                request.topics().stream().noneMatch(topic -> topic.topicId().equals(Uuid.ZERO_UUID)));
    }

    static AlterPartitionRequestData request(
            int brokerId, long brokerEpoch, Collection<Proposal> proposals, InterBrokerProtocol protocol) {
        boolean idsKnown = proposals.stream().noneMatch(p -> p.topicId().equals(Uuid.ZERO_UUID));
        short version = protocol.alterPartitionVersion(idsKnown);
        Map<String, TopicData> topics = new LinkedHashMap<>();
        for (Proposal proposal : proposals) {
            PartitionData partition = new PartitionData()
                    .setPartitionIndex(proposal.partition().partition())
                    .setLeaderEpoch(proposal.leaderEpoch())
                    .setLeaderRecoveryState(version == 0 ? LeaderAndIsr.RECOVERED : proposal.leaderRecoveryState())
                    .setPartitionEpoch(proposal.partitionEpoch());
            if (version >= FIRST_VERSION_WITH_EPOCHS) {
                partition.setNewIsrWithEpochs(members(proposal, brokerId, brokerEpoch));
            } else {
                partition.setNewIsr(proposal.isr());
            }
            topics.computeIfAbsent(proposal.partition().topic(), name -> topic(name, proposal.topicId(), version))
                    .partitions()
                    .add(partition);
        }
        return new AlterPartitionRequestData()
                .setBrokerId(brokerId)
                .setBrokerEpoch(brokerEpoch)
                .setTopics(new ArrayList<>(topics.values()));
    }

    private static TopicData topic(String name, Uuid id, short version) {
        return version >= FIRST_VERSION_BY_TOPIC_ID
                ? new TopicData().setTopicId(id)
                : new TopicData().setTopicName(name);
    }

    /**
     * Returns the proposed ISR with broker epochs. The proposer's own epoch is the current one, because it may have registered again since
     * the proposal.
     */
    private static List<BrokerState> members(Proposal proposal, int brokerId, long brokerEpoch) {
        List<BrokerState> members = new ArrayList<>(proposal.isr().size());
        for (int i = 0; i < proposal.isr().size(); i++) {
            int member = proposal.isr().get(i);
            members.add(new BrokerState()
                    .setBrokerId(member)
                    .setBrokerEpoch(
                            member == brokerId
                                    ? brokerEpoch
                                    : proposal.brokerEpochs().get(i)));
        }
        return members;
    }

    /** Returns the result of each proposal. The response may lack some. */
    static Map<TopicPartition, PartitionResult> results(
            AlterPartitionResponseData response, Collection<Proposal> proposals) {
        Map<Uuid, String> names = new HashMap<>();
        proposals.forEach(p -> names.put(p.topicId(), p.partition().topic()));
        names.remove(Uuid.ZERO_UUID);
        Map<TopicPartition, PartitionResult> answers = new LinkedHashMap<>();
        for (AlterPartitionResponseData.TopicData topic : response.topics()) {
            String name = names.getOrDefault(topic.topicId(), topic.topicName());
            for (AlterPartitionResponseData.PartitionData partition : topic.partitions()) {
                answers.put(new TopicPartition(name, partition.partitionIndex()), result(partition));
            }
        }
        return answers;
    }

    private static PartitionResult result(AlterPartitionResponseData.PartitionData partition) {
        Errors error = Errors.forCode(partition.errorCode());
        return new PartitionResult(
                error,
                error != Errors.NONE
                        ? null
                        : new LeaderAndIsr(
                                partition.leaderId(),
                                partition.leaderEpoch(),
                                partition.isr(),
                                partition.leaderRecoveryState(),
                                partition.partitionEpoch()));
    }
}
