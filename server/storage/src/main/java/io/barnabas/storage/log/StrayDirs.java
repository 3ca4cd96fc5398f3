package io.barnabas.storage.log;

import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.segment.LogFileNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The stray directories in one log directory. Thread-safe. */
public final class StrayDirs {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogManager");

    private final Map<Path, StrayDir> known = new ConcurrentSkipListMap<>();
    private final Set<Path> inUse = ConcurrentHashMap.newKeySet();

    /** Returns the known stray directories without accessing the disk. */
    public List<StrayDir> all() {
        return List.copyOf(known.values());
    }

    /** Adds a directory to the list, or updates its size. */
    public void add(Path directory) {
        long bytes = 0;
        try {
            for (String name : LogFileNames.list(directory)) {
                bytes += Files.size(directory.resolve(name));
            }
        } catch (IOException e) {
            LOG.debug("The size of {} is not known", directory, e);
        }
        long size = bytes;
        LogFileNames.partition(directory.getFileName().toString())
                .ifPresent(tp -> known.put(directory, new StrayDir(tp, directory, size)));
    }

    /** Forgets the directories that the operator has removed. */
    public void forgetRemoved() {
        known.keySet().removeIf(Files::notExists);
    }

    /**
     * Creates or changes a directory. A truncation and an erasure must not work on the same one, and neither may wait for the other.
     *
     * @return false if another thread works on it; nothing has changed then
     */
    public boolean tryChange(Path directory, PlatformFiles.Change change) throws IOException {
        if (!inUse.add(directory)) {
            return false;
        }
        try {
            change.run();
            return true;
        } finally {
            if (Files.exists(directory)) {
                add(directory);
            }
            inUse.remove(directory);
        }
    }
}
