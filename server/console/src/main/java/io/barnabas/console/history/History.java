package io.barnabas.console.history;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.Graph;
import io.barnabas.console.page.Measure;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Samples of the cluster, one per minute of the last twelve hours. They take about 2 MB, plus the newest value of each topic and group. Thread-safe. */
public final class History {
    /** The number of groups whose lag is recorded. Each has a graph on its page. */
    public static final int GROUPS = 200;

    static final int SAMPLES = 12 * 60;
    /** The most points of a graph. More would not be visible. */
    private static final int MAX_POINTS = 120;

    private static final long MINUTE_MS = 60_000;

    @GuardedBy("this")
    private final long[] timesMs = new long[SAMPLES];

    @GuardedBy("this")
    private final Map<Measure, TopSeries> series = new EnumMap<>(Measure.class);

    @GuardedBy("this")
    private final Map<Integer, Gap> gaps = new TreeMap<>();

    @GuardedBy("this")
    private int size;

    @GuardedBy("this")
    private int next;

    @GuardedBy("this")
    private List<LagGrowth> growing = List.of();

    /** The last sample that lacks the traffic of a broker. */
    private record Gap(long timeMs, String reason) {}

    public History() {
        for (Measure measure : Measure.values()) {
            series.put(measure, new TopSeries(SAMPLES, measure == Measure.GROUP_LAG ? GROUPS : TopSeries.SHOWN));
        }
    }

    /** The name of a broker's line in a graph. */
    public static String nameOfBroker(int id) {
        return "Broker " + id;
    }

    /**
     * Adds a sample. Measures and names can be missing.
     *
     * @param missing the brokers whose traffic is not known, each with the reason
     */
    synchronized void add(long timeMs, Map<Measure, Map<String, Double>> values, Map<Integer, String> missing) {
        timesMs[next] = timeMs;
        series.forEach((measure, all) -> all.set(next, values.getOrDefault(measure, Map.of())));
        next = (next + 1) % SAMPLES;
        size = Math.min(size + 1, SAMPLES);
        missing.forEach((id, reason) -> gaps.put(id, new Gap(timeMs, reason)));
        long oldestMs = timesMs[index(0)];
        gaps.values().removeIf(gap -> gap.timeMs() < oldestMs);
    }

    /** The same with the lags of groups, which can be lower limits. */
    synchronized void add(
            long timeMs,
            Map<Measure, Map<String, Double>> values,
            Map<Integer, String> missing,
            GroupLags.Sample lags) {
        Map<String, Double> byGroup = new HashMap<>();
        lags.byGroup().forEach((id, lag) -> byGroup.put(id, (double) lag.value()));
        Map<Measure, Map<String, Double>> all = new HashMap<>(values);
        all.put(Measure.GROUP_LAG, byGroup);
        all.put(Measure.LAG, Map.of("Lag", (double) lags.total().value()));
        int sample = next;
        add(timeMs, all, missing);
        series.get(Measure.GROUP_LAG).markLowerLimits(sample, lags.byGroup());
        series.get(Measure.LAG).markLowerLimits(sample, Map.of("Lag", lags.total()));
        growing = lags.growing();
    }

    /** All groups whose lag is growing, also those that have no graph. */
    public synchronized List<LagGrowth> growingLags() {
        return growing;
    }

    /** The texts for those values of the newest sample that are only lower limits, by name. */
    public synchronized Map<String, String> lowerLimits(Measure measure) {
        return series.get(measure).latestLowerLimits();
    }

    /** The time of the newest sample; 0 if there is none. */
    public synchronized long latestMs() {
        return timesMs[index(size - 1)];
    }

    /** The values of the newest sample by name, the largest first. */
    public synchronized Map<String, Double> latest(Measure measure) {
        return series.get(measure).latest();
    }

    /** A sentence that names the brokers that the traffic of the last minutes lacks. Empty if there are none. */
    public synchronized String missingBrokers(int minutes) {
        Map<String, List<String>> byReason = new LinkedHashMap<>();
        gaps.forEach((id, gap) -> {
            if (gap.timeMs() > latestMs() - minutes * MINUTE_MS) {
                String end = gap.timeMs() == latestMs() ? "" : ", last at " + Format.minute(gap.timeMs()) + " UTC";
                byReason.computeIfAbsent(gap.reason() + end, reason -> new ArrayList<>())
                        .add(id.toString());
            }
        });
        return byReason.isEmpty()
                ? ""
                : byReason.entrySet().stream()
                        .map(same -> (same.getValue().size() == 1 ? "broker " : "brokers ")
                                + String.join(", ", same.getValue()) + " (" + same.getKey() + ")")
                        .collect(Collectors.joining(" and ", "The traffic in bytes lacks ", "."));
    }

    /** The index of a sample in the arrays. Sample 0 is the oldest one. */
    @GuardedBy("this")
    private int index(int sample) {
        return Math.floorMod(next - size + sample, SAMPLES);
    }

    /**
     * The names with the largest values, and their values by time. Minutes are put together if there are too many for a
     * graph. The largest value of them counts, so that no peak is lost.
     *
     * @param minutes how far it goes back
     * @param isVisible whether the user may see a name
     */
    public Graph graph(Measure measure, int minutes, Predicate<String> isVisible) {
        return graph(measure, minutes, isVisible, measure.isPerName());
    }

    /** The lag of a group in the last hour, also if it was 0. The graph has no line if the group is not recorded. */
    public Graph lagOf(String group) {
        return graph(Measure.GROUP_LAG, 60, group::equals, false);
    }

    @SuppressWarnings("GuardedBy") // the stream ends inside this call
    private synchronized Graph graph(Measure measure, int minutes, Predicate<String> isVisible, boolean onlyBusiest) {
        long sinceMs = latestMs() - minutes * MINUTE_MS;
        int[] samples = IntStream.range(0, size)
                .map(this::index)
                .filter(sample -> timesMs[sample] > sinceMs)
                .toArray();
        TopSeries all = series.get(measure);
        List<String> names = onlyBusiest
                ? all.busiest(samples, isVisible)
                : all.names().stream().filter(isVisible).sorted().toList();
        long stepMs = samples.length <= MAX_POINTS ? 1 : MINUTE_MS * ((samples.length + MAX_POINTS - 1) / MAX_POINTS);
        List<Graph.Point> points = new ArrayList<>();
        long lastStep = -1;
        for (int sample : samples) {
            long step = timesMs[sample] / stepMs;
            if (step != lastStep) {
                points.add(Graph.Point.unknown(timesMs[sample], names.size()));
                lastStep = step;
            }
            Graph.Point point = points.get(points.size() - 1);
            float[] largest = point.values();
            for (int name = 0; name < largest.length; name++) {
                float value = all.value(names.get(name), sample);
                if (Float.isNaN(largest[name]) || value > largest[name]) {
                    largest[name] = value;
                }
                if (all.isLowerLimit(names.get(name), sample)) {
                    point.lowerLimits().set(name);
                }
            }
        }
        return new Graph(measure, names, points);
    }
}
