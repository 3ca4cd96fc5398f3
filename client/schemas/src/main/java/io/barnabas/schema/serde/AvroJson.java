package io.barnabas.schema.serde;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import org.apache.avro.Schema;

/** Converts Avro values to and from the text that Avro's tools show. */
public final class AvroJson {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private AvroJson() {}

    /** The text of an encoded value, which has no header. */
    public static String toJson(Schema schema, byte[] value) {
        return AvroToJson.convert(schema, new BinaryInput(value, 0), false);
    }

    /**
     * Encodes a value, without a header.
     *
     * @throws RecordFormatException if the text is not a value of the schema
     */
    public static byte[] fromJson(Schema schema, String text) {
        try {
            JsonNode value = JSON.readTree(text);
            if (value.isMissingNode()) {
                throw new RecordFormatException("The text is empty. A value in JSON is expected");
            }
            return JsonToAvro.convert(schema, value, false);
        } catch (JsonProcessingException e) {
            throw new RecordFormatException("The text is not JSON: " + e.getOriginalMessage(), e);
        }
    }
}
