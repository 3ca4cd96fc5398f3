package io.barnabas.tools.topicbackup;

import io.barnabas.common.Durations;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.fetch.CommittedFilter;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.UpConverter;
import io.barnabas.common.record.compression.BufferSupplier;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.tools.topicbackup.Checkpoint.Progress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Saves the records of one partition that the previous run lacks. It continues that run only if the log still has its history, and copies
 * the partition from its start otherwise. An instance runs once.
 */
final class PartitionCopy {
    /** A disk or a tier that sends nothing for a minute counts as failed. */
    private static final int MAX_EMPTY_FETCHES = 60_000 / RetryingLeader.FETCH_WAIT_MS;

    /** Compaction can leave no batch before the end of a log. Only empty responses show that, so fewer of them are enough. */
    private static final int MAX_EMPTY_FETCHES_IF_COMPACTED = 3;

    private static final int MAX_TRUNCATIONS = 3;

    private final Job job;
    private final Leader leader;
    private final Supplier<ChunkWriter> writers;
    private final Transfer transfer;
    private final LongSupplier clock;
    private final ProgressListener listener;
    private final List<String> warnings = new ArrayList<>();
    private final List<Chunk> chunks = new ArrayList<>();
    private final List<EpochEntry> epochs = new ArrayList<>();
    private long start;
    private long end;
    private long position;
    private long lastTimestamp = RecordBatch.NO_TIMESTAMP;
    private long beganMs;
    private int truncations;
    private boolean hasTransactions;

    private boolean hasMissedTombstones;

    /** Whether the chunks begin with those of the previous run. */
    private boolean isIncremental;

    /** The time until which compaction keeps the tombstones for the records that other runs have read. */
    private long tombstonesSafeUntilMs = Long.MAX_VALUE;

    /** Whether compaction or an erasure has removed any of the offsets that were read. */
    private boolean hasHoles;

    /**
     * The partition to save.
     *
     * @param previous its state in the last run that has the same topic id, or null
     * @param interrupted what an interrupted run has copied since, or null
     * @param isFull whether to copy all records even if they continue the previous run
     * @param tombstonesSafeUntilMs the time until which compaction keeps all tombstones that were written after the previous run
     * @param tombstoneLifeMs its delete.retention.ms if it is compacted, and else -1
     */
    record Job(
            TopicPartition name,
            long start,
            long end,
            Map<String, SavedPartition.Commit> groups,
            SavedPartition previous,
            Progress interrupted,
            boolean isFull,
            long tombstonesSafeUntilMs,
            long tombstoneLifeMs) {}

    /** Learns of each object that is stored. */
    @FunctionalInterface
    interface ProgressListener {
        void onProgress(Progress progress) throws IOException;
    }

    /** The reason why a read has ended. */
    private enum Outcome {
        COMPLETE,
        OUT_OF_RANGE,
        DIVERGED,
        MISSED_TOMBSTONES
    }

    PartitionCopy(
            Job job,
            Leader leader,
            Supplier<ChunkWriter> writers,
            Transfer transfer,
            LongSupplier clock,
            ProgressListener listener) {
        this.job = job;
        this.leader = leader;
        this.writers = writers;
        this.transfer = transfer;
        this.clock = clock;
        this.listener = listener;
    }

    /** The sentences about records that this copy may lack, or that the log has lost. */
    List<String> warnings() {
        return warnings;
    }

    /** Whether the previous run's records were given up because tombstones for them may be gone. */
    boolean hasMissedTombstones() {
        return hasMissedTombstones;
    }

    SavedPartition run() throws IOException, InterruptedException {
        start = job.start();
        end = Math.max(start, job.end());
        position = start;
        if (job.previous() != null) {
            resume(job.previous());
        }
        if (job.interrupted() != null && fits(job.interrupted())) {
            take(job.interrupted());
        }
        for (int diverged = 0; ; ) {
            Outcome outcome = read();
            if (outcome == Outcome.COMPLETE) {
                break;
            }
            long startNow = leader.startOffset();
            if (outcome == Outcome.MISSED_TOMBSTONES) {
                hasMissedTombstones = true;
                beginAt(Math.max(start, startNow));
            } else if (outcome == Outcome.OUT_OF_RANGE && startNow > position) {
                onDeleted(position, startNow);
            } else if (++diverged > MAX_TRUNCATIONS) {
                throw Errors.OFFSET_OUT_OF_RANGE.exception(job.name() + " was truncated again and again.");
            } else {
                onTruncated();
            }
        }
        while (epochs.size() > 1 && epochs.get(1).startOffset() <= start) {
            epochs.remove(0);
        }
        return new SavedPartition(start, end, chunks, history(), job.groups());
    }

