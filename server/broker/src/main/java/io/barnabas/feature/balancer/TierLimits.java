package io.barnabas.feature.balancer;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.barnabas.common.concurrent.Loop;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.Tiering;
import io.barnabas.storage.tier.MetadataRecords;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tiered topics, and the brokers that must not get their replicas.
 *
 * @param topics empty if no broker is barred
 * @param brokers the brokers that are known to lack tiered storage
 */
record TierLimits(Set<String> topics, Set<Integer> brokers) {
    private static final TierLimits NONE = new TierLimits(Set.of(), Set.of());

    /** Finds the limits. A cluster without the metadata topic has no tiered storage, and is spared the requests. */
    static CompletableFuture<TierLimits> find(ClusterCalls calls, ConfigStore configs, Loop loop) {
        if (calls.metadata().topic(MetadataRecords.TOPIC) == null) {
            return completedFuture(NONE);
        }
        return calls.brokerSetting(Tiering.BROKER_SETTING)
                .thenApply(values -> values.keySet().stream()
                        .filter(id -> "false".equals(values.get(id)))
                        .collect(Collectors.toCollection(TreeSet::new)))
                .thenCompose(brokers -> brokers.isEmpty()
                        ? completedFuture(NONE)
                        : loop.adopt(configs.readAll(ConfigEntity.TOPICS)).thenApply(all -> {
                            Set<String> topics = all.entrySet().stream()
                                    .filter(topic -> Tiering.isOn(topic.getValue()))
                                    .map(topic -> topic.getKey().name())
                                    .collect(Collectors.toSet());
                            return topics.isEmpty() ? NONE : new TierLimits(topics, brokers);
                        }));
    }

    /** Adds the brokers that must not get a replica of the topic to those that are barred for other reasons. */
    Set<Integer> barred(String topic, Set<Integer> others) {
        return topics.contains(topic)
                ? Stream.concat(others.stream(), brokers.stream()).collect(Collectors.toSet())
                : others;
    }
}
