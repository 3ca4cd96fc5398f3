package io.barnabas.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.simulation.broker.Hooks;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.client.SimAdmin;
import io.barnabas.simulation.disk.StoredBatch;
import io.barnabas.simulation.disk.WatchedLog;
import io.barnabas.simulation.invariant.CompactedKeepsTheNewest;
import io.barnabas.storage.log.StrayDir;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/**
 * The leader of a compacted partition restarts while broker 3 copies it. Broker 3 has received a deleted value from that leader, but not
 * yet the tombstone, which the other replicas dropped before the move.
 */
class CompactedMovesTest {
    private static final TopicPartition TABLE = new TopicPartition("table", 0);
    private static final List<Integer> IDS = List.of(0, 1, 2, 3);
    private static final int TARGET = 3;
    private static final int RECORDS = 20;
    private static final int TOMBSTONE_OFFSET = 10;

    /** Each fetch returns one batch. */
    private final SimulatedCluster cluster = new SimulatedCluster(
            1,
            IDS.size(),
            Map.of("log.segment.bytes", "1024", "replica.fetch.max.bytes", "1", "min.insync.replicas", "1"),
            Hooks.NONE);

    private final SimAdmin admin = new SimAdmin(cluster.network(), 10, IDS);

    /** This is the exposed case in docs/reference/guarantees.md. */
    @Test
    void shouldContinueTheCopyAndMissTheTombstoneIfOneReplicaStaysInSync() {
        moveWhileTheLeaderRestarts(List.of(0, 1), List.of(0, TARGET));

        assertTrue(hasRecordAt(TARGET, 0));
        assertEquals(List.of(), strayLogs());
    }

    @Test
    void shouldBeginTheCopyAgainIfTwoReplicasStayInSync() {
        moveWhileTheLeaderRestarts(List.of(0, 1, 2), List.of(0, 1, TARGET));

        assertFalse(hasRecordAt(TARGET, 0));
        assertEquals(List.of(), strayLogs());
    }

    private void moveWhileTheLeaderRestarts(List<Integer> from, List<Integer> to) {
        cluster.brokers().forEach(SimBroker::start);
        await(() -> cluster.brokers().stream().allMatch(SimBroker::isServing));
        admin.create(TABLE.topic(), List.of(from));
        await(() -> log(0) != null && cluster.histories().notWhole().isEmpty());
        writeAndDeleteTheFirstKey();
        await(() -> from.stream().allMatch(id -> log(id) != null && log(id).highWatermark() == RECORDS));
        from.subList(1, from.size()).forEach(this::dropTombstone);

        admin.reassign(TABLE, to);
        await(() -> log(TARGET) != null && log(TARGET).logEndOffset() > 0);
        broker(0).kill();
        assertTrue(hasRecordAt(TARGET, 0));
        await(() -> log(TARGET).logEndOffset() == RECORDS);
        broker(0).start();
        await(() -> cluster.histories().notWhole().isEmpty());
        assertFalse(hasRecordAt(TARGET, TOMBSTONE_OFFSET));
    }

    private void writeAndDeleteTheFirstKey() {
        for (int offset = 0; offset < RECORDS; offset++) {
            boolean deletes = offset == TOMBSTONE_OFFSET;
            RecordBatchBuilder batch = new RecordBatchBuilder(Compression.NONE);
            byte[] key = {(byte) (deletes ? 0 : offset)};
            batch.append(broker(0).time().milliseconds(), key, deletes ? null : new byte[200]);
            log(0).real().appendAsLeader(batch.build(), 0);
        }
        // Idle followers are not told of such appends.
        broker(0).broker().replicaManager().forEachHosted((name, hosted) -> hosted.onFetchChange());
    }

    private void dropTombstone(int id) {
        for (int pass = 0; pass < 4; pass++) {
            cluster.queue().cleanerTime().step(CompactedKeepsTheNewest.DELETE_RETENTION_MS);
            broker(id).makeLogsDirty();
            List<StoredBatch> before = log(id).files().batches();
            broker(id).cleanOnce();
            cluster.checker().onCompacted(broker(id), log(id), before);
            // Followers ask ZooKeeper before they drop anything.
            cluster.run(100);
        }
        assertFalse(hasRecordAt(id, TOMBSTONE_OFFSET));
    }

    private boolean hasRecordAt(int id, long offset) {
        return log(id).files().batches().stream()
                .anyMatch(batch -> batch.baseOffset() == offset && batch.view().count() > 0);
    }

    private List<StrayDir> strayLogs() {
        return broker(TARGET).logDirs().stream()
                .flatMap(dir -> dir.strays().all().stream())
                .toList();
    }

    /** Checks the condition after every event, so that a copy can be stopped at its first batch. */
    private void await(BooleanSupplier condition) {
        long limitMs = cluster.queue().nowMs() + 60_000;
        while (!condition.getAsBoolean()) {
            assertTrue(cluster.queue().nowMs() < limitMs, "the condition was not reached");
            cluster.step();
        }
    }

    private SimBroker broker(int id) {
        return cluster.brokers().get(id);
    }

    private WatchedLog log(int id) {
        return broker(id).logs().log(TABLE);
    }
}
