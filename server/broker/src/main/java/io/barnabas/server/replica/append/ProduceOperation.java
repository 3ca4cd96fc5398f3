package io.barnabas.server.replica.append;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.partition.Partition;
import io.barnabas.server.replica.hosted.HostedPartition;
import io.barnabas.server.replica.waiting.DelayedOperation;
import io.barnabas.server.replica.waiting.RequestTimer;
import io.barnabas.server.replica.waiting.WaitCounter;
import io.barnabas.server.replica.waiting.WaitList;
import io.barnabas.storage.log.AppendContext;
import io.barnabas.storage.log.LogAppendInfo;
import io.barnabas.storage.validation.RecordValidationException;
import io.barnabas.storage.validation.SchemaIds;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A Produce request in progress. It appends to its partitions one after the other. The thread that finishes the last
 * partition continues with the request.
 *
 * <pre>
 *   add* -&gt; ReplicaManager.appendRecords -&gt; [owner of each partition: append] -&gt; onRecordsAppended
 *        -&gt; acks=all and a follower behind: wait for the high watermark or the time-out
 *        -&gt; onComplete
 * </pre>
 */
public abstract class ProduceOperation {
    /**
     * The maximum number of record errors in a response. A compressed record of two bytes gets an error of two hundred. So many fit into
     * the heap that a request has without a claim.
     */
    private static final int MAX_RECORD_ERRORS = 100;

    private final short requiredAcks;
    private final int timeoutMs;
    private final Executor loop;
    private final List<PartitionAppend> appends;
    /** The number of unfinished appends, plus one while the caller is still submitting them. */
    private final AtomicInteger remaining = new AtomicInteger(1);

    private @Nullable RequestTimer timer;
    private @Nullable WaitCounter counter;
    private @Nullable RefusedFirstBatches refusals;
    private @Nullable TransactionCheck check;
    private @Nullable SchemaIds schemaIds;

    @GuardedBy("this")
    private int recordErrors;

    /**
     * @param requiredAcks 0, 1 or -1 (all in-sync replicas)
     * @param timeoutMs how long acks=all may take, milliseconds
     * @param loop the event loop of the connection that asked
     * @param partitions how many are expected
     */
    protected ProduceOperation(short requiredAcks, int timeoutMs, Executor loop, int partitions) {
        this.requiredAcks = requiredAcks;
        this.timeoutMs = timeoutMs;
        this.loop = loop;
        this.appends = new ArrayList<>(partitions);
    }

    /** Enables the verification of records that would begin a transaction in their partition. */
    public final void verifyTransactions(TransactionCheck transactionCheck) {
        check = transactionCheck;
    }

    /** How records of a transaction are verified, null when they are not. */
    final @Nullable TransactionCheck check() {
        return check;
    }

    /** Enables the check of schema ids in topics that require it. */
    public final void validateSchemas(SchemaIds ids) {
        schemaIds = ids;
    }

    /** The source of the existing schema ids. Null if the records do not come from a producer. */
    final @Nullable SchemaIds schemaIds() {
        return schemaIds;
    }

    /**
     * The request's budget for decompression. Only the records of producers are compressed, or wait behind such records. Called on any
     * thread.
     */
    protected RequestDecompression decompression() {
        throw new IllegalStateException("The records do not come from a producer");
    }

    /** Lists the refused records for which the response has room, and at least the first. Call it once for each batch. */
    final synchronized ApiException withFewRecordErrors(ApiException failure) {
        if (!(failure instanceof RecordValidationException refused)) {
            return failure;
        }
        int count = Math.min(refused.recordErrors().size(), Math.max(1, MAX_RECORD_ERRORS - recordErrors));
        recordErrors += count;
        return count == refused.recordErrors().size()
                ? failure
                : new RecordValidationException(
                        refused.error(),
                        requireNonNull(refused.getMessage()),
                        refused.recordErrors().subList(0, count));
    }

    /** Identifies the connection of the producer. */
    protected String connection() {
        return "";
    }

    /** Identifies the user of the producer, by {@code equals}. */
    protected Object user() {
        return "";
    }

    /** Counts heap that an append keeps while it waits. Returns what gives it back, or null if there is no room. */
    protected @Nullable Runnable tryHoldHeap(long bytes) {
        return () -> {};
    }

