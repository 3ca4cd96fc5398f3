package io.barnabas.feature.share.handler;

import io.barnabas.common.Time;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.message.ShareFetchRequestData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.share.delivery.Delivery;
import io.barnabas.feature.share.delivery.SharePartition;
import io.barnabas.feature.share.delivery.ShareSession;
import io.barnabas.feature.share.delivery.WaitingFetches;
import io.barnabas.feature.share.handler.PartitionResult.Outcome;
import io.barnabas.feature.share.rules.delivery.AcquireRequest;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.replica.reads.FetchOperation;
import io.barnabas.server.replica.waiting.RequestTimer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/**
 * Acquires the records for one ShareFetch, and waits if there are none. It runs on the executor of the request. It responds in the
 * same task in which it acquires, so a waiting fetch holds no records.
 */
final class ShareFetch implements WaitingFetches.Fetch {
    static final byte BATCH_OPTIMIZED = 0;
    static final byte RECORD_LIMIT = 1;

    /** The most partitions that one fetch lets the disk read at a time. */
    private static final int MAX_NOT_READY = 8;

    private final RequestContext context;
    private final ShareFetchRequestData request;
    private final ShareSession session;
    private final List<PartitionResult> results;
    private final Time time;
    private final RequestTimer timer;
    private final int maxBytes;
    private final int minBytes;
    private final long deadlineNs;
    private final AtomicBoolean woken = new AtomicBoolean();
    private Runnable respond;

    /** The timer that ends the wait; null until the wait begins. */
    private Future<?> timeout;

    private boolean ended;

    /** The partitions whose records were not ready in the last attempt. */
    private int notReady;

    /** Whether its own wait is over, and it only waits for records that are not ready. */
    private boolean isOverdue;

    /**
     * Prepares a fetch, whose maximum wait counts from now.
     *
     * @param results the results of the partitions, in the order of their turns
     */
    ShareFetch(
            RequestContext context,
            ShareFetchRequestData request,
            ShareSession session,
            List<PartitionResult> results,
            int fetchMaxBytes,
            Time time,
            RequestTimer timer) {
        this.context = context;
        this.request = request;
        this.session = session;
        this.results = results;
        this.time = time;
        this.timer = timer;
        this.maxBytes = Math.min(context.quota().maxFetchBytes(), Math.min(request.maxBytes(), fetchMaxBytes));
        this.minBytes = Math.min(request.minBytes(), maxBytes);
        this.deadlineNs = time.nanoseconds() + TimeUnit.MILLISECONDS.toNanos(request.maxWaitMs());
    }

    /**
     * Makes this the session's current fetch, and starts it.
     *
     * @param steps must be complete before records are acquired
     * @param responder sends the results
     */
    void begin(List<CompletableFuture<?>> steps, Runnable responder) {
        respond = responder;
        session.beginFetch(this);
        DeliveryRequests.after(steps, context, this::attemptFirst);
    }

    private void attemptFirst() {
        // After an unknown error the client asks again at once, so the wait is its only pause.
        boolean mayWait = results.stream()
                .anyMatch(each -> isReadable(each) || each.fetchError.error() == Errors.UNKNOWN_SERVER_ERROR);
        attempt(remainingMs() <= 0 || !mayWait);
        if (!ended) {
            if (!isOverdue) {
                startTimer();
            }
            results.stream().filter(ShareFetch::isReadable).forEach(result -> result.partition.await(this));
        }
    }

    private long remainingMs() {
        return TimeUnit.NANOSECONDS.toMillis(deadlineNs - time.nanoseconds());
    }

    /**
     * Schedules the end of the wait, or an earlier check whether the member blocks a partition. A member cannot acknowledge while its
     * fetch waits, and clients may fetch again before they have acknowledged. The whole group would then stand still until the
     * maximum wait ends. The delay is the time since the last delivery, so it doubles while the member is still working.
     */
    private void startTimer() {
        long waitMs = remainingMs();
        long checkMs = Math.max(1, TimeUnit.NANOSECONDS.toMillis(time.nanoseconds() - session.lastDeliveryNs()));
        timeout = checkMs < waitMs && anyPartition(partition -> partition.hasLocksOf(session))
                ? timer.schedule(context.executor(), this::endIfBlocking, checkMs)
                : timer.schedule(context.executor(), () -> attemptAgain(true), waitMs);
    }

