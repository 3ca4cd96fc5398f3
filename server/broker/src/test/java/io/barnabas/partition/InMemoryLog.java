package io.barnabas.partition;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.log.AppendContext;
import io.barnabas.storage.log.FakePartitionLog;
import io.barnabas.storage.log.FetchDataInfo;
import io.barnabas.storage.log.FetchIsolation;
import io.barnabas.storage.log.LeaderAppend;
import io.barnabas.storage.log.LogAppendInfo;
import io.barnabas.storage.log.LogConfigKeys;
import io.barnabas.storage.log.OffsetQuery;
import io.barnabas.storage.log.epoch.EpochEndOffset;
import io.barnabas.storage.log.segment.TimestampAndOffset;
import io.barnabas.storage.producer.ProducerStateEntry;
import io.barnabas.storage.producer.ProducerStateManager;
import io.barnabas.storage.producer.VerificationGuard;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Supplier;

/** A log in memory, as a list of batches. Like a log on disk, it allows one writer at a time and concurrent readers. */
public final class InMemoryLog extends FakePartitionLog {
    private record Batch(long baseOffset, long lastOffset, long maxTimestamp, int leaderEpoch, byte[] bytes) {}

    private volatile List<Batch> batches = List.of();
    private final TreeMap<Integer, Long> epochs = new TreeMap<>();
    private Runnable beforeNewEpoch = () -> {};
    private volatile long logStartOffset;
    private volatile long highWatermark;
    private volatile long emptySegmentAt;
    private volatile Long openTransactionFrom;
    private volatile ApiException failure;
    private volatile Error nextError;
    private volatile ApiException readFailure;
    private volatile int reads;
    private int visits;
    private boolean isCold;
    private Supplier<FetchDataInfo> tier;
    private boolean isPreparing;
    private Runnable readListener = () -> {};
    private volatile Runnable beforeAppend = () -> {};
    private volatile int groups;
    private volatile AppendContext lastContext;
    private ProducerStateManager producers;
    private boolean isFull;
    private List<Long> boundaries = List.of();
    private final List<Long> setAside = new ArrayList<>();

    /** Sets what happens while an append of the leader waits for the disk. */
    public void beforeAppend(Runnable action) {
        beforeAppend = action;
    }

    /** From now on the leader's appends follow the rules for producers and transactions. */
    public void trackProducers() {
        producers = new ProducerStateManager(new TopicPartition("memory", 0), () -> Integer.MAX_VALUE);
    }

    @Override
    public VerificationGuard startVerification(long producerId, short producerEpoch, int sequence) {
        return producers == null ? null : producers.startVerification(producerId, producerEpoch, sequence, 0);
    }

    @Override
    public long producerBytes() {
        return producers == null ? 0 : producers.heapBytes();
    }

    @Override
    public List<ProducerStateEntry> activeProducers() {
        return producers == null ? List.of() : producers.activeProducers();
    }

    @Override
    public int producerBatches(long producerId) {
        return producers == null ? -1 : producers.batchCount(producerId);
    }

    @Override
    public void awaitRetry(long producerId, short producerEpoch, int sequence) {
        if (producers != null) {
            producers.awaitRetry(producerId, producerEpoch, sequence, 0);
        }
    }

    /** What the last append of the leader depended on. */
    public AppendContext lastContext() {
        return lastContext;
    }

    /** How often batches were appended that came together. */
    public int groups() {
        return groups;
    }

    /** How often the log was read. */
    public int reads() {
        return reads;
    }

    /** How often the log start offset was asked for, which every visit of a fetch does. */
    public int visits() {
        return visits;
    }

    /** Moves the log start offset like retention. */
    public void expireBelow(long offset) {
        maybeIncrementLogStartOffset(offset);
        readListener.run();
    }

    @Override
    public void setReadListener(Runnable listener) {
        readListener = listener;
    }

    /** Every append fails with this from now on; null for none. */
    public void failAppends(ApiException newFailure) {
        failure = newFailure;
    }

    /** The next group of appends throws this. */
    public void failNextGroup(Error error) {
        nextError = error;
    }

    /** Every read fails with this from now on; null for none. */
    public void failReads(ApiException newFailure) {
        readFailure = newFailure;
    }

    public void minInSyncReplicas(int replicas) {
        configure(LogConfigKeys.MIN_IN_SYNC_REPLICAS, replicas);
    }

    /** Runs the action while a new leader records its epoch, which takes a write to a file in a real log. */
    public void beforeNewEpoch(Runnable action) {
        beforeNewEpoch = action;
    }

    public void deletable(boolean isDeletable) {
        configure(LogConfigKeys.CLEANUP_POLICY, isDeletable ? "delete" : "compact");
    }

