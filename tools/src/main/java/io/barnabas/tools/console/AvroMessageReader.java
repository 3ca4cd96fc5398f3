package io.barnabas.tools.console;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.clients.producer.ProducerRecord;
import io.barnabas.common.TextFiles;
import io.barnabas.common.record.Header;
import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.SchemaId;
import io.barnabas.schema.SchemaReference;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.avro.AvroSchema;
import io.barnabas.schema.client.SchemaRegistryClient;
import io.barnabas.schema.client.SchemaRegistryException;
import io.barnabas.schema.serde.AvroJson;
import io.barnabas.schema.serde.AvroSubjects;
import io.barnabas.schema.serde.RecordFormatException;
import io.barnabas.schema.serde.SchemaPrefix;
import io.barnabas.schema.serde.SubjectNames;
import io.barnabas.tools.ToolException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Encodes lines of JSON with Avro schemas, and registers these with the first record. */
final class AvroMessageReader implements MessageReader {
    static final String URL = "schema.registry.url";
    private static final String DEFAULT_URL = "http://localhost:8081";
    private static final String WAIT_MS = "schema.registry.wait.ms";
    /** Less than the default of max.poll.interval.ms, so that a waiting consumer stays in its group. */
    private static final String DEFAULT_WAIT_MS = "120000";

    private static final String SERIALIZATION_EXCEPTION = "org.apache.kafka.common.errors.SerializationException";

    private final MessageReader lines;
    private final Map<String, String> settings;
    private final SchemaRegistryClient registry;
    private final Consumer<String> notices;
    private final Encoder keys;
    private final Encoder values;
    private int lineNumber;

    /** Encodes the text of a key or a value. */
    @FunctionalInterface
    private interface Encoder {
        byte[] encode(String topic, byte[] text, List<Header> headers);
    }

    /**
     * @param lines reads keys and values as text
     * @param notices gets a line for the user when a wait for the registry begins or ends
     * @throws ToolException if a schema is missing or wrong
     */
    AvroMessageReader(String topic, MessageReader lines, Map<String, String> settings, Consumer<String> notices)
            throws IOException {
        this.lines = lines;
        this.settings = settings;
        this.notices = notices;
        try {
            registry = registry(settings, notices);
            boolean hasKeys = settings.getOrDefault("parse.key", "false").trim().equalsIgnoreCase("true");
            keys = hasKeys ? encoder(topic, "key") : (name, text, headers) -> text;
            values = encoder(topic, "value");
        } catch (InvalidSchemaException | IllegalArgumentException | SchemaRegistryException e) {
            throw ToolException.invalidConfiguration(e.getMessage());
        }
    }

    /**
     * A client that waits for the registry. It has the usual address, unless the settings have another one.
     *
     * @throws IllegalArgumentException if a setting is wrong
     */
    static SchemaRegistryClient registry(Map<String, String> settings, Consumer<String> notices) {
        Map<String, String> complete = new HashMap<>(settings);
        complete.putIfAbsent(URL, DEFAULT_URL);
        String waitMs = settings.getOrDefault(WAIT_MS, DEFAULT_WAIT_MS).trim();
        if (!waitMs.matches("\\d{1,12}")) {
            throw new IllegalArgumentException(WAIT_MS + "=" + waitMs + " is not a number of milliseconds");
        }
        return new SchemaRegistryClient(complete, Duration.ofMillis(Long.parseLong(waitMs)), notices);
    }

