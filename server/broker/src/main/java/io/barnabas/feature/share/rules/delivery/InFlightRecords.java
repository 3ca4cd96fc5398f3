package io.barnabas.feature.share.rules.delivery;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.share.rules.delivery.OffsetRuns.Run;
import io.barnabas.feature.share.rules.state.DeliveryState;
import io.barnabas.feature.share.rules.state.ShareState;
import io.barnabas.feature.share.rules.state.StateBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The state of one share partition on its leader. All records before the start offset are done. Those from there to the last
 * delivered one are <i>in flight</i>.
 *
 * <pre>
 *   AVAILABLE --{@link Acquisition}--> ACQUIRED --accept--> ACKNOWLEDGED
 *       ^                                 |-----reject, gap, or the last delivery fails--> ARCHIVED
 *       +---release, or the lock ends-----+
 * </pre>
 *
 * <p>If the group has dead letters, a record that is rejected or has failed too often is ARCHIVING until its letter is written.
 *
 * <p>A change takes effect at once, and is never rolled back if storing it fails: it is stored again. That loses no record, because
 * a record becomes final only for a reason that stays true. A new leader may not know the change, so a member must get no
 * confirmation before it is stored. Locks are not stored.
 */
public final class InFlightRecords {
    /** Stands for no offset and no time. It is greater than all others. */
    public static final long NONE = Long.MAX_VALUE;

    private final int stateEpoch;
    private final OffsetRuns<RecordStatus> runs;

    /** One range around all changes that {@link #takeChanges} has not returned yet. */
    private long changedFrom = NONE;

    private long changedTo;

    /**
     * Restores the records from the stored state.
     *
     * @param stored the state, whose start offset has been chosen
     */
    public InFlightRecords(ShareState stored) {
        stateEpoch = stored.stateEpoch();
        runs = new OffsetRuns<>(stored.startOffset(), RecordStatus.NEW);
        for (StateBatch batch : stored.batches()) {
            RecordStatus status = RecordStatus.unlocked(batch.state(), batch.deliveryCount());
            runs.between(batch.firstOffset(), batch.lastOffset() + 1)
                    .forEach(run -> runs.set(run.from(), run.to(), status));
        }
        advanceStart();
    }

    public int stateEpoch() {
        return stateEpoch;
    }

    /** The offset after the records in flight. */
    long endOffset() {
        return runs.startOfLastRun();
    }

    List<Run<RecordStatus>> between(long from, long to) {
        return runs.between(from, to);
    }

    List<Run<RecordStatus>> inFlight() {
        return runs.between(runs.start(), endOffset());
    }

    /** The number of records in flight, with those that are done. Skipped offsets do not count. */
    public long size() {
        long size = 0;
        for (Run<RecordStatus> run : inFlight()) {
            size += run.value().equals(RecordStatus.SKIPPED) ? 0 : run.length();
        }
        return size;
    }

    /** The first offset that may be delivered once the log has it, or {@link #NONE} while too many are in flight. */
    public long nextOffset(DeliveryLimits limits) {
        for (Run<RecordStatus> run : inFlight()) {
            if (run.value().isAvailable()) {
                return run.from();
            }
        }
        return size() < limits.maxInFlight() ? endOffset() : NONE;
    }

    public boolean hasLocksOf(Object owner) {
        return inFlight().stream().anyMatch(run -> owner.equals(run.value().owner()));
    }

    /** Whether the record at the start offset is locked by this owner. */
    public boolean isFirstLockedBy(Object owner) {
        return owner.equals(runs.first().owner());
    }

    /** The time at which the first lock ends, or {@link #NONE}. */
    public long nextDeadlineMs() {
        return inFlight().stream()
                .mapToLong(run -> run.value().deadlineMs())
                .min()
                .orElse(NONE);
    }

    /** Locks available records that have been delivered equally often. */
    void lock(long from, long to, int deliveryCount, Object owner, long deadlineMs) {
        runs.set(from, to, new RecordStatus(DeliveryState.ACQUIRED, deliveryCount, owner, deadlineMs, false));
    }

    /** Undoes the delivery of records that have not been sent. */
    public void unlock(long from, long to, Object owner) {
        for (Run<RecordStatus> run : runs.between(from, to)) {
            if (owner.equals(run.value().owner())) {
                runs.set(run.from(), run.to(), run.value().withoutLock());
            }
        }
    }

    /** Archives the available offsets of a range in which the log has nothing to deliver. Locked ones stay with their members. */
    public void skip(long from, long to) {
        for (Run<RecordStatus> run : runs.between(from, to)) {
            if (run.value().isAvailable()) {
                change(run, run.value().to(DeliveryState.ARCHIVED));
            }
        }
        advanceStart();
    }

    /**
     * Applies all acknowledgements or none. Offsets below the start offset are ignored.
     *
     * @param acknowledgements the acknowledgements in ascending order
     * @throws ApiException INVALID_REQUEST for offsets behind those in flight, INVALID_RECORD_STATE for others that the owner has
     *     not locked
     */
    public void acknowledge(Object owner, List<Acknowledgement> acknowledgements, DeliveryLimits limits, long nowMs) {
        long previousTo = 0;
        for (Acknowledgement each : acknowledgements) {
            throwIfNotAllowed(owner, each, previousTo, limits);
            previousTo = each.to();
        }
        for (Acknowledgement each : acknowledgements) {
            for (Run<RecordStatus> run : runs.between(each.from(), each.to())) {
                RecordStatus status = run.value();
                switch (each.type()) {
                    case ACCEPT -> change(run, status.to(DeliveryState.ACKNOWLEDGED));
                    case RELEASE -> release(run, limits);
                    case REJECT -> giveUp(run, true, limits);
                    case GAP -> change(run, status.to(DeliveryState.ARCHIVED));
                    case RENEW -> lock(run.from(), run.to(), status.deliveryCount(), owner, nowMs + limits.lockMs());
                }
            }
        }
        advanceStart();
    }

