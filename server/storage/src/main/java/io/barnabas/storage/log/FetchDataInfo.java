package io.barnabas.storage.log;

import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Records;
import io.barnabas.storage.log.index.AbortedTxn;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of reading a log.
 *
 * @param records whole batches, except that the size limit may cut the last one; the first batch may start below the
 *     requested offset
 * @param firstEntryIncomplete true if not even the first batch fitted into the limit
 * @param abortedTransactions the aborted transactions within the records, oldest first; null unless the read was for
 *     {@link FetchIsolation#TXN_COMMITTED}
 * @param pending null unless {@link PartitionLog#tryRead} has found that the records are not ready yet
 */
public record FetchDataInfo(
        Records records,
        boolean firstEntryIncomplete,
        @Nullable List<AbortedTxn> abortedTransactions,
        Cut cut,
        @Nullable Pending pending) {
    /** The reason why waiting would not make a read longer. */
    public enum Cut {
        NONE,
        /** The read has reached its byte limit, or the end of a segment that further records follow. */
        FULL,
        /** The read has stopped before a run of empty batches. */
        BEFORE_EMPTY_BATCHES,
        /** The read consists of one empty batch. */
        ONLY_EMPTY_BATCH,
        /** The read has stopped before records that are not ready yet. */
        BEFORE_UNPREPARED
    }

    /**
     * The state of a read that is not ready yet.
     *
     * @param bytes an estimate of the bytes that it waits for; 0 if the reader has allowed no preparation
     * @param isNew whether this read has started the preparation
     * @param maxWaitMs the time after which a fetch rather responds without the records; the largest int leaves that to the fetch
     */
    public record Pending(int bytes, boolean isNew, int maxWaitMs) {}

    public FetchDataInfo(
            Records records, boolean firstEntryIncomplete, @Nullable List<AbortedTxn> abortedTransactions) {
        this(records, firstEntryIncomplete, abortedTransactions, Cut.NONE, null);
    }

    /** The result of a read that is not ready yet. It has no records. */
    public static FetchDataInfo notReady(int bytes, boolean isNew) {
        return notReady(new Pending(bytes, isNew, Integer.MAX_VALUE));
    }

    public static FetchDataInfo notReady(Pending pending) {
        return new FetchDataInfo(MemoryRecords.EMPTY, false, null, Cut.NONE, pending);
    }

    FetchDataInfo withCut(Cut reason) {
        return new FetchDataInfo(records, firstEntryIncomplete, abortedTransactions, reason, null);
    }

    /** Whether waiting would not make the read longer. */
    public boolean endsEarly() {
        return cut != Cut.NONE;
    }
}
