package io.barnabas.storage.log.segment;

import io.barnabas.common.record.FileBatchCursor;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.encryption.TopicKey;
import io.barnabas.storage.file.PlatformFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Saves the batches that a truncation removes from a segment in another directory. Indexes are left out, because a load rebuilds them. */
public final class SegmentTail {
    private static final int CHUNK_BYTES = 256 * 1024;

    private SegmentTail() {}

    /**
     * Copies the batches from the one that holds {@code offset} on into a new file, and flushes it. The file gets its name when it is
     * complete. The bytes are not checked, so that a damaged batch does not prevent the truncation.
     *
     * @param key encrypts the copy; null for none
     * @param checkRoom gets the number of bytes that are left before each write, and ends the copy if it throws
     */
    public static void copy(
            LogSegment segment, long offset, Path directory, @Nullable TopicKey key, LongConsumer checkRoom)
            throws IOException {
        FileBatchCursor first = segment.translateOffset(offset);
        if (first == null) {
            return;
        }
        RecordBatch header = first.header();
        // A header of the old formats has only the last offset. The file's name may be lower than its first one.
        long baseOffset = header.magic() < RecordBatch.MAGIC_VALUE_V2 ? segment.baseOffset() : header.baseOffset();
        Path partial = LogFileNames.file(directory, baseOffset, LogFileNames.LOG + LogFileNames.CLEANED);
        LogFile copy = LogFile.create(partial, 0);
        try {
            copy.begin(key);
            ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
            for (long position = first.position(); position < segment.size(); position += CHUNK_BYTES) {
                checkRoom.accept(segment.size() - position);
                segment.records().readInto(chunk.clear(), (int) position);
                copy.append(List.of(new MemoryRecords(chunk.flip())));
            }
            copy.force();
            copy.renameTo(LogFileNames.file(directory, baseOffset, LogFileNames.LOG));
        } finally {
            copy.close();
            PlatformFiles.deleteIfExists(partial);
        }
    }

    /** Flushes and moves a whole segment that has left its log, and marks its indexes as deleted. Running reads can finish. */
    public static void move(LogSegment segment, Path directory) throws IOException {
        LogFile file = segment.log();
        Path from = file.path();
        file.trim();
        file.force();
        PlatformFiles.rename(from, directory.resolve(from.getFileName()));
        for (LogSegment.Rename rename : segment.renames("", LogFileNames.DELETED)) {
            if (rename.from().equals(from)) {
                // The later deletion of the segment must not hit a new one with the same base offset.
                file.updatePath(rename.to());
            } else {
                rename.run();
            }
        }
    }
}
