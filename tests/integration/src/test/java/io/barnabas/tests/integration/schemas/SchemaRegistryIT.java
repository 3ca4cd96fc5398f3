package io.barnabas.tests.integration.schemas;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.LocalCluster;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.SchemaRegistries;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two registries on one topic. */
@Tag("thorough")
class SchemaRegistryIT {
    private static final Duration ELECTION_LIMIT = Duration.ofSeconds(60);

    @TempDir
    Path work;

    private final List<Integer> ids = new ArrayList<>();

    private void register(SchemaRegistries registries, int number, String name) {
        Await.until(
                "registry " + number + " registers " + name,
                ELECTION_LIMIT,
                () -> {
                    int id = registries.register(number, name);
                    return id > 0 && ids.add(id);
                },
                () -> registries.process(number).transcript());
    }

    /** Only the last election counts, because an earlier one may have had the same result. */
    private static void awaitLeader(RunningProcess registry, String url) {
        Await.until(
                url + " is the leader",
                ELECTION_LIMIT,
                () -> registry.out().stream()
                        .filter(line -> line.contains("The leader is http"))
                        .reduce("", (earlier, later) -> later)
                        .contains(url),
                registry::transcript);
    }

    @Test
    void shouldGiveEachIdOnceWhenLeadersStopAndDie() throws Exception {
        try (LocalCluster cluster = LocalCluster.started(work);
                SchemaRegistries registries = new SchemaRegistries(work)) {
            // Given: the registry with the lower port starts second, and takes the lead
            int[] ports = IntStream.of(Ports.free(), Ports.free()).sorted().toArray();
            int other = registries.start(cluster.bootstrap(), Map.of(), ports[1]);
            int leader = registries.start(cluster.bootstrap(), Map.of(), ports[0]);
            awaitLeader(registries.process(other), registries.url(leader));
            register(registries, leader, "one");
            register(registries, other, "two");

            // When
            registries.process(leader).signal("STOP");
            awaitLeader(registries.process(other), registries.url(other));
            register(registries, other, "three");
            registries.process(leader).signal("CONT");

            // Then
            register(registries, leader, "four");

            // When
            registries.process(leader).killHard();

            // Then
            register(registries, other, "five");
            assertEquals(5, new HashSet<>(ids).size(), ids.toString());
            assertEquals(ids.get(3), registries.register(other, "four"), "both know all schemas");
            assertEquals(143, registries.process(other).terminate());
        }
    }
}
