package io.barnabas.console.overview;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.console.page.Commands;
import io.barnabas.console.page.Graph;
import io.barnabas.console.page.Measure;
import io.barnabas.console.page.Problem;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupProblemsTest {
    private static final Commands SECURED = new Commands("host:9092", true);

    private final BitSet lowerLimits = new BitSet();
    private boolean isShareGroup;

    private List<Problem> find(float... lags) {
        List<Graph.Point> points = new ArrayList<>();
        for (float lag : lags) {
            points.add(new Graph.Point(points.size(), new float[] {lag}, lowerLimits));
        }
        return GroupProblems.find(
                new Graph(Measure.GROUP_LAG, List.of("my group"), points), group -> isShareGroup, SECURED);
    }

    @Test
    void shouldFindALagThatGrowsForFiveMinutes() {
        List<Problem> problems = find(0, 1_000, 2_000, 3_000, 4_000, 5_000, 6_000);
        assertEquals("Consumer group my group falls behind", problems.get(0).title());
        assertEquals(
                "bin/kafka-consumer-groups.sh --bootstrap-server host:9092 --command-config client.properties --describe"
                        + " --group 'my group'",
                problems.get(0).command());
    }

    @Test
    void shouldTolerateOtherLags() {
        assertEquals(List.of(), find(1_000, 2_000, 3_000), "too short");
        assertEquals(List.of(), find(1, 2, 3, 4, 5, 6), "too small");
        assertEquals(List.of(), find(1_000, 2_000, 3_000, 2_900, 4_000, 5_000), "it reads again");
        assertEquals(List.of(), find(1_000, 2_000, Float.NaN, 3_000, 4_000, 5_000), "unknown");
        assertEquals(List.of(), find());
    }

    @Test
    void shouldOfferTheToolOfShareGroupsForAShareGroup() {
        isShareGroup = true;
        Problem problem = find(0, 1_000, 2_000, 3_000, 4_000, 5_000).get(0);
        assertEquals("Share group my group falls behind", problem.title());
        assertTrue(problem.command().contains("kafka-share-groups.sh "), problem.command());
    }

    @Test
    void shouldSayThatALagIsALowerLimit() {
        lowerLimits.set(0);
        assertTrue(
                find(0, 1_000, 2_000, 3_000, 4_000, 5_000).get(0).explanation().startsWith("It has at least 5,000 "));
    }
}
