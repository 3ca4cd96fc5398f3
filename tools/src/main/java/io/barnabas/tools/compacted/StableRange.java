package io.barnabas.tools.compacted;

import io.barnabas.common.message.FetchResponseData.PartitionData;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * The offsets that all replicas of a partition serve to a {@code read_committed} reader.
 *
 * @param start the highest log start offset. Each replica applies retention at its own time, so older records do not count
 * @param end the highest last stable offset when the measurement began. No cleaner had seen a record at or after it
 * @param stuck the replicas whose last stable offset does not reach the end, with that offset
 */
record StableRange(long start, long end, Map<Replica, Long> stuck) {
    private static final int MAX_POLLS_WHILE_BEHIND = 300;

    /** A broker does not change its high watermark and its last stable offset in one step. */
    private static final int MAX_POLLS_WHILE_STUCK = 10;

    /**
     * Measures the range, and waits until the followers have reached its end.
     *
     * @throws IOException if a replica cannot be read or does not catch up
     */
    static StableRange await(List<Replica> replicas) throws IOException {
        long end = highest(replicas, PartitionData::lastStableOffset);
        // Read after the end, so that the markers of all transactions before the end are below it.
        long highWatermark = highest(replicas, PartitionData::highWatermark);
        long start = highest(replicas, PartitionData::logStartOffset);
        Map<Replica, Long> stuck = new LinkedHashMap<>();
        // Retention raises the last stable offset to the log start offset even within an open transaction.
        if (start < end) {
            for (Replica replica : replicas) {
                long stable = awaitStable(replica, end, highWatermark);
                if (stable < end) {
                    stuck.put(replica, stable);
                }
            }
        }
        return new StableRange(start, end, stuck);
    }

    private static long awaitStable(Replica replica, long end, long highWatermark) throws IOException {
        int stuckPolls = 0;
        for (int polls = 0; polls < MAX_POLLS_WHILE_BEHIND; polls++) {
            PartitionData offsets = replica.fetch(0, 1);
            stuckPolls += offsets.highWatermark() >= highWatermark ? 1 : 0;
            if (offsets.lastStableOffset() >= end || stuckPolls == MAX_POLLS_WHILE_STUCK) {
                return offsets.lastStableOffset();
            }
            replica.backOff();
        }
        throw new IOException("broker " + replica.broker() + " does not catch up to offset " + highWatermark);
    }

    static long highest(List<Replica> replicas, ToLongFunction<PartitionData> offset) throws IOException {
        long highest = 0;
        for (Replica replica : replicas) {
            highest = Math.max(highest, offset.applyAsLong(replica.fetch(0, 1)));
        }
        return highest;
    }
}
