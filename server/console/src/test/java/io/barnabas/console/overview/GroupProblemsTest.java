package io.barnabas.console.overview;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.console.groups.Lag;
import io.barnabas.console.history.LagGrowth;
import io.barnabas.console.page.Commands;
import io.barnabas.console.page.Problem;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GroupProblemsTest {
    private static final Commands SECURED = new Commands("host:9092", true);

    private boolean isShareGroup;

    private static LagGrowth growth(String group, Lag lag, int minutes) {
        return new LagGrowth(group, lag, 100, 0, minutes * 60_000L);
    }

    private List<Problem> find(LagGrowth... growing) {
        return GroupProblems.find(List.of(growing), group -> !group.equals("secret"), group -> isShareGroup, SECURED);
    }

    @Test
    void shouldFindALagThatGrowsForFiveMinutes() {
        List<Problem> problems = find(growth("my group", Lag.of(6_000, true), 5));
        assertEquals("Consumer group my group falls behind", problems.get(0).title());
        assertEquals(
                "bin/kafka-consumer-groups.sh --bootstrap-server host:9092 --command-config client.properties --describe"
                        + " --group 'my group'",
                problems.get(0).command());
    }

    @Test
    void shouldTolerateOtherLags() {
        assertEquals(
                List.of(),
                find(
                        growth("short", Lag.of(6_000, true), 4),
                        growth("small", Lag.of(999, true), 9),
                        growth("secret", Lag.of(6_000, true), 9)));
    }

    @Test
    void shouldOfferTheToolOfShareGroupsForAShareGroup() {
        isShareGroup = true;
        Problem problem = find(growth("my group", Lag.of(5_000, true), 5)).get(0);
        assertEquals("Share group my group falls behind", problem.title());
        assertTrue(problem.command().contains("kafka-share-groups.sh "), problem.command());
    }

    @Test
    void shouldSayThatALagIsALowerLimit() {
        assertTrue(
                find(growth("g", Lag.of(5_000, false), 5)).get(0).explanation().startsWith("It has at least 5,000 "));
    }

    @Test
    void shouldCountTheGroupsThatGetNoProblemOfTheirOwn() {
        List<Problem> problems = find(IntStream.range(0, 300)
                .mapToObj(id -> growth("g" + id, Lag.of(1_000 + id, true), 5))
                .toArray(LagGrowth[]::new));

        assertEquals("Consumer group g299 falls behind", problems.get(0).title());
        assertEquals("295 more groups with a growing lag", problems.get(5).title());
    }
}
