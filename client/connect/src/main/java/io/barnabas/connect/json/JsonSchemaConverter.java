package io.barnabas.connect.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.connect.converter.ConverterSettings;
import io.barnabas.connect.converter.Mapping;
import io.barnabas.connect.converter.Reading;
import io.barnabas.connect.converter.RegistryConverter;
import io.barnabas.schema.BoundedCache;
import io.barnabas.schema.SchemaId;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.json.ExactJson;
import io.barnabas.schema.json.JsonSchema;
import io.barnabas.schema.serde.RecordFormatException;
import io.barnabas.schema.serde.SchemaPrefix;
import java.io.IOException;
import java.util.Map;
import org.apache.kafka.connect.data.SchemaAndValue;

/** Reads keys and values with a JSON schema for sink connectors. It cannot write them. */
public final class JsonSchemaConverter extends RegistryConverter {
    private static final Map<String, String> FIXED =
            Map.of("json.fail.invalid.schema", "false", "use.latest.version", "false", "use.latest.with.metadata", "");
    /** Of two properties with one name, one would be lost. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private final BoundedCache<Key, Reader> readers = new BoundedCache<>(CACHED_SCHEMAS, CACHED_CHARS, Reader::chars);
    private JsonOptions options;

    private record Key(String topic, SchemaId id) {}

    /** @param mapping null if Connect has no type for the schema */
    private record Reader(Mapping mapping, long chars) {}

    public JsonSchemaConverter() {
        super(SchemaType.JSON);
    }

    @Override
    public void configure(Map<String, ?> settings, boolean isKey) {
        super.configure(settings, isKey);
        ConverterSettings.throwIfChanged(settings, FIXED);
        options = JsonOptions.of(settings);
    }

    @Override
    protected SchemaAndValue decode(String topic, byte[] data, Reading reading) {
        Mapping mapping = reader(new Key(topic, SchemaPrefix.schemaId(data))).mapping();
        return convert(mapping, options, data, reading);
    }

    /** @param mapping null if Connect has no type for the schema */
    static SchemaAndValue convert(Mapping mapping, JsonOptions options, byte[] data, Reading reading) {
        int start = SchemaPrefix.size(data);
        try {
            JsonNode json = ExactJson.read(JSON.createParser(data, start, data.length - start));
            return mapping == null
                    ? new SchemaAndValue(null, UntypedJson.read(json, options, reading))
                    : mapping.convert(json, reading);
        } catch (IOException e) {
            String reason = e instanceof JsonProcessingException syntax ? syntax.getOriginalMessage() : e.getMessage();
            throw new RecordFormatException("it is not valid JSON. " + reason, e);
        }
    }

    private Reader reader(Key key) {
        Reader reader = readers.get(key);
        if (reader == null) {
            SchemaText text = schemaOf(key.topic(), key.id());
            JsonSchema schema = (JsonSchema) parse(key.id(), text);
            Mapping mapping = JsonMappings.of(schema, options);
            if (mapping != null) {
                String subject = subjectOf(
                        key.topic(), key.id(), schema.root().path("title").asText("untitled"));
                mapping = mapping.outermost(registry().versionOf(subject, text));
            }
            reader = new Reader(mapping, text.chars());
            readers.put(key, reader);
        }
        return reader;
    }
}
