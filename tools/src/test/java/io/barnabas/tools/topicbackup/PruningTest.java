package io.barnabas.tools.topicbackup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tools.CapturedResult;
import io.barnabas.tools.TerseException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PruningTest {
    @TempDir
    Path folder;

    private final FakeLog log = new FakeLog();
    private Backups backups;

    @BeforeEach
    void openStore() throws IOException {
        backups = new Backups(folder);
    }

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    private List<Long> prune(boolean execute, long nowMs, String... givenUp) throws Exception {
        new Pruning(backups.store, new CapturedResult(printed).result)
                .run(50, Set.of(givenUp)::contains, execute, nowMs, Backups.TRANSFER);
        return backups.store.finished().stream().map(Run::sequence).toList();
    }

    private List<Long> prune(String... givenUp) throws Exception {
        return prune(true, 1_000, givenUp);
    }

    private long objects() throws IOException {
        AtomicLong count = new AtomicLong();
        backups.store.listData((run, object) -> count.addAndGet(object.key().endsWith(".zst") ? 1 : 0));
        return count.get();
    }

    private boolean verify() throws Exception {
        return new Verification(backups.store, Backups.TRANSFER, new CapturedResult(printed).result)
                .run(backups.store.finished());
    }

    @Test
    void shouldDeleteOldRunsAndOnlyTheObjectsThatNoKeptRunNeeds() throws Exception {
        backups.run(100, log.write(1));
        backups.run(200, log.write(1, 1, 1));
        log.start = 1;
        backups.run(260, log.write(1));
        backups.run(300, log);
        Path foreign = Files.writeString(folder.resolve("data/notes.txt"), "of the operator");

        assertEquals(List.of(1L, 2L, 3L, 4L), prune(false, 1_000));
        assertEquals(3, objects());
        assertEquals(List.of(3L, 4L), prune());

        assertEquals(2, objects());
        assertTrue(verify() && Files.exists(foreign));
    }

    @Test
    void shouldKeepTheRunBeforeAnAccidentAndTheLastCopyUnlessTheTopicIsNamed() throws Exception {
        backups.run(100, Map.of("orders", List.of(log.write(1)), "deleted", List.of(new FakeLog())));
        backups.run(200, log.write(1));
        backups.run(300, log.write(1));
        backups.run(400, log.truncate(1).elect());

        assertEquals(List.of(1L, 3L, 4L), prune());
        assertEquals(List.of(1L, 4L), prune("orders"));
        assertEquals(List.of(4L), prune("deleted"));
        assertTrue(verify());
    }

    /** Makes a run of orders, schemas and a scratch topic, and a second run with new objects, and without that topic. */
    private Run deleteScratchTopic() throws Exception {
        backups.groups = Map.of("billing", new SavedPartition.Commit(1, ""));
        Run first = backups.run(
                100, Map.of("orders", List.of(log.write(1)), "scratch", List.of(log), "_schemas", List.of(log)));
        backups.last.clear();
        backups.run(200, Map.of("orders", List.of(log), "_schemas", List.of(log)));
        return first;
    }

    @Test
    void shouldFreeTheOtherTopicsOfARunThatIsKeptForOne() throws Exception {
        String first = deleteScratchTopic().id();

        assertEquals(List.of(1L, 2L), prune());

        assertEquals(4, objects());
        assertEquals(
                Set.of("scratch", "_schemas"),
                backups.store.summary(first).topics().keySet());
        SavedPartition scratch =
                backups.store.topics(first).get("scratch").partitions().get(0);
        assertEquals(List.of("0@0"), backups.values(scratch));
        assertEquals(backups.groups, scratch.groups());
        assertTrue(verify());
        assertEquals(List.of(2L), prune("scratch"));
        assertEquals(2, objects());
    }

    @Test
    void shouldSayThatItDeletesTheLastRunWithACut() throws Exception {
        backups.cut = new Run.Cut(null, Set.of());
        backups.run(100, log.write(1));
        backups.cut = new Run.Cut("it was busy", Set.of());
        backups.run(200, log);

        prune(false, 1_000);

        assertTrue(printed.toString(UTF_8).contains("NO RUN WITH A CUT STAYS"));
    }

    @Test
    void shouldFreeATopicOnlyWhenNoUnfinishedRunContinuesIt() throws Exception {
        String first = deleteScratchTopic().id();
        backups.store.begin(backups.nextId(), new BackupStore.Marker("cluster", Set.of(first), null, null));

        prune();
        assertEquals(5, objects());
        assertTrue(printed.toString(UTF_8).contains("Unfinished runs"));
        backups.store.delete(BackupStore.markerKey(backups.nextId()));
        prune();

        assertEquals(4, objects());
    }

    @Test
    void shouldSpareWhatAnUnfinishedRunNeedsUntilItIsAbandoned() throws Exception {
        Run base = backups.run(100, log.write(1));
        SavedPartition continued = backups.last.get("orders").partitions().get(0);
        backups.last.clear();
        backups.run(200, log);
        backups.store.begin(backups.nextId(), new BackupStore.Marker("cluster", Set.of(base.id()), null, null));
        SavedPartition unfinished = backups.copy(log.write(1), continued);
        long writtenMs = backups.store.started().lastEntry().getValue().modifiedMs();

        assertEquals(List.of(2L), prune(true, writtenMs));
        assertEquals(List.of("0@0", "1@0"), backups.values(unfinished));
        prune(true, writtenMs + 2 * Pruning.ABANDONED_MS);

        assertEquals(1, objects());
        Run late = new Run(
                backups.nextId(), "cluster", 0, 0, "", new TreeMap<>(), new TreeMap<>(), Map.of(), true, 0, null, null);
        assertThrows(TerseException.class, () -> backups.store.finish(late, List.of()));
    }

    @Test
    void shouldDeleteNothingIfTheIndexOfAKeptRunIsDamaged() throws Exception {
        backups.run(100, log.write(1));
        backups.destroy(BackupStore.indexKey(backups.run(200, log).id()));

        assertThrows(TerseException.class, this::prune);

        assertEquals(List.of(2, 1L), List.of(backups.store.finished().size(), objects()));
        assertFalse(verify());
    }

    private void writeNewer(String key) throws IOException {
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(folder.resolve(key)))) {
            out.write("3\n{}".getBytes(UTF_8));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"runs/1-0000abcd", "data/1-0000abcd/index", "started/3-0000abcd"})
    void shouldDeleteNothingBesideAnObjectOfANewerRelease(String name) throws Exception {
        backups.run(100, log.write(1));
        backups.last.clear();
        backups.run(200, log);
        writeNewer(name + ".json.gz");

        TerseException refusal = assertThrows(TerseException.class, () -> prune(true, Long.MAX_VALUE));

        assertTrue(refusal.getMessage().contains(name + ".json.gz has format version 3,"), refusal.getMessage());
        assertEquals("run --prune with that release.", refusal.hint());
        assertEquals(List.of(2, 2L), List.of(backups.store.finished().size(), objects()));
    }

    @Test
    void shouldNotCallANewerRunDamaged() throws Exception {
        writeNewer(BackupStore.summaryKey(backups.run(100, log.write(1)).id()));

        assertFalse(verify());

        String text = printed.toString(UTF_8);
        assertTrue(text.contains("has format version 3,") && !text.contains("DAMAGED"), text);
    }

    @Test
    void shouldDeleteNothingWithoutAFinishedRun() throws Exception {
        // A copy of a backup that is under way can have only its objects so far.
        backups.copy(log.write(1), null);

        assertThrows(TerseException.class, this::prune);

        assertEquals(1, objects());
    }
}
