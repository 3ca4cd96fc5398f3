package io.barnabas.storage.log;

import io.barnabas.common.record.Records;
import io.barnabas.storage.log.index.AbortedTxn;
import java.util.List;

/**
 * The result of reading a log.
 *
 * @param records whole batches, except that the size limit may cut the last one; the first batch may start below the
 *     requested offset
 * @param firstEntryIncomplete true if not even the first batch fitted into the limit
 * @param abortedTransactions the aborted transactions within the records, oldest first; null unless the read was for
 *     {@link FetchIsolation#TXN_COMMITTED}
 */
public record FetchDataInfo(
        Records records, boolean firstEntryIncomplete, List<AbortedTxn> abortedTransactions, Cut cut) {
    /** The effect of {@link EmptyBatches} on a consumer's read. */
    public enum Cut {
        NONE,
        /** The read has stopped before a run of empty batches. */
        BEFORE_EMPTY_BATCHES,
        /** The read consists of one empty batch. */
        ONLY_EMPTY_BATCH
    }

    public FetchDataInfo(Records records, boolean firstEntryIncomplete, List<AbortedTxn> abortedTransactions) {
        this(records, firstEntryIncomplete, abortedTransactions, Cut.NONE);
    }

    /** Whether waiting would not make the read longer. */
    public boolean endsEarly() {
        return cut != Cut.NONE;
    }
}
