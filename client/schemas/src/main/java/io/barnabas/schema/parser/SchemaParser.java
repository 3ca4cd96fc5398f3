package io.barnabas.schema.parser;

import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.avro.AvroSchema;
import io.barnabas.schema.json.JsonSchema;
import io.barnabas.schema.protobuf.ProtobufSchema;

/** Parses schemas of all types. The libraries of a type are loaded with its first schema. */
public final class SchemaParser {
    /** With its references. The registry keeps each schema in one record, which has at most 1 MiB by default. */
    private static final int MAX_CHARS = 2 << 20;
    /** Larger schemas are parsed one at a time, because parsing takes up to a hundred times the memory of the text. */
    private static final int SMALL_CHARS = 64 << 10;
    /** Parsers and comparisons call themselves for each level. */
    private static final int MAX_DEPTH = 200;

    private SchemaParser() {}

    /** @throws InvalidSchemaException if the text or one that it uses is not a schema of its type */
    public static ParsedSchema parse(SchemaText text) throws InvalidSchemaException {
        long chars = text.chars();
        checkDepth(text.text());
        for (String referenced : text.resolved().values()) {
            checkDepth(referenced);
        }
        if (chars > MAX_CHARS) {
            throw new InvalidSchemaException("The schema and its references have " + chars + " characters. At most "
                    + MAX_CHARS + " are allowed");
        }
        if (chars <= SMALL_CHARS) {
            return parseChecked(text);
        }
        synchronized (SchemaParser.class) {
            return parseChecked(text);
        }
    }

    private static ParsedSchema parseChecked(SchemaText text) throws InvalidSchemaException {
        try {
            return switch (text.type()) {
                case AVRO -> AvroSchema.parse(text);
                case JSON -> JsonSchema.parse(text);
                case PROTOBUF -> ProtobufSchema.parse(text);
            };
        } catch (StackOverflowError e) {
            // Parsers also recurse along the names of types, which no limit of brackets covers.
            throw new InvalidSchemaException("The schema is nested too deeply", e);
        }
    }

    private static void checkDepth(String text) throws InvalidSchemaException {
        int depth = 0;
        boolean isQuoted = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (isQuoted) {
                // Patterns and descriptions have brackets that never close.
                i += c == '\\' ? 1 : 0;
                isQuoted = c != '"' && c != '\n';
            } else if (c == '"') {
                isQuoted = true;
            } else if (c == '{' || c == '[') {
                depth++;
            } else if (c == '}' || c == ']') {
                depth--;
            }
            if (depth > MAX_DEPTH) {
                throw new InvalidSchemaException("The schema has more than " + MAX_DEPTH + " levels");
            }
        }
    }
}
