package io.barnabas.storage.log;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.checkpoint.AtomicFile;
import io.barnabas.storage.log.checkpoint.LeaderEpochCheckpoint.Line;
import io.barnabas.storage.log.checkpoint.LeaderEpochCheckpointFile;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.log.epoch.LeaderEpochFileCache;
import io.barnabas.storage.log.segment.LogSegment;
import io.barnabas.storage.log.segment.SegmentScan;
import io.barnabas.storage.log.segment.TimestampAndOffset;
import io.barnabas.storage.producer.CorruptSnapshotException;
import io.barnabas.storage.producer.ProducerSnapshotFile;
import io.barnabas.storage.producer.ProducerSnapshots;
import io.barnabas.storage.producer.ProducerStateEntry;
import io.barnabas.storage.tier.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A log's side of tiered storage (KIP-405): it hands out segments to copy, and learns how far they are copied. Thread-safe.
 *
 * <pre>log start &lt;= local start &lt;= copied end &lt;= last stable</pre>
 */
public final class LogTier {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.UnifiedLog");

    private final LogLock lock;
    private final LocalLog local;
    private final LogOffsets offsets;
    private final LeaderEpochFileCache epochs;
    private final ProducerState producers;
    private final TierEpochs tierEpochs;
    private final LogTruncation truncation;
    private final LogRepair repair;
    private final CopyCheck copyCheck;

    private final AtomicInteger enablings = new AtomicInteger();
    private volatile Copied copied = new Copied(0, 0, 0);
    private volatile @Nullable Long pausedUntilNs;

    /**
     * An end of the copied records. It counts until the next truncation, after which the log may have other records there, and until the
     * tier is next {@link #enablings switched on}.
     */
    private record Copied(long end, int truncations, int enablings) {}

    /**
     * A rolled segment that is ready to be copied.
     *
     * @param endOffset inclusive: the base offset of the next segment, minus 1
     * @param epochs the leader epochs of its offsets from the log start on
     * @param truncations {@link UnifiedLog#truncations} before its files were checked
     */
    public record SegmentCopy(
            long startOffset,
            long endOffset,
            long maxTimestampMs,
            int sizeBytes,
            List<EpochEntry> epochs,
            SegmentFiles files,
            int truncations) {}

    LogTier(
            LogLock lock,
            LocalLog local,
            LogOffsets offsets,
            LeaderEpochFileCache epochs,
            ProducerState producers,
            TierEpochs tierEpochs,
            LogTruncation truncation,
            LogRepair repair) {
        this.lock = lock;
        this.local = local;
        this.offsets = offsets;
        this.epochs = epochs;
        this.producers = producers;
        this.tierEpochs = tierEpochs;
        this.truncation = truncation;
        this.repair = repair;
        this.copyCheck = new CopyCheck(local, offsets);
    }

    /** Whether the topic's settings ask for tiered storage. Internal topics never have it. */
    public boolean isEnabled() {
        return local.isTierEnabled();
    }

    /** How often the tier was switched on for this log. While it was off, the copies of local records may have been deleted. */
    public int enablings() {
        return enablings.get();
    }

    /** Must precede a change of the settings, so that local retention never sees the new ones with the old copied end. */
    void beforeConfigChange(LogConfig next) {
        if (!isEnabled() && local.context().isTierEnabled(next)) {
            enablings.incrementAndGet();
        }
    }

    /** Whether segments should move to the tier now. Otherwise none is copied, and local retention deletes none. */
    public boolean isCopying() {
        Long untilNs = pausedUntilNs;
        return isEnabled()
                && !local.config().remoteCopyDisabled()
                && (untilNs == null || local.context().time().nanoseconds() - untilNs >= 0);
    }

