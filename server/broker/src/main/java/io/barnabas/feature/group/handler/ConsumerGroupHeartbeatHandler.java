package io.barnabas.feature.group.handler;

import io.barnabas.common.Time;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.ConsumerGroupHeartbeatRequestData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.group.coordinator.TopicPattern;
import io.barnabas.feature.group.rules.common.GroupRequest;
import io.barnabas.feature.group.rules.consumer.HeartbeatOutcome;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.levels.ClusterFeature;
import io.barnabas.server.levels.ClusterFeatures;
import io.barnabas.server.metadata.MetadataCache;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Handles ConsumerGroupHeartbeat 0 to 1 (KIP-848). It is advertised also while the feature is off, so that clients report an error. */
final class ConsumerGroupHeartbeatHandler implements RequestHandler<ConsumerGroupHeartbeatRequestData> {
    private final GroupCoordinator coordinator;
    private final ClusterFeatures features;
    private final MetadataCache metadata;
    private final Executor background;
    private final Time time;

    /**
     * Creates the handler.
     *
     * @param background compiles and matches regular expressions. A connection has at most one task in it
     */
    ConsumerGroupHeartbeatHandler(
            GroupCoordinator coordinator,
            ClusterFeatures features,
            MetadataCache metadata,
            Executor background,
            Time time) {
        this.coordinator = coordinator;
        this.features = features;
        this.metadata = metadata;
        this.background = background;
        this.time = time;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.CONSUMER_GROUP_HEARTBEAT;
    }

    @Override
    public short maxVersion() {
        return 1;
    }

    @Override
    public void handle(RequestContext context, ConsumerGroupHeartbeatRequestData request) {
        features.throwIfOff(ClusterFeature.CONSUMER_GROUPS, context.clientId());
        GroupPermissions.requireForHeartbeat(context, request.groupId(), request.subscribedTopicNames());
        String regex = request.subscribedTopicRegex();
        if (regex == null || regex.isEmpty()) {
            heartbeat(context, request);
        } else {
            inBackground(context, () -> {
                // Refuses an invalid one before the member has joined.
                var unused = new TopicPattern(regex);
                heartbeat(context, request);
            });
        }
    }

    private void inBackground(RequestContext context, Runnable work) {
        background.execute(() -> {
            try {
                work.run();
            } catch (RuntimeException e) {
                context.fail(e);
            }
        });
    }

    private void heartbeat(RequestContext context, ConsumerGroupHeartbeatRequestData request) {
        GroupRequest from = GroupHandler.requestOf(context, coordinator);
        Consumer<HeartbeatOutcome> reply = outcome -> {
            if (outcome.regexToResolve() == null) {
                context.respond(outcome.response());
            } else {
                inBackground(context, () -> resolve(context, request.groupId(), outcome));
            }
        };
        coordinator.decide(
                request.groupId(),
                (shard, decision) -> LateHeartbeats.unlessLate(
                        shard, context, request.groupId(), request.memberId(), reply, answer -> shard.consumers()
                                .heartbeat(decision, from, request, answer)),
                error -> reply.accept(HeartbeatOutcome.failed(error, null)));
    }

    /**
     * Resolves a regular expression to the topics that the client may describe. The response waits for this, because the permissions of a
     * client can be checked only during its request.
     */
    private void resolve(RequestContext context, String groupId, HeartbeatOutcome outcome) {
        String regex = outcome.regexToResolve();
        MetadataImage image = metadata.image();
        Set<String> topics = new TopicPattern(regex).topicsIn(image, time);
        context.authorizing(() -> {
            topics.removeIf(topic -> !context.isAllowed(AclOperation.DESCRIBE, ResourceType.TOPIC, topic));
            coordinator.decide(
                    groupId,
                    (shard, decision) ->
                            shard.consumers().onRegexResolved(decision, groupId, regex, topics, image.topicsVersion()),
                    // The shard asks again with a later heartbeat.
                    error -> {});
            context.respond(outcome.response());
        });
    }

    @Override
    public ApiMessage errorResponse(
            ConsumerGroupHeartbeatRequestData request, short version, Errors error, String message) {
        return HeartbeatOutcome.failed(error, message).response();
    }
}
