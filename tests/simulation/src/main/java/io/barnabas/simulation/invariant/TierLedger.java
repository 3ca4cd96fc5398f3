package io.barnabas.simulation.invariant;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.record.Record;
import io.barnabas.simulation.disk.StoredBatch;
import io.barnabas.simulation.disk.WatchedLog;
import io.barnabas.simulation.tier.SimBucket;
import io.barnabas.simulation.tier.StoredSegment;
import io.barnabas.storage.tier.MetadataRecord;
import io.barnabas.storage.tier.MetadataRecords;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The true content of the tier: the objects in the store, and the states that {@code __remote_log_metadata} has committed. */
final class TierLedger {
    final SimBucket bucket;

    /** By segment id. */
    final Map<Uuid, State> states = new LinkedHashMap<>();

    /** By id, as their first record describes them. */
    final Map<Uuid, RemoteSegment> segments = new LinkedHashMap<>();

    private final Histories histories;
    private final Map<String, Integer> counts = new TreeMap<>();

    TierLedger(Histories histories, SimBucket bucket) {
        this.histories = histories;
        this.bucket = bucket;
    }

    /** Whether the metadata was allowed to lose records. Records that are only in the tier may be unreachable then. */
    boolean isForgiven() {
        return histories.forgiven() > 0
                && histories.all().stream().anyMatch(history -> history.forgiven && isMetadata(history.partition));
    }

    static boolean isMetadata(TopicPartition partition) {
        return partition.topic().equals(MetadataRecords.TOPIC);
    }

    /** Applies a committed record of the metadata. Returns the id of its segment, or null if it changes nothing. */
    Uuid apply(Record record) {
        MetadataRecord decoded = MetadataRecords.decode(record.value());
        if (decoded instanceof MetadataRecord.Segment started) {
            Uuid id = started.segment().id();
            segments.putIfAbsent(id, started.segment());
            return states.putIfAbsent(id, State.COPY_STARTED) == null ? id : null;
        }
        if (decoded instanceof MetadataRecord.Update update && mayFollow(states.get(update.id()), update.state())) {
            states.put(update.id(), update.state());
            return update.id();
        }
        return null;
    }

    private static boolean mayFollow(State before, State next) {
        return before != null
                && (next.ordinal() == before.ordinal() + 1
                        || before == State.COPY_STARTED && next == State.DELETE_STARTED);
    }

    /** The finished and complete copies of a partition, by start offset. */
    List<StoredSegment> finished(PartitionHistory history) {
        return bucket.all().stream()
                .filter(stored -> isOf(history, stored) && stored.isComplete())
                .filter(stored -> states.get(stored.segment().id()) == State.COPY_FINISHED)
                .sorted(Comparator.comparingLong(stored -> stored.segment().startOffset()))
                .toList();
    }

    static boolean isOf(PartitionHistory history, StoredSegment stored) {
        return stored.segment().topicId().equals(history.topicId)
                && stored.segment().partition().equals(history.partition);
    }

    /**
     * Returns the first offset from {@code from} on that no finished copy has. A batch counts if it is the committed one. In a forgiven
     * partition it counts if it has the leader epoch that the log has for its offset.
     */
    long copiedEnd(PartitionHistory history, WatchedLog log, long from) {
        long end = from;
        for (StoredSegment stored : finished(history)) {
            for (StoredBatch batch : stored.batches()) {
                if (batch.baseOffset() <= end && batch.lastOffset() >= end && belongs(history, log, batch)) {
                    end = batch.lastOffset() + 1;
                }
            }
        }
        return end;
    }

    private static boolean belongs(PartitionHistory history, WatchedLog log, StoredBatch batch) {
        if (history.forgiven) {
            return log.epochForOffset(batch.lastOffset()) == batch.leaderEpoch();
        }
        StoredBatch known = history.committedAt(batch.baseOffset());
        return known != null && known.isSame(batch);
    }

    void count(String what) {
        counts.merge(what, 1, Integer::sum);
    }

    Map<String, Integer> counts() {
        Map<String, Integer> all = new TreeMap<>(counts);
        all.putAll(bucket.counts());
        return all;
    }
}
