package io.barnabas.storage.validation;

import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.BatchRewriter;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.InvalidRecordException;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.RecordCursor;
import io.barnabas.common.record.SchemaId;
import io.barnabas.common.record.UpConverter;
import io.barnabas.common.record.compression.BufferSupplier;
import io.barnabas.storage.validation.SchemaIds.Result;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The schema ids in a producer's batch. Keys and values must begin with a {@link SchemaId}, unless a header has it. As in
 * deserializers, the header wins. A missing key or value has no schema.
 */
public final class RecordSchemas {
    /** The most unknown ids of one batch that are looked up. Normal batches have one or two. */
    private static final int MAX_IDS = 100;

    private static final int MAX_ERRORS = RecordChecks.MAX_RECORD_ERRORS;
    private static final int SHOWN_ERRORS = 3;
    private static final int HEAP_PER_ERROR = 256;

    private final SchemaIds schemaIds;
    private final List<RecordError> errors = new ArrayList<>();
    /** For each id that is not known yet, the errors if it does not exist. */
    private final Map<SchemaId, List<RecordError>> unknown = new LinkedHashMap<>();

    private boolean hasTooManyIds;
    /** The position of the current record in the batch. */
    private int index;

    private RecordSchemas(SchemaIds schemaIds) {
        this.schemaIds = schemaIds;
    }

    /**
     * Reads all records of a batch, and decompresses them for that. It keeps nothing of a batch that cannot be read,
     * because {@link LogValidator} refuses it with a better error.
     *
     * @param maxMessageSize the largest batch that the topic accepts, in bytes
     * @param buffers where decompression takes its arrays from
     */
    public static RecordSchemas read(
            String topic,
            MemoryRecords records,
            SchemaFields fields,
            SchemaIds schemaIds,
            int maxMessageSize,
            BufferSupplier buffers) {
        RecordSchemas schemas = new RecordSchemas(schemaIds);
        try {
            RecordBatch batch = records.firstBatch();
            if (batch != null && batch.magic() < RecordBatch.MAGIC_VALUE_V2) {
                batch = UpConverter.convert(records, null, maxMessageSize, buffers)
                        .firstBatch();
            }
            if (batch != null && batch.isValid()) {
                schemas.read(topic, batch, fields, buffers);
            }
        } catch (InvalidRecordException | CorruptRecordException | BatchRewriter.BatchTooLargeException e) {
            return new RecordSchemas(schemaIds);
        }
        return schemas;
    }

    private void read(String topic, RecordBatch batch, SchemaFields fields, BufferSupplier buffers) {
        Field key = new Field(topic, "key", SchemaId.KEY_HEADER);
        Field value = new Field(topic, "value", SchemaId.VALUE_HEADER);
        RecordCursor.StartListener listener = new RecordCursor.StartListener() {
            @Override
            public void onKeyAndValue(ByteBuffer keyStart, ByteBuffer valueStart) {
                key.begin(fields.key() ? keyStart : null);
                value.begin(fields.value() ? valueStart : null);
            }

            @Override
            public void onHeader(ByteBuffer name, ByteBuffer start) {
                key.onHeader(name, start);
                value.onHeader(name, start);
            }
        };
        try (RecordCursor cursor = RecordCursor.withStarts(batch, buffers, listener)) {
            for (; cursor.next(); index++) {
                key.end();
                value.end();
            }
        }
    }

    /** The key or the value of the current record. */
    private final class Field {
        private final String name;
        private final String subject;
        private final String headerName;
        private final ByteBuffer header;
        /** The first bytes of the field; null if it is missing or not validated. */
        private @Nullable ByteBuffer start;

        private boolean hasHeader;

        Field(String topic, String name, String header) {
            this.name = name;
            this.subject = topic + "-" + name;
            this.headerName = "header " + header;
            this.header = ByteBuffer.wrap(header.getBytes(StandardCharsets.UTF_8));
        }

        void begin(@Nullable ByteBuffer start) {
            this.start = start;
            hasHeader = false;
        }

        /**
         * Checks a header if it names the field's schema. Every such header is checked, because some deserializers read the first and
         * others the last.
         */
        void onHeader(ByteBuffer found, ByteBuffer value) {
            if (start != null && found.equals(header)) {
                hasHeader = true;
                check(headerName, subject, value);
            }
        }

        void end() {
            if (start != null && !hasHeader) {
                check(name, subject, start);
            }
        }
    }

    private void check(String field, String subject, @Nullable ByteBuffer start) {
        SchemaId id = start == null ? null : SchemaId.read(start);
        if (id != null) {
            if (!schemaIds.isKnown(id) && !schemaIds.isKnown(id.in(subject))) {
                onUnknown(field, id.in(subject));
            }
        } else if (start != null && start.limit() <= Integer.BYTES) {
            add(errors, "The " + field + " has only " + start.limit() + " bytes, too few for a schema id");
        } else {
            add(errors, "The " + field + " does not begin with a zero byte and a schema id, or a 1 and a GUID");
        }
    }

    private void onUnknown(String field, SchemaId id) {
        List<RecordError> ofId = unknown.get(id);
        if (ofId == null) {
            if (unknown.size() == MAX_IDS) {
                hasTooManyIds = true;
                return;
            }
            ofId = new ArrayList<>();
            unknown.put(id, ofId);
        }
        add(ofId, "The schema registry does not know the schema id " + id + " of the " + field);
    }

    private void add(List<RecordError> list, String message) {
        if (list.size() < MAX_ERRORS) {
            list.add(new RecordError(index, message));
        }
    }

    /** An estimate of the heap of the errors that it keeps for the verdict. */
    public long heapBytes() {
        long count = errors.size();
        for (List<RecordError> ofId : unknown.values()) {
            count += ofId.size();
        }
        return count * HEAP_PER_ERROR;
    }

    /**
     * Decides about the batch, after requests to the registry if there are ids that are not known yet.
     *
     * @return completes with null if all ids exist, else with the error for the producer; never fails
     */
    public CompletableFuture<RecordValidationException> verdict() {
        Map<SchemaId, CompletableFuture<Result>> answers = new LinkedHashMap<>();
        unknown.keySet().forEach(id -> answers.put(id, schemaIds.query(id)));
        return Futures.all(answers.values()).thenApply(nothing -> {
            boolean isAnswered = !hasTooManyIds;
            for (Map.Entry<SchemaId, CompletableFuture<Result>> result : answers.entrySet()) {
                switch (result.getValue().join()) {
                    case EXISTS -> {}
                    case UNKNOWN -> errors.addAll(unknown.get(result.getKey()));
                    case NONE -> isAnswered = false;
                }
            }
            return !errors.isEmpty() ? refusal() : isAnswered ? null : noResponse();
        });
    }

    private RecordValidationException refusal() {
        List<RecordError> inOrder = errors.stream()
                .sorted(Comparator.comparingInt(RecordError::batchIndex))
                .limit(MAX_ERRORS)
                .toList();
        return new RecordValidationException(
                Errors.INVALID_RECORD,
                "Records without a valid schema id have been rejected. The first of them: "
                        + inOrder.subList(0, Math.min(inOrder.size(), SHOWN_ERRORS)),
                inOrder);
    }

    /**
     * Creates the error for ids that could not be checked. All producers retry after this error, and none refreshes its metadata because of
     * it.
     */
    private static RecordValidationException noResponse() {
        return new RecordValidationException(
                Errors.NOT_ENOUGH_REPLICAS,
                "The schema ids of the records cannot be checked, because the schema registry does not answer",
                List.of());
    }
}
