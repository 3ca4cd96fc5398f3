package io.barnabas.simulation.invariant;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.record.Record;
import io.barnabas.metadata.Tiering;
import io.barnabas.partition.PartitionState;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.client.TierWitness;
import io.barnabas.simulation.disk.StoredBatch;
import io.barnabas.simulation.disk.WatchedLog;
import io.barnabas.simulation.tier.SimBucket;
import io.barnabas.simulation.tier.StoredSegment;
import io.barnabas.simulation.tier.TieredTopic;
import io.barnabas.simulation.world.EventQueue;
import io.barnabas.storage.tier.RemoteSegment.State;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The rules of tiered storage that hold at every moment. Each failure names its rule. */
public final class TierRules extends Invariant {
    private final EventQueue queue;
    private final TierLedger ledger;
    private final Map<String, TieredTopic> topics = new TreeMap<>();
    private final IdentityHashMap<WatchedLog, Seen> seen = new IdentityHashMap<>();

    /** The latest time that any broker's clock has shown. */
    private long latestClockMs;

    /** A log as it was after the last event of its broker. */
    private record Seen(long start, long localStart, int truncations) {}

    TierRules(Histories histories, EventQueue queue, SimBucket bucket, List<TieredTopic> tiered) {
        super(histories);
        this.queue = queue;
        this.ledger = new TierLedger(histories, bucket);
        tiered.forEach(topic -> topics.put(topic.name(), topic));
        bucket.setDeletionListener(this::checkAllReplicas);
    }

    /** Returns the rules for the responses to clients. */
    public TierWitness witness() {
        return new TierResponses(histories, ledger, queue);
    }

    /** Describes the work of tiered storage that is left after the faults. */
    public TierLiveness liveness() {
        return new TierLiveness(histories, ledger, topics);
    }

    /** Whether the metadata was allowed to lose records. Records that are only in the tier may be unreachable then. */
    public boolean isMetadataForgiven() {
        return ledger.isForgiven();
    }

    /** How often each case has occurred. */
    public Map<String, Integer> counts() {
        return ledger.counts();
    }

    /** ZooKeeper has new settings of tiered storage for a topic. No broker knows them yet. */
    public void onSwitched(TopicPartition partition, Map<String, String> before, Map<String, String> after) {
        PartitionHistory history = histories.of(partition);
        boolean isPromised = !history.forgiven && !ledger.isForgiven();
        if (Tiering.isOn(before) && !Tiering.isOn(after)) {
            ledger.count("switches off");
            if (isPromised && history.highestLocalStart > history.highestStart) {
                fail(
                        "OffMeansLocal",
                        history + " starts at " + history.highestStart + " without tiering, but a replica has no"
                                + " local records below offset " + history.highestLocalStart);
            }
        } else if (Tiering.isPurging(before) && Tiering.isOn(after)) {
            ledger.count("switches on again");
            if (isPromised
                    && !history.hasNeededTierWhileOff
                    && !ledger.finished(history).isEmpty()) {
                fail("OldCopiesStayAway", history + " is tiered again, and still has its old remote segments");
            }
        }
        history.isTierOff = !Tiering.isOn(after);
        history.hasNeededTierWhileOff = false;
    }

    private void fail(String rule, String message) {
        queue.fail(new InvariantViolation(rule, message));
    }

    @Override
    void onCommitted(PartitionHistory history, StoredBatch batch) {
        if (!TierLedger.isMetadata(history.partition)) {
            return;
        }
        for (Record record : batch.view()) {
            Uuid id = ledger.apply(record);
            if (id != null) {
                onStateCommitted(id, ledger.states.get(id));
            }
        }
    }

    private void onStateCommitted(Uuid id, State state) {
        queue.note(ledger.segments.get(id) + " is in state " + state);
        ledger.count(state.name());
        StoredSegment stored = ledger.bucket.get(id);
        if (state == State.COPY_FINISHED && (stored == null || !stored.isComplete())) {
            fail("FinishedCopiesExist", "remote segment " + id + " is finished, but the store does not have it");
        } else if (state == State.COPY_FINISHED) {
            checkCopy(stored);
        } else if (state == State.DELETE_STARTED) {
            checkAllReplicas();
        }
    }

    private void checkCopy(StoredSegment stored) {
        PartitionHistory history =
                histories.of(stored.segment().topicId(), stored.segment().partition());
        long next = stored.segment().startOffset();
        for (StoredBatch batch : stored.batches()) {
            StoredBatch known = history.committedAt(next);
            if (!history.forgiven && (known == null || !known.isSame(batch))) {
                fail("FinishedCopiesExist", stored.segment() + " has " + batch + " where " + known + " is committed");
            }
            next = batch.lastOffset() + 1;
        }
        if (!history.forgiven && next != stored.segment().endOffset() + 1) {
            fail("FinishedCopiesExist", stored.segment() + " has no records from offset " + next + " on");
        }
        if (history.state != null
                && history.state.leaderAndIsr().leader() != stored.segment().brokerId()) {
            ledger.count("late copies of former leaders");
        }
    }

