package io.barnabas.storage.compaction;

import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.EmptiedBatch;
import io.barnabas.common.record.InvalidRecordException;
import io.barnabas.common.record.KeyHashes;
import io.barnabas.common.record.KeyStream;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.compression.BufferSupplier;
import java.util.BitSet;
import java.util.Collections;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Removes the records with certain keys from batches, and nothing else. Unlike compaction it keeps tombstones, aborted records,
 * and records without a key. A batch may become empty: {@link NeededBatches} decides whether it stays. Not thread-safe.
 */
public final class BatchEraser {
    private final KeyHashes.Matcher keys;
    private final long endOffset;
    private final long logEndOffset;
    private final BufferSupplier buffers;
    private final BitSet kept = new BitSet();
    private final Map<Integer, Long> recordsByKey = new TreeMap<>();
    private int index;
    private long matches;
    private long firstMatch = -1;
    private long lastMatch = -1;
    private boolean movesEnd;
    private @Nullable Left left;

    /** Records that may still have one of the keys. */
    public record Left(long offset, String reason) {
        public String sentence() {
            return "The records at offset " + offset + " cannot be rewritten: " + reason + ".";
        }
    }

    /**
     * Creates an eraser for the records that have one of these keys.
     *
     * @param endOffset records from here on stay
     */
    public BatchEraser(KeyHashes.Matcher keys, long endOffset, long logEndOffset, BufferSupplier buffers) {
        this.keys = keys;
        this.endOffset = endOffset;
        this.logEndOffset = logEndOffset;
        this.buffers = buffers;
    }

    /** Counts the records that have to go, and returns whether the batch has one. An unreadable batch has none, and is {@link #left}. */
    public boolean inspect(RecordBatch batch) {
        long before = matches;
        try {
            batch.ensureValid();
            if (!batch.isControlBatch()) {
                findKeys(batch);
            }
        } catch (CorruptRecordException | InvalidRecordException e) {
            matches = before;
            leave(batch.headerOffset(), e);
        }
        return matches > before;
    }

    private void findKeys(RecordBatch batch) {
        kept.clear();
        index = 0;
        keys.reset();
        KeyStream.visit(batch, buffers, keys, (offset, hasKey, hasValue) -> {
            int key = hasKey ? keys.match() : -1;
            if (key >= 0) {
                recordsByKey.merge(key, 1L, Long::sum);
            }
            if (key < 0 || offset >= endOffset) {
                kept.set(index);
            } else if (batch.magic() < RecordBatch.MAGIC_VALUE_V2 && offset == logEndOffset - 1) {
                // Such a batch cannot be empty, so followers and consumers would never reach the end of the log.
                movesEnd = true;
                kept.set(index);
            } else {
                matches++;
                firstMatch = firstMatch < 0 ? offset : firstMatch;
                lastMatch = offset;
            }
            index++;
            return true;
        });
    }

    /** The batch without these records, or as it is if it is {@link #left}. Null only for a batch of the old formats that has no others. */
    public @Nullable RecordBatch erase(RecordBatch batch) {
        long before = matches;
        if (!inspect(batch)) {
            return batch;
        }
        if (kept.isEmpty()) {
            return batch.magic() == RecordBatch.MAGIC_VALUE_V2 ? EmptiedBatch.erased(batch) : null;
        }
        try {
            return FilteredBatch.of(batch, kept, OptionalLong.empty(), buffers);
        } catch (InvalidRecordException e) {
            matches = before;
            leave(batch.headerOffset(), e);
            return batch;
        }
    }

    /** Notes records that cannot be read or rewritten. */
    public void leave(long offset, RuntimeException cause) {
        if (left == null || offset < left.offset()) {
            left = new Left(offset, String.valueOf(cause.getMessage()));
        }
    }

    /** The first records that it had to leave as they are; null if there are none. */
    public @Nullable Left left() {
        return left;
    }

    /** The number of matching records so far, without one that {@link #movesEnd}. */
    public long matches() {
        return matches;
    }

    /** The number of records that it has seen of each key, by the key's place in the {@link KeyHashes}. Keys without records are absent. */
    public Map<Integer, Long> recordsByKey() {
        return Collections.unmodifiableMap(recordsByKey);
    }

    /** The offset of the first matching record, or -1. */
    public long firstMatch() {
        return firstMatch;
    }

    /** The offset of the last matching record, or -1. */
    public long lastMatch() {
        return lastMatch;
    }

    /** Whether it has kept the last record of the log although its key matches. */
    public boolean movesEnd() {
        return movesEnd;
    }
}
