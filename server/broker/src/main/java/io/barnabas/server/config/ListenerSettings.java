package io.barnabas.server.config;

import io.barnabas.common.config.ConfigKey;
import io.barnabas.common.config.ConfigProviders;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.server.config.keys.BrokerConfigDef;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * The security settings in force for one listener. {@code listener.name.LISTENER.KEY} overrides {@code KEY}, and for SASL
 * {@code listener.name.LISTENER.MECHANISM.KEY} overrides both.
 */
public final class ListenerSettings {
    private final KafkaConfig config;
    private final String prefix;

    /** @param listenerName upper case, as in {@link Listener#name()} */
    public ListenerSettings(KafkaConfig config, String listenerName) {
        this.config = config;
        this.prefix = prefix(listenerName);
    }

    /** The start of all keys that are for this listener only. */
    public static String prefix(String listenerName) {
        return "listener.name." + listenerName.toLowerCase(Locale.ROOT) + ".";
    }

    /** The value of a key. */
    public <T> T get(ConfigKey<T> key) {
        return isOwn(key) ? key.parse(config.originals().get(prefix + key.name())) : config.get(key);
    }

    /** The value of a key for one SASL mechanism. */
    public <T> T get(String mechanism, ConfigKey<T> key) {
        String own = prefix + mechanism.toLowerCase(Locale.ROOT) + "." + key.name();
        return config.originals().containsKey(own)
                ? key.parse(config.originals().get(own))
                : get(key);
    }

    /** Whether the key is set for this listener. */
    public boolean isOwn(ConfigKey<?> key) {
        return config.originals().containsKey(prefix + key.name());
    }

    /** Whether OAUTHBEARER accepts unsigned tokens. */
    public boolean allowsUnsignedTokens() {
        return config.get(BarnabasConfigs.ALLOW_UNSIGNED_TOKENS);
    }

    /** Whether OAUTHBEARER may be used without an expected issuer. */
    boolean allowsAnyIssuer() {
        return config.get(BarnabasConfigs.ALLOW_ANY_ISSUER);
    }

    /** All {@code ssl.*} settings, by their names without a prefix. */
    public Map<String, Object> tls() {
        return startingWith("ssl.", this::get);
    }

    /**
     * As {@link #tls}, with the values that variables such as {@code ${dir:/etc/tls:tls.key}} have now. It reads their files.
     *
     * @throws io.barnabas.common.config.ConfigException if a file cannot be read, or has an invalid value
     */
    public Map<String, Object> currentTls() {
        Map<String, String> unresolved =
                startingWith("ssl.", key -> config.withVariables().get(isOwn(key) ? prefix + key.name() : key.name()));
        unresolved.values().removeIf(Objects::isNull);
        Map<String, String> current = ConfigProviders.resolveAgain(unresolved, config.originals());
        return startingWith(
                "ssl.", key -> current.containsKey(key.name()) ? key.parse(current.get(key.name())) : get(key));
    }

    /** All {@code sasl.*} settings for a mechanism, by their names without a prefix. */
    public Map<String, Object> sasl(String mechanism) {
        return startingWith("sasl.", key -> get(mechanism, key));
    }

    private static <T> Map<String, T> startingWith(String start, Function<ConfigKey<?>, T> read) {
        Map<String, T> values = new HashMap<>();
        for (ConfigKey<?> key : BrokerConfigDef.DEF.keys().values()) {
            if (key.name().startsWith(start)) {
                values.put(key.name(), read.apply(key));
            }
        }
        return values;
    }
}
