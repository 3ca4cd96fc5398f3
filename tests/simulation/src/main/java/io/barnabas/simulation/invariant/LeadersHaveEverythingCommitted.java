package io.barnabas.simulation.invariant;

import io.barnabas.partition.PartitionState;
import io.barnabas.simulation.disk.WatchedLog;

/** A new leader has every committed record at its offset, and so every record that was acknowledged with acks=all. */
final class LeadersHaveEverythingCommitted extends Invariant {
    LeadersHaveEverythingCommitted(Histories histories) {
        super(histories);
    }

    @Override
    void onState(int brokerId, PartitionHistory history, WatchedLog log, PartitionState before, PartitionState now) {
        boolean begins = beginsToLead(history, before, now);
        String missing = begins ? history.whatIsMissing(log.files()) : null;
        if (missing != null) {
            violated("broker " + brokerId + " leads " + history + " in leader epoch " + now.leaderEpoch() + ", but "
                    + missing);
        }
    }
}
