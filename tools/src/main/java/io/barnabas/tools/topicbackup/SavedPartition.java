package io.barnabas.tools.topicbackup;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.log.epoch.EpochEntry;
import java.util.List;
import java.util.Map;

/**
 * The state of a partition in one run.
 *
 * @param start its log start offset
 * @param end its last stable offset
 * @param chunks its committed records, in order
 * @param history tells a later run whether the log still continues this one
 * @param groups the committed offsets by group id
 * @param cut null if the run has no cut, or if that has all these records. A restore stops at it unless it is null
 */
record SavedPartition(
        @JsonProperty("start") long start,
        @JsonProperty("end") long end,
        @JsonProperty("chunks") List<Chunk> chunks,
        @JsonProperty("history") History history,
        @JsonProperty("groups") Map<String, Commit> groups,
        @JsonProperty("cut") @JsonInclude(JsonInclude.Include.NON_NULL) Cut cut) {
    SavedPartition(long start, long end, List<Chunk> chunks, History history, Map<String, Commit> groups) {
        this(start, end, chunks, history, groups, null);
    }

    /**
     * A partition's part of a cut that splits no transaction. The transactions of several producers overlap, so an
     * offset alone could not describe it.
     *
     * @param end the first offset after the cut
     * @param later by producer id, the offset from which that producer's records are after the cut too
     */
    record Cut(@JsonProperty("end") long end, @JsonProperty("later") Map<Long, Long> later) {
        /** Returns the lowest offset that can be after the cut. */
        long firstLater() {
            return later.values().stream().reduce(end, Math::min);
        }

        boolean has(RecordBatch batch) {
            return batch.baseOffset() < Math.min(end, later.getOrDefault(batch.producerId(), end));
        }
    }

    /** The committed offset of a group, without its leader epoch, which means nothing in a restored log. */
    record Commit(@JsonProperty("offset") long offset, @JsonProperty("metadata") String metadata) {}

    /**
     * The identity of a log's content up to an offset.
     *
     * @param position the offset after the last batch that was read. It is below the end if compaction has removed the last batches
     * @param lastTimestamp the largest timestamp of that batch, which may be a marker or aborted
     * @param epochs the leader epochs of the batches that were read, each with its first offset
     * @param truncations how often runs have found the log truncated
     * @param hasTransactions whether any batch belonged to a transaction
     */
    record History(
            @JsonProperty("position") long position,
            @JsonProperty("lastTimestamp") long lastTimestamp,
            @JsonProperty("epochs") List<EpochEntry> epochs,
            @JsonProperty("truncations") int truncations,
            @JsonProperty("hasTransactions") boolean hasTransactions) {
        /** Returns the leader epoch of the last batch below an offset, or -1 if it is unknown. */
        int epochBefore(long offset) {
            return epochs.stream()
                    .filter(entry -> entry.startOffset() < offset)
                    .mapToInt(EpochEntry::epoch)
                    .reduce(-1, Math::max);
        }
    }

    SavedPartition withChunks(List<Chunk> otherChunks) {
        return new SavedPartition(start, end, otherChunks, history, groups, cut);
    }

    SavedPartition withGroups(Map<String, Commit> otherGroups) {
        return new SavedPartition(start, end, chunks, history, otherGroups, cut);
    }

    SavedPartition withCut(Cut otherCut) {
        return new SavedPartition(start, end, chunks, history, groups, otherCut);
    }

    long records() {
        return chunks.stream().mapToLong(Chunk::records).sum();
    }

    long bytes() {
        return chunks.stream().mapToLong(Chunk::bytes).sum();
    }

    /** Estimates the records that a retention deletes which keeps everything from this time on. */
    long recordsBefore(long timeMs) {
        return chunks.stream()
                .takeWhile(chunk -> chunk.maxTimestamp() < timeMs)
                .mapToLong(Chunk::records)
                .sum();
    }

    /**
     * Whether a later state of the same partition has the records that follow this one's. Counting truncations is not enough: of two runs at
     * the same time, one can read the log before a truncation and one after it, and neither notices. The leader epochs show that.
     */
    boolean isContinuedBy(SavedPartition later) {
        int epoch = history.epochBefore(history.position);
        return later.history.truncations == history.truncations
                && later.start <= end
                && (epoch < 0 || later.history.epochBefore(history.position) <= epoch);
    }
}
