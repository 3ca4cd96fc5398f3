package io.barnabas.clients.admin;

/** The protocol that the members of a group use (KIP-848, KIP-932). */
public enum GroupType {
    UNKNOWN("Unknown"),
    CONSUMER("Consumer"),
    CLASSIC("Classic"),
    SHARE("Share");

    private final String text;

    GroupType(String text) {
        this.text = text;
    }

    /** Returns the type with this name, ignoring case, or {@link #UNKNOWN}. */
    public static GroupType parse(String name) {
        for (GroupType type : values()) {
            if (type.text.equalsIgnoreCase(name)) {
                return type;
            }
        }
        return UNKNOWN;
    }

    /** As the protocol writes it: {@code Classic}. */
    @Override
    public String toString() {
        return text;
    }
}
