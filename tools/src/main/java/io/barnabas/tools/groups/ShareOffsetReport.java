package io.barnabas.tools.groups;

import io.barnabas.clients.admin.ConsumerGroupDescription;
import io.barnabas.clients.admin.SharePartitionOffset;
import io.barnabas.common.TopicPartition;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Result;
import io.barnabas.tools.Table;
import java.io.PrintStream;
import java.util.Map;

/** One share group in the result of {@code --describe --offsets}. */
record ShareOffsetReport(
        ConsumerGroupDescription group, Map<TopicPartition, SharePartitionOffset> offsets, boolean verbose)
        implements Result {
    @Override
    public void printText(PrintStream out) {
        if (offsets.isEmpty()) {
            out.println("\nShare group '" + group.groupId() + "' has no offset information.");
            return;
        }
        Table<TopicPartition> table = GroupTables.ofPartitions(offsets.keySet(), row -> group.groupId(), row -> row);
        if (verbose) {
            table.fixed(
                    "LEADER-EPOCH",
                    ShareGroups.NUMBER_WIDTH,
                    row -> known(offsets.get(row).leaderEpoch()));
        }
        out.println(table.fixed(
                        "START-OFFSET",
                        ShareGroups.NUMBER_WIDTH,
                        row -> known(offsets.get(row).startOffset()))
                .fixed("LAG", 0, row -> known(offsets.get(row).lag())));
    }

    private static Long known(long number) {
        return number < 0 ? null : number;
    }

    @Override
    public JsonObject json() {
        return GroupJson.withTotalLag(
                        group,
                        offsets.values().stream()
                                .map(offset -> known(offset.lag()))
                                .toList())
                .withEach("partitions", offsets.entrySet(), each -> JsonObject.ofPartition(each.getKey())
                        .withKnown("startOffset", each.getValue().startOffset())
                        .withKnown("leaderEpoch", each.getValue().leaderEpoch())
                        .withKnown("lag", each.getValue().lag()));
    }
}
