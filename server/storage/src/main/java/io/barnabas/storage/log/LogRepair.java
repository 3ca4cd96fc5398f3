package io.barnabas.storage.log;

import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.encryption.TopicKey;
import io.barnabas.storage.encryption.TopicKeyFile;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.index.CorruptIndexException;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.log.segment.LogSegment;
import io.barnabas.storage.log.segment.SegmentScan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs an open log whose files another program has removed. Its directory, key, topic id, erasure mark, indexes and open segments
 * are written again. Other segments, and those that were emptied, become {@link LogGaps gaps}. The log is damaged until its start has
 * passed them. Thread-safe.
 */
public final class LogRepair {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.UnifiedLog");

    /** The delay before a scheduled check. A program that removes several files has normally finished by then. */
    private static final long DELAY_MS = 100;

    private final LogLock lock;
    private final LocalLog local;
    private final LogOffsets offsets;
    private final ProducerState producers;
    private final LogFlush flush;
    private final SegmentReplacements replacements;
    private final AtomicBoolean scheduled = new AtomicBoolean();

    /** Segments whose indexes cannot be built again. Reads that need them fail. */
    private final Set<LogSegment> unindexable = Collections.newSetFromMap(new WeakHashMap<>(1));

    /** The offset of the mark {@link LogFileNames#INCOMPLETE}; -1 without one. */
    private volatile long incompleteBelow = -1;

    /** The end of the log at the broker's start; -1 if it has lost records then, or was created later. */
    private volatile long intactEnd = -1;

    private final AtomicBoolean flushing = new AtomicBoolean();
    private volatile ErasureMark erasureMark = ErasureMark.NONE;
    private volatile boolean outdated;
    private volatile boolean erasing;
    private volatile boolean markFailed;
    private volatile boolean damageReported;
    private volatile @Nullable Exception loadFailure;

    LogRepair(
            LogLock lock,
            LocalLog local,
            LogOffsets offsets,
            ProducerState producers,
            LogFlush flush,
            SegmentReplacements replacements) {
        this.lock = lock;
        this.local = local;
        this.offsets = offsets;
        this.producers = producers;
        this.flush = flush;
        this.replacements = replacements;
    }

    /** Reads the marks among the names of the log's files, and finds the segments that were emptied. */
    void onLoaded(List<String> names) throws IOException {
        for (LogSegment segment : local.segments().all()) {
            // The size is fresh from the disk, so the others need no second look.
            if (segment.size() < RecordBatch.LOG_OVERHEAD && local.gaps().isEmptied(segment)) {
                drop(segment, true);
            }
        }
        if (names.contains(ErasureMark.NAME)) {
            loadErasureMark();
        }
        incompleteBelow = names.stream()
                .filter(name -> name.endsWith(LogFileNames.INCOMPLETE))
                .mapToLong(LogFileNames::offset)
                .max()
                .orElse(-1);
        if (hasGaps()) {
            LOG.error("{} Segments are missing. Files named *.missing mark their places", local.logIdent());
        }
        if (hasGaps() || isIncomplete()) {
            local.logDir().onGap();
        }
    }

    private void loadErasureMark() throws IOException {
        if (local.topicId().confirmErasureMark()) {
            erasureMark = ErasureMark.read(local.directory());
            return;
        }
        Path mark = local.directory().resolve(ErasureMark.NAME);
        LOG.warn("{} Deleting {}, because an older backup was copied over its log", local.logIdent(), mark);
        // Otherwise it would count again after a crash in the middle of the next update.
        PlatformFiles.deleteIfExists(mark);
        PlatformFiles.flushDirectory(local.directory());
    }

    /** Whether records above the log start offset are missing. */
    public boolean hasGaps() {
        return !local.gaps().isEmpty();
    }

    /** The reason why a coordinator's last load of this log has failed, or null. A restart forgets it. */
    public @Nullable Exception loadFailure() {
        return loadFailure;
    }

    void setLoadFailure(@Nullable Exception failure) {
        loadFailure = failure;
        if (isCorrupt()) {
            requestRole();
        }
    }

    /** Whether a coordinator's last load has found wrong bytes. Another replica may have the right ones, so that one should lead. */
    public boolean isCorrupt() {
        Exception failure = loadFailure;
        return failure instanceof CorruptRecordException || failure instanceof CorruptIndexException;
    }

    /**
     * Returns whether the controller should elect this replica last, because it would hand the leadership on. Roles are requested until the
     * controller has heard that this has ended.
     */
    public boolean reportDamage() {
        boolean damaged = isUnfitToLead();
        damageReported = damaged;
        return damaged;
    }

    private boolean isUnfitToLead() {
        return hasGaps() || isCorrupt() || isWithheld() || local.isFull();
    }

