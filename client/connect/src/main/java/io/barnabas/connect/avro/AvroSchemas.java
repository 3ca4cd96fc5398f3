package io.barnabas.connect.avro;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.AvroTypeException;
import org.apache.avro.JsonProperties;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema.Type;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;

/**
 * Makes the Avro schema for one schema of Connect. The result must have the same text as with Confluent's converter, including the
 * order of properties. Otherwise the registry would add a version to a topic that Confluent's has written, or refuse it.
 */
final class AvroSchemas {
    private final ConverterOptions options;
    /** By name, or by the required form of a struct without one. */
    private final Map<Object, KnownStruct> structs = new HashMap<>();
    /** Enums, fixed types and entries of maps. Avro allows each name once. */
    private final Map<String, org.apache.avro.Schema> namedTypes = new HashMap<>();

    private int unnamedStructs;

    private record KnownStruct(List<Field> fields, org.apache.avro.Schema record) {}

    private AvroSchemas(ConverterOptions options) {
        this.options = options;
    }

    static org.apache.avro.Schema convert(Schema schema, ConverterOptions options) {
        try {
            return new AvroSchemas(options).convert(schema);
        } catch (AvroRuntimeException e) {
            throw new DataException(
                    "The schema " + schema.name() + " cannot be written in Avro: " + e.getMessage()
                            + ". If a name is not allowed, set scrub.invalid.names=true for the converter. If a union has"
                            + " strings and enums, set enhanced.avro.schema.support=true",
                    e);
        }
    }

    private org.apache.avro.Schema convert(Schema schema) {
        org.apache.avro.Schema type = withoutNull(schema);
        if (!schema.isOptional()) {
            return type;
        }
        List<org.apache.avro.Schema> types = new ArrayList<>(type.isUnion() ? type.getTypes() : List.of(type));
        // The default of a union has its first type.
        types.add(hasFieldDefault(schema) ? types.size() : 0, org.apache.avro.Schema.create(Type.NULL));
        return org.apache.avro.Schema.createUnion(types);
    }

    /** An optional struct always begins with null, so its default fits no field. */
    private static boolean hasFieldDefault(Schema schema) {
        return schema.defaultValue() != null && !(schema.isOptional() && schema.type() == Schema.Type.STRUCT);
    }

    private org.apache.avro.Schema withoutNull(Schema schema) {
        return switch (schema.type()) {
            case INT8, INT16, INT32 -> primitive(Type.INT, schema);
            case INT64 -> primitive(Type.LONG, schema);
            case FLOAT32 -> primitive(Type.FLOAT, schema);
            case FLOAT64 -> primitive(Type.DOUBLE, schema);
            case BOOLEAN -> primitive(Type.BOOLEAN, schema);
            case STRING ->
                options.isEnhanced() && parameters(schema).containsKey(Properties.ENUM)
                        ? enumeration(schema)
                        : primitive(Type.STRING, schema);
            case BYTES ->
                schema.name() != null && parameters(schema).containsKey(Properties.FIXED_SIZE)
                        ? fixed(schema)
                        : primitive(Type.BYTES, schema);
            case ARRAY -> withProperties(org.apache.avro.Schema.createArray(convert(schema.valueSchema())), schema);
            case MAP ->
                withProperties(
                        isAvroMap(schema)
                                ? org.apache.avro.Schema.createMap(convert(schema.valueSchema()))
                                : org.apache.avro.Schema.createArray(entry(schema)),
                        schema);
            case STRUCT -> Properties.UNION.equals(schema.name()) ? union(schema) : struct(schema);
        };
    }

    private static Map<String, String> parameters(Schema schema) {
        return schema.parameters() == null ? Map.of() : schema.parameters();
    }

    private org.apache.avro.Schema primitive(Type type, Schema schema) {
        return withProperties(org.apache.avro.Schema.create(type), schema);
    }

    private org.apache.avro.Schema union(Schema union) {
        return org.apache.avro.Schema.createUnion(union.fields().stream()
                .map(field -> withoutNull(field.schema()))
                .toList());
    }

