package io.barnabas.sql.format;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.UncheckedIOException;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import org.apache.flink.types.Row;

/** Converts the values of Flink's results to JSON. Times are text as in ISO 8601, and bytes are in Base64. */
public final class RowToJson {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final JsonMapper WRITER = JsonMapper.builder()
            .enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
            .build();

    private RowToJson() {}

    /** The text of what this class returns. Decimals have no exponent. */
    public static String text(JsonNode json) {
        try {
            return WRITER.writeValueAsString(json);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param names the names of the row's fields */
    public static ObjectNode object(Row row, Collection<String> names) {
        ObjectNode object = JSON.objectNode();
        int position = 0;
        for (String name : names) {
            object.set(name, value(row.getField(position++)));
        }
        return object;
    }

    public static JsonNode value(Object value) {
        if (value == null) {
            return JSON.nullNode();
        } else if (value instanceof Row row) {
            return object(row, Objects.requireNonNull(row.getFieldNames(true), "Rows in columns have names"));
        } else if (value instanceof Boolean bool) {
            return JSON.booleanNode(bool);
        } else if (value instanceof Number number) {
            return number(number);
        } else if (value instanceof byte[] bytes) {
            return JSON.binaryNode(bytes);
        } else if (value instanceof Map<?, ?> map) {
            ObjectNode object = JSON.objectNode();
            map.forEach((key, item) -> object.set(String.valueOf(key), value(item)));
            return object;
        } else if (value.getClass().isArray()) {
            ArrayNode array = JSON.arrayNode();
            for (int i = 0; i < Array.getLength(value); i++) {
                array.add(value(Array.get(value, i)));
            }
            return array;
        } else if (value instanceof LocalDateTime time) {
            return JSON.textNode(DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time));
        } else if (value instanceof LocalTime time) {
            return JSON.textNode(DateTimeFormatter.ISO_LOCAL_TIME.format(time));
        }
        return JSON.textNode(value.toString());
    }

    private static JsonNode number(Number number) {
        if (number instanceof BigDecimal decimal) {
            return JSON.numberNode(Numbers.withoutFill(decimal));
        }
        // JSON has no infinite numbers. Jackson writes them as text.
        if (number instanceof Float single) {
            return JSON.numberNode(single);
        }
        if (number instanceof Double) {
            return JSON.numberNode(number.doubleValue());
        }
        return JSON.numberNode(number.longValue());
    }
}
