package io.barnabas.server.replica.append;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.coordinator.common.TransactionVersion;
import io.barnabas.server.replica.ReplicaFixture;
import io.barnabas.server.replica.append.TransactionMarkerOperation.Marker;
import io.barnabas.storage.log.AppendContext;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A batch of a transaction that arrives after the transaction's abort marker (KIP-890). */
class LateBatchTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final long PRODUCER = 7;

    private final ReplicaFixture broker = new ReplicaFixture();
    private Errors coordinatorResponse = Errors.NONE;

    LateBatchTest() {
        broker.lead(List.of(0), 0);
        broker.log(0).trackProducers();
        produce(0, true);
    }

    @Test
    void shouldRefuseItInTheSameTurnAsTheMarker() {
        // Given
        broker.endsTurns = true;
        coordinatorResponse = Errors.INVALID_TXN_STATE;

        // When
        var other = broker.produce(1, 0);
        abort(0);
        var late = produce(1, true);
        broker.loop.run();

        // Then
        assertEquals(List.of(Errors.NONE), other.errors());
        assertEquals(List.of(Errors.INVALID_TXN_STATE), late.errors());
        assertEquals(3, broker.log(0).logEndOffset());
    }

    @Test
    void shouldTellAFencedProducerThatItIsFenced() {
        // Given
        broker.endsTurns = true;
        coordinatorResponse = Errors.INVALID_PRODUCER_EPOCH;

        // When
        broker.produce(1, 0);
        abort(1);
        var late = produce(1, true);
        broker.loop.run();

        // Then
        assertEquals(List.of(Errors.INVALID_PRODUCER_EPOCH), late.errors());
    }

    @Test
    void shouldLetTheLogCheckThatTheTransactionIsStillOpen() {
        // Given
        assertEquals(List.of(Errors.NONE), produce(1, true).errors());
        AppendContext unverified = broker.log(0).lastContext();

        // When
        abort(0);
        ApiException refusal =
                assertThrows(ApiException.class, () -> broker.log(0).appendAsLeader(batch(2), 0, unverified));

        // Then
        assertEquals(Errors.INVALID_TXN_STATE, refusal.error());
    }

    @Test
    void shouldTrustTheProducerIfVerificationIsSwitchedOff() {
        // When
        abort(0);

        // Then
        assertEquals(List.of(Errors.NONE), produce(1, false).errors());
    }

    private ReplicaFixture.Produce produce(int sequence, boolean verifies) {
        ReplicaFixture.Produce produce = broker.new Produce(1);
        produce.add("orders", 0, batch(sequence));
        if (verifies) {
            TransactionVerifier verifier = (id, producer, epoch, version, partitions, done) ->
                    done.accept(Map.of(ORDERS, coordinatorResponse));
            produce.verifyTransactions(new TransactionCheck("payments", verifier, false, TransactionVersion.V1));
        }
        broker.manager.appendRecords(produce);
        return produce;
    }

    private void abort(int epoch) {
        Marker marker = new Marker(PRODUCER, (short) epoch, false, 0, TransactionVersion.V1);
        var operation = new TransactionMarkerOperation(marker, List.of(ORDERS), 1_000, broker.loop, done -> {});
        operation.stamp(0);
        broker.manager.appendRecords(operation);
    }

    private static MemoryRecords batch(int sequence) {
        RecordBatchBuilder batch = new RecordBatchBuilder(Compression.NONE)
                .producerState(PRODUCER, (short) 0, sequence)
                .transactional(true);
        batch.append(0, new byte[1], new byte[1]);
        return batch.build();
    }
}
