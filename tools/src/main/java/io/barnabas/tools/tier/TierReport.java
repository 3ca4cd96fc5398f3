package io.barnabas.tools.tier;

import static io.barnabas.common.Quantities.bytes;
import static io.barnabas.common.Quantities.count;

import io.barnabas.common.Uuid;
import io.barnabas.storage.tier.ObjectKey;
import io.barnabas.tools.Progress;
import io.barnabas.tools.Report;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;

/** The output of a {@link StoreSurvey}: the segments of each topic, added up by their state, and the first problems. */
final class TierReport extends Report {
    private static final int MAX_PROBLEMS = 50;

    private record Row(String topic, Uuid topicId, String state) {}

    private final boolean isVerbose;
    private final Progress progress;
    private final Map<Row, LongSummaryStatistics> rows = new TreeMap<>(
            Comparator.comparing(Row::topic).thenComparing(Row::topicId).thenComparing(Row::state));
    private final List<String> problems = new ArrayList<>();
    private long problemCount;
    private long strays;

    TierReport(PrintStream out, boolean isVerbose, boolean isTerminal) {
        super(out);
        this.isVerbose = isVerbose;
        this.progress = new Progress(out, isTerminal && !isVerbose, Progress.POLL_MS);
    }

    void progress(int done, int all) {
        progress.show("Working: " + 100 * done / all + " %");
    }

    void add(SurveyedPartition partition, ObjectKey key, long bytes, String state) {
        rows.computeIfAbsent(new Row(partition.topic(), partition.topicId(), state), row -> new LongSummaryStatistics())
                .accept(bytes);
        if (isVerbose) {
            out.println(key + "  " + state);
        }
    }

    /** Notes an object whose key is not a segment's. */
    void stray(String key) {
        strays++;
        if (isVerbose) {
            out.println(key + "  no part of a segment");
        }
    }

    void problem(String sentence) {
        if (++problemCount <= MAX_PROBLEMS) {
            problems.add(sentence);
        }
    }

    boolean hasProblems() {
        return problemCount > 0;
    }

    /** Prints what is known, also after a failure. */
    void print() {
        progress.erase();
        table(
                List.copyOf(rows.keySet()),
                List.of(
                        new Column<>("TOPIC", row -> row.topic().isEmpty() ? "-" : row.topic()),
                        new Column<>("TOPIC-ID", row -> row.topicId().toString()),
                        new Column<>("SEGMENTS", row -> count(rows.get(row).getCount())),
                        new Column<>("SIZE", row -> bytes(rows.get(row).getSum())),
                        new Column<>("STATE", Row::state)));
        sentences(
                problemCount > MAX_PROBLEMS ? "The first of " + count(problemCount, "problem") : "Problems", problems);
        if (strays > 0) {
            out.println();
            out.println("Ignored, because they are no parts of segments: " + count(strays, "object")
                    + ". --verbose names them.");
        }
    }
}
