package io.barnabas.console.page;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Values by time, for the template {@code graph}.
 *
 * @param names one for each line of the graph
 * @param points the points from the oldest to the newest
 */
public record Graph(Measure measure, List<String> names, List<Point> points) {
    private static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

    /**
     * The values at one time.
     *
     * @param values one value for each name, in their order; NaN if unknown
     * @param lowerLimits the indexes of the values that can be larger in truth
     */
    public record Point(long timeMs, float[] values, BitSet lowerLimits) {
        public static Point unknown(long timeMs, int names) {
            float[] values = new float[names];
            Arrays.fill(values, Float.NaN);
            return new Point(timeMs, values, new BitSet());
        }

        /** The words before a value that is only a lower limit, or an empty text. */
        public String qualifier(int index) {
            return lowerLimits.get(index) ? "at least " : "";
        }

        /** The time in ISO 8601, for the page's scripts. */
        public String iso() {
            return Instant.ofEpochMilli(timeMs).truncatedTo(ChronoUnit.SECONDS).toString();
        }

        /** The time to the minute, in UTC. */
        public String minute() {
            return MINUTE.format(Instant.ofEpochMilli(timeMs));
        }
    }

    /** The points of an SVG polyline for a name, in a box of 100 by 100 with 0 at the bottom. Empty without two known values. */
    public String sparkline(String name) {
        int line = names.indexOf(name);
        List<Point> known = points.stream()
                .filter(point -> line >= 0 && !Float.isNaN(point.values()[line]))
                .toList();
        if (known.size() < 2) {
            return "";
        }
        double max =
                known.stream().mapToDouble(point -> point.values()[line]).max().orElseThrow();
        long firstMs = points.get(0).timeMs();
        double lengthMs = points.get(points.size() - 1).timeMs() - (double) firstMs;
        return known.stream()
                .map(point -> Math.round(100 * (point.timeMs() - firstMs) / lengthMs) + ","
                        + (100 - Math.round(100 * point.values()[line] / max)))
                .collect(Collectors.joining(" "));
    }

    public String title() {
        return measure.title();
    }

    public String unit() {
        return measure.unit();
    }

    /** The page of a topic or group. */
    public String address(String name) {
        return measure.address() + URLEncoder.encode(name, StandardCharsets.UTF_8);
    }

    /** Whether each name has a graph and a page of its own. */
    public boolean isPerName() {
        return measure.isPerName();
    }

    /** The classes of the table. */
    public String classes() {
        return measure.isPerName() ? "graph each" : "graph";
    }

    /** A value as a plain number. Empty if it is unknown. */
    public static String text(float value) {
        if (Float.isNaN(value)) {
            return "";
        }
        double rounded = value >= 100 ? Math.rint(value) : Math.rint(100.0 * value) / 100;
        return rounded == Math.rint(rounded) ? Long.toString((long) rounded) : Double.toString(rounded);
    }
}
