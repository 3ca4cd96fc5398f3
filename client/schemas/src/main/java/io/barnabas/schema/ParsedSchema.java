package io.barnabas.schema;

import java.util.List;

/** A valid schema. */
public interface ParsedSchema {
    /** The longest name of a type, namespace or package. Parsers repeat it in the full name of every type inside. */
    int MAX_NAME_CHARS = 500;

    SchemaType type();

    /** The text without optional white space. The registry stores it, and two schemas with the same text are the same schema. */
    String canonicalText();

    /**
     * Why records that were written with another schema cannot be read with this one.
     *
     * @param writer a schema of the same type
     * @return one message for each reason; empty if all records can be read
     */
    List<String> reasonsAgainstReading(ParsedSchema writer);
}
