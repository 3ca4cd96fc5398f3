package io.barnabas.console.metrics;

import io.barnabas.common.record.MemoryRecords;
import io.barnabas.storage.log.AppendContext;
import io.barnabas.storage.log.FakePartitionLog;
import io.barnabas.storage.log.FetchDataInfo;
import io.barnabas.storage.log.FetchIsolation;
import io.barnabas.storage.log.LogAppendInfo;
import io.barnabas.storage.log.LogConfigKeys;
import io.barnabas.storage.log.epoch.EpochEndOffset;
import io.barnabas.storage.log.segment.TimestampAndOffset;
import java.util.OptionalInt;

/** A log that has offsets and no records. */
final class FakeLog extends FakePartitionLog {
    private final long endOffset;
    private long highWatermark;

    FakeLog(long endOffset) {
        this.endOffset = endOffset;
        configure(LogConfigKeys.MIN_IN_SYNC_REPLICAS, 2);
    }

    @Override
    public long logStartOffset() {
        return 0;
    }

    @Override
    public long logEndOffset() {
        return endOffset;
    }

    @Override
    public long highWatermark() {
        return highWatermark;
    }

    @Override
    public void updateHighWatermark(long offset) {
        highWatermark = offset;
    }

    @Override
    public long lastStableOffset() {
        return highWatermark;
    }

    @Override
    public void assignEpochStartOffset(int leaderEpoch, long startOffset) {
        // Nobody asks for it.
    }

    @Override
    public long size() {
        return 100 * endOffset;
    }

    @Override
    public LogAppendInfo appendAsLeader(MemoryRecords records, int leaderEpoch, AppendContext context) {
        throw new UnsupportedOperationException();
    }

    @Override
    public LogAppendInfo appendAsFollower(MemoryRecords records, long leaderHighWatermark) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void truncateTo(long offset) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void truncateFullyAndStartAt(long offset) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FetchDataInfo read(long startOffset, int maxBytes, FetchIsolation isolation, boolean minOneMessage) {
        throw new UnsupportedOperationException();
    }

    @Override
    public OptionalInt latestEpoch() {
        throw new UnsupportedOperationException();
    }

    @Override
    public EpochEndOffset endOffsetForEpoch(int leaderEpoch) {
        throw new UnsupportedOperationException();
    }

    @Override
    public TimestampAndOffset offsetForTimestamp(long timestamp) {
        throw new UnsupportedOperationException();
    }

    @Override
    public int epochForOffset(long offset) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void maybeIncrementLogStartOffset(long offset) {
        throw new UnsupportedOperationException();
    }
}
