package io.barnabas.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Compares the properties of objects and the items of arrays. Their content model is open if others than the listed ones can
 * have any value, closed if there are no others, and partially open if the others have a schema.
 */
final class ContentRules {
    private final Comparison comparison;
    private final Budget budget;
    private final NamePatterns patterns;

    ContentRules(Comparison comparison, Budget budget) {
        this.comparison = comparison;
        this.budget = budget;
        patterns = new NamePatterns(budget);
    }

    void checkObject(Part reader, Part writer, Location location) {
        JsonNode read = reader.get("properties");
        JsonNode written = writer.get("properties");
        for (String name : keys(read)) {
            Part property = reader.child(read.get(name));
            Location place = location.child("properties").child(name);
            if (written.has(name)) {
                comparison.require(property, writer.child(written.get(name)), place);
            } else {
                checkAdded("PROPERTY", property, unlisted(writer, name), place);
            }
        }
        for (String name : keys(written)) {
            if (!read.has(name)) {
                Location place = location.child("properties").child(name);
                checkRemoved("PROPERTY", unlisted(reader, name), writer.child(written.get(name)), place);
            }
        }
        checkRequired(reader, writer, location);
        checkOthers(
                "ADDITIONAL_PROPERTIES",
                reader.child(reader.get("additionalProperties")),
                writer.child(writer.get("additionalProperties")),
                location.child("additionalProperties"));
        for (String keyword : List.of("dependencies", "dependentRequired", "dependentSchemas")) {
            for (String name : keys(reader.get(keyword))) {
                checkDependency(
                        reader, writer, keyword, name, location.child(keyword).child(name));
            }
        }
    }

    void checkArray(Part reader, Part writer, Location location) {
        if (reader.get("uniqueItems").booleanValue()
                && !writer.get("uniqueItems").booleanValue()) {
            comparison.refuse(location.child("uniqueItems"), "UNIQUE_ITEMS_ADDED", "records may repeat items");
        }
        JsonNode read = tuple(reader);
        JsonNode written = tuple(writer);
        Location items = location.child("items");
        if (!read.isArray() && reader.schema().has("items")) {
            if (written.isArray() || !writer.schema().has("items")) {
                comparison.refuse(items, "SCHEMA_ADDED", "the items of records have no common schema");
            } else {
                comparison.require(reader.child(reader.get("items")), writer.child(writer.get("items")), items);
            }
            return;
        }
        Part otherRead = afterTuple(reader);
        Part otherWritten = afterTuple(writer);
        for (int i = 0; i < Math.max(read.size(), written.size()); i++) {
            budget.spend(1);
            if (i >= written.size()) {
                checkAdded("ITEM", reader.child(read.get(i)), otherWritten, items.child(i));
            } else if (i >= read.size()) {
                checkRemoved("ITEM", otherRead, writer.child(written.get(i)), items.child(i));
            } else {
                comparison.require(reader.child(read.get(i)), writer.child(written.get(i)), items.child(i));
            }
        }
        checkOthers("ADDITIONAL_ITEMS", otherRead, otherWritten, location.child("additionalItems"));
    }

    /** @param unlisted the writer's schema for that place */
    private void checkAdded(String what, Part added, Part unlisted, Location location) {
        if (comparison.attempt(added, unlisted, location) == null) {
            return;
        }
        if (unlisted.schema().isObject()) {
            comparison.refuse(
                    location,
                    what + "_ADDED_NOT_COVERED_BY_PARTIALLY_OPEN_CONTENT_MODEL",
                    "was added, but records may already have other values there");
        } else {
            comparison.refuse(
                    location,
                    what + "_ADDED_TO_OPEN_CONTENT_MODEL",
                    "was added, but the writer's schema is open, so records may already have any value there");
        }
    }

    /** @param unlisted the reader's schema for that place */
    private void checkRemoved(String what, Part unlisted, Part removed, Location location) {
        if (comparison.attempt(unlisted, removed, location) != null) {
            comparison.refuse(
                    location,
                    what
                            + (unlisted.schema().isObject()
                                    ? "_REMOVED_NOT_COVERED_BY_PARTIALLY_OPEN_CONTENT_MODEL"
                                    : "_REMOVED_FROM_CLOSED_CONTENT_MODEL"),
                    "was removed, and the values that records may have there are not allowed");
        }
    }

    private void checkOthers(String what, Part reader, Part writer, Location location) {
        if (Part.isFalse(writer.schema())) {
            return;
        }
        if (Part.isFalse(reader.schema())) {
            comparison.refuse(location, what + "_REMOVED", "is false, but records may have some");
        } else if (reader.schema().isObject() && !writer.schema().isObject()) {
            comparison.refuse(location, what + "_NARROWED", "is a schema, but records may have any value there");
        } else {
            comparison.require(reader, writer, location);
        }
    }

    private void checkRequired(Part reader, Part writer, Location location) {
        Set<String> present = names(writer.get("required"));
        for (String name : names(reader.get("required"))) {
            JsonNode property = reader.get("properties").path(name);
            if (!present.contains(name) && !property.has("default")) {
                boolean isNew =
                        !property.isMissingNode() && !writer.get("properties").has(name);
                comparison.refuse(
                        location.child("required").child(name),
                        isNew && Part.isFalse(writer.get("additionalProperties"))
                                ? "REQUIRED_PROPERTY_ADDED_TO_UNOPEN_CONTENT_MODEL"
                                : "REQUIRED_ATTRIBUTE_ADDED",
                        "is required and has no default, but records may lack it");
            }
        }
    }

    private void checkDependency(Part reader, Part writer, String keyword, String name, Location location) {
        JsonNode read = reader.get(keyword).get(name);
        // Draft 2019-09 split the keyword in two.
        JsonNode written = writer.get(read.isArray() ? "dependentRequired" : "dependentSchemas")
                .path(name);
        if (written.isMissingNode()) {
            written = writer.get("dependencies").path(name);
        }
        if (written.isMissingNode() || read.isArray() != written.isArray()) {
            String errorType = read.isArray() ? "DEPENDENCY_ARRAY_ADDED" : "DEPENDENCY_SCHEMA_ADDED";
            comparison.refuse(location, errorType, "was added, but records may not meet it");
        } else if (!read.isArray()) {
            comparison.require(reader.child(read), writer.child(written), location);
        } else if (!names(written).containsAll(names(read))) {
            comparison.refuse(location, "DEPENDENCY_ARRAY_EXTENDED", "has further names, but records may lack them");
        }
    }

    /** The schema for a property that is not in {@code properties}. */
    private Part unlisted(Part object, String name) {
        for (Map.Entry<String, JsonNode> pattern :
                object.get("patternProperties").properties()) {
            if (patterns.matches(pattern.getKey(), name)) {
                return object.child(pattern.getValue());
            }
        }
        return object.child(object.get("additionalProperties"));
    }

    private static JsonNode tuple(Part array) {
        return array.get(array.get("items").isArray() ? "items" : "prefixItems");
    }

    private static Part afterTuple(Part array) {
        return array.child(
                tuple(array).isArray()
                        ? array.get(array.get("items").isArray() ? "additionalItems" : "items")
                        : MissingNode.getInstance());
    }

    private Iterable<String> keys(JsonNode object) {
        budget.spend(object.size());
        return object::fieldNames;
    }

    private Set<String> names(JsonNode array) {
        Set<String> names = new LinkedHashSet<>();
        for (JsonNode name : array) {
            String text = name.asText();
            budget.spend(1 + text.length());
            names.add(text);
        }
        return names;
    }
}
