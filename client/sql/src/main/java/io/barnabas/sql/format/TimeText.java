package io.barnabas.sql.format;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;
import org.apache.flink.table.data.TimestampData;
import org.apache.flink.table.types.logical.LocalZonedTimestampType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.TimestampType;

/** Times as text, in the forms of ISO 8601 with a date and a time, and with a space instead of the T. */
public final class TimeText {
    /** The most digits of a second that a time can have. */
    static final int MAX_DIGITS = 9;

    /** Java's own form of ISO 8601 lacks the offsets without a colon, such as +0000. */
    private static final DateTimeFormatter WITHOUT_COLON = new DateTimeFormatterBuilder()
            .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
            .appendOffset("+HHmm", "Z")
            .toFormatter(Locale.ROOT)
            .withResolverStyle(ResolverStyle.STRICT);

    private static final int MIN_LENGTH = "2026-01-01T00:00".length();
    private static final int YEAR_LENGTH = 4;

    private TimeText() {}

    /** The SQL type of a text that is a time, or null. */
    static LogicalType type(String text) {
        TemporalAccessor time = parse(text);
        if (time == null) {
            return null;
        }
        int nanos = time.get(ChronoField.NANO_OF_SECOND);
        int digits = nanos % 1_000_000 == 0 ? 3 : nanos % 1_000 == 0 ? 6 : 9;
        return time instanceof ZonedDateTime ? new LocalZonedTimestampType(digits) : new TimestampType(digits);
    }

    /** Reads a time, which is in UTC if it has no time zone. Returns null for other texts. */
    static TimestampData read(String text) {
        TemporalAccessor time = parse(text);
        if (time == null) {
            return null;
        }
        return time instanceof ZonedDateTime zoned
                ? TimestampData.fromInstant(zoned.toInstant())
                : TimestampData.fromInstant(((LocalDateTime) time).toInstant(ZoneOffset.UTC));
    }

    /** The days since 1970 of a text such as 2026-01-31, or null. */
    static Integer readDate(String text) {
        try {
            // Flink has only years of four digits.
            return text.indexOf('-') == YEAR_LENGTH
                    ? (int) LocalDate.parse(text).toEpochDay()
                    : null;
        } catch (DateTimeException e) {
            return null;
        }
    }

    /** The milliseconds since midnight of a text such as 12:00:00.5, or null. Flink has no smaller unit for them. */
    static Integer readTime(String text) {
        try {
            LocalTime time = LocalTime.parse(text);
            return time.get(ChronoField.NANO_OF_SECOND) % 1_000_000 == 0 ? time.get(ChronoField.MILLI_OF_DAY) : null;
        } catch (DateTimeException e) {
            return null;
        }
    }

    /** Whether a time has at most this many digits of a second. */
    static boolean fits(TimestampData time, int digits) {
        return time.toInstant().get(ChronoField.NANO_OF_SECOND) % (long) Math.pow(10, MAX_DIGITS - digits) == 0;
    }

    /** Returns a {@link ZonedDateTime} or a {@link LocalDateTime}, or null if the text is not a time. */
    public static TemporalAccessor parse(String text) {
        // An exception for each text would take too long.
        if (text.length() < MIN_LENGTH || text.charAt(YEAR_LENGTH) != '-') {
            return null;
        }
        char sign = text.charAt(text.length() - "+0000".length());
        try {
            return (sign == '+' || sign == '-' ? WITHOUT_COLON : DateTimeFormatter.ISO_DATE_TIME)
                    .parseBest(text.replace(' ', 'T'), ZonedDateTime::from, LocalDateTime::from);
        } catch (DateTimeException e) {
            return null;
        }
    }
}
