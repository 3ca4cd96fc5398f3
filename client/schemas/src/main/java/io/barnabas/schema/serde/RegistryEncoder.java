package io.barnabas.schema.serde;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import io.barnabas.common.SchemaEncoder;
import io.barnabas.common.SchemaEncoder.Encoded;
import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.SchemaId;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.avro.AvroSchema;
import io.barnabas.schema.client.SchemaRegistryClient;
import io.barnabas.schema.client.SchemaRegistryClient.RegisteredSchema;
import io.barnabas.schema.client.SchemaRegistryException;
import io.barnabas.schema.json.ExactJson;
import io.barnabas.schema.json.JsonSchema;
import io.barnabas.schema.json.JsonValidator;
import io.barnabas.schema.parser.SchemaParser;
import io.barnabas.schema.protobuf.ProtobufSchema;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.avro.Schema;

/** Encodes the JSON that {@link RecordJson} shows, with the schemas of a registry. Thread-safe. */
public final class RegistryEncoder implements SchemaEncoder {
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();
    /** The message indexes of the first message of a Protobuf file. */
    private static final byte[] FIRST_MESSAGE = {0};

    private final SchemaRegistryClient registry;
    private final RecordJson decoder;
    private final MessageIndexes messages;

    /** @param settings the settings of {@link SchemaRegistryClient} and {@link MessageIndexes} */
    public RegistryEncoder(Map<String, String> settings) {
        registry = new SchemaRegistryClient(settings);
        decoder = new RecordJson(registry::byId, settings);
        messages = new MessageIndexes(settings);
    }

    /**
     * A schema to encode with.
     *
     * @param origin why it is used
     * @param indexes select the message of a Protobuf file; empty for other types
     */
    private record Target(
            String subject, SchemaId id, SchemaText text, ParsedSchema schema, byte[] indexes, String origin) {
        byte[] prefix() {
            return SchemaPrefix.join(SchemaPrefix.of(id), indexes);
        }

        Descriptor message(MessageIndexes messages) {
            return messages.message((ProtobufSchema) schema, MessageIndexes.read(new BinaryInput(indexes, 0)));
        }

        String name(MessageIndexes messages) {
            String type =
                    switch (schema.type()) {
                        case AVRO -> "Avro schema " + id;
                        case JSON -> "JSON schema " + id;
                        case PROTOBUF -> "message " + message(messages).getFullName() + " of Protobuf schema " + id;
                    };
            return type + " (" + origin + ")";
        }
    }

    @Override
    public Encoded encode(String topic, boolean isKey, byte[] example, String json) {
        Target target = choose(subject(topic, isKey), isKey, example);
        return target == null ? null : encoded(target, checkedPayload(target, json));
    }

    /** Like {@link #payload}, but an error names the schema. */
    private byte[] checkedPayload(Target target, String json) {
        String name = target.name(messages);
        try {
            return payload(target, json);
        } catch (RecordFormatException e) {
            throw new RecordFormatException("It does not fit " + name + ". " + e.getMessage(), e);
        }
    }

    @Override
    public String suggest(String topic, boolean isKey, byte[] example) {
        Target target = choose(subject(topic, isKey), isKey, example);
        if (target == null) {
            return null;
        }
        String json = (switch (target.schema().type()) {
                    case AVRO -> SchemaExample.of(((AvroSchema) target.schema()).schema());
                    case JSON -> SchemaExample.of((JsonSchema) target.schema());
                    case PROTOBUF -> SchemaExample.of(target.message(messages));
                })
                .toString();
        try {
            // This adds the defaults, and gives decimals their scale.
            return encoded(target, payload(target, json)).json();
        } catch (RecordFormatException e) {
            // The preview will name the field that the user must correct.
            return json;
        }
    }

