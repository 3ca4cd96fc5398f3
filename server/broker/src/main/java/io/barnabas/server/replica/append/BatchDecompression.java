package io.barnabas.server.replica.append;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.Failures;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.UpConverter;
import io.barnabas.common.record.compression.DecompressionBudget;
import io.barnabas.storage.log.PartitionLog;
import io.barnabas.storage.validation.RecordSchemas;
import java.util.concurrent.Semaphore;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Decompresses and validates the batch of one append on the calling thread, and leaves the result in the append. */
final class BatchDecompression {
    /** The heap from which the rewriting of a batch needs one of {@link #LARGE_REWRITES}. */
    private static final long LARGE_REWRITE_BYTES = Runtime.getRuntime().maxMemory() / 128;

    /**
     * The turns to rewrite a batch within its budget if that may take many megabytes of heap. That heap is not counted while the work runs,
     * so it must not grow with the number of threads, or of brokers that share a heap. Each turn ends soon, because the budget limits the work.
     */
    private static final Semaphore LARGE_REWRITES = new Semaphore(3, true);

    /** For callers that count the heap of the result only if the append has to wait. */
    private static final LongPredicate COUNTED_LATER = bytes -> true;

    private BatchDecompression() {}

    /**
     * Validates an append that has not reached its partition yet, and counts the heap of the result.
     *
     * @return false if the budget or the heap has run out. The append is unchanged then, and its partition validates it
     */
    static boolean aheadOfPartition(PartitionAppend append, PartitionLog log) {
        boolean isDone = withinBudget(append, log, append::tryHoldCopies) && append.tryHoldCopies(0);
        if (!isDone && !append.decompression().budget().isSpent()) {
            append.dropCopies();
            append.decompression().renewBudget();
        }
        return isDone;
    }

    /** Returns false, and leaves the append unchanged, if the budget of its request runs out. */
    static boolean withinBudget(PartitionAppend append, PartitionLog log) {
        return withinBudget(append, log, COUNTED_LATER);
    }

    /** For the threads of the {@link DecompressionQueue}, whose number is the only limit. */
    static void withoutLimit(PartitionAppend append, PartitionLog log) {
        decompress(append, log, new DecompressionBudget(Long.MAX_VALUE), COUNTED_LATER);
    }

    private static boolean withinBudget(PartitionAppend append, PartitionLog log, LongPredicate tryHoldHeap) {
        RequestDecompression request = append.decompression();
        if (maxRewriteBytes(append, log) <= LARGE_REWRITE_BYTES) {
            return decompress(append, log, request.budget(), tryHoldHeap);
        }
        LARGE_REWRITES.acquireUninterruptibly();
        try {
            return decompress(append, log, request.budget(), tryHoldHeap);
        } finally {
            LARGE_REWRITES.release();
        }
    }

    /** The largest array that the validation of this batch can need. */
    private static long maxRewriteBytes(PartitionAppend append, PartitionLog log) {
        RecordBatch batch = requireNonNull(append.firstBatch());
        String codec = log.config().compressionType();
        boolean isOld = batch.magic() < RecordBatch.MAGIC_VALUE_V2;
        if (!isOld
                && (codec.equals("producer")
                        || codec.equals(batch.compressionType().label()))) {
            return 0;
        }
        long decompressedBytes = batch.isCompressed() ? append.decompression().budgetBytes() : append.sizeInBytes();
        return Math.min(
                decompressedBytes, (long) log.config().maxMessageBytes() * (isOld ? UpConverter.MAX_EXPANSION : 1));
    }

    /** Decompresses and validates the records, and returns whether it has a result. */
    private static boolean decompress(
            PartitionAppend append, PartitionLog log, DecompressionBudget budget, LongPredicate tryHoldHeap) {
        long beginNs = append.countsTime() ? append.decompression().nanoseconds() : -1;
        Decompressed decompressed = budget.isSpent() ? null : read(append, log, budget, tryHoldHeap);
        if (beginNs != -1) {
            append.addTimeNs(append.decompression().nanoseconds() - beginNs);
        }
        append.decompressed(decompressed);
        return decompressed != null;
    }

    /** Reads the schema ids and validates the records. Returns null, and leaves the batch unchanged, if the budget or the heap runs out. */
    private static @Nullable Decompressed read(
            PartitionAppend append, PartitionLog log, DecompressionBudget budget, LongPredicate tryHoldHeap) {
        RecordSchemas schemas = null;
        try {
            schemas = PendingSchemas.read(append, log, budget);
            // The heap comes first. A validation can write the append time into the batch, so that a second one would
            // refuse it.
            if (budget.isSpent() || (schemas != null && !tryHoldHeap.test(schemas.heapBytes()))) {
                return null;
            }
            return new Decompressed(schemas, log.validate(append.records(), budget), null);
        } catch (RuntimeException | Error e) {
            RuntimeException failure = Failures.triage(e);
            return budget.isSpent() ? null : new Decompressed(schemas, null, failure);
        }
    }
}
