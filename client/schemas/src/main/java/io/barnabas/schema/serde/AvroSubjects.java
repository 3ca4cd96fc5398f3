package io.barnabas.schema.serde;

import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.SchemaId;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.avro.AvroSchema;
import io.barnabas.schema.client.SchemaRegistryClient;
import io.barnabas.schema.client.SchemaRegistryClient.RegisteredSchema;
import io.barnabas.schema.client.SchemaRegistryException;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;

/**
 * Chooses the version of a subject with which Avro keys or values are written, and where records name it. The settings are those
 * of Confluent's serializers.
 */
public final class AvroSubjects {
    private static final String ID_SERIALIZERS = "io.confluent.kafka.serializers.schema.id.";
    private static final String IN_PREFIX = ID_SERIALIZERS + "PrefixSchemaIdSerializer";
    private static final String IN_HEADER = ID_SERIALIZERS + "HeaderSchemaIdSerializer";

    private final SchemaRegistryClient registry;
    private final Consumer<String> notices;
    private final boolean registers;
    /** Negative if none is configured. */
    private final int fixedId;

    private final Map<String, String> metadata;
    private final boolean usesLatest;
    private final boolean isStrict;
    /** Null if the id is written in front of the data. */
    private final String header;

    /** Turns values in Avro's encoding into keys or values of records. */
    @FunctionalInterface
    public interface Target {
        /**
         * @param headers adds a header to the record. It is called only if the GUID is configured to be in a header
         * @throws RecordFormatException if the value does not fit the chosen version
         */
        byte[] wrap(byte[] encoded, BiConsumer<String, byte[]> headers);
    }

    /**
     * @param settings the first of these that is set chooses the version: {@code auto.register.schemas} (true by default), {@code
     *     use.schema.id}, {@code use.latest.with.metadata}, {@code use.latest.version}. Also {@code id.compatibility.strict},
     *     {@code latest.compatibility.strict}, and {@code key.} or {@code value.schema.id.serializer}
     * @param notices gets a line for the user when a conversion first loses a field or a symbol
     * @throws IllegalArgumentException if a setting is wrong
     */
    public AvroSubjects(
            SchemaRegistryClient registry, Map<String, ?> settings, boolean isKey, Consumer<String> notices) {
        this.registry = registry;
        this.notices = notices;
        // The console producer also has the shorter name.
        registers = isTrue(settings, "auto.register.schemas", isTrue(settings, "auto.register", true));
        fixedId = fixedId(text(settings, "use.schema.id", "-1"));
        metadata = metadata(text(settings, "use.latest.with.metadata", ""));
        usesLatest = !metadata.isEmpty() || isTrue(settings, "use.latest.version", false);
        isStrict = isTrue(settings, fixedId < 0 ? "latest.compatibility.strict" : "id.compatibility.strict", true);
        header = header(settings, isKey);
    }

    private static String text(Map<String, ?> settings, String name, String otherwise) {
        Object value = settings.get(name);
        return value == null ? otherwise : value.toString().trim();
    }

    private static boolean isTrue(Map<String, ?> settings, String name, boolean otherwise) {
        return Boolean.parseBoolean(text(settings, name, Boolean.toString(otherwise)));
    }

    private static int fixedId(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("use.schema.id=" + text + " is not a number", e);
        }
    }

    private static Map<String, String> metadata(String text) {
        Map<String, String> metadata = new LinkedHashMap<>();
        for (String property : text.isEmpty() ? new String[0] : text.split(",", -1)) {
            String[] parts = property.split("=", 2);
            if (parts.length < 2) {
                throw new IllegalArgumentException(
                        "use.latest.with.metadata=" + text + " must look like key1=value1,key2=value2");
            }
            metadata.put(parts[0].trim(), parts[1].trim());
        }
        return metadata;
    }

    private static String header(Map<String, ?> settings, boolean isKey) {
        String setting = (isKey ? "key" : "value") + ".schema.id.serializer";
        String name = text(settings, setting, IN_PREFIX);
        return switch (name) {
            case IN_PREFIX -> null;
            case IN_HEADER -> isKey ? SchemaPrefix.KEY_HEADER : SchemaPrefix.VALUE_HEADER;
            default ->
                throw new IllegalArgumentException(
                        setting + "=" + name + " is not supported: use " + IN_PREFIX + " or " + IN_HEADER);
        };
    }

    /**
     * Asks the registry for the version to write. The caller keeps the result for later values.
     *
     * @param text the schema of the values, as it is registered
     * @param schema the same schema, parsed
     * @throws SchemaRegistryException if the registry refuses the schema, does not know it, has no GUID for a header or does not
     *     answer
     * @throws RecordFormatException if the configured version cannot read values of the schema
     */
    public Target target(String subject, SchemaText text, Schema schema) {
        if (registers || (fixedId < 0 && !usesLatest)) {
            return target(subject, registers ? registry.register(subject, text) : registry.find(subject, text), schema);
        }
        if (fixedId >= 0) {
            return converting(subject, schema, fixedId, registry.byIdToWrite(SchemaId.of(fixedId), subject));
        }
        RegisteredSchema latest = metadata.isEmpty() ? registry.latest(subject) : registry.latest(subject, metadata);
        return converting(subject, schema, latest.id(), latest.schema());
    }

    /** The target for values that have exactly the schema with this id. */
    public Target target(String subject, int id, Schema schema) {
        if (header == null) {
            return (encoded, headers) -> AvroFraming.wrap(id, schema, encoded);
        }
        SchemaId guid = SchemaId.of(registry.guid(id, subject)
                .orElseThrow(() -> new SchemaRegistryException(
                        "The schema registry has no GUID for schema " + id + ", which the header " + header
                                + " needs. Upgrade the registry, or do not use HeaderSchemaIdSerializer.",
                        422,
                        null)));
        return (encoded, headers) -> {
            headers.accept(header, SchemaPrefix.of(guid));
            return AvroFraming.payload(schema, encoded);
        };
    }

    private Target converting(String subject, Schema from, int id, SchemaText version) {
        AvroSchema to = parse(subject, version);
        List<String> reasons = to.reasonsAgainstConverting(from);
        if (isStrict && !reasons.isEmpty()) {
            throw unusable(subject, String.join("; ", reasons), null);
        }
        Target target = target(subject, id, to.schema());
        AvroConversion conversion;
        try {
            conversion =
                    new AvroConversion(from, to.schema(), loss -> notices.accept(chosen(subject) + " " + loss + "."));
        } catch (AvroRuntimeException e) {
            throw unusable(subject, e.getMessage(), e);
        }
        return (encoded, headers) -> {
            byte[] converted;
            try {
                converted = conversion.convert(encoded);
            } catch (IOException | AvroRuntimeException | RecordFormatException e) {
                throw unusable(subject, e.getMessage(), e);
            }
            return target.wrap(converted, headers);
        };
    }

    private AvroSchema parse(String subject, SchemaText chosen) {
        if (chosen.type() != SchemaType.AVRO) {
            throw unusable(subject, "it has the type " + chosen.type(), null);
        }
        try {
            return AvroSchema.parse(chosen);
        } catch (InvalidSchemaException e) {
            throw unusable(subject, e.getMessage(), e);
        }
    }

    private RecordFormatException unusable(String subject, String reason, Exception cause) {
        return new RecordFormatException(chosen(subject) + " cannot be used: " + reason, cause);
    }

    private String chosen(String subject) {
        return (fixedId < 0 ? "The latest version of" : "The schema " + fixedId + " for") + " subject " + subject;
    }
}
