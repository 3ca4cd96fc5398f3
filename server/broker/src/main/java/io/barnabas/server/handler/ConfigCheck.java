package io.barnabas.server.handler;

import io.barnabas.metadata.ConfigEntity;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A feature's check of a change of settings. It runs after the validation and the policy, and before the change is stored. */
public interface ConfigCheck {
    /** Whether a request that names these keys needs the check. */
    boolean appliesTo(ConfigEntity entity, Set<String> keys);

    /**
     * Checks the permissions that the change needs beyond AlterConfigs. It runs before the policy and all checks, and must not block.
     *
     * @return the overrides to store, to which it may add what it has found. Fails with the error for the client
     */
    default CompletableFuture<Map<String, String>> authorize(
            RequestContext context, ConfigEntity entity, Map<String, String> after) {
        return CompletableFuture.completedFuture(after);
    }

    /**
     * Checks the change of an entity's overrides. It must not block.
     *
     * @return fails with the error for the client
     */
    default CompletableFuture<Void> check(ConfigEntity entity, Map<String, String> before, Map<String, String> after) {
        return CompletableFuture.completedFuture(null);
    }

    /** Does what must precede the change, after all checks have passed. A request that only validates skips it. It must not block. */
    default CompletableFuture<Void> prepare(
            ConfigEntity entity, Map<String, String> before, Map<String, String> after) {
        return CompletableFuture.completedFuture(null);
    }
}
