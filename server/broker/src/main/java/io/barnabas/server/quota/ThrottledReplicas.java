package io.barnabas.server.quota;

import java.util.HashSet;
import java.util.Set;

/**
 * Parses {@code leader.replication.throttled.replicas} and {@code follower.replication.throttled.replicas}: {@code *}, or
 * {@code 0:1,0:2,...}.
 */
final class ThrottledReplicas {
    /** Represents all partitions. Compared by identity. */
    static final Set<Integer> ALL = Set.of(-1);

    private static final String WILDCARD = "*";

    private ThrottledReplicas() {}

    /**
     * The partitions whose replica at this broker is named.
     *
     * @param list the setting's value, which was validated when it was stored; null for none
     * @return null for all partitions
     */
    static Set<Integer> partitionsAt(int brokerId, String list) {
        if (list == null || list.isBlank()) {
            return Set.of();
        }
        if (list.replace(",", "").trim().equals(WILDCARD)) {
            return null;
        }
        Set<Integer> partitions = new HashSet<>();
        for (String each : list.split(",")) {
            int colon = each.indexOf(':');
            if (colon > 0 && number(each.substring(colon + 1)) == brokerId) {
                partitions.add(number(each.substring(0, colon)));
            }
        }
        return partitions;
    }

    /** Parses a number. Returns -1 for more digits than a partition or broker can have, which the validation of the setting accepts. */
    private static int number(String digits) {
        try {
            return Integer.parseInt(digits.trim());
        } catch (NumberFormatException e) {
            return -1;
        }
    }
}
