package io.barnabas.server.handler.admin;

import static io.barnabas.server.handler.ErrorResponses.forEach;

import io.barnabas.common.Uuid;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.message.DeleteTopicsRequestData;
import io.barnabas.common.message.DeleteTopicsRequestData.DeleteTopicState;
import io.barnabas.common.message.DeleteTopicsResponseData;
import io.barnabas.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.TopicAdmin;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.handler.RequestQuota;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.metadata.MetadataWaits;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Handles DeleteTopics 0 to 6, by name or id, at the controller. It responds when the cluster does not know the topics any more, and their
 * names can be used again. A replica that cannot be deleted yet keeps its name in use, but does not fail the request.
 */
public final class DeleteTopicsHandler implements RequestHandler<DeleteTopicsRequestData> {
    private static final short FIRST_VERSION_BY_TOPIC_ID = 6;
    private static final short FIRST_VERSION_WITH_STRICT_QUOTA = 5;
    private static final short FIRST_VERSION_WITH_DELETION_DISABLED = 3;
    private static final long MAX_WAIT_FOR_NAME_MS = 10_000;

    private final TopicAdmin topicAdmin;
    private final MetadataCache metadataCache;
    private final MetadataWaits waits;
    private final BooleanSupplier isController;
    private final boolean deleteTopicEnable;

    /**
     * @param isController whether this broker is the controller now
     * @param deleteTopicEnable delete.topic.enable
     */
    public DeleteTopicsHandler(
            TopicAdmin topicAdmin,
            MetadataCache metadataCache,
            MetadataWaits waits,
            BooleanSupplier isController,
            boolean deleteTopicEnable) {
        this.topicAdmin = topicAdmin;
        this.metadataCache = metadataCache;
        this.waits = waits;
        this.isController = isController;
        this.deleteTopicEnable = deleteTopicEnable;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.DELETE_TOPICS;
    }

    @Override
    public short maxVersion() {
        return 6;
    }

    @Override
    public void handle(RequestContext context, DeleteTopicsRequestData request) {
        if (!isController.getAsBoolean()) {
            throw new ApiException(Errors.NOT_CONTROLLER);
        }
        short version = context.apiVersion();
        if (!deleteTopicEnable) {
            throw new ApiException(
                    version < FIRST_VERSION_WITH_DELETION_DISABLED
                            ? Errors.INVALID_REQUEST
                            : Errors.TOPIC_DELETION_DISABLED);
        }
        MetadataImage image = metadataCache.image();
        List<DeletableTopicResult> results = new ArrayList<>();
        Map<String, DeletableTopicResult> existing = new LinkedHashMap<>();
        List<DeletableTopicResult> named = forEach(requested(request, version), asked -> named(image, asked));
        Predicate<String> describable = Permissions.allowed(
                context, AclOperation.DESCRIBE, ResourceType.TOPIC, named, DeletableTopicResult::name);
        Predicate<String> deletable = Permissions.allowed(
                context, AclOperation.DELETE, ResourceType.TOPIC, named, DeletableTopicResult::name);
        for (DeletableTopicResult result : named) {
            check(result, image, describable, deletable);
            // A topic that is named twice is deleted once, and both get the same answer.
            DeletableTopicResult first =
                    result.errorCode() == Errors.NONE.code() ? existing.putIfAbsent(result.name(), result) : null;
            results.add(first == null ? result : first);
        }
        RequestQuota quota = context.quota();
        if (quota.limitsMutations()) {
            existing.values().removeIf(result -> isRefused(result, image, quota, version));
        }
        Map<String, CompletableFuture<Optional<Uuid>>> deletions = topicAdmin.deleteTopics(existing.keySet());
        Futures.allSettled(deletions.values())
                .thenCompose(nothing -> {
                    deletions.forEach((name, deletion) -> note(existing.get(name), deletion));
                    return awaitAbsence(existing.values(), image, request.timeoutMs());
                })
                .whenComplete((nothing, failure) -> {
                    if (failure != null) {
                        context.fail(Futures.cause(failure));
                    } else {
                        context.respond(new DeleteTopicsResponseData().setResponses(results));
                    }
                });
    }

    @Override
    public ApiMessage errorResponse(DeleteTopicsRequestData request, short version, Errors error, String message) {
        return new DeleteTopicsResponseData()
                .setResponses(forEach(
                        requested(request, version), topic -> new DeleteTopicsResponseData.DeletableTopicResult()
                                .setName(topic.name())
                                .setTopicId(topic.topicId())
                                .setErrorCode(error.code())
                                .setErrorMessage(message)));
    }

