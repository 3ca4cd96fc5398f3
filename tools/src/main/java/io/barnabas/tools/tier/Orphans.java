package io.barnabas.tools.tier;

import static io.barnabas.common.Quantities.bytes;
import static io.barnabas.common.Quantities.count;

import io.barnabas.storage.tier.MetadataRecord;
import io.barnabas.storage.tier.ObjectKey;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.tier.SurveyedPartition.Log;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * {@code --orphans}: finds the objects that no topic uses. After a loss of metadata all objects look unused, so a deletion needs a deletion
 * record or a topic id from the operator. The minimum age of a day is only a further margin: even with a wrong clock, no deletion removes a
 * record that a consumer could read.
 */
final class Orphans implements StoreSurvey.Action {
    private static final long MIN_AGE_MS = TimeUnit.DAYS.toMillis(1);

    private enum Kind {
        DELETION_RECORDED(true, "its deletion is recorded"),
        FAILED_COPY(true, "a failed copy"),
        NOT_TIERED(true, "unrecorded, and the topic is not tiered"),
        NAMED_TOPIC(true, "the topic does not exist"),
        BELOW_LOG_START(true, "unrecorded, and below the log start"),
        OTHER_HISTORY(true, "the leader's log has other records"),
        UNFINISHED_COPY(false, "an unfinished copy that no other has replaced"),
        UNKNOWN_TOPIC(false, "the topic does not exist. To delete them, add --topic-id"),
        UNRECORDED(false, "unrecorded, but the topic exists. See --rebuild");

        final boolean isGarbage;
        final String text;

        Kind(boolean isGarbage, String text) {
            this.isGarbage = isGarbage;
            this.text = text;
        }

        /** Whether the object may be the last copy of its records, so that only the operator can allow its deletion. */
        boolean mayBeLastCopy() {
            return this == NAMED_TOPIC || this == NOT_TIERED || this == BELOW_LOG_START || this == OTHER_HISTORY;
        }
    }

    private final StoreWorkers store;
    private final TierReport report;
    private final boolean isNamed;
    private final boolean executes;
    private final long nowMs;
    private long garbage;
    private long garbageBytes;
    private long lastCopyBytes;
    private long kept;

    /** @param isNamed whether the operator has named the one topic id that is surveyed */
    Orphans(StoreWorkers store, TierReport report, boolean isNamed, boolean executes, long nowMs) {
        this.store = store;
        this.report = report;
        this.isNamed = isNamed;
        this.executes = executes;
        this.nowMs = nowMs;
    }

    @Override
    public void apply(SurveyedPartition partition) throws IOException, InterruptedException {
        Map<ObjectKey, RemoteSegment> recorded = new HashMap<>();
        partition.segments().all().forEach(segment -> recorded.put(store.keyOf(segment), segment));
        Map<ObjectKey, Kind> orphans =
                partition.log() == null ? ofMissingTopic(partition, recorded) : ofExistingTopic(partition, recorded);
        List<ObjectKey> doomed = orphans.keySet().stream()
                .filter(key -> orphans.get(key).isGarbage && isOld(partition.objectsOf(key)))
                .toList();
        if (executes) {
            List<RemoteSegment> known = doomed.stream()
                    .filter(recorded::containsKey)
                    .map(recorded::get)
                    .toList();
            // First, so that a copy which still runs can no longer finish.
            partition.recorded().append(updates(known, State.DELETE_STARTED));
            store.delete(doomed);
            partition.recorded().append(updates(known, State.DELETE_FINISHED));
        }
        orphans.forEach((key, kind) -> add(partition, key, kind));
    }

    private Map<ObjectKey, Kind> ofMissingTopic(SurveyedPartition partition, Map<ObjectKey, RemoteSegment> recorded) {
        Map<ObjectKey, Kind> orphans = new LinkedHashMap<>();
        // The topic may be missing only because ZooKeeper was restored from an old backup.
        Kind unproven = isNamed ? Kind.NAMED_TOPIC : Kind.UNKNOWN_TOPIC;
        for (ObjectKey key : partition.stored().keySet()) {
            orphans.put(
                    key,
                    partition.segments().isDeleted() || partition.recorded().isDeleted(key)
                            ? Kind.DELETION_RECORDED
                            : unproven);
        }
        if (isNamed) {
            // Brokers report the topic until it has no recorded segment.
            recorded.keySet().forEach(key -> orphans.putIfAbsent(key, unproven));
        }
        return orphans;
    }

