package io.barnabas.schema.avro;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import java.io.IOException;
import java.util.List;
import org.apache.avro.Schema;

/**
 * An Avro schema.
 *
 * @param canonicalText types of referenced schemas appear only with their names, as the client sent them
 */
public record AvroSchema(Schema schema, String canonicalText) implements ParsedSchema {
    /** Accepts what Avro's own parser accepts. */
    private static final JsonFactory JSON = new JsonFactory().enable(JsonParser.Feature.ALLOW_COMMENTS);

    /** Reads a schema and the named types that it uses. */
    public static AvroSchema parse(SchemaText text) throws InvalidSchemaException {
        try {
            text.resolved().values().forEach(AvroSchema::throwIfLongName);
            throwIfLongName(text.text());
            // Many registered schemas have a default of the wrong type, such as null for ["string", "null"].
            // Confluent's registry accepts them unless it is configured otherwise.
            Schema.Parser parser = new Schema.Parser().setValidateDefaults(false);
            text.resolved().values().forEach(parser::parse);
            List<Schema> referenced = List.copyOf(parser.getTypes().values());
            Schema schema = parser.parse(text.text());
            return new AvroSchema(schema, text(schema, referenced));
        } catch (RuntimeException e) {
            // Avro reports some mistakes with exceptions of the JDK, such as a schema that is only an unknown name.
            throw new InvalidSchemaException("Invalid Avro schema: " + e.getMessage(), e);
        }
    }

    private static void throwIfLongName(String text) {
        try (JsonParser json = JSON.createParser(text)) {
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                boolean isName = "name".equals(json.currentName()) || "namespace".equals(json.currentName());
                if (isName && token == JsonToken.VALUE_STRING && json.getTextLength() > MAX_NAME_CHARS) {
                    throw new IllegalArgumentException("a name has more than " + MAX_NAME_CHARS + " characters");
                }
            }
        } catch (IOException e) {
            // Avro's parser stops at the same place, and explains it.
            return;
        }
    }

    /** Avro's newer formatters have no way to leave out the definitions of referenced types. */
    @SuppressWarnings("deprecation")
    private static String text(Schema schema, List<Schema> referenced) {
        return schema.toString(referenced, false);
    }

    @Override
    public SchemaType type() {
        return SchemaType.AVRO;
    }

    @Override
    public List<String> reasonsAgainstReading(ParsedSchema writer) {
        return AvroCompatibility.reasons(schema, ((AvroSchema) writer).schema());
    }
}
