package io.barnabas.console.cluster;

import io.barnabas.common.message.DescribeConfigsRequestData;
import io.barnabas.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.server.config.ConfigSource;
import io.barnabas.server.link.BrokerClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Asks for the settings of topics and groups, and for those of brokers, which contain their defaults. Thread-safe. */
public final class TopicSettings {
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
        /** The source for people. */
        public String setFor() {
            if (source == ConfigSource.DYNAMIC_TOPIC_CONFIG.id()) {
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
