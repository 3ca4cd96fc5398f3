package io.barnabas.registry.storage;

import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.ClusterDescription;
import io.barnabas.clients.admin.ConfigEntry;
import io.barnabas.clients.admin.ConfigResource;
import io.barnabas.clients.admin.NewTopic;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.common.concurrent.Sleep;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the registry's topic, or checks that an existing one keeps all schemas. */
public final class SchemaTopic {
    private static final Logger LOG = LoggerFactory.getLogger(SchemaTopic.class);
    private static final String CLEANUP_POLICY = "cleanup.policy";
    private static final String COMPACT = "compact";
    private static final long RETRY_BACKOFF_MS = 100;

    private final Admin admin;
    private final String name;
    private final int replicationFactor;

    /**
     * Creates an instance for one topic, without sending a request.
     *
     * @param replicationFactor the number of replicas of a new topic, if there are as many brokers
     */
    public SchemaTopic(Admin admin, String name, int replicationFactor) {
        this.admin = admin;
        this.name = name;
        this.replicationFactor = replicationFactor;
    }

    /**
     * Creates or checks the topic, and returns when it can be used.
     *
     * @param timeoutMs how long to retry while the brokers have no metadata for the topic
     * @return the cluster's id
     * @throws ConfigException if the existing topic would lose schemas
     * @throws ApiException if the brokers refuse a request or do not answer
     */
    public String prepare(long timeoutMs) {
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        do {
            ClusterDescription cluster = get(admin.describeCluster());
            // A broker that has just started names no brokers until it has heard from the controller.
            if (!cluster.nodes().isEmpty() && isPrepared(cluster.nodes().size())) {
                return cluster.clusterId();
            }
            Sleep.unlessInterrupted(RETRY_BACKOFF_MS);
        } while (System.nanoTime() - deadlineNanos < 0);
        throw Errors.UNKNOWN_TOPIC_OR_PARTITION.exception(
                "The brokers have no metadata for the topic " + name + ". Check that the cluster has a controller.");
    }

    /** Creates or checks the topic once. Returns false if another registry creates it at this moment. */
    private boolean isPrepared(int brokers) {
        try {
            TopicDescription topic = describe();
            if (topic == null) {
                return create(brokers);
            }
            check(topic);
            return true;
        } catch (ApiException e) {
            if (e.error() == Errors.UNKNOWN_TOPIC_OR_PARTITION) {
                return false;
            }
            throw e;
        }
    }

    private TopicDescription describe() {
        try {
            return get(admin.describeTopics(List.of(name)).get(name));
        } catch (ApiException e) {
            if (e.error() == Errors.UNKNOWN_TOPIC_OR_PARTITION) {
                return null;
            }
            throw e;
        }
    }

    private boolean create(int brokers) {
        int replicas = Math.min(brokers, replicationFactor);
        if (replicas < replicationFactor) {
            LOG.warn(
                    "Creating the topic {} with a replication factor of {}, because there are not more brokers. {} is"
                            + " desired. In production, increase it later.",
                    name,
                    replicas,
                    replicationFactor);
        }
        NewTopic topic = new NewTopic(name, 1, (short) replicas).configs(Map.of(CLEANUP_POLICY, COMPACT));
        try {
            get(admin.createTopics(List.of(topic)).get(name));
            return true;
        } catch (ApiException e) {
            if (e.error() == Errors.TOPIC_ALREADY_EXISTS) {
                return false;
            }
            throw e;
        }
    }

    private void check(TopicDescription topic) {
        if (topic.partitions().size() != 1) {
            throw new ConfigException("The schema topic " + name + " should have only 1 partition but has "
                    + topic.partitions().size() + ". Name another topic in kafkastore.topic.");
        }
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, name);
        ConfigEntry policy;
        try {
            policy = get(admin.describeConfigs(List.of(resource)).get(resource)).get(CLEANUP_POLICY);
        } catch (ApiException e) {
            if (e.error() != Errors.TOPIC_AUTHORIZATION_FAILED) {
                throw e;
            }
            LOG.warn("Not allowed to read the settings of {}. Make sure that its cleanup.policy is compact.", name);
            return;
        }
        if (policy != null && !COMPACT.equals(policy.value())) {
            throw new ConfigException("The retention policy of the schema topic " + name + " is incorrect: it would"
                    + " delete schemas. Set it with kafka-configs.sh --entity-type topics --entity-name " + name
                    + " --alter --add-config cleanup.policy=compact. It is " + policy.value() + " now.");
        }
    }

    private static <T> T get(CompletableFuture<T> future) {
        try {
            return future.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Errors.REQUEST_TIMED_OUT.exception("The registry shuts down");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ApiException failure) {
                throw failure;
            }
            throw new IllegalStateException("The admin client failed", e.getCause());
        }
    }
}
