package io.barnabas.tools.topicbackup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.record.ControlRecordType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The work of a backup must not grow with the number of runs. */
class LongHistoryTest {
    @TempDir
    Path folder;

    private final FakeLog log = new FakeLog();
    private Backups backups;

    @BeforeEach
    void openStore() throws IOException {
        backups = new Backups(folder);
    }

    /** Returns a topic with more objects than are left alone, and with its start inside the first one. */
    private SavedTopic manyObjects(SavedPartition previous) throws Exception {
        SavedPartition saved = previous;
        while (saved == null || saved.chunks().size() <= ChunkMerge.MAX_UNMERGED) {
            log.write(1, 2).transaction(ControlRecordType.ABORT, 3).transaction(ControlRecordType.COMMIT, 4).start = 1;
            saved = backups.copy(log, saved);
        }
        return Backups.topic("orders", Map.of(), List.of(saved));
    }

    @Test
    void shouldMergeSmallObjectsWithoutCopyingTheMergedOnesAgain() throws Exception {
        SavedTopic first = backups.merge(manyObjects(null));
        SavedTopic grown = manyObjects(first.partitions().get(0));

        SavedTopic second = backups.merge(grown);

        assertEquals(List.of(first.chunks().get(0), second.chunks().get(1)), second.chunks());
        assertEquals(
                backups.values(backups.copy(log, null)),
                backups.values(second.partitions().get(0)));
        assertEquals(grown.records(), second.records());
    }

    @Test
    void shouldNotMergeADamagedObjectAway() throws Exception {
        SavedTopic topic = manyObjects(null);
        Files.delete(folder.resolve(topic.chunks().get(50).key()));

        assertEquals(topic, backups.merge(topic));
    }

    private List<Long> current(List<UnusableException> unusable) throws IOException {
        return CurrentRuns.read(backups.store, unusable::add).runs().stream()
                .map(run -> Run.sequence(run.id()))
                .toList();
    }

    @Test
    void shouldReadOnlyTheRunsWithLastCopiesUnlessOneIsDamaged() throws Exception {
        backups.run(100, Map.of("orders", List.of(log), "rare", List.of(log)));
        Run superseded = backups.run(200, log);
        backups.run(300, log);
        Run newest = backups.run(400, log);
        List<UnusableException> unusable = new ArrayList<>();

        backups.destroy(BackupStore.summaryKey(superseded.id()));
        assertEquals(List.of(1L, 4L), current(unusable));
        assertEquals(List.of(), unusable);

        backups.destroy(BackupStore.summaryKey(newest.id()));
        assertEquals(List.of(1L, 3L), current(unusable));
        assertEquals(2, unusable.size());
    }

    @Test
    void shouldFindARunThatFinishesAfterLaterOnes() throws Exception {
        Path summary = folder.resolve(BackupStore.summaryKey(
                backups.run(100, Map.of("slow", List.of(log))).id()));
        Path aside = Files.move(summary, folder.resolve("aside"));
        backups.run(200, log);
        backups.run(300, log);

        Files.move(aside, summary);

        assertEquals(List.of(1L, 3L), current(new ArrayList<>()));
    }
}
