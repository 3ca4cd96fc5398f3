package io.barnabas.storage.log;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.log.index.AbortedTxn;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The view of a log for readers of its remote records. It cannot change the log. See {@link PartitionLog} for its offsets and reads. Thread-safe. */
public interface TieredLog {
    TopicPartition topicPartition();

    /** The id of the topic, if known. */
    Optional<Uuid> topicId();

    LogDir logDir();

    long logStartOffset();

    long localStartOffset();

    long logEndOffset();

    long highWatermark();

    long lastStableOffset();

    /** See {@link LogTier#epochs}. */
    List<EpochEntry> epochs();

    /** How often records were truncated. Their files may stay for a while, and the log may copy them again. */
    int truncations();

    /** Whether records above the log start offset are missing. */
    boolean hasGaps();

    /** The aborted transactions that touch the offsets from {@code startOffset} up to {@code upperBound}. */
    List<AbortedTxn> abortedTransactions(long startOffset, long upperBound) throws IOException;

    FetchDataInfo tryRead(
            long startOffset, int maxBytes, FetchIsolation isolation, boolean minOneMessage, int prepareBytes);

    /** Wakes the waiting fetches, after a download or a move of the log start offset. */
    void notifyReaders();
}
