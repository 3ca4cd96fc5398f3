package io.barnabas.feature.balancer;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.barnabas.common.concurrent.Futures;
import io.barnabas.diagnosis.MinIsrs;
import io.barnabas.metadata.ConfigEntity;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The min.insync.replicas that applies to topics. Without a setting of the topic it is the highest default of the live brokers, because
 * each leader applies its own default.
 *
 * @param byTopic leaves out a topic that needs the default, if a broker has not described its default
 */
record MinIsrLimits(Map<String, Integer> byTopic) {
    /** Reads the current values. It sends nothing if there are no topics. */
    static CompletableFuture<MinIsrLimits> find(BalancerParts parts, Set<String> topics) {
        Map<String, Integer> values = new HashMap<>();
        MinIsrLimits limits = new MinIsrLimits(values);
        if (topics.isEmpty()) {
            return completedFuture(limits);
        }
        Map<String, CompletableFuture<Map<String, String>>> reads = new HashMap<>();
        return parts.loop()
                .adopt(parts.configs().sync())
                .thenCompose(nothing -> {
                    topics.forEach(topic -> reads.put(topic, parts.configs().read(ConfigEntity.topic(topic))));
                    return parts.loop().adopt(Futures.all(reads.values()));
                })
                .thenCompose(nothing -> {
                    reads.forEach((topic, read) -> {
                        String own = read.join().get(MinIsrs.SETTING);
                        if (own != null) {
                            values.put(topic, Integer.valueOf(own.trim()));
                        }
                    });
                    return values.size() == topics.size()
                            ? completedFuture(null)
                            : addDefault(parts.calls(), topics, values);
                })
                .thenApply(nothing -> limits);
    }

    private static CompletableFuture<Void> addDefault(
            ClusterCalls calls, Set<String> topics, Map<String, Integer> values) {
        return calls.brokerSetting(MinIsrs.SETTING).thenAccept(defaults -> {
            if (defaults.keySet().containsAll(calls.metadata().brokers().keySet())) {
                defaults.values().stream()
                        .mapToInt(value -> Integer.parseInt(value.trim()))
                        .max()
                        .ifPresent(highest -> topics.forEach(topic -> values.putIfAbsent(topic, highest)));
            }
        });
    }

    /** Whether a topic is known to need no more in-sync replicas than these. */
    boolean allow(String topic, int replicas) {
        return byTopic.getOrDefault(topic, Integer.MAX_VALUE) <= replicas;
    }
}
