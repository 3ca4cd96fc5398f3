package io.barnabas.server.config;

import io.barnabas.common.config.ConfigDef;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.ConfigKey;
import io.barnabas.common.config.ConfigType;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.config.keys.BrokerConfigDef;
import io.barnabas.server.config.keys.TopicConfigDef;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Applies AlterConfigs and IncrementalAlterConfigs requests to the overrides of a resource. Each method returns the overrides
 * to store, or throws an {@link ApiException} with the error and message of Apache Kafka 3.9. The caller checks whether the
 * topic exists and who may change it.
 */
public final class ConfigChanges {
    private ConfigChanges() {}

    /**
     * Applies IncrementalAlterConfigs to the overrides of a topic.
     *
     * @param current the overrides the topic has
     * @throws ApiException INVALID_REQUEST, INVALID_CONFIG or POLICY_VIOLATION if the change is refused
     */
    public static Map<String, String> alterTopic(
            KafkaConfig config, String topic, Map<String, String> current, List<ConfigOp> ops) {
        throwIfMalformed(ops);
        throwIfNotTopic(topic);
        // Without its own setting, a topic follows the default.
        ops.stream()
                .filter(op -> op.type() != ConfigOp.Type.DELETE)
                .forEach(op -> TopicConfigs.throwIfEndsEncryption(config, op.name(), op.value()));
        return withPrefixedErrors("TOPIC", topic, () -> {
            Map<String, String> changed = apply(TopicConfigDef.DEF, current, ops);
            TopicConfigs.throwIfInvalid(config, changed);
            TierRules.throwIfTurnedOff(config, topic, current, changed);
            Map<String, String> added = new HashMap<>(changed);
            added.entrySet().removeAll(current.entrySet());
            TopicConfigs.throwIfWithoutRegistry(config, added);
            return changed;
        });
    }

    /**
     * Applies AlterConfigs to a topic. A setting that is not named goes back to its default.
     *
     * @param current the overrides the topic has
     * @throws ApiException INVALID_REQUEST, INVALID_CONFIG or POLICY_VIOLATION if the change is refused
     */
    public static Map<String, String> replaceTopic(
            KafkaConfig config, String topic, Map<String, String> current, Map<String, String> replacement) {
        throwIfNull(replacement);
        throwIfNotTopic(topic);
        replacement.forEach((name, value) -> TopicConfigs.throwIfEndsEncryption(config, name, value));
        return withPrefixedErrors("TOPIC", topic, () -> {
            TopicConfigs.throwIfInvalid(config, replacement);
            TierRules.throwIfTurnedOff(config, topic, current, replacement);
            TopicConfigs.throwIfWithoutRegistry(config, replacement);
            return Map.copyOf(replacement);
        });
    }

    /**
     * Applies IncrementalAlterConfigs to the overrides that a broker has in effect.
     *
     * @param resourceName the broker's id, or empty for the default of all brokers
     * @param brokers the configuration of the broker that answers
     * @throws ApiException INVALID_REQUEST, INVALID_CONFIG or POLICY_VIOLATION if the change is refused
     */
    public static Map<String, String> alterBroker(
            BrokerConfigs brokers, int brokerId, String resourceName, List<ConfigOp> ops) {
        boolean perBroker = resourceName.equals(Integer.toString(brokerId));
        return alterBroker(
                brokers,
                brokerId,
                resourceName,
                perBroker ? brokers.brokerOverrides() : brokers.defaultOverrides(),
                ops);
    }

