package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.record.Record;
import io.barnabas.storage.manager.LogManager;
import io.barnabas.storage.manager.LogManagers;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LogKillTest {
    @TempDir
    Path root;

    @Test
    @Timeout(120)
    void shouldRecoverEveryAcknowledgedRecordAfterKill9() throws Exception {
        long seed = Long.getLong("seed", 1);
        Random random = new Random(seed);
        for (int round = 0; round < 4; round++) {
            // Given
            String what = "seed " + seed + " round " + round;
            long acknowledged = writeAndKill(seed + round, 500 + random.nextInt(4000));

            // When
            LogFixture fixture = new LogFixture(root);
            LogManager manager = new LogManager(
                    LogManagers.settings(List.of(root)), LogConfig.of(Map.of()), fixture.scheduler, fixture.time);
            LogManagers.start(manager, topic -> KilledBroker.CONFIG);
            UnifiedLog log = manager.getLog(KilledBroker.TP).orElseThrow();

            // Then
            assertTrue(
                    log.logEndOffset() > acknowledged,
                    what + ": end " + log.logEndOffset() + ", acknowledged " + acknowledged);
            expectEveryRecord(log, what);
            manager.getOrCreateLog(KilledBroker.TP, Optional.empty(), true);
            // The next round starts from a clean stop, or from another kill.
            if (random.nextBoolean()) {
                manager.close();
            } else {
                log.lifecycle().closeHandlers();
                for (LogDir dir : manager.logDirs()) {
                    dir.close();
                }
            }
        }
    }

    private long writeAndKill(long seed, int lines) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx128m",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        KilledBroker.class.getName(),
                        root.toString(),
                        Long.toString(seed))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        long acknowledged = -1;
        try (BufferedReader out =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            int seen = 0;
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                if (line.matches("\\d+")) {
                    acknowledged = Long.parseLong(line);
                }
                if (++seen == lines) {
                    process.toHandle().destroyForcibly();
                }
            }
        } finally {
            process.destroyForcibly();
        }
        assertTrue(process.waitFor(30, TimeUnit.SECONDS));
        return acknowledged;
    }

    private static void expectEveryRecord(UnifiedLog log, String what) throws IOException {
        long next = log.logStartOffset();
        while (next < log.logEndOffset()) {
            long before = next;
            for (Record record : LogFixture.memory(log.read(next, 65536, FetchIsolation.LOG_END, true))
                    .records()) {
                if (record.offset() >= next) {
                    assertEquals(next, record.offset(), what);
                    assertEquals(next, record.value().getLong(record.value().position()), what);
                    next++;
                }
            }
            assertTrue(next > before, what + ": nothing at " + next);
        }
    }
}
