package io.barnabas.feature.tier;

import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_MANAGER_COPIER_THREAD_POOL_SIZE;
import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_MANAGER_COPY_MAX_BYTES_PER_SECOND;
import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_MANAGER_COPY_QUOTA_WINDOW_NUM;
import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_MANAGER_COPY_QUOTA_WINDOW_SIZE_SECONDS;
import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_METADATA_CUSTOM_METADATA_MAX_BYTES;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.tier.rules.TierView;
import io.barnabas.feature.tier.store.AsyncSemaphore;
import io.barnabas.feature.tier.store.StoreCalls;
import io.barnabas.server.quota.TokenBucket;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.LogTier;
import io.barnabas.storage.log.LogTier.SegmentCopy;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the rolled segments of leaders to the store. A partition copies one segment at a time, and then queues behind the others. It
 * belongs to the loop.
 */
final class SegmentCopier {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentCopier.class);

    /** A wait looks this often whether the quota has changed, or the store is back. */
    private static final long POLL_MS = 500;

    private static final long CHECK_TIMEOUT_MS = 600_000;

    private final TierContext context;
    private final RemoteDeleter deleter;
    private final AsyncSemaphore copies;
    private final AsyncSemaphore quotaTurns;
    private final AsyncSemaphore retryTurns;
    private final TokenBucket quota;

    /** A thread for each directory, so that a hanging disk stops only its own copies. */
    private final Map<LogDir, Executor> checks = new HashMap<>();

    /** The failed uploads of all partitions since the last one that succeeded. */
    private int uploadFailures;

    private long nextRetryMs;

    SegmentCopier(TierContext context, RemoteDeleter deleter) {
        this.context = context;
        this.deleter = deleter;
        this.copies = context.turns(REMOTE_LOG_MANAGER_COPIER_THREAD_POOL_SIZE);
        this.quotaTurns = new AsyncSemaphore(context.loop(), 1);
        this.retryTurns = new AsyncSemaphore(context.loop(), 1);
        this.quota = new TokenBucket((double) context.setting(REMOTE_LOG_MANAGER_COPY_QUOTA_WINDOW_NUM)
                * context.setting(REMOTE_LOG_MANAGER_COPY_QUOTA_WINDOW_SIZE_SECONDS));
        this.nextRetryMs = context.loop().nowMs();
    }

    /** Starts to copy the backlog of a replica, unless that runs already. */
    void check(TieredReplica replica) {
        assert context.loop().inLoop();
        if (replica.leads() && !replica.copying.isRunning && hasBacklog(replica)) {
            replica.copying.isRunning = true;
            new Backlog(replica).next();
        }
    }

    private static boolean hasBacklog(TieredReplica replica) {
        LogTier tier = replica.log().tier();
        return replica.isCurrent()
                && tier.segmentsFrom(Math.max(tier.copiedEnd(), replica.log().localStartOffset())) > 0;
    }

    /**
     * Waits until a failed upload may be retried. Each attempt stays in the metadata topic for ever. So while no upload succeeds, all
     * partitions share one backoff.
     */
    private CompletableFuture<Void> awaitRetry() {
        return retryTurns.run(() -> await(() ->
                        uploadFailures == 0 ? 0 : nextRetryMs - context.loop().nowMs())
                .thenRun(() -> nextRetryMs = context.loop().nowMs() + context.backoffMs(Math.max(1, uploadFailures))));
    }

    /** Waits until the quota has no debt, and takes the bytes. A segment may be larger than the quota of all windows. */
    private CompletableFuture<Void> awaitQuota(long bytes) {
        LongSupplier remainingMs = () -> {
            long perSecond = context.setting(REMOTE_LOG_MANAGER_COPY_MAX_BYTES_PER_SECOND);
            return (long) Math.ceil(
                    -quota.available((double) perSecond, context.loop().nowMs()) * 1000 / perSecond);
        };
        return quotaTurns.run(() -> await(remainingMs).thenRun(() -> quota.take((double) bytes)));
    }

    private CompletableFuture<Void> await(LongSupplier remainingMs) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        poll(remainingMs, over);
        return over;
    }

    private void poll(LongSupplier remainingMs, CompletableFuture<Void> over) {
        long delayMs = remainingMs.getAsLong();
        if (delayMs <= 0) {
            over.complete(null);
        } else {
            context.loop().schedule(() -> poll(remainingMs, over), Math.min(delayMs, POLL_MS));
        }
    }

    /** The copying of one leader until nothing is left. Its steps return whether they have copied a segment. */
    private final class Backlog {
        private final TieredReplica replica;
        private final LogTier tier;
        private final String topic;

        /** Whether the metadata has the copies of earlier leaders, and the result of the last attempt. */
        private boolean isCaughtUp;

        private boolean isUploading;

        /** Whether another attempt would only fail in the same way. The replica's next role tries again. */
        private boolean isStopped;

        Backlog(TieredReplica replica) {
            this.replica = replica;
            this.tier = replica.log().tier();
            this.topic = replica.topicPartition().topic();
        }

        void next() {
            CompletableFuture<Void> allowed = isUploading ? awaitRetry() : completedFuture(null);
            isUploading = false;
            context.finish(
                    allowed.thenCompose(nothing -> hasBacklog(replica) ? attempt() : completedFuture(false)),
                    this::onResult);
        }

        private CompletableFuture<Boolean> attempt() {
            CompletableFuture<?> caughtUp = isCaughtUp ? completedFuture(null) : replica.catchUp();
            return caughtUp.thenCompose(view -> copies.run(this::prepare));
        }

        private void onResult(Boolean hasCopied, @Nullable String failure) {
            isCaughtUp = failure == null;
            replica.copying.onResult(failure);
            if (failure != null) {
                context.metrics().onCopyError(topic);
                uploadFailures += isUploading ? 1 : 0;
                if (!isStopped && replica.isCurrent()) {
                    context.loop().schedule(this::next, context.backoffMs(Math.max(1, replica.copying.failures())));
                    return;
                }
            } else if (hasCopied) {
                next();
                return;
            }
            replica.copying.isRunning = isStopped;
            replica.survey();
        }

        private CompletableFuture<Boolean> prepare() {
            TierView view = replica.view();
            // A follower takes its epochs from a copy, so they must be restored first.
            if (view == null || view.lacksEpochs() || !hasBacklog(replica)) {
                return completedFuture(false);
            }
            long from = replica.updateCopiedEnd(view);
            Executor disk = checks.computeIfAbsent(
                    replica.log().logDir(),
                    dir -> context.broker().executors().slowWork().apply("tier-check"));
            return context.loop()
                    .adopt(
                            CompletableFuture.supplyAsync(() -> tier.prepareCopy(from), disk),
                            CHECK_TIMEOUT_MS,
                            "The disk")
                    .thenCompose(copy -> copy == null
                            ? completedFuture(false)
                            : awaitQuota(copy.sizeBytes()).thenCompose(nothing -> begin(copy)));
        }

        private boolean mayContinue(SegmentCopy copy) {
            return replica.isCurrent() && tier.isCopying() && tier.isIntact(copy);
        }

        private CompletableFuture<Boolean> begin(SegmentCopy copy) {
            if (!mayContinue(copy)) {
                return completedFuture(false);
            }
            var segment = new RemoteSegment(
                    replica.topicId(),
                    replica.topicPartition(),
                    context.broker().uuids().get(),
                    copy.startOffset(),
                    copy.endOffset(),
                    copy.maxTimestampMs(),
                    context.broker().brokerId(),
                    context.broker().time().milliseconds(),
                    copy.epochs(),
                    copy.sizeBytes(),
                    null,
                    State.COPY_STARTED,
                    copy.files().transactionIndex() == null);
            isUploading = true;
            context.metrics().onCopy(topic);
            return context.write(segment, State.COPY_STARTED)
                    .thenCompose(nothing -> mayContinue(copy)
                            ? upload(segment, copy).thenCompose(stored -> finish(stored, copy))
                            : completedFuture(false));
        }

        /** Returns the segment with its custom metadata. */
        private CompletableFuture<RemoteSegment> upload(RemoteSegment segment, SegmentCopy copy) {
            CompletableFuture<RemoteSegment> ended = new CompletableFuture<>();
            StoreCalls.Call<RemoteSegment> call = store -> {
                RemoteSegment stored = segment;
                try {
                    ByteBuffer custom = store.copy(segment, copy.files());
                    stored = segment.with(segment.state(), custom, segment.brokerId(), segment.eventTimestampMs());
                    return stored;
                } finally {
                    ended.complete(stored);
                }
            };
            return context.onLoop(context.store().submit(StoreCalls.Kind.COPY, copy.sizeBytes(), call))
                    .whenComplete((stored, thrown) -> {
                        if (thrown != null) {
                            // After a time-out the call still runs, and may store the objects much later.
                            context.finish(ended, (late, none) -> deleter.discard(late));
                        }
                    });
        }

        private CompletableFuture<Boolean> finish(RemoteSegment stored, SegmentCopy copy) {
            ByteBuffer custom = stored.customMetadata();
            int limit = context.setting(REMOTE_LOG_METADATA_CUSTOM_METADATA_MAX_BYTES);
            if (custom != null && custom.remaining() > limit) {
                deleter.discard(stored);
                isStopped = true;
                throw new IllegalStateException("The store has returned " + custom.remaining()
                        + " bytes of custom metadata, but " + REMOTE_LOG_METADATA_CUSTOM_METADATA_MAX_BYTES.name()
                        + " is " + limit + ". Copying has stopped. Raise that setting, and restart the broker");
            }
            if (!mayContinue(copy)) {
                deleter.discard(stored);
                return completedFuture(false);
            }
            return context.write(stored, State.COPY_FINISHED)
                    .whenComplete((nothing, thrown) -> {
                        // Its deletion has begun. After any other failure the record may still be committed.
                        if (thrown != null
                                && Futures.cause(thrown) instanceof ApiException refusal
                                && refusal.error() == Errors.INVALID_REQUEST) {
                            deleter.discard(stored);
                        }
                    })
                    .thenApply(nothing -> onFinished(stored));
        }

        private boolean onFinished(RemoteSegment segment) {
            TierView view = replica.view();
            // Otherwise the same segment would be copied again and again.
            if (view == null || replica.updateCopiedEnd(view) <= segment.endOffset()) {
                throw new IllegalStateException("The metadata does not show " + segment + " as a part of the log");
            }
            isUploading = false;
            uploadFailures = 0;
            context.metrics().onCopied(topic, segment.sizeBytes());
            LOG.info("Copied {}, {} bytes", segment, segment.sizeBytes());
            return true;
        }
    }
}
