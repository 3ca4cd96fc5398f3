package io.barnabas.tools.topicbackup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.storage.tier.BuiltInStore;
import io.barnabas.storage.tier.ObjectStore;
import io.barnabas.storage.tier.StoreSettings;
import io.barnabas.tools.CapturedResult;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupBasesTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final Checkpoint.Origin ORIGIN = new Checkpoint.Origin("id", 0, -1);

    @TempDir
    Path folder;

    private final FakeLog log = new FakeLog();
    private final BackupReport report = new BackupReport(CapturedResult.ignored());
    private Backups backups;
    private Predicate<String> isArchived = key -> false;
    private Runnable beforePut = () -> {};

    @BeforeEach
    void saveOneRun() throws Exception {
        backups = new Backups(folder);
        backups.run(100, log.write(1));
    }

    private BackupBases begin(String... topics) throws IOException {
        ObjectStore files =
                BuiltInStore.openObjects(new StoreSettings(folder.toUri().toString(), "", "", false), true);
        ObjectStore scripted = new ObjectStore() {
            @Override
            public void put(String key, long sizeBytes, Content content) throws IOException {
                beforePut.run();
                files.put(key, sizeBytes, content);
            }

            @Override
            public InputStream get(String key, long position, long length) throws IOException {
                return files.get(key, position, length);
            }

            @Override
            public void delete(String key) throws IOException {
                files.delete(key);
            }

            @Override
            public void list(String prefix, Consumer<Entry> consumer) throws IOException {
                files.list(
                        prefix,
                        each -> consumer.accept(new Entry(
                                each.key(), each.sizeBytes(), each.modifiedMs(), isArchived.test(each.key()))));
            }
        };
        try (BackupStore store = new BackupStore(scripted, "backup")) {
            BackupBases bases = new BackupBases(new TopicBackupOptions(), store, report);
            bases.begin("cluster", Set.of(topics));
            return bases;
        }
    }

    /** Leaves a run that was killed long ago, after it had copied a second record and written a checkpoint. */
    private SavedPartition interruptARun() throws Exception {
        backups.store.begin(backups.nextId(), new BackupStore.Marker("cluster", Set.of(), null, null));
        SavedPartition copy = backups.copy(
                log.write(1), backups.last.get("orders").partitions().get(0));
        AtomicLong clock = new AtomicLong();
        CheckpointWriter writer = new CheckpointWriter(backups.store, backups.nextId(), clock::get);
        writer.put(new Checkpoint.Entry("orders", 0, ORIGIN, backups.progress.get(1)));
        writer.writeIfDue();
        assertNull(backups.store.lastCheckpoint(backups.nextId()));
        clock.set(CheckpointWriter.MIN_INTERVAL_MS);
        writer.writeIfDue();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.setLastModifiedTime(file, FileTime.fromMillis(1_000));
            }
        }
        return copy;
    }

    private void prune() throws IOException, InterruptedException {
        new Pruning(backups.store, CapturedResult.ignored())
                .run(0, topic -> false, true, 2 * Pruning.ABANDONED_MS, Backups.TRANSFER);
    }

    @Test
    void shouldMakeNoRunWithoutTopics() throws IOException {
        assertThrows(TerseException.class, this::begin);

        assertEquals(1, backups.store.started().size());
    }

    @Test
    void shouldBuildOnNoArchivedObject() throws Exception {
        interruptARun();
        isArchived = key -> key.endsWith(".zst");

        assertNull(begin("orders").interrupted(PARTITION, ORIGIN));

        assertEquals(Set.of("orders"), report.fullCopies.keySet());
        assertTrue(report.warnings.toString().contains("archive storage class"), report.warnings::toString);
    }

    @Test
    void shouldOfferAnInterruptedCopyOnlyToTheSameTopicWithoutAnErasureSince() throws Exception {
        interruptARun();

        BackupBases bases = begin("orders");

        assertEquals(
                backups.progress.get(1), bases.interrupted(PARTITION, ORIGIN).progress());
        assertNull(bases.interrupted(PARTITION, new Checkpoint.Origin("other", 0, -1)));
        assertNull(bases.interrupted(PARTITION, new Checkpoint.Origin("id", 5, -1)));
    }

    @Test
    void shouldKeepPruningFromDeletingTheInterruptedCopyThatARunContinues() throws Exception {
        SavedPartition copy = interruptARun();
        assertNotNull(begin("orders").interrupted(PARTITION, ORIGIN));

        prune();
        prune();

        assertEquals(2, backups.store.started().size());
        assertEquals(List.of("0@0", "1@0"), backups.values(copy));
    }

    @Test
    void shouldNotContinueARunThatPruningHasBegunToDelete() throws Exception {
        interruptARun();
        beforePut = () -> assertTrue(
                folder.resolve(BackupStore.markerKey(backups.nextId())).toFile().delete());

        assertNull(begin("orders").interrupted(PARTITION, ORIGIN));
    }

    @Test
    void shouldLetPruningDeleteAnInterruptedCopyThatNoRunContinues() throws Exception {
        interruptARun();

        prune();

        assertTrue(Files.notExists(folder.resolve(BackupStore.DATA + backups.nextId())));
    }
}
