package io.barnabas.tools.tier;

import static io.barnabas.common.Quantities.count;

import io.barnabas.feature.tier.rules.Expiry;
import io.barnabas.feature.tier.rules.Expiry.Extent;
import io.barnabas.feature.tier.rules.Expiry.Limits;
import io.barnabas.storage.tier.MetadataRecord;
import io.barnabas.storage.tier.ObjectKey;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Problem;
import io.barnabas.tools.Report;
import io.barnabas.tools.tier.StoreWorkers.Inspection;
import io.barnabas.tools.tier.TierCluster.Retention;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * {@code --rebuild}: records the segments that the store has, and the metadata has lost. It only adds finished segments, so it can run
 * beside brokers that copy, and again after a crash. Brokers would delete some of the others once they are recorded, so those are left out.
 *
 * <p>The store does not show whether a copy has ever finished. That does not matter: only a truncation changes the files of a rolled
 * segment during its copy, and then the leader's log no longer has the segment's last offset in its epoch.
 */
final class Rebuild implements StoreSurvey.Action {
    private static final String INCOMPLETE = "left out: half written or half deleted";
    private static final String DUPLICATE = "left out: other segments have its records";

    /** Of segments with the same offsets, the last attempt is the one that has most likely finished. */
    private static final Comparator<RemoteSegment> WIDEST_FIRST = Comparator.comparingLong(RemoteSegment::startOffset)
            .thenComparing(RemoteSegment::endOffset, Comparator.reverseOrder())
            .thenComparing(RemoteSegment::eventTimestampMs, Comparator.reverseOrder());

    private final StoreWorkers store;
    private final TierReport report;
    private final TierCluster cluster;
    private final boolean checksums;
    private final boolean executes;
    private final long nowMs;
    private final Set<String> expiringTopics = new TreeSet<>();
    private long restoredSegments;
    private long expiringOffsets;

    Rebuild(
            StoreWorkers store,
            TierReport report,
            TierCluster cluster,
            boolean checksums,
            boolean executes,
            long nowMs) {
        this.store = store;
        this.report = report;
        this.cluster = cluster;
        this.checksums = checksums;
        this.executes = executes;
        this.nowMs = nowMs;
    }

    @Override
    public void apply(SurveyedPartition partition) throws IOException, InterruptedException {
        List<ObjectKey> lost = lost(partition);
        if (partition.log() == null) {
            lost.forEach(key -> add(partition, key, "left out: the topic does not exist"));
            return;
        }
        List<RemoteSegment> finished = partition
                .finished()
                .filter(each -> store.isStored(partition, each))
                .toList();
        List<RemoteSegment> intact = intact(partition, lost);
        List<RemoteSegment> restored = withoutDuplicates(partition, usable(partition, intact), finished);
        if (!restored.isEmpty()) {
            addExpiry(partition, restored);
        }
        if (executes) {
            partition.recorded().append(records(partition, restored, finished));
        }
        restored.forEach(segment -> add(partition, store.keyOf(segment), executes ? "restored" : "to restore"));
        restoredSegments += restored.size();
        List<String> gaps = partition.gaps(Stream.concat(partition.finished(), restored.stream()));
        if (!gaps.isEmpty()) {
            report.problem(
                    Problem.of(
                            partition.log().partition(),
                            partition.log().partition() + " has no segment for the offsets " + Report.some(gaps)
                                    + ". Restore its objects, or give them and all earlier records up with kafka-delete-records.sh."));
        }
        LostRange.report(report, partition, intact);
    }

    /**
     * Reports the records that retention will delete after the rebuild. Retention stops at offsets without a segment, so closing a gap can
     * delete much at once.
     */
    private void addExpiry(SurveyedPartition partition, List<RemoteSegment> restored) {
        List<RemoteSegment> all = Stream.concat(partition.finished(), restored.stream())
                .sorted(Comparator.comparingLong(RemoteSegment::startOffset))
                .toList();
        Retention retention = cluster.retention(partition.topic());
        Limits limits = new Limits(retention.ms(), retention.bytes(), 0);
        List<Extent> tail = retention.bytes() < 0 ? List.of() : List.of(uncopiedTail(partition, all));
        long start = partition.log().start();
        long before = Expiry.nextStart(start, partition.finished().toList(), tail, Long.MAX_VALUE, limits, nowMs);
        long after = Expiry.nextStart(start, all, tail, Long.MAX_VALUE, limits, nowMs);
        if (after > before) {
            all.stream()
                    .filter(each -> each.endOffset() >= before && each.endOffset() < after)
                    .forEach(each -> add(partition, store.keyOf(each), "then deleted by retention"));
            expiringTopics.add(partition.topic());
            expiringOffsets += after - before;
        }
    }

    /** Estimates the part of the leader's log that no remote segment has. */
    private Extent uncopiedTail(SurveyedPartition partition, List<RemoteSegment> all) {
        long localStart = partition.log().localStart();
        long copiedBytes = all.stream()
                .filter(each -> each.startOffset() >= localStart)
                .mapToLong(RemoteSegment::sizeBytes)
                .sum();
        long localBytes =
                cluster.localBytes(partition.topicId(), partition.log().partition());
        long start = new Coverage(all.stream()).nextMissing(localStart);
        return new Extent(start, start, Math.max(0, localBytes - copiedBytes));
    }

