package io.barnabas.feature.share.delivery;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.logging.LogText;
import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.feature.group.rules.modern.ShareKey;
import io.barnabas.feature.share.rules.delivery.AcknowledgeType;
import io.barnabas.feature.share.rules.delivery.Acknowledgement;
import io.barnabas.feature.share.rules.delivery.AcquireRequest;
import io.barnabas.feature.share.rules.delivery.Acquisition;
import io.barnabas.feature.share.rules.delivery.DeliveryLimits;
import io.barnabas.feature.share.rules.delivery.InFlightRecords;
import io.barnabas.feature.share.rules.delivery.PendingDeadLetter;
import io.barnabas.feature.share.rules.state.ShareState;
import io.barnabas.feature.share.rules.state.StateBatch;
import io.barnabas.storage.log.FetchDataInfo;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link InFlightRecords} of one group and partition while this broker leads it. Any thread may call it. The store is
 * never called under its monitor, and appends to the log never wait for it.
 *
 * <p>One write to the store is open at a time, and the next one has all changes since. When the state may be outdated, the share
 * partition is closed for good, and the next fetch loads another one.
 */
public final class SharePartition {
    /** The time after which an unused share partition is closed. It may take up to twice as long. */
    static final long IDLE_MS = 60_000;

    static final long RETRY_MS = 500;

    private static final int MAX_DEAD_LETTERS_PER_WRITE = 500;
    private static final Backoff DEAD_LETTER_BACKOFF = new Backoff(RETRY_MS, 10_000);
    private static final Logger LOG = LoggerFactory.getLogger(SharePartition.class);

    private final ShareKey key;
    private final ShareLog log;

    @GuardedBy("this")
    private final InFlightRecords records;

    private final DeliveryServices services;
    private final Runnable closeListener;
    private final WaitingFetches waiting = new WaitingFetches();
    private final Meter expiredLocks = new Meter("records");

    @GuardedBy("this")
    private Runnable removeMetrics;

    /** A copy of {@link InFlightRecords#nextOffset}, for threads that must not wait for the monitor. */
    private volatile long nextOffset = InFlightRecords.NONE;

    /** The error for clients, once this is closed. */
    private volatile ApiException closedWith;

    /** Whether a write is open or scheduled. */
    @GuardedBy("this")
    private boolean writing;

    @GuardedBy("this")
    private CompletableFuture<Void> lastWrite = CompletableFuture.completedFuture(null);

    @GuardedBy("this")
    private CompletableFuture<Void> nextWrite = new CompletableFuture<>();

    /** Whether dead letters are being written, or their next attempt is scheduled. */
    @GuardedBy("this")
    private boolean archiving;

    @GuardedBy("this")
    private int deadLetterFailures;

    @GuardedBy("this")
    private Future<?> alarm = CompletableFuture.completedFuture(null);

    @GuardedBy("this")
    private long alarmMs = InFlightRecords.NONE;

    @GuardedBy("this")
    private long usedMs;

    SharePartition(ShareKey key, ShareLog log, ShareState stored, DeliveryServices services, Runnable closeListener) {
        this.key = key;
        this.log = log;
        this.records = new InFlightRecords(stored);
        this.services = services;
        this.closeListener = closeListener;
    }

    /** Registers the metrics, and starts the alarm and the watch of the log. Call it once, before any other method. */
    synchronized void start() {
        Gauge inFlight = () -> count(InFlightRecords::size);
        Gauge deadLetters = () -> count(InFlightRecords::pendingDeadLetterCount);
        removeMetrics = services.metrics()
                .register(
                        key.groupId(),
                        log.topicPartition(),
                        Map.of(
                                "InFlightMessageCount",
                                inFlight,
                                "ArchivingMessageCount",
                                deadLetters,
                                "AcquisitionLockTimeoutPerSec",
                                expiredLocks));
        log.watch().start(this::onLogChange);
        usedMs = services.nowMs();
        setAlarm(usedMs + IDLE_MS);
        afterChange(limits());
    }

    private synchronized long count(ToLongFunction<InFlightRecords> counter) {
        return counter.applyAsLong(records);
    }

    @SuppressWarnings("GuardedBy") // the epoch is final
    int stateEpoch() {
        return records.stateEpoch();
    }

    boolean isOpen() {
        return closedWith == null && log.isLed();
    }

    private void throwIfClosed() {
        if (!isOpen()) {
            throw closedWith == null ? new ApiException(Errors.NOT_LEADER_OR_FOLLOWER) : closedWith;
        }
    }

    private DeliveryLimits limits() {
        return services.limits(key.groupId());
    }

