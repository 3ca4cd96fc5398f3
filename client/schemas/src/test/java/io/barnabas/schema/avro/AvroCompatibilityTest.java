package io.barnabas.schema.avro;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.apache.avro.SchemaCompatibility.SchemaCompatibilityType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class AvroCompatibilityTest {
    private final Random random = new Random(3);

    private String type(int depth) {
        String name = "N" + random.nextInt(4);
        return switch (random.nextInt(depth == 0 ? 7 : 14)) {
            case 0, 1 -> "\"int\"";
            case 2 -> "\"long\"";
            case 3 -> "\"string\"";
            case 4 -> "\"bytes\"";
            case 5 -> "\"double\"";
            case 6 -> "\"" + name + "\"";
            case 7 -> "{\"type\":\"array\",\"items\":" + type(depth - 1) + "}";
            case 8 -> "{\"type\":\"map\",\"values\":" + type(depth - 1) + "}";
            case 9 -> "{\"type\":\"fixed\",\"name\":\"" + name + "\",\"size\":" + (1 + random.nextInt(2)) + "}";
            case 10 ->
                "{\"type\":\"enum\",\"name\":\"" + name + "\",\"symbols\":[\"A\""
                        + (random.nextBoolean() ? ",\"B\"" : "") + "]"
                        + (random.nextInt(3) == 0 ? ",\"default\":\"A\"" : "") + "}";
            case 11 -> "[\"null\"," + type(depth - 1) + (random.nextBoolean() ? "" : "," + type(depth - 1)) + "]";
            default -> record(name, depth);
        };
    }

    private String record(String name, int depth) {
        String fields = IntStream.range(0, 1 + random.nextInt(3))
                .mapToObj(i -> "{\"name\":\"f" + i + "\",\"type\":" + type(depth - 1) + "}")
                .collect(Collectors.joining(","));
        return "{\"type\":\"record\",\"name\":\"" + name + "\",\"fields\":[" + fields + "]}";
    }

    /** The same schema with a small change. */
    private String changed(String schema) {
        return switch (random.nextInt(6)) {
            case 0 -> schema.replaceFirst("\"int\"", "\"long\"");
            case 1 -> schema.replaceFirst("\"int\"", "[\"null\",\"int\"]");
            case 2 -> schema.replaceFirst("\"f1\"", "\"f2\",\"aliases\":[\"f1\"]");
            case 3 -> schema.replaceFirst("\\[\"A\"\\]", "[\"A\",\"B\"]");
            case 4 ->
                schema.replaceFirst("\"fields\":\\[", "\"fields\":[{\"name\":\"new\",\"type\":\"int\",\"default\":1},");
            default ->
                schema.replaceFirst("\"name\":\"N1\"", "\"name\":\"N9\",\"aliases\":[\"N1\"]")
                        .replace("\"N1\"}", "\"N9\"}");
        };
    }

    private static Schema parse(String text) {
        try {
            return new Schema.Parser().parse(text);
        } catch (AvroRuntimeException e) {
            return null;
        }
    }

    /** Null if Avro cannot decide. */
    private static Boolean isCompatible(Schema reader, Schema writer) {
        try {
            return SchemaCompatibility.checkReaderWriterCompatibility(reader, writer)
                            .getType()
                    == SchemaCompatibilityType.COMPATIBLE;
        } catch (AvroRuntimeException e) {
            // Several fields of the writer match an alias, perhaps in a branch of a union that is not used.
            return null;
        }
    }

    @Test
    void shouldDecideLikeAvro() {
        int compatible = 0;
        int incompatible = 0;
        List<String> texts = new ArrayList<>();
        while (compatible < 1000 || incompatible < 1000) {
            String text = record("N0", 3);
            String other = random.nextInt(4) == 0 && !texts.isEmpty()
                    ? texts.get(random.nextInt(texts.size()))
                    : changed(text);
            Schema writer = parse(text);
            Schema reader = parse(other);
            if (writer != null && reader != null) {
                texts.add(text);
                Boolean expected = isCompatible(reader, writer);
                if (expected == null) {
                    continue;
                }
                List<String> reasons = AvroCompatibility.reasons(reader, writer, false);
                assertEquals(expected, reasons.isEmpty(), () -> reader + " reads " + writer + " " + reasons);
                compatible += expected ? 1 : 0;
                incompatible += expected ? 0 : 1;
            }
        }
    }

    @Test
    void shouldLimitTheTimeForHostileSchemas() {
        String types = IntStream.range(0, 2500)
                .mapToObj(i -> "{\"type\":\"record\",\"name\":\"X" + i
                        + "\",\"fields\":[{\"name\":\"f\",\"type\":[\"null\",\"R\"]},"
                        + "{\"name\":\"g\",\"type\":\"int\"}]}")
                .collect(Collectors.joining(","));
        String schema = "{\"type\":\"record\",\"name\":\"R\",\"fields\":[{\"name\":\"u\",\"type\":[" + types + "]}]}";

        List<String> reasons = AvroCompatibility.reasons(parse(schema), parse(schema.replace("X", "Y")), false);

        assertTrue(!reasons.isEmpty());
    }
}
