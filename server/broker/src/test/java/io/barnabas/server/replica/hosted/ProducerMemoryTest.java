package io.barnabas.server.replica.hosted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.coordinator.common.ShardMemory;
import io.barnabas.server.config.CommonHeap;
import io.barnabas.server.config.HeapBudget;
import io.barnabas.server.config.HeapShare;
import io.barnabas.server.replica.ReplicaFixture;
import io.barnabas.storage.producer.ProducerStateEntry;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A broker with quotas of 20 new ids. They begin at about 2,250 ids with one batch each. */
class ProducerMemoryTest {
    private final ReplicaFixture broker = new ReplicaFixture();
    private final ShardMemory groups = new ShardMemory(broker.manager.coordinatorMemory(), warning -> {});
    private long nextId;

    @BeforeEach
    void lead() {
        broker.lead(List.of(0), 0, 1);
        broker.log(0).trackProducers();
        broker.log(1).trackProducers();
        groups.setActive(true);
    }

    @Test
    void shouldStopAFloodButNoKnownProducerOtherUserOrGroup() {
        // When
        int accepted = flood("mallory", 3_000);

        // Then
        assertTrue(accepted >= 2_268 && accepted < 2_280, "accepted: " + accepted);
        assertEquals(accepted, entries());
        assertEquals(Errors.NOT_ENOUGH_REPLICAS, produce("mallory", nextId, 0));
        assertEquals(Errors.NONE, produce("mallory", 0, 1));
        assertEquals(Errors.NONE, produce("mallory", -1, -1));
        assertEquals(20, flood("alice", 30));
        assertTrue(groups.mayGrow("group", false, "alice", 1_000, 0));
    }

    /** Apache Kafka needs 264 bytes for a producer with one batch, and 424 with five. It has 313 or 774 MiB for them. */
    @ParameterizedTest
    @CsvSource({"512, 313", "1024, 774"})
    void shouldAdmitAsManyProducersAsApacheCanHold(long heapMb, long apacheMb) {
        long limitBytes = HeapBudget.STATE.of(HeapBudget.sharedBytes((heapMb << 20) / 30 * 29));
        long oneBatch = (apacheMb << 20) / 264 * (ProducerStateEntry.EMPTY_BYTES + ProducerStateEntry.BATCH_BYTES);
        long fiveBatches = (apacheMb << 20) / 424 * ProducerStateEntry.MAX_BYTES;
        long quota = limitBytes / 64;
        ProducerMemory memory = new ProducerMemory(
                HeapShare.fixed(limitBytes), () -> Math.max(oneBatch, fiveBatches) - quota, () -> 0, new Metrics());

        memory.onGrowth(1);

        assertFalse(memory.isTight());
    }

    @Test
    void shouldLimitTheGrowthOfKnownProducersButNeverStopOneWithFiveBatches() {
        // Given
        flood("mallory", 1);
        IntStream.range(1, 5).forEach(sequence -> produce("mallory", 0, sequence));
        flood("mallory", 3_000);

        // When
        long grown = IntStream.range(1, 1_000)
                .filter(id -> produce("mallory", id, 1) == Errors.NONE)
                .count();

        // Then
        assertEquals(20 * 206 / 24, grown);
        assertEquals(Errors.NONE, produce("mallory", 0, 5));
        assertEquals(Errors.NONE, produce("alice", 999, 1));
    }

    @Test
    void shouldNotLetKnownProducersGrowDayAfterDay() {
        // Given
        long[] bytes = {1_600_000};
        long[] nowMs = {0};
        var memory = new ProducerMemory(HeapShare.fixed(1_600_000), () -> bytes[0], () -> nowMs[0], new Metrics());

        // When
        for (int day = 0; day < 30; day++) {
            while (memory.admit("mallory", 1)) {
                bytes[0] += ProducerStateEntry.BATCH_BYTES;
            }
            nowMs[0] += TimeUnit.DAYS.toMillis(1);
        }

        // Then she has got the quota of one day.
        assertEquals(1_600_000 + 25_000 / 24 * 24, bytes[0]);
    }