    private org.apache.avro.Schema enumeration(Schema schema) {
        Map<String, String> parameters = schema.parameters();
        String prefix = Properties.ENUM + ".";
        List<String> symbols = parameters.keySet().stream()
                .filter(key -> key.startsWith(prefix))
                .map(key -> key.substring(prefix.length()))
                .toList();
        String name = parameters.get(Properties.ENUM);
        String doc = parameters.get(Properties.ENUM_DOC + simple(name));
        String fallback = parameters.get(Properties.ENUM_DEFAULT + simple(name));
        return unique(
                name,
                each -> withProperties(org.apache.avro.Schema.createEnum(each, doc, null, symbols, fallback), schema));
    }

    private org.apache.avro.Schema fixed(Schema schema) {
        int size = Integer.parseInt(schema.parameters().get(Properties.FIXED_SIZE));
        return unique(
                scrubbedFullName(schema.name()),
                name -> withProperties(org.apache.avro.Schema.createFixed(name, null, null, size), schema));
    }

    private boolean isAvroMap(Schema map) {
        Schema keys = map.keySchema();
        return keys.type() == Schema.Type.STRING && (!keys.isOptional() || options.allowsOptionalKeys());
    }

    private org.apache.avro.Schema entry(Schema map) {
        List<org.apache.avro.Schema.Field> fields =
                List.of(field("key", map.keySchema(), null), field("value", map.valueSchema(), null));
        return unique(map.name() == null ? Properties.MAP_ENTRY : scrubbedFullName(map.name()), name -> {
            // A field can be in only one record.
            org.apache.avro.Schema entry = org.apache.avro.Schema.createRecord(
                    name,
                    null,
                    null,
                    false,
                    fields.stream()
                            .map(field -> new org.apache.avro.Schema.Field(field, field.schema()))
                            .toList());
            if (!name.equals(Properties.MAP_ENTRY)) {
                Properties.markAsMapEntry(entry);
            }
            return entry;
        });
    }

    /** Adds a number to the name if another type has it. Confluent's converter cannot write such schemas. */
    private org.apache.avro.Schema unique(String name, Function<String, org.apache.avro.Schema> factory) {
        for (int number = 1; ; number++) {
            org.apache.avro.Schema type = create(numbered(name, number), factory);
            if (namedTypes.computeIfAbsent(type.getFullName(), unused -> type).equals(type)) {
                return namedTypes.get(type.getFullName());
            }
        }
    }

    private static String numbered(String name, int number) {
        return number == 1 ? name : name + number;
    }

    private static String simple(String fullName) {
        return fullName.substring(fullName.lastIndexOf('.') + 1);
    }

    /** Checks the name, but not its namespace. Avro before 1.12 did not, and Debezium's often contain a hyphen. */
    @SuppressWarnings("deprecation")
    private static org.apache.avro.Schema create(String name, Function<String, org.apache.avro.Schema> factory) {
        NameValidator validator = org.apache.avro.Schema.getNameValidator();
        NameValidator.Result result = validator.validate(simple(name));
        if (!result.isOK()) {
            throw new AvroTypeException(result.getErrors());
        }
        org.apache.avro.Schema.setNameValidator(NameValidator.NO_VALIDATION);
        try {
            return factory.apply(name);
        } finally {
            org.apache.avro.Schema.setNameValidator(validator);
        }
    }

    private org.apache.avro.Schema struct(Schema struct) {
        Object key = struct.name() == null ? required(struct) : scrubbedFullName(struct.name());
        KnownStruct known = structs.get(key);
        if (known != null) {
            if (!known.fields().equals(struct.fields())) {
                throw new DataException("The schema has two different structs with the name " + key);
            }
            return known.record();
        }
        // The record exists before its fields: outer structs get the lower numbers, and a struct can contain itself.
        String name = key instanceof String given ? given : numbered(Properties.UNNAMED, ++unnamedStructs);
        String doc = parameters(struct).get(Properties.RECORD_DOC);
        org.apache.avro.Schema record =
                create(name, each -> org.apache.avro.Schema.createRecord(each, doc, null, false));
        structs.put(key, new KnownStruct(struct.fields(), record));
        List<org.apache.avro.Schema.Field> fields = new ArrayList<>();
        for (Field field : struct.fields()) {
            String fieldDoc = parameters(struct).get(Properties.FIELD_DOC + field.name());
            fields.add(field(scrubbed(field.name()), field.schema(), fieldDoc));
        }
        record.setFields(fields);
        return withProperties(record, struct);
    }

    private static Schema required(Schema struct) {
        return new ConnectSchema(
                Schema.Type.STRUCT,
                false,
                struct.defaultValue(),
                null,
                struct.version(),
                struct.doc(),
                struct.parameters(),
                struct.fields(),
                null,
                null);
    }

