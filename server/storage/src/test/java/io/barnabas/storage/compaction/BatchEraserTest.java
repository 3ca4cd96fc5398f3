package io.barnabas.storage.compaction;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.record.Compression;
import io.barnabas.common.record.CompressionType;
import io.barnabas.common.record.KeyHashes;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.compression.BufferSupplier;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BatchEraserTest {
    private static final KeyHashes ALICE =
            KeyHashes.of(new byte[KeyHashes.SECRET_BYTES], List.of("alice".getBytes(UTF_8)));
    private static final int CRC_POSITION = 17;

    private final CompactedLog log = new CompactedLog();
    private final BatchEraser eraser = eraser(Long.MAX_VALUE);

    private static BatchEraser eraser(long logEndOffset) {
        return new BatchEraser(ALICE.newMatcher(), Long.MAX_VALUE, logEndOffset, new BufferSupplier(1));
    }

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
    void shouldCountTheRecordsOfEachKey() {
        List<byte[]> keys = List.of("carol".getBytes(UTF_8), "dave".getBytes(UTF_8), "alice".getBytes(UTF_8));
        BatchEraser counting = new BatchEraser(
                KeyHashes.of(new byte[KeyHashes.SECRET_BYTES], keys).newMatcher(),
                Long.MAX_VALUE,
                Long.MAX_VALUE,
                new BufferSupplier(1));

        counting.inspect(log.append("alice=1", "bob=1", "carol=1"));
        counting.inspect(log.append("alice"));

        assertEquals(Map.of(0, 1L, 2, 2L), counting.recordsByKey());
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

    @Test
    void shouldFindAKeyBehindARecordThatDoesNotParse() {
        // Given a valid checksum, and a negative number of headers behind the key
        RecordBatch malformed = log.append("bob=1");
        malformed.buffer().put(malformed.sizeInBytes() - 1, (byte) 1);
        malformed.buffer().putInt(CRC_POSITION, (int) malformed.computeCrc());
        assertTrue(malformed.isValid());

        // When
        assertFalse(eraser.inspect(malformed));

        // Then
        assertEquals(0, eraser.left().offset());
        assertTrue(eraser.inspect(log.append("alice=1")));
    }

    @Test
    void shouldKeepTheLastRecordOfALogInACompressedBatchOfAnOldFormat() {
        log.appendLegacy((byte) 1, Compression.of(CompressionType.GZIP), "alice=1", "bob=1", "alice=2");

        log.batches.replaceAll(eraser(log.end)::erase);

        assertEquals(List.of("1:bob=1", "2:alice=2"), log.records());
    }
}
