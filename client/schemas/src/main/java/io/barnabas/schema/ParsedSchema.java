package io.barnabas.schema;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** A schema that could be parsed. Implementations are thread-safe. */
public interface ParsedSchema {
    /** The longest name of a type, namespace or package. Parsers repeat it in the full name of every type inside. */
    int MAX_NAME_CHARS = 500;

    SchemaType type();

    /** The text in a fixed layout, without comments. The registry stores it. */
    String canonicalText();

    /** What {@code normalize=true} stores: also the same for schemas that differ only in an order or spelling without meaning. */
    String normalizedText();

    /**
     * Applies the rules that hold only for new schemas. A stored one must stay readable, whichever registry accepted it.
     *
     * @throws InvalidSchemaException if it must not be registered
     */
    void validateAsNew() throws InvalidSchemaException;

    /** The names of the fields of the outermost record or object, or of all outermost messages. */
    Set<String> topLevelFields();

    /** The tags that the text itself has, such as {@code PII}, in the order of the text. Only parts with tags are listed. */
    Map<SchemaEntity, Set<String>> tags();

    /**
     * The canonical text with other tags. Those to add are applied first.
     *
     * @throws InvalidSchemaException if the schema has no such part
     */
    String withTags(Map<SchemaEntity, Set<String>> toAdd, Map<SchemaEntity, Set<String>> toRemove)
            throws InvalidSchemaException;

    /**
     * Why records that were written with another schema cannot be read with this one.
     *
     * @param writer a schema of the same type
     * @return one message for each reason; empty if all records can be read
     */
    List<String> reasonsAgainstReading(ParsedSchema writer);
}
