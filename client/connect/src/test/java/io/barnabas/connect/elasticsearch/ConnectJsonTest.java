package io.barnabas.connect.elasticsearch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;
import org.junit.jupiter.api.Test;

class ConnectJsonTest {
    private static final long MOMENT = 1_767_323_045_678L;

    @Test
    void shouldWriteValuesWithSchema() throws IOException {
        Schema inner = SchemaBuilder.struct().field("i", Schema.INT8_SCHEMA).build();
        Schema map = SchemaBuilder.map(Schema.INT32_SCHEMA, inner).build();
        Schema schema = SchemaBuilder.struct()
                .field("a \"name\"", Schema.STRING_SCHEMA)
                .field("price", Decimal.schema(2))
                .field("day", Date.SCHEMA)
                .field("time", Time.SCHEMA)
                .field("at", SchemaBuilder.array(Timestamp.SCHEMA).build())
                .field("raw", Schema.BYTES_SCHEMA)
                .field("map", map)
                .field("none", Schema.OPTIONAL_STRING_SCHEMA)
                .build();
        Struct value = new Struct(schema)
                .put("a \"name\"", "line 1\nline 2 \u2028 \u00e4")
                .put("price", new BigDecimal("12345678901234567890.10"))
                .put("day", new java.util.Date(MOMENT - MOMENT % 86_400_000))
                .put("time", new java.util.Date(MOMENT % 86_400_000))
                .put("at", List.of(new java.util.Date(MOMENT)))
                .put("raw", ByteBuffer.wrap(new byte[] {1, 2, 3}))
                .put("map", Map.of(5, new Struct(inner).put("i", (byte) -1)));

        assertEquals(
                "{\"a \\\"name\\\"\":\"line 1\\nline 2 \u2028 \u00e4\",\"price\":12345678901234567890.10,"
                        + "\"day\":\"2026-01-02\",\"time\":\"03:04:05.678\",\"at\":[\"2026-01-02T03:04:05.678Z\"],"
                        + "\"raw\":\"AQID\",\"map\":{\"5\":{\"i\":-1}},\"none\":null}",
                json(schema, value));
    }

    @Test
    void shouldWriteValuesWithoutSchema() throws IOException {
        Map<String, Object> value = new LinkedHashMap<>();
        value.put("list", List.of(1, 2.5, true, "x"));
        value.put("float", 0.1f);
        value.put("at", new java.util.Date(MOMENT));
        value.put("raw", new byte[] {1, 2, 3});
        value.put("none", null);

        assertEquals(
                "{\"list\":[1,2.5,true,\"x\"],\"float\":0.1,\"at\":\"2026-01-02T03:04:05.678Z\",\"raw\":\"AQID\","
                        + "\"none\":null}",
                json(null, value));
    }

    @Test
    void shouldRefuseValuesThatJsonLacks() {
        assertThrows(DataException.class, () -> json(null, Map.of("x", Double.NaN)));
        assertThrows(DataException.class, () -> json(null, Map.of("x", Float.POSITIVE_INFINITY)));
        assertThrows(DataException.class, () -> json(null, Collections.singletonMap(null, 1)));
        assertThrows(DataException.class, () -> json(null, Map.of(ByteBuffer.allocate(1), 1)));
        assertThrows(DataException.class, () -> json(null, Map.of("x", new Object())));
    }

    @Test
    void shouldUseDefaultsOnlyForRequiredFields() throws IOException {
        Schema schema = SchemaBuilder.struct()
                .field(
                        "optional",
                        SchemaBuilder.int32().optional().defaultValue(1).build())
                .field("required", SchemaBuilder.int32().defaultValue(2).build())
                .build();

        assertEquals("{\"optional\":null,\"required\":2}", json(schema, new Struct(schema)));
    }

    private static String json(Schema schema, Object value) throws IOException {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = new JsonFactory().createGenerator(text)) {
            ConnectJson.write(out, schema, value);
        }
        return text.toString();
    }
}
