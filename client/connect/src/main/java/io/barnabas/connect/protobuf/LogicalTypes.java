package io.barnabas.connect.protobuf;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.barnabas.connect.converter.Mapping;
import io.barnabas.connect.converter.Scalars;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;

/** The messages of Google and Confluent that are single values in Connect, such as times and decimals. */
final class LogicalTypes {
    private LogicalTypes() {}

    /**
     * Null for an ordinary message. The fields count too, because a schema can declare its own message of such a name.
     *
     * @param parameters those of the field that has this type
     * @param isText whether the value becomes a string, which can hold every value of the message
     * @param hasTextTimes the same for only those types that have nanoseconds
     */
    static Mapping find(Descriptor message, Map<String, String> parameters, boolean isText, boolean hasTextTimes) {
        String fields =
                message.getFields().stream().map(FieldDescriptor::getName).collect(Collectors.joining(" "));
        String scale = parameters.get("scale");
        String precision = parameters.get("precision");
        return switch (message.getFullName() + ": " + fields) {
            case "google.protobuf.Timestamp: seconds nanos" ->
                isText || hasTextTimes
                        ? text(LogicalTypes::timestampText)
                        : Scalars.time(Timestamp.builder(), "a timestamp", LogicalTypes::timestamp);
            case "google.type.Date: year month day" ->
                isText
                        ? text(json -> format("%04d-%02d-%02d", json, "year", "month", "day"))
                        : Mapping.simple(Date.builder(), "a complete date", LogicalTypes::date);
            case "google.type.TimeOfDay: hours minutes seconds nanos" ->
                isText || hasTextTimes
                        ? text(json -> format("%02d:%02d:%02d.%09d", json, "hours", "minutes", "seconds", "nanos"))
                        : Scalars.time(Time.builder(), "a time of day", LogicalTypes::time);
            case "google.type.Decimal: value" ->
                isText
                        ? text(json -> json.path("value").asText())
                        : Scalars.decimal(scale, precision, LogicalTypes::googleDecimal);
            case "confluent.type.Decimal: value precision scale" ->
                isText
                        ? text(json -> decimal(json).toString())
                        : Scalars.decimal(scale, precision, LogicalTypes::decimal);
            // These hold any JSON, for which Connect has no type.
            case "google.protobuf.Struct: fields",
                    "google.protobuf.ListValue: values",
                    "google.protobuf.Value: null_value number_value string_value bool_value struct_value list_value" ->
                text(JsonNode::toString);
            default -> null;
        };
    }

    private static Mapping text(Function<JsonNode, Object> conversion) {
        return Mapping.simple(SchemaBuilder.string(), "a well-formed message", conversion);
    }

    private static String format(String pattern, JsonNode message, String... fields) {
        return String.format(
                Locale.ROOT,
                pattern,
                Arrays.stream(fields).map(field -> number(message, field)).toArray());
    }

    private static Instant timestamp(JsonNode json) {
        return Instant.ofEpochSecond(Long.parseLong(json.path("seconds").asText()), number(json, "nanos"));
    }

    private static String timestampText(JsonNode json) {
        try {
            return timestamp(json).toString();
        } catch (ArithmeticException | DateTimeException e) {
            // Beyond the year 1,000,000,000, as when a producer puts nanoseconds into the seconds.
            return json.toString();
        }
    }

    private static java.util.Date date(JsonNode json) {
        // The year 0 stands for a day in any year, such as an anniversary.
        Scalars.check(number(json, "year") != 0);
        LocalDate date = LocalDate.of(number(json, "year"), number(json, "month"), number(json, "day"));
        return java.util.Date.from(date.atStartOfDay().toInstant(ZoneOffset.UTC));
    }

    private static Instant time(JsonNode json) {
        LocalTime time = LocalTime.of(
                number(json, "hours"), number(json, "minutes"), number(json, "seconds"), number(json, "nanos"));
        return Instant.EPOCH.plusNanos(time.toNanoOfDay());
    }

    /** Google defines the empty text as 0. */
    private static BigDecimal googleDecimal(JsonNode json) {
        String text = json.path("value").asText();
        return text.isEmpty() ? BigDecimal.ZERO : Scalars.parseNumber(text);
    }

    private static BigDecimal decimal(JsonNode json) {
        byte[] unscaled = Scalars.bytes(json.path("value"));
        return new BigDecimal(unscaled.length == 0 ? BigInteger.ZERO : new BigInteger(unscaled), number(json, "scale"));
    }

    private static int number(JsonNode message, String field) {
        return Integer.parseInt(message.path(field).asText());
    }
}
