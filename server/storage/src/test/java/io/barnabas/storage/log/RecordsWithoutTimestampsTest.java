package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.log.segment.LogSegment;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A segment from a client of Kafka 0.9. A timestamp that is written past the time index shows whether its batch is read. */
class RecordsWithoutTimestampsTest {
    private static final int BATCHES = 20;
    private static final int VALUE_BYTES = 5_000;
    private static final long FILE_MS = 1_000_000;
    private static final long HIDDEN_MS = 9_000_000;

    private LogFixture fixture;
    private UnifiedLog log;
    private LogSegment segment;

    @BeforeEach
    void create(@TempDir Path root) throws IOException {
        fixture = new LogFixture(root);
        log = fixture.create(Map.of());
        for (int i = 0; i < BATCHES; i++) {
            log.appendAsLeader(LogFixture.batch(RecordBatch.NO_TIMESTAMP, 1, VALUE_BYTES), 0);
        }
        reload();
        stamp(10, HIDDEN_MS);
    }

    @AfterEach
    void close() {
        log.lifecycle().closeHandlers();
    }

    @Test
    void shouldUseTheTimeOfTheFileWithoutReadingAllBatches() throws IOException {
        assertEquals(FILE_MS, segment.largestTimestamp());
    }

    @Test
    void shouldTruncateWithoutReadingAllBatches() throws IOException {
        log.truncateTo(BATCHES - 1);

        assertEquals(RecordBatch.NO_TIMESTAMP, segment.maxTimestampSoFar().timestamp());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, BATCHES - 1})
    void shouldReadAllBatchesOnceIfTheTimeIndexHasLostItsEntries(int offset) throws IOException {
        // Given
        stamp(offset, 1);
        reload();
        assertEquals(HIDDEN_MS, segment.largestTimestamp());

        // When
        stamp(10, HIDDEN_MS + 1);

        // Then
        assertEquals(HIDDEN_MS, segment.largestTimestamp());
    }

    private void reload() throws IOException {
        log.close();
        log = fixture.loadClean(Map.of(), BATCHES);
        segment = log.logSegments().get(0);
    }

    private void stamp(long offset, long timestamp) throws IOException {
        try (FileChannel file = FileChannel.open(segment.logFile(), StandardOpenOption.WRITE)) {
            file.write(
                    LogFixture.batch(timestamp, 1, VALUE_BYTES).buffer().putLong(0, offset),
                    segment.positionOf(offset));
        }
        segment.setLastModified(FILE_MS);
    }
}
