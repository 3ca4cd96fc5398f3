package io.barnabas.connect.converter;

import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/** Reads and checks the settings of converters. Their names and defaults are those of Confluent's converters. */
public final class ConverterSettings {
    /** Settings of all formats, each with the only value that works. */
    static final Map<String, String> FIXED = Map.of(
            "generalized.sum.type.support", "false",
            "flatten.singleton.union", "true",
            "flatten.singleton.unions", "true",
            "schema.backup.enabled", "false",
            "context.name.strategy", "io.confluent.kafka.serializers.context.NullContextNameStrategy",
            "key.schema.id.deserializer", "io.confluent.kafka.serializers.schema.id.DualSchemaIdDeserializer",
            "value.schema.id.deserializer", "io.confluent.kafka.serializers.schema.id.DualSchemaIdDeserializer");

    private ConverterSettings() {}

    /** @param fixed settings with the only value that works. Another one would change the records */
    public static void throwIfChanged(Map<String, ?> settings, Map<String, String> fixed) {
        fixed.forEach((name, only) -> {
            String value = text(settings.get(name));
            if (!value.isEmpty() && !value.equalsIgnoreCase(only)) {
                throw new ConfigException(
                        name,
                        value,
                        "this converter of Barnabas supports only " + (only.isEmpty() ? "an empty value" : only));
            }
        });
    }

    static void throwIfHasRules(Map<String, ?> settings) {
        settings.forEach((name, value) -> {
            if ((name.startsWith("rule.executors") || name.startsWith("rule.actions"))
                    && !text(value).isEmpty()) {
                // Without the value, which can be a secret key.
                throw new ConfigException(name + " is not supported: the converters of Barnabas execute no rules and"
                        + " encrypt no fields. Install Confluent's converter for these");
            }
        });
    }

    static String text(Object value) {
        return value == null ? "" : value.toString().trim();
    }

    public static boolean isTrue(Map<String, ?> settings, String name, boolean otherwise) {
        Object value = settings.get(name);
        return value == null ? otherwise : (Boolean) ConfigDef.parseType(name, value, ConfigDef.Type.BOOLEAN);
    }
}
