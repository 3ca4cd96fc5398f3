package io.barnabas.metadata;

import java.util.Map;
import java.util.TreeMap;

/**
 * The topic settings that stop retention, compaction and unclean elections until an operator has confirmed the topic's own. They are
 * ordinary settings, so Apache's brokers obey them too.
 */
public final class TopicHold {

    /** The value of each limit. It is not -1 or the largest long, so that it differs from every value that an operator sets meanwhile. */
    public static final long NO_LIMIT = 9_000_000_000_000_000_000L;

    private static final String LIMIT = Long.toString(NO_LIMIT);

    /** The settings of the hold. They leave cleanup.policy alone, because Kafka Connect and the schema registry check it. */
    public static final Map<String, String> SETTINGS = Map.of(
            "retention.ms", LIMIT,
            "retention.bytes", LIMIT,
            "min.compaction.lag.ms", LIMIT,
            "max.compaction.lag.ms", LIMIT,
            "unclean.leader.election.enable", "false");

    private TopicHold() {}

    /** Whether any limit of the hold is among a topic's overrides. */
    public static boolean isIn(Map<String, String> overrides) {
        return overrides.containsValue(LIMIT);
    }

    /**
     * Returns a topic's overrides without the hold. A setting that was changed during the hold keeps its new value.
     *
     * @param replaced the overrides that the hold has replaced
     */
    public static Map<String, String> release(Map<String, String> overrides, Map<String, String> replaced) {
        Map<String, String> released = new TreeMap<>(overrides);
        if (isIn(overrides)) {
            SETTINGS.forEach((name, held) -> {
                if (released.remove(name, held) && replaced.containsKey(name)) {
                    released.put(name, replaced.get(name));
                }
            });
        }
        return released;
    }
}
