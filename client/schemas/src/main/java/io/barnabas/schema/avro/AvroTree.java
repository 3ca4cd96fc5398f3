package io.barnabas.schema.avro;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.SchemaEntity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** The JSON of an Avro schema. Unlike Avro's own model, it can be changed. */
final class AvroTree {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();
    /** Avro's parser copies the namespace into each name and alias. That may take this many times the memory of the text. */
    private static final int MAX_EXPANSION = 16;

    private static final int FREE_CHARS = 10_000;
    /** Avro keeps the aliases of a type in a hash table that forged names can make quadratic. */
    private static final int MAX_ALIASES = 1_000;
    /** The time to link a chain of types grows with the square of its length. */
    private static final int MAX_TYPES = 5_000;

    private static final String TAGS = "confluent:tags";
    private static final Set<String> PRIMITIVES =
            Set.of("null", "boolean", "int", "long", "float", "double", "bytes", "string");
    /** These come first in a normalized text. */
    private static final List<String> LEADING = List.of("type", "name", "namespace");

    private static final Comparator<String> KEY_ORDER = Comparator.<String>comparingInt(
                    key -> LEADING.contains(key) ? LEADING.indexOf(key) : LEADING.size())
            .thenComparing(Comparator.naturalOrder());

    private final JsonNode root;
    /** Definitions of named types and of fields. */
    private final List<Part> parts = new ArrayList<>();

    private final Set<String> typeNames = new HashSet<>();
    /** The names that the text uses before it defines them, if it ever does: each full name with its first spelling. */
    private final Map<String, String> undefinedNames = new LinkedHashMap<>();

    private long namespaceCharsLeft;

    /** @param scope the namespace of a type, or the full name of a field's record; can be empty */
    private record Part(String scope, String name, boolean isField, ObjectNode json) {
        String path() {
            return scope.isEmpty() ? name : scope + "." + name;
        }
    }

    /** @throws IllegalArgumentException if the text is not JSON, defines a type twice, or exceeds a limit */
    AvroTree(String text) {
        namespaceCharsLeft = FREE_CHARS + (long) MAX_EXPANSION * text.length();
        try {
            root = visit(JSON.readTree(text), "");
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("it is not JSON: " + e.getOriginalMessage(), e);
        }
    }

    /** Notes the parts of a type. Returns the type in a form that today's parser accepts. */
    private JsonNode visit(JsonNode type, String namespace) {
        if (!PRIMITIVES.contains(type.asText())) {
            spend(namespace.length());
        }
        if (type.isTextual()) {
            visitName(type.asText(), namespace);
        } else if (type instanceof ArrayNode union) {
            for (int i = 0; i < union.size(); i++) {
                union.set(i, visit(union.get(i), namespace));
            }
        } else if (type instanceof ObjectNode object && object.path("type").isTextual()) {
            String kind = object.get("type").asText();
            switch (kind) {
                case "array" -> visitMember(object, "items", namespace);
                case "map" -> visitMember(object, "values", namespace);
                case "record", "error", "enum", "fixed" -> visitNamed(object, namespace);
                default -> {
                    // Up to 1.11, Avro took {"type": "Name"} for "Name".
                    visitName(kind, namespace);
                    return PRIMITIVES.contains(kind) ? type : object.get("type");
                }
            }
        }
        return type;
    }

    private void visitName(String name, String namespace) {
        // Avro looks for a simple name in the enclosing namespace, and then among the types that have none.
        String spelling = name.startsWith(".") ? name.substring(1) : name;
        String fullName = name.contains(".") || namespace.isEmpty() ? spelling : namespace + "." + name;
        if (!PRIMITIVES.contains(name) && !typeNames.contains(fullName) && !typeNames.contains(spelling)) {
            undefinedNames.putIfAbsent(fullName, spelling);
        }
    }

    /** The full names of the types that are used before their definition, given the full names of the referenced types. */
    List<String> forwardReferences(Set<String> referenced) {
        return undefinedNames.keySet().stream()
                .filter(name -> !referenced.contains(name) && !referenced.contains(undefinedNames.get(name)))
                .toList();
    }

    private void visitMember(ObjectNode object, String key, String namespace) {
        if (object.has(key)) {
            object.set(key, visit(object.get(key), namespace));
        }
    }

