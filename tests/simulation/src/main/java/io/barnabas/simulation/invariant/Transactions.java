package io.barnabas.simulation.invariant;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.record.Record;
import io.barnabas.simulation.disk.StoredBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The known transactions and the rules about them. */
public final class Transactions {
    final Histories histories;
    final TransactionLedger ledger = new TransactionLedger();
    final MarkersFollowDecisions markers;
    private final ExactlyOnce exactlyOnce = new ExactlyOnce();
    private final TransactionsAreAtomic atomic;
    private final ConsumerGroups groups;
    private final Map<String, Integer> counts = new TreeMap<>();

    public Transactions(Histories histories) {
        this.histories = histories;
        this.groups = new ConsumerGroups(histories);
        this.markers = new MarkersFollowDecisions(histories, this::count);
        this.atomic = new TransactionsAreAtomic(histories, ledger, exactlyOnce, markers);
    }

    /** The rules in the order of their notifications. */
    List<Invariant> invariants() {
        return List.of(groups, markers, atomic, new TransactionsAreVerified(histories, markers));
    }

    /** The committed state of the groups. */
    public ConsumerGroups groups() {
        return groups;
    }

    /** How many transactions were committed. */
    public long committed() {
        return ledger.committed();
    }

    /** Counts a case that tests demand. */
    public void count(String name) {
        counts.merge(name, 1, Integer::sum);
    }

    /** How often each case has occurred. */
    public Map<String, Integer> counts() {
        return counts;
    }

    /** Incomplete transactions: open ones, and those that are not committed in every partition. */
    public List<String> unfinished() {
        List<String> unfinished = new ArrayList<>(markers.unfinished());
        for (PartitionHistory history : histories.all()) {
            if (!history.transactions.open().isEmpty() && histories.exists(history)) {
                unfinished.add(history + " has open transactions, by producer id and first offset: "
                        + history.transactions.open());
            }
        }
        unfinished.addAll(ledger.incomplete());
        return unfinished;
    }

    /** Returns a group's committed offset for a partition; -1 if it has none. */
    public long groupOffset(String group, TopicPartition partition) {
        return exactlyOnce.offset(group, partition.toString());
    }

    /**
     * Compares a group's committed offsets with the outputs, after all transactions have ended.
     *
     * @throws InvariantViolation when they do not agree
     */
    public void audit(String group, List<TopicPartition> inputs) {
        for (TopicPartition input : inputs) {
            List<Long> offsets = new ArrayList<>();
            for (StoredBatch batch : histories.of(input).committed) {
                if (!batch.view().isControlBatch()) {
                    for (Record record : batch.view()) {
                        offsets.add(record.offset());
                    }
                }
            }
            List<String> gaps = exactlyOnce.gaps(group, input.toString(), offsets);
            if (!gaps.isEmpty()) {
                throw new InvariantViolation("ExactlyOnce", String.join("; ", gaps));
            }
        }
    }
}
