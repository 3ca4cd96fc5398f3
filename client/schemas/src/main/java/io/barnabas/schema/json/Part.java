package io.barnabas.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A schema, or those of its keywords that belong to one kind. For Confluent's registry, a schema with keywords of several
 * kinds is an {@code allOf} of such parts: {@code {"type": "string", "enum": ["a"]}} has two.
 */
record Part(Kind kind, JsonNode schema, Documents documents) {
    /** The kinds, with the keywords that imply them. */
    enum Kind {
        ANYTHING,
        NOTHING,
        NULL,
        BOOLEAN,
        INTEGER,
        NUMBER("maximum", "minimum", "exclusiveMaximum", "exclusiveMinimum", "multipleOf"),
        STRING("maxLength", "minLength", "pattern"),
        ARRAY("items", "prefixItems", "additionalItems", "maxItems", "minItems", "uniqueItems", "contains"),
        OBJECT(
                "properties",
                "patternProperties",
                "additionalProperties",
                "required",
                "maxProperties",
                "minProperties",
                "propertyNames",
                "dependencies",
                "dependentRequired",
                "dependentSchemas"),
        ENUM("enum", "const"),
        NOT("not"),
        CONDITION("if", "then", "else"),
        REFERENCE("$ref"),
        ALL_OF("allOf"),
        ANY_OF("anyOf"),
        ONE_OF("oneOf"),
        /** An array in {@code type}, which counts as {@code anyOf}. */
        TYPE_LIST,
        /** Keywords of several kinds, which count as {@code allOf}. */
        MIXED;

        private final List<String> keywords;

        Kind(String... keywords) {
            this.keywords = List.of(keywords);
        }
    }

    private static final Map<String, Kind> TYPES = Map.of(
            "null", Kind.NULL,
            "boolean", Kind.BOOLEAN,
            "integer", Kind.INTEGER,
            "number", Kind.NUMBER,
            "string", Kind.STRING,
            "array", Kind.ARRAY,
            "object", Kind.OBJECT);

    /** A stored schema can have anything in the place of a schema. That allows every value. */
    static Part of(JsonNode schema, Documents documents) {
        if (!schema.isObject()) {
            return new Part(isFalse(schema) ? Kind.NOTHING : Kind.ANYTHING, schema, documents);
        }
        Set<Kind> kinds = kinds(schema, documents);
        Kind kind = kinds.size() > 1 ? Kind.MIXED : kinds.stream().findAny().orElse(Kind.ANYTHING);
        return new Part(kind, schema, documents);
    }

    static boolean isFalse(JsonNode schema) {
        return schema.isBoolean() && !schema.booleanValue();
    }

    private static Set<Kind> kinds(JsonNode schema, Documents documents) {
        Draft draft = documents.draft(schema);
        if (schema.has("$ref") && draft.ignoresSiblingsOfReferences()) {
            return EnumSet.of(Kind.REFERENCE);
        }
        Set<Kind> kinds = EnumSet.noneOf(Kind.class);
        for (Kind kind : Kind.values()) {
            for (String keyword : kind.keywords) {
                if (schema.has(keyword) && draft.has(keyword)) {
                    kinds.add(kind);
                }
            }
        }
        Set<Kind> types = types(schema, documents);
        kinds.removeAll(types);
        if (types.contains(Kind.INTEGER)) {
            kinds.remove(Kind.NUMBER);
        }
        kinds.addAll(schema.path("type").isArray() ? Set.of(Kind.TYPE_LIST) : types);
        return kinds;
    }

    private static Set<Kind> types(JsonNode schema, Documents documents) {
        JsonNode type = schema.path("type");
        Set<Kind> types = EnumSet.noneOf(Kind.class);
        documents.budget().spend(type.size());
        for (JsonNode name : type.isArray() ? type : List.of(type)) {
            types.add(TYPES.getOrDefault(name.isTextual() ? name.textValue() : "", Kind.ANYTHING));
        }
        types.remove(Kind.ANYTHING);
        return types;
    }

    Part child(JsonNode child) {
        return of(child, documents);
    }

    /** A missing node if the schema or its draft does not have the keyword. */
    JsonNode get(String keyword) {
        return schema.has(keyword) && documents.draft(schema).has(keyword)
                ? schema.get(keyword)
                : MissingNode.getInstance();
    }

    /** {@code ALL_OF}, {@code ANY_OF} or {@code ONE_OF}; null if this part does not combine others. */
    Kind combination() {
        return switch (kind) {
            case ALL_OF, MIXED -> Kind.ALL_OF;
            case ANY_OF, TYPE_LIST -> Kind.ANY_OF;
            case ONE_OF -> Kind.ONE_OF;
            default -> null;
        };
    }

    /** The parts that this one combines, or else only itself. */
    List<Part> members() {
        List<Part> members = new ArrayList<>();
        switch (kind) {
            case MIXED -> kinds(schema, documents).forEach(each -> members.add(new Part(each, schema, documents)));
            case TYPE_LIST -> types(schema, documents).forEach(each -> members.add(new Part(each, schema, documents)));
            case ALL_OF, ANY_OF, ONE_OF -> get(kind.keywords.get(0)).forEach(each -> members.add(child(each)));
            default -> members.add(this);
        }
        return members;
    }

    /** The location of one of the {@link #members()}. */
    Location locate(int member, Location own) {
        return combination() == kind ? own.child(kind.keywords.get(0)).child(member) : own;
    }

    /** By identity: equal text can mean something else in another place, and comparing it takes long. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Part part && kind == part.kind && schema == part.schema;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(schema) + kind.hashCode();
    }
}
