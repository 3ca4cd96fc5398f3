package io.barnabas.storage.log.stopped;

import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.InvalidRecordException;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.log.TxnIndexChecksums;
import io.barnabas.storage.log.checkpoint.LeaderEpochCheckpoint;
import io.barnabas.storage.log.checkpoint.LeaderEpochCheckpointFile;
import io.barnabas.storage.log.index.CorruptIndexException;
import io.barnabas.storage.log.index.OffsetPosition;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.log.segment.LogSegment;
import io.barnabas.storage.log.segment.ReadOnlySegment;
import io.barnabas.storage.log.segment.SegmentScan;
import io.barnabas.storage.log.segment.TrustedPart;
import io.barnabas.storage.producer.CorruptSnapshotException;
import io.barnabas.storage.producer.ProducerSnapshotFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the end that a log will have after its recovery. Any other end loses records when replicas are compared: a higher one lets a
 * shorter log lead, and a lower one lets the longest log follow. An instance runs once.
 *
 * <p>It takes the steps of {@code LogRecovery} on read-only segments. The rules for batches and indexes are recovery's own, in {@link
 * TrustedPart} and {@link SegmentScan}.
 */
final class RecoveryForecast {
    private final Path folder;
    private final List<String> names;
    private final ObjLongConsumer<RecordBatch> onBatch;
    /** The {@code .swap} files whose replacement is complete, by base offset. */
    private final NavigableSet<Long> swaps;
    /** The base offsets of the segments after all swaps. */
    private final NavigableSet<Long> segments;

    private long endOffset;
    private LastBatch last = LastBatch.NONE;
    private boolean isLastValid;

    RecoveryForecast(Path folder, List<String> names, ObjLongConsumer<RecordBatch> onBatch) throws IOException {
        this.folder = folder;
        this.names = names;
        this.onBatch = onBatch;
        this.swaps = marked(LogFileNames.SWAP, "");
        marked(LogFileNames.CLEANED, "")
                .forEach(unfinished -> swaps.tailSet(unfinished).clear());
        this.segments = LogFileNames.offsets(names, LogFileNames.LOG);
        applySwaps();
    }

    LastBatch end(long recoveryPoint, boolean isClean) throws IOException {
        if (segments.isEmpty()) {
            return new LastBatch(0, -1);
        }
        long first = isClean ? segments.last() : segmentOf(recoveryPoint);
        NavigableSet<Long> rollMarks = LogFileNames.offsets(names, LogFileNames.UNFLUSHED);
        for (long base : segments.tailSet(first)) {
            boolean isIntact = readSegment(base, recoveryPoint, isClean);
            Long mark = rollMarks.higher(endOffset);
            Long next = segments.higher(base);
            if (!isIntact || (mark != null && next != null && mark <= next)) {
                break;
            }
        }
        long end = endOffset;
        // The last batch is in an earlier segment if these have none.
        for (Long base = segments.lower(first);
                base != null && last.equals(LastBatch.NONE);
                base = segments.lower(base)) {
            readSegment(base, base, true);
        }
        // If damage hides the last batch, the epoch of an earlier one would make the log look older than it is.
        int hidden = isLastValid && last.nextOffset() == end ? -1 : checkpointedEpochBelow(folder, end);
        return new LastBatch(end, Math.max(hidden, last.epoch()));
    }

    /** Returns the newest leader epoch of the checkpoint file that begins below an offset, or -1. */
    static int checkpointedEpochBelow(Path folder, long end) throws IOException {
        List<LeaderEpochCheckpoint.Line> epochs = new LeaderEpochCheckpointFile(folder).read();
        return epochs.stream()
                .filter(each -> each.startOffset() < end)
                .mapToInt(LeaderEpochCheckpoint.Line::epoch)
                .reduce(-1, Math::max);
    }

    private long segmentOf(long offset) {
        return Objects.requireNonNullElse(segments.floor(offset), segments.first());
    }

    private void applySwaps() throws IOException {
        for (long base : marked(LogFileNames.SWAP, LogFileNames.LOG)) {
            if (swaps.contains(base)) {
                try (StoppedSegment swap = new StoppedSegment(file(base, LogFileNames.LOG))) {
                    segments.subSet(base, Math.max(base, swap.endFrom(0).nextOffset()))
                            .clear();
                }
                segments.add(base);
            }
        }
    }

    /** Returns the offsets of the files that have a mark behind this suffix. */
    private NavigableSet<Long> marked(String mark, String suffix) {
        List<String> unmarked = names.stream()
                .filter(name -> name.endsWith(mark))
                .map(name -> name.substring(0, name.length() - mark.length()))
                .toList();
        return LogFileNames.offsets(unmarked, suffix);
    }

