package io.barnabas.sql.format;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.SchemaId;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.avro.AvroSchema;
import io.barnabas.schema.client.SchemaRegistryException;
import io.barnabas.schema.json.JsonSchema;
import io.barnabas.schema.protobuf.ProtobufSchema;
import io.barnabas.schema.serde.BinaryInput;
import io.barnabas.schema.serde.MessageIndexes;
import io.barnabas.schema.serde.RecordFormatException;
import io.barnabas.schema.serde.SchemaPrefix;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.logical.RowType;

/** Detects the format of a topic's values: the one that most values of a sample have. */
public final class FormatDetector {
    /** The number of unknown schema ids after which no more are looked up. Binary data can look like a different id in each record. */
    private static final int MAX_UNKNOWN_IDS = 20;

    private final Schemas schemas;
    private final MessageIndexes messages;

    /**
     * @param registry finds a schema. It is only asked if the values seem to have schemas.
     * @param settings the settings of {@link MessageIndexes}
     */
    public FormatDetector(Function<SchemaId, SchemaText> registry, Map<String, String> settings) {
        this.schemas = new Schemas(registry);
        this.messages = new MessageIndexes(settings);
    }

    /**
     * The form of values.
     *
     * @param values one or more values, the newest last. The id of a schema is in front, also if the record has it in a
     *     header.
     * @param newer gives a later version of a schema of the values, or null
     * @throws IOException if the values need a schema that cannot be used. The message says why.
     */
    public TopicFormat detect(List<byte[]> values, UnaryOperator<SchemaId> newer) throws IOException {
        List<byte[]> prefixed = values.stream().filter(SchemaPrefix::isPresent).toList();
        int plainObjects = objects(values.stream()
                        .filter(value -> !SchemaPrefix.isPresent(value))
                        .toList())
                .size();
        int rivals = Math.max(plainObjects, values.size() - prefixed.size() - plainObjects);
        try {
            List<byte[]> known = prefixed.size() < rivals ? List.of() : withKnownSchema(prefixed);
            if (!known.isEmpty() && known.size() >= rivals) {
                return withTime(ofValues(mostFrequentType(known), newer), values);
            }
        } catch (SchemaRegistryException | RecordFormatException e) {
            throw new IOException("its records have schemas. " + e.getMessage(), e);
        }
        List<JsonNode> objects = objects(values);
        if (objects.size() * 2 >= values.size()) {
            return withTime(new TopicFormat(TopicFormat.Kind.JSON, JsonTypes.ofObjects(objects), null), values);
        }
        boolean isText = values.stream().filter(TextReader::isText).count() * 2 >= values.size();
        return TopicFormat.whole(isText ? JsonTypes.TEXT : JsonTypes.BYTES);
    }

