package io.barnabas.registry.service;

import io.barnabas.registry.model.Content;
import io.barnabas.registry.model.Subject;
import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.SchemaEntity;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Changes the tags in the text of a schema. */
record Tags(SchemaTexts texts, Subject subject) {
    /**
     * The most characters that are scanned to propagate tags. Finding the tagged parts that are gone takes a pass over the schema for each
     * tagged part.
     */
    private static final long MAX_PASSED_CHARS = 100_000_000;

    /**
     * Returns the content with the changes of its tags applied.
     *
     * @param latest the schema of the subject's latest version, or null
     */
    Content apply(NewSchema.TagChanges changes, Content content, Content latest) {
        if (changes.isEmpty()) {
            return content;
        }
        try {
            Content inherited = changes.propagate() && latest != null
                    ? content.withText(inheriting(texts.parse(subject, content), texts.parse(subject, latest)))
                    : content;
            return content.withText(texts.parse(subject, inherited).withTags(changes.toAdd(), changes.toRemove()));
        } catch (InvalidSchemaException e) {
            throw RegistryException.invalidSchema(e.getMessage());
        }
    }

    private static String inheriting(ParsedSchema schema, ParsedSchema latest) throws InvalidSchemaException {
        Map<SchemaEntity, Set<String>> tags = new LinkedHashMap<>(latest.tags());
        try {
            return schema.withTags(tags, Map.of());
        } catch (InvalidSchemaException e) {
            if ((long) tags.size() * schema.canonicalText().length() > MAX_PASSED_CHARS) {
                throw new InvalidSchemaException("Too many tags to propagate. Name them in schemaTagsToAdd", e);
            }
            tags.entrySet().removeIf(part -> !fits(schema, part));
            return schema.withTags(tags, Map.of());
        }
    }

    private static boolean fits(ParsedSchema schema, Map.Entry<SchemaEntity, Set<String>> part) {
        try {
            schema.withTags(Map.ofEntries(part), Map.of());
            return true;
        } catch (InvalidSchemaException e) {
            return false;
        }
    }
}
