package io.barnabas.sql.format;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.barnabas.schema.SchemaId;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.serde.MessageIndexes;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.avro.Schema;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.LocalZonedTimestampType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.TimestampType;
import org.apache.flink.table.types.logical.utils.LogicalTypeChecks;
import org.apache.flink.table.types.logical.utils.LogicalTypeDuplicator;

/**
 * The format of a topic's values.
 *
 * @param row the fields as the values have them
 * @param schema the schema from which the fields are, or null
 * @param message the message in a schema of Protobuf, or else null
 * @param time the form of the field {@code ts}, or null if there is no such field that holds times
 * @param timeDigits the digits of a second in the column {@code ts}
 */
public record TopicFormat(
        @JsonProperty("kind") Kind kind,
        @JsonProperty("row") RowType row,
        @JsonProperty("schema") SchemaId schema,
        @JsonProperty("message") ProtobufMessage message,
        @JsonProperty("time") TimeForm time,
        @JsonProperty("timeDigits") int timeDigits)
        implements Serializable {
    /** The field that holds the time of an event. */
    public static final String TIME_FIELD = "ts";
    /** The most digits of a second that Flink allows in the column that drives windows. */
    public static final int WINDOW_DIGITS = 3;
    /** The only column of a topic with plain text. */
    static final String TEXT_FIELD = "text";

    public enum Kind {
        JSON,
        JSON_SCHEMA,
        AVRO,
        /** Avro that is read with other columns than those of its schema, and so cannot be written. */
        RETYPED_AVRO,
        PROTOBUF,
        TEXT
    }

    TopicFormat(Kind kind, RowType row, SchemaId schema) {
        this(kind, row, schema, null);
    }

    TopicFormat(Kind kind, RowType row, SchemaId schema, ProtobufMessage message) {
        this(kind, row, schema, message, null, WINDOW_DIGITS);
    }

    /** Values that are one text each. */
    public static TopicFormat text() {
        return whole(JsonTypes.TEXT);
    }

    /** Values that are one column each, of text or bytes. */
    static TopicFormat whole(LogicalType type) {
        return new TopicFormat(Kind.TEXT, RowType.of(new LogicalType[] {type}, new String[] {TEXT_FIELD}), null);
    }

    /** JSON objects with declared fields. */
    public static TopicFormat declared(RowType row) {
        return new TopicFormat(Kind.JSON, row, null).withDeclaredTime();
    }

    /**
     * Avro records with declared fields. Registers their schema.
     *
     * @throws IOException if the schema cannot be a table
     */
    public static TopicFormat declared(RowType row, String topic, Registry registry) throws IOException {
        Schema avro = AvroTypes.schema(row);
        RowType fields = AvroTypes.row(avro);
        SchemaId id = registry.register(topic + "-value", SchemaText.of(SchemaType.AVRO, avro.toString()));
        return new TopicFormat(Kind.AVRO, fields, id).withDeclaredTime();
    }

    /**
     * The same values with declared columns. A {@code ts} that holds times stays the time of the events, unless it is declared as
     * something else.
     */
    public TopicFormat withColumns(RowType declared) {
        if (declared.equals(columns()) || (kind == Kind.AVRO && AvroTypes.hasColumns(row, declared))) {
            return this;
        }
        if (kind == Kind.TEXT
                && declared.getFieldNames().equals(List.of(TEXT_FIELD))
                && declared.getTypeAt(0).isAnyOf(LogicalTypeRoot.VARCHAR, LogicalTypeRoot.VARBINARY)) {
            return whole(declared.getTypeAt(0));
        }
        Kind read =
                switch (kind) {
                    case TEXT -> Kind.JSON;
                    case AVRO -> Kind.RETYPED_AVRO;
                    default -> kind;
                };
        List<RowType.RowField> fields = new ArrayList<>(declared.getFields());
        int index = declared.getFieldIndex(TIME_FIELD);
        if (time != null && index < 0) {
            fields.add(row.getFields().get(timeIndex()));
        } else if (time != null
                && time != TimeForm.TIMESTAMP
                && declared.getTypeAt(index).is(LogicalTypeFamily.TIMESTAMP)) {
            // The field has the type in which the values hold the time, such as a number.
            fields.set(index, row.getFields().get(timeIndex()));
        } else {
            return new TopicFormat(read, declared, schema, message).withDeclaredTime();
        }
        return new TopicFormat(read, new RowType(fields), schema, message, time, timeDigits);
    }

    /** The same values, with those settings of {@link MessageIndexes} that this format does not have yet. */
    public TopicFormat withMoreSettings(Map<String, String> settings) {
        if (message == null) {
            return this;
        }
        Map<String, String> all = new HashMap<>(settings);
        all.putAll(message.finder().settings());
        return new TopicFormat(
                kind, row, schema, new ProtobufMessage(message.indexes(), new MessageIndexes(all)), time, timeDigits);
    }

    TopicFormat withDeclaredTime() {
        int index = row.getFieldIndex(TIME_FIELD);
        return index >= 0 && row.getTypeAt(index).is(LogicalTypeFamily.TIMESTAMP)
                ? withTime(TimeForm.TIMESTAMP, WINDOW_DIGITS)
                : this;
    }

    /** @param digits the digits that the values need. The type of the field can ask for more. */
    TopicFormat withTime(TimeForm form, int digits) {
        LogicalType type = row.getTypeAt(row.getFieldIndex(TIME_FIELD));
        int declared = type.is(LogicalTypeFamily.TIMESTAMP) ? LogicalTypeChecks.getPrecision(type) : 0;
        return new TopicFormat(kind, row, schema, message, form, Math.max(digits, declared));
    }

    /** Whether {@code ts} has too many digits to drive windows. */
    public boolean hasFineTime() {
        return timeDigits > WINDOW_DIGITS;
    }

    /** The same values, with {@code ts} cut to milliseconds. */
    public TopicFormat forWindows() {
        return new TopicFormat(kind, row, schema, message, time, WINDOW_DIGITS);
    }

    /**
     * Returns this format with the highest precision for decimals, as the targets in the saved plans of format version
     * 1 have it. Flink's cast turns an overflowing decimal into NULL, and this way the writer can refuse it.
     */
    public TopicFormat withWideDecimals() {
        LogicalType wide = row.accept(new LogicalTypeDuplicator() {
            @Override
            public LogicalType visit(DecimalType type) {
                return new DecimalType(type.isNullable(), DecimalType.MAX_PRECISION, type.getScale());
            }
        });
        return withRow((RowType) wide);
    }

    TopicFormat withRow(RowType fields) {
        return new TopicFormat(kind, fields, schema, message, time, timeDigits);
    }

    /** The columns of the table. They differ from the fields in the type of {@code ts}. */
    public RowType columns() {
        if (time == null) {
            return row;
        }
        List<RowType.RowField> columns = new ArrayList<>(row.getFields());
        // A local time of Avro is no point in time.
        boolean isLocal =
                (kind == Kind.AVRO || kind == Kind.RETYPED_AVRO) && row.getTypeAt(timeIndex()) instanceof TimestampType;
        columns.set(
                timeIndex(),
                new RowType.RowField(
                        TIME_FIELD, isLocal ? new TimestampType(timeDigits) : new LocalZonedTimestampType(timeDigits)));
        return new RowType(columns);
    }

    /** The position of {@code ts} if it holds times, or else -1. */
    public int timeIndex() {
        return time == null ? -1 : row.getFieldIndex(TIME_FIELD);
    }

    /** @param registry finds a schema */
    public ValueReader newReader(Function<SchemaId, SchemaText> registry) {
        return newReader(new Schemas(registry));
    }

    ValueReader newReader(Schemas schemas) {
        return switch (kind) {
            case JSON, JSON_SCHEMA -> new JsonReader(row);
            case AVRO, RETYPED_AVRO, PROTOBUF -> new SchemaReader(row, schema, message, schemas);
            case TEXT -> new TextReader(row.getTypeAt(0).is(LogicalTypeRoot.VARBINARY));
        };
    }
}