    private org.apache.avro.Schema.Field field(String name, Schema schema, String doc) {
        org.apache.avro.Schema type = convert(schema);
        Object value = schema.isOptional() && schema.defaultValue() == null ? JsonProperties.NULL_VALUE : null;
        if (hasFieldDefault(schema)) {
            value = json(schema, schema.defaultValue());
        }
        try {
            return new org.apache.avro.Schema.Field(
                    name, type, doc, value instanceof Float single ? (Object) single.doubleValue() : value);
        } catch (AvroTypeException e) {
            // Avro cannot express the default, such as that of a map with numbers as keys.
            return new org.apache.avro.Schema.Field(name, type, doc);
        }
    }

    private String scrubbedFullName(String name) {
        return Arrays.stream(name.split("\\.")).map(this::scrubbed).collect(Collectors.joining("."));
    }

    private String scrubbed(String name) {
        return options.scrubsNames()
                ? URLEncoder.encode(name, StandardCharsets.UTF_8)
                        .replaceAll("\\W", "_")
                        .replaceFirst("^\\d", "x$0")
                : name;
    }

    private org.apache.avro.Schema withProperties(org.apache.avro.Schema type, Schema schema) {
        Map<String, String> parameters = new LinkedHashMap<>(parameters(schema));
        if (Decimal.LOGICAL_NAME.equals(schema.name())) {
            String precision = parameters.get(Properties.DECIMAL_PRECISION);
            add(type, Properties.SCALE, Integer.valueOf(parameters.get(Decimal.SCALE_FIELD)));
            add(
                    type,
                    Properties.PRECISION,
                    precision == null ? Properties.USUAL_PRECISION : Integer.parseInt(precision));
        }
        if (options.hasMetadata()) {
            boolean hasOwnDefault =
                    parameters.remove(Properties.FIELD_DEFAULT) == null && schema.defaultValue() != null;
            boolean isSmall = schema.type() == Schema.Type.INT8 || schema.type() == Schema.Type.INT16;
            add(type, Properties.DOC, schema.doc());
            add(type, Properties.VERSION, schema.version());
            add(type, Properties.PARAMETERS, parameters.isEmpty() ? null : parameters);
            add(type, Properties.DEFAULT, hasOwnDefault ? json(schema, schema.defaultValue()) : null);
            add(type, Properties.NAME, schema.name());
            add(type, Properties.TYPE, isSmall ? schema.type().getName() : null);
        }
        add(type, Properties.LOGICAL_TYPE, Properties.logicalType(schema.name()));
        parameters.forEach((name, value) -> add(type, name, name.startsWith(Properties.OF_AVRO) ? value : null));
        return type;
    }

    private static void add(org.apache.avro.Schema type, String name, Object value) {
        if (value != null) {
            type.addProp(name, value);
        }
    }

    /** A default value as Avro's schemas take it. */
    private Object json(Schema schema, Object value) {
        if (value == null) {
            return JsonProperties.NULL_VALUE;
        }
        Object raw = LogicalValues.toRaw(schema, value);
        return switch (schema.type()) {
            case INT8, INT16 -> ((Number) raw).intValue();
            case BYTES -> new String(AvroWriter.bytes(raw), StandardCharsets.ISO_8859_1);
            case ARRAY ->
                ((List<?>) raw)
                        .stream().map(item -> json(schema.valueSchema(), item)).toList();
            case MAP -> mapJson(schema, (Map<?, ?>) raw);
            case STRUCT -> {
                Map<String, Object> values = new LinkedHashMap<>();
                for (Field field : schema.fields()) {
                    values.put(scrubbed(field.name()), json(field.schema(), ((Struct) raw).get(field.name())));
                }
                yield Properties.UNION.equals(schema.name())
                        ? values.values().iterator().next()
                        : values;
            }
            default -> raw;
        };
    }

    private Object mapJson(Schema schema, Map<?, ?> map) {
        Map<Object, Object> values = new LinkedHashMap<>();
        map.forEach((key, value) -> values.put(json(schema.keySchema(), key), json(schema.valueSchema(), value)));
        return isAvroMap(schema)
                ? values
                : values.entrySet().stream()
                        .map(entry -> List.of(entry.getKey(), entry.getValue()))
                        .toList();
    }
}
