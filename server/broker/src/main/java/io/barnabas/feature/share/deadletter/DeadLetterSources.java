package io.barnabas.feature.share.deadletter;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.config.keys.DeadLetterConfigs;
import io.barnabas.server.plugin.PluginHost;
import io.barnabas.server.security.Authorizer;
import io.barnabas.server.security.Authorizer.Audit;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Decides whether the records of a topic may become dead letters, by the group's {@link DeadLetterGrant}. Otherwise a client could set a
 * dead-letter topic before the group subscribes to a topic that the client may not read.
 *
 * @param plugins has the threads for a third-party authorizer; can be null without one
 */
public record DeadLetterSources(Authorizer authorizer, PluginHost plugins) {
    /**
     * Checks a source topic. It does not block. Settings that were stored without an authorizer, or by a release without grants, allow
     * every topic.
     *
     * @param overrides the group's stored settings
     * @return fails with TOPIC_AUTHORIZATION_FAILED if the records must not be copied
     */
    CompletableFuture<Void> check(String source, Map<String, String> overrides) {
        String stored = overrides.get(DeadLetterConfigs.GRANT);
        DeadLetterGrant grant = stored == null ? null : DeadLetterGrant.decode(stored);
        if (grant == null || grant.topics().contains(source)) {
            return CompletableFuture.completedFuture(null);
        }
        Supplier<Boolean> mayRead =
                () -> authorizer.authorize(grant, AclOperation.READ, ResourceType.TOPIC, source, Audit.HIDDEN);
        CompletableFuture<Boolean> decision = authorizer.mayBlock()
                ? plugins.pool("dead-letters").submit(mayRead)
                : CompletableFuture.completedFuture(mayRead.get());
        return decision.thenAccept(isAllowed -> {
            if (!isAllowed) {
                throw Errors.TOPIC_AUTHORIZATION_FAILED.exception(grant.principal()
                        + " has set the dead-letter topic, but may not read '" + source + "'. Set "
                        + DeadLetterConfigs.TOPIC_NAME + " again as a user who may.");
            }
        });
    }
}
