package io.barnabas.tools.tier;

import io.barnabas.common.Uuid;
import io.barnabas.feature.tier.rules.MetadataReplay;
import io.barnabas.storage.tier.MetadataRecord;
import io.barnabas.storage.tier.ObjectKey;
import io.barnabas.storage.tier.RemoteSegment.State;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The replayed state of one partition of {@code __remote_log_metadata}. Unlike a broker, it also remembers deleted segments. */
final class RecordedSegments {
    final MetadataReplay replay = new MetadataReplay();

    private final TierCluster cluster;
    private final int index;
    private final Set<Uuid> storedIds;
    private final Map<Uuid, MetadataRecord.Update> deletions = new HashMap<>();
    private long position;

    /** @param storedIds the segments whose deletion is remembered. The topic has records about all that have ever existed */
    RecordedSegments(TierCluster cluster, int index, Set<Uuid> storedIds) {
        this.cluster = cluster;
        this.index = index;
        this.storedIds = storedIds;
        catchUp();
    }

    void catchUp() {
        position = cluster.readMetadata(index, position, record -> {
            replay.apply(record);
            // It counts even if retention has removed the segment's first record.
            if (record instanceof MetadataRecord.Update update
                    && update.state() != State.COPY_FINISHED
                    && storedIds.contains(update.id())) {
                deletions.put(update.id(), update);
            }
        });
    }

    /** Returns the state of a segment; null if it is unknown. */
    State stateOf(Uuid id) {
        State state = replay.stateOf(id);
        return state == null && deletions.containsKey(id) ? State.DELETE_FINISHED : state;
    }

    /** Whether a record deletes these stored objects. The segment's id is not enough: an operator may have copied them to another topic. */
    boolean isDeleted(ObjectKey key) {
        State state = stateOf(key.segmentId());
        MetadataRecord.Update deletion = deletions.get(key.segmentId());
        return (state == State.DELETE_STARTED || state == State.DELETE_FINISHED)
                && deletion != null
                && deletion.topicId().equals(key.topicId())
                && deletion.partition().partition() == key.partition();
    }

    void append(List<MetadataRecord> records) {
        cluster.appendMetadata(index, records);
    }
}