    /**
     * Applies IncrementalAlterConfigs to the stored overrides of a broker.
     *
     * @param resourceName the broker's id, or empty for the default of all brokers
     * @param brokers the configuration of the broker that answers
     * @param current the overrides that are stored
     * @throws ApiException INVALID_REQUEST, INVALID_CONFIG or POLICY_VIOLATION if the change is refused
     */
    public static Map<String, String> alterBroker(
            BrokerConfigs brokers, int brokerId, String resourceName, Map<String, String> current, List<ConfigOp> ops) {
        throwIfMalformed(ops);
        boolean perBroker = isPerBroker(brokerId, resourceName);
        ops.forEach(op -> TopicConfigs.throwIfEndsEncryption(
                brokers.effective(), op.name(), op.type() == ConfigOp.Type.DELETE ? null : op.value()));
        return withPrefixedErrors("BROKER", resourceName, () -> {
            Map<String, String> changed = apply(BrokerConfigDef.DEF, current, ops);
            Set<String> touched = new HashSet<>();
            ops.stream().filter(op -> op.type() != ConfigOp.Type.DELETE).forEach(op -> touched.add(op.name()));
            BrokerChangeRules.throwIfInvalid(brokers, changed, touched, perBroker);
            return changed;
        });
    }

    /**
     * Applies AlterConfigs to a broker or to the default of all brokers. A setting that is not named is no longer overridden.
     *
     * @throws ApiException INVALID_REQUEST or POLICY_VIOLATION if the change is refused
     */
    public static Map<String, String> replaceBroker(
            BrokerConfigs brokers, int brokerId, String resourceName, Map<String, String> replacement) {
        throwIfNull(replacement);
        boolean perBroker = isPerBroker(brokerId, resourceName);
        replacement.forEach((name, value) -> TopicConfigs.throwIfEndsEncryption(brokers.effective(), name, value));
        BrokerChangeRules.throwIfInvalid(brokers, replacement, replacement.keySet(), perBroker);
        return Map.copyOf(replacement);
    }

    /**
     * Applies IncrementalAlterConfigs to the overrides of a group.
     *
     * @param current the overrides the group has. Those that stay may be outside this broker's limits
     * @throws ApiException INVALID_REQUEST or INVALID_CONFIG if the change is refused
     */
    public static Map<String, String> alterGroup(KafkaConfig config, Map<String, String> current, List<ConfigOp> ops) {
        throwIfMalformed(ops);
        Map<String, String> changed = new HashMap<>(current);
        for (ConfigOp op : ops) {
            switch (op.type()) {
                case SET -> changed.put(op.name(), groupValue(config, op.name(), op.value()));
                case DELETE -> changed.remove(op.name());
                default ->
                    throw new ApiException(
                            Errors.INVALID_CONFIG, op.type() + " needs a list, and no setting of a group is one.");
            }
        }
        List<String> reasons = new ArrayList<>();
        GroupConfig.of(config, changed, reasons::add);
        if (!reasons.isEmpty()) {
            throw new ApiException(Errors.INVALID_CONFIG, reasons.get(0));
        }
        return changed;
    }

    /**
     * Applies AlterConfigs to a group. A setting that is not named goes back to the broker's value.
     *
     * @throws ApiException INVALID_REQUEST or INVALID_CONFIG if the change is refused
     */
    public static Map<String, String> replaceGroup(KafkaConfig config, Map<String, String> replacement) {
        List<ConfigOp> ops = new ArrayList<>();
        replacement.forEach((name, value) -> ops.add(new ConfigOp(name, ConfigOp.Type.SET, value)));
        return alterGroup(config, Map.of(), ops);
    }

    /** Returns the text to store. It has no spaces or leading zeros, with which a client could fill ZooKeeper. */
    private static String groupValue(KafkaConfig config, String name, String text) {
        GroupConfigKey<?> key = GroupConfigKey.named(name)
                .orElseThrow(() -> new ApiException(Errors.INVALID_CONFIG, "Unknown group config name: " + name));
        try {
            return key.definition().type().format(key.parse(config, text));
        } catch (ConfigException e) {
            throw new ApiException(Errors.INVALID_CONFIG, e.getMessage());
        }
    }

