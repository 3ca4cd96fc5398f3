package io.barnabas.schema.serde;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BinaryNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.avro.Conversions;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;

/**
 * Avro's logical types. Each converts between the stored number or bytes and their meaning in JSON, for SQL and the console.
 * Source: "Logical Types" in the specification of Avro 1.12.
 */
public enum AvroLogicalType {
    DATE(0),
    TIME_MILLIS(3),
    TIME_MICROS(6),
    TIMESTAMP_MILLIS(3),
    TIMESTAMP_MICROS(6),
    TIMESTAMP_NANOS(9),
    LOCAL_TIMESTAMP_MILLIS(3),
    LOCAL_TIMESTAMP_MICROS(6),
    LOCAL_TIMESTAMP_NANOS(9),
    DECIMAL(0),
    BIG_DECIMAL(0),
    UUID(0),
    DURATION(0);

    private static final Map<String, AvroLogicalType> BY_NAME = Arrays.stream(values())
            .collect(Collectors.toMap(
                    type -> type.name().toLowerCase(Locale.ROOT).replace('_', '-'), type -> type));
    private static final DateTimeFormatter MICROS = DateTimeFormatter.ofPattern("HH:mm:ss.SSSSSS");
    public static final List<String> DURATION_FIELDS = List.of("months", "days", "milliseconds");
    private static final int UUID_BYTES = 16;
    private static final int DURATION_BYTES = 12;
    private static final int MAX_SCALE = 1000;

    private final int digits;
    private final long unitsPerSecond;
    private final long nanosPerUnit;

    AvroLogicalType(int digits) {
        this.digits = digits;
        unitsPerSecond = (long) Math.pow(10, digits);
        nanosPerUnit = 1_000_000_000 / unitsPerSecond;
    }

    /** Null if the schema has none. Avro demands that an unknown or invalid one is ignored. */
    public static AvroLogicalType of(Schema schema) {
        return schema.getLogicalType() == null
                ? null
                : BY_NAME.get(schema.getLogicalType().getName());
    }

    /** The digits of a fraction of a second. */
    public int digits() {
        return digits;
    }

    /** Whether a number has that form without rounding. A record may hold a giant one, so the cheap checks come first. */
    public static boolean fits(BigDecimal number, int precision, int scale) {
        return number.signum() == 0
                || ((long) number.precision() - number.scale() <= precision - scale
                        && number.scale() <= MAX_SCALE + scale
                        && number.stripTrailingZeros().scale() <= scale);
    }

    /** The precision and scale of a schema of the type {@link #DECIMAL}. */
    public static LogicalTypes.Decimal decimal(Schema schema) {
        return (LogicalTypes.Decimal) schema.getLogicalType();
    }

    /** The meaning of a stored value. One that has none stays as it is. */
    public JsonNode read(Schema schema, JsonNode stored) {
        try {
            if (stored instanceof BinaryNode bytes) {
                return read(schema, bytes);
            }
            return stored.isIntegralNumber() ? read((LongNode) stored) : stored;
        } catch (DateTimeException | ArithmeticException | NumberFormatException e) {
            return stored;
        }
    }

    private JsonNode read(LongNode stored) {
        long units = stored.longValue();
        return switch (this) {
            case DATE -> new TextNode(LocalDate.ofEpochDay(units).toString());
            case TIME_MILLIS, TIME_MICROS ->
                new TextNode(MICROS.format(LocalTime.ofNanoOfDay(Math.multiplyExact(units, nanosPerUnit))));
            case TIMESTAMP_MILLIS, TIMESTAMP_MICROS, TIMESTAMP_NANOS ->
                new TextNode(instant(units).toString());
            case LOCAL_TIMESTAMP_MILLIS, LOCAL_TIMESTAMP_MICROS, LOCAL_TIMESTAMP_NANOS ->
                new TextNode(
                        LocalDateTime.ofInstant(instant(units), ZoneOffset.UTC).toString());
            default -> stored;
        };
    }

    private Instant instant(long units) {
        return Instant.ofEpochSecond(units / unitsPerSecond, units % unitsPerSecond * nanosPerUnit);
    }

