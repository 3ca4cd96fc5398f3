package io.barnabas.server.replica;

import io.barnabas.common.Failures;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.server.metadata.MetadataCache;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the logs of replicas that have moved away while this broker was down. No controller sends StopReplica for them later.
 * Logs of deleted topics and logs without a topic id stay, because nothing shows that their records exist elsewhere.
 */
public final class StrayLogs {
    private static final Logger LOG = LoggerFactory.getLogger(StrayLogs.class);
    private static final long INTERVAL_MS = 10_000;
    private static final int MAX_PER_CHECK = 1_000;

    private final int brokerId;
    private final PartitionLogs logs;
    private final MetadataCache metadata;
    private final Predicate<TopicPartition> hasRole;
    private final Function<Map<TopicPartition, Uuid>, CompletableFuture<Map<TopicPartition, PartitionImage>>> store;
    private final Executor stateChanges;
    private CompletableFuture<?> lastCheck = CompletableFuture.completedFuture(null);

    /**
     * @param store reads the partitions whose topics have the given ids
     * @param stateChanges the executor of the controller's requests, so that no role arrives during a deletion
     */
    public StrayLogs(
            int brokerId,
            PartitionLogs logs,
            MetadataCache metadata,
            Predicate<TopicPartition> hasRole,
            Function<Map<TopicPartition, Uuid>, CompletableFuture<Map<TopicPartition, PartitionImage>>> store,
            Executor stateChanges) {
        this.brokerId = brokerId;
        this.logs = logs;
        this.metadata = metadata;
        this.hasRole = hasRole;
        this.store = store;
        this.stateChanges = stateChanges;
    }

    /** Call once, when the broker is registered. It checks again and again, because logs load late and sessions end. */
    public void start(ScheduledExecutorService scheduler) {
        scheduler.scheduleWithFixedDelay(
                Failures.guarded(this::check), INTERVAL_MS, INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    /** Reads from the store only if the metadata shows a stray log. */
    void check() {
        if (!lastCheck.isDone()) {
            return;
        }
        Map<TopicPartition, Uuid> suspects = new TreeMap<>();
        logs.topicIds().forEach((tp, topicId) -> {
            if (suspects.size() < MAX_PER_CHECK && isStrayInMetadata(tp, topicId)) {
                suspects.put(tp, topicId);
            }
        });
        if (!suspects.isEmpty()) {
            lastCheck = store.apply(suspects)
                    .thenAcceptAsync(stored -> delete(suspects, stored), stateChanges)
                    .exceptionally(thrown -> {
                        LOG.warn(
                                "Could not delete the logs of moved replicas. Trying again soon: {}",
                                thrown.toString());
                        return null;
                    });
        }
    }

    private void delete(Map<TopicPartition, Uuid> suspects, Map<TopicPartition, PartitionImage> stored) {
        Map<TopicPartition, Uuid> present = logs.topicIds();
        suspects.forEach((tp, topicId) -> {
            if (isSafeElsewhere(stored.get(tp))
                    && topicId.equals(present.get(tp))
                    && isStrayInMetadata(tp, topicId)
                    && !hasRole.test(tp)) {
                LOG.info(
                        "Deleting the log of {}: it has moved to brokers {} while this broker was away",
                        tp,
                        stored.get(tp).replicas());
                logs.delete(tp);
            }
        });
    }

    private boolean isStrayInMetadata(TopicPartition tp, Uuid topicId) {
        MetadataImage image = metadata.image();
        return image.topicId(tp.topic()).equals(topicId) && isSafeElsewhere(image.partition(tp));
    }

    /** @param partition null if it does not exist */
    private boolean isSafeElsewhere(PartitionImage partition) {
        return partition != null
                && !partition.replicas().contains(brokerId)
                && !partition.assignment().isBeingReassigned()
                && partition.leader() >= 0
                && partition.isr().containsAll(partition.replicas());
    }
}
