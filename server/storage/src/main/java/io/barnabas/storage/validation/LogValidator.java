package io.barnabas.storage.validation;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.BatchRewriter;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.InvalidRecordException;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.RecordCursor;
import io.barnabas.common.record.TimestampType;
import io.barnabas.common.record.UpConverter;
import io.barnabas.common.record.compression.BufferSupplier;

/**
 * Checks records before a leader appends them: one batch of magic 2 with a valid checksum, sizes, counts, offsets, time stamps
 * and keys. It converts messages of older formats to such a batch first. Compressed records are decompressed through one window
 * and not kept. A batch is accepted as a whole or refused with an {@link ApiException}. Its bytes change only after every check
 * has passed.
 *
 * <p>The checks do not depend on the offsets of the batch, so they run before the append is submitted to the
 * partition's owner. {@link ValidatedRecords#assignOffsets} does the remaining work.
 *
 * <p>One check is stricter than Kafka 3.9: offset deltas must be 0, 1, 2, ... in uncompressed batches too, and a
 * compressed batch that breaks this is refused instead of rewritten.
 */
public final class LogValidator {
    private final TopicPartition topicPartition;
    private final BufferSupplier buffers;

    /**
     * Creates the validator of one partition.
     *
     * @param buffers where decompression takes its arrays from; may be shared by all partitions
     */
    public LogValidator(TopicPartition topicPartition, BufferSupplier buffers) {
        this.topicPartition = topicPartition;
        this.buffers = buffers;
    }

    /**
     * Validates records for an append by the leader.
     *
     * @param nowMs the wall-clock time: the append time, and what create times are compared with
     * @throws RecordValidationException INVALID_RECORD or INVALID_TIMESTAMP because of single records
     * @throws ApiException INVALID_RECORD, CORRUPT_MESSAGE, MESSAGE_TOO_LARGE or UNSUPPORTED_FOR_MESSAGE_FORMAT
     */
    public ValidatedRecords validate(MemoryRecords records, ValidationConfig config, AppendOrigin origin, long nowMs) {
        try {
            if (origin == AppendOrigin.CLIENT && isOldFormat(records)) {
                return convert(records, config, nowMs);
            }
            RecordBatch batch = onlyBatch(records);
            checkHeader(batch, config, origin);
            Compression target = config.compression();
            if (target == null || target.type() == batch.compressionType() || leftUncompressed(batch)) {
                RecordChecks checks = new RecordChecks(topicPartition, batch, config, nowMs);
                return validateInPlace(records, batch, checks, config, nowMs, false);
            }
            return rewrite(batch, target, config, nowMs);
        } catch (InvalidRecordException e) {
            throw new ApiException(Errors.INVALID_RECORD, e.getMessage() + " in topic partition " + topicPartition, e);
        } catch (CorruptRecordException e) {
            throw new ApiException(Errors.CORRUPT_MESSAGE, e.getMessage() + " in topic partition " + topicPartition, e);
        }
    }

    private static boolean isOldFormat(MemoryRecords records) {
        RecordBatch first = records.firstBatch();
        return first != null && first.magic() < RecordBatch.MAGIC_VALUE_V2;
    }

    private ValidatedRecords convert(MemoryRecords messages, ValidationConfig config, long nowMs) {
        try {
            MemoryRecords records =
                    UpConverter.convert(messages, config.compression(), config.maxMessageSize(), buffers);
            RecordBatch batch = onlyBatch(records);
            RecordChecks checks = new RecordChecks(topicPartition, batch, config, nowMs);
            if (!messages.firstBatch().isCompressed()) {
                checks.stopAtFirst();
            }
            return validateInPlace(records, batch, checks, config, nowMs, true);
        } catch (BatchRewriter.BatchTooLargeException e) {
            throw tooLargeOnceWritten("magic 2", config);
        }
    }

    /** Whether this is an uncompressed control batch, which keeps its form whatever the topic's codec is. */
    private static boolean leftUncompressed(RecordBatch batch) {
        return batch.isControlBatch() && !batch.isCompressed();
    }

    private static RecordBatch onlyBatch(MemoryRecords records) {
        RecordBatch batch = records.firstBatch();
        if (batch == null) {
            throw new InvalidRecordException("Record batch has no batches at all");
        }
        if (records.validBytes() > batch.sizeInBytes()) {
            throw new InvalidRecordException("There is more than one batch");
        }
        return batch;
    }