    /**
     * The form that the values of an empty topic will have.
     *
     * @throws IOException if the schema cannot be used. The message says why.
     */
    public TopicFormat ofSchema(SchemaId id) throws IOException {
        try {
            return ofSchema(id, List.of(0), List.of()).withDeclaredTime();
        } catch (RecordFormatException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static List<JsonNode> objects(List<byte[]> values) {
        List<JsonNode> objects = new ArrayList<>();
        for (byte[] value : values) {
            try {
                objects.add(JsonReader.parse(value));
            } catch (IOException e) {
                // The query will report it.
            }
        }
        return objects;
    }

    /** Leaves out the values whose first bytes only look like the id of a schema. */
    private List<byte[]> withKnownSchema(List<byte[]> values) {
        Map<SchemaId, Long> counts =
                values.stream().collect(Collectors.groupingBy(SchemaPrefix::schemaId, Collectors.counting()));
        List<SchemaId> ids = new ArrayList<>(counts.keySet());
        ids.sort(Comparator.comparing(counts::get, Comparator.reverseOrder()));
        Set<SchemaId> known = new HashSet<>();
        for (int i = 0; i < ids.size() && i - known.size() < MAX_UNKNOWN_IDS; i++) {
            if (schemas.find(ids.get(i)) != null) {
                known.add(ids.get(i));
            }
        }
        return values.stream()
                .filter(value -> known.contains(SchemaPrefix.schemaId(value)))
                .toList();
    }

    /** The values whose schemas are versions of the most frequent type. */
    private List<byte[]> mostFrequentType(List<byte[]> values) {
        return values.stream()
                .collect(Collectors.groupingBy(
                        value -> typeName(SchemaPrefix.schemaId(value), value),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .max(Comparator.comparingInt(List::size))
                .orElseThrow();
    }

    private String typeName(SchemaId id, byte[] value) {
        ParsedSchema schema = schemas.get(id);
        return switch (schema.type()) {
            case AVRO -> "Avro " + ((AvroSchema) schema).schema().getName();
            case JSON -> "JSON";
            case PROTOBUF -> "Protobuf " + messageName((ProtobufSchema) schema, value);
        };
    }

    private String messageName(ProtobufSchema schema, byte[] value) {
        try {
            return messages.message(schema, messagePath(value)).getFullName();
        } catch (RecordFormatException e) {
            return "";
        }
    }

    private static List<Integer> messagePath(byte[] value) {
        return MessageIndexes.read(new BinaryInput(value, SchemaPrefix.size(value)));
    }

    /**
     * Returns the value with the newest schema, which need not be the last one. GUIDs have no order, so the one that appeared last wins.
     */
    private static byte[] withNewestSchema(List<byte[]> values) {
        Set<SchemaId> seen = new HashSet<>();
        byte[] newest = values.get(0);
        for (byte[] value : values) {
            SchemaId id = SchemaPrefix.schemaId(value);
            if (seen.add(id)
                    && (id.guid() != null
                            || id.id() > SchemaPrefix.schemaId(newest).id())) {
                newest = value;
            }
        }
        return newest;
    }

    private TopicFormat ofValues(List<byte[]> values, UnaryOperator<SchemaId> newer) throws IOException {
        byte[] newest = withNewestSchema(values);
        SchemaId id = SchemaPrefix.schemaId(newest);
        List<Integer> path = schemas.get(id) instanceof ProtobufSchema ? messagePath(newest) : List.of();
        SchemaId latest = newer.apply(id);
        if (latest != null && typeName(latest, newest).equals(typeName(id, newest))) {
            try {
                return ofSchema(latest, path, values);
            } catch (IOException e) {
                // A version that is no table, and that may have no records, must not hide those of the sample.
                return ofSchema(id, path, values);
            }
        }
        return ofSchema(id, path, values);
    }

    private TopicFormat ofSchema(SchemaId id, List<Integer> path, List<byte[]> values) throws IOException {
        ParsedSchema schema = schemas.get(id);
        return switch (schema.type()) {
            case AVRO -> new TopicFormat(TopicFormat.Kind.AVRO, AvroTypes.row(((AvroSchema) schema).schema()), id);
            case JSON -> {
                RowType row = JsonSchemaTypes.row((JsonSchema) schema);
                RowType sample = JsonTypes.ofObjects(objects(values));
                yield new TopicFormat(
                        TopicFormat.Kind.JSON_SCHEMA,
                        row == null ? sample : (RowType) JsonSchemaTypes.withMeasurements(row, sample),
                        id);
            }
            case PROTOBUF -> {
                RowType row = ProtobufRows.row(messages.message((ProtobufSchema) schema, path));
                yield new TopicFormat(TopicFormat.Kind.PROTOBUF, row, id, new ProtobufMessage(path, messages));
            }
        };
    }

    /** Checks whether the field {@code ts} holds a time in all values. */
    private TopicFormat withTime(TopicFormat format, List<byte[]> values) {
        RowType row = format.row();
        int index = row.getFieldIndex(TopicFormat.TIME_FIELD);
        if (index < 0) {
            return format;
        }
        RowData.FieldGetter field = RowData.createFieldGetter(row.getTypeAt(index), index);
        ValueReader reader = format.newReader(schemas);
        TimeForm form = null;
        int digits = TopicFormat.WINDOW_DIGITS;
        for (byte[] value : values) {
            Object time;
            try {
                time = field.getFieldOrNull(reader.read(value, fields -> {}));
            } catch (IOException | UnfitValueException e) {
                continue;
            }
            if (time != null) {
                form = TimeForm.of(time);
                if (form == null) {
                    return format;
                }
                digits = Math.max(digits, form.digits(time));
            }
        }
        return form == null ? format : format.withTime(form, digits);
    }
}
