package io.barnabas.storage.validation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.CompressionType;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.common.record.SchemaId;
import io.barnabas.common.record.compression.BufferSupplier;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.record.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The schema ids of single batches. */
class RecordSchemasTest {
    private static final int MAX_MESSAGE_SIZE = 1_000_000;

    private final Set<Integer> requested = new TreeSet<>();
    private final Set<SchemaId> questions = new HashSet<>();
    private final Map<Integer, SchemaIds.Result> responses = new HashMap<>();
    private final SchemaIds schemaIds = new SchemaIds() {
        @Override
        public boolean isKnown(SchemaId id) {
            return id.id() == 1 || id.equals(SchemaId.of(5000).in("t-value")) || new UUID(0, 1).equals(id.guid());
        }

        @Override
        public CompletableFuture<Result> query(SchemaId id) {
            assertTrue(questions.add(id), "asked once");
            requested.add(id.id());
            return CompletableFuture.completedFuture(responses.getOrDefault(id.id(), Result.UNKNOWN));
        }
    };

    private static byte[] withSchema(int id) {
        return ByteBuffer.allocate(9).put((byte) 0).putInt(id).putInt(-1).array();
    }

    private RecordValidationException verdict(SchemaFields fields, MemoryRecords records) {
        return RecordSchemas.read("t", records, fields, schemaIds, MAX_MESSAGE_SIZE, BufferSupplier.NO_CACHING)
                .verdict()
                .join();
    }

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void shouldNameTheRecordsWithoutAValidSchemaId(CompressionType type) {
        // Given
        responses.put(2, SchemaIds.Result.EXISTS);
        MemoryRecords records = new RecordBatchBuilder(Compression.of(type))
                .append(0, null, withSchema(1))
                .append(0, null, withSchema(77))
                .append(0, null, (byte[]) null)
                .append(0, withSchema(1), "{\"no\": \"schema\"}".getBytes(UTF_8))
                .append(0, null, new byte[] {0, 0, 0, 1})
                .append(0, null, withSchema(2))
                .append(0, "a key".getBytes(UTF_8), withSchema(1))
                .append(0, null, withSchema(77))
                .build();

        // When
        RecordValidationException refusal = verdict(SchemaFields.VALUE, records);

        // Then
        assertEquals(Errors.INVALID_RECORD, refusal.error());
        assertEquals(
                List.of(
                        new RecordError(1, "The schema registry does not know the schema id 77 of the value"),
                        new RecordError(
                                3, "The value does not begin with a zero byte and a schema id, or a 1 and a GUID"),
                        new RecordError(4, "The value has only 4 bytes, too few for a schema id"),
                        new RecordError(7, "The schema registry does not know the schema id 77 of the value")),
                refusal.recordErrors());
        assertTrue(refusal.getMessage().contains("schema id 77"), refusal.getMessage());
        assertEquals(Set.of(2, 77), requested);
    }

    private static byte[] withGuid(long guid) {
        return ByteBuffer.allocate(17).put((byte) 1).putLong(0).putLong(guid).array();
    }

    private static Header ofValue(byte[] bytes) {
        return new Header("__value_schema_id", bytes);
    }

    /** There are enough records for fields to cross the end of the cursor's window. */
    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void shouldAcceptGuidsAndHeaders(CompressionType type) {
        RecordBatchBuilder builder = new RecordBatchBuilder(Compression.of(type));
        for (int i = 0; i < 3_000; i++) {
            builder.append(0, withGuid(1), withGuid(1), new Header("__value_schema_id2", null))
                    .append(0, new byte[0], withSchema(1), new Header("__key_schema_id", withGuid(1)))
                    .append(0, null, new byte[i % 50], new Header("other", null), ofValue(withSchema(1)))
                    .append(0, null, withSchema(77), ofValue(withGuid(1)))
                    .append(0, null, (byte[]) null, ofValue(withGuid(2)));
        }

        assertNull(verdict(SchemaFields.KEY_AND_VALUE, builder.build()));
        assertEquals(Set.of(), requested);
    }

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void shouldRefuseEveryRecordForWhichADeserializerFindsNoSchema(CompressionType type) {
        // Given
        MemoryRecords records = new RecordBatchBuilder(Compression.of(type))
                .append(0, null, withSchema(1), ofValue(withGuid(2)))
                .append(0, null, withSchema(1), ofValue(withGuid(2)), ofValue(withGuid(1)))
                .append(0, null, withSchema(1), ofValue(withGuid(1)), ofValue(withGuid(2)))
                .append(0, null, withSchema(1), ofValue(null))
                .append(0, null, withSchema(1), ofValue(new byte[] {1, 0, 0, 0, 0, 1}))
                .append(0, null, withGuid(2))
                .append(0, null, new byte[0], new Header("__key_schema_id", withGuid(1)))
                .append(0, null, new byte[0], new Header("__value_schema_id2", withGuid(1)))
                .build();

        // When
        List<RecordError> errors = verdict(SchemaFields.VALUE, records).recordErrors();

        // Then
        assertEquals(
                List.of(0, 1, 2, 3, 4, 5, 6, 7),
                errors.stream().map(RecordError::batchIndex).toList());
        assertEquals(
                new RecordError(
                        0,
                        "The schema registry does not know the schema id " + new UUID(0, 2)
                                + " of the header __value_schema_id"),
                errors.get(0));
    }

