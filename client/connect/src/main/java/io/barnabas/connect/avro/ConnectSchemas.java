package io.barnabas.connect.avro;

import io.barnabas.schema.serde.RecordFormatException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.avro.JsonProperties;
import org.apache.avro.Schema.Type;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;

/** Makes the schema of Connect for one Avro schema, as Confluent's converter does. */
final class ConnectSchemas {
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]+={0,2}");

    private final ConverterOptions options;
    /** The fields of the records that are complete, by the full name of the record. */
    private final Map<String, Map<String, Schema>> fields = new HashMap<>();
    /** For each record around the current type, the structs that wait for its fields. */
    private final Map<String, List<SchemaBuilder>> waiting = new HashMap<>();

    private ConnectSchemas(ConverterOptions options) {
        this.options = options;
    }

    /** @param version the version in the registry, or null. It counts if the schema has none of its own */
    static Schema convert(org.apache.avro.Schema avro, Integer version, ConverterOptions options) {
        ConnectSchemas schemas = new ConnectSchemas(options);
        SchemaBuilder builder = schemas.builder(avro, null, avro.isNullable());
        if (version != null && builder.version() == null && single(avro) == avro) {
            builder.version(version);
        }
        return schemas.finish(builder, avro);
    }

    /** @param field the field that has this type, or null */
    private Schema convert(org.apache.avro.Schema avro, org.apache.avro.Schema.Field field) {
        return finish(builder(avro, field, avro.isNullable()), avro);
    }

    /**
     * A built schema cannot contain itself. A builder is a schema too, and it can. So it stands for a recursive record, and for a
     * struct with a default, because that default refers to the builder.
     */
    private Schema finish(SchemaBuilder builder, org.apache.avro.Schema avro) {
        boolean isRecursive = waiting.containsKey(single(avro).getFullName());
        return builder.type() == Schema.Type.STRUCT && (isRecursive || builder.defaultValue() != null)
                ? builder
                : builder.build();
    }

    private static List<org.apache.avro.Schema> members(org.apache.avro.Schema union) {
        return union.getTypes().stream()
                .filter(type -> type.getType() != Type.NULL)
                .toList();
    }

    /** The member of a union that has only one beside null, or else the schema itself. */
    private static org.apache.avro.Schema single(org.apache.avro.Schema avro) {
        return avro.isUnion() && members(avro).size() == 1 ? members(avro).get(0) : avro;
    }

    private SchemaBuilder builder(org.apache.avro.Schema avro, org.apache.avro.Schema.Field field, boolean isOptional) {
        org.apache.avro.Schema type = single(avro);
        SchemaBuilder builder = logical(type);
        if (builder == null) {
            builder = plain(type);
        }
        if (isOptional) {
            builder.optional();
        }
        addProperties(builder, type);
        // Connect returns a default in place of each null. So the default of a nullable field is always left out, and
        // that of its type unless the user asks for it.
        if (!isOptional || !options.keepsNulls()) {
            addDefault(builder, type, type == avro ? field : null);
        }
        return builder;
    }

    private void addProperties(SchemaBuilder builder, org.apache.avro.Schema type) {
        if (type.getType() == Type.FIXED) {
            builder.parameter(Properties.FIXED_SIZE, Integer.toString(type.getFixedSize()));
        }
        String name = type.getProp(Properties.NAME);
        if (name == null && isNamed(type)) {
            name = type.getFullName();
        }
        if (name != null && builder.name() == null && !name.startsWith(Properties.UNNAMED)) {
            builder.name(name);
        }
        if (type.getObjectProp(Properties.VERSION) instanceof Number version && builder.version() == null) {
            builder.version(version.intValue());
        }
        if (options.hasMetadata()) {
            builder.doc(type.getProp(Properties.DOC));
            if (type.getObjectProp(Properties.PARAMETERS) instanceof Map<?, ?> parameters) {
                parameters.forEach((key, value) -> builder.parameter(key.toString(), value.toString()));
            }
        }
        type.getObjectProps().forEach((key, value) -> {
            if (key.startsWith(Properties.OF_AVRO)) {
                builder.parameter(key, value.toString());
            }
        });
    }

    private static boolean isNamed(org.apache.avro.Schema type) {
        return type.getType() == Type.RECORD || type.getType() == Type.ENUM || type.getType() == Type.FIXED;
    }

    private void addMetadata(SchemaBuilder builder, String name, String value) {
        if (options.hasMetadata() && value != null) {
            builder.parameter(name, value);
        }
    }

    private void addDefault(SchemaBuilder builder, org.apache.avro.Schema type, org.apache.avro.Schema.Field field) {
        try {
            Object value = type.getObjectProp(Properties.DEFAULT);
            if (field != null && field.defaultVal() != null) {
                addMetadata(builder, Properties.FIELD_DEFAULT, value == null ? "true" : null);
                value = field.defaultVal();
            }
            if (value != null && value != JsonProperties.NULL_VALUE) {
                builder.defaultValue(connectValue(builder, value));
            }
        } catch (RuntimeException e) {
            // The default is ambiguous or has a wrong type, which registries accept.
            // Records can be read without it, because they contain all their fields.
        }
    }

    private SchemaBuilder union(org.apache.avro.Schema avro) {
        SchemaBuilder union = SchemaBuilder.struct().name(Properties.UNION);
        for (org.apache.avro.Schema type : members(avro)) {
            boolean isAmbiguous = union.field(type.getName()) != null;
            union.field(
                    options.isEnhanced() || isAmbiguous ? type.getFullName() : type.getName(),
                    finish(builder(type, null, true), type));
        }
        return union;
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
                SchemaBuilder decimal = Decimal.builder(scale(avro));
                if (avro.getObjectProp(Properties.PRECISION) instanceof Number precision
                        && precision.intValue() != Properties.USUAL_PRECISION) {
                    decimal.parameter(Properties.DECIMAL_PRECISION, precision.toString());
                }
                yield decimal;
            }
            default -> null;
        };
    }

    /** The scale of a decimal. Avro has a property for it, and Connect a parameter. A wrong guess would turn 1.00 into 100. */
    private static int scale(org.apache.avro.Schema decimal) {
        Object scale = decimal.getObjectProp(Properties.SCALE);
        Object parameter = decimal.getObjectProp(Properties.PARAMETERS) instanceof Map<?, ?> parameters
                ? parameters.get(Decimal.SCALE_FIELD)
                : null;
        if (scale == null && (parameter == null || parameter.toString().matches("-?\\d{1,9}"))) {
            return parameter == null ? 0 : Integer.parseInt(parameter.toString());
        }
        if (scale instanceof Integer number
                && (parameter == null || parameter.toString().equals(scale.toString()))) {
            return number;
        }
        throw new RecordFormatException("The scale of the decimal " + decimal
                + " must be a whole number without quotes, and equal to the scale in " + Properties.PARAMETERS
                + " if that has one");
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
            case BYTES, FIXED -> SchemaBuilder.bytes();
            case ENUM -> {
                SchemaBuilder text = SchemaBuilder.string();
                addMetadata(text, Properties.ENUM_DOC + avro.getName(), avro.getDoc());
                addMetadata(text, Properties.ENUM_DEFAULT + avro.getName(), avro.getEnumDefault());
                text.parameter(Properties.ENUM, avro.getFullName());
                avro.getEnumSymbols().forEach(symbol -> text.parameter(Properties.ENUM + "." + symbol, symbol));
                yield text;
            }
            case ARRAY -> array(avro.getElementType());
            case MAP -> SchemaBuilder.map(Schema.STRING_SCHEMA, convert(avro.getValueType(), null));
            case RECORD -> struct(avro);
            case UNION -> union(avro);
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
        String name = record.getFullName();
        SchemaBuilder struct = SchemaBuilder.struct();
        addMetadata(struct, Properties.RECORD_DOC, record.getDoc());
        record.getFields().forEach(field -> addMetadata(struct, Properties.FIELD_DOC + field.name(), field.doc()));
        if (waiting.containsKey(name)) {
            waiting.get(name).add(struct);
            return struct;
        }
        if (!fields.containsKey(name)) {
            waiting.put(name, new ArrayList<>());
            Map<String, Schema> converted = new LinkedHashMap<>();
            record.getFields().forEach(field -> converted.put(field.name(), convert(field.schema(), field)));
            waiting.remove(name).forEach(reference -> converted.forEach(reference::field));
            fields.put(name, converted);
        }
        fields.get(name).forEach(struct::field);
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
            case INT8 -> new BigDecimal(value.toString()).byteValueExact();
            case INT16 -> new BigDecimal(value.toString()).shortValueExact();
            case INT32 -> new BigDecimal(value.toString()).intValueExact();
            case INT64 -> new BigDecimal(value.toString()).longValueExact();
            case FLOAT32 -> ((Number) value).floatValue();
            case FLOAT64 -> ((Number) value).doubleValue();
            case BYTES -> ByteBuffer.wrap(value instanceof String text ? bytes(text) : (byte[]) value);
            case ARRAY ->
                ((Collection<?>) value)
                        .stream()
                                .map(item -> connectValue(schema.valueSchema(), item))
                                .toList();
            case MAP -> {
                Map<Object, Object> values = new LinkedHashMap<>();
                if (value instanceof Map<?, ?> map) {
                    map.forEach((key, each) -> values.put(key, connectValue(schema.valueSchema(), each)));
                } else {
                    for (Object entry : (Collection<?>) value) {
                        List<?> pair = (List<?>) entry;
                        values.put(
                                connectValue(schema.keySchema(), pair.get(0)),
                                connectValue(schema.valueSchema(), pair.get(1)));
                    }
                }
                yield values;
            }
            case STRUCT -> structValue(schema, value);
            default -> value;
        };
    }

    /**
     * The bytes of a {@code connect.default}. Converters write one character for each byte, but old versions wrote Base64. So "AA==" can
     * be the decimal 0 or 1094794557. Connect returns the default in place of each null, and so no default is safer than a guess.
     */
    private static byte[] bytes(String text) {
        if ((text.length() % 4 == 0 && BASE64.matcher(text).matches()) || text.matches("-?\\d+(\\.\\d+)?")) {
            throw new DataException("The default may be in Base64, or the digits of a number");
        }
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static Struct structValue(Schema schema, Object value) {
        Struct struct = new Struct(schema);
        if (Properties.UNION.equals(schema.name())) {
            Field first = schema.fields().get(0);
            return struct.put(first, connectValue(first.schema(), value));
        }
        ((Map<?, ?>) value)
                .forEach((name, each) -> struct.put(
                        name.toString(),
                        connectValue(schema.field(name.toString()).schema(), each)));
        return struct;
    }
}