    /** Apply set, delete, append and subtract in the requested order. */
    private static Map<String, String> apply(ConfigDef def, Map<String, String> current, List<ConfigOp> ops) {
        Map<String, String> changed = new HashMap<>(current);
        for (ConfigOp op : ops) {
            switch (op.type()) {
                case SET -> changed.put(op.name(), op.value());
                case DELETE -> changed.remove(op.name());
                case APPEND -> {
                    List<String> elements = elements(def, changed, op, "append");
                    Set<String> before = Set.copyOf(elements);
                    for (String added : op.value().split(",")) {
                        if (!before.contains(added)) {
                            elements.add(added);
                        }
                    }
                    changed.put(op.name(), String.join(",", elements));
                }
                case SUBTRACT -> {
                    List<String> elements = elements(def, changed, op, "subtract");
                    for (String removed : op.value().split(",")) {
                        elements.remove(removed);
                    }
                    changed.put(op.name(), String.join(",", elements));
                }
                default -> throw new IllegalStateException("unknown operation " + op.type());
            }
        }
        return changed;
    }

    /** The list before the change; a list that is not overridden starts from the built-in default. */
    private static List<String> elements(ConfigDef def, Map<String, String> changed, ConfigOp op, String verb) {
        ConfigKey<?> key = def.key(op.name())
                .orElseThrow(() -> new ApiException(
                        Errors.INVALID_CONFIG,
                        "Config value " + verb + " is not allowed for unknown config key: " + op.name()));
        if (key.type() != ConfigType.LIST) {
            throw new ApiException(
                    Errors.INVALID_CONFIG, "Config value " + verb + " is not allowed for config key: " + op.name());
        }
        String text = changed.getOrDefault(op.name(), key.defaultValue() == null ? "" : key.defaultText());
        return text.isEmpty() ? new ArrayList<>() : new ArrayList<>(List.of(text.split(",")));
    }

    /**
     * Refuses changes that name a key twice or have no value.
     *
     * @throws ApiException INVALID_REQUEST for such a change
     */
    public static void throwIfMalformed(List<ConfigOp> ops) {
        Set<String> names = new HashSet<>();
        Set<String> nulls = new TreeSet<>();
        for (ConfigOp op : ops) {
            if (!names.add(op.name())) {
                throw new ApiException(Errors.INVALID_REQUEST, "Error due to duplicate config keys");
            }
            if (op.value() == null && op.type() != ConfigOp.Type.DELETE) {
                nulls.add(op.name());
            }
        }
        throwIfAny(nulls);
    }

    private static void throwIfNull(Map<String, String> replacement) {
        Set<String> nulls = new TreeSet<>();
        replacement.forEach((name, value) -> {
            if (value == null) {
                nulls.add(name);
            }
        });
        throwIfAny(nulls);
    }

    private static void throwIfAny(Collection<String> nulls) {
        if (!nulls.isEmpty()) {
            throw new ApiException(
                    Errors.INVALID_REQUEST, "Null value not supported for : " + String.join(", ", nulls));
        }
    }

    private static void throwIfNotTopic(String topic) {
        if (topic.isEmpty()) {
            throw new ApiException(Errors.INVALID_REQUEST, "Default topic resources are not allowed.");
        }
    }

    private static boolean isPerBroker(int brokerId, String resourceName) {
        if (resourceName.isEmpty()) {
            return false;
        }
        int named;
        try {
            named = Integer.parseInt(resourceName);
        } catch (NumberFormatException e) {
            throw new ApiException(Errors.INVALID_REQUEST, "Node id must be an integer, but it is: " + resourceName);
        }
        if (named != brokerId) {
            throw new ApiException(
                    Errors.INVALID_REQUEST,
                    "Unexpected broker id, expected " + brokerId + ", but received " + resourceName);
        }
        return true;
    }

    private interface Change {
        Map<String, String> overrides();
    }

    private static Map<String, String> withPrefixedErrors(String type, String name, Change change) {
        try {
            return change.overrides();
        } catch (ConfigException e) {
            throw new ApiException(
                    Errors.INVALID_CONFIG,
                    "Invalid config value for resource ConfigResource(type=" + type + ", name='" + name + "'): "
                            + e.getMessage());
        }
    }
}
