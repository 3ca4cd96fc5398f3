package io.barnabas.schema.avro;

import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.SchemaEntity;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;

/**
 * An Avro schema.
 *
 * @param canonicalText types of referenced schemas appear only with their names, as the client sent them
 * @param forwardReferences the types that the original text uses before it defines them
 */
public record AvroSchema(Schema schema, String canonicalText, List<String> forwardReferences) implements ParsedSchema {
    /** Reads a schema and the named types that it uses. It accepts what any version of Avro has accepted. */
    public static AvroSchema parse(SchemaText text) throws InvalidSchemaException {
        try {
            // Many registered schemas have a default of the wrong type, such as null for ["string", "null"], or a
            // namespace such as "my-server.public". Avro's parser did not always check these.
            Schema.Parser parser = new Schema.Parser(NameValidator.NO_VALIDATION).setValidateDefaults(false);
            text.resolved().values().forEach(used -> parser.parse(new AvroTree(used).toString()));
            List<Schema> referenced = List.copyOf(parser.getTypes().values());
            AvroTree tree = new AvroTree(text.text());
            List<String> forwardReferences =
                    tree.forwardReferences(parser.getTypes().keySet());
            Schema schema = parser.parse(tree.toString());
            return new AvroSchema(schema, text(schema, referenced), forwardReferences);
        } catch (RuntimeException e) {
            // Avro reports some mistakes with exceptions of the JDK, such as a schema that is only an unknown name.
            throw new InvalidSchemaException("Invalid Avro schema: " + e.getMessage(), e);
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

    /** The canonical text with the referenced types written out, as generated classes have it. */
    public String resolvedText() {
        return schema.toString();
    }

    @Override
    public String normalizedText() {
        return new AvroTree(canonicalText).sortedText();
    }

    /** Checks the order of definitions, which Avro's parser no longer does since 1.12, and names, but not namespaces. */
    @Override
    public void validateAsNew() throws InvalidSchemaException {
        if (!forwardReferences.isEmpty()) {
            throw new InvalidSchemaException("Invalid Avro schema: it uses " + forwardReferences.get(0)
                    + " before its definition. Define a type where it is first used");
        }
        for (String name : new AvroTree(canonicalText).simpleNames()) {
            NameValidator.Result result = NameValidator.UTF_VALIDATOR.validate(name);
            if (!result.isOK()) {
                throw new InvalidSchemaException("Invalid Avro schema: " + result.getErrors());
            }
        }
    }

    /**
     * Checks that each default has the type of its field, also in the referenced types that the schema uses.
     *
     * @throws InvalidSchemaException if one has not
     */
    public void validateDefaults() throws InvalidSchemaException {
        AvroDefaults.validate(schema);
    }

    @Override
    public Set<String> topLevelFields() {
        return schema.getType() == Schema.Type.RECORD
                ? schema.getFields().stream().map(Schema.Field::name).collect(Collectors.toSet())
                : Set.of();
    }

    @Override
    public Map<SchemaEntity, Set<String>> tags() {
        return new AvroTree(canonicalText).tags();
    }

    @Override
    public String withTags(Map<SchemaEntity, Set<String>> toAdd, Map<SchemaEntity, Set<String>> toRemove)
            throws InvalidSchemaException {
        AvroTree tree = new AvroTree(canonicalText);
        tree.changeTags(toAdd, Set::addAll);
        tree.changeTags(toRemove, Set::removeAll);
        return tree.toString();
    }

    @Override
    public List<String> reasonsAgainstReading(ParsedSchema writer) {
        return AvroCompatibility.reasons(schema, ((AvroSchema) writer).schema(), false);
    }

    /** Like {@link #reasonsAgainstReading}, for a reader that adjusts values to its scales and time units. */
    public List<String> reasonsAgainstConverting(Schema writer) {
        return AvroCompatibility.reasons(schema, writer, true);
    }
}
