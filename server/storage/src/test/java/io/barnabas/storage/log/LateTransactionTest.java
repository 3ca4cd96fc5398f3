package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LateTransactionTest {
    @TempDir
    private Path temp;

    @Test
    void shouldKnowForHowLongATransactionHoldsBackReaders() throws IOException {
        // Given
        LogFixture fixture = new LogFixture(temp);
        UnifiedLog log = fixture.create(Map.of());
        fixture.now += 1_000;

        // When
        log.appendAsLeader(LogFixture.producer(5, 0, true, 1, fixture.now), 0, AppendContext.CLIENT);
        fixture.now += 60_000;
        log.appendAsLeader(LogFixture.producer(5, 1, true, 1, fixture.now), 0, AppendContext.CLIENT);

        // Then
        assertTrue(log.isUnstableFor(59_999));
        assertFalse(log.isUnstableFor(60_000));
        assertEquals(1, log.producerCount());
    }
}
