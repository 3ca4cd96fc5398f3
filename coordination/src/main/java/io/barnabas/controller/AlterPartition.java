package io.barnabas.controller;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.AlterPartitionRequestData;
import io.barnabas.common.message.AlterPartitionResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionRegistration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides AlterPartition requests, which change the ISR (KIP-497, KIP-841, KIP-903). A leader proposes an in-sync set, and the controller
 * accepts or refuses it.
 *
 * <p>Versions 0 and 1 have no error for a replica that may not be in sync, such as one of a dead broker. A leader of Apache Kafka 2.8 that
 * is answered with an unknown error never changes the partition's in-sync set again. Such replicas are left out of its proposal instead.
 */
final class AlterPartition {
    /** First version that names topics by id. */
    private static final short TOPIC_ID_VERSION = 2;
    /** The first version with the broker epochs of the proposed in-sync replicas. */
    static final short BROKER_EPOCH_VERSION = 3;

    private final ControllerContext context;

    AlterPartition(ControllerContext context) {
        this.context = context;
    }

    private record Proposal(
            int brokerId, AlterPartitionRequestData.PartitionData data, List<Integer> isr, short version) {}

    /** Decides the changes. A refused proposal changes nothing. */
    Decision decide(AlterPartitionRequestData request, short version) {
        if (staleBroker(request)) {
            return Decision.NONE;
        }
        List<ControllerRecord> records = new ArrayList<>();
        Set<TopicPartition> changed = new TreeSet<>();
        for (var topic : request.topics()) {
            for (var data : topic.partitions()) {
                name(topic, version)
                        .map(t -> new TopicPartition(t, data.partitionIndex()))
                        .ifPresent(partition -> {
                            Proposal proposal = proposal(request.brokerId(), partition, data, version);
                            if (verdict(partition, proposal) == Errors.NONE && !sameAlready(partition, proposal)) {
                                records.add(
                                        new ControllerRecord.PartitionChanged(partition, next(partition, proposal)));
                                changed.add(partition);
                            }
                        });
            }
        }
        if (changed.isEmpty()) {
            return Decision.NONE;
        }
        Set<TopicPartition> moving = new TreeSet<>(changed);
        moving.retainAll(context.partitionsBeingReassigned());
        List<ControllerEvent> followUps =
                moving.isEmpty() ? List.of() : List.of(new ControllerEvent.ReassignmentsProgressed(moving));
        return new Decision(records, List.of(new AffectedBrokers.MetadataChanged(changed)), followUps);
    }

    /**
     * Builds the response from the verdicts before the replay and the states after it.
     *
     * @param verdicts the result of {@link #verdicts} when the decision was made
     */
    AlterPartitionResponseData respond(
            AlterPartitionRequestData request, short version, Optional<List<Errors>> verdicts) {
        AlterPartitionResponseData response = new AlterPartitionResponseData();
        if (verdicts.isEmpty()) {
            return response.setErrorCode(Errors.STALE_BROKER_EPOCH.code());
        }
        List<Errors> before = verdicts.get();
        int at = 0;
        for (var topic : request.topics()) {
            var answers = new AlterPartitionResponseData.TopicData()
                    .setTopicName(version < TOPIC_ID_VERSION ? topic.topicName() : "")
                    .setTopicId(version < TOPIC_ID_VERSION ? Uuid.ZERO_UUID : topic.topicId());
            for (var data : topic.partitions()) {
                var answer = new AlterPartitionResponseData.PartitionData()
                        .setPartitionIndex(data.partitionIndex())
                        .setErrorCode(before.get(at).code());
                if (before.get(at++) == Errors.NONE) {
                    TopicPartition partition =
                            new TopicPartition(name(topic, version).orElseThrow(), data.partitionIndex());
                    fill(answer, context.registration(partition).orElseThrow().leaderAndIsr());
                }
                answers.partitions().add(answer);
            }
            response.topics().add(answers);
        }
        return response;
    }

