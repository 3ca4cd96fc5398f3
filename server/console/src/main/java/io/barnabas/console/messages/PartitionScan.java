package io.barnabas.console.messages;

import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.search.Message;

/** Searches one partition, forwards or backwards, one fetched part after the other. */
abstract class PartitionScan {
    /** The smallest size of a fetch. Most batches fit into it. */
    static final int MIN_PART_BYTES = 64 << 10;

    final int partition;
    final Extent extent;
    final BatchSearch search;
    final TopMessages selection;

    /** Counts the records up to the {@link #position}, so that none is both searched and {@link #left}. */
    Tally tally = new Tally();

    private boolean stopped;
    private int parts;

    PartitionScan(int partition, Extent extent, BatchSearch search, TopMessages selection) {
        this.partition = partition;
        this.extent = extent;
        this.search = search;
        this.selection = selection;
    }

    /** The offset from which the next part is fetched. */
    abstract long fetchOffset();

    /** The size of the next part, unless there is less or a single batch is larger. */
    abstract int partBytes();

    /** Searches a part that begins with the batch of {@link #fetchOffset}. */
    abstract void searchPart(MemoryRecords records, CommitStates states);

    /** A message was found but not selected. The next page continues with it. */
    abstract void stopAt(long offset);

    /** The position for the next page. */
    abstract long position();

    /** The number of offsets that are left for next pages. */
    abstract long left();

    /**
     * Offers a message to the page. If the page has no room for it, now or later, the scan goes back to it.
     *
     * @param before counts the records that precede the message in the direction of the scan
     */
    final void offer(Message message, long rank, Tally before) {
        selection.add(message, rank, offset -> {
            stopAt(offset);
            tally = before;
        });
    }

    /** Whether the next part is below the last stable offset, where a fetch with {@code read_committed} gets it. */
    final boolean isStable() {
        return fetchOffset() < extent.stable();
    }

    final boolean isExhausted() {
        return left() <= 0;
    }

    /** Ends the search in this partition for this page. */
    final void stop() {
        stopped = true;
    }

    final boolean isStopped() {
        return stopped;
    }

    /** The number of parts that were searched. */
    final int parts() {
        return parts;
    }

    final void onPartSearched() {
        parts++;
    }
}
