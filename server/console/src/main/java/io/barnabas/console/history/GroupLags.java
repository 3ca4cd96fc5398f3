package io.barnabas.console.history;

import io.barnabas.common.TopicPartition;
import io.barnabas.console.groups.GroupOffset;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** Reads how many messages consumer groups are behind. One thread uses it. */
final class GroupLags {
    /** The most groups that one update reads. The others keep their last value until it is their turn. */
    static final int MAX_GROUPS = 500;

    private final Supplier<Collection<String>> ids;
    private final Function<Collection<String>, Map<String, List<GroupOffset>>> committed;
    private final RoundRobin roundRobin = new RoundRobin(MAX_GROUPS);
    private final Map<String, Double> lags = new HashMap<>();

    /**
     * @param ids lists the groups
     * @param committed reads the offsets of groups. Those that are not available are missing in the result
     */
    GroupLags(
            Supplier<Collection<String>> ids, Function<Collection<String>, Map<String, List<GroupOffset>>> committed) {
        this.ids = ids;
        this.committed = committed;
    }

    /**
     * The lag by group, without groups that have committed nothing, or whose partitions do not answer.
     *
     * @param ends returns the end of a partition, or -1 if it is unknown
     */
    Map<String, Double> update(ToLongFunction<TopicPartition> ends) {
        Collection<String> present = ids.get();
        lags.keySet().retainAll(present);
        List<String> now = roundRobin.next(present, id -> 1);
        now.forEach(lags::remove);
        committed.apply(now).forEach((id, offsets) -> {
            List<GroupOffset> known = offsets.stream()
                    .filter(offset -> ends.applyAsLong(offset.partition()) >= 0)
                    .map(offset -> offset.withEnd(ends.applyAsLong(offset.partition())))
                    .filter(offset -> offset.lag() != GroupOffset.UNKNOWN)
                    .toList();
            if (!known.isEmpty()) {
                lags.put(id, (double) known.stream().mapToLong(GroupOffset::lag).sum());
            }
        });
        return new HashMap<>(lags);
    }
}