    /** An open transaction holds the last stable offset here; null for none. */
    public void openTransactionFrom(Long offset) {
        openTransactionFrom = offset;
    }

    @Override
    public LogAppendInfo appendAsLeader(MemoryRecords records, int leaderEpoch, AppendContext context) {
        if (failure != null) {
            throw failure;
        }
        beforeAppend.run();
        lastContext = context;
        long first = logEndOffset();
        long timestamp = -1;
        for (RecordBatch batch : records.batches()) {
            batch.setLastOffset(logEndOffset() + batch.lastOffsetDelta());
            batch.setPartitionLeaderEpoch(leaderEpoch);
            if (producers != null) {
                producers.throwIfNotAppendable(batch, first, context.origin(), context.guard());
                producers.replay(batch).ifPresent(producers::completeTxn);
            }
            add(batch);
            timestamp = Math.max(timestamp, batch.maxTimestamp());
        }
        epochs.putIfAbsent(leaderEpoch, first);
        return new LogAppendInfo(first, logEndOffset() - 1, timestamp, -1, logStartOffset, false);
    }

    @Override
    public void appendAsLeader(List<LeaderAppend> appends, int leaderEpoch) {
        groups = groups + 1;
        Error error = nextError;
        if (error != null) {
            nextError = null;
            throw error;
        }
        super.appendAsLeader(appends, leaderEpoch);
    }

    @Override
    public LogAppendInfo appendAsFollower(MemoryRecords records, long leaderHighWatermark) {
        if (failure != null) {
            throw failure;
        }
        long first = logEndOffset();
        for (RecordBatch batch : records.batches()) {
            if (batch.partitionLeaderEpoch() >= 0) {
                epochs.putIfAbsent(batch.partitionLeaderEpoch(), batch.baseOffset());
            }
            add(batch);
        }
        return new LogAppendInfo(first, logEndOffset() - 1, -1, -1, logStartOffset, false);
    }

    @Override
    public void truncateTo(long offset) {
        batches = batches.stream().filter(batch -> batch.lastOffset() < offset).toList();
        epochs.values().removeIf(start -> start >= offset);
        logStartOffset = Math.min(logStartOffset, offset);
        highWatermark = Math.min(highWatermark, logEndOffset());
    }

    @Override
    public void truncateFullyAndStartAt(long offset) {
        assert ThreadRules.mayBlock();
        batches = List.of();
        epochs.clear();
        logStartOffset = offset;
        highWatermark = offset;
    }

    @Override
    public void setAsideFrom(long offset) {
        batches.stream()
                .filter(batch -> batch.lastOffset() >= offset)
                .forEach(batch -> setAside.add(batch.baseOffset()));
    }

    /** The base offsets of the batches that were set aside. */
    public List<Long> setAside() {
        return setAside;
    }

    public void full(boolean hasNoRoom) {
        isFull = hasNoRoom;
    }

    @Override
    public boolean isFull() {
        return isFull;
    }

    /** Sets the result of {@link #boundariesBefore}. */
    public void boundaries(Long... newestFirst) {
        boundaries = List.of(newestFirst);
    }

    @Override
    public List<Long> boundariesBefore(long timestamp) {
        return boundaries;
    }

    /** Ends the log with an empty segment, which may lie above a gap of compaction. */
    public void rollAt(long offset) {
        emptySegmentAt = offset;
    }

    private void add(RecordBatch batch) {
        byte[] bytes = new byte[batch.sizeInBytes()];
        batch.buffer().get(bytes);
        List<Batch> next = new ArrayList<>(batches);
        next.add(new Batch(
                batch.baseOffset(), batch.lastOffset(), batch.maxTimestamp(), batch.partitionLeaderEpoch(), bytes));
        batches = next;
    }

    @Override
    public FetchDataInfo read(long startOffset, int maxBytes, FetchIsolation isolation, boolean minOneMessage) {
        assert ThreadRules.mayBlock();
        reads++;
        if (readFailure != null) {
            throw readFailure;
        }
        if (startOffset < logStartOffset || startOffset > logEndOffset()) {
            throw new ApiException(Errors.OFFSET_OUT_OF_RANGE, "offset " + startOffset + " is not in the log");
        }
        long limit =
                switch (isolation) {
                    case LOG_END -> logEndOffset();
                    case HIGH_WATERMARK -> highWatermark;
                    case TXN_COMMITTED -> lastStableOffset();
                };
        ByteArrayOutputStream found = new ByteArrayOutputStream();
        int firstSize = 0;
        for (Batch batch : batches) {
            if (batch.lastOffset() >= startOffset && batch.lastOffset() < limit) {
                firstSize = firstSize == 0 ? batch.bytes().length : firstSize;
                found.writeBytes(batch.bytes());
            }
        }
        int size = minOneMessage ? Math.max(maxBytes, firstSize) : maxBytes;
        ByteBuffer records = ByteBuffer.wrap(found.toByteArray(), 0, Math.min(size, found.size()));
        return new FetchDataInfo(new MemoryRecords(records.slice()), size < firstSize, null);
    }

