package io.barnabas.common.acl;

import java.util.EnumSet;
import java.util.Set;

/** An operation on a resource, with its name and code in Kafka's protocol (KIP-11, KIP-430). */
public enum AclOperation {
    UNKNOWN(0),
    ANY(1),
    ALL(2),
    READ(3),
    WRITE(4),
    CREATE(5),
    DELETE(6),
    ALTER(7),
    DESCRIBE(8),
    CLUSTER_ACTION(9),
    DESCRIBE_CONFIGS(10),
    ALTER_CONFIGS(11),
    IDEMPOTENT_WRITE(12),
    CREATE_TOKENS(13),
    DESCRIBE_TOKENS(14);

    private final int code;
    private final String title = PascalNames.of(this);

    AclOperation(int code) {
        this.code = code;
    }

    /** The operation with this number, or UNKNOWN. */
    public static AclOperation forCode(int code) {
        return code >= 0 && code < values().length ? values()[code] : UNKNOWN;
    }

    /** The operation with this title in any case, or UNKNOWN. */
    public static AclOperation ofTitle(String title) {
        for (AclOperation operation : values()) {
            if (operation.title.equalsIgnoreCase(title)) {
                return operation;
            }
        }
        return UNKNOWN;
    }

    /** The name in ZooKeeper, logs and commands, such as {@code DescribeConfigs}. */
    public String title() {
        return title;
    }

    /** The number in the protocol. */
    public int code() {
        return code;
    }

    /** The bit in a field of authorized operations. */
    public int bit() {
        return 1 << code;
    }

    /**
     * The operations whose permission implies this one, as bits. A client that may read, write, delete or alter something may
     * also describe it.
     */
    public int allowedBy() {
        int same = bit() | ALL.bit();
        return switch (this) {
            case DESCRIBE -> same | READ.bit() | WRITE.bit() | DELETE.bit() | ALTER.bit();
            case DESCRIBE_CONFIGS -> same | ALTER_CONFIGS.bit();
            default -> same;
        };
    }

    /** The operations whose denial also denies this one, as bits. */
    public int deniedBy() {
        return bit() | ALL.bit();
    }

    /**
     * The operations whose bits are set in a response.
     *
     * @param bits {@code Integer.MIN_VALUE} if they were not requested
     */
    public static Set<AclOperation> ofBits(int bits) {
        Set<AclOperation> operations = EnumSet.noneOf(AclOperation.class);
        if (bits == Integer.MIN_VALUE) {
            return operations;
        }
        for (AclOperation operation : values()) {
            if ((bits & operation.bit()) != 0) {
                operations.add(operation);
            }
        }
        return operations;
    }
}
