package io.barnabas.server.replica.append;

import io.barnabas.common.record.CompressionType;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.log.PartitionLog;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Validates the batches of expensive Produce requests, so that they delay no other connection of their network thread. A batch is expensive
 * if it must be decompressed, or compressed again with the codec of its topic. Thread-safe.
 *
 * <p>This happens before the request reaches its partitions, while its connection is paused. The request then goes on as if it had just
 * arrived. So no later request of the connection can overtake it, and the partitions check their roles and their disks as for any other.
 *
 * <p>The pool only does work that the partitions would otherwise do, and never refuses a batch. It leaves the rest of a request to {@link
 * PendingDecompression} if the request's budget or its user's heap runs out.
 */
public final class ValidationPool {
    /** The cost from which a request is worth its two hand-overs between threads, in nanoseconds. */
    public static final long MIN_COST_NS = 50_000;

    /** By how much compression is assumed to have shrunk a batch. The true size is known only after the work is done. */
    private static final int USUAL_RATIO = 5;

    private final DecompressionQueue queue;
    private final long minCostNs;
    private final BiFunction<String, Integer, @Nullable PartitionLog> logs;

    /**
     * @param threadCount the size of {@code threads}. One user may have all of them while no other one waits
     * @param minCostNs {@link #MIN_COST_NS}, except in the simulation, whose batches are tiny
     * @param logs finds the log of a topic and a partition, or null if this broker has none
     */
    public ValidationPool(
            Executor threads,
            int threadCount,
            long minCostNs,
            BiFunction<String, Integer, @Nullable PartitionLog> logs) {
        this.queue = new DecompressionQueue(threads, threadCount);
        this.minCostNs = minCostNs;
        this.logs = logs;
    }

    /** The number of requests that wait for a thread. */
    public int waiting() {
        return queue.waiting();
    }

    /** Whether the request would keep a network thread for too long. */
    public boolean isExpensive(ProduceOperation operation) {
        List<PartitionAppend> appends = operation.appends();
        long costNs = 0;
        for (int i = 0; i < appends.size() && costNs < minCostNs; i++) {
            costNs += costNs(appends.get(i), logOf(appends.get(i)));
        }
        return costNs >= minCostNs;
    }

    /**
     * Validates the request's expensive batches when its user has its turn, unless the broker stops.
     *
     * @param begun called on a thread of the pool before the work
     * @param done called there after it
     */
    public void validate(ProduceOperation operation, Runnable begun, Runnable done) {
        queue.execute(operation.user(), () -> {
            try {
                begun.run();
                validateWithinLimits(operation);
            } finally {
                done.run();
            }
        });
    }

    private void validateWithinLimits(ProduceOperation operation) {
        for (PartitionAppend append : operation.appends()) {
            PartitionLog log = logOf(append);
            if (log != null && costNs(append, log) > 0 && !BatchDecompression.aheadOfPartition(append, log)) {
                return;
            }
        }
    }

    private @Nullable PartitionLog logOf(PartitionAppend append) {
        return logs.apply(append.topic(), append.partition());
    }

    /**
     * Estimates the time that the codecs need for a batch. It is 0 for a refused batch, and for one that needs no codec, because checking
     * that takes less time than reading it from its socket.
     */
    private static long costNs(PartitionAppend append, @Nullable PartitionLog log) {
        if (log == null) {
            return 0;
        }
        String ofTopic = log.config().compressionType();
        boolean keepsCodec = ofTopic.equals("producer");
        RecordBatch batch = keepsCodec && !append.isCompressed() ? null : append.firstBatch();
        if (batch == null) {
            return 0;
        }
        CompressionType source = batch.compressionType();
        String target = keepsCodec ? source.label() : ofTopic;
        boolean isRewritten = !target.equals(source.label()) || batch.magic() < RecordBatch.MAGIC_VALUE_V2;
        long bytes = (long) append.sizeInBytes() * (batch.isCompressed() ? USUAL_RATIO : 1);
        return bytes * (decompressNsPerByte(source) + (isRewritten ? compressNsPerByte(target) : 0));
    }

    // Both are for a byte of uncompressed JSON, at the default levels. Only their order of magnitude matters.
    private static int decompressNsPerByte(CompressionType codec) {
        return switch (codec) {
            case NONE -> 0;
            case GZIP -> 3;
            case ZSTD -> 2;
            case SNAPPY, LZ4 -> 1;
        };
    }

    private static int compressNsPerByte(String codec) {
        return switch (codec) {
            case "gzip" -> 25;
            case "zstd" -> 5;
            case "snappy", "lz4" -> 2;
            default -> 0;
        };
    }
}
