package io.barnabas.sql.format;

import io.barnabas.schema.client.SchemaRegistryClient;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.RowType;

/**
 * The form of a topic's values.
 *
 * @param row the fields as the values have them
 * @param avro the schema of the newest value, or null
 * @param time the form of the field {@code ts}, or null if there is no such field that holds times
 */
public record TopicFormat(Kind kind, RowType row, AvroText avro, TimeForm time) implements Serializable {
    /** The field that holds the time of an event. */
    public static final String TIME_FIELD = "ts";
    /** The only column of a topic with plain text. */
    static final String TEXT_FIELD = "text";

    public enum Kind {
        JSON,
        AVRO,
        TEXT
    }

    /** @param id the schema's id in the registry */
    public record AvroText(int id, String schema) implements Serializable {}

    /** Values that are one text each. */
    public static TopicFormat text() {
        return new TopicFormat(
                Kind.TEXT, RowType.of(new LogicalType[] {JsonTypes.TEXT}, new String[] {TEXT_FIELD}), null, null);
    }

    /** Values with declared fields: JSON objects, or Avro records if there is a schema. */
    public static TopicFormat declared(RowType row, AvroText avro) {
        int time = row.getFieldIndex(TIME_FIELD);
        boolean hasTime = time >= 0 && row.getTypeAt(time).is(LogicalTypeFamily.TIMESTAMP);
        return new TopicFormat(avro == null ? Kind.JSON : Kind.AVRO, row, avro, hasTime ? TimeForm.TIMESTAMP : null);
    }

    /** The columns of the table. They differ from the fields in the type of {@code ts}. */
    public RowType columns() {
        if (time == null) {
            return row;
        }
        List<RowType.RowField> columns = new ArrayList<>(row.getFields());
        columns.set(timeIndex(), new RowType.RowField(TIME_FIELD, TimeText.WITH_ZONE));
        return new RowType(columns);
    }

    /** The position of {@code ts} if it holds times, or else -1. */
    public int timeIndex() {
        return time == null ? -1 : row.getFieldIndex(TIME_FIELD);
    }

    /** @param registry the settings of its client */
    public ValueReader newReader(Map<String, String> registry) {
        return switch (kind) {
            case JSON -> new JsonReader(row);
            case AVRO -> new AvroReader(avro.schema(), row, new SchemaRegistryClient(registry)::byId);
            case TEXT -> new TextReader();
        };
    }
}
