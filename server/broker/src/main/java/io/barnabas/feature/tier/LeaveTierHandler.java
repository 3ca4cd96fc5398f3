package io.barnabas.feature.tier;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.message.LeaveTierRequestData;
import io.barnabas.common.message.LeaveTierRequestData.LeavingPartition;
import io.barnabas.common.message.LeaveTierResponseData;
import io.barnabas.common.message.LeaveTierResponseData.LeavingReplica;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.PrivateHandler;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.storage.log.UnifiedLog;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Handles LeaveTier, the private API with which {@link ReplicaPoll} reaches this broker's replicas. */
record LeaveTierHandler(TierContext context) {
    /** Long enough for the new setting to reach every broker. Nobody ends a pause, because its sender may have died. */
    static final long PAUSE_MS = 15_000;

    RequestHandler<LeaveTierRequestData> handler() {
        return new PrivateHandler<>(
                ApiKeys.LEAVE_TIER,
                (sender, request) -> {
                    Permissions.requireCluster(sender, AclOperation.CLUSTER_ACTION);
                    return completedFuture(request).thenComposeAsync(this::serve, context.loop());
                },
                (error, message) ->
                        new LeaveTierResponseData().setErrorCode(error.code()).setErrorMessage(message));
    }

    private CompletableFuture<LeaveTierResponseData> serve(LeaveTierRequestData request) {
        assert context.loop().inLoop();
        String topic = context.broker().metadataCache().image().topicName(request.topicId());
        if (topic == null) {
            throw Errors.UNKNOWN_TOPIC_ID.exception("It does not know the topic");
        }
        List<CompletableFuture<LeavingReplica>> replicas = new ArrayList<>();
        for (LeavingPartition wanted : request.partitions()) {
            var partition = new TopicPartition(topic, wanted.partition());
            TieredReplica replica = TieredReplica.of(context, partition);
            if (replica == null) {
                throw Errors.REPLICA_NOT_AVAILABLE.exception("It neither leads nor follows " + partition);
            }
            CompletableFuture<Void> changed = request.pause() ? pause(replica, wanted) : completedFuture(null);
            replicas.add(context.onLoop(changed).thenCompose(nothing -> describe(replica)));
        }
        return Futures.values(replicas).thenApply(all -> {
            if (request.partitions().stream().anyMatch(wanted -> wanted.logStartOffset() >= 0)) {
                context.logs().checkpointLogStartOffsets();
            }
            return new LeaveTierResponseData().setReplicas(all);
        });
    }

    private static CompletableFuture<Void> pause(TieredReplica replica, LeavingPartition wanted) {
        UnifiedLog log = replica.log();
        Runnable task = () -> {
            log.tier().pause(PAUSE_MS);
            if (wanted.logStartOffset() >= 0) {
                log.maybeIncrementLogStartOffset(wanted.logStartOffset());
                log.tier().forgetRemotePast();
                log.notifyReaders();
            }
        };
        return CompletableFuture.runAsync(task, replica.diskThreads());
    }

    private static CompletableFuture<LeavingReplica> describe(TieredReplica replica) {
        CompletableFuture<Long> copiedEnd = replica.leads()
                ? replica.catchUp().thenApply(view -> view.lineage().copiedEnd(view.segments(), view.logStartOffset()))
                : completedFuture(-1L);
        UnifiedLog log = replica.log();
        // The local start first, so that a rising log start does not look like records in the tier.
        return copiedEnd.thenApply(end -> new LeavingReplica()
                .setPartition(replica.topicPartition().partition())
                .setIsEnabled(log.tier().isEnabled())
                .setLocalStartOffset(log.localStartOffset())
                .setLogStartOffset(log.logStartOffset())
                .setHighWatermark(log.highWatermark())
                .setCopiedEndOffset(end));
    }
}
