package io.barnabas.simulation.invariant;

import io.barnabas.partition.PartitionState;
import io.barnabas.simulation.disk.LogFiles;
import io.barnabas.simulation.disk.WatchedLog;
import java.util.List;

/**
 * A replica whose log is gone does not begin to lead while the other replicas have records. That also holds for forgiven partitions, but
 * not after an unclean election or a term of the foreign controller, which ignores unclean starts.
 */
final class EmptyReplicasYield extends Invariant {
    EmptyReplicasYield(Histories histories) {
        super(histories);
    }

    @Override
    void onState(int brokerId, PartitionHistory history, WatchedLog log, PartitionState before, PartitionState now) {
        if (log.logEndOffset() > 0) {
            history.withoutLog.remove(brokerId);
        } else if (beginsToLead(history, before, now)
                && history.withoutLog.contains(brokerId)
                && !history.isDeleted
                && !histories.hasApacheControlled()
                && !histories.mayElectUncleanly(history)) {
            List<Integer> others = histories.replicas(history).stream()
                    .filter(id -> !history.withoutLog.contains(id))
                    .toList();
            // A replica that a power failure has left without records is elected like any crashed one, and can end in a
            // tie.
            if (!others.isEmpty() && others.stream().allMatch(id -> hasRecords(id, history))) {
                violated("broker " + brokerId + " leads " + history + " without its log, although " + others
                        + " have records");
            }
        }
    }

    private boolean hasRecords(int brokerId, PartitionHistory history) {
        LogFiles log = histories.log(brokerId, history);
        return log != null && log.endOffset() > 0;
    }
}
