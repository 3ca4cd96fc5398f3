package io.barnabas.storage.log.stopped;

import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.log.TxnIndexChecksums;
import io.barnabas.storage.log.index.CorruptIndexException;
import io.barnabas.storage.log.index.OffsetPosition;
import io.barnabas.storage.log.index.TransactionIndex;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.log.segment.TrustedPart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.function.ObjLongConsumer;

/**
 * Finds the end that a log will have after its recovery. Any other end loses records when replicas are compared: a higher one lets a
 * shorter log lead, and a lower one lets the longest log follow. An instance runs once.
 *
 * <p>The log ends before the first of these:
 *
 * <ul>
 *   <li>a batch that is not whole, or whose offsets do not fit those around it;
 *   <li>a batch with a wrong checksum, unless it was flushed and recovery can skip it;
 *   <li>a segment whose predecessor has lost the batches before its roll mark.
 * </ul>
 */
final class RecoveryForecast {
    /** Not -1, which is the epoch of a batch in an old format. */
    private static final int NO_BATCH = Integer.MIN_VALUE;

    /** The default of {@code index.interval.bytes}. The files do not tell the topic's value. */
    private static final int INDEX_INTERVAL_BYTES = 4096;

    private final Path folder;
    private final List<String> names;
    private final ObjLongConsumer<RecordBatch> onBatch;
    /** The {@code .swap} files whose replacement is complete, by base offset. */
    private final NavigableSet<Long> swaps;

    private long endOffset;
    private int lastEpoch = NO_BATCH;

    RecoveryForecast(Path folder, List<String> names, ObjLongConsumer<RecordBatch> onBatch) {
        this.folder = folder;
        this.names = names;
        this.onBatch = onBatch;
        this.swaps = marked(LogFileNames.SWAP, "");
        marked(LogFileNames.CLEANED, "")
                .forEach(unfinished -> swaps.tailSet(unfinished).clear());
    }

    LastBatch end(long recoveryPoint, boolean isClean) throws IOException {
        NavigableSet<Long> segments = segments();
        if (segments.isEmpty()) {
            return new LastBatch(0, -1);
        }
        long flushedEnd = isClean ? Long.MAX_VALUE : recoveryPoint;
        long first = Objects.requireNonNullElse(segments.floor(flushedEnd), segments.first());
        NavigableSet<Long> rollMarks = LogFileNames.offsets(names, LogFileNames.UNFLUSHED);
        for (long base : segments.tailSet(first)) {
            boolean isIntact = readSegment(base, flushedEnd, recoveryPoint);
            Long mark = rollMarks.higher(endOffset);
            Long next = segments.higher(base);
            if (!isIntact || (mark != null && next != null && mark <= next)) {
                break;
            }
        }
        long end = endOffset;
        // The last batch is in an earlier segment if these have none.
        for (Long base = segments.lower(first); base != null && lastEpoch == NO_BATCH; base = segments.lower(base)) {
            readSegment(base, Long.MAX_VALUE, base);
        }
        return new LastBatch(end, Math.max(-1, lastEpoch));
    }

    /** Returns the base offsets of the segments after all swaps. */
    private NavigableSet<Long> segments() throws IOException {
        NavigableSet<Long> segments = LogFileNames.offsets(names, LogFileNames.LOG);
        for (long base : marked(LogFileNames.SWAP, LogFileNames.LOG)) {
            if (swaps.contains(base)) {
                try (StoppedSegment swap = new StoppedSegment(file(base, LogFileNames.LOG))) {
                    segments.subSet(base, Math.max(base, swap.endFrom(0).nextOffset()))
                            .clear();
                }
                segments.add(base);
            }
        }
        return segments;
    }

    /** Returns the offsets of the files that have a mark behind this suffix. */
    private NavigableSet<Long> marked(String mark, String suffix) {
        List<String> unmarked = names.stream()
                .filter(name -> name.endsWith(mark))
                .map(name -> name.substring(0, name.length() - mark.length()))
                .toList();
        return LogFileNames.offsets(unmarked, suffix);
    }

    private Path file(long base, String suffix) {
        Path swap = LogFileNames.file(folder, base, suffix + LogFileNames.SWAP);
        return swaps.contains(base) && Files.exists(swap) ? swap : LogFileNames.file(folder, base, suffix);
    }

    /**
     * Reads a segment from its last flushed index entry on, or else from its start. Returns whether recovery keeps all of it.
     *
     * @param minEnd a segment that ends below it has lost flushed batches
     */
    private boolean readSegment(long base, long flushedEnd, long minEnd) throws IOException {
        Path index = file(base, LogFileNames.INDEX);
        if (flushedEnd > base
                && Files.exists(index)
                && !hasDamagedTxnIndex(base)
                && (flushedEnd == Long.MAX_VALUE || isTrusted(base, flushedEnd))) {
            OffsetPosition entry = StoppedIndex.floor(index, base, flushedEnd - 1);
            boolean isIntact = readBatches(base, entry, flushedEnd);
            // The index has no checksum, and may have led to no batch.
            if (endOffset >= flushedEnd || (isIntact && endOffset >= minEnd && endOffset > entry.offset())) {
                return isIntact;
            }
            lastEpoch = NO_BATCH;
        }
        return readBatches(base, new OffsetPosition(base, 0), base);
    }

