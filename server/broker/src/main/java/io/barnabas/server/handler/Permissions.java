package io.barnabas.server.handler;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.security.Authorizer;
import io.barnabas.server.security.Authorizer.Audit;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Permission checks that several handlers need. Without an authorizer they neither loop nor allocate. */
public final class Permissions {
    /** The client id of a broker's own ListOffsets. Brokers of other builds expect this text. See {@link #isBroker}. */
    public static final String BROKER_LIST_OFFSETS_ID = "share-group-lag";

    /** The client id of a broker's own requests for dead letters: Produce and DescribeShareGroupOffsets. */
    public static final String BROKER_PRODUCE_ID = "share-group-dead-letters";

    /** The client id with which a broker reads and writes {@code __remote_log_metadata}. */
    public static final String BROKER_METADATA_ID = "remote-log-metadata";

    private static final Predicate<String> EVERY_NAME = name -> true;

    private Permissions() {}

    /** Whether there is an authorizer. */
    public static boolean areChecked(RequestContext context) {
        return context.authorizer() != Authorizer.ALLOW_ALL;
    }

    /**
     * Selects the resources that the client may use. Each is checked once, however often the request names it. Items
     * without a name are not checked.
     */
    public static <T> Predicate<String> allowed(
            RequestContext context,
            AclOperation operation,
            ResourceType type,
            List<T> items,
            Function<? super T, String> nameOf) {
        if (!areChecked(context)) {
            return EVERY_NAME;
        }
        Map<String, Integer> references = new LinkedHashMap<>();
        for (T item : items) {
            String name = nameOf.apply(item);
            if (name != null) {
                references.merge(name, 1, Integer::sum);
            }
        }
        Set<String> allowed = new HashSet<>();
        references.forEach((name, count) -> {
            if (context.authorizer().authorize(context, operation, type, name, new Audit(count, true))) {
                allowed.add(name);
            }
        });
        return allowed::contains;
    }

    /** The error of a partition that a group's coordinator does not get: unreadable for the client, or unknown. */
    public static Errors whyLeftOut(String topic, Predicate<String> readable) {
        return readable.test(topic) ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.TOPIC_AUTHORIZATION_FAILED;
    }

    /** Whether the client may do this with the cluster. The authorizer logs a denial. */
    public static boolean authorizeCluster(RequestContext context, AclOperation operation) {
        return context.authorize(operation, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
    }

    /** Whether the client may do this with the cluster, without logging a denial. For permissions that another permission can replace. */
    public static boolean isClusterAllowed(RequestContext context, AclOperation operation) {
        return context.isAllowed(operation, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
    }

    /**
     * Whether a broker sends a client's request on its own behalf. ClusterAction may be its only permission, and then replaces
     * the permission on topics.
     *
     * @param clientId the id that brokers use for the API of the request
     */
    public static boolean isBroker(RequestContext context, String clientId) {
        return clientId.equals(context.clientId()) && isClusterAllowed(context, AclOperation.CLUSTER_ACTION);
    }

    /**
     * Refuses the whole request unless the client may do this with the cluster.
     *
     * @throws ApiException CLUSTER_AUTHORIZATION_FAILED
     */
    public static void requireCluster(RequestContext context, AclOperation operation) {
        if (!authorizeCluster(context, operation)) {
            // Apache prints its whole request object. These are the parts with a meaning for the user.
            throw new ApiException(
                    Errors.CLUSTER_AUTHORIZATION_FAILED,
                    "Request Request(connectionId=" + context.connectionId() + ", listenerName=ListenerName("
                            + context.listenerName() + "), securityProtocol=" + context.securityProtocol()
                            + ") is not authorized.");
        }
    }

    /** All that the client may do to the cluster, as a bit field (KIP-430). 0 if it may not describe the cluster. */
    public static int clusterOperations(RequestContext context) {
        return authorizeCluster(context, AclOperation.DESCRIBE)
                ? context.authorizedOperations(ResourceType.CLUSTER, ResourceType.CLUSTER_NAME)
                : 0;
    }
}
