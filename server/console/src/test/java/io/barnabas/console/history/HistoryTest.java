package io.barnabas.console.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.console.page.Graph;
import io.barnabas.console.page.Measure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class HistoryTest {
    private static final long MINUTE_MS = TimeUnit.MINUTES.toMillis(1);
    private static final int KEPT = TopSeries.SHOWN + TopSeries.SPARE;

    private final History history = new History();

    private void add(int minute, Measure measure, Map<String, Double> values) {
        history.add(minute * MINUTE_MS, Map.of(measure, values), Map.of());
    }

    private static String text(Graph graph) {
        return graph.names() + " "
                + graph.points().stream()
                        .map(point -> {
                            StringBuilder text = new StringBuilder().append(point.minute());
                            for (float value : point.values()) {
                                text.append(' ').append(Graph.text(value));
                            }
                            return text;
                        })
                        .collect(Collectors.joining(", "));
    }

    @Test
    void shouldShowTheBusiestTopicsFirstWithoutIdleOnes() {
        add(0, Measure.TOPIC_MESSAGES, Map.of("orders", 1.0, "payments", 250.4, "idle", 0.0));
        add(1, Measure.TOPIC_MESSAGES, Map.of("orders", 0.25, "idle", 0.0));
        assertEquals(
                "[payments, orders] 00:00 250 1, 00:01  0.25",
                text(history.graph(Measure.TOPIC_MESSAGES, 60, name -> true)));
        assertEquals(0.25, history.latest(Measure.TOPIC_MESSAGES).get("orders"));
    }

    @Test
    void shouldShowOnlyNamesThatTheUserMaySee() {
        add(0, Measure.GROUP_LAG, Map.of("billing", 1.0, "secret", 2.0));
        assertEquals("[billing] 00:00 1", text(history.graph(Measure.GROUP_LAG, 60, name -> !name.equals("secret"))));
    }

    @Test
    void shouldShowTheLargestValueOfSeveralMinutesIfThereAreMany() {
        for (int minute = 0; minute < 360; minute++) {
            add(minute, Measure.LAG, Map.of("Lag", minute == 3 ? 1_000.0 : minute));
        }
        List<Graph.Point> points = history.graph(Measure.LAG, 720, name -> true).points();
        assertEquals(120, points.size());
        assertEquals(1_000, points.get(1).values()[0]);
        assertEquals(359, points.get(119).values()[0]);
        assertEquals("[Lag] 05:58 358, 05:59 359", text(history.graph(Measure.LAG, 2, name -> true)));
    }

    @Test
    void shouldForgetTheOldestSamples() {
        for (int minute = 0; minute < History.SAMPLES + 1; minute++) {
            add(minute, Measure.LAG, Map.of("Lag", (double) minute));
        }
        List<Graph.Point> points =
                history.graph(Measure.LAG, 2 * History.SAMPLES, name -> true).points();
        assertEquals(MINUTE_MS, points.get(0).timeMs());
        assertEquals(History.SAMPLES, history.latest(Measure.LAG).get("Lag"));
    }

    @Test
    void shouldKeepThePastOfNamesThatWereBusy() {
        // Given
        add(0, Measure.TOPIC_MESSAGES, Map.of("nightly", 1_000.0));

        // When
        Map<String, Double> others = new HashMap<>();
        for (int i = 0; i < 3 * KEPT; i++) {
            others.clear();
            for (int j = 0; j < TopSeries.SHOWN; j++) {
                others.put("topic-" + (i + j), 1.0);
            }
            add(1 + i, Measure.TOPIC_MESSAGES, others);
        }

        // Then
        Graph graph = history.graph(Measure.TOPIC_MESSAGES, 600, name -> true);
        assertEquals(TopSeries.SHOWN, graph.names().size());
        assertEquals("nightly", graph.names().get(0));
        assertTrue(graph.names().contains("topic-" + (3 * KEPT - 1)), graph.names()::toString);
    }

    @Test
    void shouldShowEachOfTheQuickSamplesAfterAStart() {
        for (int second = 0; second < 90; second += 30) {
            history.add(second * 1_000L, Map.of(Measure.LAG, Map.of("Lag", (double) second)), Map.of());
        }
        Graph graph = history.graph(Measure.LAG, 60, name -> true);
        assertEquals("[Lag] 00:00 0, 00:00 30, 00:01 60", text(graph));
        assertEquals("0,100 50,50 100,0", graph.sparkline("Lag"));
    }

    @Test
    void shouldNameMissingBrokersWhileTheirGapIsInTheGraph() {
        // Given
        history.add(MINUTE_MS, Map.of(), Map.of(2, "silent", 3, "Apache", 4, "Apache"));

        // When
        history.add(10 * MINUTE_MS, Map.of(), Map.of(3, "Apache", 4, "Apache"));

        // Then
        assertEquals(
                "The traffic in bytes lacks broker 2 (silent, last at 1970-01-01 00:01 UTC) and brokers 3, 4 (Apache).",
                history.missingBrokers(60));
        assertEquals("The traffic in bytes lacks brokers 3, 4 (Apache).", history.missingBrokers(5));
    }

    @Test
    void shouldHaveNoValuesAtFirst() {
        assertEquals("[] ", text(history.graph(Measure.LAG, 60, name -> true)));
        assertEquals(Map.of(), history.latest(Measure.LAG));
    }
}
