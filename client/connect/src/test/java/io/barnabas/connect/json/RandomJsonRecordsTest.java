package io.barnabas.connect.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.io.NumberOutput;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.barnabas.connect.converter.Loss;
import io.barnabas.connect.converter.RandomValues;
import io.barnabas.connect.converter.Reading;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.json.ExactJson;
import io.barnabas.schema.json.JsonSchema;
import io.barnabas.schema.serde.RecordFormatException;
import io.barnabas.schema.serde.SchemaPrefix;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Date;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.junit.jupiter.api.Test;

/**
 * Each valid record of a random schema arrives equal, or is refused for a reason that {@link #unfit} lists. Then it
 * must arrive with the setting that the error names. Each part that is left out must be counted.
 */
class RandomJsonRecordsTest {
    private static final String UNDECLARED = "rest";
    private static final List<String> TIME_FORMS = List.of(
            "uuuu-MM-dd'T'HH:mm:ss.SSSSSSSSSXXX",
            "uuuu-MM-dd't'HH:mm:ss.SSSSSSSSS'000'xxx",
            "uuuu-MM-dd'T'HH:mm:ss.SSSSSSSSSxx",
            "uuuu-MM-dd HH:mm:ss,SSSSSSSSSx",
            "uuuu-MM-dd HH:mm:ss.SSSSSSSSS xx 'CET'",
            "uuuuMMdd'T'HHmmss.SSSSSSSSSXX");

    private final RandomValues random = new RandomValues();
    private final Map<String, Instant> times = new HashMap<>();
    /** The numbers that are a printed double or float, with its value. */
    private final Map<BigDecimal, Double> printed = new HashMap<>();
    /** The fields of the current record whose value may be refused. */
    private final Set<String> unfit = new HashSet<>();

    private final Set<Loss> losses = EnumSet.noneOf(Loss.class);
    private boolean hasDecimalNumbers;
    private boolean mayLackSchema;
    private int refusals;

    /** @param value makes a valid value for the field with the given name */
    private record Type(String schema, UnaryOperator<String> value) {}

    @Test
    void shouldKeepOrRefuseEachRecord() {
        RandomValues.repeat(400, () -> {
            // Given
            hasDecimalNumbers = random.oneIn(5);
            mayLackSchema = random.oneIn(5);
            Type type = mayLackSchema ? type(2) : object(2);
            String text = "{'$defs':{'any':{}}," + type.schema().substring(1);
            JsonSchema schema = JsonSchema.parse(SchemaText.of(SchemaType.JSON, text.replace('\'', '"')));
            for (int i = 0; i < 5; i++) {
                unfit.clear();
                String record = type.value().apply(".");

                // When, then
                try {
                    check(schema, record);
                } catch (AssertionError e) {
                    throw new AssertionError(record + " with the schema " + text, e);
                }
            }
        });
        assertTrue(refusals > 0);
    }

    private void check(JsonSchema schema, String record) throws IOException {
        boolean keepsAll = random.oneIn(3);
        byte[] data = SchemaPrefix.prepend(1, record.getBytes(StandardCharsets.UTF_8));
        List<String> textFields = new ArrayList<>();
        while (true) {
            JsonOptions options = JsonOptions.of(Map.of(
                    "decimal.for.numbers",
                    hasDecimalNumbers,
                    "times.as.text",
                    keepsAll,
                    "undeclared.field",
                    keepsAll ? UNDECLARED : "",
                    "fields.as.text",
                    String.join(",", textFields)));
            Reading reading = new Reading(data, "");
            try {
                SchemaAndValue read =
                        JsonSchemaConverter.convert(JsonMappings.of(schema, options), options, data, reading);
                if (read.schema() != null) {
                    ConnectSchema.validateValue(read.schema(), read.value());
                }
                losses.clear();
                assertArrived(parse(record), read.value());
                assertEquals(keepsAll ? Set.of() : losses, reading.losses().keySet());
                assertEquals(losses, reading.losses().keySet());
                return;
            } catch (RecordFormatException e) {
                String field = e.getMessage().replaceAll(".* add \"(.*)\" to fields.as.text", "$1");
                assertTrue(unfit.contains(field) && !textFields.contains(field), e::getMessage);
                textFields.add(field);
                refusals++;
            }
        }
    }

    private static JsonNode parse(String json) throws IOException {
        return ExactJson.read(new JsonFactory().createParser(json));
    }

