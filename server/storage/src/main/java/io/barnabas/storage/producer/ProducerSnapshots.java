package io.barnabas.storage.producer;

import io.barnabas.storage.space.NoSpace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The snapshot files of one partition's directory, {@code 00000000000000000042.snapshot}: the producers as they were
 * when the log ended at offset 42. Not for use by two threads at a time.
 */
public final class ProducerSnapshots {
    /** The suffix of snapshot files. */
    public static final String SUFFIX = ".snapshot";

    private static final Logger LOG = LoggerFactory.getLogger(ProducerSnapshots.class);
    private static final long NONE = -1L;

    private final NavigableMap<Long, Path> files = new TreeMap<>();
    private Path directory;

    /** The offset of the snapshot that is not at a segment's base offset. There is at most one. */
    private long withinSegment = NONE;

    /**
     * Creates the list of a directory's snapshots without reading them.
     *
     * @param offsets the offsets of the snapshots that are in the directory
     */
    public ProducerSnapshots(Path directory, Collection<Long> offsets) {
        this.directory = directory;
        for (long offset : offsets) {
            files.put(offset, directory.resolve(fileName(offset)));
        }
    }

    /** The name of the snapshot of this offset, with 20 digits. */
    public static String fileName(long offset) {
        return String.format("%020d", offset) + SUFFIX;
    }

    /**
     * Restores the producers of a log that ends at {@code endOffset} from the best snapshot. The caller must then
     * replay the records between {@link ProducerStateManager#mapEndOffset} and the end. Deletes snapshots outside the
     * log.
     *
     * @param firstOffset where the first segment begins, which may be below the log start offset: producers outlive their
     *     records
     */
    public void truncateAndReload(ProducerStateManager producers, long firstOffset, long endOffset, long nowMs)
            throws IOException {
        for (long offset : List.copyOf(files.keySet())) {
            if (offset > endOffset || offset < firstOffset) {
                delete(offset);
            }
        }
        if (endOffset != producers.mapEndOffset()) {
            load(producers, firstOffset, nowMs);
        }
    }

    private void load(ProducerStateManager producers, long firstOffset, long nowMs) throws IOException {
        while (!files.isEmpty()) {
            Map.Entry<Long, Path> latest = files.lastEntry();
            try {
                producers.load(ProducerSnapshotFile.read(latest.getValue()), latest.getKey(), nowMs);
                LOG.debug("Loaded producer state from snapshot file {}", latest.getValue());
                return;
            } catch (CorruptSnapshotException | NoSuchFileException e) {
                LOG.warn("Failed to load producer snapshot from '{}': {}", latest.getValue(), e.getMessage());
                delete(latest.getKey());
            }
        }
        producers.truncateFullyAndStartAt(firstOffset);
    }

    /** Writes a snapshot if the log has grown since the last one. If the disk is full, it writes none and recovery reads more. */
    public Optional<Path> take(ProducerStateManager producers, boolean sync) throws IOException {
        long offset = producers.mapEndOffset();
        withinSegment = offset == withinSegment ? NONE : withinSegment;
        if (offset <= latestOffset().orElse(0L)) {
            return Optional.empty();
        }
        Path file = directory.resolve(fileName(offset));
        try {
            ProducerSnapshotFile.write(file, producers.snapshotEntries(), sync);
        } catch (IOException e) {
            if (NoSpace.isIn(e)) {
                LOG.debug("No room for snapshot {}", file, e);
                return Optional.empty();
            }
            throw e;
        }
        files.put(offset, file);
        return Optional.of(file);
    }

    /** Writes the snapshot of an offset from other producers than the log's own, and forces it to the device. */
    public Path put(long offset, Collection<ProducerStateEntry> producers) throws IOException {
        Path file = directory.resolve(fileName(offset));
        ProducerSnapshotFile.write(file, producers, true);
        files.put(offset, file);
        return file;
    }

    /** Like {@link #take}, for an offset inside a segment. It replaces the previous snapshot of this kind. */
    public void takeWithinSegment(ProducerStateManager producers) throws IOException {
        long before = withinSegment;
        if (take(producers, false).isPresent()) {
            withinSegment = producers.mapEndOffset();
            if (before != NONE) {
                delete(before);
            }
        }
    }

    /** Deletes all snapshots and all producers. The log continues at {@code offset}. */
    public void truncateFullyAndStartAt(ProducerStateManager producers, long offset) throws IOException {
        producers.truncateFullyAndStartAt(offset);
        for (long snapshot : List.copyOf(files.keySet())) {
            delete(snapshot);
        }
    }

    /**
     * Deletes snapshots that belong to no segment. One above the last segment's base offset may be that of a clean
     * shutdown: the latest such stays.
     */
    public void removeStray(Collection<Long> segmentBaseOffsets) throws IOException {
        Set<Long> bases = new HashSet<>(segmentBaseOffsets);
        long lastBase = bases.stream().mapToLong(Long::longValue).max().orElse(Long.MIN_VALUE);
        long latest = files.isEmpty() ? Long.MIN_VALUE : files.lastKey();
        withinSegment = latest > lastBase ? latest : NONE;
        for (long offset : List.copyOf(files.keySet())) {
            boolean ofShutdown = offset == latest && offset > lastBase;
            if (!bases.contains(offset) && !ofShutdown) {
                delete(offset);
            }
        }
    }

    /** Deletes the snapshot of this offset if there is one. */
    public void delete(long offset) throws IOException {
        Path file = files.remove(offset);
        if (file != null) {
            Files.deleteIfExists(file);
        }
    }

    /** Removes a file from the list without deleting it. The caller deletes it with its segment. */
    public Optional<Path> remove(long offset) {
        return Optional.ofNullable(files.remove(offset));
    }

    /** The file of the snapshot of this offset. */
    public Optional<Path> file(long offset) {
        return Optional.ofNullable(files.get(offset));
    }

    public OptionalLong latestOffset() {
        return files.isEmpty() ? OptionalLong.empty() : OptionalLong.of(files.lastKey());
    }

    /** Follows a rename of the partition's directory that has already happened. */
    public void updateDirectory(Path newDirectory) {
        directory = newDirectory;
        files.replaceAll((offset, file) -> newDirectory.resolve(file.getFileName()));
    }
}
