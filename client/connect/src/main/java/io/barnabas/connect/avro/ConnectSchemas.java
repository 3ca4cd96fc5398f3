package io.barnabas.connect.avro;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.avro.JsonProperties;
import org.apache.avro.Schema.Type;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;

/** Makes the schema of Connect for one Avro schema. */
final class ConnectSchemas {
    /** The records around the current type. */
    private final Deque<String> path = new ArrayDeque<>();

    private ConnectSchemas() {}

    static Schema convert(org.apache.avro.Schema avro) {
        return new ConnectSchemas().convert(avro, null);
    }

    /** @param field the field that has this type, or null */
    private Schema convert(org.apache.avro.Schema avro, org.apache.avro.Schema.Field field) {
        List<org.apache.avro.Schema> types = avro.isUnion()
                ? avro.getTypes().stream()
                        .filter(type -> type.getType() != Type.NULL)
                        .toList()
                : List.of(avro);
        boolean isOptional = avro.isUnion() && types.size() < avro.getTypes().size() || avro.getType() == Type.NULL;
        SchemaBuilder builder = types.size() == 1 ? builder(types.get(0)) : union(types);
        if (isOptional) {
            builder.optional();
        }
        org.apache.avro.Schema type = types.size() == 1 ? types.get(0) : avro;
        String doc = field != null && field.doc() != null ? field.doc() : type.getProp(Properties.DOC);
        if (doc != null) {
            builder.doc(doc);
        }
        if (types.size() == 1 && type.getType() != Type.RECORD) {
            addDefault(builder, type, field);
        }
        return builder.build();
    }

    private static void addDefault(
            SchemaBuilder builder, org.apache.avro.Schema type, org.apache.avro.Schema.Field field) {
        try {
            Object value = field != null && field.hasDefaultValue()
                    ? field.defaultVal()
                    : type.getObjectProp(Properties.DEFAULT);
            if (value != null && value != JsonProperties.NULL_VALUE) {
                builder.defaultValue(connectValue(builder, value));
            }
        } catch (RuntimeException e) {
            // The default contains a record or has a wrong type, which registries accept.
            // Records can be read without it, because they contain all their fields.
        }
    }

    private SchemaBuilder union(List<org.apache.avro.Schema> types) {
        SchemaBuilder union = SchemaBuilder.struct().name(Properties.UNION);
        for (org.apache.avro.Schema type : types) {
            union.field(type.getFullName(), builder(type).optional().build());
        }
        return union;
    }

    private SchemaBuilder builder(org.apache.avro.Schema avro) {
        SchemaBuilder builder = logical(avro);
        if (builder == null) {
            builder = plain(avro);
        }
        String name = avro.getProp(Properties.NAME);
        if (name == null && avro.getType() == Type.RECORD && !avro.getFullName().startsWith(Properties.UNNAMED)) {
            name = avro.getFullName();
        }
        if (name != null && builder.name() == null) {
            builder.name(name);
        }
        if (avro.getObjectProp(Properties.VERSION) instanceof Number version && builder.version() == null) {
            builder.version(version.intValue());
        }
        if (avro.getObjectProp(Properties.PARAMETERS) instanceof Map<?, ?> parameters) {
            for (Map.Entry<?, ?> parameter : parameters.entrySet()) {
                builder.parameter(
                        parameter.getKey().toString(), parameter.getValue().toString());
            }
        }
        return builder;
    }

    /** Null if the type has no logical type that Connect knows. */
    private static SchemaBuilder logical(org.apache.avro.Schema avro) {
        String logicalType = avro.getProp(Properties.LOGICAL_TYPE);
        String name = logicalType == null ? Properties.logicalType(avro.getProp(Properties.NAME)) : logicalType;
        return switch (avro.getType() + " " + name) {
            case "INT date" -> Date.builder();
            case "INT time-millis" -> Time.builder();
            case "LONG timestamp-millis" -> Timestamp.builder();
            case "BYTES decimal", "FIXED decimal" -> {
                SchemaBuilder decimal = Decimal.builder(
                        avro.getObjectProp(Properties.SCALE) instanceof Number scale ? scale.intValue() : 0);
                if (avro.getObjectProp(Properties.PRECISION) instanceof Number precision
                        && precision.intValue() != Properties.USUAL_PRECISION) {
                    decimal.parameter(Properties.DECIMAL_PRECISION, precision.toString());
                }
                yield decimal;
            }
            default -> null;
        };
    }

