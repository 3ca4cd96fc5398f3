package io.barnabas.common.acl;

import static io.barnabas.common.acl.AclOperation.ALTER;
import static io.barnabas.common.acl.AclOperation.ALTER_CONFIGS;
import static io.barnabas.common.acl.AclOperation.CLUSTER_ACTION;
import static io.barnabas.common.acl.AclOperation.CREATE;
import static io.barnabas.common.acl.AclOperation.CREATE_TOKENS;
import static io.barnabas.common.acl.AclOperation.DELETE;
import static io.barnabas.common.acl.AclOperation.DESCRIBE;
import static io.barnabas.common.acl.AclOperation.DESCRIBE_CONFIGS;
import static io.barnabas.common.acl.AclOperation.DESCRIBE_TOKENS;
import static io.barnabas.common.acl.AclOperation.IDEMPOTENT_WRITE;
import static io.barnabas.common.acl.AclOperation.READ;
import static io.barnabas.common.acl.AclOperation.WRITE;

import java.util.Set;

/** A type of resource that access control protects, with its code in Kafka's protocol. */
public enum ResourceType {
    /** A number that this release does not know. */
    UNKNOWN(0),
    /** All types, in filters. */
    ANY(1),
    TOPIC(2, READ, WRITE, CREATE, DELETE, ALTER, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS),
    GROUP(3, READ, DELETE, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS),
    CLUSTER(4, CREATE, ALTER, DESCRIBE, CLUSTER_ACTION, DESCRIBE_CONFIGS, ALTER_CONFIGS, IDEMPOTENT_WRITE),
    TRANSACTIONAL_ID(5, WRITE, DESCRIBE),
    DELEGATION_TOKEN(6, DESCRIBE),
    USER(7, CREATE_TOKENS, DESCRIBE_TOKENS);

    /** The name of the only resource of type {@link #CLUSTER}. */
    public static final String CLUSTER_NAME = "kafka-cluster";

    private final byte code;
    private final Set<AclOperation> operations;
    private final String title = PascalNames.of(this);

    ResourceType(int code, AclOperation... operations) {
        this.code = (byte) code;
        this.operations = Set.of(operations);
    }

    /** The type with this number, or UNKNOWN. */
    public static ResourceType forCode(byte code) {
        return code >= 0 && code < values().length ? values()[code] : UNKNOWN;
    }

    /** The type with this name or title in any case, or UNKNOWN: {@code TRANSACTIONAL_ID}, {@code TransactionalId}. */
    public static ResourceType ofName(String name) {
        String title = name.replace("_", "");
        for (ResourceType type : values()) {
            if (type.title.equalsIgnoreCase(title)) {
                return type;
            }
        }
        return UNKNOWN;
    }

    /** The name in ZooKeeper and logs, such as {@code TransactionalId}. */
    public String title() {
        return title;
    }

    /** The number in the protocol. */
    public byte code() {
        return code;
    }

    /** The operations that a resource of this type has. */
    public Set<AclOperation> operations() {
        return operations;
    }
}