    private static void fill(AlterPartitionResponseData.PartitionData response, LeaderAndIsr state) {
        response.setLeaderId(state.leader())
                .setLeaderEpoch(state.leaderEpoch())
                .setIsr(state.isr())
                .setLeaderRecoveryState(state.leaderRecoveryState())
                .setPartitionEpoch(state.partitionEpoch());
    }

    /** One verdict per partition in the request's order. Empty if the broker is not registered with this epoch. */
    Optional<List<Errors>> verdicts(AlterPartitionRequestData request, short version) {
        if (staleBroker(request)) {
            return Optional.empty();
        }
        List<Errors> verdicts = new ArrayList<>();
        for (var topic : request.topics()) {
            Optional<String> name = name(topic, version);
            for (var data : topic.partitions()) {
                Optional<TopicPartition> partition =
                        name.map(topicName -> new TopicPartition(topicName, data.partitionIndex()));
                verdicts.add(partition
                        .map(known -> verdict(known, proposal(request.brokerId(), known, data, version)))
                        .orElse(Errors.UNKNOWN_TOPIC_ID));
            }
        }
        return Optional.of(verdicts);
    }

    private Proposal proposal(
            int brokerId, TopicPartition partition, AlterPartitionRequestData.PartitionData data, short version) {
        List<Integer> isr = isr(data, version);
        if (version < TOPIC_ID_VERSION) {
            isr = isr.stream()
                    .filter(replica -> mayBeInSync(replica, partition, brokerId))
                    .toList();
        }
        return new Proposal(brokerId, data, isr, version);
    }

    private boolean mayBeInSync(int replica, TopicPartition partition, int leader) {
        // The leader itself may be shutting down; it still leads until it is moved.
        return context.replicas(partition).contains(replica)
                && (replica == leader || context.isReplicaOnline(replica, partition));
    }

    private boolean staleBroker(AlterPartitionRequestData request) {
        BrokerRegistration broker = context.liveOrShuttingDownBrokers().get(request.brokerId());
        return broker == null || broker.epoch() != request.brokerEpoch();
    }

    /**
     * Validates a proposal. The first case that applies decides:
     *
     * <ol>
     *   <li>The partition has no state, or its topic is being deleted: UNKNOWN_TOPIC_OR_PARTITION.
     *   <li>Its leader epoch or partition epoch is newer than this controller's: NOT_CONTROLLER.
     *   <li>Its leader epoch is older: FENCED_LEADER_EPOCH.
     *   <li>It {@link #sameAlready equals the current state}: NONE, even with an older partition epoch.
     *   <li>Its partition epoch is older: INVALID_UPDATE_VERSION.
     *   <li>The sender is not the leader, or the ISR lacks the leader: INVALID_REQUEST.
     *   <li>It says RECOVERING with more than one replica, or after the leader has recovered: INVALID_REQUEST.
     *   <li>A member is no replica, is a follower that is not online, or has a wrong broker epoch: INELIGIBLE_REPLICA.
     *   <li>Otherwise NONE.
     * </ol>
     */
    private Errors verdict(TopicPartition partition, Proposal proposal) {
        Optional<PartitionRegistration> registration = context.registration(partition);
        if (registration.isEmpty() || context.isQueuedForDeletion(partition.topic())) {
            return Errors.UNKNOWN_TOPIC_OR_PARTITION;
        }
        LeaderAndIsr now = registration.get().leaderAndIsr();
        AlterPartitionRequestData.PartitionData data = proposal.data();
        if (data.leaderEpoch() > now.leaderEpoch() || data.partitionEpoch() > now.partitionEpoch()) {
            // The broker knows a newer state than this controller, so another controller is active.
            return Errors.NOT_CONTROLLER;
        }
        if (data.leaderEpoch() < now.leaderEpoch()) {
            return Errors.FENCED_LEADER_EPOCH;
        }
        if (sameAlready(partition, proposal)) {
            return Errors.NONE;
        }
        // The proposal was made for a state that has changed since. For example, leader 1 proposed [1, 2, 3], and a
        // copy of that request arrives after it has shrunk the ISR to [1, 2] again and committed records without broker
        // 3. Accepting the copy would let broker 3 be elected without those records.
        if (data.partitionEpoch() < now.partitionEpoch()) {
            return Errors.INVALID_UPDATE_VERSION;
        }
        if (proposal.brokerId() != now.leader()
                || proposal.isr().isEmpty()
                || !proposal.isr().contains(now.leader())) {
            return Errors.INVALID_REQUEST;
        }
        boolean recovering = data.leaderRecoveryState() == LeaderAndIsr.RECOVERING;
        if (recovering && (proposal.isr().size() > 1 || now.leaderRecoveryState() == LeaderAndIsr.RECOVERED)) {
            return Errors.INVALID_REQUEST;
        }
        return eligible(partition, proposal);
    }

