package io.barnabas.registry.model;

import io.barnabas.schema.SchemaReference;
import java.util.List;

/**
 * The parts that make a schema differ from others. In a context, equal contents have the same id.
 *
 * @param type the schema type, such as {@code AVRO}; a name, because another registry may have stored types that this
 *     one does not know
 * @param references the versions that it uses directly
 */
public record Content(String type, String text, List<SchemaReference> references, Contract contract) {
    public Content withText(String newText) {
        return new Content(type, newText, references, contract);
    }

    public Content withReferences(List<SchemaReference> newReferences) {
        return new Content(type, text, newReferences, contract);
    }

    public Content withContract(Contract newContract) {
        return new Content(type, text, references, newContract);
    }
}
