package io.barnabas.storage.log;

import io.barnabas.common.Failures;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.CompressionType;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.EmptiedBatch;
import io.barnabas.common.record.InvalidRecordException;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.compression.DecompressionBudget;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.log.epoch.LeaderEpochFileCache;
import io.barnabas.storage.log.segment.LogSegment;
import io.barnabas.storage.producer.BatchMetadata;
import io.barnabas.storage.validation.AppendOrigin;
import io.barnabas.storage.validation.LogValidator;
import io.barnabas.storage.validation.ValidatedRecords;
import io.barnabas.storage.validation.ValidationConfig;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Appends to a log. It validates the batch, checks it against the producer state, writes it, updates the producer state, and
 * publishes the new end.
 *
 * <p>Validation needs no lock and changes nothing but the batch's own header. The other steps run under the lock. The producer
 * state changes only after the write, so a refused batch has no effect.
 */
final class LogAppender {
    private final LogLock lock;
    private final LocalLog local;
    private final LogOffsets offsets;
    private final LeaderEpochFileCache epochs;
    private final ProducerState producers;
    private final LogFlush flush;
    private final LogValidator validator;
    private volatile @Nullable CachedValidation cached;

    /** The validation settings with the configuration that they come from, so that they are not derived for every append. */
    private record CachedValidation(LogConfig config, ValidationConfig validation) {}

    LogAppender(
            LogLock lock,
            LocalLog local,
            LogOffsets offsets,
            LeaderEpochFileCache epochs,
            ProducerState producers,
            LogFlush flush) {
        this.lock = lock;
        this.local = local;
        this.offsets = offsets;
        this.epochs = epochs;
        this.producers = producers;
        this.flush = flush;
        this.validator = new LogValidator(local.topicPartition(), local.logDir().decompressionBuffers());
    }

    /** Appends the batches in their order, as many as possible with one write. Each gets an outcome of its own. */
    void appendAsLeader(List<LeaderAppend> appends, int leaderEpoch) {
        for (int i = 0; i < appends.size(); i++) {
            if (!appends.get(i).isSettled()) {
                validate(appends.get(i));
            }
        }
        lock.lock();
        try {
            local.throwIfClosed();
            AppendGroup group = new AppendGroup(local.logEndOffset(), appends.size());
            for (int i = 0; i < appends.size(); i++) {
                LeaderAppend append = appends.get(i);
                if (append.isSettled()) {
                    continue;
                }
                if (!group.admits(append.valid()) || isEndOfSegment(group, append.valid())) {
                    write(group);
                    group = new AppendGroup(local.logEndOffset(), appends.size() - i);
                }
                prepare(append, group, leaderEpoch);
            }
            write(group);
        } finally {
            lock.unlock();
        }
    }

    ValidatedRecords validate(MemoryRecords records, DecompressionBudget budget) {
        return new LogValidator(
                        local.topicPartition(),
                        local.logDir().decompressionBuffers().limitedBy(budget))
                .validate(
                        records,
                        validation(),
                        AppendOrigin.CLIENT,
                        local.context().time().milliseconds());
    }

    private void validate(LeaderAppend append) {
        try {
            long nowMs = local.context().time().milliseconds();
            append.validated(
                    append.isValidated()
                            ? append.valid().appendedAt(nowMs)
                            : validator.validate(
                                    append.records(),
                                    validation(),
                                    append.context().origin(),
                                    nowMs));
        } catch (RuntimeException | Error e) {
            append.refuse(Failures.triage(e));
        }
    }

    /** Whether the next batch needs a new segment after this group. A segment ends where it would if each batch were written alone. */
    private boolean isEndOfSegment(AppendGroup group, ValidatedRecords next) {
        if (group.appends().isEmpty()) {
            return false;
        }
        try {
            int size = group.sizeInBytes() + next.records().sizeInBytes();
            return local.shouldRoll(size, next.maxTimestamp(), group.nextOffset() + next.count() - 1);
        } catch (IOException e) {
            throw local.failed("Error while appending records to " + local.topicPartition(), e);
        }
    }

