package io.barnabas.feature.share.delivery;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.FileBatchCursor;
import io.barnabas.common.record.FileRecords;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.Records;
import io.barnabas.feature.share.rules.delivery.Acquisition;
import io.barnabas.partition.Leader;
import io.barnabas.partition.Partition;
import io.barnabas.partition.ReadPosition;
import io.barnabas.server.config.GroupConfigKey;
import io.barnabas.server.config.OffsetReset;
import io.barnabas.server.config.StoredGroupConfigs;
import io.barnabas.server.replica.hosted.PartitionWatch;
import io.barnabas.storage.log.FetchDataInfo;
import io.barnabas.storage.log.FetchIsolation;
import io.barnabas.storage.log.index.AbortedBatches;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** The log of a partition as one share group sees it, during one leadership. Thread-safe. */
final class ShareLog {
    /**
     * The most bytes of batches without acquired records. A response has one contiguous part of the log for each partition. It includes
     * batches without acquired records only to reach further ones, and only up to this size.
     */
    private static final int MAX_UNUSED_BYTES = 16 * 1024;

    /** The byte limit for old records. That of a fetch would read far too much from the disk, because its limit of records comes first. */
    private static final int PREPARED_BYTES = 1 << 20;

    private static final int ANY_EPOCH = -1;

    private final PartitionWatch watch;
    private final Partition partition;
    private final String groupId;
    private final StoredGroupConfigs configs;
    private final int sinceEpoch;

    private record Position(long fetchOffset, FetchIsolation isolation, int prepareBytes) implements ReadPosition {
        @Override
        public int currentLeaderEpoch() {
            return ANY_EPOCH;
        }

        @Override
        public int lastFetchedEpoch() {
            return ANY_EPOCH;
        }

        @Override
        public boolean leaderOnly() {
            return true;
        }
    }

    /**
     * Creates the view for the current leadership.
     *
     * @throws ApiException NOT_LEADER_OR_FOLLOWER
     */
    ShareLog(PartitionWatch watch, String groupId, StoredGroupConfigs configs) {
        this.watch = watch;
        this.partition = watch.partition();
        this.groupId = groupId;
        this.configs = configs;
        if (partition.isFenced() || !(partition.state() instanceof Leader leader)) {
            throw new ApiException(Errors.NOT_LEADER_OR_FOLLOWER);
        }
        this.sinceEpoch = leader.leadingSinceEpoch();
    }

    PartitionWatch watch() {
        return watch;
    }

    TopicPartition topicPartition() {
        return partition.topicPartition();
    }

    /** Whether no other broker can have led the partition since this object was created. */
    boolean isLed() {
        return partition.hasLedSince(sinceEpoch);
    }

    /**
     * The current leader epoch.
     *
     * @throws ApiException NOT_LEADER_OR_FOLLOWER unless {@link #isLed}
     */
    int leaderEpoch() {
        int epoch = partition.state().leaderEpoch();
        if (!isLed()) {
            throw new ApiException(Errors.NOT_LEADER_OR_FOLLOWER);
        }
        return epoch;
    }

    long startOffset() {
        return partition.log().logStartOffset();
    }

    long endOffset() {
        return partition.log().logEndOffset();
    }

    /** The offset up to which this log has the records of an earlier leader. Negative for this leader, and for no leader. */
    long endOfEarlierEpoch(int leaderEpoch) {
        return leaderEpoch < 0 || leaderEpoch >= sinceEpoch
                ? -1
                : partition.log().endOffsetForEpoch(leaderEpoch).endOffset();
    }

    /** The offset of {@code share.auto.offset.reset}. A search by time runs on a thread of the log directory. */
    CompletableFuture<Long> initialOffset(long nowMs) {
        OffsetReset reset = OffsetReset.parse(configs.get(groupId, GroupConfigKey.SHARE_AUTO_OFFSET_RESET));
        if (reset.strategy() == OffsetReset.Strategy.EARLIEST) {
            return CompletableFuture.completedFuture(startOffset());
        }
        // Before the search, so that a record that arrives during it is not passed.
        long latest = partition.latestOffset(isolation(), ANY_EPOCH, true).offset();
        if (reset.strategy() == OffsetReset.Strategy.LATEST) {
            return CompletableFuture.completedFuture(latest);
        }
        long timestamp = Math.max(0, nowMs - reset.age().toMillis());
        return CompletableFuture.supplyAsync(
                        () -> partition.offsetForTimestamp(timestamp, isolation(), ANY_EPOCH, true),
                        partition.log().diskThreads())
                .thenCompose(search -> search)
                .thenApply(found -> found.offset() < 0 ? latest : found.offset());
    }

    private FetchIsolation isolation() {
        return configs.get(groupId, GroupConfigKey.SHARE_ISOLATION_LEVEL).equals("read_committed")
                ? FetchIsolation.TXN_COMMITTED
                : FetchIsolation.HIGH_WATERMARK;
    }

    /** Whether the group may see this offset now. It does not use the disk. */
    boolean reaches(long offset) {
        return partition.hasRecordsFor(new Position(offset, isolation(), 0));
    }

    /** Returns the visible batches from an offset on, or null if there are none. The watch reports when a pending read is ready. */
    FetchDataInfo read(long offset, int maxBytes, boolean minOneBatch, boolean mayPrepare) {
        Position position = new Position(offset, isolation(), mayPrepare ? PREPARED_BYTES : 0);
        try {
            return partition.hasRecordsFor(position)
                    ? partition.read(position, maxBytes, minOneBatch).data()
                    : null;
        } catch (ApiException e) {
            if (e.error() == Errors.OFFSET_OUT_OF_RANGE) {
                // The log start has just moved. The watch reports that.
                return null;
            }
            throw e;
        }
    }

    /** Offers the batches of a read to an acquisition, and returns those that it needs. It reads only their headers. */
    static Records offer(FetchDataInfo read, Acquisition acquisition) throws IOException {
        if (!(read.records() instanceof FileRecords file)) {
            return MemoryRecords.EMPTY;
        }
        // Other consumers skip aborted transactions themselves, but a ShareFetch response does not name them.
        AbortedBatches aborted = new AbortedBatches();
        if (read.abortedTransactions() != null) {
            read.abortedTransactions().forEach(aborted::add);
        }
        FileBatchCursor cursor = file.batches(0);
        int start = 0;
        int end = 0;
        int unusedBytes = 0;
        while (acquisition.wantsMore() && unusedBytes <= MAX_UNUSED_BYTES && cursor.next()) {
            RecordBatch batch = cursor.header();
            if (isEmpty(batch) || aborted.contains(batch)) {
                acquisition.skipTo(batch.nextOffset());
            } else if (acquisition.offer(firstOffset(batch), batch.nextOffset())) {
                start = end == 0 ? cursor.position() : start;
                end = cursor.nextPosition();
                continue;
            }
            unusedBytes += end == 0 ? 0 : batch.sizeInBytes();
        }
        return file.slice(start, end - start);
    }

    private static boolean isEmpty(RecordBatch batch) {
        return batch.magic() >= RecordBatch.MAGIC_VALUE_V2 && (batch.isControlBatch() || batch.count() == 0);
    }

    /**
     * A lower bound for the offsets of a batch. The header of a compressed batch in an old format has only the last offset. The member then
     * reports a gap before it.
     */
    private static long firstOffset(RecordBatch batch) {
        return batch.magic() < RecordBatch.MAGIC_VALUE_V2 && batch.isCompressed() ? 0 : batch.headerOffset();
    }
}
