package io.barnabas.tools.tier;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.feature.tier.rules.Lineage;
import io.barnabas.feature.tier.rules.PartitionSegments;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.tier.ObjectKey;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntToLongFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A partition as the store, the metadata and its leader have it.
 *
 * @param topic its name; empty if it no longer exists, and neither a record nor an object has it
 * @param stored the listing, which is older than the metadata
 * @param segments a snapshot of {@code recorded}
 * @param log null if the topic no longer exists
 */
record SurveyedPartition(
        Uuid topicId,
        String topic,
        Map<ObjectKey, StoredSegment> stored,
        RecordedSegments recorded,
        PartitionSegments segments,
        Log log) {

    /**
     * The leader's log.
     *
     * @param start read after the metadata, so no expired segment looks lost
     * @param localStart read before the metadata, so no new segment does
     * @param endOfEpoch the same as {@link TierCluster#endOfEpoch}
     * @param tiering read after the listing, so no new segment looks like one of a topic that has left the tier
     */
    record Log(
            TopicPartition partition,
            long start,
            long localStart,
            IntToLongFunction endOfEpoch,
            Supplier<TierCluster.Switch> tiering) {
        /** Whether the log needs no object: it is not tiered, and all its records are on the leader's disk. */
        boolean isLocal() {
            return start >= localStart && !tiering.get().isOn();
        }

        /**
         * Whether the topic has abandoned a segment by switching tiering off. It may have records that were compacted away or erased since.
         */
        boolean hasGivenUp(RemoteSegment segment) {
            return isLocal() || precedesSwitch(segment);
        }

        /** Whether a segment was copied before the topic's tiering was last switched off. */
        boolean precedesSwitch(RemoteSegment segment) {
            return segment.eventTimestampMs() < tiering.get().leftMs();
        }

        /** Whether the log lacks a segment's records on purpose. A setting that a restore has switched off does not show that. */
        boolean hasDiscarded(RemoteSegment segment) {
            return segment.endOffset() < start && precedesSwitch(segment);
        }

        /** Whether the segment has this log's records. Logs that have the same epoch at an offset are equal up to it. */
        boolean contains(RemoteSegment segment) {
            return segment.endOffset() >= start
                    && endOfEpoch.applyAsLong(Lineage.lastEpochOf(segment)) > segment.endOffset();
        }

        /** Returns the offset after the last record that both the segment and this log have; the segment's start if there is none. */
        long sharedEnd(RemoteSegment segment) {
            long shared = segment.startOffset();
            for (EpochEntry entry : segment.epochs()) {
                long end = Math.min(endOfEpoch.applyAsLong(entry.epoch()), endWithin(segment, entry));
                if (end > Math.max(entry.startOffset(), start)) {
                    shared = end;
                }
            }
            return shared;
        }

        /** Returns the offset after the last one that a segment has in one of its epochs. */
        static long endWithin(RemoteSegment segment, EpochEntry entry) {
            return segment.epochs().stream()
                    .filter(later -> later.epoch() > entry.epoch())
                    .mapToLong(EpochEntry::startOffset)
                    .reduce(segment.endOffset() + 1, Math::min);
        }
    }

    StoredSegment objectsOf(ObjectKey key) {
        return stored.getOrDefault(key, StoredSegment.NOTHING);
    }

    /** The finished segments of the log, by start offset. */
    Stream<RemoteSegment> finished() {
        return segments.all().stream().filter(each -> each.state() == State.COPY_FINISHED && log.contains(each));
    }

    /** Describes the offsets that neither the leader's disk nor these segments have. */
    List<String> gaps(Stream<RemoteSegment> readable) {
        Coverage coverage = new Coverage(readable);
        List<String> gaps = new ArrayList<>();
        for (long from = coverage.nextMissing(log.start()); from < log.localStart(); ) {
            long to = Math.min(coverage.nextPresent(from), log.localStart());
            gaps.add(from + " to " + (to - 1));
            from = coverage.nextMissing(to);
        }
        return gaps;
    }
}
