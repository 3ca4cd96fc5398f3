package io.barnabas.storage.log.cleaner;

import io.barnabas.common.TopicPartition;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.checkpoint.OffsetCheckpointFile;
import java.io.IOException;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cleaned offsets of logs, stored in {@code cleaner-offset-checkpoint} of every log directory. A log without an
 * entry counts as never cleaned, which costs only time. Thread-safe, with a lock for each directory.
 */
final class CleanerCheckpoints {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogCleaner");

    private final Map<LogDir, Directory> directories = new ConcurrentHashMap<>();

    private static final class Directory {
        final OffsetCheckpointFile file;
        final Map<TopicPartition, Long> offsets = new ConcurrentHashMap<>();

        Directory(OffsetCheckpointFile file) {
            this.file = file;
        }
    }

    /** Reads the directory's file. A malformed file counts as empty. */
    void read(LogDir dir) {
        Directory directory = directory(dir);
        try {
            directory.offsets.putAll(directory.file.read());
        } catch (IOException e) {
            LOG.error(
                    "Failed to access checkpoint file {} in dir {}. Cleaning its logs from their start",
                    directory.file.file().getFileName(),
                    dir,
                    e);
        }
    }

    /** The first dirty offset of the log, if it was cleaned before. */
    OptionalLong get(LogDir dir, TopicPartition tp) {
        Long offset = directory(dir).offsets.get(tp);
        return offset == null ? OptionalLong.empty() : OptionalLong.of(offset);
    }

    /** Notes where the log's dirty part begins. */
    void put(LogDir dir, TopicPartition tp, long offset) {
        Directory directory = directory(dir);
        synchronized (directory) {
            Long before = directory.offsets.put(tp, offset);
            if (before == null || before != offset) {
                write(dir);
            }
        }
    }

    /** Forgets the log. */
    void remove(LogDir dir, TopicPartition tp) {
        Directory directory = directory(dir);
        synchronized (directory) {
            if (directory.offsets.remove(tp) != null) {
                write(dir);
            }
        }
    }

    private Directory directory(LogDir dir) {
        return directories.computeIfAbsent(
                dir, key -> new Directory(new OffsetCheckpointFile(key.path(), OffsetCheckpointFile.CLEANER)));
    }

    private void write(LogDir dir) {
        if (dir.isOffline()) {
            return;
        }
        Directory directory = directory(dir);
        try {
            directory.file.write(directory.offsets);
        } catch (IOException e) {
            // The offsets are still in memory. After a restart, more than necessary is cleaned.
            LOG.error("Could not write {}", directory.file.file(), e);
        }
    }
}
