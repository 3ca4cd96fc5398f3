package io.barnabas.sql.format;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.SchemaId;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.avro.AvroSchema;
import io.barnabas.schema.client.SchemaRegistryClient;
import io.barnabas.schema.client.SchemaRegistryException;
import io.barnabas.schema.serde.SchemaPrefix;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.flink.formats.avro.typeutils.AvroSchemaConverter;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.RowType;

/** Finds the form of a topic's values from some of them. */
public final class FormatDetector {
    private static final int SCHEMA_NOT_FOUND = 40403;

    private final Map<String, String> registry;

    /** @param registry the settings of its client. The registry is only asked about values with schemas. */
    public FormatDetector(Map<String, String> registry) {
        this.registry = Map.copyOf(registry);
    }

    /**
     * The form of values.
     *
     * @param values at least one, the newest last
     * @throws IOException if the values need a schema that cannot be used. The message says why.
     */
    public TopicFormat detect(List<byte[]> values) throws IOException {
        List<JsonNode> objects = new ArrayList<>();
        for (byte[] value : values) {
            try {
                objects.add(JsonReader.parse(value));
            } catch (IOException e) {
                // The query will skip it, too.
                continue;
            }
        }
        if (objects.size() * 2 >= values.size()) {
            return withTime(TopicFormat.Kind.JSON, JsonTypes.ofObjects(objects), null, values);
        }
        byte[] newest = values.get(values.size() - 1);
        SchemaText schema = SchemaPrefix.isPresent(newest) ? schema(SchemaPrefix.schemaId(newest)) : null;
        return schema == null ? TopicFormat.text() : avro(SchemaPrefix.schemaId(newest), schema, values);
    }

    /** The schema, or null if the registry does not have it. Then the zero at the beginning of the value is not a header. */
    private SchemaText schema(SchemaId id) throws IOException {
        try {
            return new SchemaRegistryClient(registry).byId(id);
        } catch (SchemaRegistryException e) {
            if (e.errorCode() == SCHEMA_NOT_FOUND) {
                return null;
            }
            throw new IOException("its records have schemas. " + e.getMessage(), e);
        }
    }

    private TopicFormat avro(SchemaId id, SchemaText text, List<byte[]> values) throws IOException {
        if (text.type() != SchemaType.AVRO) {
            throw new IOException("its records have schemas of the type " + text.type() + ", which is not supported");
        }
        try {
            Schema schema = AvroSchema.parse(text).schema();
            LogicalType type = AvroSchemaConverter.convertToDataType(schema.toString(), false)
                    .getLogicalType();
            if (!(type instanceof RowType row)) {
                throw new IOException("its values are not Avro records but have the type " + schema.getType());
            }
            return withTime(TopicFormat.Kind.AVRO, row, new TopicFormat.AvroText(id.id(), schema.toString()), values);
        } catch (InvalidSchemaException | UnsupportedOperationException | IllegalArgumentException e) {
            throw new IOException("the schema " + id + " of its records cannot be used. " + e.getMessage(), e);
        }
    }

    /** Checks whether the field {@code ts} holds a time in all values. */
    private TopicFormat withTime(TopicFormat.Kind kind, RowType row, TopicFormat.AvroText avro, List<byte[]> values) {
        TopicFormat format = new TopicFormat(kind, row, avro, null);
        int index = row.getFieldIndex(TopicFormat.TIME_FIELD);
        if (index < 0) {
            return format;
        }
        RowData.FieldGetter field = RowData.createFieldGetter(row.getTypeAt(index), index);
        ValueReader reader = format.newReader(registry);
        TimeForm form = null;
        for (byte[] value : values) {
            Object time;
            try {
                time = field.getFieldOrNull(reader.read(value));
            } catch (IOException e) {
                continue;
            }
            if (time != null) {
                form = TimeForm.of(time);
                if (form == null) {
                    return format;
                }
            }
        }
        return new TopicFormat(kind, row, avro, form);
    }
}
