package io.barnabas.console.messages;

import io.barnabas.console.integration.SchemaDecoder;
import io.barnabas.console.integration.SchemaDecoder.Decoded;
import io.barnabas.console.messages.Message.Field;
import io.barnabas.console.messages.Message.MessageHeader;
import io.barnabas.storage.validation.SchemaId;
import java.util.List;
import java.util.function.Supplier;

/** Decodes the keys and values of one request in the formats that the user has chosen. Not thread-safe. */
final class MessageDecoder {
    private final String topic;
    private final String keySubject;
    private final String valueSubject;
    private final FieldFormat keyFormat;
    private final FieldFormat valueFormat;
    private final SchemaDecoder schemas;
    private boolean hasMissedRegistry;

    /** @throws IllegalArgumentException with a sentence for the user if a format needs a registry, and there is none */
    MessageDecoder(String topic, FieldFormat keyFormat, FieldFormat valueFormat, SchemaDecoder schemas) {
        if (!schemas.hasRegistry() && (keyFormat == FieldFormat.REGISTRY || valueFormat == FieldFormat.REGISTRY)) {
            throw new IllegalArgumentException(
                    "This broker has no schema registry. Set confluent.schema.registry.url.");
        }
        this.topic = topic;
        keySubject = topic + "-key";
        valueSubject = topic + "-value";
        this.keyFormat = keyFormat;
        this.valueFormat = valueFormat;
        this.schemas = schemas;
    }

    /** Recognizes only text and JSON. */
    static MessageDecoder plain() {
        return new MessageDecoder("", FieldFormat.AUTOMATIC, FieldFormat.AUTOMATIC, SchemaDecoder.NONE);
    }

    FieldFormat keyFormat() {
        return keyFormat;
    }

    DecodedField key(Message message) {
        return key(message.key(), message.lastHeader(SchemaId.KEY_HEADER));
    }

    DecodedField key(Field key, byte[] schemaHeader) {
        return keyFormat == FieldFormat.AUTOMATIC && CoordinatorJson.decodes(topic)
                ? CoordinatorJson.decode(topic, key, null)
                : decode(keyFormat, keySubject, key, schemaHeader);
    }

    DecodedField value(Message message) {
        return value(message::key, message.value(), message.lastHeader(SchemaId.VALUE_HEADER));
    }

    DecodedField value(Supplier<Field> key, Field value, byte[] schemaHeader) {
        return valueFormat == FieldFormat.AUTOMATIC && CoordinatorJson.decodes(topic)
                ? CoordinatorJson.decode(topic, key.get(), value)
                : decode(valueFormat, valueSubject, value, schemaHeader);
    }

    /** A header that names a schema has no data to decode. */
    DecodedField header(MessageHeader header) {
        boolean namesSchema =
                header.name().equals(SchemaId.KEY_HEADER) || header.name().equals(SchemaId.VALUE_HEADER);
        return FieldFormat.AUTOMATIC.decode(
                header.value(),
                new byte[0],
                (none, data) -> namesSchema ? null : schemas.decode(valueSubject, none, data));
    }

    private DecodedField decode(FieldFormat format, String subject, Field field, byte[] schemaHeader) {
        return format.decode(field, schemaHeader, (header, data) -> {
            Decoded decoded = schemas.decode(subject, header, data);
            hasMissedRegistry |= decoded != null && decoded.json() == null && schemas.isRegistryDown();
            return decoded;
        });
    }

    /** Says why the results so far are incomplete, although the messages may be fine. */
    List<String> problems() {
        return hasMissedRegistry
                ? List.of(
                        "The schema registry does not answer. Messages with a schema are not decoded, and filters skip them.")
                : List.of();
    }
}
