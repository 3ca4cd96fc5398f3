package io.barnabas.server.replica.logs;

import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.ConfigStore.ConfigChangeListener;
import io.barnabas.metadata.ConfigEntity;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The configuration overrides of topics, kept up to date with the store, for logs that are loaded or created. Its changes
 * are passed on to logs that exist.
 */
public final class TopicOverrides implements Function<String, Map<String, String>>, ConfigChangeListener {
    private final ConfigStore store;
    private final long timeoutMs;
    private final Map<String, Map<String, String>> overrides = new ConcurrentHashMap<>();

    /** The reads that have failed or are late, by topic. */
    private final Map<String, CompletableFuture<Void>> unknown = new ConcurrentHashMap<>();

    private volatile Runnable retryListener = () -> {};
    private volatile BiConsumer<String, Map<String, String>> onChange = (topic, configs) -> {};

    /** @param timeoutMs how long to wait for the store, milliseconds */
    public TopicOverrides(ConfigStore store, long timeoutMs) {
        this.store = store;
        this.timeoutMs = timeoutMs;
    }

    /**
     * Reads all topics' overrides and follows changes from then on. Call it once, at the start.
     *
     * @param listener receives every change with the topic and all its overrides; on the store's thread
     * @return the end of the read, before which no log may be loaded
     */
    public CompletableFuture<Void> start(BiConsumer<String, Map<String, String>> listener) {
        // Add the listener before the read, so that no change is lost. Its values take precedence over those read.
        store.addListener(this);
        onChange = listener;
        return store.readAll(ConfigEntity.TOPICS)
                .thenAccept(all -> all.forEach((entity, configs) -> overrides.putIfAbsent(entity.name(), configs)));
    }

    @Override
    public void onConfigChange(ConfigEntity entity, Map<String, String> configs) {
        if (entity.type().equals(ConfigEntity.TOPICS)) {
            overrides.put(entity.name(), configs);
            onChange.accept(entity.name(), configs);
            if (unknown.remove(entity.name()) != null) {
                retryListener.run();
            }
        }
    }

    @Override
    public CompletableFuture<Void> onMissedChanges() {
        return store.readAll(ConfigEntity.TOPICS)
                .thenAccept(all -> all.forEach((entity, configs) -> {
                    if (!configs.equals(overrides.get(entity.name())) || isUnknown(entity.name())) {
                        onConfigChange(entity, configs);
                    }
                }));
    }

    /** All topics that have overrides, as last seen. */
    public void forEach(BiConsumer<String, Map<String, String>> action) {
        overrides.forEach(action);
    }

    /** Whether the store has any topic, as last seen. Those without overrides count. */
    public boolean hasTopics() {
        return !overrides.isEmpty();
    }

    /** The topic's overrides as last seen; empty when it has none. */
    @Override
    public Map<String, String> apply(String topic) {
        return overrides.getOrDefault(topic, Map.of());
    }

    /**
     * Reads the overrides of topics that are about to get a log, all at once. Blocks. What was seen earlier may belong to a
     * deleted topic of the same name, and the creation of a topic causes no notification.
     *
     * @throws ApiException REQUEST_TIMED_OUT when the store does not answer. See {@link #isUnknown}
     */
    void learn(Set<String> topics) {
        // The controller may use a server of the store that is ahead of this broker's.
        CompletableFuture<Void> synced = store.sync();
        Map<String, CompletableFuture<Void>> reads = new HashMap<>();
        for (String topic : topics) {
            unknown.remove(topic);
            reads.put(
                    topic,
                    synced.thenCompose(nothing -> store.read(ConfigEntity.topic(topic)))
                            .thenAccept(configs -> onRead(topic, configs)));
        }
        CompletableFuture<Void> all = Futures.all(reads.values());
        try {
            await(all);
        } catch (ApiException e) {
            unknown.putAll(reads);
            reads.forEach((topic, read) -> read.thenRun(() -> unknown.remove(topic, read)));
            if (!all.isDone()) {
                all.whenComplete((nothing, thrown) -> retryListener.run());
            }
            throw e;
        }
    }

    /**
     * Stores the result of a read, and passes a change on. It runs on the store's thread, so that reads and notifications keep their order.
     */
    private void onRead(String topic, Map<String, String> configs) {
        Map<String, String> before = overrides.put(topic, configs);
        if (before != null && !before.equals(configs)) {
            onChange.accept(topic, configs);
        }
    }

    /**
     * Notes that a topic has a log. Returns true if the topic was unknown, so that the log has the defaults. A new topic of that name may take
     * over a log without an id, and {@link #learn} then passes its settings on.
     */
    public boolean addIfAbsent(String topic) {
        return overrides.putIfAbsent(topic, Map.of()) == null;
    }

    /** Whether the last {@link #learn} of the topic has not got its overrides. */
    boolean isUnknown(String topic) {
        return unknown.containsKey(topic);
    }

    /** Sets the listener for the moment when unknown overrides may be readable again. It is called on the store's thread. */
    void setRetryListener(Runnable listener) {
        retryListener = listener;
    }

    /** Drops the overrides of a deleted topic. */
    void forget(String topic) {
        overrides.remove(topic);
        unknown.remove(topic);
    }

    private <T> T await(CompletableFuture<T> future) {
        assert ThreadRules.mayBlock();
        try {
            return future.get(timeoutMs, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new ApiException(
                    Errors.forException(e),
                    "The topics' configuration cannot be read: "
                            + Futures.cause(e).getMessage(),
                    e);
        } catch (TimeoutException e) {
            throw new ApiException(
                    Errors.REQUEST_TIMED_OUT,
                    "The topics' configuration was not read within " + timeoutMs + " ms: ZooKeeper does not answer",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ApiException(Errors.REQUEST_TIMED_OUT, "Interrupted while reading the topics' configuration", e);
        }
    }
}
