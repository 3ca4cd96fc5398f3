package io.barnabas.console.groups;

import io.barnabas.console.page.Format;
import java.util.Collection;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Formats the lag of a group in several partitions as text. */
final class Lag {
    private Lag() {}

    /** The sum of all partitions. If the lag is not known in all of them, it is a lower limit. */
    static String of(Collection<GroupOffset> offsets) {
        long sum = 0;
        boolean complete = true;
        for (GroupOffset offset : offsets) {
            if (offset.lag() == GroupOffset.UNKNOWN) {
                complete = false;
            } else {
                sum += offset.lag();
            }
        }
        return complete ? Format.count(sum) : "at least " + Format.count(sum);
    }

    /** The largest time lag of the partitions. If it is not known in all of them, it is a lower limit, or empty. */
    static String time(Collection<GroupOffset> offsets, Map<GroupOffset, Long> lagsMs) {
        LongSummaryStatistics known = offsets.stream()
                .filter(lagsMs::containsKey)
                .mapToLong(lagsMs::get)
                .summaryStatistics();
        boolean complete = !offsets.isEmpty() && known.getCount() == offsets.size();
        if (known.getMax() < TimeUnit.SECONDS.toMillis(1)) {
            return complete ? "0 s" : "";
        }
        return (complete ? "" : "at least ") + Format.duration(known.getMax());
    }
}
