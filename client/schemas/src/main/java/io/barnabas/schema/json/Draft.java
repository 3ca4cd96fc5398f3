package io.barnabas.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;

/** The drafts of JSON Schema, in their order. */
enum Draft {
    DRAFT_4("draft-04/schema"),
    DRAFT_6("draft-06/schema"),
    DRAFT_7("draft-07/schema"),
    DRAFT_2019_09("draft/2019-09/schema"),
    DRAFT_2020_12("draft/2020-12/schema");

    private static final Map<String, Draft> INTRODUCED = Map.ofEntries(
            Map.entry("$id", DRAFT_6),
            Map.entry("const", DRAFT_6),
            Map.entry("contains", DRAFT_6),
            Map.entry("propertyNames", DRAFT_6),
            Map.entry("if", DRAFT_7),
            Map.entry("then", DRAFT_7),
            Map.entry("else", DRAFT_7),
            Map.entry("readOnly", DRAFT_7),
            Map.entry("writeOnly", DRAFT_7),
            Map.entry("dependentRequired", DRAFT_2019_09),
            Map.entry("dependentSchemas", DRAFT_2019_09),
            Map.entry("minContains", DRAFT_2019_09),
            Map.entry("maxContains", DRAFT_2019_09),
            Map.entry("unevaluatedItems", DRAFT_2019_09),
            Map.entry("unevaluatedProperties", DRAFT_2019_09),
            Map.entry("prefixItems", DRAFT_2020_12));

    private final String path;

    Draft(String path) {
        this.path = path;
    }

    /** The draft that a document names, or the fallback if it names none of them. */
    static Draft of(JsonNode document, Draft fallback) {
        String uri = document.path("$schema")
                .asText()
                .replaceFirst("^https?://json-schema\\.org/", "")
                .replaceFirst("#$", "");
        for (Draft draft : values()) {
            if (draft.path.equals(uri)) {
                return draft;
            }
        }
        return fallback;
    }

    /** Whether a keyword is not from a later draft. */
    boolean has(String keyword) {
        return compareTo(INTRODUCED.getOrDefault(keyword, DRAFT_4)) >= 0;
    }

    /** Older drafts ignore everything next to {@code $ref}. */
    boolean ignoresSiblingsOfReferences() {
        return compareTo(DRAFT_2019_09) < 0;
    }
}
