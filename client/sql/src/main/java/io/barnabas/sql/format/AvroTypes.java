package io.barnabas.sql.format;

import io.barnabas.schema.serde.AvroLogicalType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.flink.table.types.logical.ArrayType;
import org.apache.flink.table.types.logical.BigIntType;
import org.apache.flink.table.types.logical.BooleanType;
import org.apache.flink.table.types.logical.DateType;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.DoubleType;
import org.apache.flink.table.types.logical.FloatType;
import org.apache.flink.table.types.logical.IntType;
import org.apache.flink.table.types.logical.LocalZonedTimestampType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.MapType;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.TimeType;
import org.apache.flink.table.types.logical.TimestampType;
import org.apache.flink.table.types.logical.utils.LogicalTypeChecks;

/** Converts between Avro's schemas and the types of SQL. All columns can be null, because older records may lack them. */
final class AvroTypes {
    private AvroTypes() {}

    /** @throws IOException if SQL has no type for a part of the schema */
    static RowType row(Schema schema) throws IOException {
        if (schema.getType() != Schema.Type.RECORD) {
            throw new IOException("its values are not Avro records but have the type " + schema.getType());
        }
        return row(schema, new FieldPath());
    }

    private static RowType row(Schema record, FieldPath path) throws IOException {
        List<RowType.RowField> fields = new ArrayList<>();
        for (Schema.Field field : record.getFields()) {
            FieldPath inner = path.enter(record.getFullName(), field.name());
            fields.add(new RowType.RowField(field.name(), type(field.schema(), inner)));
        }
        return new RowType(fields);
    }

    private static LogicalType type(Schema field, FieldPath path) throws IOException {
        Schema schema = withoutNull(field);
        AvroLogicalType logical = AvroLogicalType.of(schema);
        if (logical != null) {
            return sqlType(logical, schema);
        }
        return switch (schema.getType()) {
            case BOOLEAN -> new BooleanType();
            case INT -> new IntType();
            case LONG -> new BigIntType();
            case FLOAT -> new FloatType();
            case DOUBLE -> new DoubleType();
            case STRING, ENUM, NULL -> JsonTypes.TEXT;
            case BYTES, FIXED -> JsonTypes.BYTES;
            case ARRAY -> new ArrayType(type(schema.getElementType(), path));
            case MAP -> new MapType(JsonTypes.TEXT, type(schema.getValueType(), path));
            case RECORD -> schema.getFields().isEmpty() ? JsonTypes.TEXT : row(schema, path);
            case UNION ->
                throw path.unsupported("a union of the types "
                        + schema.getTypes().stream().map(Schema::getFullName).toList());
        };
    }

    /** Returns the SQL type. It is a string for the types in which Flink would lose digits. */
    private static LogicalType sqlType(AvroLogicalType logical, Schema schema) {
        return switch (logical) {
            case DATE -> new DateType();
            case TIME_MILLIS -> new TimeType(logical.digits());
            case TIMESTAMP_MILLIS, TIMESTAMP_MICROS, TIMESTAMP_NANOS -> new LocalZonedTimestampType(logical.digits());
            case LOCAL_TIMESTAMP_MILLIS, LOCAL_TIMESTAMP_MICROS, LOCAL_TIMESTAMP_NANOS ->
                new TimestampType(logical.digits());
            case DECIMAL -> {
                LogicalTypes.Decimal decimal = AvroLogicalType.decimal(schema);
                yield decimal.getPrecision() > DecimalType.MAX_PRECISION
                        ? JsonTypes.TEXT
                        : new DecimalType(decimal.getPrecision(), decimal.getScale());
            }
            case TIME_MICROS, BIG_DECIMAL, UUID -> JsonTypes.TEXT;
            case DURATION ->
                new RowType(AvroLogicalType.DURATION_FIELDS.stream()
                        .map(name -> new RowType.RowField(name, new BigIntType()))
                        .toList());
        };
    }

