package io.barnabas.coordinator.common;

import io.barnabas.common.Failures;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.CoordinatorState.Absent;
import io.barnabas.coordinator.common.CoordinatorState.Active;
import io.barnabas.coordinator.common.CoordinatorState.Failed;
import io.barnabas.coordinator.common.CoordinatorState.Loaded;
import io.barnabas.coordinator.common.CoordinatorState.Loading;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs the shard of one partition of a coordinator's topic. It creates a shard for each term (see {@link CoordinatorState}). It
 * appends and replays the shard's records, and releases responses when the records are committed. One writer at a time calls all
 * methods except {@link #isLoading}.
 *
 * <p>Loads and timers of an earlier term have no effect.
 */
public final class CoordinatorPartition<S extends CoordinatorShard> {
    /** The largest normal delay of an alarm. A longer one means that the broker was paused or is very busy. */
    static final long MAX_DELAY_MS = 100;

    /** How long timers are put off after a pause, so that the requests that came meanwhile are handled first. */
    static final long GRACE_MS = 1_000;

    /** Creates an empty shard for a term. */
    @FunctionalInterface
    public interface ShardFactory<S extends CoordinatorShard> {
        /**
         * Creates the shard.
         *
         * @param epoch the first leader epoch of the term
         */
        S newShard(int epoch, CoordinatorTimer timer);
    }

    /**
     * A result that waits for the high watermark.
     *
     * @param endOffset what must be committed, exclusive
     * @param deadlineMs monotonic
     */
    private record Pending(long endOffset, long deadlineMs, CoordinatorResult result) {}

    private final CoordinatorLog log;
    private final CoordinatorClock clock;
    private final ShardFactory<S> factory;
    private final long commitTimeoutMs;
    private final Consumer<RuntimeException> bugs;
    private final Queue<Pending> pending = new ArrayDeque<>();
    private volatile CoordinatorState<S> state = new Absent<>(CoordinatorState.NO_EPOCH);
    /** The end offset of the newest append of this term, transaction markers included; 0 before the first. */
    private long appendedEnd;

    private long alarmMs = CoordinatorTimers.NEVER;
    /** Timers do not fire before this time. */
    private long graceEndMs = Long.MIN_VALUE;

    /**
     * Creates a partition that has no shard yet.
     *
     * @param commitTimeoutMs offsets.commit.timeout.ms: how long records may take to be committed
     * @param bugs receives exceptions that no caller gets
     */
    public CoordinatorPartition(
            CoordinatorLog log,
            CoordinatorClock clock,
            ShardFactory<S> factory,
            long commitTimeoutMs,
            Consumer<RuntimeException> bugs) {
        this.log = log;
        this.clock = clock;
        this.factory = factory;
        this.commitTimeoutMs = commitTimeoutMs;
        this.bugs = bugs;
    }

    /** Whether the partition is being read; from any thread. */
    public boolean isLoading() {
        return state instanceof Loading;
    }

    /** Whether this term is the current one and still loading. A loader of another term can stop. From any thread. */
    public boolean isLoading(int epoch) {
        return state instanceof Loading && state.epoch() == epoch;
    }

    /**
     * Begins a term, because this broker has become the leader.
     *
     * @param epoch the first leader epoch of this leadership
     * @return the shard, into which the caller replays the partition from start to end before it calls {@link #onLoaded}; null if this term
     *     or a later one has already begun
     */
    public @Nullable S beginLoad(int epoch) {
        assert log.isOnOwner();
        return epoch <= state.epoch() ? null : load(epoch);
    }

    /**
     * Tries again after {@link #onLoadFailed}.
     *
     * @return the same as {@link #beginLoad}; null when the term is over
     */
    public @Nullable S beginLoadAgain(int epoch) {
        assert log.isOnOwner();
        return state instanceof Failed && state.epoch() == epoch ? load(epoch) : null;
    }

    private S load(int epoch) {
        unload(Errors.NOT_COORDINATOR);
        CoordinatorTimers timers = new CoordinatorTimers(clock::elapsedMs, clock::blockedMs, this::maybeSetAlarm);
        S shard = factory.newShard(epoch, timers);
        state = state.toLoading(epoch, shard, timers);
        return shard;
    }

    /**
     * Called when the shard has replayed the whole log. It serves reads from now on. It accepts other events once the replayed
     * records are committed, because records above a new leader's high watermark can still be lost.
     *
     * @return false when the term is over
     */
    public boolean onLoaded(int epoch) {
        assert log.isOnOwner();
        if (!(state instanceof Loading<S> loading) || loading.epoch() != epoch) {
            return false;
        }
        loading.shard().onReplayed();
        state = loading.toLoaded(log.endOffset());
        maybeActivate();
        return true;
    }

    /**
     * Replays a transaction marker that was just appended. Later responses wait until the marker is committed. A shard that is
     * still loading reads the marker from the log instead.
     *
     * @param endOffset the offset after the marker's
     */
    public void onTransactionMarker(long producerId, boolean committed, long endOffset) {
        assert log.isOnOwner();
        S shard = null;
        if (state instanceof Active<S> active) {
            shard = active.shard();
            shard.onHighWatermark(log.highWatermark());
        } else if (state instanceof Loaded<S> loaded) {
            shard = loaded.shard();
        }
        if (shard != null) {
            appendedEnd = endOffset;
            try {
                shard.replayMarker(producerId, endOffset - 1, committed);
            } catch (RuntimeException | Error e) {
                bugs.accept(Failures.triage(e));
            }
        }
    }

    private void maybeActivate() {
        if (state instanceof Loaded<S> loaded && log.acknowledgement(loaded.endOffset()) != null) {
            state = loaded.toActive();
            loaded.shard().onLoaded(clock.nowMs());
            loaded.shard().onHighWatermark(log.highWatermark());
        }
    }

    /** Called when the load has failed. This broker does not coordinate the partition until {@link #beginLoadAgain}. */
    public void onLoadFailed(int epoch) {
        assert log.isOnOwner();
        if (state instanceof Loading<S> loading && loading.epoch() == epoch) {
            state = loading.toFailed();
        }
    }

    /** Ends the term, because this broker no longer leads. All waiting requests fail with this error. */
    public void resign(Errors error) {
        assert log.isOnOwner();
        unload(error);
        state = state.toAbsent();
    }

    /**
     * Runs an event of the shard.
     *
     * @param event returns the records to write and the response
     * @param refused called instead with NOT_COORDINATOR or COORDINATOR_LOAD_IN_PROGRESS if there is no loaded shard, with
     *     COORDINATOR_NOT_AVAILABLE until the loaded records are committed, or with UNKNOWN_SERVER_ERROR if the event throws
     */
    public void run(Function<S, CoordinatorResult> event, Consumer<Errors> refused) {
        assert log.isOnOwner();
        if (!(state instanceof Active<S> active)) {
            refused.accept(whyRefused());
            return;
        }
        decide(active.shard(), event, refused);
    }

    /**
     * Like {@link #run}, for an event that only reads. With too small an ISR nothing can be committed, but groups can still read their
     * offsets, as in Apache Kafka.
     */
    public void read(Function<S, CoordinatorResult> event, Consumer<Errors> refused) {
        assert log.isOnOwner();
        if (state instanceof Loaded<S> loaded) {
            decide(loaded.shard(), event, refused);
        } else {
            run(event, refused);
        }
    }

    private Errors whyRefused() {
        if (state instanceof Loaded) {
            return Errors.COORDINATOR_NOT_AVAILABLE;
        }
        return isLoading() ? Errors.COORDINATOR_LOAD_IN_PROGRESS : Errors.NOT_COORDINATOR;
    }

    private void decide(S shard, Function<S, CoordinatorResult> event, Consumer<Errors> refused) {
        CoordinatorResult result;
        try {
            result = event.apply(shard);
        } catch (RuntimeException | Error e) {
            bugs.accept(Failures.triage(e));
            refused.accept(Errors.UNKNOWN_SERVER_ERROR);
            return;
        }
        persist(shard, result);
    }

    /** Releases the responses whose outcome is known. Call it when the high watermark, the ISR or the leadership may have changed. */
    public void onHighWatermark() {
        assert log.isOnOwner();
        maybeActivate();
        if (state instanceof Active<S> active) {
            active.shard().onHighWatermark(log.highWatermark());
        }
        while (!pending.isEmpty()) {
            Pending first = pending.peek();
            Errors outcome = log.acknowledgement(first.endOffset());
            if (outcome == null) {
                return;
            }
            pending.remove();
            settle(first.result(), outcome);
        }
    }

    /** Runs the timers that are due, and fails the requests that have waited too long for their commit. */
    public void onAlarm() {
        assert log.isOnOwner();
        long dueMs = alarmMs;
        alarmMs = CoordinatorTimers.NEVER;
        if (clock.elapsedMs() - dueMs > MAX_DELAY_MS && dueMs > graceEndMs) {
            graceEndMs = clock.elapsedMs() + GRACE_MS;
            maybeSetAlarm();
            return;
        }
        if (state instanceof Active<S> active) {
            active.timers().runDue(event -> onTimer(active, event));
            expirePending();
        }
        maybeSetAlarm();
    }

    private void onTimer(Active<S> active, LongFunction<CoordinatorResult> event) {
        try {
            persist(active.shard(), event.apply(clock.nowMs()));
        } catch (RuntimeException | Error e) {
            bugs.accept(Failures.triage(e));
        }
    }

    /** Fails the results that were not committed in time. All have the same timeout, so the first one expires first. */
    private void expirePending() {
        onHighWatermark();
        long now = clock.elapsedMs();
        while (!pending.isEmpty() && pending.peek().deadlineMs() <= now) {
            settle(pending.remove().result(), Errors.REQUEST_TIMED_OUT);
        }
    }

    private void persist(S shard, CoordinatorResult result) {
        if (result.records().isEmpty()) {
            if (result.afterPending() && !isCommitted()) {
                await(result);
            } else {
                settle(result, Errors.NONE);
            }
            return;
        }
        try {
            appendAll(shard, result, result.records());
        } catch (ApiException e) {
            settle(result, e.error());
            return;
        } catch (RuntimeException | Error e) {
            bugs.accept(Failures.triage(e));
            settle(result, Errors.UNKNOWN_SERVER_ERROR);
            return;
        }
        Errors outcome = pending.isEmpty() ? log.acknowledgement(appendedEnd) : null;
        if (outcome != null) {
            settle(result, outcome);
        } else {
            await(result);
            onHighWatermark();
        }
    }

    /**
     * Appends and replays records. Tombstones need not be written atomically, so they are split into several batches if they are too large
     * for one.
     */
    private void appendAll(S shard, CoordinatorResult result, List<CoordinatorRecord> records) {
        int size = records.size();
        try {
            append(shard, result.producer(), records);
        } catch (ApiException e) {
            if (size == 1 || !isTooLarge(e.error()) || !(result.divisible() || areTombstones(records))) {
                throw e;
            }
            appendAll(shard, result, records.subList(0, size / 2));
            appendAll(shard, result, records.subList(size / 2, size));
        }
    }

    private static boolean isTooLarge(Errors error) {
        return error == Errors.MESSAGE_TOO_LARGE || error == Errors.RECORD_LIST_TOO_LARGE;
    }

    /** Whether everything that was appended is committed, including records whose requests have timed out. */
    private boolean isCommitted() {
        return pending.isEmpty() && log.acknowledgement(appendedEnd) != null;
    }

    private static boolean areTombstones(List<CoordinatorRecord> records) {
        for (CoordinatorRecord record : records) {
            if (!record.isTombstone()) {
                return false;
            }
        }
        return true;
    }

    private void append(S shard, @Nullable TransactionalProducer producer, List<CoordinatorRecord> records) {
        long nowMs = clock.nowMs();
        long offset = producer == null ? log.append(records, nowMs) : log.appendTransactional(producer, records, nowMs);
        appendedEnd = offset + records.size();
        shard.onHighWatermark(log.highWatermark());
        for (int i = 0; i < records.size(); i++) {
            if (producer == null) {
                shard.replay(offset + i, nowMs, records.get(i));
            } else {
                shard.replayTransactional(producer.producerId(), offset + i, nowMs, records.get(i));
            }
        }
    }

    private void await(CoordinatorResult result) {
        pending.add(new Pending(appendedEnd, clock.elapsedMs() + commitTimeoutMs, result));
        maybeSetAlarm();
    }

    private void settle(CoordinatorResult result, Errors outcome) {
        try {
            if (outcome == Errors.NONE) {
                result.onCommitted().run();
            } else {
                result.onFailed().accept(asCoordinatorError(outcome));
            }
        } catch (RuntimeException | Error e) {
            bugs.accept(Failures.triage(e));
        }
    }

    /** Maps errors of the partition to coordinator errors. Errors caused by the request stay unchanged. */
    private static Errors asCoordinatorError(Errors error) {
        return switch (error) {
            case UNKNOWN_TOPIC_OR_PARTITION, NOT_ENOUGH_REPLICAS, NOT_ENOUGH_REPLICAS_AFTER_APPEND ->
                Errors.COORDINATOR_NOT_AVAILABLE;
            case NOT_LEADER_OR_FOLLOWER, KAFKA_STORAGE_ERROR -> Errors.NOT_COORDINATOR;
            default -> error;
        };
    }

    private void unload(Errors error) {
        if (state instanceof Active<S> active) {
            active.timers().clear();
            while (!pending.isEmpty()) {
                settle(pending.remove().result(), error);
            }
            active.shard().onUnloaded(error);
            active.timers().clear();
        }
        appendedEnd = 0;
    }

    private void maybeSetAlarm() {
        long next = pending.isEmpty() ? CoordinatorTimers.NEVER : pending.peek().deadlineMs();
        if (state instanceof Active<S> active) {
            next = Math.min(next, active.timers().nextMs());
        }
        next = Math.max(next, graceEndMs);
        if (next < alarmMs) {
            alarmMs = next;
            clock.setAlarm(next);
        }
    }

    @Override
    public String toString() {
        return state.toString();
    }
}
