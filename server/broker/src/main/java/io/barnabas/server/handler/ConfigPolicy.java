package io.barnabas.server.handler;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** May veto changes of the settings of topics, brokers and groups ({@code alter.config.policy.class.name}, KIP-133). */
@FunctionalInterface
public interface ConfigPolicy {
    /**
     * Checks a change of one resource's settings. Does not block. A veto fails the future with an {@code ApiException}.
     *
     * @param resourceType the number in the protocol
     * @param name the name of a topic or group, a broker's id, or empty for all brokers
     * @param requested the keys and values in the request. A deletion may have the value null
     * @param overrides all overrides of the resource after the change
     */
    CompletableFuture<Void> check(
            byte resourceType, String name, Map<String, String> requested, Map<String, String> overrides);
}
