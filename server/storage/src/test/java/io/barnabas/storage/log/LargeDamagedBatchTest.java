package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.storage.log.segment.LogSegment;
import io.barnabas.storage.log.segment.SegmentScan;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One flipped bit in the length of a batch must not make a scan allocate that much. */
class LargeDamagedBatchTest {
    private static final int LENGTH_AT = 8;
    private static final int ATTRIBUTES_AT = 22;
    private static final byte CONTROL = 0x20;

    @Test
    void shouldVerifyALargeBatchBeforeItIsLoaded(@TempDir Path root) throws IOException {
        // Given
        LogFixture fixture = new LogFixture(root);
        UnifiedLog log = fixture.create(Map.of("segment.bytes", "20000000", "max.message.bytes", "20000000"));
        log.appendAsLeader(fixture.batch(1, 16 << 20), 0);
        LogSegment segment = log.logSegments().get(0);
        SegmentScan scan = new SegmentScan(segment);
        assertEquals(0, scan.findOffsetByTimestamp(0, 0).offset());

        // When it looks like a marker, whose record recovery reads
        try (FileChannel file = FileChannel.open(segment.logFile(), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {CONTROL}), ATTRIBUTES_AT);
        }

        // Then
        assertThrows(CorruptRecordException.class, () -> scan.replay(0, 1, batch -> {}));
        assertThrows(CorruptRecordException.class, () -> scan.findOffsetByTimestamp(0, 0));
        assertThrows(CorruptRecordException.class, () -> scan.findMaxTimestamp(0));
        log.close();
    }

    @Test
    void shouldReadALargeBatchBeforeDamageOnlyIfItIsIntact(@TempDir Path root) throws IOException {
        // Given a small, a large and a small batch
        LogFixture fixture = new LogFixture(root);
        UnifiedLog log = fixture.create(Map.of("segment.bytes", "20000000", "max.message.bytes", "20000000"));
        LogSegment segment = log.logSegments().get(0);
        log.appendAsLeader(fixture.batch(1, 1), 0);
        int second = segment.size();
        log.appendAsLeader(fixture.batch(1, 16 << 20), 0);
        int third = segment.size();
        log.appendAsLeader(fixture.batch(1, 1), 0);
        LogFixture.locked(log, () -> log.local.roll(3));

        // When one bit adds 16 MiB to the lengths of the small ones
        try (FileChannel file = FileChannel.open(segment.logFile(), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {1}), third + LENGTH_AT);
            assertEquals(
                    third - second,
                    log.read(1, 1, FetchIsolation.LOG_END, true).records().sizeInBytes());
            file.write(ByteBuffer.wrap(new byte[] {1}), LENGTH_AT);
        }

        // Then
        assertThrows(CorruptRecordException.class, () -> log.read(0, 1, FetchIsolation.LOG_END, true));
        log.close();
    }
}
