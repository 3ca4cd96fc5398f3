package io.barnabas.tests.integration.metrics;

import io.barnabas.tests.integration.metrics.MBeans.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** Finds out where our MBeans differ from Apache's. Each difference is one line that begins with the name of the MBean. */
final class Comparison {
    /** Durations, sizes and rates. They depend on the speed of the broker and of the machine. */
    private static final Pattern DEPENDS_ON_SPEED =
            Pattern.compile("(Min|Max|Mean|StdDev|Percentile|Rate|-(rate|ratio|avg|max|total))$|time");
    /** A value in microseconds instead of milliseconds is larger than this. */
    private static final double MUCH_SLOWER = 100;
    /** The first five seconds of a meter count 180 times as much for this rate as later ones: 1 / (1 - exp(-5 / 900)). */
    private static final double YOUNG_METER = 200;

    private final List<String> differences = new ArrayList<>();

    private Comparison() {}

    static List<String> differences(MBeans apache, MBeans ours) {
        Comparison comparison = new Comparison();
        comparison.compareNames("", apache.byName(), ours.byName());
        apache.byName().forEach((name, attributes) -> {
            Map<String, Value> our = ours.byName().get(name);
            if (our != null) {
                comparison.compareAttributes(name + " ", attributes, our);
            }
        });
        return comparison.differences;
    }

    private void compareNames(String prefix, Map<String, ?> apache, Map<String, ?> ours) {
        apache.keySet().stream()
                .filter(name -> !ours.containsKey(name))
                .forEach(name -> differences.add(prefix + name + " is missing"));
        ours.keySet().stream()
                .filter(name -> !apache.containsKey(name))
                .forEach(name -> differences.add(prefix + name + " is additional"));
    }

    private void compareAttributes(String prefix, Map<String, Value> apache, Map<String, Value> ours) {
        compareNames(prefix, apache, ours);
        apache.forEach((name, value) -> {
            Value our = ours.get(name);
            if (our != null && !(our.type().equals(value.type()) && isSimilar(name, value.value(), our.value()))) {
                differences.add(prefix + name + " is " + our + ", Apache's is " + value);
            }
            // Reporters cast the values.
            if (our != null && !classOf(our).equals(classOf(value))) {
                differences.add(
                        prefix + "has the class " + classOf(our) + " in " + name + ", Apache's has " + classOf(value));
            }
        });
    }

    private static String classOf(Value value) {
        return value.value() == null ? "null" : value.value().getClass().getSimpleName();
    }

    private static boolean isSimilar(String attribute, Object apache, Object ours) {
        if (!(apache instanceof Number) || !(ours instanceof Number)) {
            return Objects.equals(apache, ours);
        }
        double expected = number(apache);
        double actual = number(ours);
        if (attribute.equals("MeanRate")) {
            return expected == 0 == (actual == 0);
        }
        if (attribute.equals("FifteenMinuteRate")) {
            return actual <= YOUNG_METER * expected + 1_000;
        }
        if (attribute.contains("-ns-") || attribute.equals("iotime-total")) {
            // No wrong unit makes nanoseconds larger. And unlike Apache's, our network threads handle requests.
            return actual >= 0;
        }
        if (DEPENDS_ON_SPEED.matcher(attribute).find()) {
            return actual <= MUCH_SLOWER * expected + 1_000;
        }
        double smaller = Math.min(expected, actual);
        double larger = Math.max(expected, actual);
        return larger == 0 || smaller > 0 && larger <= 1.25 * smaller + 1;
    }

    /** Treats NaN as 0, because an average without samples can be either. */
    private static double number(Object value) {
        double number = ((Number) value).doubleValue();
        return Double.isNaN(number) ? 0 : number;
    }
}