    /**
     * Checks that every proposed member may be in the ISR. The broker epochs close a race (KIP-903): broker 3 catches up, the leader
     * proposes it, and broker 3 restarts with an empty disk before the request arrives. It is online again by then, so only its new broker
     * epoch shows that the leader has judged a log which no longer exists. The epoch -1 means that the leader does not know it, and is not
     * checked.
     */
    private Errors eligible(TopicPartition partition, Proposal proposal) {
        if (!proposal.isr().stream().allMatch(replica -> mayBeInSync(replica, partition, proposal.brokerId()))) {
            return Errors.INELIGIBLE_REPLICA;
        }
        if (proposal.version() >= BROKER_EPOCH_VERSION) {
            for (var state : proposal.data().newIsrWithEpochs()) {
                BrokerRegistration broker = context.liveOrShuttingDownBrokers().get(state.brokerId());
                if (state.brokerEpoch() != -1 && broker != null && state.brokerEpoch() != broker.epoch()) {
                    return Errors.INELIGIBLE_REPLICA;
                }
            }
        }
        return Errors.NONE;
    }

    /**
     * Whether the proposal equals the current state, so that it succeeds without a write. That happens in a retry whose first response was
     * lost.
     *
     * <p>A leader that sends version 0 or 1 ignores a response unless it has a higher partition epoch than its request. So if such a
     * request has the current partition epoch, it counts as a change, and the write raises the epoch.
     */
    private boolean sameAlready(TopicPartition partition, Proposal proposal) {
        LeaderAndIsr now = context.registration(partition).orElseThrow().leaderAndIsr();
        boolean news =
                proposal.version() >= TOPIC_ID_VERSION || proposal.data().partitionEpoch() < now.partitionEpoch();
        return news
                && proposal.data().leaderEpoch() == now.leaderEpoch()
                && proposal.brokerId() == now.leader()
                && proposal.isr().equals(now.isr())
                && proposal.data().leaderRecoveryState() == now.leaderRecoveryState();
    }

    private PartitionRegistration next(TopicPartition partition, Proposal proposal) {
        LeaderAndIsr now = context.registration(partition).orElseThrow().leaderAndIsr();
        LeaderAndIsr next = new LeaderAndIsr(
                now.leader(),
                now.leaderEpoch(),
                proposal.isr(),
                proposal.data().leaderRecoveryState(),
                now.partitionEpoch());
        return new PartitionRegistration(next, context.controllerEpoch());
    }

    private static List<Integer> isr(AlterPartitionRequestData.PartitionData data, short version) {
        return version < BROKER_EPOCH_VERSION
                ? data.newIsr()
                : data.newIsrWithEpochs().stream()
                        .map(AlterPartitionRequestData.BrokerState::brokerId)
                        .toList();
    }

    private Optional<String> name(AlterPartitionRequestData.TopicData topic, short version) {
        return version < TOPIC_ID_VERSION ? Optional.of(topic.topicName()) : context.topicName(topic.topicId());
    }
}
