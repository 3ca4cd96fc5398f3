package io.barnabas.schema;

import java.util.List;
import java.util.Map;

/**
 * A schema as a client sends it, with the schemas that it uses.
 *
 * @param references what the text refers to directly
 * @param resolved the texts of all schemas that it uses, also indirectly, by the name of the reference. A text comes after the
 *     texts that it uses.
 */
public record SchemaText(SchemaType type, String text, List<SchemaReference> references, Map<String, String> resolved) {
    /** A schema without references. */
    public static SchemaText of(SchemaType type, String text) {
        return new SchemaText(type, text, List.of(), Map.of());
    }

    /** The number of characters in all texts. */
    public long chars() {
        return text.length()
                + resolved.values().stream().mapToLong(String::length).sum();
    }
}
