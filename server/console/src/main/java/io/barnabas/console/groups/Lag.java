package io.barnabas.console.groups;

import io.barnabas.console.page.Format;
import java.util.Collection;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The lag of a group in several partitions.
 *
 * @param value the lag in messages or milliseconds, to sort by; null if it is unknown
 * @param isComplete false if the true lag can be larger
 * @param note says that commits are missing, unless the text does; can be empty
 */
public record Lag(Long value, String text, boolean isComplete, String note) {
    static final Lag UNKNOWN = new Lag(null, "", false, "");
    private static final Lag NO_COMMIT = new Lag(0L, "no commit yet", false, "");

    /** A number of messages, or a lower limit of it. */
    public static Lag of(long messages, boolean isComplete) {
        return new Lag(messages, (isComplete ? "" : "at least ") + Format.count(messages), isComplete, "");
    }

    /** The lag of a whole group. During a rebalance, it is unknown which topics it reads without a commit. */
    static Lag of(String state, Collection<GroupOffset> offsets) {
        Lag lag = of(offsets);
        if (!state.endsWith("Rebalance") || !lag.isComplete) {
            return lag;
        }
        return offsets.isEmpty() ? NO_COMMIT : of(lag.value, false);
    }

    /** The sum of all partitions. If the lag is not known in all of them, it is a lower limit. */
    static Lag of(Collection<GroupOffset> offsets) {
        long sum = 0;
        boolean complete = true;
        boolean lacksCommit = false;
        for (GroupOffset offset : offsets) {
            if (offset.lag() == GroupOffset.UNKNOWN) {
                complete = false;
                lacksCommit |= offset.hasNoCommit();
            } else {
                sum += offset.lag();
            }
        }
        Lag lag = of(sum, complete);
        if (!lacksCommit) {
            return lag;
        }
        return offsets.stream().allMatch(GroupOffset::hasNoCommit)
                ? NO_COMMIT
                : new Lag(sum, lag.text(), false, "no commit yet in some partitions");
    }

    /** The largest time lag of the partitions. If it is not known in all of them, it is a lower limit, or unknown. */
    static Lag time(Collection<GroupOffset> offsets, Map<GroupOffset, Long> lagsMs) {
        LongSummaryStatistics known = offsets.stream()
                .filter(lagsMs::containsKey)
                .mapToLong(lagsMs::get)
                .summaryStatistics();
        boolean complete = !offsets.isEmpty() && known.getCount() == offsets.size();
        if (known.getMax() < TimeUnit.SECONDS.toMillis(1)) {
            return complete ? new Lag(0L, "0 s", true, "") : UNKNOWN;
        }
        return new Lag(known.getMax(), (complete ? "" : "at least ") + duration(known.getMax()), complete, "");
    }

    /** A few hours get a decimal, because whole hours would hide up to half of the lag. */
    private static String duration(long ms) {
        long tenths = ms / TimeUnit.MINUTES.toMillis(6);
        return tenths > 10 && tenths < 100 && tenths % 10 != 0
                ? tenths / 10 + "." + tenths % 10 + " h"
                : Format.duration(ms);
    }
}
