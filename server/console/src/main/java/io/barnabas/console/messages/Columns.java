package io.barnabas.console.messages;

import io.barnabas.common.FieldNames;
import io.barnabas.common.Json;
import io.barnabas.common.search.DecodedField;
import io.barnabas.common.search.JsonFields;
import io.barnabas.common.search.Message.Field;
import io.barnabas.common.search.Message.MessageHeader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the fields that a user has picked as columns, and those that can be picked. A column is a path as in a filter. */
final class Columns {
    static final int MAX_OFFERED = 60;

    static final int MAX_COLUMNS = 12;
    private static final int MAX_PATH_LENGTH = 100;
    private static final Pattern PATH = Pattern.compile("(key|value|headers)[.\\[].+");
    /** A step of a path: a name after a dot, an index, or a name in quotes. */
    private static final Pattern STEP = Pattern.compile("\\.(\\w+)|\\[\\d+]|\\[\"((?:[^\"\\\\]|\\\\.)*)\"]");

    private static final Pattern LATER_ELEMENT = Pattern.compile("\\[[1-9]\\d*]$");

    /** The JSON of key, value and headers. A part that is cut or cannot be decoded is missing. */
    private final Map<String, String> parts = new LinkedHashMap<>();

    private final Map<String, FieldNames> names = new HashMap<>();

    Columns(DecodedField key, DecodedField value, List<MessageHeader> headers) {
        add("value", value);
        add("key", key);
        Map<String, String> last = new LinkedHashMap<>();
        headers.forEach(header -> last.put(header.name(), text(header.value())));
        parts.put("headers", Json.text(last));
    }

    private static String text(Field header) {
        String text = header.text();
        return header.size() < 0 ? null : text == null ? HexFormat.of().formatHex(header.bytes()) : text;
    }

    private void add(String name, DecodedField field) {
        if (field.isKnown()) {
            parts.put(name, field.isJson() ? field.json() : "null");
            names.put(name, field.names());
        }
    }

    /** @throws IllegalArgumentException with a sentence for the user */
    static void check(List<String> columns) {
        if (columns.size() > MAX_COLUMNS) {
            throw new IllegalArgumentException("Choose at most " + MAX_COLUMNS + " columns.");
        }
        for (String column : columns) {
            if (column.length() > MAX_PATH_LENGTH || !PATH.matcher(column).matches()) {
                throw new IllegalArgumentException("The column " + column
                        + " is not like value.address.city, or has more than " + MAX_PATH_LENGTH + " characters.");
            }
        }
    }

    /** The text of each column. It is empty if the message lacks the field, and null if that is unknown. */
    List<String> cells(List<String> chosen) {
        List<String> columns = chosen.stream().map(this::withNamesInJson).toList();
        Map<String, String> cells = new HashMap<>();
        parts.forEach((root, json) -> {
            List<String> own =
                    columns.stream().filter(column -> column.startsWith(root)).toList();
            own.forEach(column -> cells.put(column, ""));
            JsonFields.visit(
                    root, json, path -> own.stream().anyMatch(column -> column.startsWith(path)), (path, value) -> {
                        if (own.contains(path)) {
                            cells.put(path, JsonFields.unquote(value.toString()));
                        }
                    });
        });
        return columns.stream().map(cells::get).toList();
    }

    /** Replaces the names that a Protobuf schema declares: {@code value.order_id} becomes {@code value.orderId}. */
    private String withNamesInJson(String column) {
        FieldNames[] level = {names.getOrDefault(column.split("[.\\[]", 2)[0], FieldNames.NONE)};
        return STEP.matcher(column).replaceAll(step -> {
            String name = step.group(1) == null ? step.group(2) : level[0].inJson(step.group(1));
            level[0] = name == null ? level[0] : level[0].inside(name);
            return Matcher.quoteReplacement(step.group(1) == null ? step.group() : JsonFields.path("", name));
        });
    }

    /** The paths of the first fields. An object is represented by its members, and a list also by its first element. */
    List<String> offered() {
        List<String> paths = new ArrayList<>();
        Predicate<String> isWanted = path -> paths.size() < MAX_OFFERED
                && path.length() <= MAX_PATH_LENGTH
                && !LATER_ELEMENT.matcher(path).find();
        parts.forEach((root, json) -> JsonFields.visit(root, json, isWanted, (path, value) -> {
            if (PATH.matcher(path).matches() && value.charAt(0) != '{') {
                paths.add(path);
            }
        }));
        return paths;
    }
}
