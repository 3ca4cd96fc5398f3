package io.barnabas.schema.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.schema.BoundedCache;
import io.barnabas.schema.SchemaId;
import io.barnabas.schema.SchemaReference;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * A client of the schema registry. It remembers ids and schemas, which never change. Thread-safe.
 *
 * <p>All methods block. They throw {@link SchemaRegistryException}.
 */
public final class SchemaRegistryClient {
    private static final int CACHED_SCHEMAS = 1000;
    private static final int CACHED_CHARS = 16 << 20;
    /** More than a schema may have. Other registries do not limit what references add up to. */
    private static final int MAX_REFERENCED_CHARS = 4 << 20;

    private final RegistryConnection connection;
    private final boolean normalizes;
    private final BoundedCache<SubjectId, SchemaText> byId =
            new BoundedCache<>(CACHED_SCHEMAS, CACHED_CHARS, SchemaText::chars);
    private final BoundedCache<SubjectSchema, Integer> ids = new BoundedCache<>(CACHED_SCHEMAS);

    private record SubjectSchema(String subject, SchemaText schema) {}

    private record SubjectId(String subject, SchemaId id) {}

    /**
     * A version of a subject.
     *
     * @param version the version's number, from 1
     */
    public record RegisteredSchema(int id, int version, SchemaText schema) {}

    /**
     * @param settings {@code schema.registry.url}, {@code basic.auth.*}, {@code bearer.auth.token}, {@code
     *     schema.registry.ssl.*} and {@code normalize.schemas}; others are ignored
     * @throws IllegalArgumentException if a setting is missing or wrong
     */
    public SchemaRegistryClient(Map<String, ?> settings) {
        this(settings, Duration.ZERO, notice -> {});
    }

    /**
     * A client that waits for a registry that is away.
     *
     * @param retryTimeout how long a request is repeated after retriable errors. An interrupt ends the wait
     * @param notices gets a line for the user when a wait begins, and when the registry answers again
     */
    public SchemaRegistryClient(Map<String, ?> settings, Duration retryTimeout, Consumer<String> notices) {
        connection = new RegistryConnection(new RegistrySettings(settings), retryTimeout, notices);
        normalizes = Boolean.parseBoolean(
                String.valueOf(settings.get("normalize.schemas")).trim());
    }

    /** Adds the schema to the subject unless it has it already. Returns the schema's id. */
    public int register(String subject, SchemaText schema) {
        return id("/subjects/" + encode(subject) + "/versions", subject, schema);
    }

    /** The id of a schema that the subject has. */
    public int find(String subject, SchemaText schema) {
        return id("/subjects/" + encode(subject), subject, schema);
    }

    /** The version that a schema has in a subject, even if it is deleted softly. Null if the subject does not have it. */
    public Integer versionOf(String subject, SchemaText schema) {
        try {
            JsonNode answer = connection.request("/subjects/" + encode(subject) + "?deleted=true", json(schema));
            return answer.has("version") ? answer.get("version").asInt() : null;
        } catch (SchemaRegistryException e) {
            if (e.isUnknownSchema() || e.isUnknownSubject()) {
                return null;
            }
            throw e;
        }
    }

    private int id(String path, String subject, SchemaText schema) {
        SubjectSchema key = new SubjectSchema(subject, schema);
        Integer known = ids.get(key);
        if (known != null) {
            return known;
        }
        int id = writable(connection.request(normalizes ? path + "?normalize=true" : path, json(schema)))
                .path("id")
                .asInt();
        ids.put(key, id);
        return id;
    }

