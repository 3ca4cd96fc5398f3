package io.barnabas.server.security;

import org.jspecify.annotations.Nullable;

/**
 * The identity of a client after authentication.
 *
 * @param type {@code User}, unless a custom principal builder sets another
 * @param name the name within this type
 * @param original Apache Kafka's {@code KafkaPrincipal} as a third-party principal builder returned it, or null. Its
 *     subclass can hold more, such as a token, for a third-party authorizer. It is no part of the identity.
 */
public record KafkaPrincipal(String type, String name, @Nullable Object original) {
    /** The type of all principals that Kafka itself makes. */
    public static final String USER_TYPE = "User";

    /** A client of a listener without authentication. */
    public static final KafkaPrincipal ANONYMOUS = new KafkaPrincipal(USER_TYPE, "ANONYMOUS");

    /** A principal that no plugin has made. */
    public KafkaPrincipal(String type, String name) {
        this(type, name, null);
    }

    /**
     * Reads the text of {@link #toString}. The name can contain colons.
     *
     * @throws IllegalArgumentException if there is no colon
     */
    public static KafkaPrincipal parse(String text) {
        int colon = text.indexOf(':');
        if (colon < 0) {
            throw new IllegalArgumentException(
                    "expected a string in format principalType:principalName but got " + text);
        }
        return new KafkaPrincipal(text.substring(0, colon), text.substring(colon + 1));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof KafkaPrincipal that && type.equals(that.type) && name.equals(that.name);
    }

    @Override
    public int hashCode() {
        return 31 * type.hashCode() + name.hashCode();
    }

    /** {@code Type:name}, as in ACLs and logs. */
    @Override
    public String toString() {
        return type + ":" + name;
    }
}
