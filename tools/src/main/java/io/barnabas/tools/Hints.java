package io.barnabas.tools;

import io.barnabas.cli.Spelling;
import io.barnabas.clients.errors.SslAuthenticationException;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;

/**
 * Suggests how to fix a failure. The hint is one line more than Apache's commands print. It goes to standard error, so
 * that the standard output stays the same for scripts.
 */
public final class Hints {
    private Hints() {}

    /**
     * Returns the advice, or null if there is none.
     *
     * @param commandLine the words that the user typed
     */
    public static String of(Throwable failure, List<String> commandLine) {
        if (failure instanceof CommandFailure own && own.hint() != null) {
            return own.hint();
        }
        if (failure instanceof NoSuchFileException missing) {
            return "there is no file " + Path.of(missing.getFile()).toAbsolutePath() + ".";
        }
        String message = String.valueOf(failure.getMessage());
        if (message.contains("No resolvable bootstrap urls")) {
            return ofUnknownHost(String.join(" ", commandLine));
        }
        if (message.endsWith("is marked for deletion.")) {
            return "a deletion waits for every replica: try again in a moment, and start the brokers that are down.";
        }
        if (failure instanceof SslAuthenticationException refusal) {
            return SecurityHints.ofTls(refusal);
        }
        if (!(failure instanceof ApiException api)) {
            return ofSettings(message);
        }
        // A list of names and values does not help if valid settings conflict, or the cluster lacks a feature.
        boolean isWrongNameOrValue = message.contains("Unknown topic config") || message.contains("Invalid ");
        return api.error() == Errors.INVALID_CONFIG && !isWrongNameOrValue ? null : of(api.error());
    }

    private static String ofSettings(String message) {
        if (message.startsWith("Could not find a 'KafkaClient' entry")) {
            return "set sasl.mechanism and sasl.jaas.config in the client's settings (--command-config).";
        }
        return message.contains("Invalid url in bootstrap.servers")
                ? "write host:port, for example --bootstrap-server localhost:9092."
                : null;
    }

    /**
     * Returns the advice for a host name without an address.
     *
     * @param servers a text that contains it as {@code host:port}
     */
    public static String ofUnknownHost(String servers) {
        String meant = Spelling.localhost(servers);
        return meant != null
                ? meant
                : "check the spelling of the host in --bootstrap-server; 'getent hosts NAME' must print an address.";
    }

    /** Returns the advice for a broker's error, or null if there is none. */
    public static String of(Errors error) {
        return switch (error) {
            case TOPIC_ALREADY_EXISTS ->
                "kafka-topics.sh --describe shows the topic; --create --if-not-exists leaves one that is there alone.";
            case INVALID_REPLICATION_FACTOR ->
                "a topic has at most one replica per running broker: start more brokers, or use --replication-factor"
                        + " 1.";
            case INVALID_PARTITIONS ->
                "partitions can be added, never removed: to have fewer, create another topic and copy the records.";
            case UNKNOWN_TOPIC_OR_PARTITION -> "kafka-topics.sh --list shows the topics there are.";
            case INVALID_CONFIG ->
                "kafka-configs.sh --describe --all --entity-type topics --entity-name TOPIC shows names and values.";
            case INVALID_TOPIC_EXCEPTION ->
                "a topic's name has 1 to 249 letters, digits, '.', '_' and '-', and is not '.' or '..'.";
            case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE ->
                "send smaller messages, or raise max.request.size of the producer (--producer-property) and"
                        + " max.message.bytes of the topic (kafka-configs.sh --alter --add-config).";
            case REASSIGNMENT_IN_PROGRESS ->
                "wait for the topic's moves, which kafka-reassign-partitions.sh --list shows. kafka-balance.sh --pause starts no new ones.";
            case NON_EMPTY_GROUP -> "stop all consumers of the group first; --describe --members shows them.";
            case GROUP_ID_NOT_FOUND ->
                "kafka-consumer-groups.sh --list shows the consumer groups, and kafka-groups.sh --list those of all types.";
            case COORDINATOR_NOT_AVAILABLE ->
                "groups need the topic __consumer_offsets: with fewer brokers than offsets.topic.replication.factor"
                        + " (3 unless changed) it is not created; the broker's log says so.";
            case TOPIC_DELETION_DISABLED ->
                "set delete.topic.enable=true in server.properties and restart the brokers.";
            case NOT_ENOUGH_REPLICAS, NOT_ENOUGH_REPLICAS_AFTER_APPEND ->
                "fewer replicas are in sync than min.insync.replicas asks for: kafka-topics.sh --describe"
                        + " --under-min-isr-partitions shows where.";
            default -> SecurityHints.of(error);
        };
    }

    /** Returns the advice for a topic that does not exist. */
    public static String ofMissingTopic(String topic, Collection<String> known) {
        String meant = Spelling.nearest(topic, known);
        return meant == null ? of(Errors.UNKNOWN_TOPIC_OR_PARTITION) : "did you mean the topic '" + meant + "'?";
    }
}
