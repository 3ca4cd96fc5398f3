package io.barnabas.clients.admin;

import java.util.List;

/**
 * Selects quotas by their entities (KIP-546).
 *
 * @param components conditions, at most one for each type
 * @param strict whether entities with other types are left out
 */
public record ClientQuotaFilter(List<Component> components, boolean strict) {
    /** Which names of a type match. The order is the one of the codes in the protocol. */
    public enum Match {
        EXACT,
        DEFAULT,
        ANY
    }

    /**
     * A condition for one type.
     *
     * @param entityType a constant of {@link ClientQuotaEntity}
     * @param name the entity's name with {@link Match#EXACT}, otherwise null
     */
    public record Component(String entityType, Match match, String name) {}
}
