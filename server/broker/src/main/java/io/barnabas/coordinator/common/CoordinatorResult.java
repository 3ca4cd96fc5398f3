package io.barnabas.coordinator.common;

import io.barnabas.common.protocol.Errors;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The decision of a shard on one event. The runtime appends the records in one batch. If that fails, it calls {@code
 * onFailed}. After the append it replays the records in order, and calls {@code onCommitted} when the high watermark
 * has passed them. Without records it calls {@code onCommitted} at once, or, for a {@link #read}, when everything
 * appended before is committed. If the outcome can no longer be known because the leadership was lost or the time is
 * up, it calls {@code onFailed} instead.
 *
 * <p>Exactly one of the two is called, once, in an event of the partition's owner. It may change the shard's state and
 * answer requests.
 *
 * @param records the records to append, in order; may be empty
 * @param producer the producer whose transaction has the records; null for records that count as soon as they are
 *     appended
 * @param afterPending whether the answer waits for records appended by earlier events, though it has none of its own
 * @param divisible whether the records may be split into several batches if they are too large for one
 * @param onCommitted what follows from success
 * @param onFailed called with the cause, never NONE: NOT_COORDINATOR or COORDINATOR_NOT_AVAILABLE for a problem of the
 *     partition (too few in-sync replicas, leadership lost, disk failed), REQUEST_TIMED_OUT if the records were
 *     appended but not committed in time, MESSAGE_TOO_LARGE or RECORD_LIST_TOO_LARGE if they exceed the limit of a
 *     batch or a segment, UNKNOWN_SERVER_ERROR for the rest
 */
public record CoordinatorResult(
        List<CoordinatorRecord> records,
        @Nullable TransactionalProducer producer,
        boolean afterPending,
        boolean divisible,
        Runnable onCommitted,
        Consumer<Errors> onFailed) {
    private static final Runnable NOTHING = () -> {};
    private static final Consumer<Errors> IGNORED = error -> {};

    public CoordinatorResult {
        records = List.copyOf(records);
        Objects.requireNonNull(onCommitted);
        Objects.requireNonNull(onFailed);
    }

    /** Returns a result without records and actions. */
    public static CoordinatorResult nothing() {
        return new CoordinatorResult(List.of(), null, false, false, NOTHING, IGNORED);
    }

    /** Returns a result that writes nothing and responds at once. */
    public static CoordinatorResult respond(Runnable answer) {
        return new CoordinatorResult(List.of(), null, false, false, answer, IGNORED);
    }

    /** Returns a result that writes nothing and responds when all earlier records are committed, because the response is based on them. */
    public static CoordinatorResult read(Runnable answer, Consumer<Errors> onFailed) {
        return new CoordinatorResult(List.of(), null, true, false, answer, onFailed);
    }

    /** Returns a result that appends records, with the callbacks for success and failure. */
    public static CoordinatorResult write(
            List<CoordinatorRecord> records, Runnable onCommitted, Consumer<Errors> onFailed) {
        return new CoordinatorResult(records, null, false, false, onCommitted, onFailed);
    }

    /**
     * Returns a result that appends records of a transaction, with the callbacks for their append. The callbacks do not wait for the end of
     * the transaction.
     */
    public static CoordinatorResult writeTransactional(
            TransactionalProducer producer,
            List<CoordinatorRecord> records,
            Runnable onCommitted,
            Consumer<Errors> onFailed) {
        return new CoordinatorResult(records, Objects.requireNonNull(producer), false, false, onCommitted, onFailed);
    }
}
