package io.barnabas.storage.log;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.storage.compaction.LastRecord;
import io.barnabas.storage.log.index.AbortedTxn;
import io.barnabas.storage.log.segment.LogSegment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The view of a log for the cleaner and the rewriter. They read its segments, and exchange them through {@link #replacements}. They can
 * neither append nor truncate. Thread-safe.
 */
public interface RewritableLog {
    TopicPartition topicPartition();

    /** The partition's directory. */
    Path directory();

    LogDir logDir();

    LogConfig config();

    long localStartOffset();

    long lastStableOffset();

    long logEndOffset();

    /** The offset below which everything is on the device. */
    long recoveryPoint();

    long size();

    /** The segments, oldest first: a snapshot. */
    List<LogSegment> logSegments();

    /** The base offset of the next segment, or else the log end offset. */
    long segmentEndOffset(LogSegment segment);

    boolean hasGaps();

    List<AbortedTxn> abortedTransactions(long startOffset, long upperBound) throws IOException;

    /** The last record of every active producer, by producer id. Compaction keeps the batches that contain them. */
    Map<Long, LastRecord> lastRecordsOfActiveProducers();

    /** Forces all records to the device and moves the recovery point to the end. */
    void flush();

    /** Deletes the segments that retention or the log start offset allows to delete; returns how many. */
    int deleteOldSegments();

    /** The interface through which the log cleaner replaces segments. */
    SegmentReplacements replacements();

    LogEncryption encryption();

    /** Handles an error of code that uses the segments itself, and returns the exception for it. */
    ApiException failed(String what, IOException cause);
}
