package io.barnabas.server.handler.admin;

import static io.barnabas.server.handler.ErrorResponses.forEach;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.message.CreatePartitionsRequestData;
import io.barnabas.common.message.CreatePartitionsRequestData.CreatePartitionsAssignment;
import io.barnabas.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import io.barnabas.common.message.CreatePartitionsResponseData;
import io.barnabas.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.TopicAdmin;
import io.barnabas.coordination.TopicAdmin.NewPartitions;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.metadata.MetadataWaits;
import io.barnabas.storage.tier.MetadataRecords;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Handles CreatePartitions 0 to 3, at the controller. It responds when the new partitions have leaders. */
public final class CreatePartitionsHandler implements RequestHandler<CreatePartitionsRequestData> {
    private static final short FIRST_VERSION_WITH_STRICT_QUOTA = 3;

    private final LimitedCreation<NewPartitions, Void> creation;
    private final MetadataWaits waits;
    private final BooleanSupplier isController;

    /** @param isController whether this broker is the controller now */
    public CreatePartitionsHandler(TopicAdmin topicAdmin, MetadataWaits waits, BooleanSupplier isController) {
        this.creation = new LimitedCreation<>(
                NewPartitions::topic,
                (wanted, valid) -> wanted.totalCount() - waits.partitionCount(wanted.topic()),
                topicAdmin::createPartitions);
        this.waits = waits;
        this.isController = isController;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.CREATE_PARTITIONS;
    }

    @Override
    public short maxVersion() {
        return 3;
    }

    @Override
    public void handle(RequestContext context, CreatePartitionsRequestData request) {
        if (!isController.getAsBoolean()) {
            throw new ApiException(Errors.NOT_CONTROLLER);
        }
        Map<String, CreatePartitionsTopicResult> results = new LinkedHashMap<>();
        Map<String, NewPartitions> wanted = wanted(request, results);
        refuseUnauthorized(context, wanted, results);
        boolean strict = context.apiVersion() >= FIRST_VERSION_WITH_STRICT_QUOTA;
        creation.create(List.copyOf(wanted.values()), request.validateOnly(), context.quota(), strict)
                .thenCompose(extensions -> {
                    extensions.forEach((name, extension) -> note(results.get(name), extension));
                    return request.validateOnly()
                            ? CompletableFuture.<Void>completedFuture(null)
                            : awaitLeaders(results, wanted, request.timeoutMs());
                })
                .whenComplete((nothing, failure) -> {
                    if (failure != null) {
                        context.fail(Futures.cause(failure));
                        return;
                    }
                    CreatePartitionsResponseData response = new CreatePartitionsResponseData();
                    response.results().addAll(results.values());
                    context.respond(response);
                });
    }

    @Override
    public ApiMessage errorResponse(CreatePartitionsRequestData request, short version, Errors error, String message) {
        return new CreatePartitionsResponseData()
                .setResults(forEach(
                        request.topics(), topic -> new CreatePartitionsResponseData.CreatePartitionsTopicResult()
                                .setName(topic.name())
                                .setErrorCode(error.code())
                                .setErrorMessage(message)));
    }

    private static Map<String, NewPartitions> wanted(
            CreatePartitionsRequestData request, Map<String, CreatePartitionsTopicResult> results) {
        Map<String, NewPartitions> wanted = new LinkedHashMap<>();
        Set<String> twice = new HashSet<>();
        for (CreatePartitionsTopic topic : request.topics()) {
            results.put(topic.name(), new CreatePartitionsTopicResult().setName(topic.name()));
            if (wanted.put(topic.name(), newPartitions(topic)) != null) {
                twice.add(topic.name());
            }
        }
        results.forEach((name, result) -> {
            // Apache allows this, and most groups then lose their offsets at the next restart, or remote segments their
            // records.
            if ((InternalTopics.contains(name) || name.equals(MetadataRecords.TOPIC)) && wanted.remove(name) != null) {
                result.setErrorCode(Errors.INVALID_PARTITIONS.code())
                        .setErrorMessage("The number of partitions of '" + name + "' cannot change: it decides in which"
                                + " partition the state of a group, transactional id or remote segment is found.");
            }
        });
        for (String name : twice) {
            wanted.remove(name);
            results.get(name)
                    .setErrorCode(Errors.INVALID_REQUEST.code())
                    .setErrorMessage("Duplicate topic in request.");
        }
        return wanted;
    }

    private static void refuseUnauthorized(
            RequestContext context,
            Map<String, NewPartitions> wanted,
            Map<String, CreatePartitionsTopicResult> results) {
        wanted.keySet().removeIf(name -> {
            if (context.authorize(AclOperation.ALTER, ResourceType.TOPIC, name)) {
                return false;
            }
            results.get(name)
                    .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())
                    .setErrorMessage("The topic authorization is failed.");
            return true;
        });
    }

    private static NewPartitions newPartitions(CreatePartitionsTopic topic) {
        Optional<List<List<Integer>>> assignments = Optional.ofNullable(topic.assignments())
                .map(given -> given.stream()
                        .map(CreatePartitionsAssignment::brokerIds)
                        .toList());
        return new NewPartitions(topic.name(), topic.count(), assignments);
    }

    private static void note(CreatePartitionsTopicResult result, CompletableFuture<Void> extension) {
        Throwable failure = extension.handle((nothing, thrown) -> thrown).join();
        if (failure != null) {
            result.setErrorCode(Errors.forException(failure).code())
                    .setErrorMessage(Futures.cause(failure).getMessage());
        }
    }

    private CompletableFuture<Void> awaitLeaders(
            Map<String, CreatePartitionsTopicResult> results, Map<String, NewPartitions> wanted, long timeoutMs) {
        List<CompletableFuture<Void>> ends = new ArrayList<>();
        for (NewPartitions topic : wanted.values()) {
            CreatePartitionsTopicResult result = results.get(topic.topic());
            if (result.errorCode() == Errors.NONE.code()) {
                ends.add(waits.await(image -> isLed(image, topic), timeoutMs).thenAccept(led -> {
                    if (!led) {
                        result.setErrorCode(Errors.REQUEST_TIMED_OUT.code());
                    }
                }));
            }
        }
        return Futures.allSettled(ends);
    }

    private static boolean isLed(MetadataImage image, NewPartitions topic) {
        for (int i = topic.totalCount() - 1; i >= 0; i--) {
            if (!image.hasLeader(topic.topic(), i)) {
                return false;
            }
        }
        return true;
    }
}
