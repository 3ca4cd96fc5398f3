package io.barnabas.storage.log;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.compression.DecompressionBudget;
import io.barnabas.storage.compaction.LastRecord;
import io.barnabas.storage.log.epoch.EpochEndOffset;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.log.epoch.LeaderEpochFileCache;
import io.barnabas.storage.log.index.AbortedTxn;
import io.barnabas.storage.log.segment.LogSegment;
import io.barnabas.storage.log.segment.TimestampAndOffset;
import io.barnabas.storage.producer.ProducerStateEntry;
import io.barnabas.storage.producer.VerificationGuard;
import io.barnabas.storage.validation.ValidatedRecords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The log of a partition. It has segments, leader epochs, producer state, and these offsets:
 *
 * <pre>log start &lt;= last stable &lt;= high watermark &lt;= log end</pre>
 *
 * <p>Records below the log start are deleted, or will be soon. A new leader may still truncate records from the high
 * watermark on.
 *
 * <p>The partition's owner makes one append at a time. A lock, almost never contended, separates appends from background
 * changes to segments. {@link #read} and all accessors are safe from any thread and take no lock.
 *
 * <p>A failure of the disk is reported as {@link Errors#KAFKA_STORAGE_ERROR} and takes the log directory offline.
 */
public final class UnifiedLog implements PartitionLog, TieredLog, RewritableLog {
    final LogLock lock;
    final LocalLog local;
    final LogOffsets offsets;
    final ProducerState producers;
    final TierEpochs tierEpochs;
    private final LeaderEpochFileCache epochs;
    private final LogReader reader;
    private final BlockingReader blocking;
    private final LogFlush flush;
    private final LogAppender appender;
    private final LogRetention retention;
    private final SegmentReplacements replacements;
    private final LogTruncation truncation;
    private final LogLifecycle lifecycle;
    private final LogEncryption encryption;
    private final LogRepair repair;
    private final NonBlockingReader nonBlocking;
    private final LogTier tier;
    private volatile Runnable readListener = () -> {};

    /** Assembles a log from the parts that {@link LogLoader} has loaded. */
    UnifiedLog(
            LogLock lock,
            LocalLog local,
            LeaderEpochFileCache epochs,
            ProducerState producers,
            long logStartOffset,
            boolean wasTiered) {
        this.lock = lock;
        this.local = local;
        this.epochs = epochs;
        this.producers = producers;
        this.reader = new LogReader(local);
        this.offsets = new LogOffsets(local, epochs, producers.manager(), reader, logStartOffset);
        this.tierEpochs = new TierEpochs(local, offsets, wasTiered);
        this.blocking = new BlockingReader(lock, local, offsets, reader);
        this.nonBlocking = new NonBlockingReader(local, offsets, reader, blocking, this::notifyReaders);
        this.flush = new LogFlush(lock, local, epochs, producers, this::truncations);
        this.appender = new LogAppender(lock, local, offsets, epochs, producers, flush);
        SegmentDeleter deleter = new SegmentDeleter(local, producers);
        this.replacements = new SegmentReplacements(lock, local, offsets, deleter, appender);
        this.encryption = new LogEncryption(lock, local);
        this.truncation = new LogTruncation(lock, local, offsets, epochs, producers, tierEpochs, deleter, replacements);
        this.lifecycle = new LogLifecycle(lock, local, epochs, producers, replacements);
        this.repair = new LogRepair(lock, local, offsets, producers, flush, replacements);
        this.tier = new LogTier(lock, local, offsets, epochs, producers, tierEpochs, truncation, repair);
        this.retention = new LogRetention(lock, local, offsets, producers, deleter, appender, tier);
        local.setMissingFileListener(repair::schedule);
    }

    @Override
    public TopicPartition topicPartition() {
        return local.topicPartition();
    }

    @Override
    public boolean isFull() {
        return local.isFull();
    }

    @Override
    public boolean appendsMayBlock() {
        return logDir().writesMayBlock() || config().flushMessages() != Long.MAX_VALUE;
    }

    @Override
    public Executor diskThreads() {
        return logDir().threads();
    }

    @Override
    public Path directory() {
        return local.directory();
    }

    @Override
    public LogDir logDir() {
        return local.logDir();
    }

    @Override
    public boolean isIn(String logDirPath) {
        return logDir().path().toString().equals(logDirPath);
    }

    @Override
    public LogConfig config() {
        return local.config();
    }

    /** Replaces the configuration, which takes effect with the next append, roll, or retention run. */
    public void updateConfig(LogConfig newConfig) {
        LogConfig old = config();
        tier.beforeConfigChange(newConfig);
        local.updateConfig(newConfig);
        if ((old.compact() && !newConfig.compact()) || (newConfig.encrypted() && !old.encrypted())) {
            replacements.abort();
        }
    }

    @Override
    public Optional<Uuid> topicId() {
        return local.topicId().id();
    }

    /**
     * Writes the topic's id to {@code partition.metadata}, unless it is there already.
     *
     * @throws ApiException INCONSISTENT_TOPIC_ID if the log has another id
     */
    public void assignTopicId(Uuid id) {
        try {
            local.topicId().assign(id);
        } catch (IOException e) {
            throw local.failed("Error while writing partition metadata of " + topicPartition(), e);
        }
    }

    // ---------------------------------------------------------------- offsets

    /** The first offset that can be read. */
    @Override
    public long logStartOffset() {
        return offsets.logStartOffset();
    }

    @Override
    public long localStartOffset() {
        return offsets.localStartOffset();
    }

    @Override
    public long firstReadableOffset() {
        return Math.max(logStartOffset(), repair.lastOffsetOfMissingStart() + 1);
    }

    /** The offset the next record gets. */
    @Override
    public long logEndOffset() {
        return local.logEndOffset();
    }

    /** The offset below which consumers may read. */
    @Override
    public long highWatermark() {
        return offsets.highWatermark();
    }

    /** The offset below which consumers with {@code read_committed} may read. */
    @Override
    public long lastStableOffset() {
        return offsets.lastStableOffset();
    }

    @Override
    public long recoveryPoint() {
        return local.recoveryPoint();
    }

    @Override
    public void updateHighWatermark(long offset) {
        lock.lock();
        try {
            offsets.updateHighWatermark(new LogOffsetMetadata(offset));
        } finally {
            lock.unlock();
        }
    }

    // ---------------------------------------------------------------- append and read

    @Override
    public LogAppendInfo appendAsLeader(MemoryRecords records, int leaderEpoch, AppendContext context) {
        LeaderAppend append = new LeaderAppend(records, context, false);
        appender.appendAsLeader(List.of(append), leaderEpoch);
        return append.infoOrThrow();
    }

    /**
     * Appends batches of one or several producers in their order, as many as possible with one write.
     *
     * @throws ApiException the log is closed
     */
    @Override
    public void appendAsLeader(List<LeaderAppend> appends, int leaderEpoch) {
        appender.appendAsLeader(appends, leaderEpoch);
    }

    @Override
    public ValidatedRecords validate(MemoryRecords records, DecompressionBudget budget) {
        return appender.validate(records, budget);
    }

    @Override
    public LogAppendInfo appendAsFollower(MemoryRecords records, long leaderHighWatermark) {
        return appender.appendAsFollower(records, leaderHighWatermark);
    }

    @Override
    public FetchDataInfo read(long startOffset, int maxBytes, FetchIsolation isolation, boolean minOneMessage) {
        return blocking.read(startOffset, maxBytes, isolation, minOneMessage);
    }

    @Override
    public FetchDataInfo tryRead(
            long startOffset, int maxBytes, FetchIsolation isolation, boolean minOneMessage, int prepareBytes) {
        try {
            if (!offsets.isOnlyRemote(startOffset)) {
                return nonBlocking.read(startOffset, maxBytes, isolation, minOneMessage, prepareBytes);
            }
        } catch (ApiException e) {
            // Local retention may have deleted the segment during the read.
            if (!offsets.isOnlyRemote(startOffset)) {
                throw e;
            }
        }
        return startOffset >= limit(isolation)
                ? LogReader.empty(isolation == FetchIsolation.TXN_COMMITTED)
                : tier.remote().tryRead(this, startOffset, maxBytes, isolation, minOneMessage, prepareBytes);
    }

    /** The header of the last batch; null if the log has no records. */
    public @Nullable RecordBatch lastBatch() {
        RecordBatch last = blocking.readFiles(
                        "reading from",
                        () -> Optional.ofNullable(local.segments().lastBatchBelow(logEndOffset())))
                .orElse(null);
        return last == null || last.lastOffset() < logStartOffset() ? null : last;
    }

    @Override
    public TimestampAndOffset offsetForTimestamp(long timestamp) {
        if (timestamp == OffsetQuery.LATEST_TIERED) {
            return tier.latestOffset();
        }
        boolean isSearch = timestamp >= 0 || timestamp == OffsetQuery.MAX_TIMESTAMP;
        assert !isSearch || ThreadRules.mayBlock();
        if (isSearch && logDir().watch().state() == DiskState.HANGING) {
            // Searches share their threads with other directories. KAFKA_STORAGE_ERROR would mean missing segments.
            throw new ApiException(Errors.NOT_LEADER_OR_FOLLOWER, "Log directory " + logDir() + " does not respond");
        }
        if (timestamp == OffsetQuery.MAX_TIMESTAMP && repair.isCorrupt()) {
            // As with a gap. Another damaged replica would otherwise hand the lead to this one.
            throw new ApiException(Errors.KAFKA_STORAGE_ERROR, "The log of " + topicPartition() + " is corrupt");
        }
        return blocking.readFiles("searching for timestamp " + timestamp + " in", () -> {
            long start = timestamp == OffsetQuery.EARLIEST_LOCAL ? localStartOffset() : logStartOffset();
            return reader.search(timestamp, start, epochs);
        });
    }

    @Override
    public CompletableFuture<TimestampAndOffset> search(long timestamp) {
        return tier.search(this, timestamp, offsetForTimestamp(timestamp));
    }

    @Override
    public List<Long> boundariesBefore(long timestamp) {
        return blocking.readFiles(
                "looking up segments before " + timestamp + " of",
                () -> reader.boundariesBefore(timestamp, logStartOffset()));
    }

    // ---------------------------------------------------------------- leader epochs

    @Override
    public OptionalInt latestEpoch() {
        return epochs.latestEpoch();
    }

    @Override
    public EpochEndOffset endOffsetForEpoch(int leaderEpoch) {
        return epochs.endOffsetFor(leaderEpoch, logEndOffset());
    }

    @Override
    public int epochForOffset(long offset) {
        return epochs.epochForOffset(offset).orElse(-1);
    }

    /** All leader epochs and where they start. */
    public LeaderEpochFileCache leaderEpochCache() {
        return epochs;
    }

    @Override
    public List<EpochEntry> epochs() {
        return tier.epochs();
    }

    @Override
    public void assignEpochStartOffset(int leaderEpoch, long startOffset) {
        lock.lock();
        try {
            epochs.assign(leaderEpoch, startOffset);
        } catch (IOException e) {
            throw local.failed("Error while writing leader epochs of " + topicPartition(), e);
        } finally {
            lock.unlock();
        }
    }

    // ---------------------------------------------------------------- deletion and truncation

    /**
     * Deletes the records below {@code newStartOffset}. Segments that lie below it are deleted by the next retention run.
     *
     * @throws ApiException OFFSET_OUT_OF_RANGE if the offset is above the high watermark
     */
    @Override
    public void maybeIncrementLogStartOffset(long newStartOffset) {
        retention.maybeIncrementLogStartOffset(newStartOffset);
    }

    @Override
    public int deleteOldSegments() {
        long start = logStartOffset();
        try {
            return retention.deleteOldSegments();
        } catch (IOException e) {
            throw local.failed("Error while deleting segments of " + topicPartition(), e);
        } finally {
            if (logStartOffset() != start) {
                notifyReaders();
            }
        }
    }

    @Override
    public void setReadListener(Runnable listener) {
        readListener = listener;
    }

    @Override
    public void notifyReaders() {
        readListener.run();
    }

    @Override
    public void setLoadFailure(@Nullable Exception failure) {
        repair.setLoadFailure(failure);
    }

    @Override
    public void doubtTail() {
        truncation.doubtTail();
    }

    @Override
    public void setAsideFrom(long offset) {
        if (offset < logEndOffset()) {
            repair.check();
        }
        truncation.setAsideFrom(offset, topicId());
    }

    @Override
    public void truncateTo(long targetOffset) {
        if (targetOffset < logEndOffset()) {
            // A truncation that has begun cannot wait for a repair.
            repair.check();
        }
        truncation.truncateTo(targetOffset);
    }

    @Override
    public void truncateFullyAndStartAt(long newOffset) {
        truncation.truncateFullyAndStartAt(newOffset);
    }

    @Override
    public void startFromTier(long logStartOffset, TierStart start) {
        truncation.startFromTier(logStartOffset, start);
    }

    @Override
    public CompletableFuture<TierStart> findTierStart(int leaderId, int leaderEpoch) {
        return tier.remote().findStart(this, leaderId, leaderEpoch);
    }

    // ---------------------------------------------------------------- disk

    /** Bytes of all segments. */
    @Override
    public long size() {
        return local.segments().sizeInBytes();
    }

    @Override
    public List<LogSegment> logSegments() {
        return local.segments().all();
    }

    @Override
    public long segmentEndOffset(LogSegment segment) {
        return local.endOf(segment);
    }

    @Override
    public boolean hasGaps() {
        return repair.hasGaps();
    }

    @Override
    public int numberOfSegments() {
        return local.segments().size();
    }

    // ---------------------------------------------------------------- producers

    @Override
    public int producerCount() {
        return producers.count();
    }

    @Override
    public long producerBytes() {
        return producers.heapBytes();
    }

    @Override
    public int producerBatches(long producerId) {
        lock.lock();
        try {
            return producers.manager().batchCount(producerId);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public boolean isUnstableFor(long ms) {
        return offsets.isUnstableFor(ms);
    }

    @Override
    public List<ProducerStateEntry> activeProducers() {
        lock.lock();
        try {
            return producers.manager().describeProducers();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public @Nullable VerificationGuard startVerification(long producerId, short producerEpoch, int sequence) {
        lock.lock();
        try {
            long nowMs = local.context().time().milliseconds();
            return producers.manager().startVerification(producerId, producerEpoch, sequence, nowMs);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void awaitRetry(long producerId, short producerEpoch, int sequence) {
        lock.lock();
        try {
            producers
                    .manager()
                    .awaitRetry(
                            producerId,
                            producerEpoch,
                            sequence,
                            local.context().time().milliseconds());
        } finally {
            lock.unlock();
        }
    }

    @Override
    public Map<Long, LastRecord> lastRecordsOfActiveProducers() {
        lock.lock();
        try {
            return producers.lastRecords();
        } finally {
            lock.unlock();
        }
    }

    /** Forgets producers that have been silent for {@code producer.id.expiration.ms}. */
    public void removeExpiredProducers() {
        lock.lock();
        try {
            Time time = local.context().time();
            producers.manager().removeExpiredProducers(time.milliseconds(), time.expiryTimeMs());
        } finally {
            lock.unlock();
        }
    }

    @Override
    public List<AbortedTxn> abortedTransactions(long startOffset, long upperBound) throws IOException {
        return reader.abortedTxns(startOffset, upperBound);
    }

    // ---------------------------------------------------------------- parts

    @Override
    public SegmentReplacements replacements() {
        return replacements;
    }

    public LogRepair repair() {
        return repair;
    }

    public LogTruncation truncation() {
        return truncation;
    }

    public LogFlush flusher() {
        return flush;
    }

    /** The interface that renames and deletes the log. */
    public LogLifecycle lifecycle() {
        return lifecycle;
    }

    @Override
    public ApiException failed(String what, IOException cause) {
        return local.failed(what, cause);
    }

    public LogTier tier() {
        return tier;
    }

    @Override
    public LogEncryption encryption() {
        return encryption;
    }

    @Override
    public int truncations() {
        return truncation.truncations();
    }

    @Override
    public void flush() {
        flush.flush(logEndOffset());
    }

    public boolean isClosed() {
        return local.isClosed();
    }

    /** Writes a producer snapshot, cuts the files to size and closes them. */
    public void close() {
        lifecycle.close();
    }

    @Override
    public String toString() {
        return "Log(dir=" + directory() + ", topicId="
                + local.topicId().id().map(Uuid::toString).orElse("none") + ", topic="
                + topicPartition().topic()
                + ", partition=" + topicPartition().partition() + ", highWatermark=" + highWatermark()
                + ", lastStableOffset=" + lastStableOffset() + ", logStartOffset=" + logStartOffset()
                + ", logEndOffset=" + logEndOffset() + ")";
    }
}
