package io.barnabas.tests.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.RunningProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code scripts/compare-groups}: our kafka-consumer-groups.sh and Apache's, each against both brokers. It needs Python. */
@Tag("comparison")
class GroupToolComparisonIT {
    private static final Duration LIMIT = Duration.ofMinutes(45);

    @Test
    void shouldPrintWhatApachesCommandPrints(@TempDir Path work) {
        List<String> command =
                List.of(Installation.HOME.resolve("scripts/compare-groups").toString());
        try (RunningProcess script = RunningProcess.start("compare-groups", work, Map.of(), command)) {
            assertEquals(0, script.awaitExit(LIMIT), script::transcript);
        }
    }
}
