package io.barnabas.feature;

import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.handler.ApiServices;
import io.barnabas.server.handler.ConfigCheck;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.handler.RequestObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A service that a broker runs on top of its partitions. The broker calls each method at most once, and none of them may block.
 * The order of the life cycle is {@link #beforeLogsLoad}, {@link #onLogsLoaded}, {@link #onRegistered}, {@link #start}, {@link #loaded},
 * {@link #stop}.
 */
public interface Feature {
    /** Names the state that the feature reads at the start, for the error message if it cannot. */
    default String stateName() {
        return "the state of " + getClass().getSimpleName();
    }

    /** Reads the state that logs need while they load. Only a feature that is created before the logs load gets this call. */
    default CompletableFuture<Void> beforeLogsLoad() {
        return CompletableFuture.completedFuture(null);
    }

    /** Called after {@link #beforeLogsLoad}, when the logs are loaded. The broker is not registered yet. */
    default void onLogsLoaded() {}

    /** Creates the handlers of the feature's APIs. */
    List<RequestHandler<?>> handlers(ApiServices services);

    /** The feature's observers, which see every request of every API. */
    default List<RequestObserver> observers() {
        return List.of();
    }

    /** The feature's checks of changes of settings. */
    default List<ConfigCheck> configChecks() {
        return List.of();
    }

    /** The names that the broker publishes with its registration, so that the cluster knows which brokers serve the feature. */
    default List<String> offered(KafkaConfig config) {
        return List.of();
    }

    /** Reads what has changed until the broker was registered. The broker takes no role before the result is complete. */
    default CompletableFuture<Void> onRegistered() {
        return CompletableFuture.completedFuture(null);
    }

    /** Starts the feature. The broker is registered and takes part in controller elections. */
    default void start(ApiServices services) {}

    /** Completes when the feature has read its state. The broker serves no request before that. */
    default CompletableFuture<Void> loaded() {
        return CompletableFuture.completedFuture(null);
    }

    /** Stops the feature, even if it has not started. The fetchers have stopped, and logs and links are still open. */
    default void stop() {}
}
