package io.barnabas.simulation.invariant;

import io.barnabas.simulation.disk.StoredBatch;

/**
 * A transaction that is open in a partition is open at its coordinator, and includes this partition (KIP-890). Otherwise
 * no marker ends it: it hangs, or the producer's next transaction commits its records.
 */
final class TransactionsAreVerified extends Invariant {
    private final MarkersFollowDecisions coordinators;

    TransactionsAreVerified(Histories histories, MarkersFollowDecisions coordinators) {
        super(histories);
        this.coordinators = coordinators;
    }

    @Override
    void onCommitted(PartitionHistory history, StoredBatch batch) {
        if (history.partition.topic().equals(MarkersFollowDecisions.TOPIC)) {
            histories.all().forEach(this::check);
        } else if (batch.view().isTransactional()) {
            check(history);
        }
    }

    private void check(PartitionHistory history) {
        history.transactions.open().forEach((producerId, firstOffset) -> {
            if (!coordinators.isOpen(producerId, history.partition) && histories.forgiven() == 0) {
                violated("producer " + producerId + " has a transaction from offset " + firstOffset + " of " + history
                        + " that its coordinator will not end");
            }
        });
    }
}
