package io.barnabas.clients;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.clients.errors.InvalidTopicException;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.message.MetadataRequestData;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * The client's view of the cluster, the topics it needs, and the time of the next update. {@link NetworkClient} updates
 * it. Any thread may read it, add topics, and request or await updates.
 */
public final class Metadata {
    private final long maxAgeMs;
    private final Backoff retryBackoff;
    private final boolean createTopics;
    private final TopicWarnings warnings;

    private volatile ClusterMetadata cluster = ClusterMetadata.empty();

    @GuardedBy("this")
    private Set<String> topics = new LinkedHashSet<>();

    @GuardedBy("this")
    private Set<String> temporaryTopics = Set.of();

    @GuardedBy("this")
    private Predicate<String> used = topic -> true;

    @GuardedBy("this")
    private boolean allTopics;

    @GuardedBy("this")
    private boolean updateRequested = true;

    @GuardedBy("this")
    private boolean onlyOnRequest;

    @GuardedBy("this")
    private int updates;

    @GuardedBy("this")
    private int failures;

    @GuardedBy("this")
    private long lastAttemptMs = Long.MIN_VALUE;

    @GuardedBy("this")
    private long lastSuccessMs = Long.MIN_VALUE;

    @GuardedBy("this")
    private ApiException fatal;

    @GuardedBy("this")
    private ApiException refusal;

    private final CompletableFuture<ApiException> fatalFailure = new CompletableFuture<>();

    /**
     * @param maxAgeMs when to ask again though nothing seems to have changed
     * @param retryBackoff the pause between two attempts
     * @param createTopics whether asking for a topic may create it
     */
    public Metadata(long maxAgeMs, Backoff retryBackoff, boolean createTopics, ClientLogger log) {
        this.maxAgeMs = maxAgeMs;
        this.retryBackoff = retryBackoff;
        this.createTopics = createTopics;
        this.warnings = new TopicWarnings(ClientLogger.isTerse(), log::warn, log::error);
    }

    /** Requests no metadata until it is needed. */
    public synchronized Metadata onlyOnRequest() {
        updateRequested = false;
        onlyOnRequest = true;
        return this;
    }

    /**
     * Stops requesting topics that are no longer used, because a request for a deleted topic may create it again.
     *
     * @param isInUse asked before each request, with this object's lock held
     */
    public synchronized Metadata onlyWhileUsed(Predicate<String> isInUse) {
        used = isInUse;
        return this;
    }

    /** The current metadata. */
    public ClusterMetadata cluster() {
        return cluster;
    }

    /** Adds a topic to the metadata that is requested, and requests it soon if it is new. Returns whether it is new. */
    public synchronized boolean add(String topic) {
        throwIfTooLong(topic);
        boolean added = !allTopics && topics.add(topic);
        updateRequested |= added;
        return added;
    }

    /** Stops requesting the metadata of a topic. */
    public synchronized void remove(String topic) {
        topics.remove(topic);
    }

    /** Requests the metadata of exactly these topics from now on. */
    public synchronized void setTopics(Collection<String> names) {
        names.forEach(Metadata::throwIfTooLong);
        Set<String> wanted = new LinkedHashSet<>(names);
        updateRequested |= allTopics || !topics.containsAll(wanted);
        topics = wanted;
        allTopics = false;
    }

    /** Also requests the metadata of these topics, until the next call replaces them. */
    public synchronized void setTemporaryTopics(Set<String> names) {
        names.forEach(Metadata::throwIfTooLong);
        temporaryTopics = Set.copyOf(names);
        // What is known of a topic that has not been requested lately may be stale.
        updateRequested |= !allTopics && !topics.containsAll(names);
    }

    /** One name that cannot be serialized would prevent the updates of all topics. */
    private static void throwIfTooLong(String topic) {
        if (ClientConfigs.isTooLong(topic)) {
            throw new InvalidTopicException("A topic's name has " + topic.length() + " characters, but may have 249.");
        }
    }

    /** Requests the metadata of all topics from now on. */
    public synchronized void setAllTopics() {
        updateRequested |= !allTopics;
        allTopics = true;
    }

    /** Requests an update as soon as the backoff allows. Returns the current number of updates, for {@link #awaitUpdate}. */
    public synchronized int requestUpdate() {
        updateRequested = true;
        return updates;
    }

    /** The number of updates so far. */
    public synchronized int updates() {
        return updates;
    }

    /**
     * A failure after which no update will come: no bootstrap server can be reached. Null as long as an update is
     * possible.
     */
    public synchronized ApiException fatal() {
        return fatal;
    }

    /**
     * Waits until another update has come since the mark.
     *
     * @return whether an update came before the timeout
     * @throws ApiException if no update will come, or none can be requested because the brokers refuse the login
     */
    public synchronized boolean awaitUpdate(int mark, long timeoutMs) throws InterruptedException {
        long deadline = System.nanoTime() + timeoutMs * 1_000_000;
        while (updates == mark) {
            throwIfFatal();
            if (refusal != null) {
                throw refusal;
            }
            long leftMs = (deadline - System.nanoTime()) / 1_000_000;
            if (leftMs <= 0) {
                return false;
            }
            wait(leftMs);
        }
        throwIfFatal();
        return true;
    }

