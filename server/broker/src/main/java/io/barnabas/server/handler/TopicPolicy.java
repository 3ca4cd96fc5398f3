package io.barnabas.server.handler;

import io.barnabas.coordination.TopicAdmin.CreatedTopic;
import io.barnabas.coordination.TopicAdmin.NewTopic;
import java.util.concurrent.CompletableFuture;

/** May veto new topics ({@code create.topic.policy.class.name}, KIP-108). */
@FunctionalInterface
public interface TopicPolicy {
    /**
     * Checks a new topic. Does not block. A veto fails the future with an {@code ApiException}.
     *
     * @param valid the topic with the broker's defaults, as it would be created
     */
    CompletableFuture<Void> check(NewTopic wanted, CreatedTopic valid);
}
