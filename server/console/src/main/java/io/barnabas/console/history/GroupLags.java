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
    private final Map<String, Lag> lags = new HashMap<>();

    /**
     * The lags at one time.
     *
     * @param byGroup lacks the groups whose coordinator does not answer
     */
    record Sample(Map<String, Lag> byGroup, Lag total) {}

    GroupLags(ClusterGroups groups, PartitionOffsets offsets) {
        this.groups = groups;
        this.table = new GroupTable(groups, offsets);
    }

    Sample update() {
        ClusterGroups.Listing listing = groups.list();
        Set<String> present =
                listing.groups().stream().map(ListedGroup::groupId).collect(Collectors.toSet());
        lags.keySet().retainAll(present);
        List<String> now = roundRobin.next(present, id -> 1);
        now.forEach(lags::remove);
        lags.putAll(table.lags(now));
        boolean isComplete = listing.silentBrokers().isEmpty()
                && listing.stoppedBrokers().isEmpty()
                && lags.size() == present.size()
                && lags.values().stream().allMatch(Lag::isComplete);
        return new Sample(
                Map.copyOf(lags),
                Lag.of(lags.values().stream().mapToLong(Lag::value).sum(), isComplete));
    }
}
