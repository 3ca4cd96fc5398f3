package io.barnabas.feature.balancer;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.feature.balancer.LogDirs.Dir;
import io.barnabas.feature.balancer.SharedVolumes.Location;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class SharedVolumesTest {
    private static final Dir DIR = new Dir(1_000, 400, 300);

    @Test
    void shouldGroupDirectoriesUnlessTheirFiguresRuleItOut() {
        assertTrue(inOneBroker(DIR, new Dir(1_000, 395, 200)), "written between the measurements");
        assertTrue(inOneBroker(DIR, new Dir(1_000, 400, 900)), "compressed");

        assertFalse(inOneBroker(DIR, new Dir(1_001, 400, 200)));
        assertFalse(inOneBroker(DIR, new Dir(1_000, 450, 200)));
        assertFalse(inOneBroker(DIR, new Dir(1_000, 395, 600)), "the logs do not fit into the used space");
        assertFalse(inOneBroker(new Dir(-1, -1, 0), new Dir(-1, -1, 0)));
    }

    @Test
    void shouldGroupBrokersOnlyOnOneHost() {
        assertTrue(inTwoBrokers(DIR, id -> "host"));

        assertFalse(inTwoBrokers(DIR, id -> "host" + id));
        assertFalse(inTwoBrokers(new Dir(1_000, 400, 600), id -> "host"));
    }

    private static boolean inOneBroker(Dir a, Dir b) {
        return SharedVolumes.guess(Map.of(1, dirs(Map.of("/a", a, "/b", b))), id -> "host")
                .onVolumeOf(new Location(1, "/a"))
                .contains(new Location(1, "/b"));
    }

    private static boolean inTwoBrokers(Dir each, IntFunction<String> hostOf) {
        LogDirs dirs = dirs(Map.of("/a", each));
        return SharedVolumes.guess(Map.of(1, dirs, 2, dirs), hostOf)
                .onVolumeOf(new Location(1, "/a"))
                .contains(new Location(2, "/a"));
    }

    private static LogDirs dirs(Map<String, Dir> dirs) {
        return new LogDirs(new TreeMap<>(dirs), Map.of(), Map.of());
    }
}