    @Override
    public Editable edit(String topic, boolean isKey, byte[] data) {
        String subject = subject(topic, isKey);
        Target target = targetOf(
                subject,
                data,
                registry.byIdToWrite(SchemaPrefix.schemaId(data), subject),
                "that of the stored message");
        byte[] stored = Arrays.copyOfRange(data, target.prefix().length, data.length);
        String json = decoder.apply(subject, data);
        // JSON is not validated yet, because a user may be about to repair it. It also keeps the white space around it.
        boolean isJson = target.schema().type() == SchemaType.JSON;
        byte[] again = isJson ? json.getBytes(UTF_8) : payload(target, json);
        boolean keepsBytes = Arrays.equals(stored, again);
        // U+FFFD can stand for any bytes that are not UTF-8.
        if (!keepsBytes && (isJson || json.indexOf('\uFFFD') >= 0 || !isSameData(target, stored, again))) {
            throw new RecordFormatException(
                    "Its text lacks some of the stored data, such as fields that its schema does not have.");
        }
        return new Editable(json, keepsBytes, edited -> {
            byte[] payload = checkedPayload(target, edited);
            return encoded(target, isJson ? edited.getBytes(UTF_8) : payload);
        });
    }

    /** Serializers differ in the order of Protobuf's fields, and in how they divide Avro's arrays into blocks. */
    private boolean isSameData(Target target, byte[] stored, byte[] again) {
        if (target.schema() instanceof AvroSchema avro) {
            BinaryInput input = AvroFraming.unwrap(avro.schema(), SchemaPrefix.join(target.prefix(), stored));
            String text = AvroToJson.convert(avro.schema(), input, false);
            BinaryInput other = AvroFraming.unwrap(avro.schema(), SchemaPrefix.join(target.prefix(), again));
            return !input.hasMore() && text.equals(AvroToJson.convert(avro.schema(), other, false));
        }
        // Protobuf's own comparison overlooks unknown fields in the entries of maps, and numbers that exceed their
        // type.
        Descriptor type = target.message(messages);
        BinaryInput input = new BinaryInput(stored, 0);
        ProtobufToJson.plain(type, input);
        try {
            return !input.hasDroppedData()
                    && DynamicMessage.parseFrom(type, stored).equals(DynamicMessage.parseFrom(type, again));
        } catch (InvalidProtocolBufferException e) {
            return false;
        }
    }

    @Override
    public boolean checkUnencrypted(String topic, boolean isKey, List<byte[]> examples) {
        boolean hasSchema = latest(subject(topic, isKey)) != null;
        for (byte[] example : examples) {
            try {
                registry.byIdToWrite(SchemaPrefix.schemaId(example), subject(topic, isKey));
                hasSchema = true;
            } catch (SchemaRegistryException e) {
                if (!e.isUnknownSchema()) {
                    throw e;
                }
            }
        }
        return hasSchema;
    }

    private Target choose(String subject, boolean isKey, byte[] example) {
        RegisteredSchema latest = latest(subject);
        // With another id, an equal key would have other bytes. Partitioning and compaction compare the bytes.
        if (latest == null || (isKey && example != null)) {
            return example == null ? null : likeExample(subject, example);
        }
        SchemaId id = SchemaId.of(latest.id());
        ParsedSchema schema = parse(latest.schema());
        String origin = origin(subject, latest.version());
        if (!(schema instanceof ProtobufSchema)) {
            return new Target(subject, id, latest.schema(), schema, new byte[0], origin);
        }
        Target used = example == null ? null : likeExample(subject, example);
        if (used == null || !(used.schema() instanceof ProtobufSchema)) {
            return new Target(subject, id, latest.schema(), schema, FIRST_MESSAGE, origin);
        }
        // A file can have several messages, and only records show which of them the topic has.
        Target newest = new Target(subject, id, latest.schema(), schema, used.indexes(), origin);
        return hasSameMessage(newest, used) ? newest : used;
    }

    private boolean hasSameMessage(Target newest, Target used) {
        try {
            return newest.message(messages)
                    .getFullName()
                    .equals(used.message(messages).getFullName());
        } catch (RecordFormatException e) {
            return false;
        }
    }

