package io.barnabas.server.handler.admin;

import static io.barnabas.server.handler.ErrorResponses.forEach;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.message.CreateTopicsRequestData;
import io.barnabas.common.message.CreateTopicsRequestData.CreatableTopic;
import io.barnabas.common.message.CreateTopicsResponseData;
import io.barnabas.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import io.barnabas.common.message.CreateTopicsResponseData.CreatableTopicResult;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.TopicAdmin;
import io.barnabas.coordination.TopicAdmin.CreatedTopic;
import io.barnabas.coordination.TopicAdmin.NewTopic;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.TopicImage;
import io.barnabas.server.config.BrokerConfigs;
import io.barnabas.server.config.DescribedConfig;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.handler.config.TopicConfigOrder;
import io.barnabas.server.metadata.MetadataWaits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Handles CreateTopics 0 to 7, at the controller. It responds when all partitions of the new topics have leaders. */
public final class CreateTopicsHandler implements RequestHandler<CreateTopicsRequestData> {
    /** The log of KRaft controllers. A topic with this name would block a migration. */
    private static final String CLUSTER_METADATA_TOPIC = "__cluster_metadata";

    private static final short FIRST_VERSION_WITH_STRICT_QUOTA = 6;

    private final LimitedCreation<NewTopic, CreatedTopic> creation;
    private final MetadataWaits waits;
    private final BooleanSupplier isController;
    private final Supplier<BrokerConfigs> brokerConfigs;

    /**
     * @param isController whether this broker is the controller now
     * @param brokerConfigs the current configuration, with the defaults of a new topic
     */
    public CreateTopicsHandler(
            TopicAdmin topicAdmin,
            MetadataWaits waits,
            BooleanSupplier isController,
            Supplier<BrokerConfigs> brokerConfigs) {
        this.creation = new LimitedCreation<>(
                NewTopic::name, (wanted, valid) -> valid.numPartitions(), topicAdmin::createTopics);
        this.waits = waits;
        this.isController = isController;
        this.brokerConfigs = brokerConfigs;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.CREATE_TOPICS;
    }

    @Override
    public short maxVersion() {
        return 7;
    }

    @Override
    public void handle(RequestContext context, CreateTopicsRequestData request) {
        if (!isController.getAsBoolean()) {
            throw new ApiException(Errors.NOT_CONTROLLER);
        }
        Map<String, CreatableTopicResult> results = new LinkedHashMap<>();
        List<NewTopic> wanted = wanted(request, results);
        refuseUnauthorized(context, wanted, results);
        if (context.apiVersion() >= 5) {
            wanted.forEach(topic -> noteWhetherConfigsAreVisible(context, results.get(topic.name())));
        }
        boolean strict = context.apiVersion() >= FIRST_VERSION_WITH_STRICT_QUOTA;
        creation.create(wanted, request.validateOnly(), context.quota(), strict)
                .thenCompose(creations -> {
                    creations.forEach((name, creation) -> note(context, results.get(name), creation));
                    return awaitLeaders(results, creations, request);
                })
                .whenComplete((nothing, failure) -> {
                    if (failure != null) {
                        context.fail(Futures.cause(failure));
                        return;
                    }
                    CreateTopicsResponseData response = new CreateTopicsResponseData();
                    request.topics().forEach(topic -> response.topics().add(results.get(topic.name())));
                    context.respond(response);
                });
    }

    @Override
    public ApiMessage errorResponse(CreateTopicsRequestData request, short version, Errors error, String message) {
        return new CreateTopicsResponseData()
                .setTopics(forEach(request.topics(), topic -> new CreateTopicsResponseData.CreatableTopicResult()
                        .setName(topic.name())
                        .setErrorCode(error.code())
                        .setErrorMessage(message)));
    }

    /** Returns the topics that occur once. The others get an error. */
    private static List<NewTopic> wanted(CreateTopicsRequestData request, Map<String, CreatableTopicResult> results) {
        Set<String> twice = new HashSet<>();
        for (CreatableTopic topic : request.topics()) {
            if (results.putIfAbsent(topic.name(), new CreatableTopicResult().setName(topic.name())) != null) {
                twice.add(topic.name());
            }
        }
        List<NewTopic> wanted = new ArrayList<>();
        for (CreatableTopic topic : request.topics()) {
            CreatableTopicResult result = results.get(topic.name());
            if (twice.contains(topic.name())) {
                result.setErrorCode(Errors.INVALID_REQUEST.code())
                        .setErrorMessage("Found multiple entries for this topic.");
                continue;
            }
            try {
                wanted.add(newTopic(topic));
            } catch (ApiException e) {
                result.setErrorCode(e.error().code()).setErrorMessage(e.getMessage());
            }
        }
        return wanted;
    }

