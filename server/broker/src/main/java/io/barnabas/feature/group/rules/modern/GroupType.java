package io.barnabas.feature.group.rules.modern;

import java.util.Locale;

/** The protocols of Kafka 4's groups. */
public enum GroupType {
    /** A consumer group (KIP-848). */
    CONSUMER,
    /** A share group (KIP-932). */
    SHARE;

    /** The type and the protocol type in ListGroups. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
