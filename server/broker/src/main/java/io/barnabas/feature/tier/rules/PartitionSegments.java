package io.barnabas.feature.tier.rules;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of the remote segments of one partition. They may overlap, and some may be of another {@link Lineage}.
 *
 * <p>The absence of a segment proves nothing: the metadata may have been lost.
 */
public final class PartitionSegments {
    private static final int MAX_EXPIRED_EPOCHS = 16;

    private final Uuid topicId;
    private final TopicPartition partition;
    private final @Nullable SegmentTree tree;
    private final NavigableMap<Integer, Long> expired;
    private final boolean isDeleted;

    private PartitionSegments(
            Uuid topicId,
            TopicPartition partition,
            @Nullable SegmentTree tree,
            NavigableMap<Integer, Long> expired,
            boolean isDeleted) {
        this.topicId = topicId;
        this.partition = partition;
        this.tree = tree;
        this.expired = expired;
        this.isDeleted = isDeleted;
    }

    static PartitionSegments empty(Uuid topicId, TopicPartition partition) {
        return new PartitionSegments(topicId, partition, null, Collections.emptyNavigableMap(), false);
    }

    public Uuid topicId() {
        return topicId;
    }

    /** The partition. The topic's name is empty if the metadata has no record about it. */
    public TopicPartition partition() {
        return partition;
    }

    /** The segments whose deletion has not finished, by start offset and then by end offset. It is a view, and copies nothing. */
    public List<RemoteSegment> all() {
        return new AbstractList<>() {
            @Override
            public RemoteSegment get(int index) {
                return SegmentTree.get(tree, Objects.checkIndex(index, size()));
            }

            @Override
            public int size() {
                return SegmentTree.size(tree);
            }
        };
    }

    /** Whether the metadata has a record about the partition, even if all its segments are deleted. */
    public boolean isKnown() {
        return !partition.topic().isEmpty();
    }

    /** Whether the deletion of the partition's topic is recorded. */
    public boolean isDeleted() {
        return isDeleted;
    }

    /**
     * The highest end offset (inclusive) of the finished segments whose deletion has begun, by the leader epoch of that offset. A leader's
     * log start had passed it. Only the newest epochs are kept. See {@link Lineage#expiredEnd}.
     */
    public NavigableMap<Integer, Long> expired() {
        return expired;
    }

    /** The finished segments that include the offset. */
    public List<RemoteSegment> finishedAt(long offset) {
        List<RemoteSegment> found = new ArrayList<>();
        SegmentTree.collect(tree, offset, found);
        found.removeIf(segment -> segment.state() != State.COPY_FINISHED);
        return found;
    }

    PartitionSegments with(RemoteSegment segment) {
        return new PartitionSegments(topicId, partition, SegmentTree.put(tree, segment), expired, isDeleted);
    }

    PartitionSegments without(RemoteSegment segment) {
        return new PartitionSegments(topicId, partition, SegmentTree.remove(tree, segment), expired, isDeleted);
    }

    PartitionSegments withExpired(int epoch, long endOffset) {
        NavigableMap<Integer, Long> next = new TreeMap<>(expired);
        next.merge(epoch, endOffset, Math::max);
        if (next.size() > MAX_EXPIRED_EPOCHS) {
            next.pollFirstEntry();
        }
        return new PartitionSegments(topicId, partition, tree, Collections.unmodifiableNavigableMap(next), isDeleted);
    }

    PartitionSegments asDeleted() {
        return new PartitionSegments(topicId, partition, tree, Collections.emptyNavigableMap(), true);
    }
}
