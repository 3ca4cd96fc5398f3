package io.barnabas.tools.topicbackup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccidentsTest {
    @TempDir
    Path folder;

    private final FakeLog log = new FakeLog();
    private Backups backups;

    @BeforeEach
    void openStore() throws IOException {
        backups = new Backups(folder);
    }

    @ParameterizedTest
    @CsvSource({
        "retention.ms, 1000, 4, 0, true",
        "retention.ms, 1000, 4, 9, true",
        "retention.ms, 1000, 2, 0, false",
        "retention.ms, 50, 4, 0, false",
        "retention.bytes, 1000, 4, 4, false",
        "retention.bytes, 1000, 4, 1, true",
        "retention.bytes, 70, 4, 1, false"
    })
    void shouldTellASuddenEmptyingFromRetention(
            String setting, String limit, long start, int newRecords, boolean isAccident) throws Exception {
        SavedPartition first = backups.copy(log.write(10, 10, 10, 10), null);
        IntStream.range(0, newRecords).forEach(i -> log.write(90));
        log.start = start;
        SavedTopic before = Backups.topic("orders", Map.of(setting, limit), List.of(first));
        SavedTopic after = Backups.topic("orders", Map.of(setting, "1"), List.of(backups.copy(log, first)));

        assertEquals(
                isAccident,
                Accidents.between(before, after, 100, backups.store).orElse("").contains("suddenly lost"));
    }

    @ParameterizedTest
    @CsvSource({
        "retention.ms, 1000, 50, true",
        "retention.ms, 1000, 500, false",
        "retention.ms, 50, 50, false",
        "retention.bytes, -1, 1, true",
        "retention.bytes, -1, 1000, false",
        "retention.bytes, 1, 1, false"
    })
    void shouldNoticeALoweredRetentionBeforeItDeletesTheRecords(
            String setting, String old, String now, boolean isAccident) throws Exception {
        List<SavedPartition> partitions = List.of(backups.copy(log.write(10, 10, 10, 10), null));
        SavedTopic before = Backups.topic("orders", Map.of(setting, old), partitions);
        SavedTopic after = Backups.topic("orders", Map.of(setting, now), partitions);

        assertEquals(
                isAccident, Accidents.between(before, after, 100, backups.store).isPresent());
    }

    @ParameterizedTest
    @CsvSource({
        // Retention has deleted only the expired records of the object, or somebody has deleted the others too.
        "50, 50, 8, false",
        "50, 50, 10, true",
        // A lower retention is about to delete most records of an object whose last records are new.
        "1000, 50, 0, true"
    })
    void shouldJudgeAnObjectWithOldAndNewRecordsByTheirOwnTimes(String old, String now, long start, boolean isAccident)
            throws Exception {
        SavedPartition first = backups.copy(log.write(new long[8]).write(90, 90), null);
        log.start = start;
        SavedTopic before = Backups.topic("orders", Map.of("retention.ms", old), List.of(first));
        SavedTopic after = Backups.topic("orders", Map.of("retention.ms", now), List.of(backups.copy(log, first)));

        assertEquals(
                isAccident, Accidents.between(before, after, 100, backups.store).isPresent());
    }
}
