package io.barnabas.tools.resources;

import io.barnabas.tools.TerseException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * A value in a YAML file, with its place. A scalar keeps its text, so that a topic called {@code no} or {@code 007} keeps its name. The
 * accessors throw a {@link TerseException} with file and line if the value has another type.
 *
 * @param name the key of the value, or of the list that has it
 * @param value a string, a list of nodes, a map of nodes by key, or null if the value is empty or absent
 * @param isNumber whether YAML takes the scalar for a number
 */
record YamlNode(Origin origin, String name, Object value, boolean isNumber) {
    boolean isAbsent() {
        return value == null;
    }

    boolean isMapping() {
        return value instanceof Map;
    }

    boolean isList() {
        return value instanceof List;
    }

    TerseException mistake(String predicate) {
        return origin.mistake(name + " " + predicate);
    }

    /** The fields of a mapping. An absent mapping has none. */
    @SuppressWarnings("unchecked")
    Map<String, YamlNode> fields() {
        if (!isAbsent() && !isMapping()) {
            throw mistake("must be a mapping, with a line such as \"key: value\" for each field.");
        }
        return isAbsent() ? Map.of() : (Map<String, YamlNode>) value;
    }

    /** A field of a mapping. It may be absent. */
    YamlNode get(String key) {
        YamlNode field = fields().get(key);
        return field != null ? field : new YamlNode(origin, key, null, false);
    }

    /** Refuses all other fields of this mapping, and returns it. */
    YamlNode only(String... keys) {
        List<String> known = List.of(keys);
        for (YamlNode field : fields().values()) {
            if (!known.contains(field.name)) {
                throw field.mistake(
                        "is not a supported field of " + name + ", which has " + String.join(", ", known) + ".");
            }
        }
        return this;
    }

    @SuppressWarnings("unchecked")
    List<YamlNode> items() {
        if (!isList()) {
            throw mistake(isAbsent() ? "is missing. An empty list is []." : "must be a list.");
        }
        return (List<YamlNode>) value;
    }

    /** The text of a scalar, which may be empty. */
    String text() {
        if (!(value instanceof String text)) {
            throw mistake(isAbsent() ? "is missing, or has no value." : "must be a single value.");
        }
        return text;
    }

    String nonEmptyText() {
        if (text().isEmpty()) {
            throw mistake("must not be empty.");
        }
        return text();
    }

    String textOr(String fallback) {
        return isAbsent() ? fallback : nonEmptyText();
    }

    /** Returns the meaning of this word. */
    <T> T oneOf(Map<String, T> meanings) {
        T meaning = meanings.get(text());
        if (meaning == null) {
            throw mistake("must be one of " + String.join(", ", new TreeSet<>(meanings.keySet())) + ", but is " + text()
                    + ".");
        }
        return meaning;
    }

    /** The text of a scalar, with a number in the notation that brokers read. Helm, for example, writes a week as 6.048e+08. */
    String plainText() {
        if (isNumber && text().matches("[-+]?0\\d+")) {
            throw mistake("begins with 0, so it is an octal number in YAML, but not for a broker. Remove the 0.");
        }
        return isNumber && text().matches("[-+]?\\d{1,20}(\\.\\d{0,20})?([eE][-+]?\\d{1,2})?")
                ? new BigDecimal(text()).stripTrailingZeros().toPlainString()
                : text();
    }

    long wholeNumber(long min, long max) {
        String text = plainText();
        if (!text.matches("\\d{1,18}") || Long.parseLong(text) < min || Long.parseLong(text) > max) {
            throw mistake("must be a whole number from " + min + " to " + max + ".");
        }
        return Long.parseLong(text);
    }
}
