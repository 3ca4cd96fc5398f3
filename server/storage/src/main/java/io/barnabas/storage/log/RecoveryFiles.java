package io.barnabas.storage.log;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.FileBatchCursor;
import io.barnabas.common.record.FileRecords;
import io.barnabas.storage.encryption.SegmentKey;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.segment.LogFileNames;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cleans up the files of operations that a crash interrupted.
 *
 * <ul>
 *   <li>{@code .deleted}: the segment is out of the log; unlink the file.
 * <li>{@code .cleaned}: a cleaning or a split was still writing. Delete the file and every {@code .swap} file at or above its
 * offset, because a split is only valid as a whole.
 * <li>{@code .swap}: the replacement was complete. Delete the segments that it replaces, and rename it.
 * </ul>
 */
final class RecoveryFiles {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogLoader");

    private final Path directory;
    private final String ident;
    private final Keys keys;

    @SuppressWarnings("NullAway.Init") // set by settle()
    private List<String> names;

    /** Reads the keys of segments. */
    @FunctionalInterface
    interface Keys {
        /** Reads the key of a segment's file. Returns null if the file is not encrypted. */
        @Nullable
        SegmentKey of(Path file) throws IOException;
    }

    RecoveryFiles(Path directory, String ident, Keys keys) {
        this.keys = keys;
        this.directory = directory;
        this.ident = ident;
    }

    /** Cleans up the directory, and returns the names of the remaining files. */
    List<String> settle(List<String> found) throws IOException {
        names = found;
        if (names.stream().noneMatch(name -> isUnfinished(name) && !name.equals(SegmentList.NAME))) {
            return names;
        }
        for (String name : names) {
            if (name.endsWith(LogFileNames.LOG) || name.endsWith(LogFileNames.LOG + LogFileNames.SWAP)) {
                // Throws before anything is changed if the key does not fit.
                keys.of(directory.resolve(name));
            }
        }
        // The list may name segments that are deleted below. After another crash, they would count as missing.
        PlatformFiles.deleteIfExists(directory.resolve(SegmentList.NAME));
        names = names.stream().filter(name -> !name.equals(SegmentList.NAME)).toList();
        for (String name : names) {
            long offset = offsetOf(name);
            if (offset >= 0
                    && name.endsWith(LogFileNames.LOG + LogFileNames.DELETED)
                    && Files.notExists(LogFileNames.file(directory, offset, LogFileNames.LOG))) {
                // First, because an index alone counts as a sign of a missing segment.
                PlatformFiles.deleteIfExists(LogFileNames.file(directory, offset, LogFileNames.INDEX));
            }
        }
        long minCleaned = names.stream()
                .filter(name -> name.endsWith(LogFileNames.CLEANED))
                .mapToLong(RecoveryFiles::offsetOf)
                .filter(offset -> offset >= 0)
                .min()
                .orElse(Long.MAX_VALUE);
        // The invalid swaps first. After another crash, they would look complete without the .cleaned files.
        delete(name -> name.endsWith(LogFileNames.SWAP) && offsetOf(name) >= minCleaned);
        delete(name -> isUnfinished(name) && !name.endsWith(LogFileNames.SWAP));
        // A file without an offset replaces no segment, and no swap replaces it.
        names = LogFileNames.list(directory).stream()
                .filter(name -> offsetOf(name) >= 0)
                .toList();
        completeSwaps();
        return LogFileNames.list(directory);
    }

    private void delete(Predicate<String> isStray) throws IOException {
        for (String name : names) {
            if (isStray.test(name)) {
                LOG.info("{} Deleting stray temporary file {}", ident, directory.resolve(name));
                PlatformFiles.deleteIfExists(directory.resolve(name));
            }
        }
    }

    /** Deletes the segments that each {@code .swap} file covers, from its base offset to its last batch, and renames the file. */
    private void completeSwaps() throws IOException {
        TreeMap<Long, Path> swaps = new TreeMap<>();
        for (String name : names) {
            if (name.endsWith(LogFileNames.LOG + LogFileNames.SWAP)) {
                swaps.put(offsetOf(name), directory.resolve(name));
            }
        }
        for (long base : new ArrayList<>(swaps.keySet())) {
            long end = nextOffset(requireNonNull(swaps.get(base)), base);
            LOG.info(
                    "{} Found log file {} from interrupted swap operation, which covers offsets [{}, {})",
                    ident,
                    swaps.get(base),
                    base,
                    end);
            for (String name : names) {
                long offset = LogFileNames.offset(name);
                boolean covered = offset == base || offset > base && offset < end;
                // The roll mark at the base offset belongs to the segment before.
                if (covered && !name.endsWith(LogFileNames.SNAPSHOT) && !name.endsWith(LogFileNames.UNFLUSHED)) {
                    PlatformFiles.deleteIfExists(directory.resolve(name));
                }
            }
        }
        // The log files first. After another crash, their swaps would cover the indexes that are renamed already.
        rename(name -> name.endsWith(LogFileNames.LOG + LogFileNames.SWAP));
        rename(name -> name.endsWith(LogFileNames.SWAP) && !name.endsWith(LogFileNames.LOG + LogFileNames.SWAP));
    }

    private void rename(Predicate<String> isSwap) throws IOException {
        for (String name : names) {
            if (isSwap.test(name)) {
                String target = name.substring(0, name.length() - LogFileNames.SWAP.length());
                PlatformFiles.rename(directory.resolve(name), directory.resolve(target));
            }
        }
    }

    /** The offset after the last batch of a complete log file. */
    private long nextOffset(Path file, long baseOffset) throws IOException {
        long next = baseOffset;
        SegmentKey key = keys.of(file);
        try (FileChannel raw = FileChannel.open(file, StandardOpenOption.READ)) {
            FileChannel channel = key == null ? raw : key.open(raw);
            int size = (int) Math.min(Integer.MAX_VALUE, channel.size());
            FileBatchCursor cursor = new FileRecords(channel, 0, size).batches(0);
            while (cursor.next()) {
                next = cursor.header().nextOffset();
            }
        } catch (CorruptRecordException e) {
            LOG.warn("Swapped-in log file {} is damaged behind offset {}: {}", file, next, e.getMessage());
        }
        return next;
    }

    private static boolean isUnfinished(String name) {
        return name.endsWith(LogFileNames.DELETED)
                || name.endsWith(LogFileNames.CLEANED)
                || name.endsWith(LogFileNames.SWAP)
                || name.endsWith(".tmp");
    }

    /** The offset in the name of a segment's file, which may be unfinished. -1 for any other file. */
    private static long offsetOf(String name) {
        return LogFileNames.offset(isUnfinished(name) ? name.substring(0, name.lastIndexOf('.')) : name);
    }
}
