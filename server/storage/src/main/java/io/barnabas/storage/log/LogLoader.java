package io.barnabas.storage.log;

import io.barnabas.common.NewerFormatException;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.FileBatchCursor;
import io.barnabas.common.record.FileRecords;
import io.barnabas.storage.encryption.KeyUnavailableException;
import io.barnabas.storage.encryption.SegmentKey;
import io.barnabas.storage.encryption.TopicKey;
import io.barnabas.storage.encryption.TopicKeyFile;
import io.barnabas.storage.log.checkpoint.AtomicFile;
import io.barnabas.storage.log.checkpoint.LeaderEpochCheckpointFile;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.log.epoch.LeaderEpochFileCache;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.log.segment.LogSegment;
import io.barnabas.storage.log.segment.LogSegments;
import io.barnabas.storage.log.segment.SegmentScan;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads a log from its directory.
 *
 * <ol>
 *   <li>Complete or undo interrupted operations: {@code .deleted}, {@code .cleaned} and {@code .swap} files.
 *   <li>Find the segments. Rebuild missing indexes.
 *   <li>After an unclean shutdown, check every batch from the recovery point on ({@link LogRecovery}).
 *   <li>Adjust leader epochs and producers to the remaining offsets.
 * </ol>
 *
 * <p>After a clean shutdown only the end of the last segment is read. {@link #load} calls {@link #begin}, which is
 * quick, and {@link #finish}, which reads.
 */
public final class LogLoader {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogLoader");

    private final LogContext context;
    private final Path directory;
    private final LogConfig config;
    private final String ident;
    private final LogLock lock;
    private final LogSegments segments = new LogSegments();
    private final TxnIndexChecksums checksums = new TxnIndexChecksums(segments);
    private final SegmentList segmentList = new SegmentList();
    private final BooleanSupplier cancelled;
    private Checkpoint checkpoint;
    private List<String> names;
    private Set<Long> unindexed;

    /** Those of them whose indexes this load has deleted, and has said so. */
    private final Set<Long> discarded = new HashSet<>();

    private LeaderEpochFileCache epochs;
    private ProducerState producers;
    private LogTopicId topicId;
    private @Nullable TopicKey key;
    private RollMarkFiles markFiles;
    private LogRecovery recovery;
    private boolean hasLostEnd;
    private IntConsumer progress = remainingSegments -> {};

    /**
     * The offsets of a log in the checkpoint files of its log directory.
     *
     * @param recoveryPoint everything below is on the device
     * @param logStartOffset the first offset that can be read
     * @param highWatermark where consumers' reads stopped
     * @param hadCleanShutdown true if there is nothing to recover
     */
    public record Checkpoint(long recoveryPoint, long logStartOffset, long highWatermark, boolean hadCleanShutdown) {
        /** The checkpoint of a new log. */
        public static final Checkpoint NEW = new Checkpoint(0L, 0L, 0L, true);
    }

    public LogLoader(LogContext context, Path directory, LogConfig config, Checkpoint checkpoint) {
        this(context, directory, config, checkpoint, () -> false);
    }

    /**
     * Creates a loader that can be cancelled.
     *
     * @param cancelled asked now and then: whether to give up with {@link LoadCancelledException}
     */
    @SuppressWarnings("NullAway.Init") // begin() sets the other fields
    public LogLoader(
            LogContext context, Path directory, LogConfig config, Checkpoint checkpoint, BooleanSupplier cancelled) {
        this.cancelled = cancelled;
        this.context = context;
        this.directory = directory;
        this.config = config;
        this.checkpoint = checkpoint;
        this.ident = ident(context);
        this.lock = new LogLock(context.logDir().watch());
    }

    /**
     * Loads the log and returns it, ready for appends. Its directory must be there.
     *
     * @throws KeyUnavailableException if the log's key is missing or wrong
     * @throws LoadCancelledException if the loading was cancelled
     */
    public UnifiedLog load() throws IOException {
        begin();
        return finish();
    }

    /**
     * Loads a log that was flushed as a whole, but has no recovery point.
     *
     * @throws CorruptRecordException if a batch is damaged. Recovery would cut off all records from there on
     */
    public UnifiedLog loadIfUndamaged() throws IOException {
        begin();
        for (LogSegment segment : segments.all()) {
            new SegmentScan(segment).throwIfDamaged(true);
        }
        return finish();
    }

    /**
     * Cleans the directory up and finds the segments. It reads almost no data.
     *
     * @throws KeyUnavailableException if the log's key is missing or wrong, or a file has a newer format;
     *     nothing has changed
     */
    public void begin() throws IOException {
        TopicPartition tp = context.topicPartition();
        epochs = new LeaderEpochFileCache(tp, new LeaderEpochCheckpointFile(directory), lock);
        confirmLogStart();
        topicId = new LogTopicId(tp, directory);
        names = LogFileNames.list(directory);
        throwIfNewer(ErasureMark.NAME);
        throwIfNewer(TierEpochs.NAME);
        KeyFiles keys = context.logDir().keys();
        // Nothing is changed before all keys are known to fit. With a wrong key, intact segments look damaged, and
        // recovery would cut them off.
        key = names.contains(TopicKeyFile.NAME)
                ? keys.open(context.logDir(), context.topicPartition().topic(), directory)
                : null;
        findVanishedSegments();
        names = new RecoveryFiles(directory, ident, this::keyOf).settle(names);
        unindexed = loadSegments(names);
        producers = new ProducerState(lock, context, directory, snapshots(names));
        markFiles = new RollMarkFiles(names);
        recovery = new LogRecovery(context, checkpoint, segments, markFiles, epochs, producers, cancelled);
        recovery.begin();
    }

    /**
     * Lowers the checkpoint's log start offset if the leader epochs contradict it. The checkpoint file has no checksum, and all records
     * below its log start offset are deleted, so one wrong digit could delete the log.
     *
     * <p>The leader epochs are a second source: they are cut at a new log start offset, and flushed, before the checkpoint is written. So
     * if the checkpoint says 9000 while the first epoch begins at 1000, the checkpoint is not trusted, and the log starts at 1000.
     */
    private void confirmLogStart() {
        List<EpochEntry> known = epochs.epochEntries();
        long start = known.isEmpty() ? Long.MAX_VALUE : known.get(0).startOffset();
        // Earlier versions kept the older epochs if one began exactly at the log start.
        if (start < checkpoint.logStartOffset()
                && known.stream().noneMatch(entry -> entry.startOffset() == checkpoint.logStartOffset())) {
            LOG.warn(
                    "{} The checkpoint has the log start offset {}, but the leader epochs begin at {}. Keeping the records between",
                    ident,
                    checkpoint.logStartOffset(),
                    start);
            checkpoint = new Checkpoint(
                    checkpoint.recoveryPoint(), start, checkpoint.highWatermark(), checkpoint.hadCleanShutdown());
        }
    }

    /** Whether {@link #finish} has found a loss that a kill of the process does not explain. */
    public boolean hasLostRecords() {
        return recovery.hasLostRecords();
    }

    /** Whether {@link #begin} has found that the newest segments, or all, have vanished. Such a log is no better than an old copy. */
    public boolean hasLostEnd() {
        return hasLostEnd;
    }

    /** Sets the listener that {@link #finish} notifies of the number of segments that it still has to recover. */
    public void setProgressListener(IntConsumer listener) {
        progress = listener;
    }

    /**
     * Recovers the log if necessary, and creates the log object.
     *
     * @throws LoadCancelledException when it was cancelled; the files are in the same state as after a crash
     */
    public UnifiedLog finish() throws IOException {
        lock.lockForLoading();
        try {
            return recoverAndAssemble();
        } finally {
            lock.unlockAfterLoading();
        }
    }

    private UnifiedLog recoverAndAssemble() throws IOException {
        List<LogSegment> toIndex = segments.all().stream()
                .filter(segment -> unindexed.contains(segment.baseOffset()))
                .toList();
        // A rebuild would cut a damaged segment, and readers would skip the hole. Such a log stays offline instead.
        for (LogSegment segment : toIndex) {
            recovery.throwIfNotIndexable(segment);
        }
        // This must come before any segment is recovered, because that adds the segment's epochs. An epoch file that a
        // power failure has emptied would then no longer be empty. Only the epochs before its first entry would be
        // restored, and the ones between that segment and the recovery point would stay lost.
        LostEpochs.restore(segments, checkpoint.logStartOffset(), checkpoint.recoveryPoint(), epochs, ident);
        for (LogSegment segment : toIndex) {
            recovery.rebuildIndexes(segment, !discarded.contains(segment.baseOffset()));
        }
        long logEndOffset = recovery.recover(progress);
        boolean wasTiered = config.brokerHasTier() && restoreTierEpochs(logEndOffset);
        long logStartOffset = logStartOffset(segments.first().baseOffset());
        if (logEndOffset < logStartOffset) {
            LOG.warn(
                    "{} Deleting all segments because logEndOffset ({}) is smaller than logStartOffset {}. Check"
                            + " whether another program removes files from the log directory.",
                    ident,
                    logEndOffset,
                    logStartOffset);
            startAnew(logStartOffset);
            logEndOffset = logStartOffset;
        }
        epochs.onLoaded(logStartOffset, logEndOffset);
        producers
                .snapshots()
                .removeStray(segments.all().stream().map(LogSegment::baseOffset).toList());
        producers.rebuild(segments, logEndOffset);
        UnifiedLog log = assemble(logEndOffset, wasTiered);
        if (!wasTiered && context.isTierEnabled(config) && log.offsets.hasRemoteRecords()) {
            // The log may come from Apache Kafka, and its first election replaces the epoch file without an fsync.
            log.tierEpochs.keep(log.localStartOffset());
        }
        return log;
    }

    /** Takes back lost epochs of the records that are only in tiered storage. Returns whether the log has left any there. */
    private boolean restoreTierEpochs(long logEndOffset) throws IOException {
        List<EpochEntry> kept = TierEpochs.read(directory, segments.first().baseOffset());
        List<EpochEntry> known = epochs.epochEntries();
        long first = known.isEmpty() ? logEndOffset : known.get(0).startOffset();
        if (!kept.isEmpty() && Math.max(kept.get(0).startOffset(), checkpoint.logStartOffset()) < first) {
            epochs.restore(TierEpochs.join(kept, known, checkpoint.logStartOffset(), logEndOffset));
            LOG.warn("{} Restored the leader epochs below offset {}, which are in tiered storage", ident, first);
        }
        return !kept.isEmpty();
    }

    /**
     * Returns the log start offset of a log whose local records begin at this offset.
     *
     * <p>A tiered log has older records in tiered storage, so its first local segment says nothing about its start. In doubt the result is
     * too low, which tiered storage corrects later. A result that is too high cannot be corrected: if a log with remote records from 0 on
     * started at its first local offset 500, its leader would delete the remote segments below 500.
     */
    private long logStartOffset(long firstLocalOffset) {
        long earliest = firstLocalOffset;
        if (context.isTierEnabled(config)) {
            earliest = 0;
        } else if (config.brokerHasTier() && !epochs.epochEntries().isEmpty() && context.mayBeTiered()) {
            // Apache Kafka stores remote.storage.enable=false for a tiered topic. Only the epochs show the tier then.
            earliest = Math.min(earliest, epochs.epochEntries().get(0).startOffset());
        }
        return Math.max(checkpoint.logStartOffset(), earliest);
    }

    /** Closes what is open after a load that failed or was cancelled. */
    public void abandon() throws IOException {
        for (LogSegment segment : segments.all()) {
            segment.closeHandlers();
        }
    }

    private UnifiedLog assemble(long logEndOffset, boolean wasTiered) throws IOException {
        LocalLog local =
                new LocalLog(lock, context, directory, config, topicId, segments, markFiles, checksums, segmentList);
        local.useKey(key);
        local.gaps().load(directory, names);
        if (names.contains(LogFileNames.EMPTY_BATCHES)) {
            local.emptyBatches().onMarkFound(logEndOffset);
        } else if (recovery.hasErasedBatches()) {
            local.emptyBatches().expectBelow(directory, logEndOffset);
        }
        long logStartOffset = logStartOffset(local.gaps().firstOffset());
        local.gaps().removeBelow(directory, logStartOffset);
        local.gaps().removeFrom(directory, logEndOffset);
        markFiles.removeAbove(directory, logEndOffset);
        local.updateLogEndOffset(logEndOffset);
        local.noteUnflushed(recovery.unflushedBytes());
        local.updateRecoveryPoint(
                checkpoint.hadCleanShutdown()
                        ? Math.min(checkpoint.recoveryPoint(), logEndOffset)
                        : Math.min(Math.max(checkpoint.recoveryPoint(), 0L), logEndOffset));
        segments.last().prepareForAppends();
        UnifiedLog log = new UnifiedLog(lock, local, epochs, producers, logStartOffset, wasTiered);
        if (logStartOffset < local.gaps().firstOffset()) {
            log.offsets.moveLocalStartOffset(local.gaps().firstOffset());
        }
        log.updateHighWatermark(Math.min(checkpoint.highWatermark(), logEndOffset));
        log.repair().onLoaded(names);
        return log;
    }

    /** Opens the segments that {@code names} lists; returns the base offsets of those without an index. */
    private Set<Long> loadSegments(List<String> names) throws IOException {
        TreeSet<Long> baseOffsets = new TreeSet<>();
        Set<Long> indexed = new HashSet<>();
        for (String name : names) {
            long offset = LogFileNames.offset(name);
            if (offset >= 0 && name.endsWith(LogFileNames.LOG)) {
                baseOffsets.add(offset);
            } else if (offset >= 0 && name.endsWith(LogFileNames.INDEX)) {
                indexed.add(offset);
            }
        }
        for (long offset : LogFileNames.offsets(names, LogFileNames.INDEXING)) {
            // An earlier load has ended while it rebuilt these indexes. Without the offset index, all are built again.
            Files.deleteIfExists(LogFileNames.file(directory, offset, LogFileNames.INDEX));
            Files.delete(LogFileNames.file(directory, offset, LogFileNames.INDEXING));
            indexed.remove(offset);
        }
        List<LogSegment> found = new ArrayList<>(baseOffsets.size());
        for (long baseOffset : baseOffsets) {
            SegmentKey ofSegment = keyOf(LogFileNames.file(directory, baseOffset, LogFileNames.LOG));
            found.add(LogSegment.open(directory, baseOffset, LocalLog.segmentConfig(config, context), ofSegment));
        }
        if (key == null && config.encrypted()) {
            KeyFiles keys = context.logDir().keys();
            key = keys.ring().forNewLog(context.topicPartition().topic());
            keys.store(context.logDir(), directory, key);
        }
        // Before the orphaned indexes are deleted, because they are the sign of a missing segment.
        markGaps(indexed, baseOffsets);
        deleteOrphans(names, baseOffsets);
        if (found.isEmpty()) {
            hasLostEnd = true;
            found.add(
                    LogSegment.create(directory, checkpoint.logStartOffset(), LocalLog.segmentConfig(config, context)));
        }
        segments.replaceAll(found);
        for (LogSegment segment : checksums.load(directory, names)) {
            LOG.warn(
                    "{} {} does not fit its checksum. It is built again",
                    ident,
                    segment.txnIndex().file());
            // Without an offset index, the whole segment is read, also after another crash.
            segment.offsetIndex().deleteIfExists();
            segment.txnIndex().deleteIfExists();
            segment.txnIndex().clear();
            indexed.remove(segment.baseOffset());
            discarded.add(segment.baseOffset());
        }
        Set<Long> unindexed = new HashSet<>(baseOffsets);
        unindexed.removeAll(indexed);
        return unindexed;
    }

    /**
     * Refuses a file whose first line has a version above 0. Its reader would take it for damaged, and replace it. These
     * files have no checksum, so one other digit before the usual count is a flipped bit, which must not cost the log.
     */
    private void throwIfNewer(String name) throws IOException {
        Path file = directory.resolve(name);
        String content = names.contains(name) ? new AtomicFile(file).read() : null;
        if (content == null || content.matches("(?s)\\d\n\\d+\n.*")) {
            return;
        }
        String version = content.lines().findFirst().orElse("");
        if (version.matches("[1-9]\\d{0,8}")) {
            throw new KeyUnavailableException(new NewerFormatException(file, Long.parseLong(version)));
        }
    }

    /** Reads the key of a segment's file. Returns null if the file is not encrypted. */
    private @Nullable SegmentKey keyOf(Path file) throws IOException {
        SegmentKey found = context.logDir().keys().isMarked(context.logDir()) ? SegmentKey.read(file, key) : null;
        long baseOffset = LogFileNames.offset(file.getFileName().toString());
        boolean flushed = baseOffset >= 0 && baseOffset < checkpoint.recoveryPoint();
        // Only an unflushed header can be torn. Recovery would cut the file to zero bytes.
        if (found == null && key != null && flushed && !isPlain(file, baseOffset)) {
            throw new KeyUnavailableException("The header of " + file + " is damaged, and holds the key of that"
                    + " segment. See \"Damaged files\" in docs/repair/disks.md.");
        }
        return found;
    }

    /** Whether the file is empty, or begins with a batch of its segment. */
    private static boolean isPlain(Path file, long baseOffset) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            int size = (int) Math.min(Integer.MAX_VALUE, channel.size());
            FileBatchCursor cursor = new FileRecords(channel, 0, size).batches(0);
            long distance = cursor.next() ? cursor.header().headerOffset() - baseOffset : Long.MAX_VALUE;
            return size == 0 || (distance >= Integer.MIN_VALUE && distance <= Integer.MAX_VALUE);
        } catch (CorruptRecordException e) {
            return false;
        }
    }

    private static List<Long> snapshots(List<String> names) {
        return names.stream()
                .filter(name -> name.endsWith(LogFileNames.SNAPSHOT))
                .map(LogFileNames::offset)
                .filter(offset -> offset >= 0)
                .toList();
    }

    /** Compares the segments with their list. Those that have vanished leave a gap, unless no later segment is left. */
    private void findVanishedSegments() throws IOException {
        NavigableSet<Long> vanished = segmentList.readVanished(directory, names);
        if (vanished.isEmpty()) {
            return;
        }
        NavigableSet<Long> present = LogFileNames.offsets(names, LogFileNames.LOG);
        for (long offset : vanished) {
            if (present.higher(offset) == null) {
                LOG.error("{} The segment at offset {} and all later ones are missing", ident, offset);
                hasLostEnd = true;
                break;
            }
            LogGaps.markAtStart(directory, offset);
        }
        names = LogFileNames.list(directory);
    }

    /** Marks gaps that no list shows. An index between flushed segments means that its own segment was removed while the broker was down. */
    private void markGaps(Set<Long> indexed, TreeSet<Long> baseOffsets) throws IOException {
        for (long offset : indexed) {
            Long next = baseOffsets.ceiling(offset);
            if (next != null && next > offset && offset > baseOffsets.first() && next <= checkpoint.recoveryPoint()) {
                LogGaps.markAtStart(directory, offset);
                names = LogFileNames.list(directory);
            }
        }
    }

    private void deleteOrphans(List<String> names, Set<Long> baseOffsets) throws IOException {
        for (String name : names) {
            boolean index = name.endsWith(LogFileNames.INDEX)
                    || name.endsWith(LogFileNames.TIME_INDEX)
                    || name.endsWith(LogFileNames.TXN_INDEX);
            if (index && !baseOffsets.contains(LogFileNames.offset(name))) {
                LOG.warn(
                        "{} Found an orphaned index file {}, with no corresponding log file.",
                        ident,
                        directory.resolve(name));
                Files.deleteIfExists(directory.resolve(name));
            }
        }
    }

    private void startAnew(long offset) throws IOException {
        for (LogSegment segment : segments.all()) {
            segment.deleteIfExists();
        }
        epochs.clearAndFlush();
        producers.snapshots().truncateFullyAndStartAt(producers.manager(), offset);
        segments.replaceAll(List.of(LogSegment.create(directory, offset, LocalLog.segmentConfig(config, context))));
    }

    static String ident(LogContext context) {
        return "[LogLoader partition=" + context.topicPartition() + ", dir=" + context.logDir() + "]";
    }
}
