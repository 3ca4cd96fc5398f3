package io.barnabas.server.handler.records;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.CompressionType;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatchBuilder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.record.Record;
import org.apache.kafka.common.utils.Time;
import org.junit.jupiter.api.Test;

class DownConverterTest {
    private static final int UNLIMITED = Integer.MAX_VALUE;

    private final long seed = Long.getLong("seed", 1);
    private final ByteArrayOutputStream batches = new ByteArrayOutputStream();
    private long next = 100;

    private MemoryRecords records() {
        return new MemoryRecords(ByteBuffer.wrap(batches.toByteArray()));
    }

    private void add(MemoryRecords records) {
        byte[] bytes = new byte[records.sizeInBytes()];
        records.buffer().get(bytes);
        batches.writeBytes(bytes);
        next = records.firstBatch().nextOffset();
    }

    private void addBatch(CompressionType type, int count, int valueSize) {
        RecordBatchBuilder builder = new RecordBatchBuilder(Compression.of(type)).baseOffset(next);
        for (int i = 0; i < count; i++) {
            byte[] key = i % 3 == 0 ? null : new byte[] {(byte) i};
            builder.append(1000 + i, key, new byte[valueSize], new Header("h", new byte[2]));
        }
        add(builder.build());
    }

    private void addMarker() {
        EndTransactionMarker marker = new EndTransactionMarker(ControlRecordType.COMMIT, 0);
        add(MemoryRecords.withEndTransactionMarker(next, 1000, 5, (short) 0, marker));
    }

    private static List<String> read(org.apache.kafka.common.record.Records records) {
        List<String> all = new ArrayList<>();
        for (Record record : records.records()) {
            record.ensureValid();
            all.add(record.offset() + " " + record.timestamp() + " " + record.keySize() + " " + record.valueSize());
        }
        return all;
    }

    @Test
    void shouldGiveOldConsumersTheRecordsThatKafkaGivesThem() throws IOException {
        Random random = new Random(seed);
        for (int round = 0; round < 100; round++) {
            // Given
            batches.reset();
            long first = next;
            for (int i = 0; i < 5; i++) {
                if (random.nextInt(4) == 0) {
                    addMarker();
                } else {
                    addBatch(CompressionType.forId(random.nextInt(4)), 1 + random.nextInt(9), random.nextInt(99));
                }
            }
            byte magic = (byte) random.nextInt(2);
            // Kafka repeats what lies below the offset in a compressed batch. Consumers drop it.
            long from = first;

            // When
            MemoryRecords converted = new DownConverter(magic, from, UNLIMITED).convert(records());

            // Then
            var theirs = org.apache.kafka.common.record.MemoryRecords.readableRecords(
                            records().buffer())
                    .downConvert(magic, from, Time.SYSTEM)
                    .records();
            var ours = org.apache.kafka.common.record.MemoryRecords.readableRecords(converted.buffer());
            assertEquals(read(theirs), read(ours), "seed " + seed + " round " + round);
        }
    }

    @Test
    void shouldLeaveOutWhatLiesBelowTheOffset() throws IOException {
        addBatch(CompressionType.NONE, 4, 1);
        addBatch(CompressionType.GZIP, 4, 1);
        MemoryRecords uncompressed = new DownConverter((byte) 1, 102, UNLIMITED).convert(records());
        assertEquals(102, uncompressed.records().iterator().next().offset());
        MemoryRecords compressed = new DownConverter((byte) 1, 106, UNLIMITED).convert(records());
        assertEquals(106, compressed.records().iterator().next().offset());
    }

    @Test
    void shouldStopAtItsLimit() throws IOException {
        for (int i = 0; i < 10; i++) {
            addBatch(CompressionType.NONE, 1, 1000);
        }
        MemoryRecords converted = new DownConverter((byte) 0, 100, 2500).convert(records());
        int count = 0;
        for (var ignored : converted.records()) {
            count++;
        }
        assertEquals(3, count);
    }

    @Test
    void shouldEndBeforeWhatItCannotConvert() throws IOException {
        addBatch(CompressionType.NONE, 1, 10);
        addBatch(CompressionType.ZSTD, 1, 10);
        MemoryRecords converted = new DownConverter((byte) 1, 100, UNLIMITED).convert(records());
        assertEquals(100, converted.firstBatch().lastOffset());
        batches.reset();
        addBatch(CompressionType.ZSTD, 1, 10);
        expect(Errors.UNSUPPORTED_COMPRESSION_TYPE);
        batches.reset();
        addBatch(CompressionType.GZIP, 1, 70 * 1024 * 1024);
        expect(Errors.MESSAGE_TOO_LARGE);
    }

    @Test
    void shouldConvertALargeBatchThatCompressesWell() throws IOException {
        // Given
        addBatch(CompressionType.SNAPPY, 8, 1024 * 1024);
        DownConverter converter = new DownConverter((byte) 1, 100, UNLIMITED);
        // When
        converter.convert(records());
        // Then
        assertEquals(8, converter.convertedRecords());
    }

    private void expect(Errors error) {
        DownConverter converter = new DownConverter((byte) 1, 0, UNLIMITED);
        assertEquals(
                error,
                assertThrows(ApiException.class, () -> converter.convert(records()))
                        .error());
    }
}
