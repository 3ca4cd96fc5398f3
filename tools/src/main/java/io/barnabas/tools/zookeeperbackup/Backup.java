package io.barnabas.tools.zookeeperbackup;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.barnabas.coordination.zookeeper.Znode;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.tools.TerseException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The saved znodes of a cluster.
 *
 * @param znodes the znodes by path
 */
record Backup(Header header, SortedMap<String, Znode> znodes) {

    /** The empty backup, which a rebuild starts from. */
    static final Backup NONE = new Backup(new Header("", 0, Set.of()), new TreeMap<>());

    private static final JsonLines<Header, Znode> FORMAT = new JsonLines<>("backup", Header.class, Znode.class);

    /** The origin of a backup. */
    record Header(
            @JsonProperty("clusterId") String clusterId,
            @JsonProperty("takenMs") long takenMs,
            @JsonProperty("liveBrokers") Set<Integer> liveBrokers) {}

    boolean exists() {
        return !znodes.isEmpty();
    }

    /** The data of a znode; empty if it is missing or has none. */
    Optional<byte[]> data(String path) {
        return Optional.ofNullable(znodes.get(path)).map(Znode::data);
    }

    /** The names of a znode's children. */
    List<String> children(String parent) {
        return below(znodes, parent).keySet().stream()
                .filter(path -> Znode.parentOf(path).equals(parent))
                .map(path -> path.substring(parent.length() + 1))
                .toList();
    }

    /** Returns a view of all descendants of a znode. */
    static SortedMap<String, Znode> below(SortedMap<String, Znode> znodes, String parent) {
        return znodes.subMap(parent + "/", parent + (char) ('/' + 1));
    }

    static Backup read(Path file) throws IOException {
        return FORMAT.read(file, (header, entries) -> {
            SortedMap<String, Znode> znodes = new TreeMap<>();
            entries.forEach(znode -> znodes.put(znode.path(), znode));
            return new Backup(header, znodes);
        });
    }

    /**
     * Writes a new file that only its owner can read. The file gets its name when it is complete and flushed.
     *
     * @throws TerseException if the file exists
     */
    void write(Path file) throws IOException {
        if (Files.exists(file)) {
            // After a loss, a scheduled job would replace the last good backup with one of an empty cluster.
            throw new TerseException(file + " exists, and a backup replaces no file.", "put the date into the name.");
        }
        Path folder = file.toAbsolutePath().getParent().toRealPath();
        // The JDK creates a temporary file with permissions for its owner only.
        Path temporary = Files.createTempFile(folder, "." + file.getFileName(), ".tmp");
        try {
            try (FileChannel channel = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
                FORMAT.write(new BufferedOutputStream(Channels.newOutputStream(channel)), header, znodes.values());
                channel.force(true);
            }
            Files.move(temporary, file);
            PlatformFiles.flushDirectory(folder);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }
}
