package io.barnabas.tools.topicbackup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tools.CapturedResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgeCheckTest {
    @TempDir
    Path folder;

    private Backups backups;

    @BeforeEach
    void saveTwoRuns() throws Exception {
        List<FakeLog> log = List.of(new FakeLog());
        backups = new Backups(folder);
        backups.cut = new Run.Cut(null, Set.of());
        backups.run(1_000, Map.of("deleted", log, "offline", log, "unselected", log));
        backups.unselected = Map.of("unselected", false);
        Run last = backups.run(9_000, Map.of("fresh", log, "held", log));
        last.topics().put("held", new Run.Topic(1, 0, 0, 0, List.of(), 2_000L));
        last.skipped().putAll(Map.of("offline", "It is offline.", "secret", Run.ENCRYPTED, "typo", Run.NONEXISTENT));
    }

    private AgeCheck check(String include) {
        return new AgeCheck(
                "C:\\shop",
                backups.runs,
                new Selection(Set.of(), Pattern.compile(include), null),
                5_000,
                CapturedResult.ignored());
    }

    @Test
    void shouldFailIfAnyCompleteCopyIsTooOld() {
        assertTrue(check("fresh").print(14_000));
        assertFalse(check("fresh").print(14_001));
        assertFalse(check("fresh|held").print(9_000));
    }

    @Test
    void shouldWriteTheTimeOfEachTopicThatStillExists() throws IOException {
        Path file = folder.resolve("backup.prom");

        check(".*").writeMetrics(file);

        String series = "kafka_backup_complete_timestamp_seconds{store=\"C:\\\\shop\",topic=";
        assertEquals(
                List.of(
                        "kafka_backup_max_age_seconds{store=\"C:\\\\shop\"} 5",
                        series + "\"fresh\"} 9",
                        series + "\"held\"} 2",
                        series + "\"offline\"} 1",
                        series + "\"secret\"} 0",
                        series + "\"unselected\"} 1"),
                Files.readAllLines(file).stream()
                        .filter(line -> !line.startsWith("#"))
                        .toList());
    }
}
