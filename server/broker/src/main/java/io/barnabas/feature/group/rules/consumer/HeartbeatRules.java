package io.barnabas.feature.group.rules.consumer;

import io.barnabas.common.message.ConsumerGroupHeartbeatRequestData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.feature.group.rules.assignor.Assignor;
import io.barnabas.feature.group.rules.common.GroupRequest;
import io.barnabas.feature.group.rules.modern.Members;
import io.barnabas.feature.group.rules.modern.Progress;
import io.barnabas.feature.group.rules.modern.Subscription;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks the fields of ConsumerGroupHeartbeat. A field that is null, or -1, has not changed. */
final class HeartbeatRules {
    static final int JOIN_EPOCH = 0;
    static final int LEAVE_EPOCH = -1;
    /** The member epoch of a static member that stops for a while. It keeps its partitions until its session ends. */
    static final int PAUSE_EPOCH = -2;

    private static final int UNCHANGED = -1;

    private HeartbeatRules() {}

    /**
     * Checks that a heartbeat is well-formed.
     *
     * @throws ApiException INVALID_REQUEST or UNSUPPORTED_ASSIGNOR
     */
    static void throwIfInvalid(ConsumerGroupHeartbeatRequestData request, short version, List<Assignor> assignors) {
        int epoch = request.memberEpoch();
        refuseIf(request.groupId().isBlank(), "The group id is empty.");
        // From version 1 on, clients choose their ids (KIP-1082).
        refuseIf(request.memberId().isBlank() && (version > 0 || epoch != JOIN_EPOCH), "The member id is empty.");
        refuseIf(request.instanceId() != null && request.instanceId().isBlank(), "The instance id is empty.");
        refuseIf(request.rackId() != null && request.rackId().isBlank(), "The rack id is empty.");
        refuseIf(epoch < PAUSE_EPOCH, "The member epoch is below -2.");
        refuseIf(epoch == PAUSE_EPOCH && request.instanceId() == null, "Only a static member can leave with epoch -2.");
        if (epoch == JOIN_EPOCH) {
            refuseIf(request.rebalanceTimeoutMs() == UNCHANGED, "A member must join with a rebalance timeout.");
            refuseIf(
                    request.topicPartitions() == null
                            || !request.topicPartitions().isEmpty(),
                    "A member must join with an empty list of partitions.");
            refuseIf(!hasSubscription(request), "A member must join with topic names or a regular expression.");
        }
        if (request.serverAssignor() != null) {
            List<String> names = assignors.stream().map(Assignor::protocolName).toList();
            if (!names.contains(request.serverAssignor())) {
                throw new ApiException(
                        Errors.UNSUPPORTED_ASSIGNOR,
                        "There is no assignor " + request.serverAssignor() + ". Set group.remote.assignor to one of "
                                + names + ".");
            }
        }
    }

    private static void refuseIf(boolean invalid, String message) {
        if (invalid) {
            throw new ApiException(Errors.INVALID_REQUEST, message);
        }
    }

    private static boolean hasSubscription(ConsumerGroupHeartbeatRequestData request) {
        return request.subscribedTopicNames() != null || request.subscribedTopicRegex() != null;
    }

    /** Whether a heartbeat has all fields. Clients send them when they join and after an error. They then need the assignment, too. */
    static boolean isFull(ConsumerGroupHeartbeatRequestData request) {
        return request.rebalanceTimeoutMs() != UNCHANGED
                && hasSubscription(request)
                && request.topicPartitions() != null;
    }

    /** The subscription after this heartbeat. */
    static Subscription apply(Subscription old, GroupRequest from, ConsumerGroupHeartbeatRequestData request) {
        return new Subscription(
                request.instanceId() == null ? old.instanceId() : request.instanceId(),
                old.client().update(from, request.rackId()),
                request.subscribedTopicNames() == null
                        ? old.topics()
                        : Subscription.sorted(request.subscribedTopicNames()),
                request.subscribedTopicRegex() == null ? old.regex() : request.subscribedTopicRegex(),
                request.rebalanceTimeoutMs() == UNCHANGED ? old.rebalanceTimeoutMs() : request.rebalanceTimeoutMs(),
                request.serverAssignor() == null ? old.assignor() : request.serverAssignor(),
                null);
    }

    /**
     * Checks the member epoch of a heartbeat. The previous epoch passes if the member owns nothing foreign, because the last response may
     * have been lost.
     *
     * @throws ApiException FENCED_MEMBER_EPOCH
     */
    static void throwIfFenced(Progress progress, int epoch, @Nullable Set<PartitionId> owned) {
        boolean missedResponse = epoch < progress.epoch()
                && epoch == progress.previousEpoch()
                && owned != null
                && progress.assigned().keySet().containsAll(owned);
        if (epoch != progress.epoch() && !missedResponse) {
            throw Members.fenced(progress.epoch(), epoch);
        }
    }
}