    private void endIfBlocking() {
        if (anyPartition(partition -> partition.isBlockedBy(session))) {
            attemptAgain(true);
        } else if (!ended) {
            startTimer();
        }
    }

    private boolean anyPartition(Predicate<SharePartition> test) {
        return results.stream().anyMatch(each -> isReadable(each) && test.test(each.partition));
    }

    private static boolean isReadable(PartitionResult result) {
        return result.partition != null && !result.hasFetchError();
    }

    @Override
    public void wake() {
        if (woken.compareAndSet(false, true)) {
            Loop.tryExecute(context.executor(), () -> attemptAgain(false));
        }
    }

    @Override
    public boolean mayDecline() {
        return minBytes > 1;
    }

    private void attemptAgain(boolean isLast) {
        woken.set(false);
        if (timeout != null && !ended) {
            long startNs = time.nanoseconds();
            DeliveryRequests.after(List.of(), context, () -> attempt(isLast));
            context.quota().addTimeNs(time.nanoseconds() - startNs);
        }
    }

    private void attempt(boolean isLast) {
        boolean isComplete = true;
        try {
            if (request.maxRecords() > 0
                    && request.maxBytes() > 0
                    && context.isConnected()
                    && session.mayAcquire(this)) {
                if (isLast || isOverdue || hasMinBytes()) {
                    acquire();
                }
                // Other errors do not end the wait, because the client would only ask again at once.
                isComplete = results.stream().anyMatch(each -> each.hasRecords() || each.isLedElsewhere())
                        || isWaitOver(isLast);
            }
        } finally {
            if (isComplete) {
                end();
            }
        }
        if (isComplete) {
            respond.run();
        }
    }

    /** Whether a fetch without records ends. Like a consumer's, it waits longer for records that are being read from the disk. */
    private boolean isWaitOver(boolean isTimeUp) {
        if (isTimeUp && !isOverdue && notReady > 0) {
            isOverdue = true;
            timeout = timer.schedule(context.executor(), () -> attemptAgain(true), FetchOperation.DISK_WAIT_MS);
            return false;
        }
        return isTimeUp || (isOverdue && notReady == 0);
    }

    private boolean hasMinBytes() {
        long bytes = 0;
        for (int i = 0; mayDecline() && i < results.size(); i++) {
            PartitionResult result = results.get(i);
            try {
                bytes += isReadable(result) ? result.partition.availableBytes(minBytes) : 0;
            } catch (ApiException e) {
                fail(result, e);
            }
        }
        return !mayDecline() || bytes >= minBytes;
    }

    private void acquire() {
        long recordsLeft = request.maxRecords();
        int bytes = 0;
        notReady = 0;
        for (PartitionResult result : results) {
            if (isReadable(result) && recordsLeft > 0 && (bytes == 0 || bytes < maxBytes)) {
                boolean isExact = request.shareAcquireMode() == RECORD_LIMIT;
                AcquireRequest acquire = new AcquireRequest(session, (int) recordsLeft, isExact, request.batchSize());
                try {
                    result.delivery =
                            result.partition.acquire(acquire, maxBytes - bytes, bytes == 0, notReady < MAX_NOT_READY);
                    notReady += result.delivery == Delivery.NOT_READY ? 1 : 0;
                } catch (ApiException e) {
                    fail(result, e);
                }
                recordsLeft -= result.delivery.count();
                bytes += result.delivery.batches().sizeInBytes();
            }
        }
    }

    private void fail(PartitionResult result, ApiException error) {
        result.fetchError = Outcome.of(error);
        result.partition.stopWaiting(this);
    }

    private void end() {
        ended = true;
        long bytes = results.stream()
                .mapToLong(each -> each.delivery.batches().sizeInBytes())
                .sum();
        boolean maySend = session.endFetch(this) && context.quota().admitFetch(bytes);
        for (PartitionResult result : results) {
            if (result.hasRecords() && maySend) {
                result.partition.onSent(result.delivery);
                session.onDelivery(result.id, time.nanoseconds());
            } else if (result.hasRecords()) {
                result.partition.onNotSent(session, result.delivery);
                result.delivery = Delivery.NOTHING;
            }
        }
        if (timeout != null) {
            timeout.cancel(false);
            results.stream().filter(ShareFetch::isReadable).forEach(result -> result.partition.stopWaiting(this));
        }
    }
}
