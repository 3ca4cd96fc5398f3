package io.barnabas.tools.groups;

import io.barnabas.tools.Times;
import java.time.Duration;
import java.time.format.DateTimeParseException;

/** The points in time for a reset, in ms since the epoch. */
final class ResetTimes {
    private static final String PARSE_EXCEPTION = "java.text.ParseException: ";

    private ResetTimes() {}

    /**
     * Returns the value of {@code --to-datetime}, which is in UTC unless it has a zone.
     *
     * @throws GroupCommandException when it is not a time
     */
    static long ofDateTime(String text) {
        return Times.utcUnlessZoned(text)
                .orElseThrow(() -> GroupCommandException.of(
                        PARSE_EXCEPTION
                                + (text.matches("(?s).*T.+")
                                        ? "Unparseable date: \"" + text + "\""
                                        : "Error parsing timestamp. It does not contain a 'T' according to ISO8601 format"),
                        null,
                        "write --to-datetime as 2026-09-21T14:13:22, which is UTC, or with a zone behind it, such as"
                                + " +02:00. The day and the hour must exist."));
    }

    /**
     * Returns the time that is this duration before now: {@code P1DT2H30M}.
     *
     * @throws GroupCommandException when it is not a duration
     */
    static long before(String duration) {
        try {
            // Brokers take a time before 1970 for a command, such as -1 for the end of the log.
            return Math.max(
                    0,
                    Math.subtractExact(
                            System.currentTimeMillis(), Duration.parse(duration).toMillis()));
        } catch (DateTimeParseException | ArithmeticException e) {
            throw GroupCommandException.plain(
                    e.getClass().getName(),
                    e.getMessage(),
                    "write --by-duration as PT1H for an hour, PT30M for half of one, P7D for a week, P1DT2H30M.");
        }
    }
}
