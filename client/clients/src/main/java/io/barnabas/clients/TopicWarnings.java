package io.barnabas.clients;

import io.barnabas.common.protocol.Errors;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** Logs what the metadata says is wrong with a client's topics. It repeats a line only when the problem changes. */
final class TopicWarnings {
    private static final String LOGGER = "org.apache.kafka.clients.NetworkClient";
    private static final String METADATA_LOGGER = "org.apache.kafka.clients.Metadata";
    /** A topic that was just created has its leaders within this time. */
    private static final long HARMLESS_MS = 3000;

    private static final int MAX_NAMED_PARTITIONS = 5;

    private final boolean terse;
    private final BiConsumer<String, String> warn;
    private final BiConsumer<String, String> error;
    /** The brokers that were named since all partitions last had a leader. */
    private final Set<Integer> named = new HashSet<>();

    private Map<String, Errors> lastErrors = Map.of();
    private long sinceMs;
    private boolean logged;

    /**
     * @param terse see {@link ClientLogger#setTerse}
     * @param warn takes a logger's name and a line, as {@code error} does
     */
    TopicWarnings(boolean terse, BiConsumer<String, String> warn, BiConsumer<String, String> error) {
        this.terse = terse;
        this.warn = warn;
        this.error = error;
    }

    /** @param errors those of the topics that have one, or have a partition without a leader */
    void onResponse(ClusterMetadata cluster, Map<String, Errors> errors, int correlationId, long nowMs) {
        if (!errors.equals(lastErrors)) {
            lastErrors = errors;
            sinceMs = nowMs;
            logged = false;
        }
        if (errors.isEmpty()) {
            named.clear();
            return;
        }
        // Errors that are not retriable are thrown, and the line about the brokers says more than this one.
        boolean worthALine = !terse
                || (nowMs - sinceMs >= HARMLESS_MS
                        && named.isEmpty()
                        && errors.values().stream().anyMatch(Errors::retriable));
        if (!logged && worthALine) {
            logged = true;
            logErrors(errors, correlationId);
        }
        // A broker that has just started lists no brokers at all.
        if (!cluster.nodes().isEmpty()) {
            nameDownBrokers(cluster);
        }
    }

    private void logErrors(Map<String, Errors> errors, int correlationId) {
        warn.accept(
                LOGGER,
                "The metadata response from the cluster reported a recoverable issue with correlation id "
                        + correlationId + " : " + errors);
        List<String> invalid = topicsWith(errors, Errors.INVALID_TOPIC_EXCEPTION);
        if (!invalid.isEmpty()) {
            error.accept(METADATA_LOGGER, "Metadata response reported invalid topics " + invalid);
        }
        List<String> unauthorized = topicsWith(errors, Errors.TOPIC_AUTHORIZATION_FAILED);
        if (!unauthorized.isEmpty()) {
            error.accept(METADATA_LOGGER, "Topic authorization failed for topics " + unauthorized);
        }
    }

    private static List<String> topicsWith(Map<String, Errors> errors, Errors wanted) {
        return errors.keySet().stream()
                .filter(topic -> errors.get(topic) == wanted)
                .toList();
    }

    private void nameDownBrokers(ClusterMetadata cluster) {
        Set<Integer> brokers = new TreeSet<>();
        List<String> partitions = new ArrayList<>();
        for (TopicMetadata topic : new TreeMap<>(cluster.topics()).values()) {
            for (PartitionMetadata partition : topic.partitions()) {
                List<Integer> down = cluster.awaitedBrokers(partition);
                if (!down.isEmpty()) {
                    brokers.addAll(down);
                    partitions.add(topic.name() + "-" + partition.partition());
                }
            }
        }
        if (named.addAll(brokers)) {
            int more = partitions.size() - MAX_NAMED_PARTITIONS;
            warn.accept(
                    METADATA_LOGGER,
                    "There is no leader for "
                            + String.join(
                                    ", ", partitions.subList(0, Math.min(partitions.size(), MAX_NAMED_PARTITIONS)))
                            + (more > 0 ? " and " + more + " more" : "") + ", because " + cluster.describeDown(brokers)
                            + ". Reads and writes there wait until a replica is back.");
        }
    }
}
