package io.barnabas.connect.avro;

import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/**
 * The settings that shape schemas and values. Names and defaults are those of Confluent's converter.
 *
 * @param hasMetadata whether properties keep what Avro does not know, such as names of simple types
 * @param scrubsNames whether to replace characters that Avro does not allow in names
 * @param isEnhanced whether enums stay enums, and members of unions have their full names
 * @param allowsOptionalKeys whether a map with optional strings as keys is a map in Avro too
 * @param keepsNulls whether the null of an optional field is written even if the field has a default
 */
record ConverterOptions(
        boolean hasMetadata, boolean scrubsNames, boolean isEnhanced, boolean allowsOptionalKeys, boolean keepsNulls) {

    /** Settings with the only value that works. Another one would change the records or execute rules. */
    private static final Map<String, String> FIXED = Map.of(
            "generalized.sum.type.support", "false",
            "discard.type.doc.default", "false",
            "flatten.singleton.union", "true",
            "flatten.singleton.unions", "true",
            "schema.backup.enabled", "false",
            "context.name.strategy", "io.confluent.kafka.serializers.context.NullContextNameStrategy",
            "key.schema.id.deserializer", "io.confluent.kafka.serializers.schema.id.DualSchemaIdDeserializer",
            "value.schema.id.deserializer", "io.confluent.kafka.serializers.schema.id.DualSchemaIdDeserializer");

    /** @throws ConfigException if a setting is wrong or not supported */
    static ConverterOptions of(Map<String, ?> settings) {
        settings.forEach((name, value) ->
                throwIfUnsupported(name, value == null ? "" : value.toString().trim()));
        return new ConverterOptions(
                isTrue(settings, "connect.meta.data", true),
                isTrue(settings, "scrub.invalid.names", false),
                isTrue(settings, "enhanced.avro.schema.support", false),
                isTrue(settings, "allow.optional.map.keys", false),
                isTrue(settings, "ignore.default.for.nullables", false));
    }

    private static void throwIfUnsupported(String name, String value) {
        if (value.isEmpty()) {
            return;
        }
        if (name.startsWith("rule.executors") || name.startsWith("rule.actions")) {
            // Without the value, which can be a secret key.
            throw new ConfigException(name + " is not supported: the Avro converter of Barnabas executes no rules and"
                    + " encrypts no fields. Install Confluent's converter for these");
        }
        if (!value.equalsIgnoreCase(FIXED.getOrDefault(name, value))) {
            throw new ConfigException(name, value, "the Avro converter of Barnabas supports only " + FIXED.get(name));
        }
    }

    static boolean isTrue(Map<String, ?> settings, String name, boolean otherwise) {
        Object value = settings.get(name);
        return value == null ? otherwise : (Boolean) ConfigDef.parseType(name, value, ConfigDef.Type.BOOLEAN);
    }
}
