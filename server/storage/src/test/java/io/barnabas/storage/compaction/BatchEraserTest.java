package io.barnabas.storage.compaction;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.record.KeyHashes;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.compression.BufferSupplier;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BatchEraserTest {
    private final CompactedLog log = new CompactedLog();
    private final BatchEraser eraser = new BatchEraser(
            KeyHashes.of(new byte[KeyHashes.SECRET_BYTES], List.of("alice".getBytes(UTF_8)))
                    .newMatcher(),
            Long.MAX_VALUE,
            Long.MAX_VALUE,
            new BufferSupplier(1));

    @ParameterizedTest
    @ValueSource(longs = {0, 5})
    void shouldReportTheFirstAndTheLastMatch(long first) {
        log.end = first;

        assertTrue(eraser.inspect(log.append("alice=1", "bob=1")));
        assertTrue(eraser.inspect(log.append("bob=2", "alice", "bob=3")));
        assertFalse(eraser.inspect(log.append("bob=4")));

        assertEquals(2, eraser.matches());
        assertEquals(first, eraser.firstMatch());
        assertEquals(first + 3, eraser.lastMatch());
        assertNull(eraser.left());
    }

    @Test
    void shouldLeaveABatchWithAWrongChecksumAsItIs() {
        // Given a value that a rewrite would give a valid checksum
        log.append("bob=1");
        RecordBatch damaged = log.append("alice=1", "bob=2");
        damaged.buffer().put(damaged.sizeInBytes() - 2, (byte) '3');

        // When
        RecordBatch result = eraser.erase(damaged);

        // Then
        assertSame(damaged, result);
        assertEquals(0, eraser.matches());
        assertEquals(1, eraser.left().offset());
    }

    @Test
    void shouldReportTheFirstReasonAtTheLowestOffsetThatIsLeft() {
        eraser.leave(7, new IllegalStateException("higher"));
        eraser.leave(3, new IllegalStateException("first"));
        eraser.leave(3, new IllegalStateException("second"));
        eraser.leave(9, new IllegalStateException("highest"));

        assertEquals(
                "The records at offset 3 cannot be rewritten: first.",
                eraser.left().sentence());
    }
}
