package io.barnabas.schema.parser;

import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.avro.AvroSchema;
import io.barnabas.schema.json.JsonSchema;
import io.barnabas.schema.protobuf.ProtobufSchema;

/** Parses schemas of all types. The libraries of a type are loaded with its first schema. */
public final class SchemaParser {
    /** The registry keeps each schema in one record, and this is the default limit of a record. */
    private static final int MAX_CHARS = 1 << 20;
    /** The time to link the names of Protobuf grows with the square of the size. This takes a second or two. */
    private static final int MAX_PROTOBUF_CHARS = 1 << 18;
    /** Parsers and comparisons call themselves for each level. */
    private static final int MAX_DEPTH = 200;

    private SchemaParser() {}

    /** @throws InvalidSchemaException if the text or one that it uses is not a schema of its type */
    public static ParsedSchema parse(SchemaText text) throws InvalidSchemaException {
        int maxChars = text.type() == SchemaType.PROTOBUF ? MAX_PROTOBUF_CHARS : MAX_CHARS;
        long chars = text.chars();
        checkDepth(text.text());
        for (String referenced : text.resolved().values()) {
            checkDepth(referenced);
        }
        if (chars > maxChars) {
            throw new InvalidSchemaException("The schema and its references have " + chars + " characters. At most "
                    + maxChars + " are allowed");
        }
        return switch (text.type()) {
            case AVRO -> AvroSchema.parse(text);
            case JSON -> JsonSchema.parse(text);
            case PROTOBUF -> ProtobufSchema.parse(text);
        };
    }

    private static void checkDepth(String text) throws InvalidSchemaException {
        int depth = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '{' || c == '[') {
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
