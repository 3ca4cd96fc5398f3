package io.barnabas.server.security;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.metadata.EndPoint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Decides what a client may do. It is called on network threads, unless it {@link #mayBlock}. */
public interface Authorizer {
    /** Allows everything. This is a broker without {@code authorizer.class.name}. */
    Authorizer ALLOW_ALL = new Authorizer() {
        @Override
        public boolean authorize(
                AuthorizableRequest request, AclOperation operation, ResourceType type, String name, Audit audit) {
            return true;
        }

        @Override
        public boolean authorizeByResourceType(AuthorizableRequest request, AclOperation operation, ResourceType type) {
            return true;
        }
    };

    /**
     * What the authorizer's log needs to know.
     *
     * @param references how often the request names the resource
     * @param logIfDenied false if the resource is only hidden from the client, as in lists
     */
    record Audit(int references, boolean logIfDenied) {
        /** A resource that the request names once. */
        public static final Audit ONCE = new Audit(1, true);

        /** A resource that the response leaves out if the client may not see it. */
        public static final Audit HIDDEN = new Audit(1, false);
    }

    /** Whether the client may do this with the resource. */
    boolean authorize(AuthorizableRequest request, AclOperation operation, ResourceType type, String name, Audit audit);

    /** Whether the client may do this with at least one resource of the type, existing or not (KIP-679). */
    boolean authorizeByResourceType(AuthorizableRequest request, AclOperation operation, ResourceType type);

    /** A value that equals an earlier one only if all decisions are still the same. By default none does. */
    default Object rulesVersion() {
        return new Object();
    }

    /** Whether it is a plugin. Then {@link #start} is the only method that may be called outside a {@code PluginPool}. */
    default boolean mayBlock() {
        return false;
    }

    /**
     * Starts the authorizer with the broker's advertised listeners, before they accept connections. May block.
     *
     * @return a future for some listeners, by name, which completes when the authorizer can decide about their
     *     requests. The other listeners wait for all
     */
    default Map<String, CompletableFuture<?>> start(List<EndPoint> endPoints) {
        return Map.of();
    }

    /** The ACLs by which it decides; empty if it has none. */
    default Optional<AclAdmin> acls() {
        return Optional.empty();
    }
}
