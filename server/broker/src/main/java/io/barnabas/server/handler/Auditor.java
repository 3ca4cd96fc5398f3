package io.barnabas.server.handler;

import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.DescribeAuditLogRequestData;
import io.barnabas.common.message.DescribeAuditLogResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.security.AuthorizableRequest;
import io.barnabas.server.security.Authorizer;
import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The receiver of the events that an audit log needs. Its methods are called on any thread, and neither block nor throw.
 *
 * <p>A {@link RequestObserver} would not do. It sees a request only when the client has taken the response, and that may have been replaced
 * by an error after the change was made.
 */
public interface Auditor {
    /** Ignores all events. */
    Auditor NONE = new Auditor() {};

    /** Returns an authorizer with the same decisions, whose denials this auditor sees. */
    default Authorizer watch(Authorizer authorizer) {
        return authorizer;
    }

    /**
     * Called before a request is handled, on its handler's thread. So it may call the authorizer, even one that blocks or throws. It is not
     * called for a request that is dropped while it waits for a thread.
     */
    default void onRequest(RequestContext context, ApiMessage request) {}

    /**
     * Called when a request has ended, whether or not its client is still connected.
     *
     * @param response null if there is none
     */
    default void onResponse(RequestContext context, @Nullable ApiMessage response) {}

    /**
     * Called when the automatic creation of a topic has ended.
     *
     * @param context the request that named the topic; null for an internal topic that a coordinator needs
     */
    default void onAutoCreation(@Nullable RequestContext context, String topic, Errors error) {}

    /**
     * Called when a client could not log in. There is no reason, because its text may repeat what the client has sent.
     *
     * @param method a SASL mechanism, or else the protocol that has failed, such as {@code TLS}
     * @param user the user that the client claimed to be; null unless that user exists
     */
    default void onFailedLogin(InetAddress address, String listener, String method, @Nullable String user) {}

    /**
     * Called when an action of the console has ended. The console sends its requests as the broker, so they do not name its user.
     *
     * @param action the title that the user has confirmed
     */
    default void onConsoleAction(AuthorizableRequest user, Subject subject, String action, Outcome outcome) {}

    /** The state of the audit log and the requested lines. It throws an ApiException if the request is invalid. */
    default CompletableFuture<DescribeAuditLogResponseData> describe(DescribeAuditLogRequestData request) {
        return CompletableFuture.completedFuture(new DescribeAuditLogResponseData());
    }

    /** Writes the remaining entries. Unlike the other methods, it may wait for some seconds. */
    default void close() {}

    /** The result of an action of the console, with its name in the audit log. */
    enum Outcome {
        OK,
        /** Nothing has changed. */
        REFUSED,
        /** The action may have failed, fully or in part. */
        UNKNOWN
    }

    /** An operation and the resource that it concerns. */
    record Subject(String operation, String resourceType, String resource) {
        public static Subject of(ApiKeys api, ResourceType type, String resource) {
            return new Subject(api.name, type.title(), resource);
        }

        public static Subject ofCluster(ApiKeys api) {
            return of(api, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
        }
    }
}
