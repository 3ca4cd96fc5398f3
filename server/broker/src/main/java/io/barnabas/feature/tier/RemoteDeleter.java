package io.barnabas.feature.tier;

import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_MANAGER_EXPIRATION_THREAD_POOL_SIZE;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.feature.tier.rules.MetadataReplay;
import io.barnabas.feature.tier.store.AsyncSemaphore;
import io.barnabas.feature.tier.store.StoreCalls;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes remote segments. It belongs to the loop. */
final class RemoteDeleter {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteDeleter.class);
    private static final int MAX_DISCARDS = 10_000;
    private static final int LOOKUPS_AT_A_TIME = 10;

    private final TierContext context;
    private final AsyncSemaphore deletions;
    private final AsyncSemaphore lookups;
    private final Queue<RemoteSegment> discards = new ArrayDeque<>();

    RemoteDeleter(TierContext context) {
        this.context = context;
        this.deletions = context.turns(REMOTE_LOG_MANAGER_EXPIRATION_THREAD_POOL_SIZE);
        this.lookups = new AsyncSemaphore(context.loop(), LOOKUPS_AT_A_TIME);
    }

    /** Reads a partition from ZooKeeper. A deletion cannot be undone, and the roles and the metadata of a broker can be old. */
    CompletableFuture<Optional<PartitionImage>> lookUp(Uuid topicId, TopicPartition partition) {
        return lookups.run(() -> context.loop()
                        .adopt(context.broker().coordination().storedPartitions(Map.of(partition, topicId))))
                .thenApply(stored -> Optional.ofNullable(stored.get(partition)));
    }

    /** Deletes the segments of one partition in their order, while the condition holds. The first failure ends it. */
    CompletableFuture<Void> delete(List<RemoteSegment> segments, BooleanSupplier condition) {
        return purge(segments, Long.MAX_VALUE, condition);
    }

    /** Like {@link #delete(List, BooleanSupplier)}, but the log keeps its records from this offset on, so they have not expired. */
    CompletableFuture<Void> purge(List<RemoteSegment> segments, long keptOffset, BooleanSupplier condition) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        deleteNext(segments.iterator(), keptOffset, condition, done);
        return done;
    }

    private void deleteNext(
            Iterator<RemoteSegment> rest, long keptOffset, BooleanSupplier condition, CompletableFuture<Void> done) {
        if (!rest.hasNext() || !condition.getAsBoolean()) {
            done.complete(null);
            return;
        }
        var unused = deletions
                .run(() -> condition.getAsBoolean() ? delete(rest.next(), keptOffset) : completedFuture(null))
                .whenComplete((nothing, thrown) -> {
                    if (thrown == null) {
                        deleteNext(rest, keptOffset, condition, done);
                    } else {
                        done.completeExceptionally(thrown);
                    }
                });
    }

    private CompletableFuture<Void> delete(RemoteSegment segment, long keptOffset) {
        int brokerId = segment.endOffset() < keptOffset ? context.broker().brokerId() : MetadataReplay.PURGED;
        CompletableFuture<Void> begun = segment.state() == State.DELETE_STARTED
                ? completedFuture(null)
                : context.write(segment, State.DELETE_STARTED, brokerId);
        return begun.thenCompose(nothing -> deleteObjects(segment))
                .thenCompose(nothing -> context.write(segment, State.DELETE_FINISHED))
                .thenRun(() -> LOG.info("Deleted {}", segment));
    }

    /**
     * Deletes the objects of a copy that this broker will never finish. The expiry deletes it again later, with its metadata. But it lacks
     * the custom metadata, and may have done so already if the copy was very slow.
     */
    void discard(RemoteSegment segment) {
        assert context.loop().inLoop();
        if (discards.size() < MAX_DISCARDS) {
            discards.add(segment);
            if (discards.size() == 1) {
                discardNext(0);
            }
        }
    }

    private void discardNext(int failures) {
        context.finish(deleteObjects(discards.element()), (nothing, failure) -> {
            if (failure != null) {
                discards.add(discards.remove());
                context.loop().schedule(() -> discardNext(failures + 1), context.backoffMs(failures + 1));
                return;
            }
            discards.remove();
            if (!discards.isEmpty()) {
                discardNext(0);
            }
        });
    }

    private CompletableFuture<?> deleteObjects(RemoteSegment segment) {
        String topic = segment.partition().topic();
        context.metrics().onDelete(topic);
        return context.store()
                .submit(StoreCalls.Kind.DELETE, 0, store -> {
                    store.delete(segment);
                    return true;
                })
                .whenCompleteAsync(
                        (done, thrown) -> {
                            if (thrown != null) {
                                context.metrics().onDeleteError(topic);
                            }
                        },
                        context.loop());
    }
}
