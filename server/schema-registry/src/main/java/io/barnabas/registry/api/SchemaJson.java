package io.barnabas.registry.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.registry.model.Content;
import io.barnabas.registry.model.Contract;
import io.barnabas.registry.model.SchemaVersion;
import io.barnabas.registry.service.Contracts;
import io.barnabas.registry.service.NewSchema;
import io.barnabas.registry.service.NewSchema.TagChanges;
import io.barnabas.registry.service.RegistryError;
import io.barnabas.registry.service.RegistryException;
import io.barnabas.registry.service.Schemas;
import io.barnabas.schema.SchemaEntity;
import io.barnabas.schema.SchemaReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Converts schemas from and to the JSON of requests and responses. */
final class SchemaJson {
    private static final String AVRO = "AVRO";
    private static final String FIELD = "sr_field";
    private static final String RECORD = "sr_record";

    private SchemaJson() {}

    static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    static ArrayNode array() {
        return JsonNodeFactory.instance.arrayNode();
    }

    static NewSchema read(Call call) {
        ObjectNode request = call.content();
        Content content = new Content(
                request.hasNonNull("schemaType") ? request.get("schemaType").asText() : AVRO,
                request.hasNonNull("schema") ? request.get("schema").asText() : "",
                references(request.path("references")),
                Contracts.checked(request.path("metadata"), request.path("ruleSet")));
        TagChanges tags = new TagChanges(
                tags(request.path("schemaTagsToAdd")),
                tags(request.path("schemaTagsToRemove")),
                request.path("propagateSchemaTags").asBoolean());
        // A change of tags must reach the latest version, even if an older one has the same tags.
        int version = integer(
                request, "version", tags.toAdd().isEmpty() && tags.toRemove().isEmpty() ? 0 : Schemas.LATEST);
        return new NewSchema(content, integer(request, "id", -1), version, call.flag("normalize"), tags);
    }

    /**
     * A request to register a version again with other tags, metadata or rules.
     *
     * @param next the number of the new version, unless the request names one
     */
    static NewSchema readTagging(ObjectNode request, Content old, int next) {
        Contract contract = Contracts.checked(request.path("metadata"), request.path("ruleSet"))
                .orElse(old.contract())
                // Nothing is to come from the latest version.
                .orElse(Contract.of(object(), object()))
                .mergedWith(Contracts.checked(request.missingNode(), request.path("rulesToMerge")))
                .withoutRules(texts(request.path("rulesToRemove")));
        return new NewSchema(
                old.withContract(contract),
                -1,
                integer(request, "newVersion", next),
                false,
                new TagChanges(tags(request.path("tagsToAdd")), tags(request.path("tagsToRemove")), false));
    }

    /** Jackson's {@code asInt} would turn the id 4294967297 into 1, and the version 1.9 into 1. */
    private static int integer(JsonNode object, String name, int ifMissing) {
        if (!object.hasNonNull(name)) {
            return ifMissing;
        }
        JsonNode value = object.get(name);
        try {
            return value.canConvertToExactIntegral() && value.canConvertToInt()
                    ? value.intValue()
                    : Integer.parseInt(value.asText().strip());
        } catch (NumberFormatException e) {
            throw new RegistryException(
                    RegistryError.INVALID_SCHEMA,
                    "The field " + name + " must be a whole number up to " + Integer.MAX_VALUE);
        }
    }

    private static List<SchemaReference> references(JsonNode array) {
        List<SchemaReference> references = new ArrayList<>(array.size());
        for (JsonNode reference : array) {
            int version = integer(reference, "version", 0);
            if (!reference.hasNonNull("name")
                    || !reference.hasNonNull("subject")
                    || version < 1 && version != Schemas.LATEST) {
                throw new RegistryException(RegistryError.INVALID_SCHEMA, "Invalid reference: " + reference);
            }
            references.add(new SchemaReference(
                    reference.get("name").asText(), reference.get("subject").asText(), version));
        }
        return references;
    }

    private static Map<SchemaEntity, Set<String>> tags(JsonNode array) {
        Map<SchemaEntity, Set<String>> tags = new LinkedHashMap<>();
        for (JsonNode part : array) {
            JsonNode entity = part.path("schemaEntity");
            String type = entity.path("entityType").asText();
            if (!entity.path("entityPath").isTextual()
                    || !part.path("tags").isArray()
                    || !type.equalsIgnoreCase(FIELD) && !type.equalsIgnoreCase(RECORD)) {
                throw new RegistryException(
                        RegistryError.INVALID_SCHEMA,
                        "Tags need a list tags, and a schemaEntity with entityPath and the entityType " + FIELD + " or "
                                + RECORD + ": " + part);
            }
            tags.computeIfAbsent(
                            new SchemaEntity(entity.get("entityPath").asText(), type.equalsIgnoreCase(FIELD)),
                            key -> new LinkedHashSet<>())
                    .addAll(texts(part.get("tags")));
        }
        return tags;
    }

    private static Set<String> texts(JsonNode array) {
        Set<String> texts = new LinkedHashSet<>();
        array.forEach(element -> texts.add(element.asText()));
        return texts;
    }

    /**
     * Returns the tagged parts of a schema as JSON.
     *
     * @param wanted the tags to list; an asterisk for all
     */
    static ArrayNode of(Map<SchemaEntity, Set<String>> tags, Collection<String> wanted) {
        ArrayNode json = array();
        tags.forEach((entity, all) -> {
            List<String> found = all.stream()
                    .filter(tag -> wanted.contains(tag) || wanted.contains("*"))
                    .toList();
            if (!found.isEmpty()) {
                ObjectNode part = json.addObject();
                part.putObject("schemaEntity")
                        .put("entityPath", entity.path())
                        .put("entityType", entity.isField() ? FIELD : RECORD);
                found.forEach(part.putArray("tags")::add);
            }
        });
        return json;
    }

    /** A version with all that is known about it. */
    static ObjectNode of(SchemaVersion version, UUID guid) {
        return object().put("subject", version.subject().toString())
                .put("version", version.version())
                .put("id", version.id())
                .setAll(withoutSubject(version, guid));
    }

    static ObjectNode withoutSubject(SchemaVersion version, UUID guid) {
        Content content = version.content();
        ObjectNode json = object().put("guid", guid.toString());
        if (!content.type().equals(AVRO)) {
            json.put("schemaType", content.type());
        }
        if (!content.references().isEmpty()) {
            ArrayNode references = json.putArray("references");
            for (SchemaReference reference : content.references()) {
                references
                        .addObject()
                        .put("name", reference.name())
                        .put("subject", reference.subject())
                        .put("version", reference.version());
            }
        }
        return content.contract().addTo(json).put("schema", content.text());
    }
}