    /**
     * The bytes of the log from the first available record on, up to a limit.
     *
     * @throws ApiException if the partition cannot be read
     */
    public int availableBytes(int maxBytes) {
        throwIfClosed();
        FetchDataInfo read = log.read(Math.max(nextOffset, log.startOffset()), maxBytes, false, true);
        return read == null ? 0 : read.endsEarly() ? maxBytes : read.records().sizeInBytes();
    }

    /**
     * Locks records. The caller must report them with {@link #onSent} or {@link #onNotSent}.
     *
     * @param minOneBatch whether the first batch may exceed {@code maxBytes}
     * @param mayPrepare whether records that are not ready may be read from the disk
     * @throws ApiException if the partition cannot be read
     */
    public synchronized Delivery acquire(
            AcquireRequest request, int maxBytes, boolean minOneBatch, boolean mayPrepare) {
        throwIfClosed();
        usedMs = services.nowMs();
        DeliveryLimits limits = limits();
        try {
            records.skip(Long.MIN_VALUE, log.startOffset());
            FetchDataInfo read = log.read(records.nextOffset(limits), maxBytes, minOneBatch, mayPrepare);
            if (read != null && read.pending() != null) {
                return Delivery.NOT_READY;
            }
            return read == null ? Delivery.NOTHING : acquire(read, request, limits);
        } finally {
            afterChange(limits);
        }
    }

    @GuardedBy("this")
    private Delivery acquire(FetchDataInfo read, AcquireRequest request, DeliveryLimits limits) {
        Acquisition acquisition = new Acquisition(records, request, limits, usedMs);
        setAlarm(usedMs + limits.lockMs());
        try {
            return new Delivery(ShareLog.offer(read, acquisition), acquisition.acquired());
        } catch (IOException | CorruptRecordException e) {
            unlock(request.owner(), acquisition.acquired());
            // A segment can be deleted or truncated at any time.
            LOG.warn("Could not read the log for {}. The client will ask again: {}", this, e.toString());
            throw new ApiException(e instanceof IOException ? Errors.KAFKA_STORAGE_ERROR : Errors.CORRUPT_MESSAGE);
        }
    }

    public void onSent(Delivery delivery) {
        log.watch().onSent(delivery.batches().sizeInBytes());
    }

    /** Makes the records available again. This does not count as a delivery. */
    public synchronized void onNotSent(Object owner, Delivery delivery) {
        unlock(owner, delivery.acquired());
        afterChange(limits());
    }

    @GuardedBy("this")
    private void unlock(Object owner, List<StateBatch> acquired) {
        acquired.forEach(range -> records.unlock(range.firstOffset(), range.lastOffset() + 1, owner));
    }

    /**
     * Applies acknowledgements.
     *
     * @return completes when they are stored, perhaps under a lock. If it fails, the records may be delivered again or not
     * @throws ApiException if none was applied
     */
    synchronized CompletableFuture<Void> acknowledge(Object owner, List<Acknowledgement> acknowledgements) {
        throwIfClosed();
        usedMs = services.nowMs();
        DeliveryLimits limits = limits();
        records.acknowledge(owner, acknowledgements, limits, usedMs);
        services.metrics().onAcknowledged(acknowledgements);
        setAlarm(usedMs + limits.lockMs());
        // Acknowledgements below the start offset change nothing, but that start offset may not be stored yet.
        CompletableFuture<Void> stored = stored();
        afterChange(limits);
        boolean onlyRenews = acknowledgements.stream().allMatch(each -> each.type() == AcknowledgeType.RENEW);
        return onlyRenews ? CompletableFuture.completedFuture(null) : stored;
    }

    public synchronized boolean hasLocksOf(Object owner) {
        return records.hasLocksOf(owner);
    }

    /** Whether too many records are in flight, and this owner has the lock of the oldest one. No member gets new records then. */
    public synchronized boolean isBlockedBy(Object owner) {
        return nextOffset == InFlightRecords.NONE && records.isFirstLockedBy(owner);
    }

    synchronized void releaseAll(Object owner) {
        DeliveryLimits limits = limits();
        records.releaseAll(owner, limits);
        afterChange(limits);
    }

    @GuardedBy("this")
    private void afterChange(DeliveryLimits limits) {
        long next = records.nextOffset(limits);
        if (next != nextOffset) {
            nextOffset = next;
            wakeNext();
        }
        if (records.hasChanges() && !writing) {
            writing = true;
            services.execute(this::write);
        }
        if (!archiving && records.pendingDeadLetterCount() > 0) {
            archiving = true;
            services.execute(this::writeDeadLetters);
        }
    }

    /** Completes when the present state is stored. */
    @GuardedBy("this")
    private CompletableFuture<Void> stored() {
        return records.hasChanges() ? nextWrite : lastWrite;
    }

    /** Wakes the fetch when it is its turn and there are records, or when this is closed. */
    public void await(WaitingFetches.Fetch fetch) {
        waiting.add(fetch);
        if (isOpen()) {
            wakeNext();
        } else {
            fetch.wake();
        }
    }