    /** Prepares the request for a long wait. Returns false if there is no memory for that. Called on any thread, also repeatedly. */
    protected boolean tryWaitForDisk() {
        return true;
    }

    /** Adds one partition's records. */
    public final PartitionAppend add(String topic, int partition, @Nullable MemoryRecords records) {
        PartitionAppend append = new PartitionAppend(this, topic, partition, records);
        appends.add(append);
        return append;
    }

    /** The partitions in the order they were added. */
    public final List<PartitionAppend> appends() {
        return appends;
    }

    public final short requiredAcks() {
        return requiredAcks;
    }

    /** The origin of the records. */
    AppendContext context() {
        return AppendContext.CLIENT;
    }

    /**
     * Runs a task at the end of this iteration of the event loop. With acks=0 it runs at once, because the connection's
     * next request waits for this one.
     */
    protected Executor turnEnd() {
        return requiredAcks == 0 ? Runnable::run : loop;
    }

    /** Called when the records of one partition were appended. Runs as an event of the partition's owner. */
    void onAppended(HostedPartition hosted, LogAppendInfo info) {
        // Nothing more to do for a producer's records.
    }

    /** Whether the time of the appends is counted for the client, because it has a quota (KIP-124). */
    protected boolean countsTime() {
        return false;
    }

    /** Counts the time of an append. Called on any thread, before the request is answered. */
    protected void addTimeNs(long appendNs) {
        // Only for operations that count it.
    }

    /** Called on any thread when the records are in the logs or were refused, and are not read any more. */
    protected abstract void onRecordsAppended();

    /** Called on any thread when all partitions have their results, to send the response. */
    protected abstract void onComplete();

    /** Whether the producer has disconnected. */
    protected abstract boolean isAbandoned();

    /** Starts the operation. ReplicaManager calls it before the first append. */
    public final void begin(RequestTimer requestTimer, WaitCounter waits, RefusedFirstBatches refusedFirstBatches) {
        refusals = refusedFirstBatches;
        timer = requestTimer;
        counter = waits;
        remaining.addAndGet(appends.size());
    }

    /**
     * Records a refused append. Refusals before {@link #begin} do not count: they are about the request itself, so a retry would fail too.
     */
    final void onRefused(PartitionAppend append) {
        if (refusals != null) {
            refusals.onRefused(append);
        }
    }

    /** Called when one append has finished, and once when the caller has submitted all of them. */
    public final void onAppended() {
        if (remaining.decrementAndGet() > 0) {
            return;
        }
        onRecordsAppended();
        if (requiredAcks == Partition.ACKS_ALL && !allAcknowledged()) {
            loop.execute(this::awaitAcknowledgement);
        } else {
            onComplete();
        }
    }

    private boolean allAcknowledged() {
        boolean all = true;
        for (int i = 0; i < appends.size(); i++) {
            all &= appends.get(i).isAcknowledged();
        }
        return all;
    }

    private void awaitAcknowledgement() {
        List<WaitList> lists = new ArrayList<>(appends.size());
        boolean all = true;
        for (PartitionAppend append : appends) {
            boolean acknowledged = append.isAcknowledged();
            all &= acknowledged;
            lists.add(acknowledged ? null : append.hosted().produceWaits());
        }
        if (all) {
            // The followers have acknowledged already, so no later event would complete a delayed operation.
            onComplete();
            return;
        }
        new DelayedProduce().await(lists, timeoutMs);
    }

    /** A request with acks=all that waits for the in-sync replicas (ISR). */
    private final class DelayedProduce extends DelayedOperation {
        DelayedProduce() {
            super(loop, requireNonNull(counter), requireNonNull(timer));
        }

        /** Ends the wait once every append has its result, after a partition's high watermark or leadership has changed. */
        @Override
        public void onChange(int index) {
            if (appends.get(index).isAcknowledged() && allAcknowledged()) {
                end();
            }
        }

        @Override
        protected boolean isAbandoned() {
            return ProduceOperation.this.isAbandoned();
        }

        @Override
        protected void onComplete() {
            for (PartitionAppend append : appends) {
                append.onAcknowledgementTimeout();
            }
            ProduceOperation.this.onComplete();
        }
    }
}
