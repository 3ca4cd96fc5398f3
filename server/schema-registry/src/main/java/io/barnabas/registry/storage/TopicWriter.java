package io.barnabas.registry.storage;

import io.barnabas.clients.admin.OffsetSpec;
import io.barnabas.clients.errors.TimeoutException;
import io.barnabas.clients.partition.LeaderClient;
import io.barnabas.clients.partition.PartitionLeader;
import io.barnabas.clients.partition.PartitionTarget;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Sleep;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatchBuilder;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Appends to the topic if nothing was appended since it was read. For one thread at a time.
 *
 * <p>A batch is sent again until the topic shows whether it was written, because its sequence number prevents a duplicate. So a lost
 * connection or a new leader does no harm.
 */
final class TopicWriter implements AutoCloseable {
    private static final long RETRY_BACKOFF_MS = 50;
    /** The errors with which the leader refuses the sequence number of a batch, without appending it. */
    private static final Set<Errors> REFUSALS = EnumSet.of(
            Errors.OUT_OF_ORDER_SEQUENCE_NUMBER,
            Errors.DUPLICATE_SEQUENCE_NUMBER,
            Errors.INVALID_PRODUCER_EPOCH,
            Errors.UNKNOWN_PRODUCER_ID);

    private final PartitionTarget target;
    private final LeaderClient client;
    private final ReadPosition position;

    TopicWriter(TopicPartition partition, LeaderClient client, ReadPosition position) {
        this.target = PartitionTarget.byName(partition);
        this.client = client;
        this.position = position;
    }

    /** Waits until everything has been read that is in the topic now. */
    void catchUp(long timeoutMs) throws InterruptedException {
        long deadlineMs = client.nowMs() + timeoutMs;
        while (true) {
            try {
                long end = client.awaitLeader(target, deadlineMs).offset(OffsetSpec.LATEST, leftMs(deadlineMs));
                position.await(end, leftMs(deadlineMs));
                return;
            } catch (TimeoutException e) {
                throw e;
            } catch (ApiException e) {
                backOffOrThrow(e, deadlineMs);
            }
        }
    }

    private long leftMs(long deadlineMs) {
        return Math.max(1, deadlineMs - client.nowMs());
    }

    private void backOffOrThrow(ApiException failure, long deadlineMs) {
        if (!failure.error().retriable() || client.nowMs() >= deadlineMs) {
            throw failure;
        }
        Sleep.unlessInterrupted(RETRY_BACKOFF_MS);
    }

    /**
     * Appends records as one batch. They have been applied when this returns true.
     *
     * @param at the position at which the records were decided
     * @return false if another registry has written in the meantime
     * @throws TimeoutException if it is unknown whether the records were or will be written
     * @throws ApiException if they cannot be written
     */
    boolean append(ProducerSequence at, List<Change> changes, long timeoutMs) throws InterruptedException {
        long deadlineMs = client.nowMs() + timeoutMs;
        MemoryRecords batch = batch(at, changes);
        position.begin(at, changes);
        while (true) {
            ApiException failure = send(batch, deadlineMs);
            if (failure == null || position.isAppendRead()) {
                return position.awaitAppend(leftMs(deadlineMs));
            }
            if (isRefusal(failure.error(), at)) {
                catchUp(leftMs(deadlineMs));
                if (position.isAppendRead()) {
                    return position.awaitAppend(0);
                }
                position.bumpEpoch(at);
                return false;
            }
            backOffOrThrow(failure, deadlineMs);
        }
    }

    /**
     * Whether the error means that the leader has refused the sequence number. A leader that does not know the producer any more may wait
     * for its earlier batches.
     */
    private static boolean isRefusal(Errors error, ProducerSequence at) {
        return REFUSALS.contains(error) || error == Errors.NOT_ENOUGH_REPLICAS && at.sequence() > 0;
    }

    private static MemoryRecords batch(ProducerSequence at, List<Change> changes) {
        RecordBatchBuilder builder = new RecordBatchBuilder(Compression.NONE)
                .producerState(ReadPosition.PRODUCER_ID, at.epoch(), at.sequence());
        long nowMs = Time.SYSTEM.milliseconds();
        for (Change change : changes) {
            builder.append(nowMs, change.key(), change.value());
        }
        return builder.build();
    }

    /** Returns null if the leader has acknowledged the batch. */
    private ApiException send(MemoryRecords batch, long deadlineMs) throws InterruptedException {
        try {
            PartitionLeader leader = client.awaitLeader(target, deadlineMs);
            long timeoutMs = leftMs(deadlineMs);
            leader.append(batch, (int) timeoutMs, timeoutMs);
            return null;
        } catch (ApiException e) {
            return e;
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