    private Encoder encoder(String targetTopic, String part) throws IOException, InvalidSchemaException {
        String serializer = settings.get(part + ".serializer");
        if (serializer != null) {
            if (!serializer.endsWith(".StringSerializer")) {
                throw new IllegalArgumentException(
                        part + ".serializer=" + serializer + " is not supported: use StringSerializer or a schema");
            }
            return (topic, text, headers) -> text;
        }
        SubjectNames names = SubjectNames.named(settings.get(part + ".subject.name.strategy"));
        boolean isKey = part.equals("key");
        String id = settings.get(part + ".schema.id");
        SchemaText text = id == null
                ? schema(part)
                : registry.byIdToWrite(SchemaId.of(Integer.parseInt(id.trim())), names.ofRecord(targetTopic, isKey));
        if (text.type() != SchemaType.AVRO) {
            throw new IllegalArgumentException("The schema " + id + " is not an Avro schema but " + text.type());
        }
        AvroSchema schema = AvroSchema.parse(text);
        AvroSubjects subjects = new AvroSubjects(registry, settings, isKey, notices);
        Map<String, AvroSubjects.Target> targets = new HashMap<>();
        return (topic, line, headers) -> {
            byte[] value = AvroJson.fromJson(schema.schema(), json(line));
            String subject = names.subject(topic, isKey, schema.schema().getFullName());
            AvroSubjects.Target target = targets.computeIfAbsent(
                    subject,
                    name -> id == null
                            ? subjects.target(name, text, schema.schema())
                            : subjects.target(name, Integer.parseInt(id.trim()), schema.schema()));
            // A header from the input would win over the schema that is used here.
            headers.removeIf(
                    header -> header.key().equals(isKey ? SchemaPrefix.KEY_HEADER : SchemaPrefix.VALUE_HEADER));
            return target.wrap(value, (name, guid) -> headers.add(new Header(name, guid)));
        };
    }

    private String json(byte[] line) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(line))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new ToolException(
                    SERIALIZATION_EXCEPTION,
                    "Line " + lineNumber + " is not valid UTF-8, as JSON must be. Save the input as UTF-8.");
        }
    }

    private SchemaText schema(String part) throws IOException {
        String setting = part + ".schema";
        String text = settings.get(setting);
        String file = settings.get(setting + ".file");
        if (text == null && file == null) {
            throw new IllegalArgumentException(
                    "The schema is missing. Set one of --property " + setting + "='{\"type\":...}', "
                            + setting + ".file=FILE and " + setting + ".id=ID"
                            + (part.equals("key")
                                    ? ", or key.serializer=org.apache.kafka.common.serialization.StringSerializer"
                                    : ""));
        }
        try {
            return registry.resolve(
                    SchemaType.AVRO,
                    text == null ? TextFiles.read(Path.of(file), StandardCharsets.UTF_8) : text,
                    references(part + ".refs"));
        } catch (NoSuchFileException e) {
            throw new IllegalArgumentException(setting + ".file=" + file + " does not exist", e);
        }
    }

    private List<SchemaReference> references(String setting) {
        String json = settings.get(setting);
        try {
            return json == null ? List.of() : SchemaRegistryClient.references(new ObjectMapper().readTree(json));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(setting + " is not JSON: " + e.getOriginalMessage(), e);
        }
    }

    @Override
    public ProducerRecord<byte[], byte[]> read() throws IOException {
        ProducerRecord<byte[], byte[]> line = lines.read();
        lineNumber++;
        if (line == null) {
            return null;
        }
        List<Header> headers = new ArrayList<>(line.headers());
        byte[] key = encode(keys, "key", line.topic(), line.key(), headers);
        byte[] value = encode(values, "value", line.topic(), line.value(), headers);
        return new ProducerRecord<>(line.topic(), null, null, key, value, headers);
    }

    private byte[] encode(Encoder encoder, String part, String topic, byte[] text, List<Header> headers) {
        try {
            return text == null ? null : encoder.encode(topic, text, headers);
        } catch (RecordFormatException e) {
            throw new ToolException(
                    SERIALIZATION_EXCEPTION,
                    "The " + part + " in line " + lineNumber + " does not fit its schema. " + e.getMessage());
        } catch (SchemaRegistryException e) {
            throw new ToolException(SERIALIZATION_EXCEPTION, "The schema cannot be registered. " + e.getMessage());
        }
    }
}