    private void assertArrived(JsonNode json, Object value) throws IOException {
        if (json == null || json.isNull()) {
            assertNull(value);
        } else if (value instanceof String text) {
            JsonNode arrived = json.isTextual() ? new TextNode(text) : parse(text);
            assertTrue(json.equals(RandomJsonRecordsTest::compare, arrived), () -> json + " has become " + text);
        } else if (value instanceof Struct struct) {
            assertStruct(json, struct);
        } else if (value instanceof Map<?, ?> map) {
            assertTrue(json.isObject() && json.size() == map.size());
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                assertArrived(json.required((String) entry.getKey()), entry.getValue());
            }
        } else if (value instanceof List<?> items) {
            assertTrue(json.isArray() && json.size() == items.size());
            for (int i = 0; i < items.size(); i++) {
                assertArrived(json.get(i), items.get(i));
            }
        } else if (value instanceof Date date) {
            Instant time = times.get(json.textValue());
            assertEquals(time.toEpochMilli(), date.getTime());
            if (!time.equals(date.toInstant())) {
                losses.add(Loss.BELOW_MILLISECOND);
            }
        } else if (value instanceof Float single && single.isNaN()) {
            // With connect.type, this string means the number.
            assertEquals("NaN", json.textValue());
        } else if (value instanceof Number number) {
            assertNumber(json, number);
        } else {
            assertEquals(json, JsonNodeFactory.instance.booleanNode((Boolean) value));
        }
    }

    /** 1E+3 and 1000 are equal. */
    private static int compare(JsonNode first, JsonNode second) {
        if (first.isNumber() && second.isNumber()) {
            return first.decimalValue().compareTo(second.decimalValue());
        }
        return first.equals(second) ? 0 : 1;
    }

    private void assertStruct(JsonNode json, Struct struct) throws IOException {
        ObjectNode rest = json.deepCopy();
        for (Field field : struct.schema().fields()) {
            if (!field.name().equals(UNDECLARED)) {
                assertArrived(rest.remove(field.name()), struct.get(field));
            }
        }
        if (struct.schema().field(UNDECLARED) != null) {
            assertArrived(rest.isEmpty() ? null : rest, struct.get(UNDECLARED));
        } else if (!rest.isEmpty()) {
            losses.add(Loss.UNDECLARED);
        }
    }

    private void assertNumber(JsonNode json, Number number) {
        assertTrue(json.isNumber(), json::toString);
        BigDecimal sent = json.decimalValue().stripTrailingZeros();
        if (!(number instanceof Double || number instanceof Float)) {
            assertEquals(sent, new BigDecimal(number.toString()).stripTrailingZeros());
        } else if (sent.signum() == 0) {
            assertEquals(json.doubleValue(), number.doubleValue());
        } else if (!Double.valueOf(number.doubleValue()).equals(printed.get(sent))) {
            BigDecimal arrived = new BigDecimal(number.doubleValue());
            MathContext digits = new MathContext(sent.precision());
            MathContext tiesDown = new MathContext(sent.precision(), RoundingMode.HALF_DOWN);
            assertTrue(
                    sent.compareTo(arrived.round(digits)) == 0 || sent.compareTo(arrived.round(tiesDown)) == 0,
                    () -> sent + " has become " + number);
        }
    }

    /** Notes that the value may be refused. Each caller has one of the reasons for that. */
    private String unfit(String field, Object value) {
        unfit.add(field);
        return value.toString();
    }

    private Type type(int depth) {
        if (depth == 0 || random.oneIn(2)) {
            return scalar();
        }
        Type inner = type(depth - 1);
        return switch (random.below(7)) {
            case 0 ->
                new Type(
                        "{'type':'array','items':" + inner.schema() + "}",
                        field -> random.some(() -> inner.value().apply(field)).toString());
            case 1 ->
                new Type(
                        "{'type':'object','additionalProperties':" + inner.schema() + "}",
                        field -> braces(random.some(() -> entry(inner, field))));
            case 2 ->
                new Type(
                        "{'oneOf':[{'type':'null'}," + inner.schema() + "]}",
                        field -> random.oneIn(3) ? "null" : inner.value().apply(field));
            case 3 -> either(inner, type(depth - 1));
            // The field has the type of the first alternative, and cannot hold the values of the other.
            case 4 -> either(inner, new Type("{'$ref':'#/$defs/any'}", field -> unfit(field, anything(field))));
            default -> object(depth - 1);
        };
    }

    /** In a value without a Connect schema, the keys of a map count as fields. */
    private String entry(Type type, String field) {
        String key = random.name();
        String value = type.value().apply(field);
        return property(key, unfit.contains(field) ? unfit(key, value) : value);
    }

    /** One Connect type stands for both alternatives, such as float64 for an integer or a number. */
    private Type either(Type first, Type second) {
        return new Type("{'anyOf':[" + first.schema() + "," + second.schema() + "]}", field -> {
            String value = (random.oneIn(2) ? first : second).value().apply(field);
            boolean hasSimpleChoice = value.startsWith("\"") && !second.schema().contains("$ref");
            return hasSimpleChoice && !first.schema().contains("$ref") ? value : unfit(field, value);
        });
    }

    private Type object(int depth) {
        Map<String, Type> properties = new LinkedHashMap<>();
        for (int i = random.below(4); i >= 0; i--) {
            properties.put(random.name(), type(depth));
        }
        List<String> schemas = new ArrayList<>();
        properties.forEach((name, type) -> schemas.add(property(name, type.schema())));
        String more = random.oneIn(3) ? ",'additionalProperties':{'type':'string'}" : "";
        return new Type("{'type':'object','properties':" + braces(schemas) + more + "}", field -> {
            List<String> values = new ArrayList<>();
            properties.forEach((name, type) -> {
                if (!random.oneIn(5)) {
                    values.add(property(name, type.value().apply(name)));
                }
            });
            if (random.oneIn(5)) {
                values.add(property(random.name(), string()));
            }
            return braces(values);
        });
    }

    private Type scalar() {
        return switch (random.below(11)) {
            case 0 -> new Type("{'type':'boolean'}", field -> String.valueOf(random.oneIn(2)));
            case 1 -> new Type("{'type':'integer'}", this::integer);
            case 2, 3 -> new Type("{'type':'number'}", this::number);
            case 4 -> new Type("{'type':'number','multipleOf':0.01}", this::amount);
            case 5 -> new Type("{'type':'number','connect.type':'float32'}", field -> float32());
            case 6 -> new Type("{'type':'string'}", field -> string());
            case 7 -> new Type("{'type':'string','format':'date-time'}", this::time);
            case 8 -> new Type("{'type':'string','format':'date'}", field -> date());
            case 9 ->
                new Type("{'type':'object'}", field -> {
                    String name = random.name();
                    return "{" + property(name, anything(name)) + "}";
                });
            default -> new Type("{'type':['string','number','boolean','array']}", this::anything);
        };
    }

    private String anything(String field) {
        return switch (random.below(5)) {
            case 0 -> integer(field);
            case 1 -> number(field);
            case 2 -> "true";
            case 3 -> random.some(() -> number(field)).toString();
            default -> string();
        };
    }

    private String integer(String field) {
        // An integer beyond 64 bits.
        return random.oneIn(10) ? unfit(field, random.decimal(12, 0)) : Long.toString(random.whole(64));
    }

    private String number(String field) {
        double value = random.anyDouble();
        if (!Double.isFinite(value)) {
            // A number beyond the range of a double.
            return unfit(field, random.oneOf(List.of("1e999", "-1e-999")));
        }
        if (random.oneIn(10)) {
            // A number with more digits than a double has.
            return unfit(field, random.decimal(10, random.below(25)));
        }
        String text = random.oneOf(List.of(
                Double.toString(value),
                NumberOutput.toString(value, true),
                new BigDecimal(value).round(new MathContext(17)).toString()));
        printed.put(new BigDecimal(text).stripTrailingZeros(), value);
        // A decimal has only 18 digits after the point.
        return hasDecimalNumbers && new BigDecimal(text).scale() > 18 ? unfit(field, text) : text;
    }

    private String amount(String field) {
        BigDecimal amount = random.decimal(20, random.below(3));
        // A value without a Connect schema has no decimals.
        return mayLackSchema ? unfit(field, amount) : amount.toString();
    }

    private String float32() {
        float drawn = random.anyFloat();
        float value = Float.isFinite(drawn) ? drawn : Float.MAX_VALUE;
        String text = random.oneIn(2) ? Float.toString(value) : NumberOutput.toString((double) value, true);
        printed.put(new BigDecimal(text).stripTrailingZeros(), (double) value);
        return text;
    }

    private String string() {
        return new TextNode(random.text()).toString();
    }

    private String time(String field) {
        if (random.oneIn(30)) {
            // A leap second.
            return unfit(field, "\"2016-12-31T23:59:60Z\"");
        }
        Instant time = Instant.ofEpochSecond(random.whole(36), random.nanos());
        String text = DateTimeFormatter.ofPattern(random.oneOf(TIME_FORMS), Locale.ROOT)
                .format(time.atOffset(ZoneOffset.ofTotalSeconds((random.below(49) - 24) * 1800)));
        times.put(text, time);
        return "\"" + text + "\"";
    }

    private String date() {
        LocalDate date = LocalDate.ofEpochDay(random.whole(20));
        times.put(date.toString(), date.atStartOfDay().toInstant(ZoneOffset.UTC));
        return "\"" + date + "\"";
    }

    private static String property(String name, String json) {
        return "\"" + name + "\":" + json;
    }

    private static String braces(List<String> properties) {
        return properties.stream().collect(Collectors.joining(",", "{", "}"));
    }
}
