package io.barnabas.tools;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the points in time that options take: ISO 8601, such as {@code 2027-01-04T09:00:00.5+0530} or {@code 20270104T0900Z}. A space
 * can replace the T. What is missing after the date is zero.
 *
 * <p>The results are ms since 1970, and empty for any other text and for a day or an hour that does not exist. An earlier time gives 0,
 * because brokers take negative timestamps for commands: -1 is the end of the log.
 */
public final class Times {
    /** Java prints the name of a zone after its offset, as in {@code +01:00[Europe/Berlin]}. The offset decides. */
    private static final String FRACTION_AND_ZONE = "(?:[.,](\\d{1,9}))?)?)?(?: ?(Z|[+-][\\d:]+)(?:\\[[^]]+])?)?";

    /** The parts may have one digit, as in Apache's commands. */
    private static final Pattern EXTENDED = Pattern.compile(
            "(\\d{4})-(\\d\\d?)-(\\d\\d?)(?:[T ](\\d\\d?)(?::(\\d\\d?)(?::(\\d\\d?)" + FRACTION_AND_ZONE + ")?");

    private static final Pattern BASIC =
            Pattern.compile("(\\d{4})(\\d\\d)(\\d\\d)T(\\d\\d)(?:(\\d\\d)(?:(\\d\\d)" + FRACTION_AND_ZONE);

    private static final int FRACTION = 7;
    private static final int ZONE = 8;

    private Times() {}

    /** Returns a time, which is in UTC unless it has a zone. */
    public static Optional<Long> utcUnlessZoned(String text) {
        return matched(text).flatMap(Times::epochMs);
    }

    /** Returns a time only if it has a zone. */
    public static Optional<Long> zoned(String text) {
        return matched(text).filter(time -> time.group(ZONE) != null).flatMap(Times::epochMs);
    }

    /** Returns a number as it is, also a negative one, and otherwise {@link #utcUnlessZoned}. */
    public static Optional<Long> numberOrTime(String text) {
        try {
            return Optional.of(Long.parseLong(text));
        } catch (NumberFormatException e) {
            return utcUnlessZoned(text);
        }
    }

    /**
     * Returns the time that is an age before now, such as {@code 2h} or {@code PT2H}, and otherwise {@link #numberOrTime}. A number
     * needs 12 digits, because a shorter one is more likely an age without its unit, or seconds, than a time before 1973.
     */
    public static Optional<Long> ageOrTime(String text, long nowMs) {
        if (text.matches("[-+]\\d+|\\d{1,11}")) {
            return text.equals("0") ? Optional.of(0L) : Optional.empty();
        }
        return durationMs(text).map(ageMs -> Math.max(0, nowMs - ageMs)).or(() -> numberOrTime(text));
    }

    /** Returns a duration in ms: a number with one of the units s, m, h and d, or ISO 8601 such as {@code P1DT2H}. */
    public static Optional<Long> durationMs(String text) {
        try {
            Duration duration =
                    Duration.parse(text.matches("\\d{1,9}[smhd]") ? (text.endsWith("d") ? "P" : "PT") + text : text);
            return duration.isNegative() ? Optional.empty() : Optional.of(duration.toMillis());
        } catch (DateTimeException | ArithmeticException e) {
            return Optional.empty();
        }
    }

    private static Optional<Matcher> matched(String text) {
        Matcher time = EXTENDED.matcher(text.strip().toUpperCase(Locale.ROOT));
        return time.matches() || time.usePattern(BASIC).matches() ? Optional.of(time) : Optional.empty();
    }

    private static Optional<Long> epochMs(Matcher time) {
        try {
            long seconds = LocalDateTime.of(
                            part(time, 1), part(time, 2), part(time, 3), part(time, 4), part(time, 5), part(time, 6))
                    .toEpochSecond(time.group(ZONE) == null ? ZoneOffset.UTC : ZoneOffset.of(time.group(ZONE)));
            int ms = time.group(FRACTION) == null ? 0 : Integer.parseInt(time.group(FRACTION) + "00", 0, 3, 10);
            return Optional.of(Math.max(0, seconds * 1000 + ms));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private static int part(Matcher time, int group) {
        return time.group(group) == null ? 0 : Integer.parseInt(time.group(group));
    }
}