    private SavedPartition.History history() {
        return new SavedPartition.History(position, lastTimestamp, List.copyOf(epochs), truncations, hasTransactions);
    }

    private void resume(SavedPartition previous) throws InterruptedException {
        SavedPartition.History history = previous.history();
        truncations = history.truncations();
        if (start > previous.end()) {
            onDeleted(previous.end(), start);
        } else if (!hasHistory(history)) {
            onTruncated();
        } else {
            // A new leader may not know yet of the last deletion of records, or how far the high watermark had come.
            start = Math.max(start, previous.start());
            end = Math.max(end, Math.max(start, history.position()));
            position = start;
            if (!job.isFull()) {
                take(new Progress(previous.start(), previous.chunks(), history, true, job.tombstonesSafeUntilMs()));
            }
        }
    }

    /** Whether an interrupted copy has more than this one, and is the same as if this run had made it. */
    private boolean fits(Progress other) throws InterruptedException {
        long safeMs = other.tombstonesSafeUntilMs() - clock.getAsLong();
        return other.start() <= start
                && other.history().position() > position
                && other.history().truncations() == truncations
                && !(job.isFull() && other.isIncremental())
                && (job.tombstoneLifeMs() < 0 || (safeMs > 0 && safeMs <= job.tombstoneLifeMs()))
                && hasHistory(other.history());
    }

    /** Continues at the end of another run's copy. */
    private void take(Progress other) {
        SavedPartition.History history = other.history();
        beginAt(start);
        position = Math.max(start, history.position());
        end = Math.max(end, position);
        isIncremental = other.isIncremental();
        tombstonesSafeUntilMs = other.tombstonesSafeUntilMs();
        lastTimestamp = history.lastTimestamp();
        hasTransactions = history.hasTransactions();
        chunks.addAll(Chunk.within(other.chunks(), start, position));
        epochs.addAll(position == history.position() ? history.epochs() : List.of());
    }

    /** Whether the log still has the batches that the previous run has read, as far as retention and compaction have left them. */
    private boolean hasHistory(SavedPartition.History history) throws InterruptedException {
        long next = history.position();
        if (next < start) {
            return true;
        }
        PartitionData probe = leader.fetch(next, next == start ? -1 : history.epochBefore(next), true);
        if (isOutOfRange(probe)) {
            // If retention has passed the offset just now, the read reports that.
            return leader.startOffset() > next;
        }
        if (hasDiverged(probe) || next == start) {
            return !hasDiverged(probe);
        }
        // Leader epochs repeat if a whole cluster is put back from a snapshot, and old message formats have none.
        Iterator<RecordBatch> found =
                Leader.batches(leader.fetch(next - 1, -1, true)).iterator();
        RecordBatch last = found.hasNext() ? inNewestFormat(found.next()) : null;
        return last == null
                || last.baseOffset() >= next
                || last.count() <= last.lastOffsetDelta()
                || last.maxTimestamp() == history.lastTimestamp();
    }

    private void onDeleted(long from, long to) {
        // Before the first copy of a partition, nobody expects the backup to have the records that retention deletes.
        // Kafka Streams deletes only what it has processed.
        if (job.previous() != null && !SavedTopic.isRepartition(job.name().topic())) {
            warnings.add("The offsets " + from + " to " + (to - 1) + " of " + job.name()
                    + " were deleted before a run could read them.");
        }
        beginAt(to);
    }

    private void onTruncated() throws InterruptedException {
        warnings.add(
                job.name() + " was truncated: records that the backup has read are gone from the cluster, for example"
                        + " after an unclean election. This run has copied the partition from its start.");
        truncations++;
        long startNow = leader.startOffset();
        end = leader.lastStableOffset();
        beginAt(startNow);
    }

    private void beginAt(long offset) {
        start = offset;
        end = Math.max(end, offset);
        position = offset;
        chunks.clear();
        epochs.clear();
        isIncremental = false;
        tombstonesSafeUntilMs = Long.MAX_VALUE;
        hasHoles = false;
    }

