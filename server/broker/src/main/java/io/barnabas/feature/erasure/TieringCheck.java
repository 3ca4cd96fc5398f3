package io.barnabas.feature.erasure;

import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.ErasureStore;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.Erasure;
import io.barnabas.metadata.Tiering;
import io.barnabas.server.handler.ConfigCheck;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Refuses the erasure of a tiered topic, and tiered storage for a topic with an open erasure. Two requests at the same time can both pass,
 * and Apache's brokers check nothing. So {@link OpenErasure} does not rely on it.
 */
record TieringCheck(ErasureStore erasures, ConfigStore configs) implements ConfigCheck {
    /** The error for an erasure, or its preview, of a tiered topic. */
    static ApiException refusal(String topic) {
        return new ApiException(
                Errors.INVALID_REQUEST,
                "Records of the tiered topic " + topic + " cannot be erased, because the remote store would keep them."
                        + " Switch its tiering off first, or delete all records below an offset with kafka-delete-records.sh.");
    }

    /** Marks the topics that were tiered. Fails with the {@link #refusal} if one still is. */
    CompletableFuture<List<Erasure.Topic>> checkErasure(List<Erasure.Topic> topics) {
        return Futures.values(topics.stream().map(this::checkErasure).toList());
    }

    /** The setting is read first, so that a switch between the two reads is not missed. */
    private CompletableFuture<Erasure.Topic> checkErasure(Erasure.Topic topic) {
        return configs.read(ConfigEntity.topic(topic.name()))
                .thenCompose(overrides -> {
                    if (Tiering.isOn(overrides)) {
                        throw refusal(topic.name());
                    }
                    return configs.tierLeftMs(topic.name());
                })
                .thenApply(left -> new Erasure.Topic(topic.name(), topic.id(), topic.endOffsets(), left.isPresent()));
    }

    @Override
    public boolean appliesTo(ConfigEntity entity, Set<String> keys) {
        return entity.type().equals(ConfigEntity.TOPICS) && keys.contains(Tiering.TOPIC_SETTING);
    }

    @Override
    public CompletableFuture<Void> check(ConfigEntity entity, Map<String, String> before, Map<String, String> after) {
        if (Tiering.isOn(before) || !Tiering.isOn(after)) {
            return CompletableFuture.completedFuture(null);
        }
        return erasures.open()
                .thenCompose(ids ->
                        Futures.values(ids.stream().map(erasures::summary).toList()))
                .thenAccept(open -> open.stream()
                        .flatMap(Optional::stream)
                        .filter(erasure -> erasure.topicNames().contains(entity.name()))
                        .findFirst()
                        .ifPresent(erasure -> {
                            throw new ApiException(
                                    Errors.INVALID_CONFIG,
                                    "The topic " + entity.name() + " cannot be tiered while its erasure " + erasure.id()
                                            + " is open, because the remote store would keep the records. Wait until it is done.");
                        }));
    }
}
