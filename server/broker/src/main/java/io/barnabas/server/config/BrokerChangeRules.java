package io.barnabas.server.config;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.ConfigKey;
import io.barnabas.common.config.ConfigProviders;
import io.barnabas.common.config.DynamicMode;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.config.keys.BrokerConfigDef;
import io.barnabas.server.config.keys.LogCleanerConfigs;
import io.barnabas.server.config.keys.LogConfigs;
import io.barnabas.server.config.keys.NetworkConfigs;
import io.barnabas.server.config.keys.ReplicationConfigs;
import io.barnabas.server.config.keys.ServerConfigs;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Checks dynamic changes of broker configuration (KIP-226). Every refusal is an INVALID_REQUEST, as in Apache Kafka.
 */
final class BrokerChangeRules {
    private static final List<ConfigKey<Integer>> THREAD_POOLS = List.of(
            ServerConfigs.NUM_IO_THREADS,
            NetworkConfigs.NUM_NETWORK_THREADS,
            ReplicationConfigs.NUM_REPLICA_FETCHERS,
            LogConfigs.NUM_RECOVERY_THREADS_PER_DATA_DIR,
            ServerConfigs.BACKGROUND_THREADS);

    private static final Set<String> CLASSES = Set.of("principal.builder.class", "ssl.engine.factory.class");

    private BrokerChangeRules() {}

    /**
     * Checks that a running broker can take these overrides.
     *
     * @param overrides all overrides as they would be
     * @param touched the keys among them that are being set now
     * @param perBroker whether one broker is meant, not all
     * @throws ApiException INVALID_REQUEST if it cannot
     */
    static void throwIfInvalid(
            BrokerConfigs brokers, Map<String, String> overrides, Collection<String> touched, boolean perBroker) {
        // Apache's brokers store our keys like those of a plugin. Such an ignored key must not block other changes.
        Map<String, String> usable = new HashMap<>(overrides);
        usable.keySet().removeIf(name -> BrokerConfigs.isReadOnly(name) && !touched.contains(name));
        Map<String, String> added = new TreeMap<>(usable);
        added.keySet().retainAll(touched);
        added.entrySet().removeAll((perBroker ? brokers.brokerOverrides() : brokers.defaultOverrides()).entrySet());
        // A stored variable in place of a number could not be parsed.
        Map<String, String> checked = new HashMap<>(usable);
        checked.entrySet().removeIf(each -> each.getValue().contains("${") && !added.containsKey(each.getKey()));
        BrokerConfigs changed;
        try {
            throwIfNotDynamic(checked, perBroker);
            throwIfClass(touched);
            added.forEach((name, value) -> ConfigProviders.throwIfNotAllowed(
                    name,
                    value,
                    BrokerSecrets.isSecret(name),
                    brokers.fileConfig().originals(),
                    brokers.effective().originals()));
            changed = perBroker ? brokers.withBrokerOverrides(usable) : brokers.withDefaultOverrides(usable);
        } catch (ConfigException e) {
            throw new ApiException(Errors.INVALID_REQUEST, e.getMessage());
        }
        KafkaConfig before = brokers.effective();
        KafkaConfig after = changed.effective();
        try {
            after.throwIfRefused();
            ListenerChangeRules.throwIfInvalid(before, after);
            TlsChangeRules.throwIfInvalid(before, after);
            throwIfThreadsJump(before, after);
            throwIfNoConnections(after, touched);
            TierRules.throwIfLocalExceedsTotal(after);
        } catch (ConfigException e) {
            throw new ApiException(Errors.INVALID_REQUEST, brokers.withoutResolvedValues(e.getMessage(), changed));
        }
    }

    /**
     * Checks each setting by itself.
     *
     * @param perBroker whether one broker is meant, not all
     * @throws ConfigException if a setting cannot be changed while brokers run, or not in this way, or to this value
     */
    static void throwIfNotDynamic(Map<String, String> overrides, boolean perBroker) {
        throwIfAny(overrides.keySet(), BrokerChangeRules::isFixed, "Cannot update these configs dynamically");
        throwIfAny(
                overrides.keySet(),
                BrokerChangeRules::isSecurityOfAllListeners,
                "These security configs can be dynamically updated only per-listener using the listener prefix");
        overrides.forEach((name, value) -> ConfigSynonyms.definition(name).ifPresent(key -> key.parse(value)));
        if (perBroker) {
            TopicConfigs.throwIfEncryptionIsSet(overrides);
        } else {
            throwIfAny(
                    overrides.keySet(),
                    BrokerChangeRules::isPerBrokerOnly,
                    "Cannot update these configs at default cluster level, broker id must be specified");
        }
    }

