package io.barnabas.server.replica.append;

import io.barnabas.common.record.FileBatchCursor;
import io.barnabas.common.record.FileRecords;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.Records;
import io.barnabas.storage.log.FetchIsolation;
import io.barnabas.storage.log.LogAppendInfo;
import io.barnabas.storage.log.PartitionLog;
import io.barnabas.storage.producer.ForgottenBatchException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Searches a log for the original of a repeated batch. It reads only headers. A log can only be read forwards, so the
 * search goes back in ranges of offsets that double in size.
 */
final class DuplicateSearch {
    private static final int SLICE_BYTES = 1 << 20;

    private final PartitionLog log;
    private final ForgottenBatchException wanted;
    private long bytesLeft;
    private long nextOffset;
    private @Nullable LogAppendInfo original;

    /** @param maxBytes the search gives up after batches of this size in all */
    DuplicateSearch(PartitionLog log, ForgottenBatchException wanted, long maxBytes) {
        this.log = log;
        this.wanted = wanted;
        this.bytesLeft = maxBytes;
    }

    /** Returns the append result of the original batch, or null if it was not found. Waits for the disk. */
    @Nullable
    LogAppendInfo run() throws IOException {
        long end = wanted.maxOffset() + 1;
        for (long range = 1; isOpen() && end > log.localStartOffset(); range *= 2) {
            long start = Math.max(log.localStartOffset(), end - range);
            nextOffset = start;
            while (isOpen() && nextOffset < end) {
                long before = nextOffset;
                scan(
                        log.read(nextOffset, SLICE_BYTES, FetchIsolation.LOG_END, true)
                                .records(),
                        end);
                if (nextOffset == before) {
                    break;
                }
            }
            end = start;
        }
        return original;
    }

    private boolean isOpen() {
        return original == null && bytesLeft > 0;
    }

    private void scan(Records slice, long end) throws IOException {
        if (slice instanceof FileRecords file) {
            FileBatchCursor cursor = file.batches(0);
            while (nextOffset < end && cursor.next()) {
                visit(cursor.header());
            }
        } else {
            for (RecordBatch batch : ((MemoryRecords) slice).batches()) {
                if (nextOffset < end) {
                    visit(batch);
                }
            }
        }
    }

    private void visit(RecordBatch batch) {
        nextOffset = batch.nextOffset();
        bytesLeft -= batch.sizeInBytes();
        if (wanted.isOriginal(batch)) {
            long timestamp = batch.maxTimestamp();
            original = new LogAppendInfo(
                    batch.baseOffset(), batch.lastOffset(), timestamp, timestamp, log.logStartOffset(), true);
        }
    }
}
