package io.barnabas.feature.tier.rules;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.storage.tier.MetadataRecord;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The remote segments that result from the records of {@code __remote_log_metadata}, or of one of its partitions. One thread applies the
 * records. Any thread may call {@link #segments} and {@link #all}.
 *
 * <p>Writers repeat records, and a former leader's may come late. So a step that is not allowed is dropped, as is an update of an unknown
 * segment.
 */
public final class MetadataReplay {
    /** The broker id in the DELETE_STARTED record of a copy whose records stay in the log. Such a deletion is no expiry. */
    public static final int PURGED = -3;

    /** The deleted segments that are remembered, so that a repeated first record does not bring them back. */
    private static final int MAX_TOMBSTONES = 500;

    // Estimates of the heap, with the entries of maps and trees.
    private static final int PARTITION_BYTES = 600;
    private static final int SEGMENT_BYTES = 220;
    private static final int EPOCH_BYTES = 28;
    private static final int BUFFER_BYTES = 80;

    private record Key(Uuid topicId, int partition) {}

    private final Map<Key, PartitionSegments> partitions = new ConcurrentHashMap<>();
    private final Map<Uuid, RemoteSegment> byId = new HashMap<>();
    private final Set<Uuid> unfinished = new HashSet<>();
    private final Set<Uuid> tombstones = new LinkedHashSet<>();

    /** The partitions of deleted topics that have no segments left, oldest first. */
    private final Set<Key> emptied = new LinkedHashSet<>();

    private final int maxEmptied;
    private long segmentBytes;

    /** Creates a replay that remembers all deleted topics. */
    public MetadataReplay() {
        this(Integer.MAX_VALUE);
    }

    /** @param maxEmptied how many partitions of deleted topics are remembered after their last segment is deleted */
    public MetadataReplay(int maxEmptied) {
        this.maxEmptied = maxEmptied;
    }

    public void apply(MetadataRecord record) {
        if (record instanceof MetadataRecord.Segment added) {
            add(added.segment());
        } else if (record instanceof MetadataRecord.Update update) {
            update(update);
        } else {
            put(owner(record.topicId(), record.partition()).asDeleted());
        }
    }

    /**
     * Notes that a record is missing or unreadable at this point. It may have finished any open copy, which would then look like a failed
     * one and be deleted. So these copies are hidden until their next update.
     */
    public void skip() {
        for (Uuid id : unfinished) {
            RemoteSegment segment = byId.get(id);
            if (segment != null) {
                put(owner(segment.topicId(), segment.partition()).without(segment));
            }
        }
        unfinished.clear();
    }

    /** Returns the segments of a partition, which are empty if no record names it. */
    public PartitionSegments segments(Uuid topicId, int partition) {
        PartitionSegments known = partitions.get(new Key(topicId, partition));
        return known != null ? known : PartitionSegments.empty(topicId, new TopicPartition("", partition));
    }

    /** Returns the known partitions, also those without segments. It is a view. */
    public Collection<PartitionSegments> all() {
        return Collections.unmodifiableCollection(partitions.values());
    }

    /** Returns the state of a segment; null if it is unknown, or was deleted long ago. */
    public @Nullable State stateOf(Uuid id) {
        RemoteSegment segment = byId.get(id);
        if (segment != null) {
            return segment.state();
        }
        return tombstones.contains(id) ? State.DELETE_FINISHED : null;
    }

    /** An estimate of the heap that this object holds. */
    public long heapBytes() {
        return segmentBytes + (long) PARTITION_BYTES * partitions.size();
    }

    private void add(RemoteSegment added) {
        if (stateOf(added.id()) != null) {
            return;
        }
        PartitionSegments owner = owner(added.topicId(), added.partition());
        // All segments of a partition share its id and name, which saves a third of the heap.
        RemoteSegment segment = new RemoteSegment(
                owner.topicId(),
                owner.partition(),
                added.id(),
                added.startOffset(),
                added.endOffset(),
                added.maxTimestampMs(),
                added.brokerId(),
                added.eventTimestampMs(),
                added.epochs(),
                added.sizeBytes(),
                added.customMetadata(),
                added.state(),
                added.txnIndexEmpty());
        unfinished.add(segment.id());
        keep(owner, segment);
    }

    private void update(MetadataRecord.Update update) {
        RemoteSegment before = byId.get(update.id());
        if (before == null
                || !before.topicId().equals(update.topicId())
                || before.partition().partition() != update.partition().partition()
                || !isAllowed(before.state(), update.state())) {
            return;
        }
        unfinished.remove(before.id());
        segmentBytes -= heapBytesOf(before);
        PartitionSegments owner = owner(before.topicId(), before.partition());
        if (update.state() == State.DELETE_FINISHED) {
            forget(owner, before);
            return;
        }
        if (before.state() == State.COPY_FINISHED
                && update.state() == State.DELETE_STARTED
                && update.brokerId() != PURGED
                && !owner.isDeleted()) {
            owner = owner.withExpired(Lineage.lastEpochOf(before), before.endOffset());
        }
        // The store may need the custom metadata for the deletion, and the deleting broker may not have seen it yet.
        ByteBuffer custom = update.customMetadata() != null ? update.customMetadata() : before.customMetadata();
        keep(owner, before.with(update.state(), custom, update.brokerId(), update.eventTimestampMs()));
    }

    private static boolean isAllowed(State from, State to) {
        return switch (to) {
            case COPY_STARTED -> false;
            case COPY_FINISHED -> from != State.DELETE_STARTED;
            case DELETE_STARTED -> true;
            case DELETE_FINISHED -> from == State.DELETE_STARTED;
        };
    }

    private void keep(PartitionSegments owner, RemoteSegment segment) {
        byId.put(segment.id(), segment);
        segmentBytes += heapBytesOf(segment);
        put(owner.with(segment));
    }

    private void forget(PartitionSegments owner, RemoteSegment segment) {
        byId.remove(segment.id());
        tombstones.add(segment.id());
        if (tombstones.size() > MAX_TOMBSTONES) {
            tombstones.remove(tombstones.iterator().next());
        }
        put(owner.without(segment));
    }

    private PartitionSegments owner(Uuid topicId, TopicPartition partition) {
        PartitionSegments known = partitions.get(new Key(topicId, partition.partition()));
        return known != null ? known : PartitionSegments.empty(topicId, partition);
    }

    private void put(PartitionSegments segments) {
        Key key = new Key(segments.topicId(), segments.partition().partition());
        partitions.put(key, segments);
        if (!segments.isDeleted() || !segments.all().isEmpty()) {
            emptied.remove(key);
        } else if (emptied.add(key) && emptied.size() > maxEmptied) {
            Key oldest = emptied.iterator().next();
            emptied.remove(oldest);
            partitions.remove(oldest);
        }
    }

    private static long heapBytesOf(RemoteSegment segment) {
        ByteBuffer custom = segment.customMetadata();
        return SEGMENT_BYTES
                + (long) EPOCH_BYTES * segment.epochs().size()
                + (custom == null ? 0 : BUFFER_BYTES + custom.capacity());
    }
}
