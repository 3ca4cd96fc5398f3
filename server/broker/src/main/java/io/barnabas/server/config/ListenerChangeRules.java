package io.barnabas.server.config;

import io.barnabas.common.config.ConfigException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Checks changes of the listeners of a running broker (KIP-226). */
final class ListenerChangeRules {
    /** Besides {@code ssl.*}, the settings that an existing listener follows. */
    private static final Set<String> FOLLOWED =
            Set.of("max.connections", "max.connection.creation.rate", "num.network.threads");

    private ListenerChangeRules() {}

    /**
     * Compares the listeners that exist with what they would be.
     *
     * @throws ConfigException if they cannot change in this way
     */
    static void throwIfInvalid(KafkaConfig before, KafkaConfig after) {
        if (before.listeners().equals(after.listeners())) {
            return;
        }
        for (Listener present : before.listeners().listeners()) {
            Optional<Listener> changed = after.listeners().listener(present.name());
            if (changed.isPresent()) {
                throwIfInvalid(before, after, present, changed.get());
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
                if (!key.startsWith("ssl.") && !FOLLOWED.contains(key)) {
                    settings.put(key, value);
                }
            }
        });
        return settings;
    }

    /** The other brokers would consider this one dead before they learn the new address. */
    private static void throwIfMoved(String name, Optional<Listener> before, Optional<Listener> after) {
        if (!Objects.equals(before, after)) {
            throw new ConfigException(
                    "The listener " + name + " connects the brokers. Its address can only be changed in"
                            + " server.properties, with a restart of the broker.");
        }
    }
}
