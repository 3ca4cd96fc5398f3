package io.barnabas.storage.tier;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A record of {@code __remote_log_metadata}. {@link MetadataRecords} has its format. */
public sealed interface MetadataRecord {
    Uuid topicId();

    TopicPartition partition();

    /** Returns the record that announces the segment's present state. */
    static MetadataRecord of(RemoteSegment segment) {
        return segment.state() == RemoteSegment.State.COPY_STARTED
                ? new Segment(segment)
                : new Update(
                        segment.topicId(),
                        segment.partition(),
                        segment.id(),
                        segment.brokerId(),
                        segment.eventTimestampMs(),
                        segment.customMetadata(),
                        segment.state());
    }

    /** Type 0: the start of a copy. */
    record Segment(RemoteSegment segment) implements MetadataRecord {
        @Override
        public Uuid topicId() {
            return segment.topicId();
        }

        @Override
        public TopicPartition partition() {
            return segment.partition();
        }
    }

    /** Type 1: a later state of the segment with this id. */
    record Update(
            Uuid topicId,
            TopicPartition partition,
            Uuid id,
            int brokerId,
            long eventTimestampMs,
            @Nullable ByteBuffer customMetadata,
            RemoteSegment.State state)
            implements MetadataRecord {}

    /** Type 2: the partition's topic was deleted. Apache Kafka defines three steps of this; each is read, and the first is written. */
    record PartitionDeletion(Uuid topicId, TopicPartition partition, int brokerId, long eventTimestampMs)
            implements MetadataRecord {}
}
