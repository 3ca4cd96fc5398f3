package io.barnabas.sql.format;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.barnabas.schema.serde.SchemaPrefix;
import java.io.IOException;
import java.util.function.Consumer;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.logical.RowType;

/** Reads JSON objects, with or without the header of a schema. */
final class JsonReader implements ValueReader {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            // Otherwise the last of two fields with one name would replace the first.
            .enable(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY)
            // Python writes NaN and Infinity without quotes.
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            // A double would round the value of a DECIMAL or STRING column.
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private final RowType type;

    JsonReader(RowType type) {
        this.type = type;
    }

    @Override
    public RowData read(byte[] value, Consumer<JsonNode> inspector) throws IOException {
        JsonNode fields = parse(value);
        inspector.accept(fields);
        return JsonToRow.row(type, fields);
    }

    /** The value as a JSON object. */
    static JsonNode parse(byte[] value) throws IOException {
        // No JSON text begins with a zero, as the header does.
        int start = SchemaPrefix.isPresent(value) ? SchemaPrefix.size(value) : 0;
        JsonNode json;
        try {
            json = JSON.readTree(value, start, value.length - start);
        } catch (JsonProcessingException | NumberFormatException e) {
            throw new IOException("it is not JSON, or has a field twice", e);
        }
        if (!json.isObject()) {
            throw new IOException("it is not a JSON object");
        }
        return json;
    }
}
