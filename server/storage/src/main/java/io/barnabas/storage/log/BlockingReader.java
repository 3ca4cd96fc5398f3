package io.barnabas.storage.log;

import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.storage.log.index.CorruptIndexException;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads a log for threads that may wait for the disk and for the log's lock. Thread-safe. */
final class BlockingReader {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.UnifiedLog");

    private final LogLock lock;
    private final LocalLog local;
    private final LogOffsets offsets;
    private final LogReader reader;

    BlockingReader(LogLock lock, LocalLog local, LogOffsets offsets, LogReader reader) {
        this.lock = lock;
        this.local = local;
        this.offsets = offsets;
        this.reader = reader;
    }

    /** See {@link PartitionLog#read}. */
    FetchDataInfo read(long startOffset, int maxBytes, FetchIsolation isolation, boolean minOneMessage) {
        assert ThreadRules.mayBlock();
        try {
            return readFiles("reading from", () -> {
                offsets.throwIfBelowStart(startOffset);
                return reader.read(startOffset, maxBytes, minOneMessage, offsets.readLimit(isolation), isolation);
            });
        } catch (ApiException e) {
            // Local retention may have deleted the segment during the read.
            offsets.throwIfOnlyRemote(startOffset);
            throw e;
        }
    }

    /**
     * Reads without the lock. Files that are truncated, renamed or deleted during the read look damaged, so a failed
     * read is repeated with the lock. Only a failure with the lock is reported as a disk failure.
     */
    <T> T readFiles(String what, FileRead<T> read) {
        try {
            int before = offsets.layout();
            T result = read.run();
            if (before % 2 == 0 && before == offsets.layout()) {
                return result;
            }
        } catch (IOException | CorruptIndexException | CorruptRecordException e) {
            LOG.debug("Error while {} {}: it is tried again", what, local.topicPartition(), e);
        }
        lock.lock();
        try {
            return read.run();
        } catch (IOException e) {
            throw local.failed("Error while " + what + " " + local.topicPartition(), e);
        } catch (CorruptIndexException e) {
            // It may have been emptied together with its segment.
            local.onFileMissing();
            throw e;
        } finally {
            lock.unlock();
        }
    }
}
