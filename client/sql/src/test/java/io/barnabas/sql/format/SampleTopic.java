package io.barnabas.sql.format;

import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.SchemaId;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.avro.AvroSchema;
import io.barnabas.schema.client.SchemaRegistryException;
import io.barnabas.schema.serde.AvroJson;
import io.barnabas.schema.serde.SchemaPrefix;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.conversion.DataStructureConverter;
import org.apache.flink.table.data.conversion.DataStructureConverters;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.utils.TypeConversions;
import org.apache.flink.types.Row;

/** The values of a topic, and a registry with their schemas. In all texts, ' stands for ". */
final class SampleTopic {
    final Map<SchemaId, SchemaText> schemas = new HashMap<>();
    final List<byte[]> values = new ArrayList<>();
    final Map<String, String> settings = new HashMap<>();
    /** The latest version of the subject, if it is newer than those of the values. */
    SchemaId newer;
    /** The columns of CREATE TABLE, or null. */
    RowType declared;

    SchemaText byId(SchemaId id) {
        if (!schemas.containsKey(id)) {
            throw new SchemaRegistryException("Schema not found", 40_403, null);
        }
        return schemas.get(id);
    }

    /** Returns the id. */
    int register(SchemaType type, String text) {
        return register(SchemaText.of(type, quoted(text)));
    }

    int register(SchemaText schema) {
        schemas.put(SchemaId.of(schemas.size() + 1), schema);
        return schemas.size();
    }

    int registerRecord(String fields) {
        return register(SchemaType.AVRO, "{'type':'record','name':'R','fields':[" + fields + "]}");
    }

    /** @param json in Avro's JSON encoding, which has the stored values of logical types */
    byte[] addAvro(int id, String json) throws InvalidSchemaException {
        return add(id, AvroJson.fromJson(AvroSchema.parse(byId(SchemaId.of(id))).schema(), quoted(json)));
    }

    byte[] add(int id, byte[] encoded) {
        values.add(SchemaPrefix.prepend(id, encoded));
        return values.get(values.size() - 1);
    }

    static byte[] bytes(String text) {
        return quoted(text).getBytes(StandardCharsets.UTF_8);
    }

    static String quoted(String text) {
        return text.replace('\'', '"');
    }

    TopicFormat format() throws IOException {
        TopicFormat found = new FormatDetector(this::byId, settings).detect(values, id -> newer);
        return declared == null ? found : found.withColumns(declared);
    }

    String columns() throws IOException {
        return format().columns().asSummaryString().replace("`", "");
    }

    RowData read(byte[] value) throws IOException {
        return format().newReader(this::byId).read(value, fields -> {});
    }

    /** The field that a copy of all columns would lack, or null. */
    String unknownField(byte[] value) throws IOException {
        TopicFormat format = format();
        AtomicReference<String> field = new AtomicReference<>();
        format.newReader(this::byId)
                .read(value, fields -> field.set(new Losses(true, Set.of()).unknownField(format.row(), fields)));
        return field.get();
    }

    byte[] write(RowData row) throws IOException {
        TopicFormat format = format();
        return new RowWriter(format, data -> external(format, data), this::byId).write(row);
    }

    /** The value as a query prints it. */
    String json(byte[] value) throws IOException {
        TopicFormat format = format();
        return RowToJson.text(RowToJson.object(
                        external(format, read(value)), format.row().getFieldNames()))
                .replace('"', '\'');
    }

    static Row external(TopicFormat format, RowData row) {
        DataStructureConverter<Object, Object> converter =
                DataStructureConverters.getConverter(TypeConversions.fromLogicalToDataType(format.row()));
        converter.open(SampleTopic.class.getClassLoader());
        return (Row) converter.toExternal(row);
    }
}
