package io.barnabas.simulation.invariant;

import io.barnabas.common.TopicPartition;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.disk.WatchedLog;
import io.barnabas.simulation.tier.StoredSegment;
import io.barnabas.simulation.tier.TieredTopic;
import io.barnabas.storage.log.segment.LogSegment;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** After the faults, copying catches up, retention frees the disks and the store, and no object outlives its topic. */
public final class TierLiveness {
    private final Histories histories;
    private final TierLedger ledger;
    private final Map<String, TieredTopic> topics;

    TierLiveness(Histories histories, TierLedger ledger, Map<String, TieredTopic> topics) {
        this.histories = histories;
        this.ledger = ledger;
        this.topics = topics;
    }

    /** The log of the leader that ZooKeeper names; null if it has none open. */
    static WatchedLog leaderLog(Histories histories, PartitionHistory history) {
        int leader = history.state.leaderAndIsr().leader();
        SimBroker broker = leader < 0 ? null : histories.brokers().get(leader);
        return broker == null || !broker.isServing() ? null : broker.logs().log(history.partition);
    }

    /** The end of the leader's log; {@link Long#MAX_VALUE} without a leader. */
    public long end(TopicPartition partition) {
        WatchedLog log = leaderLog(histories, histories.of(partition));
        return log == null ? Long.MAX_VALUE : log.logEndOffset();
    }

    /** Describes the replicas that have not copied or deleted all that they must. */
    public List<String> unfinishedLogs() {
        List<String> missing = new ArrayList<>();
        for (PartitionHistory history : histories.all()) {
            TieredTopic topic = topics.get(history.partition.topic());
            if (topic == null || histories.of(history.partition) != history) {
                continue;
            }
            WatchedLog leader = leaderLog(histories, history);
            if (leader == null) {
                missing.add(history + " has no leader");
                continue;
            }
            long copiedEnd = ledger.copiedEnd(history, leader, leader.logStartOffset());
            checkLeader(history, topic, leader, copiedEnd, missing);
            for (int id : histories.replicas(history)) {
                SimBroker broker = histories.brokers().get(id);
                WatchedLog log = broker.isServing() ? broker.logs().log(history.partition) : null;
                // An empty follower that has lost all epochs restores them after its next record.
                String wrong = log == null || history.forgiven
                        ? null
                        : RebuiltState.whatIsWrong(
                                history, log, log.latestEpoch().isEmpty());
                if (wrong != null) {
                    missing.add("the replica of " + history + " on broker " + id + " " + wrong);
                }
                if (log != null && keepsTooMuch(topic, log, copiedEnd)) {
                    missing.add("broker " + id + " keeps " + log.size() + " local bytes of " + history + " from offset "
                            + log.localStartOffset() + " on, which is copied to " + copiedEnd);
                }
            }
        }
        return missing;
    }

    private void checkLeader(
            PartitionHistory history, TieredTopic topic, WatchedLog leader, long copiedEnd, List<String> missing) {
        long stable = leader.lastStableOffset();
        for (LogSegment segment : leader.real().logSegments()) {
            if (segment.baseOffset() > copiedEnd && segment.baseOffset() <= stable) {
                missing.add(history + " is copied to " + copiedEnd + ", but has rolled at " + segment.baseOffset());
                break;
            }
        }
        if (history.forgiven) {
            return;
        }
        if (topic.retentionMs() >= 0 && leader.logStartOffset() < stable
                || topic.retentionBytes() >= 0 && countedBytes(history, leader) > topic.retentionBytes()) {
            missing.add(history + " starts at " + leader.logStartOffset() + ", beyond the retention of " + topic);
        }
    }

    /**
     * The bytes of the copies that count for {@code retention.bytes} in any case. Only whole copies expire, so the first does not. Neither
     * does one that overlaps another segment, because the metadata does not have the size of an overlap.
     */
    private long countedBytes(PartitionHistory history, WatchedLog leader) {
        List<RemoteSegment> copies =
                ledger.finished(history).stream().map(StoredSegment::segment).toList();
        long bytes = 0;
        for (RemoteSegment copy : copies) {
            boolean overlaps = copies.stream()
                    .anyMatch(other -> other != copy
                            && other.startOffset() <= copy.endOffset()
                            && other.endOffset() >= copy.startOffset());
            if (copy.startOffset() > leader.logStartOffset()
                    && copy.endOffset() < leader.localStartOffset()
                    && !overlaps) {
                bytes += copy.sizeBytes();
            }
        }
        return bytes;
    }

    private static boolean keepsTooMuch(TieredTopic topic, WatchedLog log, long copiedEnd) {
        List<LogSegment> segments = log.real().logSegments();
        return segments.size() > 1
                && segments.get(1).baseOffset() <= copiedEnd
                && (topic.localMs() >= 0 || log.size() - segments.get(0).size() > topic.localBytes());
    }

    /** Describes the objects and metadata that must go: those of deleted topics, of failed copies, and below the log start. */
    public List<String> garbage() {
        List<String> garbage = new ArrayList<>();
        ledger.segments.forEach((id, segment) -> {
            State state = ledger.states.get(id);
            boolean isStored = ledger.bucket.get(id) != null;
            String reason = isStored || state != State.DELETE_FINISHED ? whyGarbage(segment, state) : null;
            if (reason != null) {
                garbage.add(segment + " in state " + state + " stays in the " + (isStored ? "store" : "metadata")
                        + ", but " + reason);
            }
        });
        return garbage;
    }

    private String whyGarbage(RemoteSegment segment, State state) {
        PartitionHistory history = histories.of(segment.topicId(), segment.partition());
        if (histories.of(segment.partition()) != history) {
            return "its topic is deleted";
        }
        WatchedLog leader = leaderLog(histories, history);
        if (leader == null) {
            return "it has no leader";
        }
        return switch (state) {
            // Its broker may still finish it. So it stays until the leader has rolled and copied these offsets.
            case COPY_STARTED ->
                segment.endOffset() < ledger.copiedEnd(history, leader, leader.logStartOffset())
                        ? "its copy has failed"
                        : null;
            case COPY_FINISHED ->
                !history.forgiven && segment.endOffset() < leader.logStartOffset() ? "the log starts later" : null;
            default -> "its deletion has begun";
        };
    }
}
