package io.barnabas.sql.format;

import java.math.BigDecimal;
import java.time.Instant;
import org.apache.flink.table.data.DecimalData;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.data.TimestampData;

/** The forms in which a field can hold the time of an event. */
public enum TimeForm {
    /** @see TimeText */
    TEXT(0),
    SECONDS(1),
    MILLISECONDS(1_000),
    MICROSECONDS(1_000_000),
    NANOSECONDS(1_000_000_000),
    /** Such as Python's {@code time.time()}. */
    FRACTIONAL_SECONDS(1),
    /** The same in a field whose type is an amount. */
    DECIMAL_SECONDS(1),
    /** A type of the schema. */
    TIMESTAMP(0);

    /** Numbers from 2001 to 5138 in seconds. Smaller ones are not times but, for example, counters. */
    private static final long MIN_SECONDS = 1_000_000_000L;

    private static final long MAX_SECONDS = 100_000_000_000L;
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private final long unitsPerSecond;

    TimeForm(long unitsPerSecond) {
        this.unitsPerSecond = unitsPerSecond;
    }

    /**
     * The form of a value.
     *
     * @param value Flink's internal data
     * @return null if the value is not a time
     */
    static TimeForm of(Object value) {
        if (value instanceof TimestampData) {
            return TIMESTAMP;
        } else if (value instanceof StringData text) {
            return TimeText.read(text.toString()) == null ? null : TEXT;
        } else if (value instanceof Double seconds) {
            return seconds >= MIN_SECONDS && seconds < MAX_SECONDS ? FRACTIONAL_SECONDS : null;
        } else if (value instanceof DecimalData decimal && decimal.scale() == Numbers.AMOUNT.getScale()) {
            BigDecimal seconds = decimal.toBigDecimal();
            return of(seconds.doubleValue()) != null
                            && seconds.stripTrailingZeros().scale() <= TimeText.MAX_DIGITS
                    ? DECIMAL_SECONDS
                    : null;
        } else if (value instanceof Long number) {
            for (TimeForm form : new TimeForm[] {SECONDS, MILLISECONDS, MICROSECONDS, NANOSECONDS}) {
                long seconds = number / form.unitsPerSecond;
                if (seconds >= MIN_SECONDS && seconds < MAX_SECONDS) {
                    return form;
                }
            }
        }
        return null;
    }

    /** The time of an event in any form, or null if the value is not a time. */
    public static TimestampData read(Object value) {
        TimeForm form = of(value);
        if (form == null) {
            return null;
        }
        return switch (form) {
            case TIMESTAMP -> (TimestampData) value;
            case TEXT -> TimeText.read(value.toString());
            case FRACTIONAL_SECONDS, DECIMAL_SECONDS -> {
                BigDecimal seconds = value instanceof DecimalData decimal
                        ? decimal.toBigDecimal()
                        : BigDecimal.valueOf((Double) value);
                yield at(
                        seconds.longValue(),
                        seconds.remainder(BigDecimal.ONE).movePointRight(9).longValue());
            }
            default ->
                at(
                        (Long) value / form.unitsPerSecond,
                        (Long) value % form.unitsPerSecond * (NANOS_PER_SECOND / form.unitsPerSecond));
        };
    }

    private static TimestampData at(long seconds, long nanos) {
        return TimestampData.fromInstant(Instant.ofEpochSecond(seconds, nanos));
    }

    private static BigDecimal seconds(Instant time) {
        return BigDecimal.valueOf(time.getNano(), 9).add(BigDecimal.valueOf(time.getEpochSecond()));
    }

    /** The digits of a second that a column needs for a value of this form: 3, 6 or 9. */
    int digits(Object value) {
        int nanos = read(value).getNanoOfMillisecond();
        if (this == NANOSECONDS || nanos % 1_000 != 0) {
            return 9;
        }
        return this == MICROSECONDS || nanos != 0 ? 6 : 3;
    }

    /** The time as Flink's internal data in this form. */
    Object write(TimestampData time) {
        Instant instant = time.toInstant();
        return switch (this) {
            case TIMESTAMP -> time;
            case TEXT -> StringData.fromString(instant.toString());
            case FRACTIONAL_SECONDS -> seconds(instant).doubleValue();
            case DECIMAL_SECONDS ->
                DecimalData.fromBigDecimal(seconds(instant), Numbers.AMOUNT.getPrecision(), Numbers.AMOUNT.getScale());
            default ->
                Math.addExact(
                        Math.multiplyExact(instant.getEpochSecond(), unitsPerSecond),
                        instant.getNano() / (NANOS_PER_SECOND / unitsPerSecond));
        };
    }
}
