package io.barnabas.registry.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.common.NewerFormatException;
import io.barnabas.registry.model.Content;
import io.barnabas.registry.model.Contract;
import io.barnabas.registry.model.Guids;
import io.barnabas.registry.model.Mode;
import io.barnabas.registry.model.RegistryState;
import io.barnabas.registry.model.SchemaVersion;
import io.barnabas.registry.model.Subject;
import io.barnabas.schema.SchemaReference;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

/** Applies the records of the topic to a state. Other registries may have written them. */
final class RecordReader {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<String> KNOWN_FIELDS = Set.of(
            "subject",
            "version",
            "id",
            "guid",
            "md5",
            "schemaType",
            "references",
            "schema",
            "deleted",
            "metadata",
            "ruleSet");
    private static final Pattern MD5 = Pattern.compile("[A-Za-z0-9+/]{22}(==)?");

    private final RegistryState state = new RegistryState();
    /** Keys with another order of fields, which old versions of Karapace wrote, by the key that we write. */
    private final Map<String, byte[]> oddKeys = new HashMap<>();
    /** For each context, the highest id that a reservation in the topic covers. */
    private final Map<String, Integer> reservedIds = new HashMap<>();

    RegistryState state() {
        return state;
    }

    /**
     * Applies one record. Unknown types of records have no effect.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    void apply(byte[] key, byte[] value) {
        JsonNode parsedKey = parse(key);
        ObjectNode fields = value == null ? null : parse(value) instanceof ObjectNode object ? object : null;
        if (value != null && fields == null) {
            throw new IllegalArgumentException("the value is not an object");
        }
        String type = parsedKey.path("keytype").asText();
        Subject subject = parsedKey.path("subject").isTextual()
                ? Subject.parse(parsedKey.path("subject").asText())
                : Subject.GLOBAL;
        int version = parsedKey.path("version").asInt();
        switch (type) {
            case "SCHEMA" -> {
                if (fields != null && fields.path("id").isInt()) {
                    // Messages can have this id even if the rest of the record cannot be read.
                    state.reserveIds(subject.context(), fields.path("id").intValue());
                }
                int magic = parsedKey.path("magic").asInt();
                if (magic > 1) {
                    throw new NewerFormatException("it", magic);
                }
                applySchema(subject, version, fields);
            }
            case "CONFIG" -> state.setConfig(subject, fields);
            case "MODE" -> state.setMode(subject, fields == null ? null : mode(fields));
            case "DELETE_SUBJECT" -> {
                if (fields != null) {
                    state.markDeleted(subject, fields.path("version").asInt());
                }
            }
            case "CLEAR_SUBJECT" -> {
                if (fields != null) {
                    state.removeDeleted(subject);
                }
            }
            case "CONTEXT" -> {
                state.setDeclared(parsedKey.path("context").asText(Subject.DEFAULT_CONTEXT), fields != null);
                return;
            }
            case "NOOP" -> {
                if (fields != null) {
                    applyReservation(parsedKey, fields);
                }
                return;
            }
            default -> {
                return;
            }
        }
        noteKey(key, Change.key(type, subject, version), value != null);
    }

    private static JsonNode parse(byte[] json) {
        try {
            return JSON.readTree(json);
        } catch (IOException e) {
            throw new IllegalArgumentException("it is not JSON", e);
        }
    }

    private void applyReservation(JsonNode key, ObjectNode fields) {
        if (key.has("idsOf")) {
            reservedIds.put(key.get("idsOf").asText(), fields.path("maxId").asInt());
            state.reserveIds(key.get("idsOf").asText(), fields.path("maxId").asInt());
        } else if (key.has("guid")) {
            state.retire(
                    UUID.fromString(key.get("guid").asText()),
                    UUID.fromString(fields.path("fingerprint").asText()));
        }
    }

    /**
     * Puts a reservation in front for each context whose highest id could otherwise be lost: because the changes remove
     * something, or because another registry has removed the last version with that id.
     */
    List<Change> withReservations(List<Change> changes) {
        boolean removes = changes.stream().anyMatch(RecordReader::isRemoval);
        List<Change> complete = new ArrayList<>();
        for (String context : state.contexts()) {
            int maxId = state.maxId(new Subject(context, ""));
            if (maxId > reservedIds.getOrDefault(context, 0)
                    && (removes || state.byId(context, maxId).isEmpty())) {
                complete.add(Change.reserveIds(context, maxId));
            }
        }
        complete.addAll(changes);
        return complete;
    }

    private static boolean isRemoval(Change change) {
        String type = parse(change.key()).path("keytype").asText();
        return type.equals("CLEAR_SUBJECT") || (type.equals("SCHEMA") && change.value() == null);
    }

    private void noteKey(byte[] key, byte[] ours, boolean isInUse) {
        if (!Arrays.equals(key, ours)) {
            if (isInUse) {
                oddKeys.put(new String(ours, UTF_8), key);
            } else {
                oddKeys.remove(new String(ours, UTF_8));
            }
        }
    }

    /**
     * Adds removals of records that mean the same but have another key. Compaction would keep them, and they would come back
     * when the newer record is removed.
     */
    List<Change> withRemovals(List<Change> changes) {
        List<Change> complete = new ArrayList<>();
        for (Change change : changes) {
            byte[] odd = oddKeys.get(new String(change.key(), UTF_8));
            if (odd != null) {
                complete.add(new Change(odd, null));
            }
            complete.add(change);
        }
        return complete;
    }

    private void applySchema(Subject subject, int version, ObjectNode fields) {
        if (fields == null) {
            state.remove(subject, version);
            return;
        }
        if (version < 1 || !fields.path("id").isInt() || !fields.path("schema").isTextual()) {
            throw new IllegalArgumentException("the version, the id or the schema is missing");
        }
        Content content = new Content(
                fields.path("schemaType").asText("AVRO"),
                fields.path("schema").asText(),
                references(fields.path("references")),
                Contract.read(fields));
        state.put(new SchemaVersion(
                subject,
                version,
                fields.path("id").asInt(),
                guids(fields, Guids.derive(subject, content)),
                content,
                fields.path("deleted").asBoolean(),
                otherFields(fields)));
    }

    /** Confluent's registry states a GUID as {@code md5} in Base64, for example if it has encrypted the metadata. */
    private static Guids guids(ObjectNode fields, Guids derived) {
        Optional<UUID> guid = Guids.parse(fields.path("guid").asText());
        String md5 = fields.path("md5").asText();
        return new Guids(
                MD5.matcher(md5).matches()
                        ? Guids.ofHash(Base64.getDecoder().decode(md5))
                        : guid.orElse(derived.current()),
                guid.orElse(derived.former()));
    }

    private static List<SchemaReference> references(JsonNode array) {
        List<SchemaReference> references = new ArrayList<>(array.size());
        for (JsonNode reference : array) {
            references.add(new SchemaReference(
                    reference.path("name").asText(),
                    reference.path("subject").asText(),
                    reference.path("version").asInt()));
        }
        return List.copyOf(references);
    }

    private static ObjectNode otherFields(ObjectNode fields) {
        ObjectNode others = null;
        for (Map.Entry<String, JsonNode> field : fields.properties()) {
            if (!KNOWN_FIELDS.contains(field.getKey())) {
                others = others == null ? fields.objectNode() : others;
                others.set(field.getKey(), field.getValue());
            }
        }
        return others;
    }

    private static Mode mode(ObjectNode fields) {
        String name = fields.path("mode").asText();
        return Mode.forName(name).orElseThrow(() -> new IllegalArgumentException("there is no mode " + name));
    }
}
