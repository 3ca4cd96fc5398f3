package io.barnabas.feature.balancer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.balancer.Move;
import io.barnabas.common.TopicPartition;
import io.barnabas.feature.balancer.LogDirs.Dir;
import io.barnabas.feature.balancer.LogDirs.Log;
import io.barnabas.feature.balancer.SharedVolumes.Location;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CopyBudgetTest {
    private static final Move TO_2 = Moves.move(0, 100, List.of(1), List.of(2));
    private static final Move TO_3 = Moves.move(1, 100, List.of(1), List.of(3));
    private static final Optional<Location> FULL = Optional.of(new Location(2, "/a"));

    @Test
    void shouldCountAllCopiesToAVolume() {
        assertEquals(Optional.empty(), budget(650, 0).tooFullToStart(TO_2, List.of(TO_3)));
        assertEquals(FULL, budget(649, 0).tooFullToStart(TO_2, List.of(TO_3)));
        assertEquals(Optional.empty(), budget(649, 0).tooFullToStart(TO_2, List.of()));
    }

    @Test
    void shouldGiveUpACopyWhoseRestDoesNotFit() {
        assertEquals(Optional.empty(), budget(140, 200).tooFullToFinish(TO_2));
        assertEquals(FULL, budget(120, 200).tooFullToFinish(TO_2));
        assertEquals(Optional.empty(), budget(0, 300).tooFullToFinish(TO_2), "nothing is left to copy");
    }

    /** Both partitions have grown to 300 bytes since the plan. The brokers 2 and 3 share a volume of 1,000 bytes. */
    private static CopyBudget budget(long usableBytes, long copiedBytes) {
        Log source = new Log("/a", 300);
        Map<Integer, LogDirs> logDirs = Map.of(
                1, dirs(new Dir(-1, -1, 600), Map.of(TO_2.partition(), source, TO_3.partition(), source)),
                2, dirs(new Dir(1_000, usableBytes, copiedBytes), Map.of(TO_2.partition(), new Log("/a", copiedBytes))),
                3, dirs(new Dir(1_000, usableBytes, 0), Map.of()));
        return new CopyBudget(logDirs, SharedVolumes.guess(logDirs, id -> "host"));
    }

    private static LogDirs dirs(Dir dir, Map<TopicPartition, Log> logs) {
        return new LogDirs(new TreeMap<>(Map.of("/a", dir)), logs, Map.of());
    }
}
