package io.barnabas.server.handler.discovery;

import static io.barnabas.server.handler.ErrorResponses.forEach;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.Node;
import io.barnabas.common.Time;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.FindCoordinatorRequestData;
import io.barnabas.common.message.FindCoordinatorResponseData;
import io.barnabas.common.message.FindCoordinatorResponseData.Coordinator;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.handler.AutoTopicCreation;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.metadata.MetadataWaits;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * FindCoordinator 0 to 6, with several keys from version 4 on (KIP-699). A group's coordinator is the leader of its
 * partition of {@code __consumer_offsets}, and a transactional id's coordinator that of {@code __transaction_state}.
 * The first request creates the topic.
 */
public final class FindCoordinatorHandler implements RequestHandler<FindCoordinatorRequestData> {
    private static final int NO_NODE = -1;

    private static final short FIRST_BATCHED_VERSION = 4;
    private static final short FIRST_VERSION_WITH_MESSAGE = 1;
    /** The error message of versions 1 to 3 if there is no error. */
    private static final String NO_ERROR = "NONE";

    private static final byte GROUP = 0;
    private static final byte TRANSACTION = 1;

    /**
     * A type of coordinator: its topic and the function that maps a key to a partition.
     *
     * @param topic the topic whose partitions' leaders are the coordinators
     * @param partitionOf returns the partition that keeps a key
     * @param creation creates the topic when it is not there
     */
    private record Kind(String topic, ToIntFunction<String> partitionOf, CoordinatorTopic creation) {}

    private final MetadataCache metadataCache;
    private final Kind groups;
    private final Kind transactions;

    /**
     * @param groups maps a group id to its partition
     * @param transactions maps a transactional id to its partition
     */
    public FindCoordinatorHandler(
            MetadataCache metadataCache,
            MetadataWaits waits,
            AutoTopicCreation autoCreation,
            KafkaConfig config,
            ToIntFunction<String> groups,
            ToIntFunction<String> transactions) {
        Function<CoordinatorTopic.Kind, CoordinatorTopic> creation =
                kind -> new CoordinatorTopic(kind, autoCreation, metadataCache, waits, config, Time.SYSTEM);
        this.metadataCache = metadataCache;
        this.groups = new Kind(InternalTopics.GROUP_METADATA, groups, creation.apply(CoordinatorTopic.Kind.OFFSETS));
        this.transactions = new Kind(
                InternalTopics.TRANSACTION_STATE, transactions, creation.apply(CoordinatorTopic.Kind.TRANSACTIONS));
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.FIND_COORDINATOR;
    }

    @Override
    public short maxVersion() {
        return 6;
    }

    @Override
    public void handle(RequestContext context, FindCoordinatorRequestData request) {
        Kind kind = kindOf(request.keyType());
        List<String> keys =
                context.apiVersion() < FIRST_BATCHED_VERSION ? List.of(request.key()) : request.coordinatorKeys();
        Predicate<String> allowed = allowed(context, kind, keys);
        if (kind != null
                && metadataCache.image().topic(kind.topic()) == null
                && keys.stream().anyMatch(allowed)) {
            CompletableFuture<Void> created = kind.creation().create();
            created.whenComplete((nothing, failure) -> respond(context, request, allowed));
        } else {
            respond(context, request, allowed);
        }
    }

    @Override
    public ApiMessage errorResponse(FindCoordinatorRequestData request, short version, Errors error, String message) {
        if (version < FIRST_BATCHED_VERSION) {
            FindCoordinatorResponseData response = new FindCoordinatorResponseData()
                    .setErrorCode(error.code())
                    .setNodeId(NO_NODE)
                    .setPort(NO_NODE);
            return version < FIRST_VERSION_WITH_MESSAGE ? response : response.setErrorMessage(message);
        }
        return new FindCoordinatorResponseData()
                .setCoordinators(forEach(request.coordinatorKeys(), key -> noCoordinator(key, error, message)));
    }

    /** The response for a key whose coordinator is unknown. */
    private static Coordinator noCoordinator(String key, Errors error, String message) {
        return new Coordinator()
                .setKey(key)
                .setErrorCode(error.code())
                .setErrorMessage(message)
                .setNodeId(NO_NODE)
                .setPort(NO_NODE);
    }

    private Kind kindOf(byte keyType) {
        return switch (keyType) {
            case GROUP -> groups;
            case TRANSACTION -> transactions;
            default -> null;
        };
    }

    private Predicate<String> allowed(RequestContext context, Kind kind, List<String> keys) {
        if (kind == null) {
            return key -> true;
        }
        ResourceType type = kind == transactions ? ResourceType.TRANSACTIONAL_ID : ResourceType.GROUP;
        return Permissions.allowed(context, AclOperation.DESCRIBE, type, keys, Function.identity());
    }

    private void respond(RequestContext context, FindCoordinatorRequestData request, Predicate<String> allowed) {
        MetadataImage image = metadataCache.image();
        if (context.apiVersion() >= FIRST_BATCHED_VERSION) {
            List<Coordinator> coordinators =
                    new ArrayList<>(request.coordinatorKeys().size());
            for (String key : request.coordinatorKeys()) {
                coordinators.add(
                        allowed.test(key)
                                ? find(image, key, request.keyType(), context.listenerName())
                                : noCoordinator(key, refusal(request.keyType()), ""));
            }
            context.respond(new FindCoordinatorResponseData().setCoordinators(coordinators));
            return;
        }
        Errors refusal = refusal(request.keyType());
        Coordinator only = allowed.test(request.key())
                ? find(image, request.key(), request.keyType(), context.listenerName())
                : noCoordinator(request.key(), refusal, refusal.message());
        FindCoordinatorResponseData response = new FindCoordinatorResponseData()
                .setErrorCode(only.errorCode())
                .setNodeId(only.nodeId())
                .setHost(only.host())
                .setPort(only.port());
        context.respond(
                context.apiVersion() < FIRST_VERSION_WITH_MESSAGE
                        ? response
                        : response.setErrorMessage(
                                only.errorCode() == Errors.NONE.code() ? NO_ERROR : only.errorMessage()));
    }

    private static Errors refusal(byte keyType) {
        return keyType == TRANSACTION
                ? Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED
                : Errors.GROUP_AUTHORIZATION_FAILED;
    }

    private Coordinator find(MetadataImage image, String key, byte keyType, String listenerName) {
        Kind kind = kindOf(keyType);
        if (kind == null) {
            return noCoordinator(key, Errors.INVALID_REQUEST, Errors.INVALID_REQUEST.message());
        }
        PartitionImage partition =
                image.partition(kind.topic(), kind.partitionOf().applyAsInt(key));
        BrokerRegistration leader = partition == null ? null : image.brokers().get(partition.leader());
        Node node = leader == null ? null : leader.node(listenerName);
        if (node == null) {
            return noCoordinator(key, Errors.COORDINATOR_NOT_AVAILABLE, Errors.COORDINATOR_NOT_AVAILABLE.message());
        }
        return new Coordinator()
                .setKey(key)
                .setNodeId(leader.id())
                .setHost(node.host())
                .setPort(node.port());
    }
}