    @Test
    void shouldCheckKeysAndValuesApart() {
        MemoryRecords keyOnly = new RecordBatchBuilder(Compression.NONE)
                .append(0, withSchema(1), "text".getBytes(UTF_8))
                .append(0, null, "text".getBytes(UTF_8))
                .build();
        assertNull(verdict(SchemaFields.KEY, keyOnly));
        assertEquals(
                2, verdict(SchemaFields.KEY_AND_VALUE, keyOnly).recordErrors().size());
        assertEquals(Set.of(), requested);
    }

    @Test
    void shouldHaveTheProducerRetryIfTheRegistryDoesNotAnswer() {
        // Given
        responses.put(2, SchemaIds.Result.NONE);
        MemoryRecords undecided = new RecordBatchBuilder(Compression.NONE)
                .append(0, null, withSchema(2))
                .build();

        // When
        RecordValidationException refusal = verdict(SchemaFields.VALUE, undecided);

        // Then
        assertEquals(Errors.NOT_ENOUGH_REPLICAS, refusal.error());
        assertEquals(List.of(), refusal.recordErrors());
    }

    /** A client could have the broker ask for millions of ids otherwise. */
    @Test
    void shouldLookUpALimitedNumberOfIds() {
        // Given
        RecordBatchBuilder builder = new RecordBatchBuilder(Compression.NONE);
        for (int id = 100; id < 300; id++) {
            builder.append(0, null, withSchema(id));
            responses.put(id, SchemaIds.Result.EXISTS);
        }

        // When
        RecordValidationException refusal = verdict(SchemaFields.VALUE, builder.build());

        // Then
        assertEquals(100, requested.size());
        assertEquals(Errors.NOT_ENOUGH_REPLICAS, refusal.error());
    }

    @Test
    void shouldReadMessagesOfOldFormats() {
        var old = org.apache.kafka.common.record.MemoryRecords.withRecords(
                (byte) 1,
                org.apache.kafka.common.compress.Compression.gzip().build(),
                new SimpleRecord(withSchema(1)),
                new SimpleRecord(withSchema(5)));
        RecordValidationException refusal = verdict(SchemaFields.VALUE, new MemoryRecords(old.buffer()));
        assertEquals(1, refusal.recordErrors().get(0).batchIndex());
    }

    /** The validator of the log refuses them, with an error that makes producers send them again. */
    @Test
    void shouldLeaveDamagedBatchesToTheValidator() {
        MemoryRecords damaged = new RecordBatchBuilder(Compression.NONE)
                .append(0, null, withSchema(1))
                .build();
        int last = damaged.sizeInBytes() - 2;
        damaged.buffer().put(last, (byte) ~damaged.buffer().get(last));
        assertNull(verdict(SchemaFields.KEY_AND_VALUE, damaged));
        assertFalse(damaged.firstBatch().isValid());
    }

    @Test
    void shouldLookUpAnIdWithTheSubjectOfItsKeyOrValue() {
        MemoryRecords records = new RecordBatchBuilder(Compression.NONE)
                .append(1000, withSchema(5000), withSchema(5000))
                .build();

        assertNull(verdict(SchemaFields.of(false, true), records));
        assertEquals(
                Errors.INVALID_RECORD,
                verdict(SchemaFields.KEY_AND_VALUE, records).error());
        assertEquals(Set.of(SchemaId.of(5000).in("t-key")), questions);
    }
}
