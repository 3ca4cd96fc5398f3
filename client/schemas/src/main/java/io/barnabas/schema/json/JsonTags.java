package io.barnabas.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.SchemaEntity;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;

/**
 * Reads and changes the tags of objects and properties. The outermost object has the path {@code object}, and its property
 * {@code a} has {@code object.a}. Further steps are {@code array}, {@code oneof.0}, {@code anyof.0}, {@code allof.0} and
 * {@code definitions.NAME}.
 */
final class JsonTags {
    private static final String KEYWORD = "confluent:tags";

    private final Map<SchemaEntity, ObjectNode> found = new LinkedHashMap<>();
    /** With a dot before each step. Only wanted paths are copied, because many can share a long beginning. */
    private final StringBuilder path = new StringBuilder();

    private final Budget budget = new Budget();
    /** Gets a schema and the length of its path. */
    private final BiPredicate<JsonNode, Integer> isWanted;

    private JsonTags(BiPredicate<JsonNode, Integer> isWanted) {
        this.isWanted = isWanted;
    }

    /** A property that is an object has two paths. Only that of the property is listed. */
    static Map<SchemaEntity, Set<String>> read(JsonNode root) {
        Map<SchemaEntity, Set<String>> tags = new LinkedHashMap<>();
        Set<JsonNode> listed = Collections.newSetFromMap(new IdentityHashMap<>());
        JsonTags search = new JsonTags((schema, length) -> !tags(schema).isEmpty() && listed.add(schema));
        search.visit(root, "", false);
        search.found.forEach((entity, schema) -> tags.put(entity, tags(schema)));
        return tags;
    }

    /** Adds or removes tags in place. */
    static void change(JsonNode root, Map<SchemaEntity, Set<String>> changes, BiConsumer<Set<String>, String> change)
            throws InvalidSchemaException {
        Set<Integer> lengths = new HashSet<>();
        changes.keySet().forEach(entity -> lengths.add(withoutDot(entity).path().length()));
        JsonTags search = new JsonTags((schema, length) -> lengths.contains(length));
        search.visit(root, "", false);
        for (Map.Entry<SchemaEntity, Set<String>> entry : changes.entrySet()) {
            SchemaEntity entity = entry.getKey();
            ObjectNode schema = search.found.get(withoutDot(entity));
            if (schema == null) {
                throw new InvalidSchemaException("The schema has no " + (entity.isField() ? "property" : "object")
                        + " with the path '" + entity.path() + "'. Paths look like object and object.name");
            }
            Set<String> tags = tags(schema);
            entry.getValue().forEach(tag -> change.accept(tags, tag));
            if (tags.isEmpty()) {
                schema.remove(KEYWORD);
            } else {
                ArrayNode array = schema.putArray(KEYWORD);
                tags.forEach(array::add);
            }
        }
    }

    private static SchemaEntity withoutDot(SchemaEntity entity) {
        return entity.path().startsWith(".") ? new SchemaEntity(entity.path().substring(1), entity.isField()) : entity;
    }

    private static Set<String> tags(JsonNode schema) {
        Set<String> tags = new LinkedHashSet<>();
        schema.path(KEYWORD).forEach(tag -> tags.add(tag.asText()));
        return tags;
    }

    private void visit(JsonNode schema, String steps, boolean isProperty) {
        int start = path.length();
        path.append(steps);
        if (isProperty) {
            offer(schema, "", true);
        }
        if (schema.has("properties") || schema.path("type").asText().equals("object")) {
            offer(schema, ".object", false);
        }
        for (Map.Entry<String, JsonNode> field : schema.properties()) {
            JsonNode value = field.getValue();
            switch (field.getKey()) {
                case "properties" ->
                    value.properties().forEach(each -> visit(each.getValue(), ".object." + each.getKey(), true));
                case "definitions", "$defs" ->
                    value.properties().forEach(each -> visit(each.getValue(), ".definitions." + each.getKey(), false));
                case "items" -> visit(value, ".array", false);
                case "allOf", "anyOf", "oneOf" -> {
                    for (int i = 0; i < value.size(); i++) {
                        visit(value.path(i), "." + field.getKey().toLowerCase(Locale.ROOT) + "." + i, false);
                    }
                }
                default -> {}
            }
        }
        path.setLength(start);
    }

    private void offer(JsonNode schema, String lastStep, boolean isField) {
        int length = path.length() + lastStep.length() - 1;
        if (schema instanceof ObjectNode object && isWanted.test(schema, length)) {
            budget.spend(length);
            found.putIfAbsent(new SchemaEntity((path + lastStep).substring(1), isField), object);
        }
    }
}
