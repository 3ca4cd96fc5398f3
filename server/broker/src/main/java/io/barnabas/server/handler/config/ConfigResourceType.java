package io.barnabas.server.handler.config;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;

/** The type of a resource that has a configuration, with its number in the protocol. */
enum ConfigResourceType {
    UNKNOWN(0),
    TOPIC(2),
    BROKER(4),
    BROKER_LOGGER(8),
    CLIENT_METRICS(16),
    GROUP(32);

    private final byte id;

    ConfigResourceType(int id) {
        this.id = (byte) id;
    }

    byte id() {
        return id;
    }

    /** The type of that number; {@link #UNKNOWN} when there is none. */
    static ConfigResourceType forId(byte id) {
        for (ConfigResourceType type : values()) {
            if (type.id == id) {
                return type;
            }
        }
        return UNKNOWN;
    }

    /**
     * Returns the error if the client may not do this to the configuration of a resource, otherwise NONE. Only topics and
     * groups have permissions of their own.
     */
    Errors whyRefused(RequestContext context, AclOperation operation, String name) {
        return switch (this) {
            case TOPIC ->
                context.authorize(operation, ResourceType.TOPIC, name)
                        ? Errors.NONE
                        : Errors.TOPIC_AUTHORIZATION_FAILED;
            case GROUP ->
                context.authorize(operation, ResourceType.GROUP, name)
                        ? Errors.NONE
                        : Errors.GROUP_AUTHORIZATION_FAILED;
            default ->
                Permissions.authorizeCluster(context, operation) ? Errors.NONE : Errors.CLUSTER_AUTHORIZATION_FAILED;
        };
    }

    /** The type's name, or what number it is when it has none. */
    static String nameOf(byte id) {
        ConfigResourceType type = forId(id);
        return type == UNKNOWN ? "UNKNOWN (" + id + ")" : type.name();
    }
}
