package io.barnabas.console.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.barnabas.common.Time;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.search.CommitState;
import io.barnabas.common.search.Filter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

class BatchSearchTest {
    /** A message of format 0 without a key. */
    private static byte[] oldMessage(long offset, int codec, byte[] value) {
        ByteBuffer message = ByteBuffer.allocate(26 + value.length);
        message.putLong(offset).putInt(14 + value.length).putInt(0).putShort((short) codec);
        message.putInt(-1).putInt(value.length).put(value);
        CRC32 crc = new CRC32();
        crc.update(message.array(), 16, message.limit() - 16);
        return message.putInt(12, (int) crc.getValue()).array();
    }

    @Test
    void shouldNotSkipAnOldCompressedBatchWhenTheTimeIsUp() throws IOException {
        // Given
        ByteArrayOutputStream inner = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(inner)) {
            gzip.write(oldMessage(5, 0, new byte[1]));
            gzip.write(oldMessage(6, 0, new byte[1]));
        }
        MemoryRecords records = new MemoryRecords(ByteBuffer.wrap(oldMessage(6, 1, inner.toByteArray())));
        BatchSearch search = new BatchSearch(new Filter("", ""), 100, new Budget(Time.SYSTEM, 0, 0));

        // When
        assertFalse(search.search(0, records.firstBatch(), CommitState.COMMITTED, 5, 7, new Tally(), message -> true));

        // Then
        assertEquals(5, search.nextOffset());
    }
}