    /** The swap of a {@code .log} removes the old indexes, also those that it does not replace. */
    private Path file(long base, String suffix) {
        Path swap = LogFileNames.file(folder, base, suffix + LogFileNames.SWAP);
        boolean isSwapped = swaps.contains(base)
                && (Files.exists(swap)
                        || marked(LogFileNames.SWAP, LogFileNames.LOG).contains(base));
        return isSwapped ? swap : LogFileNames.file(folder, base, suffix);
    }

    private ReadOnlySegment open(long base) throws IOException {
        return ReadOnlySegment.open(base, suffix -> file(base, suffix));
    }

    /** Returns whether recovery keeps all of a segment. */
    private boolean readSegment(long base, long recoveryPoint, boolean isClean) throws IOException {
        try (ReadOnlySegment opened = open(base)) {
            LogSegment segment = opened.segment();
            TrustedPart.End trusted = trustedPart(segment, recoveryPoint, isClean);
            if (trusted != null) {
                readFromLastIndexEntry(segment, trusted);
            }
            TrustedPart.End end = new SegmentScan(segment).forecast(trusted, batch -> onKept(batch, true, base));
            endOffset = end.offset();
            return end.position() == segment.size();
        }
    }

    /** Returns the end of the part that recovery does not verify, or null if it verifies the whole segment. */
    private TrustedPart.@Nullable End trustedPart(LogSegment segment, long recoveryPoint, boolean isClean)
            throws IOException {
        long base = segment.baseOffset();
        if (segment.offsetIndex().isMissing() || !segment.txnIndex().load(TxnIndexChecksums.expected(folder, base))) {
            return null;
        }
        try {
            if (isClean) {
                segment.txnIndex().sanityCheck(base);
                long end = segment.readNextOffset();
                return end >= Math.max(0, recoveryPoint) ? new TrustedPart.End(segment.size(), end) : null;
            }
            TrustedPart.End trusted = TrustedPart.find(segment, recoveryPoint);
            if (trusted != null) {
                replayProducers(segment, trusted.offset());
            }
            return trusted;
        } catch (CorruptIndexException | CorruptRecordException | InvalidRecordException e) {
            return null;
        }
    }

    /** Throws if recovery cannot read the batches that it needs for the producers, from their last intact snapshot on. */
    private void replayProducers(LogSegment segment, long end) throws IOException {
        long from = lastIntactSnapshot(end);
        for (long base : segments.subSet(segmentOf(from), segment.baseOffset())) {
            try (ReadOnlySegment earlier = open(base)) {
                replay(earlier.segment(), from, end);
            }
        }
        if (from < end) {
            replay(segment, from, end);
        }
    }

    private static void replay(LogSegment segment, long from, long end) throws IOException {
        new SegmentScan(segment).replay(Math.max(from, segment.baseOffset()), end, batch -> {
            if (batch.hasProducerId() && batch.isControlBatch()) {
                batch.endTransactionMarker();
            }
        });
    }

    private long lastIntactSnapshot(long end) throws IOException {
        for (long offset : LogFileNames.offsets(names, LogFileNames.SNAPSHOT)
                .headSet(end, true)
                .descendingSet()) {
            try {
                ProducerSnapshotFile.read(LogFileNames.file(folder, offset, LogFileNames.SNAPSHOT));
                return offset;
            } catch (CorruptSnapshotException e) {
                // Recovery takes an older one.
            }
        }
        return 0;
    }

    /** Reads the last trusted batches. Recovery skips them, but they have the last epoch, and timestamps that are in no index. */
    private void readFromLastIndexEntry(LogSegment segment, TrustedPart.End end) throws IOException {
        OffsetPosition entry = segment.offsetIndex().lastEntry();
        try (StoppedSegment batches = new StoppedSegment(segment.logFile())) {
            batches.seek(entry == null ? 0 : entry.position());
            // No checksum covers an offset, so a batch behind the end can have a lower one.
            while (batches.next()
                    && batches.position() < end.position()
                    && batches.header().lastOffset() < end.offset()) {
                boolean isValid = batches.load();
                onKept(batches.header(), isValid, segment.baseOffset());
            }
        }
    }

    private void onKept(RecordBatch batch, boolean isValid, long base) {
        last = new LastBatch(batch.nextOffset(), batch.partitionLeaderEpoch());
        isLastValid = isValid;
        if (isValid) {
            onBatch.accept(batch, base);
        }
    }
}