    /** The offset before the first segment with records, if {@link #skipGaps} would pass it; otherwise -1. */
    public long lastOffsetOfMissingStart() {
        if (!hasGaps()) {
            return -1;
        }
        long first = local.segments().all().stream()
                .filter(segment -> segment.size() > 0)
                .findFirst()
                .orElseGet(local.segments()::last)
                .baseOffset();
        boolean maySkip = !local.context().isInternal() || local.gaps().areAllSkippableBelow(first);
        return maySkip && local.gaps().isAnyBetween(offsets.localStartOffset(), first) ? first - 1 : -1;
    }

    /** The last offset of the first gap that {@link #skipGaps} would end; -1 if there is none. */
    public long lastOffsetOfSkippableGap() {
        long last = lastOffsetOfMissingStart();
        List<Long> skippable = local.gaps().skippable();
        return last >= 0 || skippable.isEmpty() ? last : local.gaps().endOf(skippable.get(0)) - 1;
    }

    /**
     * Whether only the oldest segments are missing, and retention will end that. Not in a compacted log: its oldest records stay valid, and
     * a gap pauses its compaction.
     */
    public boolean lacksOnlyStart() {
        long last = lastOffsetOfMissingStart();
        return last >= 0
                && !local.config().compact()
                && !local.context().isInternal()
                && !local.gaps().isAnyBetween(last + 1, Long.MAX_VALUE);
    }

    /** Requests the role from the controller again within a second, and then with a growing backoff. */
    public void requestRole() {
        local.logDir().onGap();
    }

    /**
     * Moves the log start past the oldest segments if they are missing, and ends the other {@link LogGaps skippable} gaps. A coordinator
     * needs all its records, so its log passes only skippable gaps.
     *
     * @throws ApiException KAFKA_STORAGE_ERROR if the disk fails or is full
     */
    public void skipGaps() {
        lock.lock();
        try {
            long first = lastOffsetOfMissingStart() + 1;
            if (first > 0 && (local.isTierEnabled() || offsets.hasRemoteRecords())) {
                // A higher log start offset would delete all remote segments, which may even have these offsets.
                LOG.warn(
                        "{} No in-sync replica has a whole log. The offsets {} to {} are read from tiered storage from now on",
                        local.logIdent(),
                        offsets.localStartOffset(),
                        first - 1);
                offsets.raiseLocalStartOffset(first);
            } else if (first > 0) {
                LOG.warn(
                        "{} No in-sync replica has a whole log. Giving up the offsets {} to {}: the log starts at {} from now on",
                        local.logIdent(),
                        offsets.logStartOffset(),
                        first - 1,
                        first);
                offsets.raiseLogStartOffset(first);
            }
            for (long start : local.gaps().skippable()) {
                LOG.warn(
                        "{} No in-sync replica has a whole log. Readers skip the offsets {} to {} from now on",
                        local.logIdent(),
                        start,
                        local.gaps().endOf(start) - 1);
                local.gaps().remove(local.directory(), start);
            }
        } catch (IOException e) {
            throw local.failed("Error while skipping the gaps of " + local.topicPartition(), e);
        } finally {
            lock.unlock();
        }
    }

    /** Whether this log replaces a damaged one, and has not reached its end yet. */
    public boolean isIncomplete() {
        return local.logEndOffset() < incompleteBelow;
    }

    /** Records that the broker's start has found no records missing or damaged. */
    public void onLoadedWithoutLoss() {
        intactEnd = local.logEndOffset();
    }

    /**
     * Whether the broker's start has found no records missing or damaged, and they are on the device. If only the flush is lacking, it
     * starts in the background, so ask again. Flushing all logs during the recovery would delay the many that no election needs.
     */
    public boolean confirmIntact() {
        if (intactEnd < 0 || hasGaps() || isIncomplete()) {
            return false;
        }
        boolean flushed = local.recoveryPoint() >= Math.min(intactEnd, local.logEndOffset());
        if (!flushed && flushing.compareAndSet(false, true)) {
            Loop.tryExecute(local.context().scheduler(), () -> {
                try {
                    flush.flushWithProducers();
                } finally {
                    flushing.set(false);
                }
            });
        }
        return flushed;
    }

    public long incompleteBelow() {
        return incompleteBelow;
    }

    public void markComplete() throws IOException {
        PlatformFiles.deleteIfExists(file(incompleteBelow, LogFileNames.INCOMPLETE));
        incompleteBelow = -1;
    }

    /**
     * Marks this empty log as the replacement of a damaged one that ended at the offset.
     *
     * @throws ApiException KAFKA_STORAGE_ERROR if the mark cannot be written
     */
    public void markIncomplete(long endOffset) {
        incompleteBelow = endOffset;
        try {
            Files.write(file(endOffset, LogFileNames.INCOMPLETE), new byte[0]);
            PlatformFiles.flushDirectory(local.directory());
        } catch (IOException e) {
            throw local.failed("Error while marking the log of " + local.topicPartition() + " as incomplete", e);
        }
    }

