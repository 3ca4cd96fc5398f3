package io.barnabas.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.coordinator.common.ShardMemory;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A broker whose limit is 640 producer ids. Quotas of 20 begin at 560, and the reserve ends at 960. */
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
        int accepted = flood("mallory", 2_000);

        // Then
        assertTrue(accepted >= 580 && accepted < 600, "accepted: " + accepted);
        assertEquals(accepted, entries());
        assertEquals(Errors.NOT_ENOUGH_REPLICAS, produce("mallory", nextId, 0));
        assertEquals(Errors.NONE, produce("mallory", 0, 1));
        assertEquals(Errors.NONE, produce("mallory", -1, -1));
        assertEquals(20, flood("alice", 30));
        assertTrue(groups.mayGrow("group", false, 1_000, 0));
    }

    @Test
    void shouldKeepNothingOfRefusedRetries() {
        int accepted = flood("mallory", 700);

        for (long id = accepted; id < nextId; id++) {
            assertEquals(Errors.NOT_ENOUGH_REPLICAS, produce("mallory", id, 0));
        }

        assertTrue(accepted < nextId);
        assertEquals(accepted, entries());
    }

    @Test
    void shouldBoundManyUsersAndCountThemAgainstGroups() {
        for (int user = 0; user < 100; user++) {
            flood("user-" + user, 20);
        }

        assertTrue(entries() > 940 && entries() < 980, "entries: " + entries());
        assertFalse(groups.mayGrow("group", false, 1_000, 0));
    }

    @Test
    void shouldLeaveProducersALittleWhenGroupsHaveTakenEverything() {
        groups.add(2 * ReplicaFixture.STATE_BYTES);

        int accepted = flood("alice", 100);

        assertTrue(accepted >= 40 && accepted < 60, "accepted: " + accepted);
    }

    @Test
    void shouldRenewTheQuotaAfterADay() {
        flood("mallory", 700);

        broker.nowMs += TimeUnit.DAYS.toMillis(1);

        assertEquals(20, flood("mallory", 30));
    }

    @Test
    void shouldAcceptTheRefusedProducerInOrderWhenOthersAreGone() {
        // Given
        flood("mallory", 700);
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
        flood("mallory", 700);
        assertEquals(Errors.NOT_ENOUGH_REPLICAS, produce("mallory", 1_000, 500));
        assertEquals(Errors.NOT_ENOUGH_REPLICAS, produce("mallory", 1_000, 501));

        // When
        broker.log(0).trackProducers();
        broker.nowMs += 10_000;

        // Then
        assertEquals(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, produce("mallory", 1_000, 501));
        assertEquals(Errors.NONE, produce("mallory", 1_000, 500));
        assertEquals(Errors.NONE, produce("mallory", 1_000, 501));
    }

    private int entries() {
        return broker.log(0).producerEntries() + broker.log(1).producerEntries();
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
