package io.barnabas.registry.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.registry.model.Content;
import io.barnabas.registry.model.GuidOwners;
import io.barnabas.registry.model.Guids;
import io.barnabas.registry.model.Mode;
import io.barnabas.registry.model.RegistryState;
import io.barnabas.registry.model.SchemaVersion;
import io.barnabas.registry.model.Subject;
import io.barnabas.schema.SchemaReference;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A record to be written, in the format of Confluent's registry. Compaction compares keys by their bytes, so the order of their
 * fields is fixed.
 *
 * @param value null to remove what earlier records with this key say
 */
public record Change(byte[] key, byte[] value) {
    private static final int NO_VERSION = 0;
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Registers a version or replaces it. */
    public static Change put(SchemaVersion version) {
        Content content = version.content();
        ObjectNode value = object().put("subject", version.subject().toString())
                .put("version", version.version())
                .put("id", version.id());
        putGuids(value, version);
        if (!content.type().equals("AVRO")) {
            value.put("schemaType", content.type());
        }
        if (!content.references().isEmpty()) {
            value.set("references", references(content));
        }
        content.contract().addTo(value).put("schema", content.text()).put("deleted", version.isDeleted());
        if (version.otherFields() != null) {
            value.setAll(version.otherFields());
        }
        return new Change(schemaKey(version.subject(), version.version()), bytes(value));
    }

    /**
     * Adds the GUIDs unless both are the derived ones. Confluent's registry reads only {@code md5}, and format version
     * 1 only {@code guid}.
     */
    private static void putGuids(ObjectNode value, SchemaVersion version) {
        Guids guids = version.guids();
        if (!guids.equals(Guids.derive(version.subject(), version.content()))) {
            byte[] md5 = new byte[2 * Long.BYTES];
            ByteBuffer.wrap(md5)
                    .putLong(guids.current().getMostSignificantBits())
                    .putLong(guids.current().getLeastSignificantBits());
            value.put("guid", guids.former().toString()).put("md5", md5);
        }
    }

    private static ArrayNode references(Content content) {
        ArrayNode references = JsonNodeFactory.instance.arrayNode();
        for (SchemaReference reference : content.references()) {
            references.add(object().put("name", reference.name())
                    .put("subject", reference.subject())
                    .put("version", reference.version()));
        }
        return references;
    }

    /** Removes a version for good. */
    public static Change remove(SchemaVersion version) {
        return new Change(schemaKey(version.subject(), version.version()), null);
    }

    /** Marks the versions of a subject as deleted, up to one of them. */
    public static Change markDeleted(Subject subject, int upTo) {
        return new Change(
                key("DELETE_SUBJECT", subject, NO_VERSION),
                bytes(object().put("subject", subject.toString()).put("version", upTo)));
    }

    /** Removes the versions for good that are marked as deleted. */
    public static Change removeDeleted(Subject scope) {
        ObjectNode value = object();
        return new Change(key("CLEAR_SUBJECT", scope, NO_VERSION), bytes(putSubject(value, scope)));
    }

    /**
     * Sets the configuration of a subject, a context or the registry.
     *
     * @param config null to remove it
     */
    public static Change config(Subject scope, ObjectNode config) {
        return new Change(key("CONFIG", scope, NO_VERSION), config == null ? null : bytes(config));
    }

    /**
     * Sets the mode of a subject, a context or the registry.
     *
     * @param mode null to remove it
     */
    public static Change mode(Subject scope, Mode mode) {
        return new Change(
                key("MODE", scope, NO_VERSION), mode == null ? null : bytes(object().put("mode", mode.name())));
    }

    /** Announces a context. Confluent's registry lists it only then. */
    public static Change context(String name) {
        ObjectNode value = object().put("tenant", "default").put("context", name);
        ObjectNode key = object().put("keytype", "CONTEXT").setAll(value);
        return new Change(bytes(key.put("magic", 0)), bytes(value));
    }

    /** Keeps the highest id of a context when compaction drops the record of its schema. */
    static Change reserveIds(String context, int maxId) {
        return reservation("idsOf", context, object().put("maxId", maxId));
    }

    /** Keeps the GUIDs of versions from being given to other schemas. These records belong before their removal. */
    public static List<Change> retireGuids(RegistryState state, List<SchemaVersion> removed) {
        List<Change> changes = new ArrayList<>();
        new GuidOwners(state)
                .toRetire(removed)
                .forEach((guid, fingerprint) -> changes.add(
                        reservation("guid", guid.toString(), object().put("fingerprint", fingerprint.toString()))));
        return changes;
    }

    /**
     * A record that only Barnabas reads. Other registries skip the type {@code NOOP}, and ignore the further field of
     * the key, which keeps compaction from replacing the record with another one of that type.
     */
    private static Change reservation(String field, String name, ObjectNode value) {
        return new Change(bytes(object().put("keytype", "NOOP").put(field, name).put("magic", 0)), bytes(value));
    }

    static byte[] schemaKey(Subject subject, int version) {
        return key("SCHEMA", subject, version);
    }

    static byte[] key(String type, Subject scope, int version) {
        ObjectNode key = putSubject(object().put("keytype", type), scope);
        if (version != NO_VERSION) {
            key.put("version", version);
        }
        return bytes(key.put("magic", version == NO_VERSION ? 0 : 1));
    }

    /** Adds the field {@code subject}, which is null for global settings. */
    private static ObjectNode putSubject(ObjectNode into, Subject scope) {
        return into.put("subject", scope.equals(Subject.GLOBAL) ? null : scope.toString());
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    private static byte[] bytes(ObjectNode node) {
        try {
            return JSON.writeValueAsBytes(node);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("Could not serialize JSON", e);
        }
    }

    @Override
    public String toString() {
        return new String(key, UTF_8) + (value == null ? " (removed)" : "");
    }
}
