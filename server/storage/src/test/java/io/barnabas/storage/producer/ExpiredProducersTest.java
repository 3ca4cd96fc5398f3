package io.barnabas.storage.producer;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.RecordBatchBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which batches of unknown producers a new leader accepts at once. Producer 7 has written sequence number 4. */
class ExpiredProducersTest {
    private static final int EXPIRATION_MS = 1_000;

    private final ProducerStateManager producers =
            new ProducerStateManager(new TopicPartition("orders", 0), () -> EXPIRATION_MS);

    ExpiredProducersTest() {
        producers.replay(batch(7, 0, 4));
    }

    @Test
    void shouldAcceptOnlyTheBatchThatFollowsTheLastOne() {
        // When
        producers.removeExpiredProducers(EXPIRATION_MS, EXPIRATION_MS);

        // Then
        assertAccepted(batch(7, 0, 5));
        assertWaits(batch(7, 0, 6));
        assertWaits(batch(7, 1, 5));
        assertWaits(batch(8, 0, 5));
    }

    @Test
    void shouldRememberTheExpiredProducersOfASnapshot() {
        // When
        producers.load(producers.describeProducers(), 1, EXPIRATION_MS);

        // Then
        assertAccepted(batch(7, 0, 5));
    }

    @Test
    void shouldRememberThemThroughEveryRestartOfARoll(@TempDir Path directory) throws IOException {
        // Given
        producers.removeExpiredProducers(EXPIRATION_MS, EXPIRATION_MS);

        for (int end = 2; end < 4; end++) {
            // When
            ProducerSnapshots snapshots = new ProducerSnapshots(directory, List.of());
            producers.updateMapEndOffset(end);
            snapshots.take(producers, false);
            producers.truncateFullyAndStartAt(0);
            snapshots.truncateAndReload(producers, 0, end, EXPIRATION_MS);

            // Then
            assertAccepted(batch(7, 0, 5));
            assertWaits(batch(7, 0, 6));
        }
    }

    @Test
    void shouldForgetBatchesThatWereTruncated() {
        // When
        producers.removeExpiredProducers(EXPIRATION_MS, EXPIRATION_MS);
        producers.truncateFullyAndStartAt(0);

        // Then
        assertWaits(batch(7, 0, 5));
    }

    @Test
    void shouldRememberOnlyTheMostRecentProducers() {
        // When
        producers.removeExpiredProducers(EXPIRATION_MS, EXPIRATION_MS);
        for (int i = 0; i < ExpiredProducers.CAPACITY; i++) {
            producers.replay(batch(100 + i, 0, 0));
        }
        producers.removeExpiredProducers(EXPIRATION_MS, EXPIRATION_MS);

        // Then
        assertWaits(batch(7, 0, 5));
        assertAccepted(batch(100, 0, 1));
    }

    private void assertAccepted(RecordBatch batch) {
        assertTrue(producers.isEmpty());
        assertDoesNotThrow(() -> producers.throwIfBeginningIsMissing(batch));
    }

    private void assertWaits(RecordBatch batch) {
        ApiException refusal = assertThrows(ApiException.class, () -> producers.throwIfBeginningIsMissing(batch));
        assertEquals(Errors.NOT_ENOUGH_REPLICAS, refusal.error());
    }

    private static RecordBatch batch(long producerId, int epoch, int sequence) {
        RecordBatchBuilder batch =
                new RecordBatchBuilder(Compression.NONE).producerState(producerId, (short) epoch, sequence);
        batch.append(0, new byte[1], new byte[1]);
        return batch.build().firstBatch();
    }
}
