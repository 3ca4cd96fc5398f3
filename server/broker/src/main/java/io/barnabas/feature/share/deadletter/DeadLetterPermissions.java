package io.barnabas.feature.share.deadletter;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.Sanitizer;
import io.barnabas.server.config.keys.DeadLetterConfigs;
import io.barnabas.server.handler.ConfigCheck;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Lets a client set a dead-letter topic only if it could copy the records itself: with Write on that topic, and Read on the group's topics.
 * It stores a {@link DeadLetterGrant}, with which {@link DeadLetterSources} checks the topics that the group subscribes to later.
 *
 * @param topicsOfGroup finds the topics that a group consumes. It may miss some, which then count as later ones
 */
public record DeadLetterPermissions(Function<String, CompletableFuture<List<String>>> topicsOfGroup)
        implements ConfigCheck {
    /** The grant is among the keys, because a client could otherwise delete it, and a group without one is not checked. */
    private static final List<String> KEYS =
            List.of(DeadLetterConfigs.TOPIC_NAME, DeadLetterConfigs.COPY_RECORD, DeadLetterConfigs.GRANT);

    @Override
    public boolean appliesTo(ConfigEntity entity, Set<String> keys) {
        return entity.type().equals(ConfigEntity.GROUPS) && KEYS.stream().anyMatch(keys::contains);
    }

    @Override
    public CompletableFuture<Map<String, String>> authorize(
            RequestContext context, ConfigEntity group, Map<String, String> after) {
        Map<String, String> overrides = new HashMap<>(after);
        overrides.remove(DeadLetterConfigs.GRANT);
        String target = DeadLetterTopics.nameIn(after);
        if (target.isEmpty() || !Permissions.areChecked(context)) {
            return CompletableFuture.completedFuture(overrides);
        }
        return topicsOfGroup
                .apply(Sanitizer.desanitize(group.name()))
                .thenApplyAsync(
                        sources -> {
                            throwIfDenied(context, target, sources);
                            overrides.put(
                                    DeadLetterConfigs.GRANT,
                                    DeadLetterGrant.of(context, sources).encode());
                            return overrides;
                        },
                        context::authorizing);
    }

    private static void throwIfDenied(RequestContext context, String target, List<String> sources) {
        if (!context.authorize(AclOperation.WRITE, ResourceType.TOPIC, target)
                || !sources.stream()
                        .allMatch(topic -> context.authorize(AclOperation.READ, ResourceType.TOPIC, topic))) {
            // It names no source, because the client may not be allowed to know them.
            throw Errors.TOPIC_AUTHORIZATION_FAILED.exception("To send dead letters to '" + target
                    + "', you need Write on that topic, and Read on all topics that the group consumes.");
        }
    }
}
