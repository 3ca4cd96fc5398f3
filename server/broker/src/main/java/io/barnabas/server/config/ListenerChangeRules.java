package io.barnabas.server.config;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.ConfigKey;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.server.config.keys.SaslConfigs;
import io.barnabas.server.config.keys.SecurityConfigs;
import io.barnabas.server.config.keys.SslConfigs;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Checks changes of the listeners of a running broker (KIP-226). */
final class ListenerChangeRules {
    /** The limits of a listener. An open listener follows them, like {@code ssl.*}. */
    static final Set<String> LIMITS = Set.of("max.connections", "max.connection.creation.rate", "num.network.threads");

    private ListenerChangeRules() {}

    /**
     * Compares the listeners that exist with what they would be.
     *
     * @throws ConfigException if they cannot change in this way
     */
    static void throwIfInvalid(KafkaConfig before, KafkaConfig after) {
        boolean listenersChange = !before.listeners().equals(after.listeners());
        for (Listener present : before.listeners().listeners()) {
            Optional<Listener> changed = after.listeners().listener(present.name());
            if (changed.isPresent()) {
                if (listenersChange) {
                    throwIfInvalid(before, after, present, changed.get());
                }
                throwIfLoginsChange(before, after, present);
            }
        }
        for (String name : before.listeners().betweenBrokers()) {
            throwIfMoved(
                    name, before.listeners().listener(name), after.listeners().listener(name));
        }
    }

    private static void throwIfInvalid(KafkaConfig before, KafkaConfig after, Listener present, Listener changed) {
        if (!fixedSettings(before, present).equals(fixedSettings(after, present))) {
            throw new ConfigException("Configs cannot be updated dynamically for existing listener ListenerName("
                    + present.name() + "), restart broker or create a new listener for update");
        }
        if (present.securityProtocol() != changed.securityProtocol()) {
            throw new ConfigException(
                    "Security protocol cannot be updated for existing listener ListenerName(" + present.name() + ")");
        }
    }

    private static Map<String, String> fixedSettings(KafkaConfig config, Listener listener) {
        String prefix = ListenerSettings.prefix(listener.name());
        Map<String, String> settings = new TreeMap<>();
        config.originals().forEach((name, value) -> {
            if (name.startsWith(prefix)) {
                String key = name.substring(prefix.length());
                if (!key.startsWith("ssl.") && !LIMITS.contains(key)) {
                    settings.put(key, value);
                }
            }
        });
        return settings;
    }

    /**
     * Refuses changed login settings of an open listener. Apache's broker accepts such a change and ignores it until its restart. A removed
     * user could still log in.
     */
    private static void throwIfLoginsChange(KafkaConfig before, KafkaConfig after, Listener listener) {
        Map<String, Object> wanted = loginSettings(after, listener);
        Set<String> changed = new TreeSet<>();
        loginSettings(before, listener).forEach((key, value) -> {
            if (!Objects.equals(value, wanted.get(key))) {
                changed.add(key);
            }
        });
        if (!changed.isEmpty()) {
            throw new ConfigException(
                    "The listener " + listener.name() + " cannot change " + String.join(", ", changed)
                            + " while it is open. Remove the listener and add it with the new settings, or change them while the broker is stopped.");
        }
    }

    /** The settings that decide who logs in, and under which name. A listener reads them once. */
    private static Map<String, Object> loginSettings(KafkaConfig config, Listener listener) {
        ListenerSettings settings = new ListenerSettings(config, listener.name());
        Map<String, Object> values = new HashMap<>();
        if (listener.securityProtocol() == SecurityProtocol.SSL) {
            ConfigKey<String> rules = SslConfigs.SSL_PRINCIPAL_MAPPING_RULES;
            values.put(rules.name(), settings.get(rules));
        } else if (listener.securityProtocol().usesSasl()) {
            for (String mechanism : settings.get(SaslConfigs.SASL_ENABLED_MECHANISMS)) {
                settings.sasl(mechanism).forEach((key, value) -> values.put(key + " of " + mechanism, value));
                ConfigKey<Long> reauth = SecurityConfigs.CONNECTIONS_MAX_REAUTH_MS;
                values.put(reauth + " of " + mechanism, settings.get(mechanism, reauth));
            }
        }
        return values;
    }

    /**
     * Refuses a new address for a listener between brokers. The other brokers would consider this one dead before they learn the new
     * address.
     */
    private static void throwIfMoved(String name, Optional<Listener> before, Optional<Listener> after) {
        if (!Objects.equals(before, after)) {
            throw new ConfigException(
                    "The listener " + name + " connects the brokers. Its address can only be changed in"
                            + " server.properties, with a restart of the broker.");
        }
    }
}