    private static void throwIfAny(Set<String> names, Predicate<String> refused, String message) {
        Set<String> found = new TreeSet<>();
        names.stream().filter(refused).forEach(found::add);
        if (!found.isEmpty()) {
            throw new ConfigException(message + ": Set(" + String.join(", ", found) + ")");
        }
    }

    /**
     * Whether this is a known key that cannot be changed. Unknown keys are for plugins and are accepted. A fixed secret with the prefix of
     * a listener would have no effect, and would be stored in clear text.
     */
    private static boolean isFixed(String name) {
        return BrokerConfigs.isKnown(name)
                ? !BrokerConfigs.isDynamic(name)
                : ConfigSynonyms.definition(name).map(ConfigKey::sensitive).orElse(false)
                        && !BrokerSecrets.isSecret(name);
    }

    private static boolean isSecurityOfAllListeners(String name) {
        return name.startsWith("ssl.keystore.")
                || name.startsWith("ssl.truststore.")
                || name.equals("ssl.key.password");
    }

    /**
     * A listener's setting in the defaults would be checked by only one broker, whose own override could conceal it. Its limits are
     * allowed there, as in Apache Kafka.
     */
    private static boolean isPerBrokerOnly(String name) {
        return ConfigSynonyms.isListenerKey(name)
                ? !ListenerChangeRules.LIMITS.contains(ConfigSynonyms.baseName(name))
                : BrokerConfigDef.DEF
                        .key(name)
                        .map(ConfigKey::dynamicMode)
                        .filter(mode -> mode == DynamicMode.PER_BROKER)
                        .isPresent();
    }

    /**
     * Refuses changes of the settings that name a class. Classes are loaded at the start. Accepting others without an effect would mislead.
     */
    private static void throwIfClass(Collection<String> touched) {
        Set<String> classes = new TreeSet<>(touched);
        classes.removeIf(name -> !CLASSES.contains(ConfigSynonyms.baseName(name)));
        if (!classes.isEmpty()) {
            throw new ApiException(
                    Errors.INVALID_REQUEST,
                    "Cannot be changed while a broker of this release runs: " + String.join(", ", classes)
                            + ". Set it in server.properties and restart the broker.");
        }
    }

    /**
     * Checks changed sizes of thread pools. A pool may at most double or halve in one step, so that a typing error does not stop the
     * broker.
     */
    private static void throwIfThreadsJump(KafkaConfig before, KafkaConfig after) {
        for (ConfigKey<Integer> pool : THREAD_POOLS) {
            int current = before.get(pool);
            int wanted = after.get(pool);
            String failed = "Dynamic thread count update validation failed for " + pool + "=" + wanted;
            if (wanted != current && wanted <= 0) {
                throw new ConfigException(failed + ", value should be at least 1");
            }
            if (wanted < current / 2) {
                throw new ConfigException(failed + ", value should be at least half the current value " + current);
            }
            if (wanted > current * 2) {
                throw new ConfigException(
                        failed + ", value should not be greater than double the current value " + current);
            }
        }
        throwIfCleanersJump(
                before.get(LogCleanerConfigs.LOG_CLEANER_THREADS), after.get(LogCleanerConfigs.LOG_CLEANER_THREADS));
    }

    private static void throwIfCleanersJump(int current, int wanted) {
        if (wanted < 1) {
            throw new ConfigException("Log cleaner threads should be at least 1");
        }
        if (wanted < current / 2) {
            throw new ConfigException(
                    "Log cleaner threads cannot be reduced to less than half the current value " + current);
        }
        if (wanted > current * 2) {
            throw new ConfigException(
                    "Log cleaner threads cannot be increased to more than double the current value " + current);
        }
    }

    private static void throwIfNoConnections(KafkaConfig after, Collection<String> touched) {
        if (touched.contains("max.connections") && after.get(NetworkConfigs.MAX_CONNECTIONS) <= 0) {
            throw new ConfigException("Invalid max.connections " + after.get(NetworkConfigs.MAX_CONNECTIONS));
        }
    }
}