    private static JsonNode json(SchemaText schema) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.put("schema", schema.text());
        if (schema.type() != SchemaType.AVRO) {
            // Registries before version 5.5 know only Avro and no types.
            body.put("schemaType", schema.type().name());
        }
        if (!schema.references().isEmpty()) {
            ArrayNode references = body.putArray("references");
            for (SchemaReference reference : schema.references()) {
                references
                        .addObject()
                        .put("name", reference.name())
                        .put("subject", reference.subject())
                        .put("version", reference.version());
            }
        }
        return body;
    }

    /**
     * The schema with this id or GUID, and all schemas that it uses.
     *
     * @param subject that of the record's key or value, or null if it is unknown. Each context has its own ids, and the
     *     registry looks in the one in which this subject has the id
     */
    public SchemaText byId(SchemaId id, String subject) {
        SubjectId key = new SubjectId(id.guid() == null ? subject : null, id);
        SchemaText known = byId.get(key);
        if (known == null) {
            known = id.guid() == null ? schema(requestById(id.id(), subject), id, subject) : byGuid(id);
            byId.put(key, known);
        }
        return known;
    }

    /** The same for a writer: it fails if the schema demands encryption, as do register, find and latest. */
    public SchemaText byIdToWrite(SchemaId id, String subject) {
        if (id.guid() == null) {
            return schema(writable(requestById(id.id(), subject)), id, subject);
        }
        writable(connection.request("/schemas/guids/" + id, null));
        return byId(id, subject);
    }

    /**
     * The context in which {@link #byId} finds a schema, as the beginning of the names of its subjects, such as
     * {@code :.eu:}. Empty for the default context. It is not remembered.
     */
    public String contextOf(SchemaId id, String subject) {
        if (id.guid() != null) {
            List<String> contexts = places("/schemas/guids/" + id + "/ids", "context");
            return contexts.isEmpty() || contexts.contains(".") ? "" : ":" + contexts.get(0) + ":";
        }
        if (subject == null) {
            return "";
        }
        List<String> subjects =
                places("/schemas/ids/" + id + "/versions?deleted=true&subject=" + encode(subject), "subject");
        return subjects.isEmpty() ? "" : context(subjects.get(0));
    }

    /**
     * One field of each place where a schema is registered. Empty if there is none, or if the registry is too old to
     * say.
     */
    private List<String> places(String path, String field) {
        try {
            return connection.request(path, null).findValuesAsText(field);
        } catch (SchemaRegistryException e) {
            if (e.isUnknownSchema() || e.isUnknownSubject() || e.errorCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return List.of();
            }
            throw e;
        }
    }

    /** Nothing here executes rules, so records would have the plaintext that such a rule protects. */
    private static JsonNode writable(JsonNode schema) {
        for (JsonNode rules : schema.path("ruleSet")) {
            for (JsonNode rule : rules) {
                if (rule.path("type").asText().startsWith("ENCRYPT")
                        && !rule.path("disabled").asBoolean()) {
                    throw new SchemaRegistryException(
                            "The schema has the encryption rule " + rule.path("name")
                                    + ". Barnabas encrypts no fields: use a serializer that executes rules",
                            422,
                            null);
                }
            }
        }
        return schema;
    }

    private SchemaText byGuid(SchemaId guid) {
        String path = "/schemas/guids/" + guid;
        JsonNode answer;
        try {
            answer = connection.request(path, null);
        } catch (SchemaRegistryException e) {
            if (e.errorCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
            // This request fails too if the address is wrong.
            connection.request("/schemas/types", null);
            throw new SchemaRegistryException(
                    "Schema " + guid + " not found: the registry is too old to have GUIDs",
                    SchemaRegistryException.SCHEMA_NOT_FOUND,
                    e);
        }
        if (answer.path("references").isEmpty()) {
            return schema(answer, "");
        }
        // A GUID is valid in all contexts, but the references of its schema are not.
        JsonNode first = connection.request(path + "/ids", null).path(0);
        return schema(answer, ":" + first.path("context").asText(".") + ":");
    }

    /** The GUID of the schema with this id in the context of a subject. Empty if the registry is too old to have GUIDs. */
    public Optional<UUID> guid(int id, String subject) {
        return Optional.ofNullable(requestById(id, subject).path("guid").textValue())
                .map(UUID::fromString);
    }

    private JsonNode requestById(int id, String subject) {
        String path = "/schemas/ids/" + id;
        try {
            return connection.request(subject == null ? path : path + "?subject=" + encode(subject), null);
        } catch (SchemaRegistryException e) {
            if (subject == null || !(e.isUnknownSchema() || e.isUnknownSubject())) {
                throw e;
            }
            // A record that was copied from another topic, such as a dead letter, has a schema of another subject.
            return connection.request(path, null);
        }
    }

    /** The newest version of a subject. It can change and is not remembered. */
    public RegisteredSchema latest(String subject) {
        return version(subject, "/versions/latest");
    }

    /** The newest version of a subject whose metadata has all these properties, even if it is deleted softly. */
    public RegisteredSchema latest(String subject, Map<String, String> metadata) {
        StringBuilder path = new StringBuilder("/metadata?deleted=true");
        metadata.forEach((key, value) -> path.append("&key=" + encode(key) + "&value=" + encode(value)));
        return version(subject, path.toString());
    }

    private RegisteredSchema version(String subject, String path) {
        JsonNode answer = writable(connection.request("/subjects/" + encode(subject) + path, null));
        return new RegisteredSchema(
                answer.path("id").asInt(),
                answer.path("version").asInt(),
                schema(answer, context(answer.path("subject").asText(subject))));
    }

    /** A schema with the texts of everything that it refers to. */
    public SchemaText resolve(SchemaType type, String text, List<SchemaReference> references) {
        return resolve(type, text, references, "");
    }

    private SchemaText resolve(SchemaType type, String text, List<SchemaReference> references, String context) {
        Map<String, String> resolved = new LinkedHashMap<>();
        resolve(references, context, resolved, new HashMap<>());
        return new SchemaText(type, text, references, resolved);
    }

    private SchemaText schema(JsonNode answer, SchemaId id, String subject) {
        return schema(answer, answer.path("references").isEmpty() ? "" : contextOf(id, subject));
    }

    private SchemaText schema(JsonNode answer, String context) {
        String type = answer.path("schemaType").asText(SchemaType.AVRO.name());
        try {
            return resolve(SchemaType.valueOf(type), answer.path("schema").asText(), references(answer), context);
        } catch (IllegalArgumentException e) {
            throw new SchemaRegistryException("Schemas of type " + type + " are not supported", 422, e);
        }
    }

    private static List<SchemaReference> references(JsonNode answer) {
        return references((Iterable<JsonNode>) answer.path("references"));
    }

    /** References as the REST API writes them, with {@code name}, {@code subject} and {@code version}. */
    public static List<SchemaReference> references(Iterable<JsonNode> json) {
        List<SchemaReference> references = new ArrayList<>();
        for (JsonNode reference : json) {
            references.add(new SchemaReference(
                    reference.path("name").asText(),
                    reference.path("subject").asText(),
                    reference.path("version").asInt()));
        }
        return List.copyOf(references);
    }

    /**
     * Adds the texts of references, each after those that it uses.
     *
     * @param context the context of the schema that has the references. They are in the same one, unless they name
     *     another
     * @param loaded the lengths of the texts, by the names of their references
     */
    private void resolve(
            List<SchemaReference> references,
            String context,
            Map<String, String> resolved,
            Map<String, Integer> loaded) {
        for (SchemaReference reference : references) {
            if (!loaded.containsKey(reference.name())) {
                String subject = (context(reference.subject()).isEmpty() ? context : "") + reference.subject();
                // A version that was deleted later is still part of the schemas that refer to it.
                JsonNode answer = connection.request(
                        "/subjects/" + encode(subject) + "/versions/" + reference.version() + "?deleted=true", null);
                String text = answer.path("schema").asText();
                loaded.put(reference.name(), text.length());
                if (loaded.values().stream().mapToLong(Integer::longValue).sum() > MAX_REFERENCED_CHARS) {
                    throw new SchemaRegistryException("The references of the schema are too long", 422, null);
                }
                resolve(references(answer), context(subject), resolved, loaded);
                resolved.put(reference.name(), text);
            }
        }
    }

    /** The beginning of {@code :.context:name}, up to the name. Empty if the subject names no context. */
    private static String context(String subject) {
        return subject.startsWith(":.") ? subject.substring(0, subject.indexOf(':', 1) + 1) : "";
    }

    private static String encode(String subject) {
        return URLEncoder.encode(subject, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
