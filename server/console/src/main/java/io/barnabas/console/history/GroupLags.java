package io.barnabas.console.history;

import io.barnabas.common.message.ListGroupsResponseData.ListedGroup;
import io.barnabas.console.groups.ClusterGroups;
import io.barnabas.console.groups.GroupTable;
import io.barnabas.console.groups.Lag;
import io.barnabas.server.link.PartitionOffsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads how many messages consumer groups are behind. One thread uses it. */
final class GroupLags {
    /** The most groups that one update reads. The others keep their last value until it is their turn. */
    static final int MAX_GROUPS = 500;

    private final ClusterGroups groups;
    private final GroupTable table;
    private final RoundRobin roundRobin = new RoundRobin(MAX_GROUPS);
    private final Map<String, LagGrowth> readings = new HashMap<>();

    /**
     * The lags at one time.
     *
     * @param byGroup lacks the groups whose coordinator does not answer
     * @param growing the groups whose lag has grown at their last reading
     */
    record Sample(Map<String, Lag> byGroup, Lag total, List<LagGrowth> growing) {}

    GroupLags(ClusterGroups groups, PartitionOffsets offsets) {
        this.groups = groups;
        this.table = new GroupTable(groups, offsets);
    }

    Sample update(long nowMs) {
        ClusterGroups.Listing listing = groups.list();
        Set<String> present =
                listing.groups().stream().map(ListedGroup::groupId).collect(Collectors.toSet());
        readings.keySet().retainAll(present);
        List<String> now = roundRobin.next(present, id -> 1);
        Map<String, Lag> read = table.lags(now);
        now.forEach(id -> readings.compute(
                id, (same, last) -> read.containsKey(id) ? LagGrowth.after(last, id, read.get(id), nowMs) : null));
        Map<String, Lag> lags = readings.values().stream().collect(Collectors.toMap(LagGrowth::group, LagGrowth::lag));
        boolean isComplete = listing.silentBrokers().isEmpty()
                && listing.stoppedBrokers().isEmpty()
                && lags.size() == present.size()
                && lags.values().stream().allMatch(Lag::isComplete);
        return new Sample(
                lags,
                Lag.of(lags.values().stream().mapToLong(Lag::value).sum(), isComplete),
                readings.values().stream()
                        .filter(growth -> growth.durationMs() > 0)
                        .toList());
    }
}
