package io.barnabas.storage.compaction;

import io.barnabas.common.record.KeyStream;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.compression.BufferSupplier;
import java.nio.ByteBuffer;

/**
 * Records the newest offset of every key in the dirty part of a log, batch by batch. It ignores aborted data and
 * markers. It stops when the map is full. The cleaning ends there, and the next one continues.
 */
public final class OffsetMapBuilder {
    private final OffsetMap map;
    private final long startOffset;
    private final CleanedTransactions transactions;
    private final CleanerStats stats;
    private final BufferSupplier buffers;
    private final MapKey keys = new MapKey();

    /**
     * Creates a builder that fills this map.
     *
     * @param map empty
     * @param startOffset the first dirty offset; of the batch that holds it, records below do not count
     * @param transactions a tracker for this pass only, which contains the aborted transactions from the start offset
     *     on
     * @param buffers the buffers for decompression
     */
    public OffsetMapBuilder(
            OffsetMap map,
            long startOffset,
            CleanedTransactions transactions,
            CleanerStats stats,
            BufferSupplier buffers) {
        this.map = map;
        this.startOffset = startOffset;
        this.transactions = transactions;
        this.stats = stats;
        this.buffers = buffers;
    }

    /**
     * Adds the keys of the next batch to the map.
     *
     * @return false when a key did not fit: the map's {@link OffsetMap#latestOffset} is the last that did
     * @throws io.barnabas.common.record.InvalidRecordException the records do not parse
     */
    public boolean add(RecordBatch batch) {
        stats.indexed(batch.sizeInBytes());
        if (batch.isControlBatch()) {
            transactions.onControlBatch(batch);
        } else if (!transactions.onDataBatch(batch) && !addKeys(batch)) {
            return false;
        }
        if (batch.lastOffset() >= startOffset) {
            map.updateLatestOffset(batch.lastOffset());
        }
        return true;
    }

    private boolean addKeys(RecordBatch batch) {
        long lastOffset = batch.lastOffset();
        return KeyStream.visit(batch, buffers, keys, (offset, hasKey, hasValue) -> {
            ByteBuffer key = keys.take();
            if (!hasKey || offset < startOffset) {
                return true;
            }
            if (offset <= map.latestOffset() || offset > lastOffset) {
                // Apache Kafka accepts any offsets in an uncompressed batch. They do not identify the records then.
                map.known().disable();
            }
            boolean fits = map.put(key, offset);
            if (fits && hasValue) {
                map.known().onValue(offset);
            }
            return fits;
        });
    }
}
