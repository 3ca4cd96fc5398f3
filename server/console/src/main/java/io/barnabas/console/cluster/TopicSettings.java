package io.barnabas.console.cluster;

import io.barnabas.common.config.ConfigKey;
import io.barnabas.common.message.DescribeConfigsRequestData;
import io.barnabas.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.diagnosis.MinIsrs;
import io.barnabas.server.config.ConfigSource;
import io.barnabas.server.config.keys.DeadLetterConfigs;
import io.barnabas.server.config.keys.EncryptedTopicConfigs;
import io.barnabas.server.config.keys.SchemaConfigs;
import io.barnabas.server.config.keys.TopicConfigDef;
import io.barnabas.server.link.BrokerClient;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks for the settings of topics and groups, and for those of brokers, which contain their defaults. Thread-safe. */
public final class TopicSettings {
    /** All settings of topics by name, with those that Apache Kafka lacks. */
    public static final Map<String, ConfigKey<?>> KEYS = Stream.of(
                    TopicConfigDef.DEF, SchemaConfigs.TOPIC, DeadLetterConfigs.TOPIC, EncryptedTopicConfigs.TOPIC)
            .<ConfigKey<?>>flatMap(settings -> settings.keys().values().stream())
            .collect(Collectors.toUnmodifiableMap(ConfigKey::name, key -> key));

    private static final int MAX_VERSION = 1;
    private static final byte TOPIC = 2;
    private static final byte BROKER = 4;
    private static final byte GROUP = 32;

    private final BrokerClient brokers;
    private final int brokerId;

    /** @param brokerId this broker */
    public TopicSettings(BrokerClient brokers, int brokerId) {
        this.brokers = brokers;
        this.brokerId = brokerId;
    }

    /**
     * A setting.
     *
     * @param value null if it is secret
     * @param source where it was set, as the id of a {@link ConfigSource}
     */
    public record Setting(String name, String value, byte source) {
        /** Whether the topic itself sets it. */
        public boolean isOfTopic() {
            return source == ConfigSource.DYNAMIC_TOPIC_CONFIG.id();
        }

        /** The source of the value, in words. */
        public String setFor() {
            if (isOfTopic()) {
                return "this topic";
            } else if (source == ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG.id()) {
                return "all brokers";
            }
            return source == ConfigSource.DYNAMIC_BROKER_CONFIG.id() ? "this broker" : "the file of this broker";
        }
    }

    /** The values by name. A secret one is null. */
    public static Map<String, String> values(List<Setting> settings) {
        Map<String, String> values = new HashMap<>();
        settings.forEach(setting -> values.put(setting.name(), setting.value()));
        return values;
    }

    /**
     * The value that a topic has unless it sets one; empty if there is none.
     *
     * @param defaults the default settings of topics on this broker. The settings that Apache Kafka lacks are not among
     *     them, unless they are set
     */
    public static String defaultOf(String name, Map<String, String> defaults) {
        return Optional.ofNullable(defaults.get(name))
                .or(() -> Optional.ofNullable(KEYS.get(name)).map(ConfigKey::defaultText))
                .orElse("");
    }

    /** Asks any broker for all its own settings. The result is empty if there is no answer. It does not fail. */
    public CompletableFuture<List<Setting>> requestForBroker(int id) {
        return request(id, BROKER, Integer.toString(id));
    }

    /** Asks for all settings of a topic. The result is empty if there is no answer. It does not fail. */
    public CompletableFuture<List<Setting>> request(String topic) {
        return request(brokerId, TOPIC, topic);
    }

    /** Asks for all settings of a group. The result is empty if there is no answer. It does not fail. */
    public CompletableFuture<List<Setting>> requestForGroup(String id) {
        return request(brokerId, GROUP, id);
    }

    /** Returns min.insync.replicas by topic, without the topics for which it cannot be read. Blocks. */
    public Map<String, Integer> minIsrs(Collection<String> topics) {
        Map<String, Integer> all = new HashMap<>();
        for (DescribeConfigsRequestData request : MinIsrs.requests(topics)) {
            Map<String, Integer> some = BrokerClient.await(brokers.send(brokerId, request, MAX_VERSION, MinIsrs::of));
            if (some == null || some.isEmpty()) {
                // ZooKeeper is probably down, and each further request would wait for its timeout too.
                break;
            }
            all.putAll(some);
        }
        return all;
    }

    private CompletableFuture<List<Setting>> request(int broker, byte type, String name) {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData()
                .setResources(List.of(new DescribeConfigsResource()
                        .setResourceType(type)
                        .setResourceName(name)
                        .setConfigurationKeys(null)));
        return brokers.send(broker, request, MAX_VERSION, TopicSettings::read).exceptionally(failure -> List.of());
    }

    private static List<Setting> read(DescribeConfigsResponseData response) {
        return response.results().stream()
                .flatMap(result -> result.configs().stream())
                .map(config ->
                        new Setting(config.name(), config.isSensitive() ? null : config.value(), config.configSource()))
                .toList();
    }
}
