package io.barnabas.registry.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.schema.SchemaReference;
import java.util.List;

/**
 * All that makes a schema differ from others. In a context, equal contents have the same id.
 *
 * @param type such as {@code AVRO}; a name, because another registry may have stored types that this one does not know
 * @param text the canonical text
 * @param references the versions that it uses directly
 * @param contract the fields {@code metadata} and {@code ruleSet} as the client sent them; null if it has neither
 */
public record Content(String type, String text, List<SchemaReference> references, ObjectNode contract) {
    public Content withText(String newText) {
        return new Content(type, newText, references, contract);
    }
}