    public ErasureMark erasureMark() {
        return erasureMark;
    }

    /** Changes the erasure mark, and forces it to the device. Changes run one at a time. */
    public void updateErasureMark(UnaryOperator<ErasureMark> change) throws IOException {
        synchronized (local.directoryLock()) {
            ErasureMark next = change.apply(erasureMark);
            if (!next.equals(erasureMark) && !local.isClosed()) {
                local.topicId().expectErasureMark(local.directory());
                next.write(local.directory());
                erasureMark = next;
            }
        }
    }

    /** Whether the log is not served, because it is {@link #isOutdated outdated}, or had yet to be rewritten for an erasure at its last role. */
    public boolean isWithheld() {
        return outdated || erasing;
    }

    /** Whether the log was older than a finished erasure at its last role. The keys are not known any more, so only a new copy helps. */
    public boolean isOutdated() {
        return outdated;
    }

    /** Sets the reasons for which the log is withheld. While it is, its role is requested from the controller again and again. */
    public void setWithheld(boolean isOutdated, boolean mustErase) {
        boolean begins = (isOutdated || mustErase) && !isWithheld();
        outdated = isOutdated;
        erasing = mustErase;
        markFailed = false;
        if (begins) {
            requestRole();
        }
    }

    /**
     * Records that the role was refused because the erasure mark could not be written. The role is requested again, and a full disk may
     * have space by then.
     */
    public void onMarkFailed() {
        if (!markFailed) {
            markFailed = true;
            requestRole();
        }
    }

    /** Whether a later role may end a problem of this log. */
    public boolean awaitsRole() {
        return isUnfitToLead() || isIncomplete() || markFailed || damageReported;
    }

    /** Marks the copy in another log directory as incomplete or withheld if this log is. The copy also takes over a due report. */
    public void passMarkTo(LogRepair copy) {
        copy.setWithheld(outdated, erasing);
        if (damageReported) {
            copy.damageReported = true;
            copy.requestRole();
        }
        if (isIncomplete()) {
            copy.markIncomplete(incompleteBelow);
        }
    }

    /** Runs {@link #check} in the background. */
    void schedule() {
        if (scheduled.compareAndSet(false, true)) {
            Runnable task = () -> {
                scheduled.set(false);
                check();
            };
            local.context().scheduler().schedule(task, DELAY_MS, TimeUnit.MILLISECONDS);
        }
    }

    /** Looks for missing files. It takes the log's lock only if there are some. */
    public synchronized void check() {
        try {
            if (incompleteBelow >= 0 && offsets.highWatermark() >= incompleteBelow) {
                markComplete();
            }
            if (isWhole(names())) {
                return;
            }
            restoreRolledSegments();
            if (repair()) {
                // Otherwise the recovery after a crash could end the log at the gap.
                flush.flush(local.logEndOffset());
            }
        } catch (IOException | ApiException e) {
            LOG.error("{} Could not repair the log. The next check tries again", local.logIdent(), e);
            if (e instanceof IOException failure && !local.logDir().isOnlyFileMissing(local.directory(), failure)) {
                local.failed("Error while repairing the log of " + local.topicPartition(), failure);
            }
        }
    }

    private Set<String> names() throws IOException {
        try {
            return Set.copyOf(LogFileNames.list(local.directory()));
        } catch (NoSuchFileException e) {
            if (!local.logDir().isOnlyFileMissing(local.directory(), e)) {
                throw e;
            }
            return Set.of();
        }
    }

    private boolean isWhole(Set<String> names) throws IOException {
        for (LogSegment segment : local.segments().all()) {
            if (lacks(names, segment.logFile()) || local.gaps().isEmptied(segment) || lacksIndex(names, segment)) {
                return false;
            }
        }
        return !local.topicId().isMissing(names)
                && !lacksErasureMark(names)
                && (local.key() == null || names.contains(TopicKeyFile.NAME));
    }

    private boolean lacksErasureMark(Set<String> names) {
        return !erasureMark.equals(ErasureMark.NONE) && !names.contains(ErasureMark.NAME);
    }

    private static boolean lacks(Set<String> names, Path file) {
        return !names.contains(file.getFileName().toString());
    }

    private boolean lacksIndex(Set<String> names, LogSegment segment) throws IOException {
        return segment.size() > 0
                && !unindexable.contains(segment)
                && (lacks(names, segment.offsetIndex().file())
                        || lacks(names, segment.timeIndex().file())
                        || lacksTxnIndex(names, segment));
    }

    private static boolean lacksTxnIndex(Set<String> names, LogSegment segment) throws IOException {
        return lacks(names, segment.txnIndex().file()) && segment.txnIndex().entries() > 0;
    }

