package io.barnabas.tools.tier;

import static io.barnabas.common.Quantities.count;

import io.barnabas.storage.tier.ObjectKey;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import io.barnabas.tools.Problem;
import io.barnabas.tools.Report;
import io.barnabas.tools.tier.StoreWorkers.Inspection;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** {@code --verify}: checks that the store has every finished segment, that those have every offset, and that no log has lost stored records. */
final class Verification implements StoreSurvey.Action {
    private final StoreWorkers store;
    private final TierReport report;
    private final boolean checksums;
    private long intact;
    private long faulty;

    Verification(StoreWorkers store, TierReport report, boolean checksums) {
        this.store = store;
        this.report = report;
        this.checksums = checksums;
    }

    @Override
    public void apply(SurveyedPartition partition) throws IOException, InterruptedException {
        if (partition.log() == null) {
            return;
        }
        List<RemoteSegment> finished = partition.segments().all().stream()
                .filter(each -> each.state() == State.COPY_FINISHED)
                .toList();
        // A segment may be newer than the listing.
        List<ObjectKey> unproven = finished.stream()
                .filter(each -> checksums || !store.isStored(partition, each))
                .map(store::keyOf)
                .toList();
        Map<ObjectKey, Inspection> inspections = new HashMap<>();
        (checksums ? store.describe(unproven, true) : store.probe(unproven))
                .forEach(each -> inspections.put(each.key(), each));
        if (!unproven.isEmpty()) {
            // It may also have expired meanwhile.
            partition.recorded().catchUp();
        }
        Function<RemoteSegment, String> states = each -> stateOf(partition, each, inspections.get(store.keyOf(each)));
        var readable = new Coverage(
                partition.finished().filter(each -> states.apply(each).equals("intact")));
        for (RemoteSegment segment : finished) {
            if (partition.recorded().stateOf(segment.id()) == State.COPY_FINISHED) {
                String state = states.apply(segment);
                // Brokers copy a lost segment again, and keep its metadata until it expires.
                boolean isReplaced = state.equals("missing")
                        && partition.log().contains(segment)
                        && readable.includes(segment, partition.log().start());
                add(partition, segment, isReplaced ? "replaced" : state);
            }
        }
        List<String> gaps = partition.gaps(partition.finished());
        if (!gaps.isEmpty()) {
            report.problem(Problem.of(
                    partition.log().partition(),
                    partition.log().partition() + " has no recorded segment for the offsets " + Report.some(gaps)
                            + ". Run --rebuild."));
        }
        LostRange.report(report, partition, store.unrecorded(partition));
    }

    /** @param inspection null if the listing is proof enough */
    private String stateOf(SurveyedPartition partition, RemoteSegment segment, Inspection inspection) {
        long listedBytes = partition.objectsOf(store.keyOf(segment)).logBytes();
        String state = "intact";
        if (inspection != null && inspection.segment() == null) {
            state = inspection.isDamaged() ? "damaged" : "missing";
        } else if ((listedBytes >= 0 && listedBytes != segment.sizeBytes())
                || (inspection != null && !agree(segment, inspection.segment()))) {
            state = "damaged";
        }
        return state;
    }

    private void add(SurveyedPartition partition, RemoteSegment segment, String state) {
        ObjectKey key = store.keyOf(segment);
        report.add(partition, key, segment.sizeBytes(), state);
        if (state.equals("intact")) {
            intact++;
        } else if (!state.equals("replaced")) {
            faulty++;
            report.range(segment.partition(), segment.startOffset(), segment.endOffset(), state);
            report.problem(Problem.of(
                    segment.partition(),
                    "Offsets " + segment.startOffset() + " to " + segment.endOffset() + " of " + segment.partition()
                            + " are " + state + ": " + key + ".*"));
        }
    }

    private static boolean agree(RemoteSegment recorded, RemoteSegment stored) {
        return recorded.endOffset() == stored.endOffset()
                && recorded.sizeBytes() == stored.sizeBytes()
                && recorded.epochs().equals(stored.epochs());
    }

    @Override
    public String summary() {
        return (faulty == 0
                        ? ""
                        : "Missing or damaged: " + count(faulty, "segment")
                                + ". Restore them from a backup or an earlier version. ")
                + "Intact by " + (checksums ? "checksums: " : "size: ") + count(intact, "segment") + ".";
    }
}
