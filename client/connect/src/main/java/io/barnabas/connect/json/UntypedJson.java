package io.barnabas.connect.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.connect.converter.Reading;
import io.barnabas.connect.converter.Scalars;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Makes values without a Connect schema, for JSON schemas that give them no type. */
final class UntypedJson {
    private UntypedJson() {}

    /**
     * Numbers are of Connect's plain types, because transformations and converters refuse a decimal without a schema.
     */
    static Object read(JsonNode json, JsonOptions options, Reading reading) {
        return switch (json.getNodeType()) {
            case OBJECT -> object(json, options, reading);
            case ARRAY -> {
                List<Object> items = new ArrayList<>(json.size());
                json.forEach(item -> items.add(read(item, options, reading)));
                yield items;
            }
            case NUMBER -> {
                if (json.isInt() || options.hasDecimalNumbers()) {
                    yield json.numberValue();
                }
                // JavaScript prints doubles below 1e21 without an exponent.
                yield (json.isLong() ? Scalars.INT64 : Scalars.FLOAT64).read(json, reading);
            }
            case BOOLEAN -> json.booleanValue();
            default -> json.textValue();
        };
    }

    private static Map<String, Object> object(JsonNode json, JsonOptions options, Reading reading) {
        Map<String, Object> fields = new LinkedHashMap<>();
        json.forEachEntry((name, value) -> {
            reading.enter(name);
            fields.put(
                    name,
                    options.common().isText(name) ? Scalars.TEXT.read(value, reading) : read(value, options, reading));
            reading.leave();
        });
        return fields;
    }
}