    /**
     * Writes rolled segments again whose files are removed but still open. It copies without the lock, because appends need it. A segment
     * for which there is no space becomes a gap.
     */
    private void restoreRolledSegments() throws IOException {
        lock.lock();
        try {
            if (local.isClosed() || local.logDir().isOffline()) {
                return;
            }
            restoreDirectory(names());
        } finally {
            lock.unlock();
        }
        for (LogSegment segment : local.segments().all()) {
            if (segment != local.segments().last()
                    && segment.isOpen()
                    && Files.notExists(segment.logFile())
                    && !local.logDir().space().isFull()) {
                onRestore(segment.logFile());
                try {
                    segment.restore(lock, replacements::abort);
                    PlatformFiles.flushDirectory(local.directory());
                } catch (IOException e) {
                    LOG.warn("{} Could not write {} again: {}", local.logIdent(), segment.logFile(), e.toString());
                }
            }
        }
    }

    /** Repairs the log under its lock. Returns false if the files were only being renamed, or the log is out of use. */
    private boolean repair() throws IOException {
        lock.lock();
        try {
            Set<String> names = names();
            if (local.isClosed() || local.logDir().isOffline() || isWhole(names)) {
                return false;
            }
            replacements.abort();
            restoreDirectory(names);
            offsets.changeLayout(() -> repairSegments(names));
            PlatformFiles.flushDirectory(local.directory());
            return true;
        } finally {
            lock.unlock();
        }
    }

    private void restoreDirectory(Set<String> names) throws IOException {
        if (!Files.isDirectory(local.directory())) {
            onRestore(local.directory());
            Files.createDirectory(local.directory());
        }
        synchronized (local.directoryLock()) {
            TopicKey key = local.key();
            if (key != null && !names.contains(TopicKeyFile.NAME)) {
                onRestore(local.directory().resolve(TopicKeyFile.NAME));
                local.logDir().keys().store(local.logDir(), local.directory(), key);
            }
            if (lacksErasureMark(names)) {
                onRestore(local.directory().resolve(ErasureMark.NAME));
                erasureMark.write(local.directory());
            }
        }
        if (local.topicId().isMissing(names)) {
            local.topicId().restore();
        }
    }

    private void repairSegments(Set<String> names) throws IOException {
        for (LogSegment segment : local.segments().all()) {
            boolean isEmptied = local.gaps().isEmptied(segment);
            if (isEmptied
                    || (lacks(names, segment.logFile())
                            && segment != local.segments().last())) {
                drop(segment, isEmptied || segment.size() > 0);
                continue;
            }
            if (lacks(names, segment.logFile())) {
                onRestore(segment.logFile());
                segment.restore(lock, () -> {});
            }
            if (lacksIndex(names, segment)) {
                LOG.warn("{} An index of {} is missing. It is built again", local.logIdent(), segment.logFile());
                rebuildIndexes(segment, lacksTxnIndex(names, segment));
            }
        }
    }

    private void drop(LogSegment segment, boolean hadRecords) throws IOException {
        long end = local.endOf(segment);
        if (end > offsets.logStartOffset() && hadRecords) {
            local.gaps().add(local.directory(), segment.baseOffset());
            LOG.error(
                    "{} Segment {} with the offsets {} to {} is missing or empty. Another in-sync replica takes over"
                            + " if there is one. Check whether another program removes files, and see \"Missing"
                            + " files\" in docs/repair/disks.md",
                    local.logIdent(),
                    segment.logFile(),
                    segment.baseOffset(),
                    end - 1);
            local.logDir().onGap();
        }
        local.removeSegments(List.of(segment));
        local.writeSegmentList();
        segment.deleteIfExists();
        producers.snapshots().delete(segment.baseOffset());
    }

    private void rebuildIndexes(LogSegment segment, boolean withTransactions) throws IOException {
        try {
            new SegmentScan(segment).throwIfDamaged();
        } catch (CorruptRecordException e) {
            LOG.error("{} Could not build the index. Reads that need it fail. {}", local.logIdent(), e.getMessage());
            unindexable.add(segment);
            return;
        }
        segment.offsetIndex().create();
        segment.timeIndex().create();
        if (withTransactions) {
            ProducerState before = ProducerState.before(segment, local.segments(), local.context());
            segment.txnIndex().clear();
            before.recover(segment, null, 0, batch -> {}, () -> {});
        } else {
            new SegmentScan(segment).recover(null, batch -> {});
        }
        segment.flush();
    }

    private void onRestore(Path file) {
        LOG.warn("{} {} is missing. It is written again", local.logIdent(), file);
    }

    private Path file(long offset, String suffix) {
        return LogFileNames.file(local.directory(), offset, suffix);
    }
}
