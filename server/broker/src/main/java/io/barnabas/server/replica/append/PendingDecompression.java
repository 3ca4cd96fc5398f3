package io.barnabas.server.replica.append;

import io.barnabas.common.protocol.Errors;
import io.barnabas.server.replica.hosted.HostedPartition;
import io.barnabas.storage.log.PartitionLog;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Limits the decompression on a partition's owner, because a megabyte can decompress to 30 GB. Batches beyond the budget of their request wait
 * for the {@link DecompressionQueue}. Later batches of the same connection wait behind them, to keep their order. Other producers
 * continue. Expensive batches within the budget usually arrive here validated, by the {@link ValidationPool}.
 */
final class PendingDecompression implements AppendCheck {
    /** The longest wait in the queue: the default of the producer's request.timeout.ms. It has given up by then. */
    private static final long MAX_WAIT_NS = TimeUnit.SECONDS.toNanos(30);

    private final HostedPartition hosted;
    /** The number of waiting appends by connection. Used only in events of the partition's owner. */
    private final Map<String, Integer> waiting = new HashMap<>();

    PendingDecompression(HostedPartition hosted) {
        this.hosted = hosted;
    }

    @Override
    public Result check(PartitionAppend append) {
        boolean isBehind = !waiting.isEmpty() && waiting.containsKey(append.connection());
        if (!isBehind && !needsDecompression(append)) {
            return Step.CONTINUE;
        }
        PartitionLog log = hosted.partition().log();
        RequestDecompression request = append.decompression();
        if (!isBehind && (log == null || BatchDecompression.withinBudget(append, log))) {
            return Step.CONTINUE;
        }
        long queuedNs = hosted.owner().nanoseconds();
        if (!request.submit(() -> decompressQueued(append, log, queuedNs))) {
            return append.rejection(Errors.REQUEST_TIMED_OUT.exception("Too many requests wait to be decompressed"));
        }
        waiting.merge(append.connection(), 1, Integer::sum);
        return Step.WAIT;
    }

    /** Decompresses a waiting append on a thread of the queue, and resumes it in an event of the partition's owner. */
    private void decompressQueued(PartitionAppend append, @Nullable PartitionLog log, long queuedNs) {
        boolean isInTime = hosted.owner().nanoseconds() - queuedNs <= MAX_WAIT_NS;
        // A partition without a log refuses the append anyway.
        if (isInTime && log != null && needsDecompression(append)) {
            BatchDecompression.withoutLimit(append, log);
        }
        // The queue goes on while the partition's owner is busy.
        boolean mayContinue = isInTime && append.tryHoldCopies(0);
        if (!mayContinue) {
            append.decompressed(null);
        }
        hosted.executeAlways(() -> {
            waiting.computeIfPresent(append.connection(), (connection, count) -> count == 1 ? null : count - 1);
            append.resume(
                    mayContinue
                            ? Step.CONTINUE
                            : append.rejection(
                                    Errors.REQUEST_TIMED_OUT.exception("There was no time or heap to decompress it")));
        });
    }

    private static boolean needsDecompression(PartitionAppend append) {
        return append.isCompressed() && append.decompressed() == null;
    }
}