    /** An unfinished copy is lost too if the leader no longer has its records: then it cannot be running, and nothing can replace it. */
    private static List<ObjectKey> lost(SurveyedPartition partition) {
        long localStart = partition.log() == null ? 0 : partition.log().localStart();
        return partition.stored().keySet().stream()
                .filter(key -> {
                    State state = partition.recorded().stateOf(key.segmentId());
                    return state == null || (state == State.COPY_STARTED && key.startOffset() < localStart);
                })
                .toList();
    }

    private List<RemoteSegment> intact(SurveyedPartition partition, List<ObjectKey> lost)
            throws IOException, InterruptedException {
        List<ObjectKey> complete = new ArrayList<>();
        for (ObjectKey key : lost) {
            if (partition.objectsOf(key).isComplete()) {
                complete.add(key);
            } else {
                add(partition, key, INCOMPLETE);
            }
        }
        List<RemoteSegment> intact = new ArrayList<>();
        for (Inspection found : store.describe(complete, checksums)) {
            RemoteSegment segment = found.segment();
            if (segment == null && !found.isDamaged()) {
                add(partition, found.key(), INCOMPLETE);
            } else if (segment == null || !store.isStored(partition, segment)) {
                add(partition, found.key(), "left out: damaged");
            } else {
                intact.add(segment);
            }
        }
        return intact;
    }

    private List<RemoteSegment> usable(SurveyedPartition partition, List<RemoteSegment> intact) {
        List<RemoteSegment> usable = new ArrayList<>();
        for (RemoteSegment segment : intact) {
            if (segment.endOffset() < partition.log().start()) {
                add(partition, store.keyOf(segment), "left out: below the log start");
            } else if (!partition.log().contains(segment)) {
                add(partition, store.keyOf(segment), "left out: the leader's log has other records");
            } else if (partition.log().hasGivenUp(segment)) {
                add(partition, store.keyOf(segment), "left out: copied before tiering was switched off");
            } else {
                usable.add(segment);
            }
        }
        return usable;
    }

    /**
     * Drops the segments that others cover. Apache's brokers would not look beyond a segment that lies within another, and would count its
     * size twice.
     */
    private List<RemoteSegment> withoutDuplicates(
            SurveyedPartition partition, List<RemoteSegment> usable, List<RemoteSegment> finished) {
        Coverage recorded = new Coverage(finished.stream());
        List<RemoteSegment> needed = new ArrayList<>();
        long end = -1;
        for (RemoteSegment segment : usable.stream().sorted(WIDEST_FIRST).toList()) {
            if (segment.endOffset() <= end
                    || recorded.includes(segment, partition.log().start())) {
                add(partition, store.keyOf(segment), DUPLICATE);
            } else {
                needed.add(segment);
                end = segment.endOffset();
            }
        }
        return needed;
    }

    /**
     * Orders the records as a leader would have written them. Apache's brokers keep one segment for each start within a leader epoch: the
     * last that has finished. So a finished segment is finished again if a restored one could have displaced it.
     */
    private List<MetadataRecord> records(
            SurveyedPartition partition, List<RemoteSegment> restored, List<RemoteSegment> finished) {
        List<RemoteSegment> byEnd = Stream.concat(restored.stream(), finished.stream())
                .sorted(Comparator.comparingLong(RemoteSegment::endOffset))
                .toList();
        List<MetadataRecord> records = new ArrayList<>();
        long writtenEnd = -1;
        for (RemoteSegment segment : byEnd) {
            if (segment.state() == State.COPY_FINISHED && segment.startOffset() > writtenEnd) {
                continue;
            }
            if (partition.recorded().stateOf(segment.id()) == null) {
                records.add(step(segment, State.COPY_STARTED));
            }
            records.add(step(segment, State.COPY_FINISHED));
            writtenEnd = segment.endOffset();
        }
        return records;
    }

    /** Returns the record of a state change. It has the current time, because brokers treat an old unfinished copy as failed. */
    private MetadataRecord step(RemoteSegment segment, State state) {
        return MetadataRecord.of(segment.with(state, segment.customMetadata(), segment.brokerId(), nowMs));
    }

    private void add(SurveyedPartition partition, ObjectKey key, String state) {
        report.add(partition, key, partition.objectsOf(key).bytes(), state);
    }

    @Override
    public void addTotals(JsonObject json) {
        json.with("expiringRecords", expiringOffsets).with("expiringTopics", expiringTopics);
    }

    @Override
    public String summary() {
        if (restoredSegments == 0) {
            return "There is nothing to restore.";
        }
        String amount = count(restoredSegments, "segment");
        String expiry = expiringTopics.isEmpty()
                ? ""
                : " Retention then deletes about " + count(expiringOffsets, "record") + " of "
                        + Report.some(List.copyOf(expiringTopics)) + ".";
        return executes
                ? "Restored " + amount + "." + expiry
                        + " Consumers get them now, but --status needs up to remote.log.manager.task.interval.ms to show it."
                        + " If the topic was deleted while brokers of Apache Kafka ran, restart them now."
                : "Nothing has changed. --execute restores " + amount + "." + expiry
                        + (expiry.isEmpty() ? "" : " To keep them, first raise retention.ms and retention.bytes.")
                        + " Rebuild before a broker of Apache Kafka restarts or takes over a partition: it would skip these records.";
    }
}