    @Test
    void shouldShareTheHeapWithRequests() {
        // Given
        CommonHeap heap = CommonHeap.of(64 << 20);
        long[] nowMs = {0};
        var memory = new ProducerMemory(heap.state(), () -> 15 << 20, () -> nowMs[0], new Metrics());
        var shard = new ShardMemory(memory.coordinators(), warning -> {});
        shard.setActive(true);
        shard.add(5 << 20);
        assertEquals(14 << 20, heap.requests().limitBytes());
        assertTrue(shard.hasRoom());
        assertFalse(memory.isTight());

        // When
        heap.requests().measureWith(() -> 14 << 20);
        nowMs[0] += 10_000;

        // Then
        assertFalse(shard.hasRoom());
        assertTrue(memory.isTight());
    }

    @Test
    void shouldKeepNothingOfRefusedRetries() {
        int accepted = flood("mallory", 2_400);

        for (long id = accepted; id < nextId; id++) {
            assertEquals(Errors.NOT_ENOUGH_REPLICAS, produce("mallory", id, 0));
        }

        assertTrue(accepted < nextId);
        assertEquals(accepted, entries());
    }

    @Test
    void shouldBoundManyUsersAndLeaveTheGroupsTheirPart() {
        // When
        for (int day = 0; day < 5; day++) {
            for (int user = 0; user < 150; user++) {
                flood("user-" + user, 20);
            }
            broker.nowMs += TimeUnit.DAYS.toMillis(1);
        }

        // Then
        assertTrue(entries() > 2_390 && entries() < 2_410, "entries: " + entries());
        long part = ReplicaFixture.STATE_BYTES / 16;
        assertTrue(groups.mayGrow("group", false, "alice", part - 1, 0));
        groups.add(part);
        broker.nowMs += 10_000;
        assertFalse(groups.mayGrow("group", false, "alice", 1, 0));
    }

    @Test
    void shouldLeaveProducersALittleWhenGroupsHaveTakenEverything() {
        groups.add(2 * ReplicaFixture.STATE_BYTES);
        assertFalse(groups.hasRoom());

        assertEquals(20, flood("alice", 100));
    }

    @Test
    void shouldRenewTheQuotaAfterADay() {
        flood("mallory", 2_400);

        broker.nowMs += TimeUnit.DAYS.toMillis(1);

        assertEquals(20, flood("mallory", 30));
    }

    @Test
    void shouldAcceptTheRefusedProducerInOrderWhenOthersAreGone() {
        // Given
        flood("mallory", 2_400);
        long refused = nextId - 1;

        // When
        broker.log(0).trackProducers();
        broker.nowMs += 10_000;

        // Then
        assertEquals(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, produce("mallory", refused, 1));
        assertEquals(Errors.NONE, produce("mallory", refused, 0));
        assertEquals(Errors.NONE, produce("mallory", refused, 1));
    }

    @Test
    void shouldKeepTheOrderOfARefusedProducerThatContinuesAfterItsExpiration() {
        // Given
        flood("mallory", 2_400);
        assertEquals(Errors.NOT_ENOUGH_REPLICAS, produce("mallory", 9_000, 500));
        assertEquals(Errors.NOT_ENOUGH_REPLICAS, produce("mallory", 9_000, 501));

        // When
        broker.log(0).trackProducers();
        broker.nowMs += 10_000;

        // Then
        assertEquals(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, produce("mallory", 9_000, 501));
        assertEquals(Errors.NONE, produce("mallory", 9_000, 500));
        assertEquals(Errors.NONE, produce("mallory", 9_000, 501));
    }

    private int entries() {
        return (int) (broker.log(0).producerBytes() + broker.log(1).producerBytes()) / 110;
    }

    /** Returns how many of the new ids were accepted. */
    private int flood(String user, int ids) {
        int accepted = 0;
        for (int i = 0; i < ids; i++) {
            accepted += produce(user, nextId++, 0) == Errors.NONE ? 1 : 0;
        }
        return accepted;
    }

    private Errors produce(String user, long producerId, int sequence) {
        RecordBatchBuilder batch =
                new RecordBatchBuilder(Compression.NONE).producerState(producerId, (short) 0, sequence);
        batch.append(0, (byte[]) null, new byte[1]);
        ReplicaFixture.Produce produce = broker.new Produce(-1);
        produce.user = user;
        produce.add("orders", (int) (producerId & 1), batch.build());
        broker.manager.appendRecords(produce);
        return produce.errors().get(0);
    }
}
