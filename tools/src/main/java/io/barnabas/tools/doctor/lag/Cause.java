package io.barnabas.tools.doctor.lag;

import io.barnabas.common.TopicPartition;
import io.barnabas.tools.JsonObject;
import java.util.List;

/**
 * One answer to the question why a group lags.
 *
 * @param text what was observed
 * @param advice what that means and what to do, in whole sentences
 * @param command the next step, or null
 * @param facts the numbers and names of the text, for programs
 */
record Cause(
        Kind kind,
        List<TopicPartition> partitions,
        String text,
        List<String> advice,
        String command,
        JsonObject facts) {
    /** The names are part of the JSON output. */
    enum Kind {
        NO_LAG("No lag"),
        KEEPS_UP("The group keeps up"),
        ONLY_MARKERS("No records wait"),
        NO_MEMBERS("No members"),
        REPEATED_REBALANCES("Repeated rebalances"),
        LONG_REBALANCE("A long rebalance"),
        NO_LEADER("No leader"),
        UNASSIGNED("Assigned to no member"),
        STUCK_PARTITION("Stuck partition"),
        OPEN_TRANSACTION("Open transaction"),
        OUT_OF_RANGE("Commit outside the log"),
        QUOTA("Quota"),
        TOO_SLOW("Too slow"),
        STEADY_LAG("A steady lag"),
        CATCHING_UP("Catching up"),
        CAUSE_UNKNOWN("The cause is not known"),
        LAG_UNKNOWN("The lag is not known");

        final String title;

        Kind(String title) {
            this.title = title;
        }

        boolean isHealthy() {
            return this == NO_LAG || this == KEEPS_UP || this == ONLY_MARKERS;
        }
    }

    Cause with(String fact, Object value) {
        facts.with(fact, value);
        return this;
    }
}
