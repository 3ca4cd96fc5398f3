package io.barnabas.server.handler;

import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.TopicAdmin;
import io.barnabas.coordination.TopicAdmin.CreatedTopic;
import io.barnabas.coordination.TopicAdmin.NewTopic;
import io.barnabas.metadata.TopicNames;
import io.barnabas.server.config.KafkaConfig;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Creates requested topics that do not exist (auto.create.topics.enable), with num.partitions and
 * default.replication.factor. Concurrent requests for one topic create it once.
 */
public final class AutoTopicCreation {
    private final TopicAdmin topicAdmin;
    private final KafkaConfig config;
    private final Auditor auditor;
    private final Map<String, CompletableFuture<Errors>> underWay = new ConcurrentHashMap<>();

    /** @param config whether topics are created by themselves, and how */
    public AutoTopicCreation(TopicAdmin topicAdmin, KafkaConfig config, Auditor auditor) {
        this.topicAdmin = topicAdmin;
        this.config = config;
        this.auditor = auditor;
    }

    public boolean isEnabled() {
        return config.topicDefaults().autoCreateEnable();
    }

    /**
     * Creates the topics.
     *
     * @param context the request that names them, or null for the topic of a coordinator. Its quota counts the partitions. That
     *     delays the client, but refuses nothing: responses have no error for it
     * @return the error for each topic: LEADER_NOT_AVAILABLE when it exists or is being created, otherwise the reason.
     *     Never fails.
     */
    public CompletableFuture<Map<String, Errors>> create(Collection<String> names, RequestContext context) {
        Map<String, CompletableFuture<Errors>> outcomes = new LinkedHashMap<>();
        List<NewTopic> wanted = new ArrayList<>();
        for (String name : names) {
            if (!TopicNames.isValid(name)) {
                outcomes.put(name, CompletableFuture.completedFuture(Errors.INVALID_TOPIC_EXCEPTION));
                continue;
            }
            CompletableFuture<Errors> mine = new CompletableFuture<>();
            CompletableFuture<Errors> others = underWay.putIfAbsent(name, mine);
            outcomes.put(name, others == null ? mine : others);
            if (others == null) {
                wanted.add(NewTopics.creation(name, config));
            }
        }
        if (!wanted.isEmpty()) {
            RequestQuota quota = context == null ? RequestQuota.UNLIMITED : context.quota();
            quota.admitMutation(wanted.size() * config.topicDefaults().numPartitions(), false);
            start(wanted, context);
        }
        return Futures.allSettled(outcomes.values()).thenApply(nothing -> {
            Map<String, Errors> errors = new HashMap<>();
            outcomes.forEach((name, outcome) -> errors.put(name, outcome.join()));
            return errors;
        });
    }

    private void start(List<NewTopic> wanted, RequestContext context) {
        Map<String, CompletableFuture<CreatedTopic>> creations;
        try {
            creations = topicAdmin.createTopics(wanted, false);
        } catch (RuntimeException | Error e) {
            wanted.forEach(topic -> end(topic.name(), e, context));
            throw e;
        }
        creations.forEach((name, creation) -> creation.whenComplete((created, failure) -> end(name, failure, context)));
    }

    private void end(String name, Throwable failure, RequestContext context) {
        Errors error = failure == null ? Errors.NONE : Errors.forException(failure);
        if (error != Errors.TOPIC_ALREADY_EXISTS) {
            auditor.onAutoCreation(context, name, error);
        }
        boolean comes =
                error == Errors.NONE || error == Errors.TOPIC_ALREADY_EXISTS || error == Errors.REQUEST_TIMED_OUT;
        CompletableFuture<Errors> outcome = underWay.remove(name);
        if (outcome != null) {
            outcome.complete(comes ? Errors.LEADER_NOT_AVAILABLE : error);
        }
    }
}
