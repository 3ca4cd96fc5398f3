package io.barnabas.server.replica.append;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.Failures;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.partition.Leader;
import io.barnabas.partition.Partition;
import io.barnabas.server.replica.hosted.HostedPartition;
import io.barnabas.server.replica.hosted.ProducerMemory;
import io.barnabas.server.replica.traffic.ProduceErrors;
import io.barnabas.server.replica.traffic.TrafficMetric;
import io.barnabas.storage.log.AppendContext;
import io.barnabas.storage.log.LeaderAppend;
import io.barnabas.storage.log.LogAppendInfo;
import io.barnabas.storage.log.PartitionLog;
import io.barnabas.storage.producer.ForgottenBatchException;
import io.barnabas.storage.producer.VerificationGuard;
import io.barnabas.storage.validation.AppendOrigin;
import io.barnabas.storage.validation.RecordValidationException;
import io.barnabas.storage.validation.SchemaIds;
import io.barnabas.storage.validation.ValidatedRecords;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One partition's part of a Produce request, and its result. */
public final class PartitionAppend {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionAppend.class);

    private final String topic;
    private final int partition;
    private final ProduceOperation operation;
    private @Nullable MemoryRecords records;
    private boolean isCompressed;
    private @Nullable Decompressed decompressed;
    /** Releases the heap counted for copies; null unless the append has waited with copies. */
    private @Nullable Runnable releaseHeap;

    private long heldHeapBytes;

    private AppendContext context;
    private @Nullable HostedPartition hosted;
    private int nextCheck;
    private @Nullable LogAppendInfo info;
    private int leaderEpoch;
    private volatile Errors error = Errors.NONE;
    private @Nullable ApiException failure;

    PartitionAppend(ProduceOperation operation, String topic, int partition, @Nullable MemoryRecords records) {
        this.operation = operation;
        this.topic = topic;
        this.partition = partition;
        this.records = records;
        this.context = operation.context();
    }

    public String topic() {
        return topic;
    }

    public int partition() {
        return partition;
    }

    /** The append's error: NONE when the records are in the log and, with acks=all, on all in-sync replicas. */
    public Errors error() {
        return error;
    }

    /** The reason why the records were refused. Null if they were not, or if the error has no message. */
    public @Nullable ApiException failure() {
        return failure;
    }

    /** What the append did; null when it failed before. */
    public @Nullable LogAppendInfo info() {
        return info;
    }

    /** The log's start offset for a producer whose records were refused; -1 in the cases in which Apache returns -1. */
    public long logStartOffset() {
        PartitionLog log = hosted == null ? null : hosted.partition().log();
        return log == null || ProduceErrors.isExpected(error) ? -1 : log.logStartOffset();
    }

    /** Refuses the records before they are appended. */
    public void refuse(Errors reason, @Nullable String message) {
        error = reason;
        failure = message == null ? null : new ApiException(reason, message);
        release();
    }

    /** Drops the records and their copies once the append has its result, and reports a refusal. */
    private void release() {
        if (error != Errors.NONE) {
            operation.onRefused(this);
        }
        records = null;
        dropCopies();
    }

    /** Forgets the result of decompression, and releases its heap. */
    void dropCopies() {
        decompressed = null;
        heldHeapBytes = 0;
        if (releaseHeap != null) {
            releaseHeap.run();
            releaseHeap = null;
        }
    }

    /** The heap of what was made of compressed records. It can be a thousand times their size. */
    long decompressedBytes() {
        if (decompressed == null) {
            return 0;
        }
        ValidatedRecords valid = decompressed.valid();
        return (valid != null && valid.rewritten() ? valid.records().sizeInBytes() : 0)
                + (decompressed.schemas() == null ? 0 : decompressed.schemas().heapBytes());
    }

    /**
     * Counts the copies against the heap of the user's requests, until the append has its result. Call it before each wait.
     *
     * @param moreBytes what the check keeps beside {@link #decompressedBytes}
     * @return false if there is no room. The append must be rejected then
     */
    boolean tryHoldCopies(long moreBytes) {
        long bytes = decompressedBytes() + moreBytes;
        if (bytes <= heldHeapBytes) {
            return true;
        }
        Runnable releaseMore = operation.tryHoldHeap(bytes - heldHeapBytes);
        if (releaseMore == null) {
            return false;
        }
        Runnable releaseEarlier = releaseHeap;
        heldHeapBytes = bytes;
        releaseHeap = releaseEarlier == null
                ? releaseMore
                : () -> {
                    releaseEarlier.run();
                    releaseMore.run();
                };
        return true;
    }

    /** Marks a producer's records as compressed, so that they are not decompressed without a limit. Call before {@link #start}. */
    public void markCompressed() {
        isCompressed = true;
    }

    boolean isCompressed() {
        return isCompressed;
    }

    RequestDecompression decompression() {
        return operation.decompression();
    }

    /** The result of decompression; null unless the records need a codec, and have been read. */
    @Nullable
    Decompressed decompressed() {
        return decompressed;
    }

    void decompressed(@Nullable Decompressed result) {
        // At once, because many batches are validated before the first of them is answered.
        decompressed = result != null && result.failure() instanceof ApiException refusal
                ? new Decompressed(result.schemas(), null, operation.withFewRecordErrors(refusal))
                : result;
    }

    boolean countsTime() {
        return operation.countsTime();
    }

    void addTimeNs(long durationNs) {
        operation.addTimeNs(durationNs);
    }

    /** Sets the records to append. Call before {@link #start}. */
    void replaceRecords(MemoryRecords batch) {
        records = batch;
    }

    /** Hands the append to its partition; {@link ProduceOperation#onAppended} follows, now or later. */
    public void start(HostedPartition target) {
        hosted = target;
        if (target.isHanging()) {
            refuseForHang();
        } else if (!AppendQueue.of(target).add(this, operation.turnEnd())) {
            refuse(Errors.REQUEST_TIMED_OUT, "Too many requests wait for partition " + topic + "-" + partition);
            operation.onAppended();
        }
    }

    boolean tryWaitForDisk() {
        return operation.tryWaitForDisk();
    }

    /** Completes an append that has not begun, because its partition's disk hangs. */
    void refuseForHang() {
        refuse(Errors.KAFKA_STORAGE_ERROR, "The disk of partition " + topic + "-" + partition + " does not respond");
        notifyOperation();
    }

    int sizeInBytes() {
        return records().sizeInBytes();
    }

    /** The records. Call it only until the append has its result. */
    MemoryRecords records() {
        return requireNonNull(records);
    }

    /** The first batch, or null if the append has none or has dropped its records. */
    @Nullable
    RecordBatch firstBatch() {
        return records == null ? null : records.firstBatch();
    }

    /** Whether the records are the marker that ends a transaction. */
    boolean isMarker() {
        return context.origin() == AppendOrigin.COORDINATOR;
    }

    boolean isMarkerOfVersion1() {
        return isMarker() && context.guard() != VerificationGuard.RAISES_EPOCH;
    }

    /** The connection of the producer. Its batches keep their order. */
    String connection() {
        return operation.connection();
    }

    /** The source of the existing schema ids. Null if the records do not come from a producer. */
    @Nullable
    SchemaIds schemaIds() {
        return operation.schemaIds();
    }

    /** Sets what the log checks when it writes the records. */
    void context(AppendContext conditions) {
        context = conditions;
    }

    /**
     * Runs the remaining checks in their order.
     *
     * @return true if the caller must append the records; false if a check has kept or rejected them
     */
    boolean runChecks() {
        List<AppendCheck> checks = AppendQueue.of(hosted()).checks();
        while (nextCheck < checks.size()) {
            if (!apply(run(checks.get(nextCheck++)))) {
                return false;
            }
        }
        return true;
    }

    /** Continues with the result of the check that kept the append. */
    void resume(AppendCheck.Result result) {
        assert hosted().owner().isCurrent();
        if (apply(result) && runChecks()) {
            appendAll(hosted(), List.of(this));
        }
    }

    private AppendCheck.Result run(AppendCheck check) {
        try {
            return check.check(this);
        } catch (RuntimeException | Error e) {
            LOG.error("Error while checking an append to partition {}-{}", topic, partition, Failures.triage(e));
            return new AppendCheck.Reject(new ApiException(Errors.UNKNOWN_SERVER_ERROR));
        }
    }

    /** The result of a check that fails. Unless the records are invalid, the producer's later batches must not overtake their retry. */
    AppendCheck.Result rejection(ApiException refusal) {
        RecordBatch batch = refusal.error() == Errors.INVALID_RECORD ? null : firstBatch();
        if (batch != null && batch.hasProducerId() && hosted().partition().state() instanceof Leader) {
            hosted().partition().log().awaitRetry(batch.producerId(), batch.producerEpoch(), batch.baseSequence());
        }
        return rejectionWithoutState(refusal);
    }

    /** The check that refuses a batch if there is no heap for the producer state that it adds. The log keeps nothing of it. */
    AppendCheck.Result checkProducerMemory(ProducerMemory memory, RefusedFirstBatches refusals) {
        RecordBatch batch = memory.isTight() && !isMarker() ? firstBatch() : null;
        if (batch == null
                || !batch.hasProducerId()
                || !(hosted().partition().state() instanceof Leader)
                || memory.admit(operation.user(), hosted().partition().log().producerBatches(batch.producerId()))) {
            return AppendCheck.Step.CONTINUE;
        }
        refusals.add(this, batch);
        // All producers retry after this error, and none refreshes its metadata because of it.
        return rejectionWithoutState(new RecordValidationException(
                Errors.NOT_ENOUGH_REPLICAS,
                "The broker has no heap for further producer state. " + ProducerMemory.CURE,
                List.of()));
    }

    private AppendCheck.Result rejectionWithoutState(ApiException refusal) {
        hosted().traffic().mark(TrafficMetric.TOTAL_PRODUCE_REQUESTS, 1);
        hosted().traffic().mark(TrafficMetric.FAILED_PRODUCE_REQUESTS, 1);
        return new AppendCheck.Reject(refusal);
    }

    /** Applies the result of a check, and completes a rejected append. Returns whether the append continues. */
    private boolean apply(AppendCheck.Result result) {
        if (result instanceof AppendCheck.Reject reject) {
            error = reject.reason().error();
            failure = operation.withFewRecordErrors(reject.reason());
            release();
            notifyOperation();
        }
        return result == AppendCheck.Step.CONTINUE;
    }

    /**
     * Notifies the operation that this append has finished. A failure is only logged, so that the other appends of the group still get
     * their responses.
     */
    private void notifyOperation() {
        try {
            operation.onAppended();
        } catch (RuntimeException | Error e) {
            LOG.error("Error while answering an append to partition {}-{}", topic, partition, Failures.triage(e));
        }
    }

    /** How the records are verified if they begin a transaction, null when they are not. */
    @Nullable
    TransactionCheck transactionCheck() {
        return operation.check();
    }

    /** Appends batches that came together; each has its own outcome. */
    static void appendAll(HostedPartition hosted, List<PartitionAppend> group) {
        if (group.isEmpty()) {
            return;
        }
        List<LeaderAppend> batches = new ArrayList<>(group.size());
        for (int i = 0; i < group.size(); i++) {
            batches.add(group.get(i).toLeaderAppend());
        }
        boolean countsTime = countsTime(group);
        long beginNs = countsTime ? hosted.owner().nanoseconds() : 0;
        try {
            Partition target = hosted.partition();
            long highWatermark = target.log() == null ? -1 : target.log().highWatermark();
            target.appendAsLeader(batches);
            // Before onHighWatermark: the listener must know a marker when it learns that the marker is committed.
            for (int i = 0; i < group.size(); i++) {
                if (batches.get(i).failure() == null) {
                    group.get(i).operation.onAppended(hosted, batches.get(i).infoOrThrow());
                }
            }
            if (target.log().highWatermark() != highWatermark) {
                hosted.onHighWatermark();
            }
            hosted.onLogEnd();
        } catch (RuntimeException | Error e) {
            RuntimeException failure = Failures.triage(e);
            for (int i = 0; i < batches.size(); i++) {
                if (!batches.get(i).isSettled()) {
                    batches.get(i).refuse(failure);
                }
            }
            // The log may have grown before the failure.
            hosted.onFetchChange();
        }
        if (countsTime) {
            shareTime(group, hosted.owner().nanoseconds() - beginNs);
        }
        try {
            hosted.traffic().onProduced(batches);
        } finally {
            int leaderEpoch = hosted.partition().state().leaderEpoch();
            for (int i = 0; i < group.size(); i++) {
                group.get(i).finish(batches.get(i), leaderEpoch);
            }
        }
    }

    private static boolean countsTime(List<PartitionAppend> group) {
        for (int i = 0; i < group.size(); i++) {
            if (group.get(i).operation.countsTime()) {
                return true;
            }
        }
        return false;
    }

    /** Divides the time of a group among its appends. The appends were one write, so the time of each is estimated by its size. */
    private static void shareTime(List<PartitionAppend> group, long totalNs) {
        long totalBytes = 0;
        for (PartitionAppend append : group) {
            totalBytes += append.sizeInBytes();
        }
        for (PartitionAppend append : group) {
            append.operation.addTimeNs(totalNs * append.sizeInBytes() / Math.max(totalBytes, 1));
        }
    }

    private LeaderAppend toLeaderAppend() {
        LeaderAppend append = new LeaderAppend(records(), context, operation.requiredAcks() == Partition.ACKS_ALL);
        if (decompressed != null && decompressed.failure() != null) {
            append.refuse(decompressed.failure());
        } else if (decompressed != null && decompressed.valid() != null) {
            append.validated(decompressed.valid());
        }
        return append;
    }

    private void finish(LeaderAppend batch, int epoch) {
        leaderEpoch = epoch;
        try {
            info = batch.infoOrThrow();
        } catch (ForgottenBatchException e) {
            dropCopies();
            AppendQueue.of(hosted()).duplicates().add(this, e, epoch);
            return;
        } catch (ApiException e) {
            error = e.error();
            // The record errors of a decompressed batch have been counted already.
            failure = decompressed == null ? operation.withFewRecordErrors(e) : e;
        } catch (RuntimeException e) {
            LOG.error("Error processing append operation on partition {}-{}", topic, partition, e);
            error = Errors.UNKNOWN_SERVER_ERROR;
        }
        release();
        if (error == Errors.NONE && hosted().partition().isFenced()) {
            // The write has waited for the disk, and another replica may lead by now.
            error = Errors.NOT_LEADER_OR_FOLLOWER;
        }
        notifyOperation();
    }

    /** Completes the append with the result of the search for the batch's original. Exactly one argument is null. */
    void finishSearch(@Nullable LogAppendInfo original, @Nullable ApiException refusal) {
        info = original;
        failure = refusal;
        error = refusal == null ? Errors.NONE : refusal.error();
        release();
        notifyOperation();
    }

    /** The partition. Call it only after {@link #start}. */
    HostedPartition hosted() {
        return requireNonNull(hosted);
    }

    /** Checks the acknowledgement. Returns whether the append has a final result, either success or an error. */
    boolean isAcknowledged() {
        if (error != Errors.NONE || info == null) {
            return true;
        }
        Errors outcome = hosted().partition().acknowledgement(info.lastOffset() + 1, leaderEpoch);
        if (outcome == null) {
            return false;
        }
        error = outcome;
        return true;
    }

    /** Fails the append with REQUEST_TIMED_OUT unless the ISR has acknowledged it. */
    void onAcknowledgementTimeout() {
        if (!isAcknowledged()) {
            error = Errors.REQUEST_TIMED_OUT;
        }
    }
}
