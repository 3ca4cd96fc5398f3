package io.barnabas.storage.validation;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.CompressionType;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.InvalidRecordException;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import java.util.Iterator;

/** Checks the records of a produce request against its version, independent of the topic (KIP-98, KIP-110). */
public final class ProduceRequestRecords {
    private static final short FIRST_VERSION_OF_BATCHES = 3;
    private static final short FIRST_VERSION_WITH_ZSTD = 7;
    /** The size of a record of magic 0 without key and value. */
    private static final int MIN_RECORD_BYTES = 14;

    private ProduceRequestRecords() {}

    /**
     * Checks the records of one partition: from version 3 on exactly one batch, of magic 2, of a codec that the version
     * has. Some old clients send other formats than their version is for, so these are not checked here.
     *
     * @param version the version of the Produce request
     * @return the batch; below version 3 the first message, if there is one
     * @throws ApiException INVALID_RECORD, UNSUPPORTED_COMPRESSION_TYPE or CORRUPT_MESSAGE
     */
    public static RecordBatch batchOf(short version, MemoryRecords records) {
        try {
            return checked(version, records);
        } catch (InvalidRecordException e) {
            throw new ApiException(Errors.INVALID_RECORD, e.getMessage());
        } catch (CorruptRecordException e) {
            throw new ApiException(Errors.CORRUPT_MESSAGE, e.getMessage());
        }
    }

    private static RecordBatch checked(short version, MemoryRecords records) {
        if (version < FIRST_VERSION_OF_BATCHES) {
            return records.firstBatch();
        }
        Iterator<RecordBatch> batches = records.batches().iterator();
        if (!batches.hasNext()) {
            throw new InvalidRecordException(requests(version) + " must have at least one record batch per partition");
        }
        RecordBatch batch = batches.next();
        if (batch.magic() != RecordBatch.MAGIC_VALUE_V2) {
            throw new InvalidRecordException(
                    requests(version) + " are only allowed to contain record batches with magic version 2");
        }
        if (version < FIRST_VERSION_WITH_ZSTD && batch.compressionType() == CompressionType.ZSTD) {
            throw new ApiException(
                    Errors.UNSUPPORTED_COMPRESSION_TYPE,
                    requests(version) + " are not allowed to use ZStandard compression");
        }
        throwIfCorruptBehind(records, batch);
        if (batches.hasNext()) {
            throw new InvalidRecordException(
                    requests(version) + " are only allowed to contain exactly one record batch per partition");
        }
        return batch;
    }

    /** Refuses bytes after the batch, such as zeros, whose header has an impossible size. */
    private static void throwIfCorruptBehind(MemoryRecords records, RecordBatch batch) {
        int end = batch.sizeInBytes();
        if (records.sizeInBytes() - end < RecordBatch.LOG_OVERHEAD) {
            return;
        }
        int size = records.buffer().getInt(end + RecordBatch.LOG_OVERHEAD - Integer.BYTES);
        if (size < MIN_RECORD_BYTES) {
            throw new CorruptRecordException(
                    "Record size " + size + " is less than the minimum record overhead (" + MIN_RECORD_BYTES + ")");
        }
    }

    private static String requests(short version) {
        return "Produce requests with version " + version;
    }
}
