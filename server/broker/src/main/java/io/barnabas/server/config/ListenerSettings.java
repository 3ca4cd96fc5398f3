package io.barnabas.server.config;

import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.server.config.keys.BrokerConfigDef;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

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
    public Object value(String key) {
        return isOwn(key) ? parse(key, prefix + key) : config.value(key);
    }

    /** The value of a key for one SASL mechanism. */
    public Object value(String mechanism, String key) {
        String own = prefix + mechanism.toLowerCase(Locale.ROOT) + "." + key;
        return config.originals().containsKey(own) ? parse(key, own) : value(key);
    }

    /** Whether the key is set for this listener. */
    public boolean isOwn(String key) {
        return config.originals().containsKey(prefix + key);
    }

    /** Whether OAUTHBEARER accepts unsigned tokens. */
    public boolean allowsUnsignedTokens() {
        return config.getBoolean(BarnabasConfigs.ALLOW_UNSIGNED_TOKENS);
    }

    /** All {@code ssl.*} settings, by their names without a prefix. */
    public Map<String, Object> tls() {
        return startingWith("ssl.");
    }

    /** All {@code sasl.*} settings for a mechanism, by their names without a prefix. */
    public Map<String, Object> sasl(String mechanism) {
        Map<String, Object> values = new HashMap<>();
        for (String key : startingWith("sasl.").keySet()) {
            values.put(key, value(mechanism, key));
        }
        return values;
    }

    private Map<String, Object> startingWith(String start) {
        Map<String, Object> values = new HashMap<>();
        for (String key : BrokerConfigDef.DEF.names()) {
            if (key.startsWith(start)) {
                values.put(key, value(key));
            }
        }
        return values;
    }

    private Object parse(String key, String prefixedKey) {
        return BrokerConfigDef.DEF
                .key(key)
                .orElseThrow()
                .parse(config.originals().get(prefixedKey));
    }
}