    private static List<DeleteTopicState> requested(DeleteTopicsRequestData request, short version) {
        if (version >= FIRST_VERSION_BY_TOPIC_ID) {
            return request.topics();
        }
        List<DeleteTopicState> asked = new ArrayList<>(request.topicNames().size());
        request.topicNames().forEach(name -> asked.add(new DeleteTopicState().setName(name)));
        return asked;
    }

    /** The requested topic with its name, null if no topic has the id. */
    private static DeletableTopicResult named(MetadataImage image, DeleteTopicState asked) {
        boolean byId = !asked.topicId().equals(Uuid.ZERO_UUID);
        if (byId && asked.name() != null) {
            throw new ApiException(Errors.INVALID_REQUEST, "Topic name and topic ID can not both be specified.");
        }
        String name = byId ? image.topicName(asked.topicId()) : asked.name();
        return new DeletableTopicResult().setName(name).setTopicId(asked.topicId());
    }

    /** Sets the error of a topic that cannot be deleted. An id is no secret, but its topic's name can be one. */
    private static void check(
            DeletableTopicResult result,
            MetadataImage image,
            Predicate<String> describable,
            Predicate<String> deletable) {
        boolean byId = !result.topicId().equals(Uuid.ZERO_UUID);
        String name = result.name();
        if (name == null && byId) {
            result.setErrorCode(Errors.UNKNOWN_TOPIC_ID.code());
        } else if (name == null) {
            result.setErrorCode(Errors.INVALID_REQUEST.code())
                    .setErrorMessage("Neither topic name nor id were specified.");
        } else if (byId && !describable.test(name)) {
            result.setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code()).setName(null);
        } else if (!deletable.test(name)) {
            result.setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code());
        } else if (image.topic(name) == null) {
            result.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
        } else {
            result.setTopicId(image.topicId(name));
        }
    }

    /** Whether the client has to wait first, because it exceeds its quota (KIP-599). */
    private static boolean isRefused(
            DeletableTopicResult result, MetadataImage image, RequestQuota quota, short version) {
        int partitions = image.topic(result.name()).partitionCount();
        if (quota.admitMutation(partitions, version >= FIRST_VERSION_WITH_STRICT_QUOTA)) {
            return false;
        }
        result.setErrorCode(Errors.THROTTLING_QUOTA_EXCEEDED.code())
                .setErrorMessage(Errors.THROTTLING_QUOTA_EXCEEDED.message());
        return true;
    }

    private static void note(DeletableTopicResult result, CompletableFuture<Optional<Uuid>> deletion) {
        Throwable failure = deletion.handle((id, thrown) -> thrown).join();
        if (failure != null) {
            result.setErrorCode(Errors.forException(failure).code())
                    .setErrorMessage(Futures.cause(failure).getMessage());
        }
    }

    private CompletableFuture<Void> awaitAbsence(
            Iterable<DeletableTopicResult> results, MetadataImage before, long timeoutMs) {
        List<CompletableFuture<Void>> ends = new ArrayList<>();
        for (DeletableTopicResult result : results) {
            if (result.errorCode() != Errors.NONE.code()) {
                continue;
            }
            Uuid id = result.topicId();
            String name = result.name();
            ends.add(waits.await(image -> isGone(image, name, id), timeoutMs).thenAccept(gone -> {
                if (!gone) {
                    result.setErrorCode(Errors.REQUEST_TIMED_OUT.code());
                }
            }));
            if (timeoutMs > 0 && areAllReplicasLive(before, name)) {
                // Half of the time, so that the client still gets the answer.
                ends.add(topicAdmin.awaitDeletion(name, Math.min(timeoutMs / 2, MAX_WAIT_FOR_NAME_MS)));
            }
        }
        return Futures.allSettled(ends);
    }

    private static boolean areAllReplicasLive(MetadataImage image, String name) {
        return image.topic(name).partitions().stream()
                .allMatch(partition -> image.brokers().keySet().containsAll(partition.replicas()));
    }

    /** Whether the topic is deleted, or already created again with the same name. */
    private static boolean isGone(MetadataImage image, String name, Uuid id) {
        return image.topic(name) == null || !image.topicId(name).equals(id);
    }
}
