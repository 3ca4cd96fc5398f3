package io.barnabas.connect.json;

import io.barnabas.connect.converter.ConverterSettings;
import io.barnabas.connect.converter.MappingOptions;
import java.util.Map;

/**
 * The settings that choose Connect's types for JSON.
 *
 * @param hasDecimalNumbers whether a number without a scale is a decimal, and not a float64
 */
record JsonOptions(boolean hasDecimalNumbers, MappingOptions common) {
    static JsonOptions of(Map<String, ?> settings) {
        return new JsonOptions(
                ConverterSettings.isTrue(settings, "decimal.for.numbers", false), MappingOptions.of(settings));
    }
}
