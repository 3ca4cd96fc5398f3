package io.barnabas.console.action;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.TopicSettings;
import io.barnabas.console.page.Format;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.TopicImage;
import io.barnabas.server.link.BrokerClient;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/** The checks that actions share. Each one throws an {@link ActionException} if it fails. */
public final class Checks {
    /** The timeout that requests carry. It is shorter than the client's, so that a working broker always responds in time. */
    static final int TIMEOUT_MS = 4_000;

    /**
     * The most partitions that the console gives a topic. Apache's controller builds the whole assignment even for a preview, and runs out
     * of memory for a number with a typo.
     */
    static final int MAX_PARTITIONS = 10_000;

    /** The default topics of the schema registry and of Kafka Connect. Kafka's own begin with two underscores. */
    private static final Pattern INTERNAL = Pattern.compile("__.*|_schemas|connect-(configs|offsets|status)");

    /** The errors with which a broker rejects a change before it begins. After any other, it may have been made. */
    private static final Set<Errors> REFUSALS = Set.of(
            Errors.CLUSTER_AUTHORIZATION_FAILED,
            Errors.GROUP_AUTHORIZATION_FAILED,
            Errors.TOPIC_AUTHORIZATION_FAILED,
            Errors.INVALID_CONFIG,
            Errors.INVALID_PARTITIONS,
            Errors.INVALID_REPLICATION_FACTOR,
            Errors.INVALID_REQUEST,
            Errors.NON_EMPTY_GROUP,
            Errors.POLICY_VIOLATION,
            Errors.TOPIC_ALREADY_EXISTS,
            Errors.TOPIC_DELETION_DISABLED);

    private Checks() {}

    /** @param api the request that the user would send as a Kafka client */
    static void permission(User user, ApiKeys api, AclOperation operation, ResourceType type, String name) {
        permission(user.calling(api), operation, type, name);
    }

    private static void permission(User user, AclOperation operation, ResourceType type, String name) {
        if (!user.may(operation, type, name)) {
            throw new ActionException(user.refusal(operation, type, name));
        }
    }

    static void clusterPermission(User user, ApiKeys api, AclOperation operation) {
        permission(user, api, operation, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
    }

    /** Other permissions imply Describe, but a denial of it still wins, and a preview shows what it hides. */
    static void describe(User user, ApiKeys api, ResourceType type, String name) {
        permission(user, api, AclOperation.DESCRIBE, type, name);
    }

    /** @param operation the name in the audit log of an action that is no Kafka request */
    static void administrator(User user, String operation) {
        permission(user.calling(operation), AclOperation.ALTER, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
    }

    /** Checks at the confirmation that the user has seen the warning that applies now. Both can be null. */
    static void noNewWarning(String seen, String present) {
        if (present != null && !present.equals(seen)) {
            throw new ActionException("Nothing has changed, because there is a new warning: " + present
                    + " Start again if you want that.");
        }
    }

    /** Returns a topic that the user may change in this way. */
    static TopicImage topic(MetadataImage image, User user, ApiKeys api, AclOperation operation, String name) {
        permission(user, api, operation, ResourceType.TOPIC, name);
        describe(user, ApiKeys.METADATA, ResourceType.TOPIC, name);
        notInternal(name);
        TopicImage topic = image.topic(name);
        if (topic == null) {
            throw new ActionException("There is no topic " + name + ".");
        }
        return topic;
    }

    /** Whether all actions refuse this topic, so that pages offer none. */
    public static boolean isInternal(String topic) {
        return INTERNAL.matcher(topic).matches();
    }

    static void notInternal(String topic) {
        if (isInternal(topic)) {
            throw new ActionException(topic + " is an internal topic. The console does not change it.");
        }
    }

    /** Checks again at the confirmation. The user has not agreed to change a new topic with the same name. */
    static void sameTopic(MetadataImage image, User user, ApiKeys api, AclOperation operation, TopicImage planned) {
        if (!topic(image, user, api, operation, planned.name()).topicId().equals(planned.topicId())) {
            throw new ActionException("The topic was deleted and created again. Nothing has changed.");
        }
    }

    /** The effective values of a topic's settings. A preview that guessed them could hide a warning. */
    static Map<String, String> settings(TopicSettings settings, String topic) {
        Map<String, String> values =
                TopicSettings.values(settings.request(topic).join());
        if (values.isEmpty()) {
            throw new ActionException("The settings of " + topic + " cannot be read. Try again in a few seconds.");
        }
        return values;
    }

    /** @param broker its role, for the message: {@code The controller} */
    static <R> R await(String broker, CompletableFuture<R> answer) {
        R result = BrokerClient.await(answer);
        if (result == null) {
            throw new UnknownOutcomeException(
                    broker + " does not answer. Look whether something has changed before you try again.");
        }
        return result;
    }

    /** @param message the broker's error message; can be null */
    static void noError(short code, String message) {
        Errors error = Errors.forCode(code);
        if (error != Errors.NONE) {
            throw REFUSALS.contains(error)
                    ? new ActionException(reason(code, message))
                    : new UnknownOutcomeException(reason(code, message));
        }
    }

    /** Explains an error of a broker. */
    static String reason(short code, String message) {
        Errors error = Errors.forCode(code);
        return switch (error) {
            case REQUEST_TIMED_OUT, NOT_ENOUGH_REPLICAS_AFTER_APPEND ->
                "Not all brokers have confirmed the change yet, but it can still take effect. Look before you try again.";
            case TOPIC_AUTHORIZATION_FAILED, GROUP_AUTHORIZATION_FAILED, CLUSTER_AUTHORIZATION_FAILED ->
                "The console sends its requests as the brokers' own user, which lacks this permission. Add that user to super.users.";
            default -> message == null || message.isEmpty() ? error.message() : withoutJavaNames(message);
        };
    }

    /** Brokers reject a setting in the words of Apache Kafka, which name Java's classes and types. */
    private static String withoutJavaNames(String message) {
        return message.replaceFirst("^Invalid config value for resource ConfigResource\\(.*?\\): ", "")
                .replace(
                        "Not a number of type INT",
                        "Enter a whole number up to " + Format.count(Integer.MAX_VALUE) + ".")
                .replace("Not a number of type LONG", "Enter a whole number of up to 18 digits.")
                .replace("Not a number of type DOUBLE", "Enter a number, such as 0.5.");
    }

    /** @param what the number's name in the error message, such as {@code partition} */
    static long number(String text, String what, long max) {
        try {
            long number = Long.parseLong(text.strip());
            if (number >= 0 && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            // The same message follows.
        }
        throw new ActionException("\"" + text + "\" is not a possible " + what + ".");
    }
}
