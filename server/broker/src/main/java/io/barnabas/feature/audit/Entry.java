package io.barnabas.feature.audit;

import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.handler.Auditor.Subject;
import io.barnabas.server.security.ClientText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One event of the audit log. Its size is bounded, whatever a client has sent.
 *
 * @param type {@link #CHANGE}, {@link #DENIAL}, {@link #LOGIN}, {@link #SUMMARY} or {@link #NOTICE}
 * @param result {@link #OK}, {@link #UNKNOWN}, or the name of an error. Never an error's message, which may repeat a secret
 * @param details strings, numbers, booleans, and lists and maps of them
 */
record Entry(String type, Actor actor, Subject subject, String result, Map<String, ?> details) {
    static final String CHANGE = "change";
    static final String DENIAL = "denial";
    static final String LOGIN = "login";
    static final String SUMMARY = "summary";

    /** The type of the entries about the audit log itself. */
    static final String NOTICE = "notice";

    static final String OK = "OK";

    /** The result of a change that has ended without a clear outcome. */
    static final String UNKNOWN = "UNKNOWN";

    static final int MAX_DETAIL_CHARS = 16_000;

    private static final Set<String> MAY_HAVE_CHANGED =
            Set.of(OK, UNKNOWN, Errors.REQUEST_TIMED_OUT.name(), Errors.UNKNOWN_SERVER_ERROR.name());

    /** Lines have only ASCII, so that no reader finds a line break or a terminal's control code in a name. */
    private static final ObjectWriter JSON = new ObjectMapper().writer().with(JsonWriteFeature.ESCAPE_NON_ASCII);

    /** With a fixed width, so that times can be sorted and compared as text. */
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    Entry {
        subject = new Subject(subject.operation(), subject.resourceType(), ClientText.shorten(subject.resource()));
        details = details.isEmpty() ? Map.of() : new Budget().copyOfAll(details);
    }

    static Entry notice(Actor actor, String operation, String file, Map<String, ?> details) {
        return new Entry(NOTICE, actor, new Subject(operation, "AuditLog", file), OK, details);
    }

    static String resultOf(Errors error) {
        return error == Errors.NONE ? OK : error.name();
    }

    /** Whether a change with this result may have taken effect. */
    static boolean mayHaveChanged(String result) {
        return MAY_HAVE_CHANGED.contains(result);
    }

    /** A text that repeated events share. It has no client id, because those are often random. */
    String key() {
        return String.join(
                "\0",
                type,
                actor.user(),
                actor.address(),
                subject.operation(),
                subject.resourceType(),
                result,
                subject.resource(),
                details.toString());
    }

    /**
     * Encodes the entry, without a line break.
     *
     * @param count the number of events that it stands for
     */
    byte[] toJson(long timeMs, int brokerId, long count) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("time", formatTime(timeMs));
        json.put("broker", brokerId);
        json.put("type", type);
        json.put("user", actor.user());
        json.put("address", actor.address());
        json.put("listener", actor.listener());
        json.put("clientId", actor.clientId());
        json.put("operation", subject.operation());
        json.put("resourceType", subject.resourceType());
        json.put("resource", subject.resource());
        json.put("result", result);
        json.put("count", count);
        json.put("details", details);
        try {
            return JSON.writeValueAsBytes(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Encodes a text as a line has it, with its quotes. */
    static String toJson(String text) {
        try {
            return JSON.writeValueAsString(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String formatTime(long timeMs) {
        return TIME.format(Instant.ofEpochMilli(timeMs));
    }

    /** Copies details until {@link #MAX_DETAIL_CHARS} are used. */
    private static final class Budget {
        /** The cost of a number, and of the punctuation around any value. */
        private static final int VALUE_CHARS = 12;

        private int leftChars = MAX_DETAIL_CHARS;
        private boolean isTruncated;

        Map<String, ?> copyOfAll(Map<String, ?> details) {
            Map<String, @Nullable Object> copy = copyOfMap(details);
            if (isTruncated) {
                copy.put("truncated", true);
            }
            return copy;
        }

        private Map<String, @Nullable Object> copyOfMap(Map<?, ?> map) {
            Map<String, @Nullable Object> copy = new LinkedHashMap<>();
            for (var fields = map.entrySet().iterator(); fields.hasNext() && admits(); ) {
                var field = fields.next();
                copy.put(shorten(field.getKey().toString()), copyOf(field.getValue()));
            }
            return copy;
        }

        private @Nullable Object copyOf(@Nullable Object value) {
            if (value instanceof Map<?, ?> map) {
                return copyOfMap(map);
            } else if (value instanceof List<?> list) {
                List<@Nullable Object> copy = new ArrayList<>();
                for (var elements = list.iterator(); elements.hasNext() && admits(); ) {
                    copy.add(copyOf(elements.next()));
                }
                return copy;
            }
            return value == null || value instanceof Number || value instanceof Boolean
                    ? value
                    : shorten(value.toString());
        }

        private boolean admits() {
            leftChars -= VALUE_CHARS;
            isTruncated |= leftChars < 0;
            return !isTruncated;
        }

        private String shorten(String text) {
            String shortened = ClientText.shorten(text);
            leftChars -= shortened.length();
            return shortened;
        }
    }
}
