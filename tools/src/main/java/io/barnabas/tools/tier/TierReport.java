package io.barnabas.tools.tier;

import static io.barnabas.common.Quantities.bytes;
import static io.barnabas.common.Quantities.count;
import static io.barnabas.tools.JsonObject.constant;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.storage.tier.ObjectKey;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Problem;
import io.barnabas.tools.Progress;
import io.barnabas.tools.Report;
import io.barnabas.tools.StepwiseResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;

/** The output of a {@link StoreSurvey}: the segments of each topic, added up by their state, and the first problems. */
final class TierReport extends Report {
    private static final int MAX_PROBLEMS = 50;

    /** @param state a few words, which programs get as a constant, and perhaps a colon and the reason */
    private record Row(String topic, Uuid topicId, String state) {
        JsonObject json() {
            String[] parts = state.split(": ", 2);
            return new JsonObject()
                    .with("topic", topic.isEmpty() ? null : topic)
                    .with("topicId", topicId)
                    .with("state", constant(parts[0]))
                    .with("reason", parts.length > 1 ? parts[1] : null);
        }
    }

    private final StepwiseResult result;
    private final boolean isVerbose;
    private final Progress progress;
    private final Map<Row, LongSummaryStatistics> rows = new TreeMap<>(
            Comparator.comparing(Row::topic).thenComparing(Row::topicId).thenComparing(Row::state));
    private final List<Problem> problems = new ArrayList<>();
    private final List<JsonObject> ranges = new ArrayList<>();
    private final List<JsonObject> segments = new ArrayList<>();
    private final List<String> strayKeys = new ArrayList<>();
    private long problemCount;
    private long strays;

    TierReport(StepwiseResult result, boolean isVerbose) {
        super(result.text());
        this.result = result;
        this.isVerbose = isVerbose;
        this.progress = result.progress(!isVerbose, Progress.POLL_MS);
    }

    void progress(int done, int all) {
        progress.show("Working: " + 100 * done / all + " %");
    }

    void add(SurveyedPartition partition, ObjectKey key, long bytes, String state) {
        Row row = new Row(partition.topic(), partition.topicId(), state);
        rows.computeIfAbsent(row, first -> new LongSummaryStatistics()).accept(bytes);
        if (isVerbose) {
            out.println(key + "  " + state);
            result.add(json -> segments.add(row.json()
                    .with("partition", key.partition())
                    .with("key", key)
                    .with("sizeBytes", bytes)));
        }
    }

    /** Notes an object whose key is not a segment's. */
    void stray(String key) {
        strays++;
        if (isVerbose) {
            out.println(key + "  no part of a segment");
            result.add(json -> strayKeys.add(key));
        }
    }

    /** Notes offsets that are missing, damaged or lost. Both ends are inclusive. The text names them in a problem or a state. */
    void range(TopicPartition partition, long first, long last, String state) {
        result.add(json -> ranges.add(JsonObject.ofPartition(partition)
                .with("firstOffset", first)
                .with("lastOffset", last)
                .with("state", constant(state))));
    }

    void problem(Problem problem) {
        if (++problemCount <= MAX_PROBLEMS) {
            problems.add(problem);
        }
    }

    boolean hasProblems() {
        return problemCount > 0;
    }

    /** Prints what is known, also after a failure. */
    void print() {
        progress.erase();
        result.add(json -> json.withEach("totals", rows, (row, sizes) -> row.json()
                        .with("segmentCount", sizes.getCount())
                        .with("sizeBytes", sizes.getSum()))
                .with("ranges", ranges)
                .with("problemCount", problemCount)
                .withEach("problems", problems, Problem::json)
                .with("ignoredCount", strays)
                .with("segments", isVerbose ? segments : null)
                .with("ignored", isVerbose ? strayKeys : null));
        table(
                List.copyOf(rows.keySet()),
                List.of(
                        new Column<>("TOPIC", row -> row.topic().isEmpty() ? "-" : row.topic()),
                        new Column<>("TOPIC-ID", row -> row.topicId().toString()),
                        new Column<>("SEGMENTS", row -> count(rows.get(row).getCount())),
                        new Column<>("SIZE", row -> bytes(rows.get(row).getSum())),
                        new Column<>("STATE", Row::state)));
        sentences(
                problemCount > MAX_PROBLEMS ? "The first of " + count(problemCount, "problem") : "Problems",
                Problem.messages(problems));
        if (strays > 0) {
            out.println();
            out.println("Ignored, because they are no parts of segments: " + count(strays, "object")
                    + ". --verbose names them.");
        }
    }
}
