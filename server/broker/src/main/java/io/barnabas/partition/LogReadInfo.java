package io.barnabas.partition;

import io.barnabas.common.record.MemoryRecords;
import io.barnabas.storage.log.FetchDataInfo;
import io.barnabas.storage.log.epoch.EpochEndOffset;
import org.jspecify.annotations.Nullable;

/**
 * The result of reading a partition.
 *
 * @param data the records, null when there is nothing between the offset and the limit of isolation, or when the logs
 *     diverge
 * @param divergingEpoch where the fetcher's log leaves this one (KIP-595), else null
 * @param highWatermark the high watermark at the time of the read
 * @param lastStableOffset the last stable offset at the time of the read
 * @param logStartOffset the log start offset at the time of the read
 */
public record LogReadInfo(
        @Nullable FetchDataInfo data,
        @Nullable EpochEndOffset divergingEpoch,
        long highWatermark,
        long lastStableOffset,
        long logStartOffset) {
    /** Bytes of records. */
    public int sizeInBytes() {
        return data == null ? 0 : data.records().sizeInBytes();
    }

    /**
     * The same, but without records if the byte limit cuts the first batch. A client that receives only a part of a
     * batch reports a record that is too large, and fails.
     */
    public LogReadInfo withoutIncompleteFirstBatch() {
        if (data == null || !data.firstEntryIncomplete()) {
            return this;
        }
        // The cut stays, because that batch is a reason not to wait.
        FetchDataInfo none =
                data.endsEarly() ? new FetchDataInfo(MemoryRecords.EMPTY, false, null, data.cut(), null) : null;
        return new LogReadInfo(none, null, highWatermark, lastStableOffset, logStartOffset);
    }

    public LogReadInfo withoutRecords() {
        return new LogReadInfo(null, null, highWatermark, lastStableOffset, logStartOffset);
    }
}