    private Map<ObjectKey, Kind> ofExistingTopic(SurveyedPartition partition, Map<ObjectKey, RemoteSegment> recorded)
            throws IOException, InterruptedException {
        Map<ObjectKey, Kind> orphans = new LinkedHashMap<>();
        long logStart = partition.log().start();
        List<RemoteSegment> served = partition
                .finished()
                .filter(each -> store.isStored(partition, each))
                .toList();
        Coverage replacements = new Coverage(served.stream());
        for (ObjectKey key : partition.stored().keySet()) {
            RemoteSegment segment = recorded.get(key);
            if (partition.recorded().isDeleted(key)) {
                orphans.put(key, Kind.DELETION_RECORDED);
            } else if (segment == null) {
                orphans.put(key, isNamed && partition.log().isLocal() ? Kind.NOT_TIERED : Kind.UNRECORDED);
            } else if (segment.state() == State.COPY_STARTED) {
                // Without a replacement it may still run, or the record of its end may be lost.
                orphans.put(key, replacements.includes(segment, logStart) ? Kind.FAILED_COPY : Kind.UNFINISHED_COPY);
            }
        }
        if (isNamed) {
            List<RemoteSegment> unrecorded = store.unrecorded(partition);
            unrecorded.stream()
                    .filter(each -> each.endOffset() < logStart)
                    .forEach(each -> orphans.put(store.keyOf(each), Kind.BELOW_LOG_START));
            // A log with a gap may need any segment.
            if (partition.gaps(served.stream()).isEmpty()) {
                // The listing has no age for a later copy, and a deposed leader would not know its epoch.
                Stream<RemoteSegment> finished = recorded.values().stream()
                        .filter(each -> each.state() == State.COPY_FINISHED)
                        .filter(each -> partition.stored().containsKey(store.keyOf(each))
                                || nowMs - each.eventTimestampMs() > MIN_AGE_MS);
                Stream.concat(unrecorded.stream(), finished)
                        .filter(each -> isOfOtherHistory(partition.log(), each, replacements))
                        .forEach(each -> orphans.put(store.keyOf(each), Kind.OTHER_HISTORY));
            }
        }
        return orphans;
    }

    /**
     * Whether the segment is from a diverged log, and other segments have the records that it shares with this one. After an unclean
     * election a segment can begin with such records, and Apache's brokers do not copy them again.
     */
    private static boolean isOfOtherHistory(Log log, RemoteSegment segment, Coverage replacements) {
        return segment.endOffset() >= log.start()
                && !log.contains(segment)
                && replacements.nextMissing(Math.max(segment.startOffset(), log.start())) >= log.sharedEnd(segment);
    }

    private boolean isOld(StoredSegment objects) {
        return nowMs - objects.modifiedMs() > MIN_AGE_MS;
    }

    private List<MetadataRecord> updates(List<RemoteSegment> segments, State state) {
        return segments.stream()
                .map(each -> MetadataRecord.of(each.with(state, each.customMetadata(), each.brokerId(), nowMs)))
                .toList();
    }

    private void add(SurveyedPartition partition, ObjectKey key, Kind kind) {
        StoredSegment objects = partition.objectsOf(key);
        if (kind.isGarbage && isOld(objects)) {
            garbage++;
            garbageBytes += objects.bytes();
            if (kind.mayBeLastCopy()) {
                lastCopyBytes += objects.bytes();
            }
            report.add(partition, key, objects.bytes(), (executes ? "deleted: " : "to delete: ") + kind.text);
        } else {
            kept++;
            report.add(partition, key, objects.bytes(), (kind.isGarbage ? "kept for a day: " : "kept: ") + kind.text);
        }
    }

    @Override
    public void addTotals(JsonObject json) {
        json.with("lastCopyBytes", lastCopyBytes);
    }

    @Override
    public String summary() {
        if (garbage == 0) {
            return kept == 0 ? "There are no orphans." : "None of them can be deleted.";
        }
        String amount = count(garbage, "segment") + " with " + bytes(garbageBytes);
        String warning = lastCopyBytes == 0
                ? ""
                : " Of that, " + bytes(lastCopyBytes) + " may be the last copy of their records. --salvage can copy"
                        + " those to a new topic first.";
        return executes
                ? "Deleted " + amount + "."
                : "Nothing has changed. --execute deletes " + amount + "." + warning;
    }
}
