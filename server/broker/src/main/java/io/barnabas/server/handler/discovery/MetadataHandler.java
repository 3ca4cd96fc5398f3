package io.barnabas.server.handler.discovery;

import static io.barnabas.server.handler.ErrorResponses.forEach;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.Node;
import io.barnabas.common.Uuid;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.MetadataRequestData;
import io.barnabas.common.message.MetadataRequestData.MetadataRequestTopic;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseBroker;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseTopic;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.TopicImage;
import io.barnabas.metadata.TopicNames;
import io.barnabas.server.handler.AutoTopicCreation;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.metadata.MetadataWaits;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Metadata 0 to 12: brokers, controller, topics and leaders. Unknown topics are created if the client allows it and
 * auto.create.topics.enable is set. The client then gets LEADER_NOT_AVAILABLE and retries.
 */
public final class MetadataHandler implements RequestHandler<MetadataRequestData> {
    private static final short FIRST_VERSION_WITH_TOPIC_IDS = 10;
    private static final short FIRST_VERSION_BY_TOPIC_ID = 12;
    private static final short FIRST_VERSION_WITH_AUTO_CREATION_FLAG = 4;
    /**
     * How long clients of a broker that has just started wait for the controller's first UpdateMetadata request,
     * milliseconds.
     */
    private static final long FIRST_UPDATE_WAIT_MS = 20_000;

    // Sizes in a response: a topic without its name, and a partition with up to four replicas.
    private static final int TOPIC_BYTES = 32;
    private static final int PARTITION_BYTES = 64;

    private final MetadataCache metadataCache;
    private final MetadataWaits waits;
    private final String clusterId;
    private final AutoTopicCreation autoCreation;

    /**
     * @param waits delays requests that come before the controller has sent the metadata
     * @param autoCreation creates requested topics
     */
    public MetadataHandler(
            MetadataCache metadataCache, MetadataWaits waits, String clusterId, AutoTopicCreation autoCreation) {
        this.metadataCache = metadataCache;
        this.waits = waits;
        this.clusterId = clusterId;
        this.autoCreation = autoCreation;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.METADATA;
    }

    @Override
    public short minVersion() {
        return 0;
    }

    @Override
    public short maxVersion() {
        return 12;
    }

    /** Many clients ask for all topics at once, for example after a broker has failed. */
    @Override
    public long responseBytes(MetadataRequestData request) {
        if (request.topics() != null) {
            return 0;
        }
        long[] bytes = {0};
        metadataCache.image().forEachTopic(topic -> {
            bytes[0] += TOPIC_BYTES + topic.name().length() + (long) PARTITION_BYTES * topic.partitionCount();
        });
        return bytes[0];
    }

    @Override
    public void handle(RequestContext context, MetadataRequestData request) {
        throwIfInvalid(request, context.apiVersion());
        if (!metadataCache.image().brokers().isEmpty()) {
            respond(context, request);
            return;
        }
        // The broker has just started. A short delay is better than a response without brokers and topics.
        waits.await(image -> !image.brokers().isEmpty(), FIRST_UPDATE_WAIT_MS)
                .thenRun(() -> context.authorizing(() -> respond(context, request)));
    }

    @Override
    public ApiMessage errorResponse(MetadataRequestData request, short version, Errors error, String message) {
        return new MetadataResponseData()
                .setTopics(forEach(request.topics(), topic -> new MetadataResponseData.MetadataResponseTopic()
                        .setErrorCode(error.code())
                        .setName(topic.name() == null && version < FIRST_VERSION_BY_TOPIC_ID ? "" : topic.name())
                        .setTopicId(topic.topicId())));
    }

    private void respond(RequestContext context, MetadataRequestData request) {
        MetadataImage image = metadataCache.image();
        MetadataTopics topics = new MetadataTopics(image, context, request.includeTopicAuthorizedOperations());
        MetadataResponseData response = responseOf(image, request, context);
        if (request.topics() == null
                || (context.apiVersion() == 0 && request.topics().isEmpty())) {
            image.forEachTopic(topic -> {
                if (context.isAllowed(AclOperation.DESCRIBE, ResourceType.TOPIC, topic.name())) {
                    response.topics().add(topics.describe(topic));
                }
            });
            context.respond(response);
            return;
        }
        Set<String> unknown = new LinkedHashSet<>(0);
        Set<Object> named = new HashSet<>();
        for (MetadataRequestTopic topic : request.topics()) {
            // Otherwise each repetition of a few bytes would add all partitions of the topic.
            if (named.add(isById(topic) ? topic.topicId() : topic.name())) {
                describe(context, image, topics, topic, response.topics(), unknown);
            }
        }
        if (unknown.isEmpty()) {
            context.respond(response);
        } else {
            respondAboutUnknown(context, request, topics, response, unknown);
        }
    }

