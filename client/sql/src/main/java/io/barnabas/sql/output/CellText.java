package io.barnabas.sql.output;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.sql.format.Numbers;
import io.barnabas.sql.format.RowToJson;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;

/** The text of a value in a table. */
final class CellText {
    private static final DateTimeFormatter SECONDS = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss");

    private CellText() {}

    static String of(Object value, ZoneId zone) {
        if (value == null) {
            return "NULL";
        } else if (value instanceof Instant time) {
            return time(LocalDateTime.ofInstant(time, zone));
        } else if (value instanceof LocalDateTime time) {
            return time(time);
        } else if (value instanceof String text) {
            return escape(text);
        } else if (value instanceof BigDecimal number) {
            return Numbers.text(number);
        }
        JsonNode json = RowToJson.value(value);
        return json.isContainerNode() ? RowToJson.text(json) : json.asText();
    }

    private static String time(LocalDateTime time) {
        // 0, 3, 6 or 9 digits after the point.
        return SECONDS.format(time)
                + String.format(".%09d", time.get(ChronoField.NANO_OF_SECOND)).replaceFirst("\\.?(000)+$", "");
    }

    /** Escapes control characters, because records are untrusted input and could change the terminal. */
    private static String escape(String text) {
        if (text.chars().noneMatch(Character::isISOControl)) {
            return text;
        }
        StringBuilder escaped = new StringBuilder();
        text.chars().forEach(c -> {
            if (Character.isISOControl(c)) {
                escaped.append(String.format("\\u%04x", c));
            } else {
                escaped.append((char) c);
            }
        });
        return escaped.toString();
    }
}
