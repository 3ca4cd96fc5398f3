package io.barnabas.server.handler.config;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.quota.QuotaEntity;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Selects the entities whose quotas a client wants to see (KIP-546). */
final class QuotaFilter {
    private static final byte MATCH_NAME = 0;
    private static final byte MATCH_DEFAULT = 1;
    private static final byte MATCH_ANY = 2;

    /**
     * The condition for one entity type: any name, or exactly one.
     *
     * @param name null for the default
     */
    private record Condition(boolean any, String name) {}

    private final boolean strict;
    private final Map<String, Condition> conditions = new TreeMap<>();

    /** @param strict whether to leave out entities with other types than those in the filter */
    QuotaFilter(boolean strict) {
        this.strict = strict;
    }

    /**
     * Adds a condition.
     *
     * @throws ApiException if it makes no sense, with Apache's message
     */
    void add(String type, byte matchType, String match) {
        // Apache's message calls the type "client" instead of "client-id".
        String typeInMessage =
                switch (type) {
                    case QuotaEntity.USER, QuotaEntity.IP -> type;
                    case QuotaEntity.CLIENT_ID -> "client";
                    case "" -> throw invalid("Unexpected empty filter component entity type");
                    default ->
                        throw new ApiException(
                                Errors.UNSUPPORTED_VERSION, "Custom entity type '" + type + "' not supported");
                };
        if (matchType < MATCH_NAME || matchType > MATCH_ANY || matchType == MATCH_NAME && match == null) {
            throw invalid("Unexpected match type " + matchType + " for " + type + " with the name " + match);
        }
        Condition condition = new Condition(matchType == MATCH_ANY, matchType == MATCH_DEFAULT ? null : match);
        if (conditions.put(type, condition) != null) {
            throw invalid("Duplicate " + typeInMessage + " filter component entity type");
        }
        if (has(QuotaEntity.IP) && conditions.size() > 1) {
            throw invalid("Invalid entity filter component combination. Ask for the quotas of IP addresses and those of"
                    + " users or clients in separate requests.");
        }
    }

    boolean isStrict() {
        return strict;
    }

    /** Whether there is a condition for this type. */
    boolean has(String type) {
        return conditions.containsKey(type);
    }

    /** Whether the condition for this type matches one name or the default, and that entity can have quotas. */
    boolean hasName(String type) {
        return has(type)
                && !conditions.get(type).any()
                && QuotaEntity.isStorable(conditions.get(type).name());
    }

    /** The only name that matches; null for the default. */
    String name(String type) {
        return conditions.get(type).name();
    }

    boolean matches(QuotaEntity entity) {
        Map<String, String> parts = entity.parts();
        if (strict && parts.size() != conditions.size()) {
            return false;
        }
        return conditions.entrySet().stream()
                .allMatch(each -> parts.containsKey(each.getKey())
                        && (each.getValue().any()
                                || Objects.equals(each.getValue().name(), parts.get(each.getKey()))));
    }

    private static ApiException invalid(String message) {
        return new ApiException(Errors.INVALID_REQUEST, message);
    }
}
