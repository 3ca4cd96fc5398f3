package io.barnabas.schema.serde;

import static io.barnabas.schema.serde.PlainJson.check;
import static io.barnabas.schema.serde.RecordFormatException.mismatch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The {@linkplain PlainJson plain form} of Protobuf's well-known types. A schema can declare its own message of such a name, with
 * other fields. Its values are raw then, because they do not survive the conversion in both directions.
 */
final class PlainProtobuf {
    static final String VALUE = "google.protobuf.Value";

    private static final String CONFLUENT_DECIMAL = "confluent.type.Decimal";
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final int NANO_DIGITS = 9;
    private static final int MAX_YEAR = 9_999;
    /** 10,000 years, the limit in duration.proto. */
    private static final BigDecimal MAX_SECONDS = new BigDecimal("315576000000.999999999");

    private static final Map<String, Form> FORMS = forms();

    /** The functions throw exceptions of several types if their argument does not fit. */
    private record Form(
            String expected, Function<ObjectNode, JsonNode> toPlain, Function<JsonNode, ObjectNode> toFields) {}

    private PlainProtobuf() {}

    private static Map<String, Form> forms() {
        Map<String, Form> forms = new HashMap<>();
        for (String type :
                List.of("Double", "Float", "Int64", "UInt64", "Int32", "UInt32", "Bool", "String", "Bytes")) {
            forms.put("google.protobuf." + type + "Value", wrapper("value"));
        }
        forms.put("google.protobuf.Struct", wrapper("fields"));
        forms.put("google.protobuf.ListValue", wrapper("values"));
        forms.put("google.protobuf.FieldMask", wrapper("paths"));
        forms.put(
                VALUE,
                new Form("a number in the range of a double", WellKnownTypes::value, PlainProtobuf::valueFields));
        forms.put(
                "google.protobuf.Timestamp",
                new Form(PlainJson.TIMESTAMP, WellKnownTypes::timestamp, PlainProtobuf::timestampFields));
        forms.put(
                "google.protobuf.Duration",
                new Form("seconds such as \"1.5s\"", WellKnownTypes::duration, PlainProtobuf::durationFields));
        forms.put("google.type.Date", new Form(PlainJson.DATE, PlainProtobuf::date, PlainProtobuf::dateFields));
        forms.put("google.type.TimeOfDay", new Form(PlainJson.TIME, PlainProtobuf::time, PlainProtobuf::timeFields));
        forms.put(
                "google.type.Money",
                new Form(
                        "a currencyCode, and an amount with up to 9 digits after the point",
                        PlainProtobuf::money,
                        PlainProtobuf::moneyFields));
        forms.put(
                "google.type.Decimal",
                new Form(
                        PlainJson.DECIMAL,
                        fields -> new DecimalNode(PlainJson.decimal(fields.path("value"))),
                        value -> JSON.objectNode()
                                .put("value", PlainJson.decimal(value).toPlainString())));
        forms.put(CONFLUENT_DECIMAL, new Form(PlainJson.DECIMAL, PlainProtobuf::decimal, PlainProtobuf::decimalFields));
        return Map.copyOf(forms);
    }

    /** The plain or raw form of a message. Most messages stay as they are. */
    static JsonNode show(String type, ObjectNode fields, BinaryInput input) {
        Form form = FORMS.get(type);
        if (form == null) {
            return fields;
        }
        JsonNode plain;
        try {
            plain = form.toPlain().apply(fields);
            ObjectNode again = form.toFields().apply(plain);
            check(!PlainJson.isRaw(plain) && again.size() == fields.size());
            // Serializers write the same decimal with different precisions.
            check(type.equals(CONFLUENT_DECIMAL) || isSame(again, fields));
        } catch (RuntimeException e) {
            input.countName(PlainJson.RAW);
            return PlainJson.raw(fields);
        }
        input.countChars(plain.isBigDecimal() ? Math.abs(plain.decimalValue().scale()) : 0);
        return plain;
    }

    /** Whether they have the same members. The decoder has numbers of 64 bits as strings. */
    private static boolean isSame(ObjectNode again, ObjectNode fields) {
        return again.properties().stream().allMatch(member -> {
            JsonNode field = fields.path(member.getKey());
            JsonNode value = member.getValue();
            return value.equals(field) || (value.isLong() && value.asText().equals(field.asText()));
        });
    }

    /** The fields of a message in its plain or raw form. */
    static JsonNode fields(String type, JsonNode value, String path) {
        Form form = FORMS.get(type);
        if (form == null) {
            return value;
        }
        try {
            return PlainJson.isRaw(value)
                    ? value.get(PlainJson.RAW)
                    : form.toFields().apply(value);
        } catch (RuntimeException e) {
            throw mismatch(form.expected(), value, path);
        }
    }

