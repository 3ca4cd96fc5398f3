package io.barnabas.feature.tier;

import io.barnabas.coordination.TierRegistry;
import io.barnabas.feature.Feature;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.Tiering;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.handler.ApiServices;
import io.barnabas.server.handler.ConfigCheck;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.storage.log.LogConfigKeys;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Publishes that this broker has the built-in store, and refuses to tier a topic while another one does not reach it. */
public record BuiltInStoreFeature(TierRegistry registry) implements Feature, ConfigCheck {
    @Override
    public List<RequestHandler<?>> handlers(ApiServices services) {
        return List.of();
    }

    @Override
    public List<String> offered(KafkaConfig config) {
        return List.of(TierRegistry.FEATURE);
    }

    @Override
    public List<ConfigCheck> configChecks() {
        return List.of(this);
    }

    @Override
    public boolean appliesTo(ConfigEntity entity, Set<String> keys) {
        return keys.contains(LogConfigKeys.REMOTE_STORAGE_ENABLE);
    }

    @Override
    public CompletableFuture<Void> check(ConfigEntity entity, Map<String, String> before, Map<String, String> after) {
        return Tiering.isOn(after) && !Tiering.isOn(before)
                ? registry.checkBrokers()
                : CompletableFuture.completedFuture(null);
    }
}
