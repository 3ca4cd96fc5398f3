package io.barnabas.connect.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.connect.converter.Mapping;
import io.barnabas.connect.converter.Scalars;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Timestamp;

/** The mappings of the formats {@code date-time} and {@code date}. */
final class JsonTimes {
    static final Mapping TIMESTAMP =
            Scalars.time(Timestamp.builder(), "a time such as 2026-01-31T08:15:00Z", JsonTimes::instant);
    static final Mapping DATE = Mapping.simple(
            Date.builder(),
            "a date such as 2026-01-31",
            json -> java.util.Date.from(
                    LocalDate.parse(json.asText()).atStartOfDay().toInstant(ZoneOffset.UTC)));

    /**
     * The forms of RFC 3339 and ISO 8601, and those that Java, Go, Python, Ruby and PostgreSQL print. The JDK's
     * formatters would refuse some valid ones: more than nine digits after the point, and offsets of more than 18
     * hours. The name of a zone counts only as a comment on an offset, because names such as CST are ambiguous.
     */
    private static final Pattern TIME = Pattern.compile(
            """
            (?<year>\\d{4}|[+-]\\d{4,9}(?=-)) -? (?<month>\\d\\d) -? (?<day>\\d\\d) [T\\x20]
            (?<hour>\\d\\d) :? (?<minute>\\d\\d) (?: :? (?<second>\\d\\d) (?: [.,] (?<millis>\\d{0,3}) (?<rest>\\d*) )? )?
            (?: \\x20?
                (?: Z | UTC | GMT | (?<sign>[+-]) (?<hours>[01]\\d|2[0-3]) (?: :? (?<minutes>[0-5]\\d) (?: :? (?<seconds>[0-5]\\d) )? )? )
                (?: \\x20[A-Z]{3,5} | \\[[^\\]]+\\] )?
            )?""",
            Pattern.COMMENTS | Pattern.CASE_INSENSITIVE);

    private JsonTimes() {}

    /** A time without a zone is in UTC, as in SQL. One nanosecond stands for all digits below a millisecond. */
    private static Instant instant(JsonNode json) {
        Matcher time = TIME.matcher(json.asText());
        Scalars.check(time.matches());
        long offsetSeconds = number(time, "hours") * 3600L + number(time, "minutes") * 60L + number(time, "seconds");
        Instant instant = LocalDateTime.of(
                        number(time, "year"),
                        number(time, "month"),
                        number(time, "day"),
                        number(time, "hour"),
                        number(time, "minute"),
                        number(time, "second"))
                .toInstant(ZoneOffset.UTC)
                .minusSeconds("-".equals(time.group("sign")) ? -offsetSeconds : offsetSeconds);
        if (time.group("millis") == null) {
            return instant;
        }
        return instant.plusMillis(Integer.parseInt((time.group("millis") + "000").substring(0, 3)))
                .plusNanos(time.group("rest").chars().allMatch(digit -> digit == '0') ? 0 : 1);
    }

    private static int number(Matcher time, String group) {
        return time.group(group) == null ? 0 : Integer.parseInt(time.group(group));
    }
}