    private static boolean isById(MetadataRequestTopic topic) {
        return topic.name() == null || !topic.topicId().equals(Uuid.ZERO_UUID);
    }

    private static void throwIfInvalid(MetadataRequestData request, short version) {
        if (request.topics() == null
                || version < FIRST_VERSION_WITH_TOPIC_IDS
                || version >= FIRST_VERSION_BY_TOPIC_ID) {
            return;
        }
        for (MetadataRequestTopic topic : request.topics()) {
            if (isById(topic)) {
                throw new ApiException(
                        Errors.INVALID_REQUEST, "Topic IDs are not supported in requests of version " + version);
            }
        }
    }

    private MetadataResponseData responseOf(MetadataImage image, MetadataRequestData request, RequestContext context) {
        MetadataResponseData response = new MetadataResponseData();
        if (context.apiVersion() >= 2) {
            response.setClusterId(clusterId);
        }
        if (context.apiVersion() >= 1) {
            response.setControllerId(image.controllerId());
        }
        if (request.includeClusterAuthorizedOperations()) {
            response.setClusterAuthorizedOperations(Permissions.clusterOperations(context));
        }
        for (BrokerRegistration broker : image.brokers().values()) {
            Node node = broker.node(context.listenerName());
            if (node != null) {
                MetadataResponseBroker listed = new MetadataResponseBroker()
                        .setNodeId(broker.id())
                        .setHost(node.host())
                        .setPort(node.port());
                response.brokers().add(context.apiVersion() >= 1 ? listed.setRack(node.rack()) : listed);
            }
        }
        return response;
    }

    private static void describe(
            RequestContext context,
            MetadataImage image,
            MetadataTopics topics,
            MetadataRequestTopic asked,
            List<MetadataResponseTopic> responses,
            Set<String> unknown) {
        if (isById(asked)) {
            String name = image.topicName(asked.topicId());
            TopicImage topic = name == null ? null : image.topic(name);
            if (topic == null) {
                responses.add(topics.failed(asked.topicId(), Errors.UNKNOWN_TOPIC_ID));
            } else if (context.authorize(AclOperation.DESCRIBE, ResourceType.TOPIC, name)) {
                responses.add(topics.describe(topic));
            } else {
                responses.add(topics.failed(asked.topicId(), Errors.TOPIC_AUTHORIZATION_FAILED));
            }
            return;
        }
        if (!context.authorize(AclOperation.DESCRIBE, ResourceType.TOPIC, asked.name())) {
            responses.add(topics.refused(asked.name()));
            return;
        }
        TopicImage topic = image.topic(asked.name());
        if (topic != null) {
            responses.add(topics.describe(topic));
        } else if (InternalTopics.SHARE_GROUP_STATE.equals(asked.name())) {
            // Only share groups create it: until then the cluster may have brokers that cannot coordinate it.
            responses.add(topics.failed(asked.name(), Errors.UNKNOWN_TOPIC_OR_PARTITION));
        } else {
            unknown.add(asked.name());
        }
    }

    private void respondAboutUnknown(
            RequestContext context,
            MetadataRequestData request,
            MetadataTopics topics,
            MetadataResponseData response,
            Set<String> unknown) {
        boolean allowed = autoCreation.isEnabled()
                && (context.apiVersion() < FIRST_VERSION_WITH_AUTO_CREATION_FLAG || request.allowAutoTopicCreation());
        if (!allowed) {
            for (String name : unknown) {
                Errors error =
                        TopicNames.isValid(name) ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.INVALID_TOPIC_EXCEPTION;
                response.topics().add(topics.failed(name, error));
            }
            context.respond(response);
            return;
        }
        if (!Permissions.isClusterAllowed(context, AclOperation.CREATE)) {
            unknown.removeIf(name -> {
                boolean refused = !context.authorize(AclOperation.CREATE, ResourceType.TOPIC, name);
                if (refused) {
                    response.topics().add(topics.refused(name));
                }
                return refused;
            });
        }
        autoCreation
                .create(unknown, context)
                .thenAccept(outcomes -> context.authorizing(() -> {
                    for (Map.Entry<String, Errors> outcome : outcomes.entrySet()) {
                        response.topics().add(topics.failed(outcome.getKey(), outcome.getValue()));
                    }
                    context.respond(response);
                }));
    }
}
