package io.barnabas.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.SchemaEntity;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/** A JSON schema. Every JSON text can be parsed as one, because other registries store schemas that are not valid. */
public final class JsonSchema implements ParsedSchema {
    private final JsonNode root;
    private final Map<String, JsonNode> referenced;

    private JsonSchema(JsonNode root, Map<String, JsonNode> referenced) {
        this.root = root;
        this.referenced = referenced;
    }

    /** @throws InvalidSchemaException if the text or one that it uses is not JSON */
    public static JsonSchema parse(SchemaText text) throws InvalidSchemaException {
        Map<String, JsonNode> referenced = new LinkedHashMap<>();
        for (Map.Entry<String, String> document : text.resolved().entrySet()) {
            referenced.put(document.getKey(), JsonText.read(document.getValue()));
        }
        return new JsonSchema(JsonText.read(text.text()), referenced);
    }

    /** The document itself. The caller must not change it. */
    public JsonNode root() {
        return root;
    }

    /** Finds the target of the {@code $ref} in a part of this document or of one that it uses, or else a missing node. */
    public UnaryOperator<JsonNode> newReferenceResolver() {
        return new Documents(root, referenced, new Budget())::target;
    }

    @Override
    public SchemaType type() {
        return SchemaType.JSON;
    }

    @Override
    public String canonicalText() {
        return root.toString();
    }

    @Override
    public String normalizedText() {
        return JsonText.sorted(root);
    }

    @Override
    public void validateAsNew() throws InvalidSchemaException {
        try {
            new Validation(new Documents(root, referenced, new Budget())).check(root);
            // Later calls could not report that the paths of the tags are too long.
            JsonTags.read(root);
        } catch (UndecidableException e) {
            throw Validation.invalid("it cannot be checked: " + e.getMessage());
        }
    }

    @Override
    public Set<String> topLevelFields() {
        Set<String> names = new LinkedHashSet<>();
        root.path("properties").fieldNames().forEachRemaining(names::add);
        return names;
    }

    @Override
    public Map<SchemaEntity, Set<String>> tags() {
        return JsonTags.read(root);
    }

    @Override
    public String withTags(Map<SchemaEntity, Set<String>> toAdd, Map<SchemaEntity, Set<String>> toRemove)
            throws InvalidSchemaException {
        JsonNode copy = root.deepCopy();
        try {
            JsonTags.change(copy, toAdd, Set::add);
            JsonTags.change(copy, toRemove, Set::remove);
        } catch (UndecidableException e) {
            throw Validation.invalid("its tags cannot be changed: " + e.getMessage());
        }
        return copy.toString();
    }

    @Override
    public List<String> reasonsAgainstReading(ParsedSchema writer) {
        return reasonsAgainstReading((JsonSchema) writer, new Budget());
    }

    List<String> reasonsAgainstReading(JsonSchema writer, Budget budget) {
        try {
            return new JsonCompatibility(budget).reasons(whole(budget), writer.whole(budget));
        } catch (UndecidableException e) {
            return List.of("the schemas cannot be compared: " + e.getMessage());
        }
    }

    private Part whole(Budget budget) {
        return Part.of(root, new Documents(root, referenced, budget));
    }
}
