package io.barnabas.tools.topicbackup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.cli.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class BackupStoreTest {
    @TempDir
    Path folder;

    private final FakeLog log = new FakeLog();
    private Backups backups;

    @BeforeEach
    void openStore() throws IOException {
        backups = new Backups(folder);
    }

    private List<Path> files(String below) throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve(below))) {
            return files.toList();
        }
    }

    @Test
    void shouldNoticeEachChangedByteOfRecordsAndEachChangeOfAnIndex() throws Exception {
        Run run = backups.run(100, log.write(1, 2, 3));
        SavedTopic topic = backups.last.get("orders");
        Path records = folder.resolve(topic.partitions().get(0).chunks().get(0).key());
        Files.delete(folder.resolve(BackupStore.spareKey(BackupStore.indexKey(run.id()))));
        // The first ten bytes of gzip are a header whose time and flags no checksum covers.
        for (var file : Map.of(records, 0, folder.resolve(BackupStore.indexKey(run.id())), 10)
                .entrySet()) {
            byte[] intact = Files.readAllBytes(file.getKey());
            for (int position = file.getValue(); position < intact.length; position++) {
                byte[] changed = intact.clone();
                changed[position] ^= 1;
                for (byte[] damaged : List.of(changed, Arrays.copyOf(intact, position))) {
                    Files.write(file.getKey(), damaged);
                    assertThrows(
                            UnusableException.class,
                            () -> backups.values(backups.store
                                    .topics(run.id())
                                    .get("orders")
                                    .partitions()
                                    .get(0)));
                }
            }
            Files.write(file.getKey(), intact);
        }
        assertEquals(Map.of("orders", topic), backups.store.topics(run.id()));
        assertEquals(run, backups.store.summary(run.id()));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Files inherit the access rules of their folder")
    void shouldLetOnlyTheOwnerReadTheFiles() throws Exception {
        backups.run(100, log.write(1));

        for (Path file : files("data")) {
            assertEquals(
                    Files.isDirectory(file) ? "rwx------" : "rw-------",
                    PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        }
    }

    @Test
    void shouldNotTakeAnUnsetShellVariableForTheCurrentFolder() {
        TopicBackupOptions options = new TopicBackupOptions();
        options.to = "";

        assertThrows(UsageException.class, options::store);
    }
}
