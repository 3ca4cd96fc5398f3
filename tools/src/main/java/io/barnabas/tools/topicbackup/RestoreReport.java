package io.barnabas.tools.topicbackup;

import io.barnabas.common.Quantities;
import io.barnabas.tools.Report;
import io.barnabas.tools.Report.Column;
import io.barnabas.tools.StepwiseResult;
import io.barnabas.tools.TerseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/** Prints the plan of a restore, and refuses one that needs the operator's consent. */
final class RestoreReport extends Report {
    private final StepwiseResult result;
    private final TopicBackupOptions options;
    private final RestorePoint point;

    RestoreReport(TopicBackupOptions options, RestorePoint point, StepwiseResult result) {
        super(result.text());
        this.result = result;
        this.options = options;
        this.point = point;
    }

    /** @param own the sentences of this kind of restore */
    void print(String heading, ToIntFunction<SavedTopic> replicas, List<String> own) {
        out.println(heading);
        if (options.until != null) {
            out.println(
                    "Each topic gets its last run before " + options.until + ", and later records up to that time.");
        }
        table(
                point.topics(),
                List.of(
                        new Column<>("TOPIC", SavedTopic::name),
                        new Column<>("RUN", topic -> point.origin(topic.name())),
                        new Column<>(
                                "PARTITIONS",
                                topic -> Quantities.count(topic.partitions().size())),
                        new Column<>("REPLICAS", topic -> Quantities.count(replicas.applyAsInt(topic))),
                        new Column<>("RECORDS", topic -> Quantities.count(topic.records())),
                        new Column<>("SIZE", topic -> Quantities.bytes(topic.bytes()))));
        List<String> notes = new ArrayList<>(point.notes());
        List<String> fewer =
                RestorePoint.names(point.topics(), topic -> replicas.applyAsInt(topic) < topic.replicationFactor());
        if (!fewer.isEmpty()) {
            notes.add("These topics get fewer replicas than they had, and min.insync.replicas is lowered to fit: "
                    + some(fewer) + ".");
        }
        notes.addAll(own);
        result.add(json -> json.withEach("topics", point.topics(), topic -> point.originJson(topic.name())
                        .with("restoredAs", options.newName == null ? topic.name() : options.newName)
                        .with("partitionCount", topic.partitions().size())
                        .with("replicationFactor", replicas.applyAsInt(topic))
                        .with("records", topic.records())
                        .with("sizeBytes", topic.bytes()))
                .withEach("losses", point.lostRanges(), Damage.Range::json)
                .with("notes", notes)
                .with("executed", false));
        sentences("Read this before you restore", notes);
        out.println();
    }

    /**
     * @param inClear the encrypted topics that the restore would store unencrypted
     * @throws TerseException unless the options allow these topics, those with erased records, and a restore without a cut
     */
    void throwIfNotAllowed(List<String> inClear, Map<String, Long> liveErasures) {
        List<String> erased = point.erased(liveErasures);
        result.add(json -> json.with("erased", erased)
                .with("unencrypted", inClear)
                .with(
                        "inconsistency",
                        point.inconsistency()
                                .map(RestorePoint.Inconsistency::problem)
                                .orElse(null)));
        if (!erased.isEmpty() && !options.allowErased) {
            throw new TerseException(
                    "Records of " + some(erased)
                            + " were erased after they were saved, and this restore would bring them back."
                            + " Nothing was changed.",
                    "choose a run from after the erasure. Or add --allow-erased, and erase the same keys again afterwards, with kafka-erase.sh --allow-unmatched.");
        }
        if (!inClear.isEmpty() && !options.allowUnencrypted) {
            throw new TerseException(
                    "These topics were encrypted, and this restore would store them unencrypted: " + some(inClear)
                            + ". Nothing was changed.",
                    "restore them into a running cluster with a master key, or add --allow-unencrypted.");
        }
        RestorePoint.Inconsistency found = point.inconsistency().orElse(null);
        if (found != null && !options.allowInconsistent && !options.ignoreCut) {
            throw new TerseException(found.problem() + " Nothing was changed.", found.advice());
        }
    }
}
