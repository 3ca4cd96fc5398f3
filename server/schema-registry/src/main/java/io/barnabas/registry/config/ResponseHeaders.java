package io.barnabas.registry.config;

import io.barnabas.common.config.ConfigException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The headers that the operator adds to every response, in the syntax of Jetty's {@code HeaderFilter}. */
public final class ResponseHeaders {
    /** An element of a list with commas, in quotes or without. */
    private static final Pattern ELEMENT = Pattern.compile("\\s*+(?:\"(.*?)\"\\s*+|([^,]*+))(?:,|$)");

    private static final Pattern RULE =
            Pattern.compile("(?i)(set|add)(date)?\\s+([\\w!#$%&'*+.^`|~-]+)\\s*:\\s*([\\t -~]*)");
    /** The headers that only the registry sets. Clients could not read a response with another value in one of them. */
    private static final Set<String> RESERVED =
            Set.of("connection", "content-encoding", "content-length", "content-type", "transfer-encoding");

    private static final DateTimeFormatter HTTP_DATE = DateTimeFormatter.ofPattern(
                    "EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
            .withZone(ZoneOffset.UTC);

    /**
     * A rule that sets a header, or adds to it.
     *
     * @param isDate whether the value is a time from now, in ms
     */
    private record Rule(boolean adds, boolean isDate, String name, String value) {}

    private final List<Rule> rules = new ArrayList<>();

    /**
     * Parses the value of response.http.headers.config.
     *
     * @throws ConfigException if a rule cannot be used
     */
    public ResponseHeaders(String setting) {
        ELEMENT.matcher(setting)
                .results()
                .map(element -> element.group(element.group(1) == null ? 2 : 1).strip())
                .filter(text -> !text.isEmpty())
                .forEach(text -> rules.add(rule(text)));
    }

    private static Rule rule(String text) {
        Matcher parts = RULE.matcher(text);
        if (!parts.matches() || parts.group(2) != null && !parts.group(4).matches("-?[0-9]{1,15}")) {
            throw ConfigException.invalidValue(
                    RegistryKeys.RESPONSE_HEADERS,
                    text,
                    "A rule is 'set NAME: VALUE' or 'setDate NAME: MILLISECONDS', or the same with add."
                            + " Put a rule that has a comma in double quotes");
        }
        if (RESERVED.contains(parts.group(3).toLowerCase(Locale.ROOT))) {
            throw ConfigException.invalidValue(
                    RegistryKeys.RESPONSE_HEADERS, text, "Only the registry sets this header");
        }
        return new Rule(parts.group(1).equalsIgnoreCase("add"), parts.group(2) != null, parts.group(3), parts.group(4));
    }

    /** The headers of a response that is sent at this time. */
    public Map<String, String> at(Instant now) {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (Rule rule : rules) {
            String value =
                    rule.isDate() ? HTTP_DATE.format(now.plusMillis(Long.parseLong(rule.value()))) : rule.value();
            headers.merge(rule.name(), value, (old, added) -> rule.adds() ? old + ", " + added : added);
        }
        return headers;
    }
}
