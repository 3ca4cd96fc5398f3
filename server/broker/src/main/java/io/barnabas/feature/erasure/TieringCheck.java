package io.barnabas.feature.erasure;

import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.ErasureStore;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.Tiering;
import io.barnabas.server.handler.ConfigCheck;
import java.util.Collection;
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
                        + " kafka-delete-records.sh deletes all records below an offset, also there.");
    }

    /** Fails with the {@link #refusal} if one of these topics is tiered. */
    CompletableFuture<Void> checkErasure(Collection<String> topics) {
        return Futures.all(topics.stream()
                .map(topic -> configs.read(ConfigEntity.topic(topic)).thenAccept(overrides -> {
                    if (Tiering.isOn(overrides)) {
                        throw refusal(topic);
                    }
                }))
                .toList());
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
