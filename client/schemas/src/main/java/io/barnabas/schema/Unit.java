package io.barnabas.schema;

import java.util.Map;

/**
 * What a stored number stands for. Records contain only the number, so a reader with another unit gets another value
 * without an error: 1250 is 12.50 with the scale 2, and 0.1250 with the scale 4.
 *
 * @param digits the scale of a decimal, or the digits of a fraction of a second
 */
public record Unit(Kind kind, int digits) {
    /** Marks each reason against a schema with which stored values would mean something else. Clients look for it. */
    public static final String MEANING_CHANGED = "MEANING_CHANGED";

    /** The quantities. Only units of the same one can be converted into each other. */
    public enum Kind {
        DECIMAL("a decimal"),
        BIG_DECIMAL("a big-decimal"),
        DATE("a date"),
        TIME("a time of day"),
        TIMESTAMP("a timestamp"),
        LOCAL_TIMESTAMP("a local timestamp"),
        /** Connect and Debezium use one type for timestamps with and without a time zone. */
        ANY_TIMESTAMP("a timestamp");

        private final String noun;

        Kind(String noun) {
            this.noun = noun;
        }
    }

    private static final String CONNECT = "org.apache.kafka.connect.data.";
    private static final String DEBEZIUM = "io.debezium.time.";
    private static final Map<String, Unit> BY_NAME = Map.ofEntries(
            named("big-decimal", Kind.BIG_DECIMAL, 0),
            named("date", Kind.DATE, 0),
            named("time-millis", Kind.TIME, 3),
            named("time-micros", Kind.TIME, 6),
            named("timestamp-millis", Kind.TIMESTAMP, 3),
            named("timestamp-micros", Kind.TIMESTAMP, 6),
            named("timestamp-nanos", Kind.TIMESTAMP, 9),
            named("local-timestamp-millis", Kind.LOCAL_TIMESTAMP, 3),
            named("local-timestamp-micros", Kind.LOCAL_TIMESTAMP, 6),
            named("local-timestamp-nanos", Kind.LOCAL_TIMESTAMP, 9),
            named(CONNECT + "Date", Kind.DATE, 0),
            named(CONNECT + "Time", Kind.TIME, 3),
            named(CONNECT + "Timestamp", Kind.ANY_TIMESTAMP, 3),
            named(DEBEZIUM + "Date", Kind.DATE, 0),
            named(DEBEZIUM + "Time", Kind.TIME, 3),
            named(DEBEZIUM + "MicroTime", Kind.TIME, 6),
            named(DEBEZIUM + "NanoTime", Kind.TIME, 9),
            named(DEBEZIUM + "Timestamp", Kind.ANY_TIMESTAMP, 3),
            named(DEBEZIUM + "MicroTimestamp", Kind.ANY_TIMESTAMP, 6),
            named(DEBEZIUM + "NanoTimestamp", Kind.ANY_TIMESTAMP, 9));

    private static Map.Entry<String, Unit> named(String name, Kind kind, int digits) {
        return Map.entry(name, new Unit(kind, digits));
    }

    /**
     * The unit of a logical type of Avro, Connect or Debezium. Null for any other name, and for null.
     *
     * @param scale the scale that the schema declares, as a number or text; anything else counts as 0
     */
    public static Unit of(String name, Object scale) {
        if ("decimal".equals(name) || (CONNECT + "Decimal").equals(name)) {
            String text = String.valueOf(scale);
            return new Unit(Kind.DECIMAL, text.matches("-?\\d{1,9}") ? Integer.parseInt(text) : 0);
        }
        return name == null ? null : BY_NAME.get(name);
    }

    /** Whether the stored value is the bytes of a number. */
    public boolean isDecimal() {
        return kind == Kind.DECIMAL || kind == Kind.BIG_DECIMAL;
    }

    /** Whether the units differ at most by a power of ten. */
    public boolean isConvertibleTo(Unit other) {
        return kind == other.kind
                || (isTimestamp() && other.kind == Kind.ANY_TIMESTAMP)
                || (other.isTimestamp() && kind == Kind.ANY_TIMESTAMP);
    }

    private boolean isTimestamp() {
        return kind == Kind.TIMESTAMP || kind == Kind.LOCAL_TIMESTAMP;
    }

    /** Whether a stored number stands for the same value in both units. */
    public boolean meansSameAs(Unit other) {
        return isConvertibleTo(other) && digits == other.digits;
    }

    @Override
    public String toString() {
        if (kind == Kind.DECIMAL) {
            return kind.noun + " with the scale " + digits;
        }
        return kind.noun
                + switch (digits) {
                    case 3 -> " in milliseconds";
                    case 6 -> " in microseconds";
                    case 9 -> " in nanoseconds";
                    default -> "";
                };
    }
}
