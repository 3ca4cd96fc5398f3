package io.barnabas.sql.output;

import io.barnabas.sql.format.RowToJson;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;

/** The text of a value in a table. */
final class CellText {
    private static final DateTimeFormatter SECONDS = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss");
    private static final DateTimeFormatter MILLIS = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS");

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
        }
        return RowToJson.value(value).toString();
    }

    private static String time(LocalDateTime time) {
        return (time.getNano() == 0 ? SECONDS : MILLIS).format(time);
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
