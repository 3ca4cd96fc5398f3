package io.barnabas.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** The values that Confluent's registry accepts for keywords. It is less strict than the meta-schemas. */
enum Keyword {
    SCHEMA("a schema", node -> node.isObject() || node.isBoolean()),
    SCHEMAS("an array of schemas", JsonNode::isArray),
    NAMED_SCHEMAS("an object with schemas", JsonNode::isObject),
    /** {@code items} before draft 2020-12. */
    SCHEMA_OR_SCHEMAS("a schema or an array of schemas", node -> node.isContainerNode() || node.isBoolean()),
    /** {@code dependencies}, whose values are schemas or arrays of names. */
    NAMED_DEPENDENCIES("an object with schemas or arrays of names", JsonNode::isObject),
    NAMED_NAMES("an object with arrays of names", node -> node.isObject() && all(node, Keyword::isNames)),
    NAMES("an array of names", Keyword::isNames),
    TYPES("a type or an array of types", node -> node.isArray() ? all(node, Keyword::isType) : isType(node)),
    VALUES("an array", JsonNode::isArray),
    COUNT("a whole number", JsonNode::canConvertToExactIntegral),
    NUMBER("a number", JsonNode::isNumber),
    DIVISOR(
            "a number other than 0",
            node -> node.isNumber() && node.decimalValue().signum() != 0),
    BOOLEAN("a boolean", JsonNode::isBoolean),
    STRING("a string", JsonNode::isTextual);

    private static final Set<String> TYPE_NAMES =
            Set.of("null", "boolean", "object", "array", "string", "number", "integer");

    private static final Map<String, Keyword> BY_NAME = Map.ofEntries(
            Map.entry("additionalItems", SCHEMA),
            Map.entry("additionalProperties", SCHEMA),
            Map.entry("contains", SCHEMA),
            Map.entry("else", SCHEMA),
            Map.entry("if", SCHEMA),
            Map.entry("not", SCHEMA),
            Map.entry("propertyNames", SCHEMA),
            Map.entry("then", SCHEMA),
            Map.entry("unevaluatedItems", SCHEMA),
            Map.entry("unevaluatedProperties", SCHEMA),
            Map.entry("allOf", SCHEMAS),
            Map.entry("anyOf", SCHEMAS),
            Map.entry("oneOf", SCHEMAS),
            Map.entry("prefixItems", SCHEMAS),
            Map.entry("items", SCHEMA_OR_SCHEMAS),
            Map.entry("dependentSchemas", NAMED_SCHEMAS),
            Map.entry("patternProperties", NAMED_SCHEMAS),
            Map.entry("properties", NAMED_SCHEMAS),
            Map.entry("dependencies", NAMED_DEPENDENCIES),
            Map.entry("dependentRequired", NAMED_NAMES),
            Map.entry("required", NAMES),
            Map.entry("type", TYPES),
            Map.entry("enum", VALUES),
            Map.entry("maxItems", COUNT),
            Map.entry("maxLength", COUNT),
            Map.entry("maxProperties", COUNT),
            Map.entry("minItems", COUNT),
            Map.entry("minLength", COUNT),
            Map.entry("minProperties", COUNT),
            Map.entry("maximum", NUMBER),
            Map.entry("minimum", NUMBER),
            Map.entry("multipleOf", DIVISOR),
            Map.entry("exclusiveMaximum", NUMBER),
            Map.entry("exclusiveMinimum", NUMBER),
            Map.entry("uniqueItems", BOOLEAN),
            Map.entry("readOnly", BOOLEAN),
            Map.entry("writeOnly", BOOLEAN),
            Map.entry("title", STRING),
            Map.entry("description", STRING),
            Map.entry("$id", STRING),
            Map.entry("$ref", STRING),
            Map.entry("format", STRING),
            Map.entry("pattern", STRING));

    private final String description;
    private final Predicate<JsonNode> isValid;

    Keyword(String description, Predicate<JsonNode> isValid) {
        this.description = description;
        this.isValid = isValid;
    }

    /** The kind of a keyword's value, or null if it can have any value. */
    static Keyword of(String name, Draft draft) {
        if (draft == Draft.DRAFT_4 && (name.equals("exclusiveMaximum") || name.equals("exclusiveMinimum"))) {
            return BOOLEAN;
        }
        return draft.has(name) ? BY_NAME.get(name) : null;
    }

    String description() {
        return description;
    }

    boolean isValid(JsonNode value) {
        return isValid.test(value);
    }

    private static boolean all(JsonNode values, Predicate<JsonNode> predicate) {
        for (JsonNode value : values) {
            if (!predicate.test(value)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isNames(JsonNode node) {
        return node.isArray() && all(node, JsonNode::isTextual);
    }

    private static boolean isType(JsonNode node) {
        return node.isTextual() && TYPE_NAMES.contains(node.textValue());
    }
}
