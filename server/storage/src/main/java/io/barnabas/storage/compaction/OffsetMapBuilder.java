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
    /** The keys that are stored together. In a large map, each key would otherwise wait for a cache miss of its own. */
    private static final int GROUP_KEYS = 64;

    private final OffsetMap map;
    private final long startOffset;
    private final CleanedTransactions transactions;
    private final CleanerStats stats;
    private final BufferSupplier buffers;
    private final MapKey keys = new MapKey();
    private final long[] lows = new long[GROUP_KEYS];
    private final long[] highs = new long[GROUP_KEYS];
    private final long[] offsets = new long[GROUP_KEYS];
    private final boolean[] hasValues = new boolean[GROUP_KEYS];
    private int grouped;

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
        boolean fits = KeyStream.visit(batch, buffers, keys, (offset, hasKey, hasValue) -> {
            ByteBuffer key = keys.take();
            if (!hasKey || offset < startOffset) {
                return true;
            }
            KeyHash hash = map.hash(key);
            lows[grouped] = hash.low();
            highs[grouped] = hash.high();
            offsets[grouped] = offset;
            hasValues[grouped] = hasValue;
            return ++grouped < GROUP_KEYS || putGroup(lastOffset);
        });
        return fits && putGroup(lastOffset);
    }

    /** Stores the collected keys of the batch with this last offset, and returns false at the first that does not fit. */
    private boolean putGroup(long lastOffset) {
        int count = grouped;
        grouped = 0;
        map.prefetch(lows, highs, count);
        for (int i = 0; i < count; i++) {
            long offset = offsets[i];
            if (offset <= map.latestOffset() || offset > lastOffset) {
                // Apache Kafka accepts any offsets in an uncompressed batch. They do not identify the records then.
                map.known().disable();
            }
            if (!map.put(lows[i], highs[i], offset)) {
                return false;
            }
            if (hasValues[i]) {
                map.known().onValue(offset);
            }
        }
        return true;
    }
}
