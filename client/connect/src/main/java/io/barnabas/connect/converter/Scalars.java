package io.barnabas.connect.converter;

import com.fasterxml.jackson.core.io.NumberOutput;
import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.schema.serde.RecordFormatException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Date;
import java.util.function.Function;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.SchemaBuilder;

/**
 * The mappings of simple types. Each refuses a value that it would have to change, such as the string "007" for a
 * number.
 */
public final class Scalars {
    public static final Mapping INT8 =
            Mapping.simple(SchemaBuilder.int8(), "a whole number of 8 bits", json -> number(json)
                    .byteValueExact());
    public static final Mapping INT16 =
            Mapping.simple(SchemaBuilder.int16(), "a whole number of 16 bits", json -> number(json)
                    .shortValueExact());
    public static final Mapping INT32 =
            Mapping.simple(SchemaBuilder.int32(), "a whole number of 32 bits", json -> number(json)
                    .intValueExact());
    public static final Mapping INT64 =
            Mapping.simple(SchemaBuilder.int64(), "a whole number of 64 bits", json -> number(json)
                    .longValueExact());
    public static final Mapping FLOAT32 =
            Mapping.simple(SchemaBuilder.float32(), "a number that float32 holds without rounding", Scalars::float32);
    public static final Mapping FLOAT64 =
            Mapping.simple(SchemaBuilder.float64(), "a number that float64 holds without rounding", Scalars::float64);
    public static final Mapping BOOLEAN = Mapping.simple(SchemaBuilder.bool(), "true or false", json -> {
        check(json.isBoolean());
        return json.booleanValue();
    });
    /** A string, or the JSON text of any other value. */
    public static final Mapping TEXT = Mapping.simple(
            SchemaBuilder.string(), "a text", json -> json.isTextual() ? json.textValue() : json.toString());

    public static final Mapping BYTES =
            Mapping.simple(SchemaBuilder.bytes(), "bytes in Base64", json -> ByteBuffer.wrap(bytes(json)));

    /** A calculation with a number such as 1e999999999 would fill the heap. */
    private static final int MAX_DIGITS = 1_000;
    /**
     * Connect's decimals need a scale, and sinks create their columns with it. With 0, the database would round 12.50 to 13. This one
     * leaves 20 digits before the point in a column of the usual 38.
     */
    private static final int UNDECLARED_SCALE = 18;
    /** A normal double gives back every number with so many digits. */
    private static final int SAFE_DOUBLE_DIGITS = 15;

    private Scalars() {}

    /**
     * A decimal. It is never rounded.
     *
     * @param scale as the schema declares it, or null for {@link #UNDECLARED_SCALE}
     * @param precision as the schema declares it, or null
     */
    public static Mapping decimal(String scale, String precision, Function<JsonNode, BigDecimal> reader) {
        if (scale != null && !scale.matches("-?\\d{1,3}")) {
            throw new RecordFormatException("its schema has a decimal with the scale " + scale);
        }
        int digits = scale == null ? UNDECLARED_SCALE : Integer.parseInt(scale);
        SchemaBuilder type = Decimal.builder(digits);
        if (scale != null && precision != null) {
            type.parameter("connect.decimal.precision", precision);
        }
        return Mapping.simple(type, "a decimal with up to " + digits + " digits after the point", json -> {
            BigDecimal number = reader.apply(json);
            check(Math.abs((long) number.scale()) <= MAX_DIGITS
                    && number.unscaledValue().bitLength() <= 4 * MAX_DIGITS);
            return number.setScale(digits, RoundingMode.UNNECESSARY);
        });
    }

    /** A timestamp or a time of day. Connect has only milliseconds for them, so further digits count as a loss. */
    public static Mapping time(SchemaBuilder type, String expected, Function<JsonNode, Instant> reader) {
        return new Mapping(
                type.optional().build(),
                (schema, json, reading) -> Mapping.attempt(expected, reading, () -> {
                    Instant time = reader.apply(json);
                    if (!time.equals(time.truncatedTo(ChronoUnit.MILLIS))) {
                        reading.leaveOut(Loss.BELOW_MILLISECOND);
                    }
                    return Date.from(time);
                }));
    }

    private static double float64(JsonNode json) {
        if (isBinary(json)) {
            return json.doubleValue();
        }
        BigDecimal number = number(json);
        double value = number.doubleValue();
        check(Double.isFinite(value));
        check((number.precision() <= SAFE_DOUBLE_DIGITS && Math.abs(value) >= Double.MIN_NORMAL)
                || isPrinted(number, value, NumberOutput.toString(value, true), Double.toString(value)));
        return value;
    }

    private static float float32(JsonNode json) {
        if (isBinary(json)) {
            return json.floatValue();
        }
        BigDecimal number = number(json);
        float value = number.floatValue();
        check(Float.isFinite(value)
                && (isPrinted(number, value, NumberOutput.toString(value, true), Float.toString(value))
                        // Python has no floats of 32 bits, and prints them as doubles.
                        || isPrinted(number, value, NumberOutput.toString((double) value, true))));
        return value;
    }

    /**
     * Whether the value has no decimal digits that could be lost: it comes from Protobuf, is -0.0, or is not finite.
     */
    private static boolean isBinary(JsonNode json) {
        return json.isFloat() || json.isDouble();
    }

    /**
     * Whether a binary value gives a number back when it is printed with as many digits.
     *
     * @param usualForms what common printers make of the value. Their last digit is not always the nearest: the
     *     shortest form of 2^-44 ends with 2 instead of 1, and Java before version 19 has more such cases
     */
    private static boolean isPrinted(BigDecimal number, double value, String... usualForms) {
        for (String form : usualForms) {
            if (new BigDecimal(form).compareTo(number) == 0) {
                return true;
            }
        }
        BigDecimal error = new BigDecimal(value).subtract(number).abs();
        return error.add(error).compareTo(number.stripTrailingZeros().ulp()) <= 0;
    }

    public static BigDecimal number(JsonNode json) {
        check(json.isNumber());
        return json.decimalValue();
    }

    /** The number in a text, for formats that write numbers so. */
    public static BigDecimal parseNumber(String text) {
        check(text.length() <= MAX_DIGITS);
        return new BigDecimal(text);
    }

    public static byte[] bytes(JsonNode base64) {
        check(base64.isTextual());
        return Base64.getDecoder().decode(base64.textValue());
    }

    /** For the conversions of {@link Mapping#simple}, which adds the message. */
    public static void check(boolean fits) {
        if (!fits) {
            throw new IllegalArgumentException("The value does not fit its type");
        }
    }
}
