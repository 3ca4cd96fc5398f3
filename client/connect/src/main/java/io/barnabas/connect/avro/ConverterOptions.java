package io.barnabas.connect.avro;

import static io.barnabas.connect.converter.ConverterSettings.isTrue;

import io.barnabas.connect.converter.ConverterSettings;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;

/**
 * The settings that shape schemas and values. Names and defaults are those of Confluent's converter, except that
 * nulls are kept.
 *
 * @param hasMetadata whether properties keep what Avro does not know, such as names of simple types
 * @param scrubsNames whether to replace characters that Avro does not allow in names
 * @param isEnhanced whether enums stay enums, and members of unions have their full names
 * @param allowsOptionalKeys whether a map with optional strings as keys is a map in Avro too
 * @param keepsNulls whether the null of an optional field stays a null even if the field has a default
 */
record ConverterOptions(
        boolean hasMetadata, boolean scrubsNames, boolean isEnhanced, boolean allowsOptionalKeys, boolean keepsNulls) {

    /** @throws ConfigException if a setting is wrong or not supported */
    static ConverterOptions of(Map<String, ?> settings) {
        ConverterSettings.throwIfChanged(settings, Map.of("discard.type.doc.default", "false"));
        return new ConverterOptions(
                isTrue(settings, "connect.meta.data", true),
                isTrue(settings, "scrub.invalid.names", false),
                isTrue(settings, "enhanced.avro.schema.support", false),
                isTrue(settings, "allow.optional.map.keys", false),
                isTrue(settings, "ignore.default.for.nullables", true));
    }
}
