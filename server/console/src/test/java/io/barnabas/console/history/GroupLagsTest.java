package io.barnabas.console.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.TopicPartition;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.groups.Lag;
import io.barnabas.console.page.Graph;
import io.barnabas.console.page.Measure;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GroupLagsTest {
    private final FakeCluster cluster = new FakeCluster(1, 2)
            .topic("__consumer_offsets", List.of(1), List.of(2))
            .topic("orders", List.of(1), List.of(1), List.of(2));
    private final GroupLags lags = new GroupLags(cluster.groups, cluster.offsets);

    GroupLagsTest() {
        cluster.logs.replaceAll((partition, empty) -> new long[] {0, 100});
    }

    private static TopicPartition orders(int partition) {
        return new TopicPartition("orders", partition);
    }

    @Test
    void shouldSumTheLagOfPartitions() {
        cluster.group("billing", 0, Map.of(orders(0), 90L, orders(1), 95L, orders(2), 101L));
        assertEquals(
                new GroupLags.Sample(Map.of("billing", Lag.of(15, true)), Lag.of(15, true), List.of()), lags.update(0));

        cluster.silent.add(2);
        assertEquals("at least 15", lags.update(0).byGroup().get("billing").text());
    }

    @Test
    void shouldForgetTheLagOfGroupsThatAreNotAvailable() {
        cluster.group("billing", 1, Map.of(orders(0), 90L));
        lags.update(0);
        cluster.silent.add(2);
        assertEquals(new GroupLags.Sample(Map.of(), Lag.of(0, false), List.of()), lags.update(0));
    }

    @Test
    void shouldMarkOnlyTheSamplesThatLackACommit() {
        // Given
        History history = new History();
        cluster.group("billing", 0, Map.of(orders(0), 100L));
        history.add(1, Map.of(), Map.of(), lags.update(0));

        // When
        cluster.group("billing", 0, Map.of(orders(0), 100L, orders(1), 100L, orders(2), 100L));
        history.add(2, Map.of(), Map.of(), lags.update(0));

        // Then
        for (Measure measure : List.of(Measure.LAG, Measure.GROUP_LAG)) {
            List<Graph.Point> points = history.graph(measure, 60, name -> true).points();
            assertEquals(
                    List.of("at least ", ""),
                    points.stream().map(point -> point.qualifier(0)).toList());
            assertEquals(Map.of(), history.lowerLimits(measure));
        }
    }

    @Test
    void shouldSeeEveryLagGrowIfTheGroupsAreReadInTurns() {
        // Given
        int groups = 2 * GroupLags.MAX_GROUPS;
        IntStream.range(0, groups).forEach(id -> cluster.group("group-" + id, 0, Map.of(orders(0), 0L)));
        History history = new History();

        // When
        for (int minute = 0; minute < 6; minute++) {
            cluster.logs.get(orders(0))[1] += 10;
            history.add(minute, Map.of(), Map.of(), lags.update(minute));
        }

        // Then
        assertEquals(
                Collections.nCopies(groups, "40 in 4"),
                history.growingLags().stream()
                        .map(each -> each.lag().value() - each.from() + " in " + each.durationMs())
                        .toList());
    }

    @Test
    void shouldEndAGrowthWhenTheLagStaysOrIsUnknown() {
        cluster.group("billing", 1, Map.of(orders(0), 0L));
        assertEquals(List.of(0, 1, 0, 1), List.of(growingAt(101), growingAt(102), growingAt(102), growingAt(103)));

        cluster.silent.add(2);
        growingAt(104);
        cluster.silent.clear();
        assertEquals(0, growingAt(105));
    }

    private int growingAt(long end) {
        cluster.logs.get(orders(0))[1] = end;
        return lags.update(end).growing().size();
    }
}
