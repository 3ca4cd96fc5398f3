package io.barnabas.connect.converter;

import static io.barnabas.connect.converter.ConverterSettings.isTrue;

import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The settings with which the converters for JSON Schema and Protobuf keep what Connect's usual types cannot hold.
 *
 * @param textFields the names of fields, at any depth, whose values become strings
 * @param hasTextTimes whether times become strings, which have all their digits
 * @param undeclaredField the field that each struct gets for what its schema does not declare; empty if there is none
 */
public record MappingOptions(Set<String> textFields, boolean hasTextTimes, String undeclaredField) {
    /** Stands for a whole key or value among the names of fields. */
    public static final String WHOLE = ".";

    static final String FIELDS_AS_TEXT = "fields.as.text";
    static final String TIMES_AS_TEXT = "times.as.text";
    static final String UNDECLARED_FIELD = "undeclared.field";

    public static MappingOptions of(Map<String, ?> settings) {
        return new MappingOptions(
                Arrays.stream(ConverterSettings.text(settings.get(FIELDS_AS_TEXT))
                                .split(","))
                        .map(String::strip)
                        .filter(name -> !name.isEmpty())
                        .collect(Collectors.toSet()),
                isTrue(settings, TIMES_AS_TEXT, false),
                ConverterSettings.text(settings.get(UNDECLARED_FIELD)));
    }

    public boolean isText(String field) {
        return textFields.contains(field);
    }
}
