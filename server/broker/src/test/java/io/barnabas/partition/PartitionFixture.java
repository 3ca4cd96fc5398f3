package io.barnabas.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.function.Executable;

/** The replica on broker 1 of a partition on brokers 0, 1 and 2. */
final class PartitionFixture {
    static final long LAG_MS = 30_000;
    static final long BROKER_EPOCH = 70;

    final InMemoryLog log = new InMemoryLog();
    final Set<Integer> alive = new HashSet<>(List.of(0, 1, 2));
    long nowMs = 1_000_000;
    final Partition partition = new Partition(new TopicPartition("orders", 0), 1, LAG_MS, () -> nowMs, alive::contains);

    private int partitionEpoch;

    void lead(int leaderEpoch, Integer... isr) {
        assertTrue(partition.makeLeader(next(1, leaderEpoch, List.of(isr)), log));
    }

    void follow(int leaderId, int leaderEpoch) {
        assertTrue(partition.makeFollower(next(leaderId, leaderEpoch, List.of(0, 1)), log));
    }

    private LeaderAndIsrState next(int leaderId, int leaderEpoch, List<Integer> isr) {
        return new LeaderAndIsrState(1, leaderId, leaderEpoch, partitionEpoch++, isr, List.of(0, 1, 2));
    }

    /** Appends batches of one record, with acks=1. */
    void append(int records) {
        for (int i = 0; i < records; i++) {
            partition.appendAsLeader(Batches.of("a"), (short) 1);
        }
    }

    void fetch(int brokerId, long logStartOffset, long fetchOffset) {
        int epoch = partition.state().leaderEpoch();
        partition
                .inSyncSet()
                .onFollowerFetch(
                        new FollowerFetch(brokerId, BROKER_EPOCH, epoch, -1, logStartOffset, fetchOffset, false));
    }

    static void assertError(Errors expected, Executable action) {
        assertEquals(expected, assertThrows(ApiException.class, action).error());
    }
}
