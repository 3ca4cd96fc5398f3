package io.barnabas.server.replica.append;

import io.barnabas.common.record.RecordBatch;
import io.barnabas.metadata.TopicNames;
import io.barnabas.partition.Leader;
import io.barnabas.partition.Partition;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Keeps a producer's second batch from overtaking its first one, which this broker has refused with a retriable error.
 * A log accepts any sequence number from an unknown producer. It would then refuse every retry of the first batch,
 * until the batch expires in the producer. This typically happens just before the leader of a new topic gets its role.
 *
 * <p>One for all partitions, because a partition may not be hosted yet. Thread-safe.
 */
public final class RefusedFirstBatches implements AppendCheck {
    /**
     * The maximum number of remembered refusals. Many entries are never used, because their producers go to other brokers. All are dropped
     * at either limit.
     */
    private static final int MAX_ENTRIES = 10_000;

    /** The time without a refusal after which all entries are dropped: the default of the producer's delivery.timeout.ms. */
    private static final long MAX_QUIET_MS = 120_000;

    private record Key(String topic, int partition, long producerId) {}

    /** The lowest refused sequence numbers. */
    private final Map<Key, Integer> refused = new ConcurrentHashMap<>();

    private final LongSupplier nowMs;
    private volatile long lastRefusalMs;

    public RefusedFirstBatches(LongSupplier nowMs) {
        this.nowMs = nowMs;
    }

    /**
     * Records a producer's first batch if it was refused with a retriable error. Call before the append's records are released, and before
     * the connection's next batch is checked.
     */
    void onRefused(PartitionAppend append) {
        RecordBatch batch = append.error().retriable() ? append.firstBatch() : null;
        if (batch != null
                && batch.hasProducerId()
                && batch.baseSequence() == 0
                && append.topic().length() <= TopicNames.MAX_LENGTH) {
            add(append, batch);
        }
    }

    /** Records a refused batch, which matters if the log does not know the producer. An expired one can begin with any number. */
    void add(PartitionAppend append, RecordBatch batch) {
        if (refused.size() >= MAX_ENTRIES) {
            refused.clear();
        }
        lastRefusalMs = nowMs.getAsLong();
        refused.merge(new Key(append.topic(), append.partition(), batch.producerId()), batch.baseSequence(), Math::min);
    }

    /** Hands the refusal over to the log, which knows the producers. */
    @Override
    public Result check(PartitionAppend append) {
        if (refused.isEmpty()) {
            return Step.CONTINUE;
        }
        if (nowMs.getAsLong() - lastRefusalMs > MAX_QUIET_MS) {
            refused.clear();
        }
        Partition partition = append.hosted().partition();
        RecordBatch batch = append.firstBatch();
        if (batch == null || !batch.hasProducerId() || !(partition.state() instanceof Leader)) {
            return Step.CONTINUE;
        }
        Integer sequence = refused.remove(new Key(append.topic(), append.partition(), batch.producerId()));
        if (sequence != null) {
            partition.log().awaitRetry(batch.producerId(), batch.producerEpoch(), sequence);
        }
        return Step.CONTINUE;
    }
}
