package io.barnabas.storage.producer;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.validation.AppendOrigin;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The state of the producers of one partition. Before an append, {@link #findDuplicate} and {@link
 * #throwIfNotAppendable} decide without changing anything. After the append, only {@link #replay} changes the state, on
 * leaders, on followers and in recovery. So a refused batch leaves no trace.
 *
 * <p>Not thread-safe.
 */
public final class ProducerStateManager {
    /** The heap of a verification or an awaited retry. */
    private static final long VERIFICATION_BYTES = 120;

    private final TopicPartition topicPartition;
    private final IntSupplier producerIdExpirationMs;
    private final KnownProducers producers = new KnownProducers();
    private final OngoingTransactions transactions = new OngoingTransactions();
    private final Verifications verifications = new Verifications();
    /** The producers whose first batch was refused for the moment. */
    private final Verifications retries = new Verifications();

    private final ExpiredProducers expired = new ExpiredProducers();

    private long mapEndOffset;

    /**
     * Creates a state without producers.
     *
     * @param producerIdExpirationMs producer.id.expiration.ms: after how long without a batch a producer is forgotten
     */
    public ProducerStateManager(TopicPartition topicPartition, IntSupplier producerIdExpirationMs) {
        this.topicPartition = topicPartition;
        this.producerIdExpirationMs = producerIdExpirationMs;
    }

    /**
     * Finds a batch with the same producer, epoch and sequence numbers among the last five in the log. The response to a duplicate has its
     * first offset and timestamp. For batches of clients only.
     */
    public Optional<BatchMetadata> findDuplicate(RecordBatch batch) {
        if (!batch.hasProducerId()) {
            return Optional.empty();
        }
        ProducerStateEntry entry = producers.get(batch.producerId());
        return entry == null ? Optional.empty() : Optional.ofNullable(entry.findDuplicate(batch));
    }

    /**
     * Begins to verify that a producer may write here within its transaction (KIP-890), or continues a running
     * verification.
     *
     * @param sequence the sequence number of the first record to write; -1 for a coordinator's
     * @return the guard that the append must pass after the coordinator has confirmed; null if the producer's
     *     transaction is open here, and no verification is necessary
     */
    public @Nullable VerificationGuard startVerification(
            long producerId, short producerEpoch, int sequence, long nowMs) {
        ProducerStateEntry entry = producers.get(producerId);
        return isOpen(entry, producerEpoch) ? null : verifications.start(producerId, producerEpoch, sequence, nowMs);
    }

    /**
     * Records that a producer's batch was refused with a retriable error. If the producer is unknown, its later batches
     * are refused until the retry arrives. For a known producer, the sequence numbers ensure that.
     */
    public void awaitRetry(long producerId, short producerEpoch, int sequence, long nowMs) {
        if (producers.get(producerId) == null) {
            retries.start(producerId, producerEpoch, sequence, nowMs);
        }
    }

    /**
     * Decides whether a leader may append the batch.
     *
     * @param firstOffset the offset its first record would get
     * @param guard what {@link #startVerification} gave, {@link VerificationGuard#ALREADY_OPEN} if it gave none, or null
     *     if transactions are not verified
     * @throws ApiException INVALID_PRODUCER_EPOCH, OUT_OF_ORDER_SEQUENCE_NUMBER, INVALID_TXN_STATE or
     *     TRANSACTION_COORDINATOR_FENCED
     * @throws io.barnabas.common.record.InvalidRecordException when it is a control batch that does not parse
     */
    public void throwIfNotAppendable(
            RecordBatch batch, long firstOffset, AppendOrigin origin, @Nullable VerificationGuard guard) {
        if (!batch.hasProducerId() || origin == AppendOrigin.REPLICATION) {
            return;
        }
        ProducerStateEntry entry = producers.get(batch.producerId());
        if (guard != null && !batch.isControlBatch()) {
            throwIfUnverified(batch, entry, guard);
        }
        if (entry != null) {
            new AppendRules(topicPartition, entry, firstOffset).throwIfBroken(batch, origin);
        }
        if (guard == VerificationGuard.RAISES_EPOCH && isOpen(entry, batch.producerEpoch())) {
            throw new ApiException(
                    Errors.INVALID_PRODUCER_EPOCH,
                    "The marker of producer " + batch.producerId() + " in " + topicPartition
                            + " is late: the next transaction has begun with its epoch " + batch.producerEpoch());
        }
        // While a transaction is open, a verification belongs to the next epoch.
        if (origin == AppendOrigin.CLIENT && !batch.isControlBatch() && !isOpen(entry, batch.producerEpoch())) {
            throwIfOvertaking(batch, firstOffset);
        }
    }

    /**
     * Refuses a batch in the middle of an unknown idempotent producer's sequence for the moment. The batches before it
     * may still come from the previous leader, and could not be written after it. Producers retry. Transactions do not
     * need this check, because they are written completely or have no effect. Nor does a batch that directly
     * follows the last one of an expired producer, because the batches before it have been written.
     *
     * @throws ApiException NOT_ENOUGH_REPLICAS
     */
    public void throwIfBeginningIsMissing(RecordBatch batch) {
        if (batch.hasProducerId()
                && !batch.isTransactional()
                && batch.baseSequence() > 0
                && producers.get(batch.producerId()) == null
                && !expired.isContinuedBy(batch)) {
            throw new ApiException(
                    Errors.NOT_ENOUGH_REPLICAS,
                    "Nothing is known of producer " + batch.producerId() + " in partition " + topicPartition
                            + " since the leader changed: sequence number " + batch.baseSequence()
                            + " has to wait for the ones before it");
        }
    }

    /** Whether a batch of this epoch begins no transaction. With a newer epoch it does, though the previous one awaits its marker. */
    private static boolean isOpen(@Nullable ProducerStateEntry entry, short epoch) {
        return entry != null && entry.hasOngoingTransaction() && epoch <= entry.producerEpoch();
    }

    private void throwIfUnverified(RecordBatch batch, @Nullable ProducerStateEntry entry, VerificationGuard guard) {
        boolean isFenced = entry != null && batch.producerEpoch() < entry.producerEpoch();
        if (batch.isTransactional()
                && !isFenced
                && !isOpen(entry, batch.producerEpoch())
                && !verifications.isValid(batch.producerId(), guard)) {
            throw new ApiException(Errors.INVALID_TXN_STATE, "Record was not part of an ongoing transaction");
        }
    }

    private void throwIfOvertaking(RecordBatch batch, long firstOffset) {
        int unverified = verifications.lowestSequenceBefore(batch);
        int lowest = unverified == RecordBatch.NO_SEQUENCE ? retries.lowestSequenceBefore(batch) : unverified;
        if (lowest != RecordBatch.NO_SEQUENCE) {
            throw new ApiException(
                    Errors.OUT_OF_ORDER_SEQUENCE_NUMBER,
                    "Out of order sequence number for producer " + batch.producerId() + " at offset " + firstOffset
                            + " in partition " + topicPartition + ": " + batch.baseSequence()
                            + " (incoming seq. number), " + lowest + " (earliest seen sequence)");
        }
    }

    /**
     * Applies a batch that is in the log, with the offsets in its header.
     *
     * @return the transaction that the batch ended, if any. Pass it to {@link #completeTxn}
     */
    public Optional<CompletedTxn> replay(RecordBatch batch) {
        updateMapEndOffset(batch.nextOffset());
        if (!batch.hasProducerId()) {
            return Optional.empty();
        }
        if (batch.isTransactional()) {
            verifications.end(batch.producerId());
        }
        retries.end(batch.producerId());
        if (batch.isControlBatch()) {
            return replayMarker(batch);
        }
        replayData(batch);
        return Optional.empty();
    }

    /**
     * Records that a replayed batch has just come from its producer. Producers expire by their timestamps. So Apache forgets one that sends
     * old records at each check and each start, and stores its next retry twice. Such a producer therefore gets the broker's time, which
     * the snapshots keep. A transaction keeps its producer, and its marker has the broker's time.
     */
    public void onSent(RecordBatch batch, long nowMs) {
        if (batch.hasProducerId()
                && !batch.isTransactional()
                && batch.maxTimestamp() < nowMs - producerIdExpirationMs.getAsInt() / 2) {
            producers.update(batch.producerId(), entry -> entry.setLastTimestamp(nowMs));
        }
    }

    /** Whether the batch is a marker that would only add a producer which has expired already. A log can hold millions of them. */
    public boolean isExpiredMarker(RecordBatch batch, long expiryTimeMs) {
        return batch.isControlBatch()
                && expiryTimeMs - batch.maxTimestamp() >= producerIdExpirationMs.getAsInt()
                && producers.get(batch.producerId()) == null;
    }

    private void replayData(RecordBatch batch) {
        BatchMetadata added = new BatchMetadata(
                batch.lastSequence(), batch.lastOffset(), batch.lastOffsetDelta(), batch.maxTimestamp());
        ProducerStateEntry entry = producers.update(
                batch.producerId(), each -> each.addBatch(batch.producerEpoch(), batch.partitionLeaderEpoch(), added));
        if (batch.isTransactional() && !entry.hasOngoingTransaction()) {
            entry.beginTransaction(batch.baseOffset());
            transactions.begin(entry.producerId(), batch.baseOffset());
        }
    }

    private Optional<CompletedTxn> replayMarker(RecordBatch batch) {
        EndTransactionMarker marker = batch.endTransactionMarker();
        if (marker == null) {
            // Compaction emptied the batch, or it is another kind of control record. It does not affect the producer.
            return Optional.empty();
        }
        ProducerStateEntry before = producers.get(batch.producerId());
        OptionalLong firstOffset = before == null ? OptionalLong.empty() : before.currentTxnFirstOffset();
        producers.update(
                batch.producerId(),
                entry -> entry.endTransaction(batch.producerEpoch(), marker.coordinatorEpoch(), batch.maxTimestamp()));
        // A marker without data before it changes neither the last stable offset nor the transaction index.
        return firstOffset.isPresent()
                ? Optional.of(new CompletedTxn(
                        batch.producerId(),
                        firstOffset.getAsLong(),
                        batch.baseOffset(),
                        marker.controlType() == ControlRecordType.ABORT))
                : Optional.empty();
    }

    /** The last stable offset after this transaction is completed. The transaction index stores it. */
    public long lastStableOffset(CompletedTxn completed) {
        return transactions.firstOffsetOfOthers(completed.producerId()).orElse(completed.lastOffset() + 1);
    }

    /** Ends a transaction that {@link #replay} returned: it stays unstable until its marker is replicated. */
    public void completeTxn(CompletedTxn completed) {
        transactions.complete(completed);
    }

    /** The first offset of the first transaction that is open, or whose marker is not below the high watermark. */
    public OptionalLong firstUnstableOffset() {
        return transactions.firstUnstableOffset();
    }

    /** The first offset of the first transaction that has no marker yet. */
    public OptionalLong firstUndecidedOffset() {
        return transactions.firstUndecidedOffset();
    }

    /** Makes the transactions stable whose markers are below the high watermark. */
    public void onHighWatermarkUpdated(long highWatermark) {
        transactions.forgetCompletedBelow(highWatermark);
    }

    /** Forgets producers that have been silent too long at {@code expiryTimeMs}, and have no open transaction. */
    public void removeExpiredProducers(long nowMs, long expiryTimeMs) {
        List<ProducerStateEntry> entries = producers.all();
        for (ProducerStateEntry entry : entries) {
            // Clients choose the timestamps. With Apache, a producer with one in the future takes heap for ever.
            if (entry.lastTimestamp() > nowMs + producerIdExpirationMs.getAsInt()) {
                entry.setLastTimestamp(nowMs);
            } else if (isExpired(entry, expiryTimeMs)) {
                expired.add(entry);
            }
        }
        if (entries.removeIf(entry -> isExpired(entry, expiryTimeMs))) {
            producers.reset(entries);
        }
        verifications.removeOlderThan(producerIdExpirationMs.getAsInt(), nowMs);
        retries.removeOlderThan(producerIdExpirationMs.getAsInt(), nowMs);
    }

    private boolean isExpired(ProducerStateEntry entry, long nowMs) {
        return !entry.hasOngoingTransaction() && nowMs - entry.lastTimestamp() >= producerIdExpirationMs.getAsInt();
    }

    /** The offset up to which the log has been replayed. */
    public long mapEndOffset() {
        return mapEndOffset;
    }

    /** Sets the replayed offset after batches without producers were appended or skipped. */
    public void updateMapEndOffset(long offset) {
        mapEndOffset = offset;
    }

    /** The state of a producer. */
    public Optional<ProducerStateEntry> lastEntry(long producerId) {
        return Optional.ofNullable(producers.get(producerId));
    }

    /** The number of a producer's batches whose heap is counted; -1 if the producer is unknown. */
    public int batchCount(long producerId) {
        ProducerStateEntry entry = producers.get(producerId);
        return entry == null ? -1 : entry.countedBatches();
    }

    /** Returns a new list of all known producers. The entries themselves may still change. */
    public List<ProducerStateEntry> activeProducers() {
        return producers.all();
    }

    /** The producers that a snapshot contains: the known ones, and those that have expired last. */
    public List<ProducerStateEntry> snapshotEntries() {
        List<ProducerStateEntry> entries = expired.entries();
        entries.addAll(producers.all());
        return entries;
    }

    /** Returns the current state of all known producers by id. Later appends do not change it. */
    public List<ProducerStateEntry> describeProducers() {
        return producers.all().stream().map(ProducerStateEntry::copy).toList();
    }

    public int producerIdCount() {
        return producers.size();
    }

    /** The heap of the known producers, and of those that are being verified or whose retry is awaited. */
    public long heapBytes() {
        return producers.bytes() + VERIFICATION_BYTES * (verifications.size() + retries.size());
    }

    public boolean isEmpty() {
        return producers.size() == 0 && transactions.isEmpty();
    }

    /** Deletes the whole state and continues at this offset. */
    public void truncateFullyAndStartAt(long offset) {
        producers.reset(List.of());
        transactions.clear();
        verifications.clear();
        retries.clear();
        expired.clear();
        mapEndOffset = offset;
    }

    /** Forgets the completed transactions below the new log start offset. */
    public void onLogStartOffsetIncremented(long logStartOffset) {
        transactions.forgetCompletedBelow(logStartOffset);
        mapEndOffset = Math.max(mapEndOffset, logStartOffset);
    }

    /** Replaces the state with a snapshot of this offset, without producers that have expired. */
    public void load(Collection<ProducerStateEntry> entries, long snapshotOffset, long nowMs) {
        truncateFullyAndStartAt(snapshotOffset);
        List<ProducerStateEntry> live = new ArrayList<>();
        for (ProducerStateEntry entry : entries) {
            if (isExpired(entry, nowMs)) {
                expired.add(entry);
            } else {
                entry.onLoadedFromSnapshot();
                live.add(entry);
                entry.currentTxnFirstOffset().ifPresent(offset -> transactions.begin(entry.producerId(), offset));
            }
        }
        producers.reset(live);
    }
}
