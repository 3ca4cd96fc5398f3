package io.barnabas.tools.console;

import io.barnabas.clients.consumer.ConsumerRecord;
import io.barnabas.clients.serialization.SerializationException;
import io.barnabas.common.record.Header;
import io.barnabas.schema.client.SchemaRegistryException;
import io.barnabas.schema.serde.RecordFormatException;
import io.barnabas.schema.serde.RecordText;
import io.barnabas.schema.serde.SchemaPrefix;
import io.barnabas.schema.serde.SubjectNames;
import io.barnabas.tools.ToolException;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Shows keys and values with schemas as JSON. Its class path has the libraries for schemas: kafka-run-class.sh adds them when an
 * argument names Confluent's formatter.
 */
final class AvroMessageFormatter {
    private static final String PLAIN_DATA = ". For keys that are text, set --property"
            + " key.deserializer=org.apache.kafka.common.serialization.StringDeserializer, and value.deserializer for"
            + " values";

    private AvroMessageFormatter() {}

    /** @param notices gets a line for the user when a wait for the registry begins or ends */
    static MessageFormatter create(Map<String, String> settings, Consumer<String> notices) {
        RecordText text;
        SubjectNames keys;
        SubjectNames values;
        try {
            text = new RecordText(AvroMessageReader.registry(settings, notices)::byId, settings);
            keys = SubjectNames.named(settings.get("key.subject.name.strategy"));
            values = SubjectNames.named(settings.get("value.subject.name.strategy"));
        } catch (IllegalArgumentException e) {
            throw ToolException.invalidConfiguration(e.getMessage());
        }
        boolean printsIds =
                settings.getOrDefault("print.schema.ids", "false").trim().equalsIgnoreCase("true");
        String separator = settings.getOrDefault("schema.id.separator", "\t");
        return new DefaultMessageFormatter(settings, (record, isKey) -> {
            String subject = (isKey ? keys : values).ofRecord(record.topic(), isKey);
            RecordText.Decoded decoded = decode(text, subject, withPrefix(record, isKey));
            return printsIds ? decoded.json() + separator + decoded.schemaId() : decoded.json();
        });
    }

    private static byte[] withPrefix(ConsumerRecord<byte[], byte[]> record, boolean isKey) {
        byte[] last = null;
        for (Header header : record.headers()) {
            if (header.key().equals(isKey ? SchemaPrefix.KEY_HEADER : SchemaPrefix.VALUE_HEADER)) {
                last = header.value();
            }
        }
        return SchemaPrefix.join(last, isKey ? record.key() : record.value());
    }

    private static RecordText.Decoded decode(RecordText text, String subject, byte[] data) {
        try {
            return text.decode(subject, data);
        } catch (RecordFormatException e) {
            throw new SerializationException(e.getMessage() + (SchemaPrefix.isPresent(data) ? "" : PLAIN_DATA));
        } catch (SchemaRegistryException e) {
            throw e.isUnknownSchema()
                    ? new SerializationException(e.getMessage())
                    : new FormatterUnavailableException(e.getMessage(), e);
        }
    }
}
