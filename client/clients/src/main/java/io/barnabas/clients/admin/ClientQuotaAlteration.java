package io.barnabas.clients.admin;

import java.util.List;

/** Changes of the quotas of one entity (KIP-546), in their order. */
public record ClientQuotaAlteration(ClientQuotaEntity entity, List<Op> ops) {
    /**
     * One change.
     *
     * @param key the name of the quota, such as {@code producer_byte_rate}
     * @param value null to remove the quota
     */
    public record Op(String key, Double value) {}
}
