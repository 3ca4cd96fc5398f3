package io.barnabas.server.config;

import io.barnabas.common.config.ConfigException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** The settings of one group on this broker: its overrides, and else the broker's values. Immutable. */
final class GroupConfig {
    /** Each heartbeat interval, with the session time-out that must be longer. */
    private static final Map<GroupConfigKey<Integer>, GroupConfigKey<Integer>> SESSIONS = Map.of(
            GroupConfigKey.CONSUMER_HEARTBEAT_INTERVAL_MS,
            GroupConfigKey.CONSUMER_SESSION_TIMEOUT_MS,
            GroupConfigKey.SHARE_HEARTBEAT_INTERVAL_MS,
            GroupConfigKey.SHARE_SESSION_TIMEOUT_MS);

    private final KafkaConfig broker;
    private final Map<String, String> stored;
    private final Map<GroupConfigKey<?>, Object> overrides = new HashMap<>();

    private GroupConfig(KafkaConfig broker, Map<String, String> stored) {
        this.stored = stored;
        this.broker = broker;
    }

    /**
     * Reads stored overrides. A broker with other limits or of a newer release may have accepted them. So a value outside this
     * broker's limits is clamped, and an unknown key is ignored.
     *
     * @param onIgnored gets the reason for each override that cannot be used
     */
    static GroupConfig of(KafkaConfig broker, Map<String, String> stored, Consumer<String> onIgnored) {
        GroupConfig group = new GroupConfig(broker, stored);
        for (GroupConfigKey<?> key : GroupConfigKey.ALL) {
            if (stored.containsKey(key.name())) {
                group.read(key, stored.get(key.name()), onIgnored);
            }
        }
        SESSIONS.forEach((heartbeat, session) -> {
            if (group.get(heartbeat) >= group.get(session)) {
                onIgnored.accept(session.name() + " must be greater than " + heartbeat.name() + ".");
                group.overrides.remove(heartbeat);
                group.overrides.remove(session);
            }
        });
        return group;
    }

    private <T> void read(GroupConfigKey<T> key, String text, Consumer<String> onIgnored) {
        try {
            overrides.put(key, key.clamp(broker, key.definition().parse(text)));
        } catch (ConfigException e) {
            onIgnored.accept(e.getMessage());
        }
    }

    Map<String, String> stored() {
        return stored;
    }

    <T> T get(GroupConfigKey<T> key) {
        Object override = overrides.get(key);
        return override == null ? key.defaultIn(broker) : key.definition().cast(override);
    }
}
