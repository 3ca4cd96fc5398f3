package io.barnabas.schema.serde;

import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.avro.AvroSchema;
import io.barnabas.schema.client.SchemaRegistryClient;
import io.barnabas.schema.client.SchemaRegistryClient.RegisteredSchema;
import io.barnabas.schema.client.SchemaRegistryException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.DatumReader;
import org.apache.avro.io.DatumWriter;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;

/** Chooses the version of a subject with which Avro values are written, by the settings of Confluent's serializers. */
public final class AvroSubjects {
    private final SchemaRegistryClient registry;
    private final boolean registers;
    private final boolean usesLatest;
    private final boolean isStrict;

    /** Turns values in Avro's encoding into keys or values of records. */
    @FunctionalInterface
    public interface Target {
        /** @throws RecordFormatException if the value does not fit the chosen version */
        byte[] wrap(byte[] encoded);
    }

    /** @param settings {@code auto.register.schemas}, {@code use.latest.version} and {@code latest.compatibility.strict} */
    public AvroSubjects(SchemaRegistryClient registry, Map<String, ?> settings) {
        this.registry = registry;
        // The console producer also has the shorter name.
        registers = isTrue(settings, "auto.register.schemas", isTrue(settings, "auto.register", true));
        usesLatest = !registers && isTrue(settings, "use.latest.version", false);
        isStrict = isTrue(settings, "latest.compatibility.strict", true);
    }

    private static boolean isTrue(Map<String, ?> settings, String name, boolean otherwise) {
        Object value = settings.get(name);
        return value == null ? otherwise : Boolean.parseBoolean(value.toString().trim());
    }

    /**
     * Asks the registry for the version to write. The caller keeps the result for later values.
     *
     * @param text the schema of the values, as it is registered
     * @param schema the same schema, parsed
     * @throws SchemaRegistryException if the registry refuses the schema, does not know it or does not answer
     * @throws RecordFormatException if the latest version is configured, but cannot read values of the schema
     */
    public Target target(String subject, SchemaText text, Schema schema) {
        if (!usesLatest) {
            int id = registers ? registry.register(subject, text) : registry.find(subject, text);
            return encoded -> AvroFraming.wrap(id, schema, encoded);
        }
        RegisteredSchema latest = registry.latest(subject);
        AvroSchema parsed = parse(subject, latest.schema());
        List<String> reasons = parsed.reasonsAgainstReading(new AvroSchema(schema, text.text()));
        if (isStrict && !reasons.isEmpty()) {
            throw unusable(subject, String.join("; ", reasons), null);
        }
        return converting(subject, schema, latest.id(), parsed.schema());
    }

    private static AvroSchema parse(String subject, SchemaText latest) {
        if (latest.type() != SchemaType.AVRO) {
            throw unusable(subject, "it has the type " + latest.type(), null);
        }
        try {
            return AvroSchema.parse(latest);
        } catch (InvalidSchemaException e) {
            throw unusable(subject, e.getMessage(), e);
        }
    }

    private static Target converting(String subject, Schema from, int id, Schema to) {
        // The fast reader loads classes that a schema names.
        GenericData model = new GenericData().setFastReaderEnabled(false);
        DatumReader<Object> reader = new GenericDatumReader<>(from, to, model);
        DatumWriter<Object> writer = new GenericDatumWriter<>(to, model);
        return encoded -> {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try {
                Object value = reader.read(null, DecoderFactory.get().binaryDecoder(encoded, null));
                writer.write(value, EncoderFactory.get().directBinaryEncoder(bytes, null));
            } catch (IOException | AvroRuntimeException e) {
                throw unusable(subject, e.getMessage(), e);
            }
            return AvroFraming.wrap(id, to, bytes.toByteArray());
        };
    }

    private static RecordFormatException unusable(String subject, String reason, Exception cause) {
        return new RecordFormatException(
                "The latest version of subject " + subject + " cannot be used: " + reason, cause);
    }
}
