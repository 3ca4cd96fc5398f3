package io.barnabas.simulation.disk;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.storage.log.checkpoint.LeaderEpochCheckpoint;
import io.barnabas.storage.log.index.AbortedTxn;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The directory of a partition. It survives restarts of the process. */
public final class LogFiles implements LeaderEpochCheckpoint {
    final TopicPartition topicPartition;
    final String directory;
    final List<StoredBatch> batches = new ArrayList<>();
    Uuid topicId = Uuid.ZERO_UUID;
    /** The offset at which an empty log continues. */
    long startOffset;

    /** The log is compacted below this offset. */
    long cleanedEnd;
    /** Where the log ended when it was compacted last. */
    long endWhenCleaned;
    /** The batches below {@link #cleanedEnd} before compaction. They take the place of producer snapshots. */
    List<StoredBatch> original = List.of();

    /** The entries of the aborted transaction index that compaction has retained. */
    List<AbortedTxn> abortedBelowCleanedEnd = List.of();

    long flushedEnd;
    long checkpointedHighWatermark;
    private List<Line> epochs = List.of();

    LogFiles(TopicPartition topicPartition, String directory) {
        this.topicPartition = topicPartition;
        this.directory = directory;
    }

    public TopicPartition topicPartition() {
        return topicPartition;
    }

    public Uuid topicId() {
        return topicId;
    }

    public long startOffset() {
        return startOffset;
    }

    public long endOffset() {
        return batches.isEmpty() ? startOffset : batches.get(batches.size() - 1).lastOffset() + 1;
    }

    /** Returns the batches, oldest first. */
    public List<StoredBatch> batches() {
        return batches;
    }

    /** Returns the index of the batch that contains this offset, or of the next batch. */
    public int indexOf(long offset) {
        int low = 0;
        int high = batches.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (batches.get(middle).lastOffset() < offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    public long cleanedEnd() {
        return cleanedEnd;
    }

    /** Replaces the first {@code count} batches with the cleaned ones. */
    void onCleaned(int count, List<StoredBatch> cleaned, long end) {
        List<StoredBatch> replaced = new ArrayList<>();
        original.stream().filter(batch -> batch.lastOffset() < cleanedEnd).forEach(replaced::add);
        for (StoredBatch batch : batches.subList(0, count)) {
            if (batch.baseOffset() >= cleanedEnd) {
                replaced.add(batch);
            }
        }
        original = replaced;
        endWhenCleaned = endOffset();
        List<StoredBatch> kept = batches.subList(0, count);
        kept.clear();
        batches.addAll(0, cleaned);
        cleanedEnd = end;
    }

    /** Resets the compaction state after a full truncation. */
    void forgetCleaning() {
        cleanedEnd = startOffset;
        endWhenCleaned = 0;
        original = List.of();
        abortedBelowCleanedEnd = List.of();
    }

    /**
     * Returns the batches to rebuild the producer state from. Uses the uncompacted ones if the log is shorter than when cleaned.
     */
    List<StoredBatch> producersToReplay() {
        if (endOffset() >= endWhenCleaned) {
            return batches;
        }
        List<StoredBatch> all = new ArrayList<>(original);
        all.addAll(batches.subList(indexOf(cleanedEnd), batches.size()));
        return all;
    }

    void sync() {
        flushedEnd = endOffset();
    }

    /** Simulates a power loss: drops the batches from this offset on. */
    void loseFrom(long offset) {
        while (!batches.isEmpty() && batches.get(batches.size() - 1).lastOffset() >= offset) {
            batches.remove(batches.size() - 1);
        }
        long end = endOffset();
        epochs = epochs.stream().filter(line -> line.startOffset() < end).toList();
    }

    @Override
    public List<Line> read() {
        return epochs;
    }

    @Override
    public void write(List<Line> entries) {
        epochs = List.copyOf(entries);
    }

    @Override
    public void flush() {
        // Nothing to do. After a power loss, the log end offset decides which epochs remain.
    }

    @Override
    public void updateParent(Path partitionDirectory) {
        // Nothing to do. A simulated log never moves.
    }
}
