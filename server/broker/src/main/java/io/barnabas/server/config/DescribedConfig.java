package io.barnabas.server.config;

import io.barnabas.common.config.ConfigType;
import java.util.List;
import java.util.Optional;

/**
 * One entry of a DescribeConfigs response.
 *
 * @param name the key
 * @param value its value as text; null when it has none and when it is a secret
 * @param source where the value is set
 * @param sensitive whether it is a secret; unknown keys count as secrets
 * @param readOnly whether only a restart can change it
 * @param synonyms every place that gives this key a value, the one that counts first
 * @param type empty for unknown keys (0 in the protocol)
 * @param documentation one line; null for unknown keys
 */
public record DescribedConfig(
        String name,
        String value,
        ConfigSource source,
        boolean sensitive,
        boolean readOnly,
        List<Synonym> synonyms,
        Optional<ConfigType> type,
        String documentation) {
    public DescribedConfig {
        synonyms = List.copyOf(synonyms);
    }

    /** The type's number on the wire. */
    public byte typeId() {
        return type.map(ConfigType::id).orElse((byte) 0);
    }

    /**
     * One place that gives a key a value.
     *
     * @param value the value as text; null for a secret
     */
    public record Synonym(String name, String value, ConfigSource source) {}

    /** Returns the source of the first synonym, which defines the value. Without synonyms, it is the built-in default. */
    static ConfigSource sourceOf(List<Synonym> synonyms) {
        return synonyms.isEmpty()
                ? ConfigSource.DEFAULT_CONFIG
                : synonyms.get(0).source();
    }
}
