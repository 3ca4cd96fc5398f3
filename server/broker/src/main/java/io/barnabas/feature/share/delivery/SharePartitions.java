package io.barnabas.feature.share.delivery;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.feature.group.rules.modern.ShareKey;
import io.barnabas.feature.share.rules.delivery.Acknowledgement;
import io.barnabas.server.replica.ReplicaManager;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** The share partitions that this broker has in memory. Thread-safe. Its futures complete on any thread, perhaps under a lock. */
public final class SharePartitions {
    /** The most share partitions, including those that are being loaded. */
    private static final int MAX_PARTITIONS = 100_000;

    private final ReplicaManager replicas;
    private final DeliveryServices services;
    private final Map<ShareKey, CompletableFuture<SharePartition>> partitions = new ConcurrentHashMap<>();

    public SharePartitions(ReplicaManager replicas, DeliveryServices services) {
        this.replicas = replicas;
        this.services = services;
    }

    /**
     * Loads a share partition, or checks that the one in memory is still valid. The offsets may have been reset since it was last
     * written, or the group may have been deleted and created again.
     *
     * @return fails with the {@link ApiException} for the client
     */
    public CompletableFuture<SharePartition> open(ShareKey key) {
        CompletableFuture<SharePartition> known = partitions.get(key);
        return known == null ? load(key) : known.thenCompose(partition -> check(key, partition));
    }

    private CompletableFuture<SharePartition> check(ShareKey key, SharePartition partition) {
        return services.store()
                .summary(key)
                .handle((stored, failure) -> {
                    if (failure != null && StoreErrors.isTemporary(failure)) {
                        throw StoreErrors.forClient(key, failure);
                    }
                    if (failure == null && stored.stateEpoch() == partition.stateEpoch() && partition.isOpen()) {
                        return CompletableFuture.completedFuture(partition);
                    }
                    partition.close();
                    return load(key);
                })
                .thenCompose(Function.identity());
    }

    private CompletableFuture<SharePartition> load(ShareKey key) {
        ShareLog log;
        try {
            log = logOf(key);
        } catch (ApiException e) {
            return CompletableFuture.failedFuture(e);
        }
        if (partitions.size() >= MAX_PARTITIONS) {
            return CompletableFuture.failedFuture(new ApiException(
                    Errors.UNKNOWN_SERVER_ERROR,
                    "This broker serves " + MAX_PARTITIONS + " share partitions already."));
        }
        CompletableFuture<SharePartition> loaded = new CompletableFuture<>();
        CompletableFuture<SharePartition> other = partitions.putIfAbsent(key, loaded);
        if (other != null) {
            return other;
        }
        Runnable remove = () -> partitions.remove(key, loaded);
        new StateLoader(key, log, services)
                .load()
                .thenAccept(state -> {
                    SharePartition partition = new SharePartition(key, log, state, services, remove);
                    partition.start();
                    loaded.complete(partition);
                })
                .exceptionally(failure -> {
                    remove.run();
                    loaded.completeExceptionally(StoreErrors.forClient(key, failure));
                    return null;
                });
        return loaded;
    }

    private ShareLog logOf(ShareKey key) {
        PartitionId id = key.partition();
        return new ShareLog(replicas.watch(id.topicId(), id.index()), key.groupId(), services.groupConfigs());
    }

    /**
     * Applies the acknowledgements of a session for one partition, all or none.
     *
     * @return completes when they are stored. If it fails, the records may be delivered again or not
     * @throws ApiException if none was applied
     */
    public CompletableFuture<Void> acknowledge(ShareKey key, Object owner, List<Acknowledgement> acknowledgements) {
        CompletableFuture<SharePartition> known = partitions.get(key);
        if (known == null || !known.isDone() || known.isCompletedExceptionally()) {
            // Tells the client if another broker leads.
            var unused = logOf(key);
            throw new ApiException(
                    Errors.UNKNOWN_TOPIC_OR_PARTITION, "The group has no locks on records of this partition.");
        }
        return known.join().acknowledge(owner, acknowledgements);
    }

    /** Closes all share partitions. The next leaders deliver the records again that are locked now. */
    public void close() {
        partitions.values().forEach(loaded -> loaded.thenAccept(SharePartition::close));
    }
}
