package io.barnabas.server;

import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.coordination.TopicAdmin;
import io.barnabas.server.handler.TopicPolicy;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Creates only the valid topics that a policy accepts. All ways to create a topic pass it, also the automatic ones. */
record PolicyTopicAdmin(TopicAdmin store, TopicPolicy policy) implements TopicAdmin {
    @Override
    public Map<String, CompletableFuture<CreatedTopic>> createTopics(
            Collection<NewTopic> topics, boolean validateOnly) {
        Map<String, CompletableFuture<CreatedTopic>> validated = store.createTopics(topics, true);
        Map<String, CompletableFuture<CreatedTopic>> checked = new LinkedHashMap<>();
        // One after the other, so that a request with many topics takes one place in the plugin's queue.
        CompletableFuture<?> previous = CompletableFuture.completedFuture(null);
        for (NewTopic topic : topics) {
            CompletableFuture<CreatedTopic> outcome = previous.thenCompose(done -> validated.get(topic.name()))
                    .thenCompose(valid -> policy.check(topic, valid).thenApply(accepted -> valid));
            checked.put(topic.name(), outcome);
            previous = outcome.exceptionally(refused -> null);
        }
        if (validateOnly) {
            return checked;
        }
        CompletableFuture<Map<String, CompletableFuture<CreatedTopic>>> all =
                Futures.allSettled(checked.values()).thenApply(done -> createAccepted(topics, checked));
        Map<String, CompletableFuture<CreatedTopic>> outcomes = new LinkedHashMap<>();
        checked.keySet().forEach(name -> outcomes.put(name, all.thenCompose(created -> created.get(name))));
        return outcomes;
    }

    private Map<String, CompletableFuture<CreatedTopic>> createAccepted(
            Collection<NewTopic> topics, Map<String, CompletableFuture<CreatedTopic>> checked) {
        List<NewTopic> accepted = topics.stream()
                .filter(topic -> !checked.get(topic.name()).isCompletedExceptionally())
                .toList();
        Map<String, CompletableFuture<CreatedTopic>> outcomes = new HashMap<>(checked);
        if (!accepted.isEmpty()) {
            outcomes.putAll(store.createTopics(accepted, false));
        }
        return outcomes;
    }

    @Override
    public Map<String, CompletableFuture<Optional<Uuid>>> deleteTopics(Collection<String> topics) {
        return store.deleteTopics(topics);
    }

    @Override
    public CompletableFuture<Void> awaitDeletion(String topic, long timeoutMs) {
        return store.awaitDeletion(topic, timeoutMs);
    }

    @Override
    public Map<String, CompletableFuture<Void>> createPartitions(
            Collection<NewPartitions> topics, boolean validateOnly) {
        return store.createPartitions(topics, validateOnly);
    }
}
