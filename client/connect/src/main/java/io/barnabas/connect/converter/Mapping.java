package io.barnabas.connect.converter;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.barnabas.schema.serde.RecordFormatException;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.errors.DataException;

/**
 * A schema of Connect, with the function that makes its values from a tree of JSON. Records in Protobuf are decoded to such a tree too.
 * All schemas are optional, unless {@link #required} says otherwise.
 */
public record Mapping(Schema schema, Conversion conversion) {
    /** Makes a value from JSON that is not null. */
    public interface Conversion {
        Object apply(Schema schema, JsonNode json, Reading reading);
    }

    /**
     * A type that Connect does not divide any further.
     *
     * @param expected what the JSON must be, for the error message
     * @param conversion throws one of the JDK's exceptions for numbers, times and arguments if the JSON is something else
     */
    public static Mapping simple(SchemaBuilder type, String expected, Function<JsonNode, Object> conversion) {
        return new Mapping(
                type.optional().build(),
                (schema, json, reading) -> attempt(expected, reading, () -> conversion.apply(json)));
    }

    static Object attempt(String expected, Reading reading, Supplier<Object> conversion) {
        try {
            return conversion.get();
        } catch (ArithmeticException | DataException | DateTimeException | IllegalArgumentException e) {
            throw reading.unfit(expected);
        }
    }

    public static Mapping array(Mapping items) {
        return new Mapping(SchemaBuilder.array(items.schema).optional().build(), (schema, json, reading) -> {
            if (!json.isArray()) {
                throw reading.unfit("an array");
            }
            List<Object> values = new ArrayList<>(json.size());
            json.forEach(item -> values.add(items.read(item, reading)));
            return values;
        });
    }

    /** A map from an object, whose names are the keys as text. */
    public static Mapping map(Mapping keys, Mapping values) {
        return new Mapping(mapSchema(keys, values), (schema, json, reading) -> {
            if (!json.isObject()) {
                throw reading.unfit("an object");
            }
            Map<Object, Object> map = new LinkedHashMap<>();
            json.forEachEntry(
                    (key, value) -> map.put(keys.read(new TextNode(key), reading), values.read(value, reading)));
            return map;
        });
    }

    /** A map from an array of objects with a key and a value. */
    public static Mapping entries(Mapping keys, Mapping values) {
        return new Mapping(mapSchema(keys, values), (schema, json, reading) -> {
            if (!json.isArray() || !json.valueStream().allMatch(Mapping::isEntry)) {
                throw reading.unfit("an array of keys and values");
            }
            Map<Object, Object> map = new LinkedHashMap<>();
            json.forEach(
                    entry -> map.put(keys.read(entry.get("key"), reading), values.read(entry.get("value"), reading)));
            if (map.size() != json.size()) {
                throw reading.unfit("a map that has each key once");
            }
            return map;
        });
    }

    private static Schema mapSchema(Mapping keys, Mapping values) {
        return SchemaBuilder.map(keys.schema, values.schema).optional().build();
    }

    private static boolean isEntry(JsonNode entry) {
        return entry.has("key") && entry.size() == (entry.has("value") ? 2 : 1);
    }

    /** The same for a type whose value is only a part of its JSON, or has another form there. */
    public Mapping from(UnaryOperator<JsonNode> part) {
        return new Mapping(schema, (type, json, reading) -> conversion.apply(type, part.apply(json), reading));
    }

    public Mapping required() {
        return copy(false, schema.name(), schema.version(), schema.parameters());
    }

    public Mapping named(String name, Map<String, String> parameters) {
        return copy(schema.isOptional(), name, schema.version(), parameters.isEmpty() ? null : parameters);
    }

    /**
     * The same for a whole key or value. Sinks that write files need the version to tell which of two schemas is newer.
     *
     * @param version the version in the registry, or null
     */
    public Mapping outermost(Integer version) {
        return copy(false, schema.name(), schema.version() == null ? version : schema.version(), schema.parameters());
    }

    private Mapping copy(boolean isOptional, String name, Integer version, Map<String, String> parameters) {
        Schema.Type type = schema.type();
        return new Mapping(
                new ConnectSchema(
                        type,
                        isOptional,
                        null,
                        name,
                        version,
                        null,
                        parameters,
                        type == Schema.Type.STRUCT ? schema.fields() : null,
                        type == Schema.Type.MAP ? schema.keySchema() : null,
                        type == Schema.Type.MAP || type == Schema.Type.ARRAY ? schema.valueSchema() : null),
                conversion);
    }

    /**
     * Converts a whole key or value.
     *
     * @throws RecordFormatException if the JSON does not fit
     */
    public SchemaAndValue convert(JsonNode json, Reading reading) {
        Object value = read(json, reading);
        return value == null ? SchemaAndValue.NULL : new SchemaAndValue(schema, value);
    }

    /** Converts a part of a key or value. It is null if the JSON is null or missing. */
    public Object read(JsonNode json, Reading reading) {
        return json == null || json.isNull() ? null : conversion.apply(schema, json, reading);
    }
}