    private void checkHeader(RecordBatch batch, ValidationConfig config, AppendOrigin origin) {
        if (batch.magic() != RecordBatch.MAGIC_VALUE_V2) {
            throw new ApiException(
                    Errors.UNSUPPORTED_FOR_MESSAGE_FORMAT,
                    "Record batches of magic " + batch.magic() + " are not written any more, in topic partition "
                            + topicPartition);
        }
        if (origin == AppendOrigin.CLIENT && batch.baseOffset() != 0) {
            throw new InvalidRecordException(
                    "The baseOffset of the record batch should be 0, but it is " + batch.baseOffset());
        }
        throwIfTooLarge(batch.sizeInBytes(), config);
        if (!batch.isValid()) {
            throw new CorruptRecordException("Record is corrupt (stored crc = " + batch.crc() + ")");
        }
        checkCounts(batch);
        if (origin == AppendOrigin.CLIENT) {
            checkClientHeader(batch);
        }
    }

    private void throwIfTooLarge(int size, ValidationConfig config) {
        if (size > config.maxMessageSize()) {
            throw new ApiException(
                    Errors.MESSAGE_TOO_LARGE,
                    "The record batch size in the append to " + topicPartition + " is " + size
                            + " bytes which exceeds the maximum configured value of " + config.maxMessageSize() + ".");
        }
    }

    private static void checkCounts(RecordBatch batch) {
        long countFromOffsets = batch.lastOffsetDelta() + 1L;
        if (countFromOffsets <= 0) {
            throw new InvalidRecordException("Batch has an invalid offset range: " + offsetRange(batch));
        }
        if (batch.count() <= 0) {
            throw new InvalidRecordException("Invalid reported count for record batch: " + batch.count());
        }
        if (countFromOffsets != batch.count()) {
            throw new InvalidRecordException(
                    "Inconsistent batch offset range " + offsetRange(batch) + " and count of records " + batch.count());
        }
    }

    private static void checkClientHeader(RecordBatch batch) {
        if (batch.isControlBatch()) {
            throw new InvalidRecordException("Clients are not allowed to write control records");
        }
        if (batch.hasProducerId() && batch.baseSequence() < 0) {
            throw new InvalidRecordException("Invalid sequence number " + batch.baseSequence()
                    + " in record batch with producerId " + batch.producerId());
        }
    }

    private static String offsetRange(RecordBatch batch) {
        return "[" + batch.baseOffset() + ", " + batch.lastOffset() + "]";
    }

    private ValidatedRecords validateInPlace(
            MemoryRecords records,
            RecordBatch batch,
            RecordChecks checks,
            ValidationConfig config,
            long nowMs,
            boolean rewritten) {
        try (RecordCursor cursor = batch.cursor(buffers)) {
            checks.run(cursor);
        }
        int size = batch.sizeInBytes();
        MemoryRecords only = size == records.sizeInBytes() ? records : new MemoryRecords(batch.buffer());
        return stamped(only, batch, checks, config, nowMs, rewritten);
    }

    private ValidatedRecords rewrite(RecordBatch batch, Compression target, ValidationConfig config, long nowMs) {
        RecordChecks checks = new RecordChecks(topicPartition, batch, config, nowMs);
        try (BatchRewriter rewriter = new BatchRewriter(batch, target, config.maxMessageSize(), buffers)) {
            checks.run(rewriter.cursor());
            MemoryRecords rewritten = rewriter.finish();
            return stamped(rewritten, rewritten.firstBatch(), checks, config, nowMs, true);
        } catch (BatchRewriter.BatchTooLargeException e) {
            throw tooLargeOnceWritten(target.type().toString(), config);
        }
    }

    private ApiException tooLargeOnceWritten(String format, ValidationConfig config) {
        return new ApiException(
                Errors.MESSAGE_TOO_LARGE,
                "Message batch in append to partition " + topicPartition + " exceeds the maximum configured size of "
                        + config.maxMessageSize() + " once written as " + format + ".");
    }

    private static ValidatedRecords stamped(
            MemoryRecords records,
            RecordBatch batch,
            RecordChecks checks,
            ValidationConfig config,
            long nowMs,
            boolean rewritten) {
        boolean appendTime = config.timestampType() == TimestampType.LOG_APPEND_TIME;
        long maxTimestamp = appendTime ? nowMs : checks.maxTimestamp();
        batch.setMaxTimestamp(config.timestampType(), maxTimestamp);
        long logAppendTime = appendTime ? nowMs : RecordBatch.NO_TIMESTAMP;
        return new ValidatedRecords(records, batch, batch.count(), maxTimestamp, logAppendTime, rewritten);
    }
}
