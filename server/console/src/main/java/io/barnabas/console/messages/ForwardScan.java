package io.barnabas.console.messages;

import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.search.Message;

/** Searches a partition from an offset to its end. */
final class ForwardScan extends PartitionScan {
    private final long end;
    private final int partBytes;
    private long position;
    private long rank = Long.MIN_VALUE;

    ForwardScan(
            int partition,
            Extent extent,
            long from,
            long end,
            int partBytes,
            BatchSearch search,
            TopMessages selection) {
        super(partition, extent, search, selection);
        this.position = from;
        this.end = end;
        this.partBytes = partBytes;
    }

    @Override
    long fetchOffset() {
        return position;
    }

    @Override
    int partBytes() {
        return partBytes;
    }

    @Override
    void searchPart(MemoryRecords records, CommitStates states) {
        if (records.firstBatch() == null) {
            position = isStable() ? Math.min(end, extent.stable()) : end;
        }
        for (RecordBatch batch : records.batches()) {
            if (!search.search(partition, batch, states.of(batch), position, end, tally, this::add)) {
                if (!isStopped()) {
                    // A slow filter can need several pages for one batch.
                    position = Math.max(position, search.nextOffset());
                }
                return;
            }
            position = Math.max(position, batch.nextOffset());
        }
        onPartSearched();
    }

    private boolean add(Message message) {
        position = message.offset() + 1;
        rank = Math.max(rank, message.timestamp());
        offer(message, rank, tally.before(message));
        return !isStopped();
    }

    @Override
    void stopAt(long offset) {
        position = Math.min(position, offset);
        stop();
    }

    @Override
    long position() {
        return position;
    }

    @Override
    long left() {
        return end - position;
    }
}