    /** The only type of a union besides null. Other schemas stay as they are. */
    static Schema withoutNull(Schema schema) {
        Schema only = null;
        for (Schema member : schema.isUnion() ? schema.getTypes() : List.<Schema>of()) {
            if (member.getType() != Schema.Type.NULL) {
                if (only != null) {
                    return schema;
                }
                only = member;
            }
        }
        return only == null ? schema : only;
    }

    /**
     * The schema for a declared table.
     *
     * @throws IllegalArgumentException if Avro has no type for a column
     */
    static Schema schema(RowType row) {
        return required(row, "Row");
    }

    /** Whether a new table that is declared in this way gets these columns, such as INT for SMALLINT NOT NULL. */
    static boolean hasColumns(RowType columns, RowType declared) {
        try {
            return row(schema(declared)).equals(columns);
        } catch (IOException | IllegalArgumentException | AvroRuntimeException e) {
            return false;
        }
    }

    private static Schema schema(LogicalType type, String name) {
        Schema schema = required(type, name);
        return type.isNullable() ? Schema.createUnion(Schema.create(Schema.Type.NULL), schema) : schema;
    }

    private static Schema required(LogicalType type, String name) {
        if (type instanceof MapType map && map.getKeyType().is(LogicalTypeFamily.CHARACTER_STRING)) {
            return Schema.createMap(schema(map.getValueType(), name));
        }
        return switch (type.getTypeRoot()) {
            case BOOLEAN -> Schema.create(Schema.Type.BOOLEAN);
            case TINYINT, SMALLINT, INTEGER -> Schema.create(Schema.Type.INT);
            case BIGINT -> Schema.create(Schema.Type.LONG);
            case FLOAT -> Schema.create(Schema.Type.FLOAT);
            case DOUBLE -> Schema.create(Schema.Type.DOUBLE);
            case CHAR, VARCHAR -> Schema.create(Schema.Type.STRING);
            case BINARY, VARBINARY -> Schema.create(Schema.Type.BYTES);
            case DECIMAL ->
                LogicalTypes.decimal(LogicalTypeChecks.getPrecision(type), LogicalTypeChecks.getScale(type))
                        .addToSchema(Schema.create(Schema.Type.BYTES));
            case DATE -> LogicalTypes.date().addToSchema(Schema.create(Schema.Type.INT));
            case TIME_WITHOUT_TIME_ZONE -> LogicalTypes.timeMillis().addToSchema(Schema.create(Schema.Type.INT));
            case TIMESTAMP_WITH_LOCAL_TIME_ZONE ->
                timestamp(
                        type,
                        LogicalTypes.timestampMillis(),
                        LogicalTypes.timestampMicros(),
                        LogicalTypes.timestampNanos());
            case TIMESTAMP_WITHOUT_TIME_ZONE ->
                timestamp(
                        type,
                        LogicalTypes.localTimestampMillis(),
                        LogicalTypes.localTimestampMicros(),
                        LogicalTypes.localTimestampNanos());
            case ARRAY -> Schema.createArray(schema(((ArrayType) type).getElementType(), name));
            case ROW -> record((RowType) type, name);
            default -> throw new IllegalArgumentException("Avro has no type for " + type.asSummaryString());
        };
    }

    /** @param units those for up to 3, 6 and 9 digits */
    private static Schema timestamp(LogicalType type, org.apache.avro.LogicalType... units) {
        return units[Math.max(0, LogicalTypeChecks.getPrecision(type) - 1) / 3].addToSchema(
                Schema.create(Schema.Type.LONG));
    }

    private static Schema record(RowType row, String name) {
        List<Schema.Field> fields = new ArrayList<>();
        for (RowType.RowField field : row.getFields()) {
            // The path as the namespace makes the names of nested records unique.
            Schema schema = schema(field.getType(), name + "." + field.getName());
            Object defaultValue = schema.isUnion() ? Schema.Field.NULL_DEFAULT_VALUE : null;
            fields.add(new Schema.Field(field.getName(), schema, null, defaultValue));
        }
        return Schema.createRecord(name, null, null, false, fields);
    }
}