    /** Throws {@link #fatal()} if there is one. */
    public synchronized void throwIfFatal() {
        if (fatal != null) {
            throw fatal;
        }
    }

    /** How long until an update is due, in ms; 0 when it is. */
    synchronized long timeToUpdateMs(long nowMs) {
        if (fatal != null || onlyOnRequest && !updateRequested) {
            return Long.MAX_VALUE;
        }
        long dueMs = updateRequested || lastSuccessMs == Long.MIN_VALUE ? nowMs : lastSuccessMs + maxAgeMs;
        long allowedMs = lastAttemptMs == Long.MIN_VALUE
                ? nowMs
                : lastAttemptMs + retryBackoff.afterFailures(Math.max(1, failures), lastAttemptMs);
        return Math.max(0, Math.max(dueMs, allowedMs) - nowMs);
    }

    /** Builds the Metadata request in the given version. */
    synchronized ApiMessage request(short version) {
        MetadataRequestData request = new MetadataRequestData();
        if (allTopics) {
            request.setTopics(version == 0 ? List.of() : null);
        } else {
            topics.removeIf(used.negate());
            List<MetadataRequestData.MetadataRequestTopic> asked = new ArrayList<>();
            Set<String> names = new LinkedHashSet<>(topics);
            names.addAll(temporaryTopics);
            for (String topic : names) {
                asked.add(new MetadataRequestData.MetadataRequestTopic().setName(topic));
            }
            request.setTopics(asked);
        }
        // Before version 4, only the broker's setting decides whether a topic is created.
        return request.setAllowAutoTopicCreation(version < 4 || createTopics && !allTopics);
    }

    synchronized void onAttempt(long nowMs) {
        lastAttemptMs = nowMs;
        updateRequested = false;
    }

    synchronized void onFailure() {
        failures++;
        updateRequested = true;
    }

    /** Sets the login failure that ends all waits for an update. Null means that a broker can be asked again. */
    synchronized void refusal(ApiException newRefusal) {
        refusal = newRefusal;
        if (newRefusal != null) {
            notifyAll();
        }
    }

    void onFatal(ApiException failure) {
        synchronized (this) {
            fatal = failure;
            notifyAll();
        }
        fatalFailure.complete(failure);
    }

    /** Completes with {@link #fatal()} when it occurs. Other waits use this to end early. */
    public CompletableFuture<ApiException> fatalFailure() {
        return fatalFailure;
    }

    void onResponse(MetadataResponseData response, int correlationId, long nowMs) {
        ClusterMetadata next = ClusterMetadata.of(response);
        Map<String, Errors> errors = new TreeMap<>();
        for (TopicMetadata topic : next.topics().values()) {
            Errors error = errorOf(topic);
            if (error != Errors.NONE) {
                errors.put(topic.name(), error);
            }
        }
        warnings.onResponse(next, errors, correlationId, nowMs);
        synchronized (this) {
            if (next.nodes().isEmpty()) {
                // A broker that has no update from the controller yet returns no brokers, not even itself.
                onFailure();
                return;
            }
            cluster = keepingNewerEpochs(next);
            lastSuccessMs = nowMs;
            failures = errors.isEmpty() ? 0 : failures + 1;
            for (Errors error : errors.values()) {
                updateRequested |= error.retriable();
            }
            updates++;
            notifyAll();
        }
    }

    private static Errors errorOf(TopicMetadata topic) {
        if (topic.error() != Errors.NONE) {
            return topic.error();
        }
        for (PartitionMetadata partition : topic.partitions()) {
            if (partition.error() == Errors.LEADER_NOT_AVAILABLE) {
                return partition.error();
            }
        }
        return Errors.NONE;
    }

    /**
     * Returns the new metadata, but keeps the partitions whose known leader epoch is higher. A broker may have stale metadata (KIP-320).
     */
    private ClusterMetadata keepingNewerEpochs(ClusterMetadata next) {
        Map<String, TopicMetadata> merged = null;
        for (TopicMetadata topic : next.topics().values()) {
            TopicMetadata known = cluster.topic(topic.name());
            if (known != null && known.id().equals(topic.id())) {
                List<PartitionMetadata> partitions = new ArrayList<>(topic.partitions());
                boolean changed = false;
                for (int i = 0; i < partitions.size(); i++) {
                    PartitionMetadata before = cluster.partition(
                            new TopicPartition(topic.name(), partitions.get(i).partition()));
                    if (before != null
                            && before.leaderEpoch() > partitions.get(i).leaderEpoch()
                            && partitions.get(i).leaderEpoch() >= 0) {
                        partitions.set(i, before);
                        changed = true;
                    }
                }
                if (changed) {
                    merged = merged == null ? new HashMap<>(next.topics()) : merged;
                    merged.put(
                            topic.name(),
                            new TopicMetadata(
                                    topic.error(),
                                    topic.name(),
                                    topic.id(),
                                    topic.internal(),
                                    partitions,
                                    topic.authorizedOperations()));
                }
            }
        }
        return merged == null ? next : new ClusterMetadata(next.clusterId(), next.controllerId(), next.nodes(), merged);
    }
}