    /** A copy has gone. No replica may have relied on it. */
    private void checkAllReplicas() {
        for (PartitionHistory history : histories.all()) {
            if (topics.containsKey(history.partition.topic()) && histories.exists(history)) {
                checkCopied("a replica of " + history, history, null, history.highestStart, history.highestLocalStart);
            }
        }
    }

    private void checkCopied(String replica, PartitionHistory history, WatchedLog log, long from, long to) {
        if (from >= to || history.isDeleted || ledger.isForgiven()) {
            return;
        }
        long end = ledger.copiedEnd(history, log, from);
        if (end < to) {
            fail(
                    "NothingUncopiedIsDeleted",
                    replica + " has no local records below offset " + to + ", but no finished copy has offset " + end);
        }
    }

    /** A process of this broker has just done something, and the other rules have seen it. */
    void onStep(SimBroker broker) {
        latestClockMs = Math.max(latestClockMs, broker.time().milliseconds());
        for (WatchedLog log : broker.logs().open()) {
            if (log.files().isTiered() && !log.files().topicId().equals(Uuid.ZERO_UUID)) {
                Seen now = new Seen(log.logStartOffset(), log.localStartOffset(), log.truncations());
                Seen before = seen.put(log, now);
                if (!now.equals(before)) {
                    PartitionHistory history =
                            histories.of(log.files().topicId(), log.files().topicPartition());
                    onChange(new Replica(broker.id(), history, log, null), before, now);
                }
            }
        }
    }

    private void onChange(Replica replica, Seen before, Seen now) {
        PartitionHistory history = replica.history();
        queue.note("the " + replica + " starts at " + now.start + ", and locally at " + now.localStart);
        // A crash can take a log start back.
        history.hasNeededTierWhileOff |= history.isTierOff && now.start < now.localStart;
        boolean isRebuilt = before == null || before.truncations != now.truncations;
        if (before != null && now.localStart > Math.max(now.start, before.localStart)) {
            ledger.count(isRebuilt ? "followers that start from the tier" : "local deletions");
        }
        if (history.forgiven) {
            // Only the replica itself knows which records it had.
            history.highestStart = Math.max(history.highestStart, now.start);
            if (!isRebuilt) {
                long from = Math.max(history.highestStart, before.localStart);
                checkCopied("the " + replica, history, replica.log(), from, now.localStart);
            }
            return;
        }
        if (now.start > history.highestStart) {
            checkRetention(replica, now.start);
            history.highestStart = now.start;
        }
        history.highestLocalStart = Math.max(history.highestLocalStart, now.localStart);
        checkCopied("the " + replica, history, replica.log(), history.highestStart, now.localStart);
        // A volume that fails in the middle leaves a log that nobody uses. It is checked when it is loaded again.
        if (isRebuilt && !replica.log().real().logDir().isOffline()) {
            checkState(replica, before == null || now.localStart <= before.localStart);
        }
    }

    @Override
    void onState(int brokerId, PartitionHistory history, WatchedLog log, PartitionState before, PartitionState now) {
        if (log.files().isTiered() && beginsToLead(history, before, now)) {
            checkState(new Replica(brokerId, history, log, now), true);
        }
    }

    private void checkState(Replica replica, boolean mayLackEpochs) {
        String wrong = RebuiltState.whatIsWrong(replica.history(), replica.log(), mayLackEpochs);
        if (wrong != null) {
            fail("ReplicasKnowTheTieredPast", "the " + replica + " " + wrong);
        }
    }

    /** The log start has passed records. Each must have been deleted on request, be too old, or be beyond the size. */
    private void checkRetention(Replica replica, long start) {
        PartitionHistory history = replica.history();
        TieredTopic topic = topics.get(history.partition.topic());
        if (history.requestsToLeaveTier > 0) {
            history.deletableBelow = Math.max(history.deletableBelow, history.highestLocalStart);
        }
        long keptBytes = 0;
        StoredBatch young = null;
        for (StoredBatch batch : history.committed) {
            if (batch.lastOffset() >= start) {
                keptBytes += batch.bytes().length;
            } else if (batch.lastOffset() >= Math.max(history.highestStart, history.deletableBelow)
                    && (topic.retentionMs() < 0 || latestClockMs - batch.maxTimestamp() < topic.retentionMs())) {
                young = batch;
            }
        }
        for (StoredBatch batch : replica.log().files().batches()) {
            keptBytes += batch.baseOffset() >= history.committedEnd() ? batch.bytes().length : 0;
        }
        if (start > history.committedEnd()
                || young != null && (topic.retentionBytes() < 0 || keptBytes < topic.retentionBytes())) {
            fail(
                    "RetentionIsNeverEarly",
                    "the " + replica + " starts at " + start + " and keeps " + keptBytes + " bytes, but " + young
                            + " is within the retention of " + topic);
        }
        ledger.count(
                start <= history.deletableBelow
                        ? "log starts by request"
                        : young == null ? "log starts by time" : "log starts by size");
    }
}
