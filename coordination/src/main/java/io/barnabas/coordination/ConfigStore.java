package io.barnabas.coordination;

import io.barnabas.metadata.ConfigEntity;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/**
 * Dynamic configuration of topics, brokers, users, clients, ips and groups. Futures fail with a {@link
 * CoordinationException} if the store refuses a request or does not answer.
 */
public interface ConfigStore {
    /** Receives every change, including this broker's own. It is called on the store's thread and must only enqueue. */
    @FunctionalInterface
    interface ConfigChangeListener {
        /**
         * Called when the overrides of an entity have changed.
         *
         * @param configs all current overrides of the entity; empty if it has none or was deleted
         */
        void onConfigChange(ConfigEntity entity, Map<String, String> configs);

        /**
         * Called when this broker may have missed changes. The listener reads again what it follows.
         *
         * @return if it fails, this method is called again after a pause
         */
        default CompletableFuture<Void> onMissedChanges() {
            return CompletableFuture.completedFuture(null);
        }
    }

    /** Lets later reads see all that other brokers have written so far, also if this broker's server of the store lags. */
    default CompletableFuture<Void> sync() {
        return CompletableFuture.completedFuture(null);
    }

    /** The entity's overrides; empty when it has none. */
    CompletableFuture<Map<String, String>> read(ConfigEntity entity);

    /** The time (ms) at which one of our brokers has last switched a topic's tiered storage off; empty if none has. */
    default CompletableFuture<OptionalLong> tierLeftMs(String topic) {
        return CompletableFuture.completedFuture(OptionalLong.empty());
    }

    /**
     * All entities of a type that have overrides written down.
     *
     * @param type {@code topics}, {@code brokers}, ..., or {@code users/alice/clients} for the client ids of a user
     */
    CompletableFuture<Map<ConfigEntity, Map<String, String>>> readAll(String type);

    /**
     * Changes the overrides of a resource and notifies all brokers. After a concurrent write, the change is applied
     * again, so it must depend on its argument only. An exception from it fails the future.
     *
     * @return the overrides written; fails with REQUEST_TIMED_OUT if there are too many concurrent changes
     */
    CompletableFuture<Map<String, String>> alter(ConfigEntity entity, UnaryOperator<Map<String, String>> change);

    /** Adds a listener and, with the first one, begins to watch for changes. Changes made before are not replayed. */
    void addListener(ConfigChangeListener listener);
}