    /** From now on no records are ready, until {@link #finishPreparation}. */
    public void makeCold() {
        isCold = true;
    }

    /** From now on all present records are only in a tier that gives this result. */
    public void moveToTier(Supplier<FetchDataInfo> result) {
        setLocalStartOffset(logEndOffset());
        tier = result;
    }

    public boolean isPreparing() {
        return isPreparing;
    }

    public void finishPreparation() {
        isCold = false;
        isPreparing = false;
        readListener.run();
    }

    @Override
    public FetchDataInfo tryRead(
            long startOffset, int maxBytes, FetchIsolation isolation, boolean minOneMessage, int prepareBytes) {
        if (tier != null && startOffset < localStartOffset()) {
            return tier.get();
        }
        if (!isCold) {
            return read(startOffset, maxBytes, isolation, minOneMessage);
        }
        boolean isNew = prepareBytes > 0 && !isPreparing;
        isPreparing |= isNew;
        return FetchDataInfo.notReady(Math.min(maxBytes, prepareBytes), isNew);
    }

    @Override
    public long logStartOffset() {
        visits++;
        return logStartOffset;
    }

    @Override
    public long logEndOffset() {
        List<Batch> current = batches;
        return current.isEmpty()
                ? logStartOffset
                : Math.max(emptySegmentAt, current.get(current.size() - 1).lastOffset() + 1);
    }

    @Override
    public long highWatermark() {
        return highWatermark;
    }

    @Override
    public void updateHighWatermark(long offset) {
        highWatermark = Math.max(logStartOffset, Math.min(offset, logEndOffset()));
    }

    @Override
    public long lastStableOffset() {
        Long open = openTransactionFrom;
        return open == null ? highWatermark : Math.min(open, highWatermark);
    }

    @Override
    public void assignEpochStartOffset(int leaderEpoch, long startOffset) {
        beforeNewEpoch.run();
        epochs.putIfAbsent(leaderEpoch, startOffset);
    }

    @Override
    public OptionalInt latestEpoch() {
        return epochs.isEmpty() ? OptionalInt.empty() : OptionalInt.of(epochs.lastKey());
    }

    @Override
    public EpochEndOffset endOffsetForEpoch(int leaderEpoch) {
        Map.Entry<Integer, Long> found = epochs.floorEntry(leaderEpoch);
        if (found == null || leaderEpoch > epochs.lastKey()) {
            return EpochEndOffset.UNDEFINED;
        }
        Map.Entry<Integer, Long> next = epochs.higherEntry(leaderEpoch);
        return new EpochEndOffset(found.getKey(), next == null ? logEndOffset() : next.getValue());
    }

    @Override
    public TimestampAndOffset offsetForTimestamp(long timestamp) {
        if (timestamp == OffsetQuery.MAX_TIMESTAMP) {
            return maxTimestamp();
        }
        if (timestamp == OffsetQuery.EARLIEST) {
            return new TimestampAndOffset(-1, logStartOffset(), epochForOffset(logStartOffset()));
        }
        for (Batch batch : batches) {
            if (batch.maxTimestamp() >= timestamp) {
                return new TimestampAndOffset(batch.maxTimestamp(), batch.baseOffset(), batch.leaderEpoch());
            }
        }
        return TimestampAndOffset.NOT_FOUND;
    }

    private TimestampAndOffset maxTimestamp() {
        TimestampAndOffset found = TimestampAndOffset.NOT_FOUND;
        for (Batch batch : batches) {
            if (batch.maxTimestamp() > found.timestamp()) {
                found = new TimestampAndOffset(batch.maxTimestamp(), batch.lastOffset(), batch.leaderEpoch());
            }
        }
        return found;
    }

    @Override
    public int epochForOffset(long offset) {
        int epoch = -1;
        for (Map.Entry<Integer, Long> entry : epochs.entrySet()) {
            if (entry.getValue() <= offset) {
                epoch = entry.getKey();
            }
        }
        return epoch;
    }

    @Override
    public void maybeIncrementLogStartOffset(long offset) {
        logStartOffset = Math.max(logStartOffset, offset);
    }
}