    private static Form wrapper(String field) {
        return new Form("a value", fields -> fields.required(field), value -> JSON.objectNode()
                .set(field, value));
    }

    private static ObjectNode valueFields(JsonNode value) {
        check(Double.isFinite(value.doubleValue()));
        ObjectNode fields = JSON.objectNode();
        return switch (value.getNodeType()) {
            case NULL -> fields.put("nullValue", "NULL_VALUE");
            case BOOLEAN -> fields.set("boolValue", value);
            case NUMBER -> fields.set("numberValue", value);
            case STRING -> fields.set("stringValue", value);
            case ARRAY -> fields.set("listValue", value);
            default -> fields.set("structValue", value);
        };
    }

    private static ObjectNode timestampFields(JsonNode value) {
        Instant time = Instant.parse(value.asText());
        int year = time.atOffset(ZoneOffset.UTC).getYear();
        check(year >= 1 && year <= MAX_YEAR);
        return JSON.objectNode().put("seconds", time.getEpochSecond()).put("nanos", time.getNano());
    }

    private static ObjectNode durationFields(JsonNode value) {
        String text = value.asText();
        BigDecimal seconds = PlainJson.decimal(new TextNode(text.substring(0, text.length() - 1)));
        check(text.endsWith("s") && seconds.abs().compareTo(MAX_SECONDS) <= 0);
        return withNanos("seconds", seconds);
    }

    private static ObjectNode withNanos(String whole, BigDecimal number) {
        return JSON.objectNode()
                .put(whole, number.toBigInteger().longValueExact())
                .put(
                        "nanos",
                        number.remainder(BigDecimal.ONE)
                                .movePointRight(NANO_DIGITS)
                                .intValueExact());
    }

    private static JsonNode date(ObjectNode fields) {
        return new TextNode(LocalDate.of(number(fields, "year"), number(fields, "month"), number(fields, "day"))
                .toString());
    }

    private static ObjectNode dateFields(JsonNode value) {
        LocalDate date = LocalDate.parse(value.asText());
        check(date.getYear() >= 1 && date.getYear() <= MAX_YEAR);
        return JSON.objectNode()
                .put("year", date.getYear())
                .put("month", date.getMonthValue())
                .put("day", date.getDayOfMonth());
    }

    private static JsonNode time(ObjectNode fields) {
        LocalTime time = LocalTime.of(
                number(fields, "hours"), number(fields, "minutes"), number(fields, "seconds"), number(fields, "nanos"));
        return new TextNode(time.format(DateTimeFormatter.ISO_LOCAL_TIME));
    }

    private static ObjectNode timeFields(JsonNode value) {
        LocalTime time = LocalTime.parse(value.asText());
        return JSON.objectNode()
                .put("hours", time.getHour())
                .put("minutes", time.getMinute())
                .put("seconds", time.getSecond())
                .put("nanos", time.getNano());
    }

    private static JsonNode money(ObjectNode fields) {
        BigDecimal amount = PlainJson.decimal(fields.path("units"))
                .add(BigDecimal.valueOf(number(fields, "nanos"), NANO_DIGITS))
                .stripTrailingZeros();
        // Without a point, a filter would calculate with whole amounts as integers.
        return JSON.objectNode()
                .put("currencyCode", fields.path("currencyCode").asText())
                .put("amount", amount.setScale(Math.max(2, amount.scale())));
    }

    private static ObjectNode moneyFields(JsonNode value) {
        check(value.size() == 2);
        return withNanos("units", PlainJson.decimal(value.path("amount")))
                .set("currencyCode", value.required("currencyCode"));
    }

    private static JsonNode decimal(ObjectNode fields) {
        byte[] unscaled = Base64.getDecoder().decode(fields.path("value").asText());
        check(unscaled.length <= PlainJson.MAX_DECIMAL_BYTES);
        BigDecimal decimal = new BigDecimal(new BigInteger(unscaled), number(fields, "scale"));
        // Some readers round to the precision, and others ignore it.
        int precision = number(fields, "precision");
        check(precision == 0 || precision >= decimal.precision());
        return new DecimalNode(decimal);
    }

    private static ObjectNode decimalFields(JsonNode value) {
        BigDecimal decimal = PlainJson.decimal(value);
        return JSON.objectNode()
                .put(
                        "value",
                        Base64.getEncoder()
                                .encodeToString(decimal.unscaledValue().toByteArray()))
                .put("precision", decimal.precision())
                .put("scale", decimal.scale());
    }

    private static int number(ObjectNode fields, String name) {
        return Integer.parseInt(fields.path(name).asText());
    }
}
