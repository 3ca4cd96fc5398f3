package io.barnabas.sql.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NumericNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.schema.SchemaId;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.avro.AvroSchema;
import io.barnabas.schema.serde.SchemaPrefix;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import org.apache.avro.Schema;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.types.Row;

/** Writes rows as values of a topic. An instance belongs to one thread. */
public final class RowWriter {
    private final TopicFormat format;
    private final RowData.FieldGetter[] columns;
    private final Function<RowData, Row> toRow;
    private final Function<RowData, byte[]> encoder;

    /**
     * @param format any for which {@link #canWrite} is true
     * @param toRow converts Flink's internal data with the type {@link TopicFormat#row}
     * @param registry finds a schema
     */
    public RowWriter(TopicFormat format, Function<RowData, Row> toRow, Function<SchemaId, SchemaText> registry) {
        this.format = format;
        this.toRow = toRow;
        RowType types = format.columns();
        columns = new RowData.FieldGetter[types.getFieldCount()];
        for (int i = 0; i < columns.length; i++) {
            columns[i] = RowData.createFieldGetter(types.getTypeAt(i), i);
        }
        List<String> names = format.row().getFieldNames();
        encoder = switch (format.kind()) {
            case TEXT ->
                row -> columns[0].getFieldOrNull(row) instanceof StringData text ? text.toBytes() : row.getBinary(0);
            case JSON ->
                row -> RowToJson.text(RowToJson.object(toRow.apply(row), names)).getBytes(StandardCharsets.UTF_8);
            case AVRO -> {
                Schema schema = ((AvroSchema) new Schemas(registry).get(format.schema())).schema();
                yield row -> prefixed(AvroEncoder.encode(schema, RowToJson.object(toRow.apply(row), names)));
            }
            default -> throw new IllegalArgumentException("Cannot write " + format.kind());
        };
    }

    /** Whether rows can become valid values. A JSON schema has rules that columns do not express. */
    public static boolean canWrite(TopicFormat format) {
        return format.schema() == null || format.kind() == TopicFormat.Kind.AVRO;
    }

    /** The value of {@link SchemaPrefix#VALUE_HEADER}, or null. Serializers put a GUID there, and an id in front of the value. */
    public byte[] schemaHeader() {
        SchemaId id = format.schema();
        return id == null || id.guid() == null ? null : SchemaPrefix.of(id);
    }

    private byte[] prefixed(byte[] value) {
        return format.schema().guid() == null
                ? SchemaPrefix.prepend(format.schema().id(), value)
                : value;
    }

    /** @throws IllegalArgumentException if the schema does not allow a value */
    public byte[] write(RowData row) {
        return encoder.apply(fields(row));
    }

    /** Some columns of a row as a JSON object. It is the same for each format and each version of a schema. */
    public byte[] key(RowData row, int[] keyColumns) {
        Row fields = toRow.apply(fields(row));
        ObjectNode key = JsonNodeFactory.instance.objectNode();
        for (int column : keyColumns) {
            JsonNode value = RowToJson.value(fields.getField(column));
            // A later run finds another type in the target, such as DOUBLE for the DECIMAL 10.50.
            if (value instanceof NumericNode number && !number.isNaN()) {
                value = DecimalNode.valueOf(number.decimalValue().stripTrailingZeros());
            }
            key.set(format.row().getFields().get(column).getName(), value);
        }
        return RowToJson.text(key).getBytes(StandardCharsets.UTF_8);
    }

    private RowData fields(RowData row) {
        GenericRowData fields = new GenericRowData(columns.length);
        for (int i = 0; i < columns.length; i++) {
            fields.setField(i, columns[i].getFieldOrNull(row));
        }
        int time = format.timeIndex();
        if (time >= 0 && !row.isNullAt(time)) {
            fields.setField(time, format.time().write(row.getTimestamp(time, format.timeDigits())));
        }
        return fields;
    }
}
