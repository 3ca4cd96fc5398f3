package io.barnabas.server.replica.append;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.server.replica.ReplicaFixture;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An idempotent producer that has its first two batches in flight. */
class RefusedFirstBatchesTest {
    private final ReplicaFixture broker = new ReplicaFixture();

    @Test
    void shouldKeepTheOrderIfTheRoleArrivesBetweenTheBatches() {
        // Given
        assertEquals(Errors.UNKNOWN_TOPIC_OR_PARTITION, produce(0));

        // When
        lead();

        // Then
        assertSecondBatchWaitsForTheFirst();
    }

    @Test
    void shouldKeepTheOrderIfTheLogRecoversBetweenTheBatches() {
        // Given
        lead();

        // When
        refuseFirstBatch(Errors.KAFKA_STORAGE_ERROR);

        // Then
        assertSecondBatchWaitsForTheFirst();
    }

    @Test
    void shouldAcceptTheSecondBatchIfTheFirstIsNotRetried() {
        // Given
        lead();

        // When
        refuseFirstBatch(Errors.INVALID_RECORD);

        // Then
        assertEquals(Errors.NONE, produce(1));
    }

    @Test
    void shouldNotWaitForTheRetryOfABatchThatIsWrittenAlready() {
        // Given
        lead();
        assertEquals(Errors.NONE, produce(0));

        // When
        refuseFirstBatch(Errors.KAFKA_STORAGE_ERROR);

        // Then
        assertEquals(Errors.NONE, produce(1));
    }

    @Test
    void shouldLetAProducerContinueInATopicThatWasCreatedAgain() {
        // Given
        assertEquals(Errors.UNKNOWN_TOPIC_OR_PARTITION, produce(40));

        // When
        lead();

        // Then
        assertEquals(Errors.NONE, produce(40));
    }

    private void refuseFirstBatch(Errors error) {
        broker.log(0).failAppends(error.exception("expected by the test"));
        assertEquals(error, produce(0));
        broker.log(0).failAppends(null);
    }

    private void assertSecondBatchWaitsForTheFirst() {
        assertEquals(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, produce(1));
        assertEquals(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, produce(2));
        assertEquals(List.of(Errors.NONE, Errors.NONE), List.of(produce(0), produce(1)));
    }

    private void lead() {
        broker.lead(List.of(0), 0);
        broker.log(0).trackProducers();
    }

    private Errors produce(int sequence) {
        RecordBatchBuilder batch = new RecordBatchBuilder(Compression.NONE).producerState(7, (short) 0, sequence);
        batch.append(0, (byte[]) null, new byte[1]);
        ReplicaFixture.Produce produce = broker.new Produce(-1);
        produce.add("orders", 0, batch.build());
        broker.manager.appendRecords(produce);
        return produce.errors().get(0);
    }
}