    /** Stops {@link #isCopying copying} for a time. It waits for a local deletion that has begun. */
    public void pause(long durationMs) {
        lock.lock();
        try {
            pausedUntilNs = local.context().time().nanoseconds() + TimeUnit.MILLISECONDS.toNanos(durationMs);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Makes the files of a log without remote records those of a local log. Otherwise its next load could find the epochs of the tier, and
     * take the log start back. It waits for the disk.
     */
    public void forgetRemotePast() {
        lock.lock();
        try {
            local.throwIfClosed();
            if (!offsets.hasRemoteRecords()) {
                epochs.flush();
                tierEpochs.delete();
                PlatformFiles.flushDirectory(local.directory());
            }
        } catch (IOException e) {
            throw local.failed("Error while writing leader epochs of " + local.topicPartition(), e);
        } finally {
            lock.unlock();
        }
    }

    /** Whether it is enabled, or has records that are only in the tier although its setting is off. */
    public boolean isTiered() {
        return isEnabled() || offsets.hasRemoteRecords();
    }

    /**
     * Whether the tier may have records of this log, now or soon. That includes a topic whose setting is off, and every log while the
     * metadata of the tier is not loaded. A broker without tiered storage knows only the setting.
     */
    public boolean mayHaveCopies() {
        String setting = local.config().overrides().getOrDefault(LogConfigKeys.REMOTE_STORAGE_ENABLE, "");
        if (isTiered() || Boolean.parseBoolean(setting.trim())) {
            return true;
        }
        RemoteTier remote = local.context().tier().get();
        return local.config().brokerHasTier()
                && local.topicId()
                        .id()
                        .filter(id -> remote == null
                                || remote.mayHaveSegments(
                                        id, local.topicPartition().partition()))
                        .isPresent();
    }

    /** Whether the log itself knows that it has left records to the tier, whatever the settings and the metadata say. */
    public boolean wasTiered() {
        return tierEpochs.wasTiered();
    }

    /** The offset after the last one that is known to be copied; 0 if unknown. Local retention deletes only below it. */
    public long copiedEnd() {
        Copied known = copied;
        return known.truncations() == truncation.truncations() && known.enablings() == enablings() ? known.end() : 0;
    }

    /**
     * Sets the end of the unbroken run of remote segments that have this log's records from the local start offset on.
     *
     * @param truncations {@link UnifiedLog#truncations} before the caller has read the {@link #epochs}
     * @param enablings {@link #enablings} before the caller has caught up with the metadata of the tier
     */
    public void setCopiedEnd(long offset, int truncations, int enablings) {
        copied = new Copied(offset, truncations, enablings);
    }

    /** Sets a copied end that is known to hold under the present settings. */
    public void setCopiedEnd(long offset, int truncations) {
        setCopiedEnd(offset, truncations, enablings());
    }

    public CopyCheck copyCheck() {
        return copyCheck;
    }

    /** The result of ListOffsets for {@link OffsetQuery#LATEST_TIERED}. */
    TimestampAndOffset latestOffset() {
        long last = Math.max(copiedEnd(), offsets.localStartOffset()) - 1;
        return last < offsets.logStartOffset()
                ? TimestampAndOffset.NOT_FOUND
                : new TimestampAndOffset(-1, last, epochs.epochForOffset(last).orElse(-1));
    }

    /** The leader epochs, oldest first. They begin at the log start offset, or at the latest at the local start offset if some are lost. */
    public List<EpochEntry> epochs() {
        return offsets.epochsFromLocalStart();
    }

    /**
     * Puts lost leader epochs before the known ones. It waits for the disk.
     *
     * @param older ascending. Those that do not precede the known ones are left out
     * @param truncations {@link UnifiedLog#truncations} before the caller has read the {@link #epochs}. Nothing happens if it has changed
     */
    public void restoreEpochs(List<EpochEntry> older, int truncations) {
        lock.lock();
        try {
            if (truncations != truncation.truncations() || local.isClosed()) {
                return;
            }
            epochs.restore(TierEpochs.join(older, epochs(), offsets.logStartOffset(), local.logEndOffset()));
            epochs.flush();
        } catch (IOException e) {
            throw local.failed("Error while writing leader epochs of " + local.topicPartition(), e);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Prepares the copy of the segment that contains an offset. It reads the whole segment: after the copy, all replicas delete theirs, so
     * it must not be a damaged one.
     *
     * @return null if that segment is not rolled, ends above the last stable offset, or has just changed
     * @throws ApiException if the segment is encrypted, damaged, withheld or without a leader epoch, or if the disk fails
     */
    public @Nullable SegmentCopy prepareCopy(long fromOffset) {
        int truncations = truncation.truncations();
        LogSegment segment = local.segments().floor(fromOffset);
        LogSegment next = segment == null ? null : local.segments().higher(segment.baseOffset());
        if (segment == null || next == null || next.baseOffset() > offsets.lastStableOffset() || local.isClosed()) {
            return null;
        }
        if (segment.isEncrypted() || local.config().encrypted()) {
            throw new ApiException(
                    Errors.INVALID_CONFIG, "The log is encrypted, and tiered storage does not take encrypted logs");
        }
        if (repair.isWithheld()) {
            throw new ApiException(
                    Errors.REPLICA_NOT_AVAILABLE, "The log is older than an erasure, and may have erased records");
        }
        local.gaps().throwIfAnyBetween(fromOffset, next.baseOffset());
        try {
            segment.trimIndexes();
            OffsetIndexCheck index = new OffsetIndexCheck(segment);
            // The tier's retention trusts this time, and the time index has no checksum.
            long newestMs = new SegmentScan(segment).throwIfDamaged(false, index::onBatch);
            if (!index.isIntact() || !segment.txnIndex().isIntact()) {
                rebuildIndex(
                        segment,
                        index.isIntact()
                                ? segment.txnIndex().file()
                                : segment.offsetIndex().file(),
                        truncations);
                return null;
            }
            segment.flush();
            return describe(segment, next.baseOffset(), newestMs, snapshotAt(next, truncations), truncations);
        } catch (IOException | CorruptRecordException e) {
            // Without the lock, a deletion or a move looks like a failure of the disk. A real one is found by the next
            // append or read.
            if (hasChanged(segment, truncations)) {
                return null;
            }
            throw new ApiException(
                    Errors.KAFKA_STORAGE_ERROR, "Could not read " + segment.logFile() + ": " + e.getMessage(), e);
        }
    }

    private boolean hasChanged(LogSegment segment, int truncations) {
        return truncations != truncation.truncations()
                || local.isClosed()
                || !local.segments().all().contains(segment);
    }

    /** In the tier, a damaged index would make the segment unreadable, or expose its aborted records, for good. */
    private void rebuildIndex(LogSegment segment, Path index, int truncations) throws IOException {
        lock.lock();
        try {
            if (hasChanged(segment, truncations)) {
                return;
            }
            LOG.warn("{} {} is damaged", local.logIdent(), index);
            PlatformFiles.deleteIfExists(index);
        } finally {
            lock.unlock();
        }
        repair.check();
    }

    private SegmentCopy describe(LogSegment segment, long end, long newestMs, Path snapshot, int truncations)
            throws IOException {
        List<EpochEntry> covered = new ArrayList<>(epochs());
        covered.removeIf(entry -> entry.startOffset() >= end);
        if (covered.isEmpty()) {
            throw new ApiException(
                    Errors.INVALID_RECORD, segment.logFile() + " has no leader epoch, which tiered storage needs");
        }
        String checkpoint = LeaderEpochCheckpointFile.format(covered.stream()
                .map(entry -> new Line(entry.epoch(), entry.startOffset()))
                .toList());
        LeaderEpochFileCache.raiseStart(covered, segment.baseOffset());
        SegmentFiles files = new SegmentFiles(
                segment.logFile(),
                segment.offsetIndex().file(),
                segment.timeIndex().file(),
                segment.txnIndex().entries() > 0 ? segment.txnIndex().file() : null,
                snapshot,
                ByteBuffer.wrap(checkpoint.getBytes(StandardCharsets.UTF_8)));
        return new SegmentCopy(
                segment.baseOffset(),
                end - 1,
                newestMs >= 0 ? newestMs : segment.lastModified(),
                segment.size(),
                List.copyOf(covered),
                files,
                truncations);
    }

    /**
     * Forces the producer snapshot at a segment's base to the device, before the earlier segments are deleted. A failure does not keep them:
     * the disk may be full, and the snapshot matters only after a crash.
     */
    void keepProducersAt(long baseOffset) {
        int truncations = truncation.truncations();
        LogSegment segment = local.segments().floor(baseOffset);
        try {
            if (segment != null) {
                AtomicFile.flush(snapshotAt(segment, truncations));
            }
        } catch (IOException | CorruptRecordException e) {
            LOG.warn(
                    "{} Could not keep the producer snapshot for offset {}: {}",
                    local.logIdent(),
                    baseOffset,
                    e.toString());
        }
    }

    /** Keeps the leader epochs below an offset in {@link TierEpochs}. It waits for the disk, so the caller should not hold the lock. */
    void keepEpochsBelow(long offset) throws IOException {
        int truncations = truncation.truncations();
        tierEpochs.keep(offset);
        lock.lock();
        try {
            if (truncations != truncation.truncations() && !local.isClosed()) {
                tierEpochs.delete();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Returns the producer snapshot at a segment's base. A full disk or a crash may have left none, or a torn one (KAFKA-16209). */
    private Path snapshotAt(LogSegment segment, int truncations) throws IOException {
        Path file = local.directory().resolve(ProducerSnapshots.fileName(segment.baseOffset()));
        if (isValidSnapshot(file)) {
            return file;
        }
        List<ProducerStateEntry> entries = ProducerState.before(segment, local.segments(), local.context())
                .manager()
                .snapshotEntries();
        lock.lock();
        try {
            if (truncations != truncation.truncations() || local.isClosed()) {
                throw new IOException("The log has changed");
            }
            return producers.snapshots().put(segment.baseOffset(), entries);
        } finally {
            lock.unlock();
        }
    }

    private static boolean isValidSnapshot(Path file) throws IOException {
        try {
            ProducerSnapshotFile.read(file);
            return true;
        } catch (NoSuchFileException | CorruptSnapshotException e) {
            return false;
        }
    }

    /** Whether the files of a copy have stayed as they were checked. */
    public boolean isIntact(SegmentCopy copy) {
        LogSegment segment = local.segments().floor(copy.startOffset());
        return copy.truncations() == truncation.truncations()
                && !local.isClosed()
                && segment != null
                && segment.logFile().equals(copy.files().log())
                && segment.size() == copy.sizeBytes()
                && !segment.isEncrypted()
                && !local.config().encrypted();
    }

    /** The state at the local start offset, from which a copy of this log in another directory can start. It waits for the disk. */
    public TierStart start() throws IOException {
        long offset = offsets.localStartOffset();
        Path file = local.directory().resolve(ProducerSnapshots.fileName(offset));
        return new TierStart(
                offset, epochs(), ByteBuffer.wrap(isValidSnapshot(file) ? Files.readAllBytes(file) : new byte[0]));
    }

    /** The bytes of the rolled segments that end above an offset, and wait for their copy. */
    public long bytesFrom(long offset) {
        return rolledFrom(offset).mapToLong(LogSegment::size).sum();
    }

    /** The number of rolled segments that end above an offset, and wait for their copy. */
    public int segmentsFrom(long offset) {
        return (int) rolledFrom(offset).count();
    }

    private Stream<LogSegment> rolledFrom(long offset) {
        List<LogSegment> all = isCopying() ? local.segments().between(offset, Long.MAX_VALUE) : List.of();
        return all.stream().limit(Math.max(0, all.size() - 1));
    }

    /** Continues a search by time. The disk comes first, so that this covers what local retention has deleted meanwhile. */
    CompletableFuture<TimestampAndOffset> search(TieredLog of, long timestamp, TimestampAndOffset onDisk) {
        if (!offsets.hasRemoteRecords()) {
            return CompletableFuture.completedFuture(onDisk);
        }
        CompletableFuture<TimestampAndOffset> inTier = timestamp == OffsetQuery.MAX_TIMESTAMP
                ? remote().searchMax(of, Math.max(0, onDisk.timestamp()), offsets.localStartOffset())
                : remote().search(of, timestamp, offsets.localStartOffset());
        return inTier.thenApply(found -> found.offset() < 0 ? onDisk : found);
    }

    RemoteTier remote() {
        RemoteTier remote = local.context().tier().get();
        if (remote == null) {
            throw new ApiException(
                    Errors.REPLICA_NOT_AVAILABLE,
                    "The records of " + local.topicPartition() + " are in tiered storage, which is off on this broker");
        }
        return remote;
    }
}
