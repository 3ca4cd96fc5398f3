package io.barnabas.tools.zookeeperbackup;

import static io.barnabas.tools.zookeeperbackup.Fixtures.CLUSTER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.Time;
import io.barnabas.common.files.SimFileSystem;
import io.barnabas.common.files.SimVolume;
import io.barnabas.coordination.zookeeper.Znode;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupTest {

    private final Backup backup = new Backup(
            new Backup.Header(CLUSTER, 5, Set.of(1)),
            new TreeMap<>(Stream.of("/a", "/a/b", "/a/b/c", "/a/d", "/a-z", "/a0")
                    .collect(Collectors.toMap(path -> path, path -> Znode.of(path, null)))));

    @TempDir
    Path dir;

    @Test
    void shouldListOnlyTheChildrenOfAZnode() {
        assertEquals(List.of("b", "d"), backup.children("/a"));
    }

    @Test
    void shouldWriteOneFileAndNeverReplaceIt() throws IOException {
        Path file = dir.resolve("cluster.backup");

        backup.write(file);

        assertThrows(TerseException.class, () -> Backup.NONE.write(file));
        assertEquals(backup, Backup.read(file));
        try (Stream<Path> files = Files.list(dir)) {
            assertEquals(List.of(file), files.toList());
        }
    }

    @Test
    void shouldSurviveAPowerCutOnceItIsWritten() throws IOException {
        SimVolume volume = new SimVolume(Time.SYSTEM);
        Path file = new SimFileSystem(volume).getPath("/cluster.backup");

        backup.write(file);
        volume.loseAllUnflushed();

        assertEquals(backup, Backup.read(file));
    }
}
