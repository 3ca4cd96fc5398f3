package io.barnabas.storage.log.stopped;

import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.FileBatchCursor;
import io.barnabas.common.record.FileRecords;
import io.barnabas.common.record.RecordBatch;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/** A cursor over the batches of a {@code .log} file that may be damaged. It begins before the first one. Not thread-safe. */
public final class StoppedSegment implements Closeable {
    private static final int MAX_BATCH_BYTES = 256 * 1024 * 1024;

    private final FileRecords records;
    private FileBatchCursor cursor;

    StoppedSegment(Path file) throws IOException {
        int size = (int) Math.min(Integer.MAX_VALUE, Files.size(file));
        this.records = new FileRecords(FileChannel.open(file), 0, size);
        this.cursor = records.batches(0);
    }

    /** Moves before the batch at a position. The position of a damaged index entry may lie outside the file. */
    void seek(int position) {
        cursor = records.batches(position < 0 ? records.sizeInBytes() : position);
    }

    /** Moves to the next batch. Returns false at the end of the file, and where no whole batch begins. */
    public boolean next() throws IOException {
        try {
            return cursor.next();
        } catch (CorruptRecordException e) {
            return false;
        }
    }

    /** The position of the current batch. */
    int position() {
        return cursor.position();
    }

    /** Whether nothing follows the current batch. */
    boolean isAtEnd() {
        return cursor.nextPosition() == records.sizeInBytes();
    }

    /** Returns the header of the current batch, which is not verified. It is valid until the next move. */
    public RecordBatch header() {
        return cursor.header();
    }

    /** Loads the records of the current batch into {@link #header}, and returns whether its checksum fits. */
    public boolean load() throws IOException {
        return header().sizeInBytes() <= MAX_BATCH_BYTES
                && cursor.load(MAX_BATCH_BYTES).isValid();
    }

    /** Moves over all readable headers from a position on. */
    public LastBatch endFrom(int position) throws IOException {
        seek(position);
        LastBatch last = LastBatch.NONE;
        while (next()) {
            last = new LastBatch(header().nextOffset(), header().partitionLeaderEpoch());
        }
        return last;
    }

    @Override
    public void close() throws IOException {
        records.channel().close();
    }
}