    private Outcome read() throws IOException, InterruptedException {
        beganMs = clock.getAsLong();
        int fetches = 0;
        int emptyFetches = 0;
        try (ChunkWriter writer = writers.get()) {
            while (position < end) {
                PartitionData response = leader.fetch(position, position > start ? lastEpoch() : -1, false);
                if (isOutOfRange(response) || hasDiverged(response)) {
                    return hasDiverged(response) ? Outcome.DIVERGED : Outcome.OUT_OF_RANGE;
                }
                long before = position;
                boolean isPastEnd = !save(response, writer);
                fetches++;
                emptyFetches = position > before ? 0 : emptyFetches + 1;
                boolean isOver = isPastEnd || hasNoMore(emptyFetches);
                hasHoles |= isOver && position < end;
                // Without a hole, each offset since the previous run was read, so no tombstone was missed, however long
                // ago that was.
                if (hasHoles && clock.getAsLong() >= tombstonesSafeUntilMs) {
                    return Outcome.MISSED_TOMBSTONES;
                }
                if (isOver) {
                    break;
                }
            }
            if (!writer.finish().isEmpty()) {
                onStored(writer);
            }
            chunks.addAll(writer.stored());
        }
        if (hasHoles
                && fetches > 1
                && job.tombstoneLifeMs() >= 0
                && clock.getAsLong() - beganMs > job.tombstoneLifeMs()) {
            warnings.add(
                    "Reading " + job.name() + " took longer than its delete.retention.ms, so the copy may have values"
                            + " without their tombstones. Raise that setting, and make a run with --full.");
        }
        return Outcome.COMPLETE;
    }

    private boolean hasNoMore(int emptyFetches) {
        if (job.tombstoneLifeMs() >= 0 && emptyFetches == MAX_EMPTY_FETCHES_IF_COMPACTED) {
            warnings.add("The leader of " + job.name() + " sends nothing for the offsets " + position + " to "
                    + (end - 1) + ". Compaction has removed them, or its disk hangs. The next run tries again.");
            return true;
        }
        if (emptyFetches == MAX_EMPTY_FETCHES) {
            throw Errors.REQUEST_TIMED_OUT.exception(
                    "The leader of " + job.name() + " sends no records from offset " + position + " on.");
        }
        return false;
    }

    /** Saves the committed batches of a response. Returns false if it has a batch beyond the end. */
    private boolean save(PartitionData response, ChunkWriter writer) throws IOException, InterruptedException {
        CommittedFilter committed = new CommittedFilter(response.abortedTransactions());
        transfer.count(response.records() == null ? 0 : response.records().sizeInBytes());
        for (RecordBatch fetched : Leader.batches(response)) {
            fetched.ensureValid();
            RecordBatch batch = inNewestFormat(fetched);
            if (batch.baseOffset() >= end) {
                return false;
            }
            long from = Math.max(position, batch.baseOffset());
            long to = Math.min(end, batch.nextOffset());
            int stored = writer.stored().size();
            if (committed.accepts(batch) && batch.count() > 0 && from < to) {
                writer.add(batch, from, to);
            }
            if (batch.partitionLeaderEpoch() > lastEpoch()) {
                epochs.add(new EpochEntry(batch.partitionLeaderEpoch(), from));
            }
            hasHoles |= from > position || batch.count() <= batch.lastOffsetDelta();
            hasTransactions |= batch.isTransactional();
            lastTimestamp = batch.maxTimestamp();
            position = Math.max(position, to);
            if (writer.stored().size() > stored) {
                onStored(writer);
            }
        }
        return true;
    }

    /** Call it only while the writer holds no batch back. */
    private void onStored(ChunkWriter writer) throws IOException {
        // Compaction starts the time of a tombstone when it removes the older values. So the tombstones for all values
        // that this read has seen stay for that time after its beginning.
        long safeUntilMs = beganMs + Durations.bounded(Math.max(0, job.tombstoneLifeMs()));
        listener.onProgress(new Progress(
                start,
                Stream.concat(chunks.stream(), writer.stored().stream()).toList(),
                history(),
                isIncremental,
                Math.min(tombstonesSafeUntilMs, safeUntilMs)));
    }

    private int lastEpoch() {
        return epochs.isEmpty() ? -1 : epochs.get(epochs.size() - 1).epoch();
    }

    private static RecordBatch inNewestFormat(RecordBatch batch) {
        return batch.magic() == RecordBatch.CURRENT_MAGIC_VALUE
                ? batch
                : UpConverter.convertStored(batch, BufferSupplier.NO_CACHING);
    }

    private static boolean isOutOfRange(PartitionData response) {
        return response.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code();
    }

    private static boolean hasDiverged(PartitionData response) {
        return response.divergingEpoch() != null && response.divergingEpoch().epoch() >= 0;
    }
}
