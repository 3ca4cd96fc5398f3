package io.barnabas.console.messages;

import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.search.Message;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Searches a partition from an offset back to its start. Brokers read only forwards, so each fetch (a part) begins some offsets before the
 * previous one. Its messages count only if the response reaches the previous part. Otherwise a smaller part is fetched.
 */
final class BackwardScan extends PartitionScan {
    /** The fraction of a response that the next part should fill. The rest of the response was searched before. */
    private static final double FILL = 0.8;

    private static final double MAX_GROWTH = 8;

    private final long start;
    private final int maxPartBytes;
    /** The lowest offset that has been searched. */
    private long end;

    /** The number of offsets in the next part. */
    private long step;

    /** The size of the answer with the next part. */
    private int partBytes;

    private long rank = Long.MAX_VALUE;
    /** The last messages of the part that is searched. */
    private final Deque<Found> found = new ArrayDeque<>();

    /** The first offset of the part that is searched, without the messages for which there was no room. */
    private long low;

    /** Counts the records of the part that are below {@link #low}. */
    private Tally belowLow = new Tally();

    /** @param upTo counts the records of the part up to and including the message */
    private record Found(Message message, Tally upTo) {}

    /** @param maxPartBytes the size of an answer, unless there is less or a single batch is larger */
    BackwardScan(
            int partition, Extent extent, long before, int maxPartBytes, BatchSearch search, TopMessages selection) {
        super(partition, extent, search, selection);
        this.start = extent.start();
        this.end = before;
        this.maxPartBytes = maxPartBytes;
        this.step = selection.max();
        this.partBytes = maxPartBytes;
    }

    @Override
    long fetchOffset() {
        // The records on the two sides of the last stable offset need different fetches.
        return Math.max(end > extent.stable() ? extent.stable() : start, end - step);
    }

    @Override
    int partBytes() {
        return partBytes;
    }

    @Override
    void searchPart(MemoryRecords records, CommitStates states) {
        searchAndSelect(records, states);
        // Otherwise each of many partitions would hold a page of messages.
        found.clear();
    }

    private void searchAndSelect(MemoryRecords records, CommitStates states) {
        long from = fetchOffset();
        low = from;
        belowLow = new Tally();
        long reached = records.firstBatch() == null ? end : from;
        int bytes = 1;
        // A part that is incomplete is searched again, and must not count twice.
        Tally searched = new Tally();
        for (RecordBatch batch : records.batches()) {
            if (reached >= end) {
                break;
            }
            if (!search.search(
                    partition, batch, states.of(batch), from, end, searched, message -> keep(message, searched))) {
                return;
            }
            reached = batch.nextOffset();
            bytes += batch.sizeInBytes();
        }
        if (reached < end) {
            step = Math.max(1, (reached - from) / 2);
            partBytes = maxPartBytes;
            return;
        }
        double growth = Math.min(MAX_GROWTH, FILL * maxPartBytes / bytes);
        long minStep = Math.min((long) (MAX_GROWTH * step), usefulStep(records.firstBatch()));
        step = Math.max(minStep, (long) (growth * step));
        end = low;
        tally.add(searched);
        Tally withWholePart = tally;
        tally = tally.without(belowLow);
        partBytes = (int) Math.max(MIN_PART_BYTES, Math.min(maxPartBytes, growth * bytes / FILL));
        onPartSearched();
        select(withWholePart);
    }

    /** Returns the smallest step that is worth a fetch. The first batch always comes whole, even if it exceeds the size limit. */
    private long usefulStep(RecordBatch first) {
        if (first == null || first.headerOffset() >= end) {
            // Compaction has left nothing in this part.
            return Long.MAX_VALUE;
        }
        return (first.headerOffset() < low ? low : first.nextOffset()) - first.headerOffset();
    }

    private boolean keep(Message message, Tally searched) {
        found.addLast(new Found(message, searched.copy()));
        if (found.size() > selection.max()) {
            Found first = found.removeFirst();
            low = first.message().offset() + 1;
            belowLow = first.upTo();
        }
        return true;
    }

    private void select(Tally withWholePart) {
        while (!found.isEmpty() && !isStopped()) {
            Found last = found.removeLast();
            rank = Math.min(rank, last.message().timestamp());
            offer(last.message(), rank, withWholePart.without(last.upTo()));
        }
    }

    @Override
    void stopAt(long offset) {
        end = Math.max(end, offset + 1);
        stop();
    }

    @Override
    long position() {
        return end;
    }

    @Override
    long left() {
        return end - start;
    }
}
