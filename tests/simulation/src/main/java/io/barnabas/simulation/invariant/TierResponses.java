package io.barnabas.simulation.invariant;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.simulation.client.SimHistorian;
import io.barnabas.simulation.client.TierWitness;
import io.barnabas.simulation.disk.StoredBatch;
import io.barnabas.simulation.disk.WatchedLog;
import io.barnabas.simulation.world.EventQueue;

/** Compares the responses about old records with the committed ones. {@link ClientWitness} checks the records themselves. */
final class TierResponses implements TierWitness {
    private final Histories histories;
    private final TierLedger ledger;
    private final EventQueue queue;

    TierResponses(Histories histories, TierLedger ledger, EventQueue queue) {
        this.histories = histories;
        this.ledger = ledger;
        this.queue = queue;
    }

    /** Returns null if nothing is promised about the partition. */
    private PartitionHistory promised(TopicPartition partition) {
        PartitionHistory history = histories.of(partition);
        return history == null || history.forgiven || ledger.isForgiven() ? null : history;
    }

    private void fail(String rule, TopicPartition partition, String message) {
        queue.fail(new InvariantViolation(rule, partition + ": " + message));
    }

    @Override
    public void onDeleting(TopicPartition partition, long offset) {
        PartitionHistory history = histories.of(partition);
        history.deletableBelow = Math.max(history.deletableBelow, offset);
    }

    @Override
    public Runnable onGivingUpTier(TopicPartition partition) {
        PartitionHistory history = histories.of(partition);
        history.requestsToLeaveTier++;
        return () -> {
            history.requestsToLeaveTier--;
            onDeleting(partition, history.highestLocalStart);
        };
    }

    @Override
    public void onListed(TopicPartition partition, long timestamp, long offset, long knownEnd) {
        PartitionHistory history = promised(partition);
        if (history == null) {
            return;
        }
        if (timestamp >= 0) {
            checkSearch(history, timestamp, offset, knownEnd);
        } else if (offset > (timestamp == SimHistorian.EARLIEST ? history.highestStart : history.committedEnd())) {
            fail("SearchesMissNothing", partition, "ListOffsets has returned " + offset + " for " + timestamp);
        }
    }

    private void checkSearch(PartitionHistory history, long timestamp, long offset, long knownEnd) {
        if (offset >= 0 && offset < history.highestLocalStart) {
            ledger.count("searches that end in the tier");
        }
        for (StoredBatch batch : history.committed) {
            boolean matches = batch.maxTimestamp() >= timestamp;
            boolean isSkipped =
                    batch.lastOffset() >= history.highestStart && batch.lastOffset() < (offset < 0 ? knownEnd : offset);
            boolean isFound = batch.baseOffset() <= offset && offset <= batch.lastOffset();
            if (matches ? isSkipped : isFound) {
                fail(
                        "SearchesMissNothing",
                        history.partition,
                        "the search for time " + timestamp + " has found offset " + offset + ", but " + batch
                                + " has time " + batch.maxTimestamp());
            }
        }
    }

    @Override
    public void onOutOfRange(TopicPartition partition, long offset) {
        PartitionHistory history = promised(partition);
        if (history != null && offset >= history.highestStart) {
            fail(
                    "ReadersMissNothing",
                    partition,
                    "offset " + offset + " is out of range, but the log starts at " + history.highestStart);
        }
    }

    /** Also for forgiven partitions, whose tier has the copies of other lineages. */
    @Override
    public void onReadAtRest(TopicPartition partition, RecordBatch batch) {
        WatchedLog log = TierLiveness.leaderLog(histories, histories.of(partition));
        if (log != null
                && batch.lastOffset() >= log.logStartOffset()
                && log.epochForOffset(batch.lastOffset()) != batch.partitionLeaderEpoch()) {
            fail(
                    "ReadersSeeOneLineage",
                    partition,
                    "a consumer has read " + StoredBatch.of(batch) + ", but the leader has the epochs "
                            + log.real().leaderEpochCache().epochEntries());
        }
    }
}