    /**
     * Whether recovery trusts the flushed part of a segment after a crash. It needs the indexes for that, and the headers from the last
     * producer snapshot on.
     */
    private boolean isTrusted(long base, long flushedEnd) throws IOException {
        if (hasLostTimeIndex(base, flushedEnd) || hasLostOffsetIndex(base, flushedEnd)) {
            return false;
        }
        Long snapshot = LogFileNames.offsets(names, LogFileNames.SNAPSHOT).floor(flushedEnd);
        long from = snapshot == null ? base : snapshot;
        if (from == flushedEnd) {
            return true;
        }
        try (StoppedSegment segment = new StoppedSegment(file(base, LogFileNames.LOG))) {
            segment.seek(StoppedIndex.floor(file(base, LogFileNames.INDEX), base, from - 1)
                    .position());
            boolean isReadable = segment.next() && follows(segment.header(), base, base);
            while (isReadable && segment.header().nextOffset() < flushedEnd) {
                isReadable = segment.next();
            }
            return isReadable;
        }
    }

    /** Whether the time index is missing, or has no entry although a flushed batch with a timestamp is in the offset index. */
    private boolean hasLostTimeIndex(long base, long flushedEnd) throws IOException {
        Path path = file(base, LogFileNames.TIME_INDEX);
        if (!Files.exists(path)) {
            return true;
        }
        try (StoppedIndex times = new StoppedIndex(path, base, StoppedIndex.TIME_ENTRY)) {
            if (times.entries() != 0
                    && times.timestamp(0) > 0
                    && times.offset(0) >= base
                    && times.offset(0) < flushedEnd) {
                return false;
            }
        }
        OffsetPosition entry = StoppedIndex.floor(file(base, LogFileNames.INDEX), base, flushedEnd - 1);
        try (StoppedSegment segment = new StoppedSegment(file(base, LogFileNames.LOG))) {
            segment.seek(entry.position());
            return entry.position() > 0 && segment.next() && segment.header().maxTimestamp() > 0;
        }
    }

    /** Whether more flushed bytes follow the last entry of the offset index than {@link TrustedPart} accepts. */
    private boolean hasLostOffsetIndex(long base, long flushedEnd) throws IOException {
        long bytes = 0;
        int largestBatch = 0;
        try (StoppedSegment segment = new StoppedSegment(file(base, LogFileNames.LOG))) {
            segment.seek(StoppedIndex.floor(file(base, LogFileNames.INDEX), base, flushedEnd - 1)
                    .position());
            while (segment.next() && segment.header().lastOffset() < flushedEnd) {
                bytes += segment.header().sizeInBytes();
                largestBatch = Math.max(largestBatch, segment.header().sizeInBytes());
            }
        }
        return bytes - largestBatch > INDEX_INTERVAL_BYTES + TrustedPart.SLACK;
    }

    private boolean hasDamagedTxnIndex(long base) throws IOException {
        try {
            TransactionIndex index = new TransactionIndex(file(base, LogFileNames.TXN_INDEX));
            index.sanityCheck(base);
            return !index.load(TxnIndexChecksums.expected(folder, base));
        } catch (CorruptIndexException e) {
            return true;
        }
    }

    /** Reads the batches from an index entry on. Returns whether recovery keeps them all. */
    private boolean readBatches(long base, OffsetPosition entry, long flushedEnd) throws IOException {
        endOffset = base;
        try (StoppedSegment segment = new StoppedSegment(file(base, LogFileNames.LOG))) {
            segment.seek(entry.position());
            while (segment.next()) {
                boolean isValid = segment.load();
                RecordBatch batch = segment.header();
                boolean contradictsIndex =
                        entry.position() > 0 && endOffset == base && batch.lastOffset() > entry.offset();
                if (contradictsIndex
                        || !follows(batch, base, endOffset)
                        || (batch.lastOffset() >= flushedEnd && (!isValid || isTooHigh(segment)))) {
                    return false;
                }
                endOffset = batch.nextOffset();
                lastEpoch = batch.partitionLeaderEpoch();
                if (isValid) {
                    onBatch.accept(batch, base);
                }
            }
            return segment.isAtEnd();
        }
    }

    /** No checksum covers the offset of a batch. */
    private static boolean follows(RecordBatch batch, long base, long nextOffset) {
        return batch.headerOffset() >= nextOffset
                && batch.lastOffset() >= batch.headerOffset()
                && batch.lastOffset() - base <= Integer.MAX_VALUE;
    }

    /** Whether the batch after the current one shows that the gap before it is damage of its offset. */
    private boolean isTooHigh(StoppedSegment segment) throws IOException {
        RecordBatch batch = segment.header();
        if (batch.headerOffset() == endOffset || batch.magic() < RecordBatch.MAGIC_VALUE_V2) {
            return false;
        }
        RecordBatch after = segment.peek();
        return after != null && after.headerOffset() == endOffset + batch.lastOffsetDelta() + 1;
    }
}
