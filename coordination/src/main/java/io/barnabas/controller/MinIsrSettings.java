package io.barnabas.controller;

import io.barnabas.metadata.ConfigEntity;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The overrides of min.insync.replicas in the store, as they were read a moment ago.
 *
 * @param znodes the configuration znodes that exist, of those that were read
 */
public record MinIsrSettings(Map<ConfigEntity, Setting> znodes) {
    /**
     * The value of min.insync.replicas in one znode.
     *
     * @param value null if the znode does not set it
     * @param version the znode's version
     */
    public record Setting(@Nullable Integer value, int version) {}

    private static final Setting ABSENT = new Setting(null, -1);

    /** The znodes that can set the value of a topic on a broker. The first one that does counts. */
    static List<ConfigEntity> sources(String topic, int broker) {
        return List.of(ConfigEntity.topic(topic), ConfigEntity.broker(broker), ConfigEntity.defaultBroker());
    }

    int value(String topic, int broker, int inServerProperties) {
        return sources(topic, broker).stream()
                .map(source -> znodes.getOrDefault(source, ABSENT).value())
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(inServerProperties);
    }

    /** Returns a number that grows by one with every write to one of the {@link #sources}. */
    int version(String topic, int broker) {
        return sources(topic, broker).stream()
                .mapToInt(source -> znodes.getOrDefault(source, ABSENT).version())
                .sum();
    }
}
