package io.barnabas.common.search;

import io.barnabas.common.record.SchemaId;
import io.barnabas.common.search.Message.Field;
import io.barnabas.common.search.Message.MessageHeader;
import io.barnabas.common.search.Schemas.Decoded;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Decodes the keys and values of one topic in the formats that the user has chosen. Not thread-safe. */
public final class MessageDecoder {
    private final String keySubject;
    private final String valueSubject;
    private final FieldFormat keyFormat;
    private final FieldFormat valueFormat;
    private final Schemas schemas;
    private final BiFunction<Field, Field, DecodedField> internal;
    private boolean hasMissedRegistry;

    /**
     * @param internal decodes a topic of the brokers' own from a key and a value, which is null to get the key. Null for other topics
     */
    public MessageDecoder(
            String topic,
            FieldFormat keyFormat,
            FieldFormat valueFormat,
            Schemas schemas,
            BiFunction<Field, Field, DecodedField> internal) {
        keySubject = topic + "-key";
        valueSubject = topic + "-value";
        this.keyFormat = keyFormat;
        this.valueFormat = valueFormat;
        this.schemas = schemas;
        this.internal = internal;
    }

    /** Recognizes only text and JSON. */
    public static MessageDecoder plain() {
        return new MessageDecoder("", FieldFormat.AUTOMATIC, FieldFormat.AUTOMATIC, Schemas.NONE, null);
    }

    FieldFormat keyFormat() {
        return keyFormat;
    }

    public DecodedField key(Message message) {
        return key(message.key(), message.lastHeader(SchemaId.KEY_HEADER));
    }

    public DecodedField key(Field key, byte[] schemaHeader) {
        return keyFormat == FieldFormat.AUTOMATIC && internal != null
                ? internal.apply(key, null)
                : decode(keyFormat, keySubject, key, schemaHeader);
    }

    public DecodedField value(Message message) {
        return value(message::key, message.value(), message.lastHeader(SchemaId.VALUE_HEADER));
    }

    DecodedField value(Supplier<Field> key, Field value, byte[] schemaHeader) {
        return valueFormat == FieldFormat.AUTOMATIC && internal != null
                ? internal.apply(key.get(), value)
                : decode(valueFormat, valueSubject, value, schemaHeader);
    }

    /** A header that names a schema has no data to decode. */
    public DecodedField header(MessageHeader header) {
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
    public List<String> problems() {
        return hasMissedRegistry
                ? List.of(
                        "The schema registry does not answer. Messages with a schema are not decoded, and filters skip them.")
                : List.of();
    }
}
