package io.barnabas.connect.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.barnabas.connect.converter.Mapping;
import io.barnabas.connect.converter.MappingOptions;
import io.barnabas.connect.converter.Reading;
import io.barnabas.connect.converter.Scalars;
import io.barnabas.connect.converter.Structs;
import io.barnabas.connect.converter.Structs.Member;
import io.barnabas.schema.json.ExactJson;
import io.barnabas.schema.json.JsonSchema;
import io.barnabas.schema.serde.RecordFormatException;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;

/**
 * Makes the mapping for one JSON schema.
 *
 * <p>A value is described by several <i>parts</i>: its schema, and all that this reaches by {@code $ref}, {@code allOf}, {@code anyOf} and
 * {@code oneOf}. If the parts agree on a type, the value gets it, and an object has the properties of all parts. A value for which
 * Connect has no type, such as a recursive one, is its JSON text. So is a property that only {@code then} or {@code else} declares, because
 * it may have any type when that branch does not apply.
 *
 * <p>A schema can allow more than the type that it gets here, for example through a reference to an empty schema. The
 * mappings refuse such a value, and never convert it.
 */
final class JsonMappings {
    /** A few references can stand for billions of parts. */
    private static final int MAX_PARTS = 100_000;

    private static final int MAX_DEPTH = 100;
    private static final List<String> TYPE_KEYWORDS =
            List.of("type", "properties", "required", "const", "enum", "$ref", "allOf", "anyOf", "oneOf");

    private final JsonOptions options;
    private final UnaryOperator<JsonNode> references;
    /** The parts of the enclosing objects and arrays, to detect recursion. */
    private final Deque<Set<JsonNode>> open = new ArrayDeque<>();

    private int count;

    private JsonMappings(JsonSchema schema, JsonOptions options) {
        this.options = options;
        references = schema.newReferenceResolver();
    }

    /** Null if Connect has no type for the values of the schema. */
    static Mapping of(JsonSchema schema, JsonOptions options) {
        return options.common().isText(MappingOptions.WHOLE)
                ? Scalars.TEXT
                : new JsonMappings(schema, options).find(List.of(schema.root()));
    }

    private Mapping orText(List<JsonNode> schemas) {
        return Objects.requireNonNullElse(find(schemas), Scalars.TEXT);
    }

    private Mapping find(List<JsonNode> schemas) {
        List<JsonNode> reached = parts(schemas, false);
        if (reached.stream().anyMatch(JsonMappings::hasUntypedAlternative)) {
            return null;
        }
        List<JsonNode> parts =
                reached.stream().filter(part -> !types(part).isEmpty()).toList();
        Set<JsonNode> identities = Collections.newSetFromMap(new IdentityHashMap<>());
        identities.addAll(parts);
        Set<String> types = new HashSet<>();
        parts.forEach(part -> types.addAll(types(part)));
        if (types.contains("number")) {
            types.remove("integer");
        }
        if (types.size() != 1 || open.size() >= MAX_DEPTH || open.contains(identities)) {
            return null;
        }
        open.push(identities);
        Mapping mapping = ofType(types.iterator().next(), parts, schemas);
        open.pop();
        if (mapping == null || mapping.schema().name() != null) {
            return mapping;
        }
        // Connectors mark their own types in this way, such as io.debezium.time.MicroTimestamp.
        Map<String, String> parameters = new LinkedHashMap<>();
        common(parts, "connect.parameters").forEachEntry((name, value) -> parameters.put(name, value.asText()));
        return mapping.named(common(parts, "title").textValue(), parameters);
    }

    private List<JsonNode> parts(List<JsonNode> schemas, boolean withBranches) {
        Set<JsonNode> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        List<JsonNode> parts = new ArrayList<>();
        Deque<JsonNode> waiting = new ArrayDeque<>(schemas);
        while (!waiting.isEmpty()) {
            if (++count > MAX_PARTS) {
                throw new RecordFormatException("its schema has more than " + MAX_PARTS + " parts");
            }
            JsonNode part = waiting.remove();
            if (part.isObject() && seen.add(part)) {
                parts.add(part);
                if (part.has("$ref")) {
                    waiting.add(references.apply(part));
                }
                List.of("allOf", "anyOf", "oneOf")
                        .forEach(keyword -> part.path(keyword).forEach(waiting::add));
                if (withBranches) {
                    Stream.of("then", "else").filter(part::has).map(part::get).forEach(waiting::add);
                }
            }
        }
        return parts;
    }