    private Target likeExample(String subject, byte[] example) {
        return targetOf(
                subject,
                example,
                registry.byIdToWrite(SchemaPrefix.schemaId(example), subject),
                "as in the newest messages");
    }

    private static Target targetOf(String subject, byte[] data, SchemaText text, String origin) {
        ParsedSchema schema = parse(text);
        int start = SchemaPrefix.size(data);
        BinaryInput input = new BinaryInput(data, start);
        if (schema instanceof ProtobufSchema) {
            MessageIndexes.read(input);
        }
        return new Target(
                subject,
                SchemaPrefix.schemaId(data),
                text,
                schema,
                Arrays.copyOfRange(data, start, input.position()),
                origin);
    }

    private byte[] payload(Target target, String text) {
        JsonNode value = read(text);
        return switch (target.schema().type()) {
            case AVRO -> {
                Schema schema = ((AvroSchema) target.schema()).schema();
                yield AvroFraming.payload(schema, JsonToAvro.convert(schema, value, true));
            }
            case JSON -> {
                List<String> mismatches = JsonValidator.mismatches(target.text(), value);
                if (!mismatches.isEmpty()) {
                    throw new RecordFormatException(String.join(". ", mismatches));
                }
                yield text.strip().getBytes(UTF_8);
            }
            case PROTOBUF -> JsonToProtobuf.convert(target.message(messages), value);
        };
    }

    private static JsonNode read(String text) {
        try {
            return ExactJson.read(JSON.createParser(text));
        } catch (JsonProcessingException e) {
            throw new RecordFormatException(
                    "Enter it as JSON, in which a string has quotes: " + e.getOriginalMessage(), e);
        } catch (IOException e) {
            throw new UncheckedIOException("Unexpected I/O error in an in-memory stream", e);
        }
    }

    @Override
    public Function<byte[], Encoded> checker(String topic, boolean isKey) {
        String subject = subject(topic, isKey);
        Map<SchemaId, Integer> versions = new HashMap<>();
        return latest(subject) == null ? data -> null : data -> checkVersion(subject, versions, data);
    }

    private Encoded checkVersion(String subject, Map<SchemaId, Integer> versions, byte[] data) {
        if (!SchemaPrefix.isPresent(data)) {
            throw new RecordFormatException("It has no schema, but the topic has the subject " + subject);
        }
        SchemaId id = SchemaPrefix.schemaId(data);
        SchemaText text = registry.byId(id, subject);
        Integer version = versions.computeIfAbsent(id, same -> registry.versionOf(subject, text));
        if (version == null) {
            throw new RecordFormatException("Its schema " + id + " is not a version of the subject " + subject);
        }
        Target target = targetOf(subject, data, text, origin(subject, version));
        Encoded encoded = encoded(target, Arrays.copyOfRange(data, target.prefix().length, data.length));
        // Unlike Avro and Protobuf, JSON is decoded without a look at the schema.
        if (target.schema().type() == SchemaType.JSON) {
            payload(target, encoded.json());
        }
        return encoded;
    }

    private Encoded encoded(Target target, byte[] payload) {
        byte[] prefix = target.prefix();
        return new Encoded(
                target.name(messages),
                decoder.apply(target.subject(), SchemaPrefix.join(prefix, payload)),
                prefix,
                payload);
    }

    /** Null only if the registry says that it has no such subject. */
    private RegisteredSchema latest(String subject) {
        try {
            return registry.latest(subject);
        } catch (SchemaRegistryException e) {
            if (e.isUnknownSubject()) {
                return null;
            }
            throw e;
        }
    }

    private static String subject(String topic, boolean isKey) {
        return SubjectNames.TOPIC.subject(topic, isKey, null);
    }

    private static String origin(String subject, int version) {
        return "version " + version + " of " + subject;
    }

    private static ParsedSchema parse(SchemaText text) {
        try {
            return SchemaParser.parse(text);
        } catch (InvalidSchemaException e) {
            throw new RecordFormatException("The schema cannot be used. " + e.getMessage(), e);
        }
    }
}