    /** Validates a batch. The batch joins the group, is refused, or is a duplicate. */
    private void prepare(LeaderAppend append, AppendGroup group, int leaderEpoch) {
        ValidatedRecords valid = append.valid();
        boolean fromClient = append.context().origin() == AppendOrigin.CLIENT;
        try {
            throwIfLargerThanSegment(valid.records().sizeInBytes());
            if (!group.isContinuedBy(valid.batch())) {
                // First, because a retry would fail the check of its sequence number. It must get its original offsets.
                Optional<BatchMetadata> duplicate =
                        fromClient ? producers.manager().findDuplicate(valid.batch()) : Optional.empty();
                if (duplicate.isPresent()) {
                    append.complete(duplicateOf(duplicate.get()));
                    return;
                }
                throwIfNotAppendable(valid.batch(), group.nextOffset(), append.context());
                if (append.context().afterTakeover()) {
                    producers.manager().throwIfBeginningIsMissing(valid.batch());
                }
            }
            throwIfFull(
                    group.sizeInBytes() + valid.records().sizeInBytes(),
                    !fromClient || local.context().isTierMetadata());
        } catch (RuntimeException | Error e) {
            append.refuse(Failures.triage(e));
            return;
        }
        valid.assignOffsets(group.nextOffset(), leaderEpoch);
        group.add(append);
    }

    private void write(AppendGroup group) {
        List<LeaderAppend> appends = group.appends();
        if (appends.isEmpty()) {
            return;
        }
        RuntimeException failure = null;
        try {
            append(group.records(), group.firstOffset(), group.nextOffset() - 1, group.maxTimestamp(), 0);
        } catch (IOException e) {
            failure = local.failed("Error while appending records to " + local.topicPartition(), e);
        } catch (RuntimeException | Error e) {
            failure = Failures.triage(e);
        }
        for (int i = 0; i < appends.size(); i++) {
            LeaderAppend append = appends.get(i);
            if (failure != null) {
                append.refuse(failure);
            } else {
                append.complete(infoOf(append.valid()));
            }
        }
    }

    private LogAppendInfo infoOf(ValidatedRecords valid) {
        return new LogAppendInfo(
                valid.firstOffset(),
                valid.lastOffset(),
                valid.maxTimestamp(),
                valid.logAppendTime(),
                offsets.logStartOffset(),
                false);
    }