    private SchemaBuilder plain(org.apache.avro.Schema avro) {
        return switch (avro.getType()) {
            case INT ->
                switch (String.valueOf(avro.getProp(Properties.TYPE))) {
                    case "int8" -> SchemaBuilder.int8();
                    case "int16" -> SchemaBuilder.int16();
                    default -> SchemaBuilder.int32();
                };
            case LONG -> SchemaBuilder.int64();
            case FLOAT -> SchemaBuilder.float32();
            case DOUBLE -> SchemaBuilder.float64();
            case BOOLEAN -> SchemaBuilder.bool();
            // Connect has no type without a value.
            case NULL, STRING -> SchemaBuilder.string();
            case BYTES -> SchemaBuilder.bytes();
            case FIXED -> SchemaBuilder.bytes().parameter(Properties.FIXED_SIZE, Integer.toString(avro.getFixedSize()));
            case ENUM -> {
                SchemaBuilder text = SchemaBuilder.string().parameter(Properties.ENUM, avro.getFullName());
                avro.getEnumSymbols().forEach(symbol -> text.parameter(Properties.ENUM + "." + symbol, symbol));
                yield text;
            }
            case ARRAY -> array(avro.getElementType());
            case MAP -> SchemaBuilder.map(Schema.STRING_SCHEMA, convert(avro.getValueType(), null));
            case RECORD -> struct(avro);
            case UNION -> throw new IllegalArgumentException("A union is not a plain type");
        };
    }

    private SchemaBuilder array(org.apache.avro.Schema items) {
        return Properties.isMapEntry(items)
                ? SchemaBuilder.map(
                        convert(items.getField("key").schema(), null),
                        convert(items.getField("value").schema(), null))
                : SchemaBuilder.array(convert(items, null));
    }

    private SchemaBuilder struct(org.apache.avro.Schema record) {
        if (path.contains(record.getFullName())) {
            throw new DataException(
                    "The record " + record.getFullName() + " contains itself. Connect has no schema for this");
        }
        path.push(record.getFullName());
        SchemaBuilder struct = SchemaBuilder.struct();
        for (org.apache.avro.Schema.Field field : record.getFields()) {
            struct.field(field.name(), convert(field.schema(), field));
        }
        path.pop();
        return struct;
    }

    /** A default value of an Avro schema in the type that Connect expects. */
    private static Object connectValue(Schema schema, Object value) {
        if (value == null) {
            throw new DataException("Avro could not read a part of the default");
        }
        return value == JsonProperties.NULL_VALUE ? null : LogicalValues.fromRaw(schema, raw(schema, value));
    }

    private static Object raw(Schema schema, Object value) {
        return switch (schema.type()) {
            case INT8 -> ((Number) value).byteValue();
            case INT16 -> ((Number) value).shortValue();
            case INT32 -> ((Number) value).intValue();
            case INT64 -> ((Number) value).longValue();
            case FLOAT32 -> ((Number) value).floatValue();
            case FLOAT64 -> ((Number) value).doubleValue();
            case BYTES -> value instanceof String text ? text.getBytes(StandardCharsets.ISO_8859_1) : value;
            case ARRAY ->
                ((Collection<?>) value)
                        .stream()
                                .map(item -> connectValue(schema.valueSchema(), item))
                                .toList();
            case MAP -> {
                Map<Object, Object> values = new LinkedHashMap<>();
                if (value instanceof Map<?, ?> map) {
                    map.forEach((key, each) -> values.put(key, connectValue(schema.valueSchema(), each)));
                }
                yield values;
            }
            default -> value;
        };
    }
}
