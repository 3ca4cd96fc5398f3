package io.barnabas.storage.log.stopped;

import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.encryption.TopicKeyFile;
import io.barnabas.storage.log.segment.LogFileNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.ObjLongConsumer;

/** The files in the folder of a log, as they were when it was listed. */
public record StoppedLog(Path folder, List<String> names) {

    public static StoppedLog of(Path folder) throws IOException {
        return new StoppedLog(folder, LogFileNames.list(folder));
    }

    public boolean isEncrypted() {
        return names.contains(TopicKeyFile.NAME);
    }

    /** Returns the offsets in the names of the files with this suffix, as a new set. */
    public NavigableSet<Long> offsets(String suffix) {
        return LogFileNames.offsets(names, suffix);
    }

    /** Returns the base offsets of the segments that are not empty. */
    public NavigableSet<Long> filledSegments() throws IOException {
        NavigableSet<Long> filled = new TreeSet<>();
        for (long base : offsets(LogFileNames.LOG)) {
            if (Files.size(segment(base)) > 0) {
                filled.add(base);
            }
        }
        return filled;
    }

    public Path segment(long base) {
        return LogFileNames.file(folder, base, LogFileNames.LOG);
    }

    public StoppedSegment open(long base) throws IOException {
        return new StoppedSegment(segment(base));
    }

    /** Returns the offset after a segment's last readable batch. A wrong index only costs time, because a broker would rebuild it. */
    public long nextOffset(long base) throws IOException {
        Path index = LogFileNames.file(folder, base, LogFileNames.INDEX);
        try (StoppedSegment segment = open(base)) {
            LastBatch end = segment.endFrom(
                    StoppedIndex.floor(index, base, Long.MAX_VALUE).position());
            if (end.equals(LastBatch.NONE) || !segment.isAtEnd()) {
                end = segment.endFrom(0);
            }
            return end.equals(LastBatch.NONE) ? base : end.nextOffset();
        }
    }

    /**
     * Finds the end that the log will have after its recovery. It needs no master key: the end of an encrypted log is estimated from its
     * checkpoints.
     *
     * @param isClean whether the broker has stopped cleanly, so that all batches are flushed
     * @param onBatch receives the intact batches that are read for this, each with the base offset of its segment
     */
    public LastBatch endAfterRecovery(long recoveryPoint, boolean isClean, ObjLongConsumer<RecordBatch> onBatch)
            throws IOException {
        if (!isEncrypted()) {
            return new RecoveryForecast(folder, names, onBatch).end(recoveryPoint, isClean);
        }
        long end = offsets(LogFileNames.LOG).stream().reduce(Math.max(0, recoveryPoint), Math::max);
        return new LastBatch(end, RecoveryForecast.checkpointedEpochBelow(folder, end));
    }
}
