package io.barnabas.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.schema.InvalidSchemaException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;

/** Checks the keywords and references of a new schema. Like Confluent's registry, it skips unused definitions. */
final class Validation {
    private static final Set<String> READ_NEXT_TO_REFERENCES = Set.of("$ref", "title", "description");

    private record Pending(JsonNode schema, Location location) {}

    private final Documents documents;
    private final Deque<Pending> pending = new ArrayDeque<>();
    private final Set<JsonNode> visited = Collections.newSetFromMap(new IdentityHashMap<>());

    Validation(Documents documents) {
        this.documents = documents;
    }

    void check(JsonNode root) throws InvalidSchemaException {
        add(root, Location.ROOT);
        while (!pending.isEmpty()) {
            Pending next = pending.remove();
            Draft draft = documents.draft(next.schema);
            boolean isReference = next.schema.has("$ref");
            for (Map.Entry<String, JsonNode> field : next.schema.properties()) {
                String name = field.getKey();
                Keyword keyword = Keyword.of(name, draft);
                boolean isIgnored =
                        isReference && draft.ignoresSiblingsOfReferences() && !READ_NEXT_TO_REFERENCES.contains(name);
                if (keyword != null && !isIgnored) {
                    check(keyword, field.getValue(), next.location.child(name));
                }
            }
            if (isReference) {
                follow(next.schema);
            }
        }
    }

    private void check(Keyword keyword, JsonNode value, Location location) throws InvalidSchemaException {
        require(keyword, value, location);
        switch (keyword) {
            case SCHEMA, SCHEMAS, SCHEMA_OR_SCHEMAS -> {
                if (value.isArray()) {
                    for (int i = 0; i < value.size(); i++) {
                        add(value.get(i), location.child(i));
                    }
                } else {
                    add(value, location);
                }
            }
            case NAMED_SCHEMAS, NAMED_DEPENDENCIES -> {
                for (Map.Entry<String, JsonNode> field : value.properties()) {
                    if (keyword == Keyword.NAMED_SCHEMAS || !Keyword.NAMES.isValid(field.getValue())) {
                        add(field.getValue(), location.child(field.getKey()));
                    }
                    if (location.name().equals("patternProperties")) {
                        requirePattern(field.getKey(), location);
                    }
                }
            }
            default -> {
                if (location.name().equals("pattern")) {
                    requirePattern(value.textValue(), location);
                }
            }
        }
    }

    private void follow(JsonNode schema) throws InvalidSchemaException {
        JsonNode target = documents.target(schema);
        if (target.isMissingNode()) {
            throw invalid("the reference " + schema.get("$ref")
                    + " is unknown. If it is another schema, register that, and add it to the references of this one");
        }
        add(target, new Location(null, schema.get("$ref").textValue()));
    }

    private void add(JsonNode schema, Location location) throws InvalidSchemaException {
        require(Keyword.SCHEMA, schema, location);
        if (!schema.isEmpty() && visited.add(schema)) {
            pending.add(new Pending(schema, location));
        }
    }

    private static void require(Keyword keyword, JsonNode value, Location location) throws InvalidSchemaException {
        if (!keyword.isValid(value)) {
            throw invalid(location + " must be " + keyword.description());
        }
    }

    private static void requirePattern(String pattern, Location location) throws InvalidSchemaException {
        if (NamePatterns.isMalformed(pattern)) {
            throw invalid(location + " has an invalid regular expression: " + pattern);
        }
    }

    static InvalidSchemaException invalid(String reason) {
        return new InvalidSchemaException("Invalid JSON schema: " + reason);
    }
}
