package io.barnabas.tools.topicbackup;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.function.LongUnaryOperator;

/**
 * A range of a partition's offsets whose records are in one object. The object is a zstd frame of record batches, as the broker sent them.
 * It can have further records outside the range.
 *
 * @param run the run that wrote the object
 * @param number the number of the object in that run
 * @param records exact, unless the range has been narrowed by {@link #within}
 * @param bytes the size of their batches, which is as exact
 * @param maxTimestamp the largest timestamp in the object
 * @param objectBytes the size of all batches in the object
 * @param storedBytes the size of the object
 * @param checksum the CRC-32C of the object
 */
record Chunk(
        @JsonProperty("run") String run,
        @JsonProperty("number") long number,
        @JsonProperty("from") long from,
        @JsonProperty("to") long to,
        @JsonProperty("records") long records,
        @JsonProperty("bytes") long bytes,
        @JsonProperty("maxTimestamp") long maxTimestamp,
        @JsonProperty("objectBytes") int objectBytes,
        @JsonProperty("storedBytes") int storedBytes,
        @JsonProperty("checksum") long checksum) {
    String key() {
        return BackupStore.DATA + run + "/" + number + ".log.zst";
    }

    String noteKey() {
        return BackupStore.DATA + run + "/" + number + ".damaged";
    }

    /** Returns the parts of the chunks in a range of offsets. The size of a chunk that is cut is estimated, because it is not read. */
    static List<Chunk> within(List<Chunk> chunks, long from, long to) {
        return chunks.stream()
                .filter(chunk -> Math.max(from, chunk.from) < Math.min(to, chunk.to))
                .map(chunk -> chunk.narrowed(Math.max(from, chunk.from), Math.min(to, chunk.to)))
                .toList();
    }

    Chunk withRecords(long count) {
        return new Chunk(run, number, from, to, count, bytes, maxTimestamp, objectBytes, storedBytes, checksum);
    }

    private Chunk narrowed(long newFrom, long newTo) {
        LongUnaryOperator share = all -> (long) Math.ceil((double) all * (newTo - newFrom) / (to - from));
        return new Chunk(
                run,
                number,
                newFrom,
                newTo,
                share.applyAsLong(records),
                share.applyAsLong(bytes),
                maxTimestamp,
                objectBytes,
                storedBytes,
                checksum);
    }
}
