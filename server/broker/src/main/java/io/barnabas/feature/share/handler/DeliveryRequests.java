package io.barnabas.feature.share.handler;

import io.barnabas.common.Failures;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.group.rules.modern.ShareKey;
import io.barnabas.feature.share.delivery.DeliveryServices;
import io.barnabas.feature.share.delivery.SharePartitions;
import io.barnabas.feature.share.delivery.ShareSession;
import io.barnabas.feature.share.delivery.ShareSessions;
import io.barnabas.feature.share.delivery.ShareSessions.Member;
import io.barnabas.feature.share.handler.PartitionResult.Outcome;
import io.barnabas.feature.share.rules.delivery.Acknowledgement;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.levels.ClusterFeature;
import io.barnabas.server.levels.ClusterFeatures;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.replica.ReplicaManager;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** The steps that ShareFetch and ShareAcknowledge have in common. */
public record DeliveryRequests(
        ClusterFeatures features,
        ReplicaManager replicas,
        MetadataCache metadata,
        ShareSessions sessions,
        SharePartitions partitions,
        DeliveryServices services) {
    private static final int MAX_MEMBER_ID_LENGTH = 36;

    /**
     * Checks the feature, the ids and the permission on the group, and returns the member.
     *
     * @throws ApiException the error of the whole request
     */
    Member admit(RequestContext context, String groupId, String memberId) {
        features.throwIfOff(ClusterFeature.SHARE_GROUPS, context.clientId());
        if (groupId == null) {
            throw new ApiException(Errors.INVALID_REQUEST, "The group id is missing.");
        }
        if (!context.authorize(AclOperation.READ, ResourceType.GROUP, groupId)) {
            throw new ApiException(Errors.GROUP_AUTHORIZATION_FAILED);
        }
        if (memberId == null || memberId.isEmpty() || memberId.length() > MAX_MEMBER_ID_LENGTH) {
            throw new ApiException(
                    Errors.INVALID_REQUEST, "The member id must have 1 to " + MAX_MEMBER_ID_LENGTH + " characters.");
        }
        return new Member(groupId, memberId);
    }

    /** Finds the topics, and sets both errors of the partitions that the client cannot use. */
    void authorize(RequestContext context, Collection<PartitionResult> results) {
        results.forEach(result -> result.topic = replicas.topicName(result.id.topicId()));
        Predicate<String> readable = Permissions.allowed(
                context, AclOperation.READ, ResourceType.TOPIC, List.copyOf(results), result -> result.topic);
        for (PartitionResult result : results) {
            if (result.topic == null || !readable.test(result.topic)) {
                result.fetchError = new Outcome(
                        result.topic == null ? Errors.UNKNOWN_TOPIC_ID : Errors.TOPIC_AUTHORIZATION_FAILED, null);
                result.acknowledgeError = result.acknowledgements.isEmpty() ? Outcome.OK : result.fetchError;
            }
        }
    }

    /**
     * Applies the acknowledgements.
     *
     * @return the writes to wait for. They put their failures into the results
     */
    List<CompletableFuture<?>> acknowledge(
            Member member, ShareSession session, Collection<PartitionResult> results, boolean mayRenew) {
        List<CompletableFuture<?>> writes = new ArrayList<>();
        for (PartitionResult result : results) {
            if (result.acknowledgements.isEmpty() || result.hasFetchError()) {
                continue;
            }
            try {
                List<Acknowledgement> parsed = AcknowledgementBatch.parse(result.acknowledgements, mayRenew);
                writes.add(partitions
                        .acknowledge(new ShareKey(member.groupId(), result.id), session, parsed)
                        .exceptionally(failure -> {
                            result.acknowledgeError = Outcome.of(failure);
                            return null;
                        }));
            } catch (ApiException e) {
                result.acknowledgeError = Outcome.of(e);
            }
        }
        return writes;
    }

    /** Continues a request on its own thread when all futures are complete. If the step throws, the request fails. */
    static void after(List<CompletableFuture<?>> futures, RequestContext context, Runnable step) {
        Runnable guarded = () -> {
            try {
                step.run();
            } catch (RuntimeException | Error e) {
                context.fail(Failures.triage(e));
            }
        };
        if (futures.isEmpty()) {
            guarded.run();
        } else {
            Futures.allSettled(futures).thenRunAsync(guarded, context.executor());
        }
    }

    CurrentLeaders leaders(RequestContext context) {
        return new CurrentLeaders(metadata.image(), context.listenerName());
    }
}