    LogAppendInfo appendAsFollower(MemoryRecords records, long leaderHighWatermark) {
        lock.lock();
        try {
            local.throwIfClosed();
            long nextOffset = local.logEndOffset();
            long firstOffset = -1L;
            long maxTimestamp = RecordBatch.NO_TIMESTAMP;
            int validBytes = 0;
            for (RecordBatch batch : records.batches()) {
                batch.ensureValid();
                throwIfNotNext(batch, nextOffset);
                if (firstOffset < 0) {
                    firstOffset = batch.baseOffset();
                }
                nextOffset = batch.nextOffset();
                if (EmptiedBatch.isErased(batch)) {
                    local.emptyBatches().expectBelow(local.directory(), nextOffset);
                }
                maxTimestamp = Math.max(maxTimestamp, batch.maxTimestamp());
                validBytes += batch.sizeInBytes();
            }
            if (validBytes > local.config().segmentBytes()) {
                throwIfFull(validBytes, local.context().mayUseReserve());
                appendOneByOne(records, leaderHighWatermark);
            } else if (validBytes > 0) {
                throwIfFull(validBytes, local.context().mayUseReserve());
                // The byte limit of a fetch may have cut the last batch.
                MemoryRecords whole = validBytes == records.sizeInBytes()
                        ? records
                        : new MemoryRecords(records.buffer().slice(0, validBytes));
                append(List.of(whole), firstOffset, nextOffset - 1, maxTimestamp, leaderHighWatermark);
            }
            return new LogAppendInfo(
                    firstOffset,
                    nextOffset - 1,
                    maxTimestamp,
                    RecordBatch.NO_TIMESTAMP,
                    offsets.logStartOffset(),
                    false);
        } catch (CorruptRecordException | InvalidRecordException e) {
            throw new ApiException(
                    Errors.CORRUPT_MESSAGE, e.getMessage() + " in topic partition " + local.topicPartition(), e);
        } catch (IOException e) {
            throw local.failed("Error while appending records to " + local.topicPartition(), e);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Appends each batch with a write of its own. The leader may have written its log with a larger segment.bytes. Then the fetched
     * records, or even one batch, can exceed the current limit.
     */
    private void appendOneByOne(MemoryRecords records, long firstNewOffset) throws IOException {
        int position = 0;
        for (RecordBatch batch : records.batches()) {
            MemoryRecords alone = new MemoryRecords(records.buffer().slice(position, batch.sizeInBytes()));
            append(List.of(alone), batch.baseOffset(), batch.lastOffset(), batch.maxTimestamp(), firstNewOffset);
            position += batch.sizeInBytes();
        }
    }

    /** Opens a new segment. */
    void roll(long expectedNextOffset) throws IOException {
        LogSegment rolled = local.roll(expectedNextOffset);
        // With a snapshot at each segment's start, recovery of a segment need not read the ones before it.
        producers.manager().updateMapEndOffset(rolled.baseOffset());
        producers.snapshots().take(producers.manager(), false);
        if (offsets.highWatermark() == rolled.baseOffset()) {
            // The offset stays the same, but its position moves to the new segment.
            offsets.updateHighWatermark(local.logEndOffsetMetadata());
        }
        long flushTo = rolled.baseOffset();
        local.context().scheduler().execute(() -> flush.flush(flushTo));
    }

    /** @param firstNewOffset the first offset that a producer has just sent; below it, a follower only catches up */
    private void append(
            List<MemoryRecords> records, long firstOffset, long lastOffset, long maxTimestamp, long firstNewOffset)
            throws IOException {
        local.throwIfKeyIsMissing();
        long beginNs = local.context().time().nanoseconds();
        int size = 0;
        for (MemoryRecords each : records) {
            size += each.sizeInBytes();
        }
        if (local.shouldRoll(size, maxTimestamp, lastOffset)) {
            // A follower skips what compaction has removed. If a segment began above that gap and a crash left it
            // empty, the log would end at an offset that no follower can reach.
            long end = local.logEndOffset();
            roll(lastOffset - end > Integer.MAX_VALUE ? firstOffset : end);
        }
        LogSegment active = local.segments().last();
        active.beforeAppend(local.logEndOffset(), beginNs);
        writeWithEpochs(records, lastOffset);
        long nowMs = local.context().time().milliseconds();
        for (MemoryRecords each : records) {
            for (RecordBatch batch : each.batches()) {
                if (batch.lastOffset() >= firstNewOffset) {
                    producers.replay(batch, active);
                    producers.manager().onSent(batch, nowMs);
                } else if (producers
                        .manager()
                        .isExpiredMarker(batch, local.context().time().expiryTimeMs())) {
                    producers.manager().updateMapEndOffset(batch.nextOffset());
                } else {
                    producers.replay(batch, active);
                }
            }
        }
        offsets.updateFirstUnstableOffset();
        local.logDir().watch().onProgress();
        local.logDir().threads().onWrite(size, beginNs, local.context().time().nanoseconds());
        if (lastOffset + 1 - local.recoveryPoint() >= local.config().flushMessages()) {
            // Such appends run on disk threads. But the setting can change during an append on an event loop.
            ThreadRules.runBlocking(() -> flush.flush(local.logEndOffset()));
        }
    }

    private void writeWithEpochs(List<MemoryRecords> records, long lastOffset) throws IOException {
        List<EpochEntry> before = epochs.epochEntries();
        try {
            for (MemoryRecords each : records) {
                for (RecordBatch batch : each.batches()) {
                    if (batch.partitionLeaderEpoch() >= 0) {
                        epochs.assign(batch.partitionLeaderEpoch(), batch.baseOffset());
                    }
                }
            }
            local.append(records, lastOffset);
        } catch (IOException e) {
            // The log stays in use if its disk is only full. An epoch without batches would hide that the log diverges.
            if (!epochs.epochEntries().equals(before)) {
                epochs.restore(before);
            }
            throw e;
        }
    }

    private LogAppendInfo duplicateOf(BatchMetadata batch) {
        return new LogAppendInfo(
                batch.firstOffset(),
                batch.lastOffset(),
                batch.timestamp(),
                batch.timestamp(),
                offsets.logStartOffset(),
                true);
    }

    private void throwIfNotAppendable(RecordBatch batch, long firstOffset, AppendContext context) {
        try {
            producers.manager().throwIfNotAppendable(batch, firstOffset, context.origin(), context.guard());
        } catch (InvalidRecordException e) {
            throw new ApiException(Errors.INVALID_RECORD, e.getMessage(), e);
        }
    }

    private void throwIfNotNext(RecordBatch batch, long nextOffset) {
        if (batch.baseOffset() < nextOffset || batch.lastOffset() < batch.baseOffset()) {
            throw new ApiException(
                    Errors.CORRUPT_MESSAGE,
                    "Out of order offsets found in append to " + local.topicPartition() + ": batch with offsets ["
                            + batch.baseOffset() + ", " + batch.lastOffset() + "] where " + nextOffset + " was next");
        }
    }

    private void throwIfFull(int size, boolean fromReserve) {
        if (!local.logDir().space().admits(size, fromReserve)) {
            throw local.logDir().full("Nothing is appended to " + local.topicPartition(), null);
        }
    }

    private void throwIfLargerThanSegment(int size) {
        if (size > local.config().segmentBytes()) {
            throw new ApiException(
                    Errors.RECORD_LIST_TOO_LARGE,
                    "Message batch size is " + size + " bytes in append to partition " + local.topicPartition()
                            + ", which exceeds the maximum configured segment size of "
                            + local.config().segmentBytes() + ".");
        }
    }

    private ValidationConfig validation() {
        LogConfig config = local.config();
        CachedValidation known = cached;
        if (known == null || known.config() != config) {
            known = new CachedValidation(config, validation(config));
            cached = known;
        }
        return known.validation();
    }

    private static ValidationConfig validation(LogConfig config) {
        return new ValidationConfig(
                config.maxMessageBytes(),
                compression(config),
                config.messageTimestampType(),
                config.messageTimestampBeforeMaxMs(),
                config.messageTimestampAfterMaxMs(),
                config.compact());
    }

    private static @Nullable Compression compression(LogConfig config) {
        String name = config.compressionType();
        return switch (name) {
            case "producer" -> null;
            case "uncompressed", "none" -> Compression.NONE;
            case "gzip" ->
                new Compression(CompressionType.GZIP, config.compressionLevel(name, Compression.GZIP_DEFAULT_LEVEL));
            case "lz4" ->
                new Compression(CompressionType.LZ4, config.compressionLevel(name, Compression.LZ4_DEFAULT_LEVEL));
            case "zstd" ->
                new Compression(CompressionType.ZSTD, config.compressionLevel(name, Compression.ZSTD_DEFAULT_LEVEL));
            case "snappy" -> Compression.of(CompressionType.SNAPPY);
            default ->
                throw new IllegalArgumentException(
                        "Invalid value " + name + " for configuration " + LogConfigKeys.COMPRESSION_TYPE);
        };
    }
}
