package io.barnabas.console.page;

import io.barnabas.console.groups.GroupOffset;
import java.util.Collection;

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
}