    private static void refuseUnauthorized(
            RequestContext context, List<NewTopic> wanted, Map<String, CreatableTopicResult> results) {
        if (Permissions.isClusterAllowed(context, AclOperation.CREATE)) {
            return;
        }
        wanted.removeIf(topic -> {
            if (context.authorize(AclOperation.CREATE, ResourceType.TOPIC, topic.name())) {
                return false;
            }
            CreatableTopicResult result = results.get(topic.name());
            result.setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code()).setErrorMessage("Authorization failed.");
            noteWhetherConfigsAreVisible(context, result);
            return true;
        });
    }

    /**
     * Marks the result if the client lacks DescribeConfigs. Such a client can create a topic, but the response does not contain its
     * configuration.
     */
    private static void noteWhetherConfigsAreVisible(RequestContext context, CreatableTopicResult result) {
        if (!context.isAllowed(AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC, result.name())) {
            result.setTopicConfigErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code());
        }
    }

    private static NewTopic newTopic(CreatableTopic topic) {
        if (CLUSTER_METADATA_TOPIC.equals(topic.name())) {
            throw new ApiException(
                    Errors.INVALID_REQUEST, "Creation of internal topic " + topic.name() + " is prohibited.");
        }
        Map<Integer, List<Integer>> assignments = new HashMap<>();
        topic.assignments().forEach(each -> assignments.put(each.partitionIndex(), each.brokerIds()));
        if (assignments.size() < topic.assignments().size()) {
            throw new ApiException(
                    Errors.INVALID_REPLICA_ASSIGNMENT, "A partition is assigned more than once in the request.");
        }
        Map<String, String> configs = new HashMap<>();
        topic.configs().forEach(each -> configs.put(each.name(), each.value()));
        return new NewTopic(topic.name(), topic.numPartitions(), topic.replicationFactor(), assignments, configs);
    }

    private void note(RequestContext context, CreatableTopicResult result, CompletableFuture<CreatedTopic> creation) {
        Throwable failure = creation.handle((created, thrown) -> thrown).join();
        if (failure != null) {
            Errors error = Errors.forException(failure);
            Throwable cause = Futures.cause(failure);
            result.setErrorCode(error.code())
                    .setErrorMessage(cause instanceof ApiException ? cause.getMessage() : error.message())
                    .setTopicConfigErrorCode(Errors.NONE.code());
            return;
        }
        CreatedTopic created = creation.join();
        result.setErrorMessage(null);
        if (context.apiVersion() >= 7) {
            result.setTopicId(created.topicId());
        }
        if (context.apiVersion() >= 5 && result.topicConfigErrorCode() == Errors.NONE.code()) {
            result.setNumPartitions(created.numPartitions())
                    .setReplicationFactor(created.replicationFactor())
                    .setConfigs(configs(created));
        }
    }

    private List<CreatableTopicConfigs> configs(CreatedTopic created) {
        List<CreatableTopicConfigs> configs = new ArrayList<>();
        for (DescribedConfig config :
                TopicConfigOrder.sorted(brokerConfigs.get().describeTopic(created.configs()))) {
            configs.add(new CreatableTopicConfigs()
                    .setName(config.name())
                    .setValue(config.value())
                    .setReadOnly(config.readOnly())
                    .setConfigSource(config.source().id())
                    .setIsSensitive(config.sensitive()));
        }
        return configs;
    }

    private CompletableFuture<Void> awaitLeaders(
            Map<String, CreatableTopicResult> results,
            Map<String, CompletableFuture<CreatedTopic>> creations,
            CreateTopicsRequestData request) {
        List<CompletableFuture<Void>> ends = new ArrayList<>();
        creations.forEach((name, creation) -> {
            CreatableTopicResult result = results.get(name);
            if (result.errorCode() == Errors.NONE.code() && !request.validateOnly()) {
                int partitions = creation.join().numPartitions();
                ends.add(waits.await(image -> isLed(image, name, partitions), request.timeoutMs())
                        .thenAccept(led -> {
                            if (!led) {
                                result.setErrorCode(Errors.REQUEST_TIMED_OUT.code())
                                        .setErrorMessage(null);
                            }
                        }));
            }
        });
        return Futures.allSettled(ends);
    }

    private static boolean isLed(MetadataImage image, String name, int partitions) {
        TopicImage topic = image.topic(name);
        if (topic == null || topic.partitionCount() < partitions) {
            return false;
        }
        for (int i = 0; i < partitions; i++) {
            if (!image.hasLeader(name, i)) {
                return false;
            }
        }
        return true;
    }
}
