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
 */
public record Lag(Long value, String text) {
    static final Lag UNKNOWN = new Lag(null, "");

    /** The sum of all partitions. If the lag is not known in all of them, it is a lower limit. */
    static Lag of(Collection<GroupOffset> offsets) {
        long sum = 0;
        boolean complete = true;
        for (GroupOffset offset : offsets) {
            if (offset.lag() == GroupOffset.UNKNOWN) {
                complete = false;
            } else {
                sum += offset.lag();
            }
        }
        return new Lag(sum, (complete ? "" : "at least ") + Format.count(sum));
    }

    /** The largest time lag of the partitions. If it is not known in all of them, it is a lower limit, or unknown. */
    static Lag time(Collection<GroupOffset> offsets, Map<GroupOffset, Long> lagsMs) {
        LongSummaryStatistics known = offsets.stream()
                .filter(lagsMs::containsKey)
                .mapToLong(lagsMs::get)
                .summaryStatistics();
        boolean complete = !offsets.isEmpty() && known.getCount() == offsets.size();
        if (known.getMax() < TimeUnit.SECONDS.toMillis(1)) {
            return complete ? new Lag(0L, "0 s") : UNKNOWN;
        }
        return new Lag(known.getMax(), (complete ? "" : "at least ") + Format.duration(known.getMax()));
    }
}
