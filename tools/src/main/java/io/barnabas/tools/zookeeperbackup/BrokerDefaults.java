package io.barnabas.tools.zookeeperbackup;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.coordination.znode.UnconfirmedZNode;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.server.config.keys.TopicConfigDef;
import io.barnabas.storage.log.LogConfigKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The defaults by which brokers delete records.
 *
 * @param byBroker the defaults by broker id, and by the name of the topic's setting
 */
record BrokerDefaults(@JsonProperty("byBroker") Map<Integer, Map<String, String>> byBroker) {

    static final List<String> NAMES = List.of(
            LogConfigKeys.CLEANUP_POLICY,
            LogConfigKeys.RETENTION_MS,
            LogConfigKeys.RETENTION_BYTES,
            LogConfigKeys.MIN_CLEANABLE_DIRTY_RATIO);

    /** Reads the defaults of the inventories, and applies the dynamic ones. */
    static BrokerDefaults read(Function<String, Optional<byte[]>> znodes) {
        Map<Integer, Map<String, String>> byBroker = new TreeMap<>();
        znodes.apply(UnconfirmedZNode.DISKS)
                .ifPresent(data -> byBroker.putAll(
                        JsonLines.decode(data, BrokerDefaults.class).byBroker()));
        byBroker.forEach((id, defaults) -> {
            for (ConfigEntity entity : List.of(ConfigEntity.defaultBroker(), ConfigEntity.broker(id))) {
                Map<String, String> dynamic = znodes.apply(ConfigZNode.path(entity))
                        .map(data -> ConfigZNode.decode(entity, data))
                        .orElse(Map.of());
                defaults.replaceAll((name, value) ->
                        TopicConfigDef.serverKey(name).map(dynamic::get).orElse(value));
            }
        });
        return new BrokerDefaults(byBroker);
    }

    /** Returns a default of each broker. */
    Stream<String> values(String name) {
        return byBroker.values().stream().map(defaults -> defaults.get(name));
    }
}
