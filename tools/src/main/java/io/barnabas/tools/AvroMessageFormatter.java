package io.barnabas.tools;

import io.barnabas.clients.serialization.Deserializer;
import io.barnabas.clients.serialization.SerializationException;
import io.barnabas.schema.client.SchemaRegistryClient;
import io.barnabas.schema.client.SchemaRegistryException;
import io.barnabas.schema.serde.RecordFormatException;
import io.barnabas.schema.serde.RecordText;
import io.barnabas.schema.serde.SchemaPrefix;
import java.util.Map;

/**
 * Shows keys and values with schemas as JSON. Its class path has the libraries for schemas: kafka-run-class.sh adds them when an
 * argument names Confluent's formatter.
 */
final class AvroMessageFormatter {
    private static final String PLAIN_DATA = ". For keys that are text, set --property"
            + " key.deserializer=org.apache.kafka.common.serialization.StringDeserializer, and value.deserializer for"
            + " values";

    private AvroMessageFormatter() {}

    static MessageFormatter create(Map<String, String> settings) {
        Map<String, String> registry = AvroMessageReader.withDefaultRegistry(settings);
        RecordText text;
        try {
            text = new RecordText(new SchemaRegistryClient(registry)::byId);
        } catch (IllegalArgumentException e) {
            throw ToolException.invalidConfiguration(e.getMessage());
        }
        boolean printsIds =
                settings.getOrDefault("print.schema.ids", "false").trim().equalsIgnoreCase("true");
        String separator = settings.getOrDefault("schema.id.separator", "\t");
        Deserializer<String> deserializer = (topic, data) -> {
            try {
                RecordText.Decoded decoded = text.decode(data);
                return printsIds ? decoded.json() + separator + decoded.schemaId() : decoded.json();
            } catch (RecordFormatException | SchemaRegistryException e) {
                throw new SerializationException(e.getMessage() + (SchemaPrefix.isPresent(data) ? "" : PLAIN_DATA));
            }
        };
        return new DefaultMessageFormatter(settings, deserializer);
    }
}