    /** Whether the part allows values of any type beside those that its other alternatives name. */
    private static boolean hasUntypedAlternative(JsonNode part) {
        return types(part).isEmpty()
                && Stream.of("anyOf", "oneOf")
                        .flatMap(keyword -> part.path(keyword).valueStream())
                        .anyMatch(alternative -> TYPE_KEYWORDS.stream().noneMatch(alternative::has));
    }

    /** The types beside null that a part names or implies. */
    private static Set<String> types(JsonNode part) {
        Set<String> types = new HashSet<>();
        JsonNode declared = part.path("type");
        if (!declared.isMissingNode()) {
            (declared.isArray() ? declared : List.of(declared)).forEach(name -> types.add(name.asText()));
        } else if (part.has("properties")) {
            types.add("object");
        } else {
            for (JsonNode value : part.has("const") ? List.of(part.get("const")) : part.path("enum")) {
                types.add(
                        value.isIntegralNumber()
                                ? "integer"
                                : value.getNodeType().name().toLowerCase(Locale.ROOT));
            }
        }
        types.remove("null");
        return types;
    }

    /** The value of a keyword if all parts have the same, or else a missing node. */
    private static JsonNode common(List<JsonNode> parts, String keyword) {
        JsonNode first = parts.get(0).path(keyword);
        return parts.stream().allMatch(part -> part.path(keyword).equals(first)) ? first : MissingNode.getInstance();
    }

    private static List<JsonNode> all(List<JsonNode> parts, String keyword) {
        return parts.stream().map(part -> part.path(keyword)).toList();
    }

    private Mapping ofType(String type, List<JsonNode> parts, List<JsonNode> schemas) {
        Mapping declared = ofConnect(parts);
        if (declared != null) {
            return declared;
        }
        return switch (type) {
            case "boolean" -> Scalars.BOOLEAN;
            case "integer" -> Scalars.INT64;
            case "number" -> number(common(parts, "multipleOf"));
            case "string" ->
                switch (common(parts, "format").asText()) {
                    case "date-time" -> options.common().hasTextTimes() ? Scalars.TEXT : JsonTimes.TIMESTAMP;
                    case "date" -> JsonTimes.DATE;
                    default -> Scalars.TEXT;
                };
            // The items of a tuple have different types, and a part without "items" allows any.
            case "array" ->
                Mapping.array(
                        parts.stream().anyMatch(part -> part.has("prefixItems") || !part.has("items"))
                                ? Scalars.TEXT
                                : orText(all(parts, "items")));
            case "object" -> object(parts, parts(schemas, true));
            default -> null;
        };
    }

    private Mapping number(JsonNode multipleOf) {
        if (multipleOf.isNumber()) {
            int scale = Math.max(0, multipleOf.decimalValue().scale());
            return Scalars.decimal(Integer.toString(scale), null, Scalars::number);
        }
        return options.hasDecimalNumbers() ? Scalars.decimal(null, null, Scalars::number) : Scalars.FLOAT64;
    }

    /** The type that a schema from Confluent's converter declares with its own keywords, or null. */
    private Mapping ofConnect(List<JsonNode> parts) {
        JsonNode parameters = common(parts, "connect.parameters");
        return switch (common(parts, "title").asText()) {
            case Decimal.LOGICAL_NAME -> connectDecimal(parameters);
            case Date.LOGICAL_NAME ->
                Mapping.simple(
                        Date.builder(),
                        "days",
                        json -> Date.toLogical(Date.SCHEMA, Scalars.number(json).intValueExact()));
            case Time.LOGICAL_NAME ->
                Mapping.simple(
                        Time.builder(),
                        "milliseconds",
                        json -> Time.toLogical(Time.SCHEMA, Scalars.number(json).intValueExact()));
            case Timestamp.LOGICAL_NAME ->
                Mapping.simple(
                        Timestamp.builder(),
                        "milliseconds",
                        json -> Timestamp.toLogical(
                                Timestamp.SCHEMA, Scalars.number(json).longValueExact()));
            default ->
                switch (common(parts, "connect.type").asText()) {
                    case "int8" -> Scalars.INT8;
                    case "int16" -> Scalars.INT16;
                    case "int32" -> Scalars.INT32;
                    case "float32" -> Scalars.FLOAT32.from(JsonMappings::withNotFinite);
                    case "float64" -> Scalars.FLOAT64.from(JsonMappings::withNotFinite);
                    case "bytes" -> Scalars.BYTES;
                    case "map" -> parts.get(0).has("items") ? entries(all(parts, "items")) : null;
                    default -> null;
                };
        };
    }

