package io.barnabas.feature.erasure;

import io.barnabas.common.NewerFormatException;
import io.barnabas.common.Uuid;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.message.DescribeErasuresRequestData;
import io.barnabas.common.message.DescribeErasuresResponseData;
import io.barnabas.common.message.DescribeErasuresResponseData.DescribedErasure;
import io.barnabas.common.message.EraseRecordsRequestData;
import io.barnabas.common.message.EraseRecordsResponseData;
import io.barnabas.common.message.PreviewErasureRequestData;
import io.barnabas.common.message.PreviewErasureResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.Erasure;
import io.barnabas.server.handler.PrivateHandler;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.metadata.MetadataCache;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Stream;

/** Handles PreviewErasure, EraseRecords and DescribeErasures. */
public final class ErasureHandlers {
    private final ErasureRequests requests;
    private final MetadataCache metadata;
    private final Executor slowWork;
    private final Loop loop;

    private ErasureHandlers(ErasureRequests requests, MetadataCache metadata, Executor slowWork, Loop loop) {
        this.requests = requests;
        this.metadata = metadata;
        this.slowWork = slowWork;
        this.loop = loop;
    }

    /**
     * Creates the handlers.
     *
     * @param slowWork may wait for the disk
     * @param loop limits the wait for the store
     */
    public static List<RequestHandler<?>> of(
            ErasureRequests requests, MetadataCache metadata, Executor slowWork, Loop loop) {
        ErasureHandlers handlers = new ErasureHandlers(requests, metadata, slowWork, loop);
        return List.of(
                new PrivateHandler<>(
                        ApiKeys.PREVIEW_ERASURE, handlers::preview, (error, message) -> new PreviewErasureResponseData()
                                .setErrorCode(error.code())
                                .setErrorMessage(message)),
                new PrivateHandler<>(
                        ApiKeys.ERASE_RECORDS, handlers::erase, (error, message) -> new EraseRecordsResponseData()
                                .setErrorCode(error.code())
                                .setErrorMessage(message)),
                new PrivateHandler<>(
                        ApiKeys.DESCRIBE_ERASURES,
                        handlers::describe,
                        (error, message) -> new DescribeErasuresResponseData()
                                .setErrorCode(error.code())
                                .setErrorMessage(message)));
    }

    private CompletableFuture<? extends ApiMessage> preview(RequestContext context, PreviewErasureRequestData request) {
        if (!context.isAllowed(AclOperation.READ, ResourceType.TOPIC, request.topic())) {
            requireDelete(context, List.of(request.topic()));
        }
        return CompletableFuture.supplyAsync(() -> requests.preview(request), slowWork);
    }

    private CompletableFuture<? extends ApiMessage> erase(RequestContext context, EraseRecordsRequestData request) {
        String principal = context.principal().toString();
        if (request.acceptRestored()) {
            requireDelete(context, request.topics());
            return CompletableFuture.supplyAsync(
                    () -> new EraseRecordsResponseData()
                            .setAccepted(requests.acceptRestored(Set.copyOf(request.topics()), principal)),
                    slowWork);
        }
        if (!request.abandon()) {
            requireDelete(context, request.topics());
            return stored(requests.erase(request, principal)).thenApply(nothing -> new EraseRecordsResponseData());
        }
        return authorizing(context, find(context, request.id()), found -> {
                    Erasure erasure = found.orElseThrow(() ->
                            new ApiException(Errors.INVALID_REQUEST, "There is no erasure " + request.id() + "."));
                    requireDelete(context, erasure.topicNames());
                    return erasure;
                })
                .thenCompose(erasure -> stored(requests.abandon(erasure, principal)))
                .thenApply(nothing -> new EraseRecordsResponseData());
    }

    private CompletableFuture<? extends ApiMessage> describe(
            RequestContext context, DescribeErasuresRequestData request) {
        CompletableFuture<List<DescribedErasure>> none = CompletableFuture.completedFuture(List.of());
        CompletableFuture<List<DescribedErasure>> described = none;
        if (!request.id().equals(Uuid.ZERO_UUID)) {
            described = find(context, request.id())
                    .thenCompose(found -> found.map(erasure -> stored(requests.describeReplicas(erasure)))
                            .orElse(none));
        } else if (maySeeAnyTopic(context)) {
            described = authorizing(context, stored(requests.describeAll()), all -> all.stream()
                    .filter(each -> maySee(context, each.topics()))
                    .toList());
        }
        return described.thenApply(erasures -> new DescribeErasuresResponseData().setErasures(erasures));
    }

    /** Finds an erasure. The result is empty also if the client may not see it. */
    private CompletableFuture<Optional<Erasure>> find(RequestContext context, Uuid id) {
        return maySeeAnyTopic(context)
                ? authorizing(
                        context,
                        stored(requests.find(id)),
                        found -> found.filter(each -> maySee(context, each.topicNames())))
                : CompletableFuture.completedFuture(Optional.empty());
    }

    /**
     * Whether the client may see any topic, which keeps clients without any permission away from the store. The check by resource type
     * covers deleted topics. It is not enough, because it ignores the operations that imply Describe, and not every plugin supports it.
     */
    private boolean maySeeAnyTopic(RequestContext context) {
        return metadata.image().topicNames().stream().anyMatch(topic -> maySee(context, List.of(topic)))
                || Stream.of(AclOperation.DESCRIBE, AclOperation.DELETE).anyMatch(operation -> context.authorizer()
                        .authorizeByResourceType(context, operation, ResourceType.TOPIC));
    }

    private static boolean maySee(RequestContext context, List<String> topics) {
        return topics.stream().allMatch(topic -> context.isAllowed(AclOperation.DESCRIBE, ResourceType.TOPIC, topic));
    }

    private static void requireDelete(RequestContext context, List<String> topics) {
        for (String topic : topics) {
            if (!context.authorize(AclOperation.DELETE, ResourceType.TOPIC, topic)) {
                throw new ApiException(
                        Errors.TOPIC_AUTHORIZATION_FAILED, "An erasure needs Delete on the topic " + topic + ".");
            }
        }
    }

    /** Continues on a thread that may call the authorizer. */
    private static <T, R> CompletableFuture<R> authorizing(
            RequestContext context, CompletableFuture<T> read, Function<T, R> check) {
        return read.thenApplyAsync(check, context::authorizing);
    }

    /**
     * Limits the wait for the store, and maps its failures to REQUEST_TIMED_OUT. That error is retriable, because a client may repeat each
     * of these requests.
     */
    private <T> CompletableFuture<T> stored(CompletableFuture<T> call) {
        return loop.adopt(call).exceptionally(thrown -> {
            Throwable cause = Futures.cause(thrown);
            throw cause instanceof ApiException refusal
                    ? refusal
                    : new ApiException(
                            cause instanceof NewerFormatException ? Errors.INVALID_REQUEST : Errors.REQUEST_TIMED_OUT,
                            cause.getMessage());
        });
    }
}