    private JsonNode read(Schema schema, BinaryNode stored) {
        byte[] bytes = stored.binaryValue();
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        if (this == DECIMAL) {
            return new DecimalNode(
                    new BigDecimal(new BigInteger(bytes), decimal(schema).getScale()));
        } else if (this == BIG_DECIMAL) {
            BinaryInput input = new BinaryInput(bytes, 0);
            BigInteger unscaled = new BigInteger(input.readBytes(input.readZigZag()));
            return new DecimalNode(new BigDecimal(unscaled, Math.toIntExact(input.readZigZag())));
        } else if (this == UUID && bytes.length == UUID_BYTES) {
            return new TextNode(new java.util.UUID(buffer.getLong(), buffer.getLong()).toString());
        } else if (this == DURATION && bytes.length == DURATION_BYTES) {
            ObjectNode duration = JsonNodeFactory.instance.objectNode();
            buffer.order(ByteOrder.LITTLE_ENDIAN);
            DURATION_FIELDS.forEach(name -> duration.put(name, Integer.toUnsignedLong(buffer.getInt())));
            return duration;
        }
        return stored;
    }

    /**
     * The value to store.
     *
     * @throws RuntimeException of several types, if the value has no such form
     */
    public JsonNode write(Schema schema, JsonNode value) {
        String text = value.asText();
        return switch (this) {
            case DATE -> new LongNode(LocalDate.parse(text).toEpochDay());
            case TIME_MILLIS, TIME_MICROS -> new LongNode(LocalTime.parse(text).toNanoOfDay() / nanosPerUnit);
            case TIMESTAMP_MILLIS, TIMESTAMP_MICROS, TIMESTAMP_NANOS -> units(Instant.parse(text));
            case LOCAL_TIMESTAMP_MILLIS, LOCAL_TIMESTAMP_MICROS, LOCAL_TIMESTAMP_NANOS ->
                units(LocalDateTime.parse(text).toInstant(ZoneOffset.UTC));
            case DECIMAL -> decimalBytes(schema, new BigDecimal(text));
            case BIG_DECIMAL ->
                bytes(new Conversions.BigDecimalConversion()
                        .toBytes(new BigDecimal(text), schema, schema.getLogicalType()));
            case UUID -> uuid(schema, java.util.UUID.fromString(text));
            case DURATION -> durationBytes(value);
        };
    }

    private JsonNode units(Instant time) {
        return new LongNode(BigInteger.valueOf(time.getEpochSecond())
                .multiply(BigInteger.valueOf(unitsPerSecond))
                .add(BigInteger.valueOf(time.getNano() / nanosPerUnit))
                .longValueExact());
    }

    private static JsonNode decimalBytes(Schema schema, BigDecimal number) {
        if (!fits(number, decimal(schema).getPrecision(), decimal(schema).getScale())) {
            throw new IllegalArgumentException("It has too many digits");
        }
        Conversions.DecimalConversion conversion = new Conversions.DecimalConversion();
        return schema.getType() == Schema.Type.FIXED
                ? new BinaryNode(
                        conversion.toFixed(number, schema, decimal(schema)).bytes())
                : bytes(conversion.toBytes(number, schema, decimal(schema)));
    }

    private static JsonNode uuid(Schema schema, java.util.UUID uuid) {
        return schema.getType() == Schema.Type.STRING
                ? new TextNode(uuid.toString())
                : new BinaryNode(ByteBuffer.allocate(UUID_BYTES)
                        .putLong(uuid.getMostSignificantBits())
                        .putLong(uuid.getLeastSignificantBits())
                        .array());
    }

    private static JsonNode durationBytes(JsonNode duration) {
        ByteBuffer bytes = ByteBuffer.allocate(DURATION_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        DURATION_FIELDS.forEach(
                name -> bytes.putInt(Integer.parseUnsignedInt(duration.get(name).asText())));
        return new BinaryNode(bytes.array());
    }

    private static JsonNode bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return new BinaryNode(bytes);
    }
}
