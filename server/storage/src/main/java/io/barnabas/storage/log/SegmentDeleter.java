package io.barnabas.storage.log;

import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.log.segment.LogSegment;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the files of segments that a log does not have any more. They are renamed at once and deleted {@code
 * file.delete.delay.ms} later, so that reads under way can finish.
 */
final class SegmentDeleter {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.UnifiedLog");

    private final LocalLog local;
    private final ProducerState producers;

    /** Segments whose files are marked and not deleted yet. */
    private final Set<LogSegment> marked = ConcurrentHashMap.newKeySet(1);

    SegmentDeleter(LocalLog local, ProducerState producers) {
        this.local = local;
        this.producers = producers;
    }

    /** Deletes the segments and their producer snapshots. */
    void delete(List<LogSegment> gone) throws IOException {
        delete(gone, local.config().fileDeleteDelayMs());
    }

    /** As {@link #delete(List)}, with a delay other than {@code file.delete.delay.ms}. */
    void delete(List<LogSegment> gone, long delayMs) throws IOException {
        assert local.holdsLock();
        for (LogSegment segment : gone) {
            segment.changeFileSuffixes("", LogFileNames.DELETED);
        }
        schedule(gone, gone, delayMs);
    }

    /**
     * Schedules the deletion of segments whose files are marked already.
     *
     * @param withSnapshots the segments among them whose producer snapshots go too
     */
    void deleteMarked(List<LogSegment> gone, List<LogSegment> withSnapshots) throws IOException {
        schedule(gone, withSnapshots, local.config().fileDeleteDelayMs());
    }

    private void schedule(List<LogSegment> gone, List<LogSegment> withSnapshots, long delayMs) throws IOException {
        assert local.holdsLock();
        local.writeSegmentList();
        List<Path> snapshots = new ArrayList<>();
        for (LogSegment segment : withSnapshots) {
            Path snapshot = producers.snapshots().remove(segment.baseOffset()).orElse(null);
            if (snapshot != null) {
                snapshots.add(markDeleted(snapshot));
            }
        }
        if (!gone.isEmpty()) {
            marked.addAll(gone);
            local.context().scheduler().schedule(() -> deleteFiles(gone, snapshots), delayMs, TimeUnit.MILLISECONDS);
        }
    }

    long markedBytes() {
        return marked.stream().mapToLong(LogSegment::size).sum();
    }

    /** Removes the names of the marked {@code .log} files. Those that are open stay readable until their deletion is due. */
    void unlinkMarked() throws IOException {
        assert local.holdsLock();
        for (LogSegment segment : marked) {
            PlatformFiles.deleteIfExists(
                    local.directory().resolve(segment.logFile().getFileName()));
        }
    }

    /** Closes the files that are marked until their next use. */
    void closeUntilUse() throws IOException {
        assert local.holdsLock();
        for (LogSegment segment : marked) {
            segment.closeUntilUse();
        }
    }

    private static Path markDeleted(Path file) throws IOException {
        Path target = file.resolveSibling(file.getFileName() + LogFileNames.DELETED);
        try {
            PlatformFiles.rename(file, target);
        } catch (NoSuchFileException e) {
            LOG.debug("Snapshot {} is gone already", file);
        }
        return target;
    }

    private void deleteFiles(List<LogSegment> segments, List<Path> snapshots) {
        try {
            for (LogSegment segment : segments) {
                segment.updateParentDir(local.directory());
                segment.deleteIfExists();
                marked.remove(segment);
            }
            for (Path snapshot : snapshots) {
                PlatformFiles.deleteIfExists(local.directory().resolve(snapshot.getFileName()));
            }
            LOG.debug("{} Deleted files of {}", local.logIdent(), segments);
        } catch (IOException e) {
            local.failed("Error while deleting segments for " + local.topicPartition(), e);
        }
    }
}