    private void visitNamed(ObjectNode type, String outerNamespace) {
        String name = bounded(type.path("name").asText());
        int dot = name.lastIndexOf('.');
        String namespace = dot < 0 ? bounded(type.path("namespace").asText(outerNamespace)) : name.substring(0, dot);
        Part named = new Part(namespace, name.substring(dot + 1), false, type);
        parts.add(named);
        String fullName = named.path();
        if (!typeNames.add(fullName)) {
            throw new IllegalArgumentException("it defines " + fullName + " twice. Use only the name the second time");
        }
        if (typeNames.size() > MAX_TYPES) {
            throw new IllegalArgumentException("it defines more than " + MAX_TYPES + " types");
        }
        int aliases = type.path("aliases").size();
        if (aliases > MAX_ALIASES) {
            throw new IllegalArgumentException("a type has more than " + MAX_ALIASES + " aliases");
        }
        spend((long) aliases * namespace.length());
        for (JsonNode element : type.path("fields")) {
            if (element instanceof ObjectNode field) {
                parts.add(new Part(fullName, bounded(field.path("name").asText()), true, field));
                visitMember(field, "type", namespace);
            }
        }
    }

    private void spend(long chars) {
        namespaceCharsLeft -= chars;
        if (namespaceCharsLeft < 0) {
            throw new IllegalArgumentException(
                    "its full names are more than " + MAX_EXPANSION + " times as long as its text");
        }
    }

    private static String bounded(String name) {
        if (name.length() > ParsedSchema.MAX_NAME_CHARS) {
            throw new IllegalArgumentException("a name has more than " + ParsedSchema.MAX_NAME_CHARS + " characters");
        }
        return name;
    }

    /** The names of types without their namespaces, of fields, and of the symbols of enums. */
    List<String> simpleNames() {
        List<String> names = new ArrayList<>();
        for (Part part : parts) {
            names.add(part.name());
            if (!part.isField()) {
                names.addAll(texts(part.json().path("symbols")));
            }
        }
        return names;
    }

    private static Set<String> texts(JsonNode array) {
        Set<String> texts = new LinkedHashSet<>();
        array.forEach(element -> texts.add(element.asText()));
        return texts;
    }

    Map<SchemaEntity, Set<String>> tags() {
        Map<SchemaEntity, Set<String>> tags = new LinkedHashMap<>();
        for (Part part : parts) {
            if (!part.json().path(TAGS).isEmpty()) {
                tags.put(
                        new SchemaEntity(part.path(), part.isField()),
                        texts(part.json().get(TAGS)));
            }
        }
        return tags;
    }

    /** @param change gets the tags of a part to change them, and the tags that are named for it */
    void changeTags(Map<SchemaEntity, Set<String>> named, BiConsumer<Set<String>, Set<String>> change)
            throws InvalidSchemaException {
        Set<SchemaEntity> missing = new LinkedHashSet<>(named.keySet());
        for (Part part : parts) {
            SchemaEntity entity = new SchemaEntity(part.path(), part.isField());
            if (missing.remove(entity)) {
                Set<String> tags = texts(part.json().path(TAGS));
                change.accept(tags, named.get(entity));
                tags.forEach(part.json().putArray(TAGS)::add);
                if (tags.isEmpty()) {
                    part.json().remove(TAGS);
                }
            }
        }
        if (!missing.isEmpty()) {
            SchemaEntity first = missing.iterator().next();
            throw new InvalidSchemaException(
                    "The schema has no " + (first.isField() ? "field " : "record ") + first.path());
        }
    }

    /** The text with attributes and aliases in a fixed order. */
    String sortedText() {
        for (Part part : parts) {
            if (part.json().has("aliases")) {
                texts(part.json().get("aliases")).stream()
                        .sorted()
                        .forEach(part.json().putArray("aliases")::add);
            }
        }
        sortKeys(root);
        return toString();
    }

    private static void sortKeys(JsonNode node) {
        node.forEach(AvroTree::sortKeys);
        if (node instanceof ObjectNode object) {
            List<String> keys = object.propertyStream()
                    .map(Map.Entry::getKey)
                    .sorted(KEY_ORDER)
                    .toList();
            keys.forEach(key -> object.set(key, object.remove(key)));
        }
    }

    @Override
    public String toString() {
        return root.toString();
    }
}