    public void stopWaiting(WaitingFetches.Fetch fetch) {
        waiting.remove(fetch);
        wakeNext();
    }

    private void wakeNext() {
        if (log.reaches(nextOffset)) {
            waiting.wakeNext();
        }
    }

    private void onLogChange() {
        if (log.isLed()) {
            wakeNext();
        } else {
            services.execute(this::close);
        }
    }

    private void write() {
        CompletableFuture<Void> done;
        ShareState changes;
        synchronized (this) {
            try {
                throwIfClosed();
                changes = records.takeChanges(log.leaderEpoch());
            } catch (ApiException e) {
                close(e);
                return;
            }
            done = nextWrite;
            lastWrite = done;
            nextWrite = new CompletableFuture<>();
        }
        services.store().write(key, changes).whenComplete((nothing, failure) -> onWritten(done, failure));
    }

    /**
     * Handles the outcome of a write. A write that succeeds counts also after the leadership has ended: the next leader has not read the
     * state before it.
     */
    private synchronized void onWritten(CompletableFuture<Void> done, Throwable failure) {
        if (failure == null) {
            writing = false;
            afterChange(limits());
            done.complete(null);
        } else if (StoreErrors.isTemporary(failure)) {
            LOG.warn("Could not store the state of {}. Trying again: {}", this, StoreErrors.errorOf(failure));
            records.onStoreFailure();
            services.schedule(this::write, RETRY_MS);
            done.completeExceptionally(new ApiException(
                    Errors.REQUEST_TIMED_OUT, "The share coordinator has not confirmed the acknowledgement."));
        } else {
            LOG.info(
                    "Dropping the state of {}, because the coordinator has refused it: {}",
                    this,
                    StoreErrors.errorOf(failure));
            close(StoreErrors.forClient(key, failure));
            done.completeExceptionally(closedWith);
        }
    }

    /**
     * Writes the next dead letters. A record is stored as ARCHIVING first. Otherwise the next leader could deliver a record that has a dead
     * letter.
     */
    private synchronized void writeDeadLetters() {
        if (isOpen()) {
            List<PendingDeadLetter> letters = records.pendingDeadLetters(MAX_DEAD_LETTERS_PER_WRITE, limits());
            stored().thenCompose(nothing -> services.deadLetters()
                            .write(key.groupId(), log.watch().partition(), letters))
                    .whenCompleteAsync((count, failure) -> onDeadLetters(letters, count, failure), services::execute);
        }
    }

    private synchronized void onDeadLetters(List<PendingDeadLetter> letters, Integer written, Throwable failure) {
        if (failure == null) {
            records.archive(letters.subList(0, written));
            archiving = false;
            deadLetterFailures = 0;
            afterChange(limits());
        } else if (isOpen()) {
            long backoffMs = DEAD_LETTER_BACKOFF.afterFailures(++deadLetterFailures);
            LOG.warn(
                    "Could not write the dead letter of {} at offset {}. The record stays in flight. Trying again in {} ms: {}",
                    this,
                    letters.get(0).offset(),
                    backoffMs,
                    Futures.cause(failure).toString());
            services.schedule(this::writeDeadLetters, backoffMs);
        }
    }

    /** Makes the alarm ring at this time at the latest. */
    @GuardedBy("this")
    private void setAlarm(long atMs) {
        if (atMs < alarmMs) {
            alarm.cancel(false);
            alarmMs = atMs;
            alarm = services.schedule(this::onAlarm, atMs - services.nowMs());
        }
    }

    private synchronized void onAlarm() {
        long nowMs = services.nowMs();
        DeliveryLimits limits = limits();
        expiredLocks.mark(records.expireLocks(nowMs, limits));
        afterChange(limits);
        long deadlineMs = records.nextDeadlineMs();
        boolean isBusy = writing || archiving || deadlineMs != InFlightRecords.NONE || !waiting.isEmpty();
        if (!isOpen() || (!isBusy && nowMs - usedMs >= IDLE_MS)) {
            close();
        } else {
            alarmMs = InFlightRecords.NONE;
            setAlarm(Math.min(deadlineMs, nowMs + IDLE_MS));
        }
    }

    void close() {
        close(new ApiException(Errors.NOT_LEADER_OR_FOLLOWER));
    }

    private synchronized void close(ApiException error) {
        if (closedWith == null) {
            closedWith = error;
            alarm.cancel(false);
            log.watch().stop();
            removeMetrics.run();
            closeListener.run();
            nextWrite.completeExceptionally(error);
            waiting.wakeAll();
        }
    }

    @Override
    public String toString() {
        return "share group " + LogText.escape(key.groupId()) + " in " + log.topicPartition();
    }
}
