package io.barnabas.common.acl;

/** Whether an ACL allows or denies, with its number in Kafka's protocol. */
public enum AclPermissionType {
    /** A number that this release does not know. */
    UNKNOWN,
    /** Matches both types, in filters. */
    ANY,
    DENY,
    ALLOW;

    private final String title = PascalNames.of(this);

    /** The number in the protocol. */
    public byte code() {
        return (byte) ordinal();
    }

    /** The name in ZooKeeper, such as {@code Allow}. */
    public String title() {
        return title;
    }

    /** The type with this number, or UNKNOWN. */
    public static AclPermissionType forCode(byte code) {
        return code >= 0 && code < values().length ? values()[code] : UNKNOWN;
    }

    /** The type with this title in any case, or UNKNOWN. */
    public static AclPermissionType ofTitle(String title) {
        for (AclPermissionType type : values()) {
            if (type.title.equalsIgnoreCase(title)) {
                return type;
            }
        }
        return UNKNOWN;
    }
}
