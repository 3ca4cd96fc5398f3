package io.barnabas.console.integration;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads parsed JSON. Parts that are missing or have another type are empty, because other releases may answer differently. */
final class JsonValues {
    private JsonValues() {}

    static List<?> list(Object value) {
        return value instanceof List<?> list ? list : List.of();
    }

    static List<String> strings(Object value) {
        return list(value).stream().map(String::valueOf).toList();
    }

    /** The members of an object, in their order. */
    static Map<String, Object> object(Object value) {
        Map<String, Object> members = new LinkedHashMap<>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((name, member) -> members.put(String.valueOf(name), member));
        }
        return members;
    }

    /** The text of a member; empty if there is none. */
    static String text(Map<String, Object> object, String name) {
        Object value = object.get(name);
        return value == null ? "" : value.toString();
    }
}