    private void throwIfNotAllowed(Object owner, Acknowledgement asked, long previousTo, DeliveryLimits limits) {
        if (asked.to() > endOffset() && endOffset() > runs.start()) {
            throw new ApiException(Errors.INVALID_REQUEST, "Offset " + (asked.to() - 1) + " has not been delivered.");
        }
        for (Run<RecordStatus> run : runs.between(asked.from(), asked.to())) {
            if (!owner.equals(run.value().owner()) || run.from() < previousTo) {
                throw new ApiException(
                        Errors.INVALID_RECORD_STATE,
                        "This member has no lock on offset " + run.from() + ". The lock may have expired.");
            }
            if (asked.type() == AcknowledgeType.RENEW && !limits.mayRenew()) {
                throw new ApiException(
                        Errors.INVALID_RECORD_STATE, "The group has share.renew.acknowledge.enable=false.");
            }
        }
    }

    /** Releases all records of a member that has gone. */
    public void releaseAll(Object owner, DeliveryLimits limits) {
        releaseIf(status -> owner.equals(status.owner()), limits);
    }

    /** Releases the records whose locks have ended, and returns their number. */
    public long expireLocks(long nowMs, DeliveryLimits limits) {
        return releaseIf(status -> status.deadlineMs() <= nowMs, limits);
    }

    private long releaseIf(Predicate<RecordStatus> test, DeliveryLimits limits) {
        long released = 0;
        for (Run<RecordStatus> run : inFlight()) {
            if (test.test(run.value())) {
                release(run, limits);
                released += run.length();
            }
        }
        advanceStart();
        return released;
    }

    private void release(Run<RecordStatus> run, DeliveryLimits limits) {
        if (run.value().deliveryCount() >= limits.maxDeliveries()) {
            giveUp(run, false, limits);
        } else {
            change(run, run.value().to(DeliveryState.AVAILABLE));
        }
    }

    private void giveUp(Run<RecordStatus> run, boolean isRejected, DeliveryLimits limits) {
        RecordStatus status = run.value();
        change(run, limits.hasDeadLetters() ? status.toArchiving(isRejected) : status.to(DeliveryState.ARCHIVED));
    }

    /**
     * The records that wait for their dead letters, in ascending order. The store does not know why a record was given up, so a new
     * leader takes a rejected last delivery for a failed one.
     */
    public List<PendingDeadLetter> pendingDeadLetters(int maxRecords, DeliveryLimits limits) {
        List<PendingDeadLetter> found = new ArrayList<>();
        for (Run<RecordStatus> run : inFlight()) {
            RecordStatus status = run.value();
            if (status.state() == DeliveryState.ARCHIVING) {
                boolean isRejected = status.isRejected() || status.deliveryCount() < limits.maxDeliveries();
                for (long offset = run.from(); offset < run.to() && found.size() < maxRecords; offset++) {
                    found.add(new PendingDeadLetter(offset, status.deliveryCount(), isRejected));
                }
            }
        }
        return found;
    }

    /** The number of records that wait for their dead letters. */
    public long pendingDeadLetterCount() {
        return inFlight().stream()
                .filter(run -> run.value().state() == DeliveryState.ARCHIVING)
                .mapToLong(Run::length)
                .sum();
    }

    /** Archives the records whose dead letters have been written. */
    public void archive(List<PendingDeadLetter> written) {
        for (PendingDeadLetter record : written) {
            runs.between(record.offset(), record.offset() + 1)
                    .forEach(run -> change(run, run.value().to(DeliveryState.ARCHIVED)));
        }
        advanceStart();
    }

    private void change(Run<RecordStatus> run, RecordStatus status) {
        runs.set(run.from(), run.to(), status);
        changedFrom = Math.min(changedFrom, run.from());
        changedTo = Math.max(changedTo, run.to());
    }

    private void advanceStart() {
        runs.dropWhile(status -> status.state().isFinal());
    }

    /** Whether there is something to store. */
    public boolean hasChanges() {
        return changedFrom != NONE;
    }

    /** Returns the changes since the last call, for the store. */
    public ShareState takeChanges(int leaderEpoch) {
        List<StateBatch> batches = new ArrayList<>();
        long done = 0;
        for (Run<RecordStatus> run : inFlight()) {
            RecordStatus status = run.value().withoutLock();
            done += status.state().isFinal() ? run.length() : 0;
            if (run.to() > changedFrom && run.from() < changedTo && !status.equals(RecordStatus.NEW)) {
                batches.add(new StateBatch(run.from(), run.to() - 1, status.state(), (short) status.deliveryCount()));
            }
        }
        changedFrom = NONE;
        changedTo = 0;
        return new ShareState(stateEpoch, leaderEpoch, runs.start(), (int) Math.min(done, Integer.MAX_VALUE), batches);
    }

    /** Marks the whole state as changed, because the changes that were taken may not have been stored. */
    public void onStoreFailure() {
        changedFrom = runs.start();
        changedTo = endOffset();
    }
}