    /** JSON has no numbers for these values, so Confluent's converter writes strings. */
    private static JsonNode withNotFinite(JsonNode json) {
        return json.isTextual() && Set.of("NaN", "Infinity", "-Infinity").contains(json.textValue())
                ? new DoubleNode(Double.parseDouble(json.textValue()))
                : json;
    }

    /** Its value is a number, or the bytes of the digits in Base64. Only the scale gives these bytes a meaning. */
    private static Mapping connectDecimal(JsonNode parameters) {
        String scale = parameters.path(Decimal.SCALE_FIELD).asText(null);
        return Scalars.decimal(
                scale,
                parameters.path("connect.decimal.precision").asText(null),
                json -> json.isNumber()
                        ? json.decimalValue()
                        : new BigDecimal(new BigInteger(Scalars.bytes(json)), Integer.parseInt(scale)));
    }

    /** A map whose keys are not strings. */
    private Mapping entries(List<JsonNode> items) {
        List<JsonNode> properties = all(items, "properties");
        return Mapping.entries(orText(all(properties, "key")), orText(all(properties, "value")));
    }

    private Mapping object(List<JsonNode> parts, List<JsonNode> withBranches) {
        Map<String, List<JsonNode>> properties = new LinkedHashMap<>();
        for (JsonNode part : parts) {
            part.path("properties").forEachEntry((name, schema) -> properties
                    .computeIfAbsent(name, absent -> new ArrayList<>())
                    .add(schema));
        }
        if (properties.isEmpty()) {
            List<JsonNode> values = new ArrayList<>(all(parts, "additionalProperties"));
            boolean isMap = values.stream().anyMatch(schema -> !schema.isEmpty());
            all(parts, "patternProperties").forEach(patterns -> patterns.forEach(values::add));
            return isMap ? Mapping.map(Scalars.TEXT.required(), orText(values)) : null;
        }
        List<Member> members = properties.entrySet().stream()
                .sorted(Comparator.comparingInt(
                        property -> common(property.getValue(), "connect.index").asInt()))
                .map(property -> member(
                        property.getKey(),
                        property.getValue(),
                        property.getValue().size() == parts.size()))
                .collect(Collectors.toCollection(ArrayList::new));
        withBranches.stream()
                .flatMap(part -> part.path("properties").propertyStream())
                .map(Map.Entry::getKey)
                .filter(name -> !properties.containsKey(name))
                .distinct()
                .forEach(name -> members.add(new Member(name, Scalars.TEXT)));
        Set<String> declared = members.stream().map(Member::name).collect(Collectors.toSet());
        return Structs.of(SchemaBuilder.struct(), members, declared, options.common());
    }

    /**
     * A default stands in only for a missing property. In Connect's schema, it would also replace each null.
     *
     * @param isInAllParts if false, there is no default, because the object may belong to an alternative without this property
     */
    private Member member(String name, List<JsonNode> schemas, boolean isInAllParts) {
        Mapping mapping = options.common().isText(name) ? Scalars.TEXT : orText(schemas);
        JsonNode declared = common(
                schemas.stream()
                        .map(schema -> schema.has("$ref") && !schema.has("default") ? references.apply(schema) : schema)
                        .toList(),
                "default");
        JsonNode fallback = declared.isTextual() && !fits(mapping, declared) ? unquoted(declared) : declared;
        if (!isInAllParts || fallback.isMissingNode() || !fits(mapping, fallback)) {
            return new Member(name, mapping);
        }
        return new Member(name, mapping, object -> object.has(name) ? object.get(name) : fallback);
    }

    /** Generators often put the default of a number or boolean in quotes. A missing node if the text is not JSON. */
    private static JsonNode unquoted(JsonNode text) {
        try {
            return ExactJson.read(new JsonFactory().createParser(text.textValue()));
        } catch (IOException e) {
            return MissingNode.getInstance();
        }
    }

    /** JSON Schema allows a default of any type. */
    private static boolean fits(Mapping mapping, JsonNode value) {
        try {
            mapping.read(value, new Reading(new byte[0], ""));
            return true;
        } catch (RecordFormatException e) {
            return false;
        }
    }
}
