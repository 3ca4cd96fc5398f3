package io.barnabas.common.acl;

/** The rule by which the name in an ACL matches resources (KIP-290), with its number in Kafka's protocol. */
public enum PatternType {
    /** A number that this release does not know. */
    UNKNOWN,
    /** Patterns of every type whose name is the given one, in filters. */
    ANY,
    /** All patterns that apply to a resource of the given name, in filters. */
    MATCH,
    /** The resource of this name. The name {@code *} stands for all resources of the type. */
    LITERAL,
    /** All resources whose names start so. */
    PREFIXED;

    /** The number in the protocol. */
    public byte code() {
        return (byte) ordinal();
    }

    /** Whether a resource pattern can have this type. The others are for filters. */
    public boolean isSpecific() {
        return this == LITERAL || this == PREFIXED;
    }

    /** The type with this number, or UNKNOWN. */
    public static PatternType forCode(byte code) {
        return code >= 0 && code < values().length ? values()[code] : UNKNOWN;
    }
}
