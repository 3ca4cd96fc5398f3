package io.barnabas.connect.elasticsearch;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import io.barnabas.connect.elasticsearch.BulkAction.Mode;
import io.barnabas.connect.elasticsearch.ElasticsearchSinkConfig.NullValues;
import io.barnabas.connect.elasticsearch.ElasticsearchSinkConfig.WriteMethod;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.sink.SinkRecord;

/** Turns records into actions that can be repeated: the id of a document depends only on its record. */
final class BulkActions {
    private static final JsonFactory JSON = new JsonFactory();
    private static final ObjectReader OBJECTS = new ObjectMapper()
            .readerForMapOf(Object.class)
            .with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .with(StreamReadFeature.STRICT_DUPLICATE_DETECTION);

    private final ElasticsearchSinkConfig config;
    private final Mode mode;
    private final NullValues nullValues;
    private final String versionHeader;
    private final String textField;

    BulkActions(ElasticsearchSinkConfig config) {
        this.config = config;
        nullValues = config.choice(ElasticsearchSinkConfig.NULL_VALUES, NullValues.class);
        versionHeader = config.getString(ElasticsearchSinkConfig.VERSION_HEADER);
        textField = config.getString(ElasticsearchSinkConfig.TEXT_FIELD);
        if (config.getBoolean(ElasticsearchSinkConfig.IGNORE_KEY)) {
            mode = Mode.CREATE_AT_POSITION;
        } else if (config.choice(ElasticsearchSinkConfig.WRITE_METHOD, WriteMethod.class) == WriteMethod.UPSERT) {
            mode = Mode.UPDATE;
        } else {
            mode = versionHeader == null ? Mode.REPLACE_BY_OFFSET : Mode.REPLACE_BY_HEADER;
        }
    }

    /**
     * The action for a record; empty if the record is ignored.
     *
     * @throws DataException if the record has no valid document or id
     */
    Optional<BulkAction> of(SinkRecord record) {
        Object value = textField != null && record.value() instanceof String text ? document(text) : record.value();
        if (value == null && nullValues == NullValues.FAIL) {
            throw new DataException("The record has no value. Set " + ElasticsearchSinkConfig.NULL_VALUES
                    + " to delete or ignore if this is normal.");
        }
        // A record that is a document of its own has nothing to delete.
        if (value == null && (nullValues == NullValues.IGNORE || mode == Mode.CREATE_AT_POSITION)) {
            return Optional.empty();
        }
        if (value != null && !(value instanceof Struct) && !(value instanceof Map)) {
            throw new DataException("The value is no object with fields but of type "
                    + value.getClass().getSimpleName() + ". Set " + ElasticsearchSinkConfig.TEXT_FIELD
                    + " for text, or wrap the value with the transformation HoistField.");
        }
        String index = config.indexOf(record.topic());
        // A transformation can merge topics. Only the original position is unique.
        String id = mode == Mode.CREATE_AT_POSITION
                ? record.originalTopic() + "+" + record.originalKafkaPartition() + "+" + record.originalKafkaOffset()
                : idFromKey(record.key());
        byte[] source = value == null ? new byte[0] : source(record, value);
        return Optional.of(new BulkAction(record, index, id, mode, version(record), source));
    }

    private Map<?, ?> document(String text) {
        try {
            return text.stripLeading().startsWith("{") ? OBJECTS.readValue(text) : Map.of(textField, text);
        } catch (JsonProcessingException e) {
            return Map.of(textField, text);
        }
    }

    private static String idFromKey(Object key) {
        if (key instanceof String || key instanceof Number) {
            return key.toString();
        }
        throw new DataException((key == null
                        ? "The record has no key to identify the document."
                        : "A key of type " + key.getClass().getSimpleName() + " cannot identify a document."
                                + " Extract a field with the transformation ExtractField$Key.")
                + " Set " + ElasticsearchSinkConfig.IGNORE_KEY
                + "=true to store each record as a document of its own.");
    }

    private byte[] source(SinkRecord record, Object value) {
        ByteArrayOutputStream line = new ByteArrayOutputStream(512);
        try (JsonGenerator out = JSON.createGenerator(line)) {
            writeDocument(out, record.value() instanceof String ? null : record.valueSchema(), value);
            out.writeRaw('\n');
        } catch (IOException e) {
            throw new UncheckedIOException("Unexpected I/O error in an in-memory stream", e);
        }
        return line.toByteArray();
    }

    private void writeDocument(JsonGenerator out, Schema schema, Object value) throws IOException {
        if (mode != Mode.UPDATE) {
            ConnectJson.write(out, schema, value);
            return;
        }
        out.writeStartObject();
        out.writeFieldName("doc");
        ConnectJson.write(out, schema, value);
        out.writeBooleanField("doc_as_upsert", true);
        out.writeEndObject();
    }

    private long version(SinkRecord record) {
        if (mode != Mode.REPLACE_BY_HEADER) {
            return record.kafkaOffset();
        }
        Header header = record.headers().lastWithName(versionHeader);
        try {
            return Long.parseLong(String.valueOf(header == null ? null : header.value()));
        } catch (NumberFormatException e) {
            throw new DataException("The record has no header " + versionHeader + " with a whole number.");
        }
    }
}
