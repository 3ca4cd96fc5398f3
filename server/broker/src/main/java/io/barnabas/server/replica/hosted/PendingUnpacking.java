package io.barnabas.server.replica.hosted;

import io.barnabas.common.Failures;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.compression.UnpackBudget;
import io.barnabas.storage.log.PartitionLog;
import io.barnabas.storage.validation.RecordSchemas;
import io.barnabas.storage.validation.ValidatedRecords;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Unpacks and validates compressed batches, because a megabyte can unpack to 30 GB. Beyond the budget of their request they wait
 * for the {@link UnpackingQueue}. Later batches of the same connection wait behind them, to keep their order. Other producers
 * continue.
 */
final class PendingUnpacking implements AppendCheck {
    /** The longest wait in the queue: the default of the producer's request.timeout.ms. It has given up by then. */
    private static final long MAX_WAIT_NS = TimeUnit.SECONDS.toNanos(30);

    private final HostedPartition hosted;
    /** The number of waiting appends by connection. Used only in events of the partition's owner. */
    private final Map<String, Integer> waiting = new HashMap<>();

    /**
     * All that later steps need from the records, so that they do not unpack them again.
     *
     * @param schemas null if the topic needs none
     * @param valid null if there is a failure
     */
    record Unpacked(
            @Nullable RecordSchemas schemas, @Nullable ValidatedRecords valid, @Nullable RuntimeException failure) {}

    PendingUnpacking(HostedPartition hosted) {
        this.hosted = hosted;
    }

    @Override
    public Result check(PartitionAppend append) {
        boolean isBehind = !waiting.isEmpty() && waiting.containsKey(append.connection());
        if (!isBehind && !append.isCompressed()) {
            return Step.CONTINUE;
        }
        PartitionLog log = hosted.partition().log();
        RequestUnpacking request = append.unpacking();
        if (!isBehind && unpack(append, log, request.budget())) {
            return Step.CONTINUE;
        }
        long queuedNs = hosted.owner().nanoseconds();
        if (!request.submit(() -> unpackQueued(append, log, queuedNs))) {
            return append.rejection(Errors.REQUEST_TIMED_OUT.exception("Too many requests wait to be unpacked"));
        }
        waiting.merge(append.connection(), 1, Integer::sum);
        return Step.WAIT;
    }

    /** Unpacks a waiting append on a thread of the queue, and resumes it in an event of the partition's owner. */
    private void unpackQueued(PartitionAppend append, @Nullable PartitionLog log, long queuedNs) {
        boolean isInTime = hosted.owner().nanoseconds() - queuedNs <= MAX_WAIT_NS;
        if (isInTime) {
            unpack(append, log, new UnpackBudget(Long.MAX_VALUE));
        }
        // The queue goes on while the partition's owner is busy.
        boolean mayContinue = isInTime && append.tryHoldCopies(0);
        if (!mayContinue) {
            append.unpacked(null);
        }
        hosted.executeAlways(() -> {
            waiting.computeIfPresent(append.connection(), (connection, count) -> count == 1 ? null : count - 1);
            append.resume(
                    mayContinue
                            ? Step.CONTINUE
                            : append.rejection(
                                    Errors.REQUEST_TIMED_OUT.exception("There was no time or heap to unpack it")));
        });
    }

    /**
     * Unpacks and validates the records, and returns whether the budget was enough. A partition without a log refuses the append anyway.
     */
    private boolean unpack(PartitionAppend append, @Nullable PartitionLog log, UnpackBudget budget) {
        if (log == null || !append.isCompressed()) {
            return true;
        }
        long beginNs = append.countsTime() ? hosted.owner().nanoseconds() : -1;
        Unpacked unpacked = budget.isSpent() ? null : read(append, log, budget);
        if (beginNs != -1) {
            append.addTimeNs(hosted.owner().nanoseconds() - beginNs);
        }
        append.unpacked(unpacked);
        return unpacked != null;
    }

    /** Reads the schema ids and validates the records, or returns null if the budget runs out. The batch is unchanged then. */
    private static @Nullable Unpacked read(PartitionAppend append, PartitionLog log, UnpackBudget budget) {
        RecordSchemas schemas = null;
        try {
            schemas = PendingSchemas.read(append, log, budget);
            return budget.isSpent() ? null : new Unpacked(schemas, log.validate(append.records(), budget), null);
        } catch (RuntimeException | Error e) {
            RuntimeException failure = Failures.triage(e);
            return budget.isSpent() ? null : new Unpacked(schemas, null, failure);
        }
    }
}
