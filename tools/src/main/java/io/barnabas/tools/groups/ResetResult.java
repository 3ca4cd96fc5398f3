package io.barnabas.tools.groups;

import io.barnabas.common.TopicPartition;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Result;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The result of {@code --reset-offsets}.
 *
 * @param execute whether the offsets were stored
 * @param layout turns the new offsets of each group into text, which depends on the command and its options
 */
record ResetResult(List<Group> groups, boolean execute, Function<Map<String, Map<TopicPartition, Long>>, String> layout)
        implements Result {
    /**
     * The reset of one group.
     *
     * @param existed whether the group existed before
     * @param failed whether it has got no offsets, for a reason that was reported
     */
    record Group(String name, Map<TopicPartition, Long> offsets, boolean existed, boolean failed) {
        boolean isCreated() {
            return !existed && !offsets.isEmpty();
        }
    }

    boolean hasFailed() {
        return groups.stream().anyMatch(Group::failed);
    }

    @Override
    public void printText(PrintStream out) {
        Map<String, Map<TopicPartition, Long>> plans = new TreeMap<>();
        groups.forEach(group -> plans.put(group.name(), group.offsets()));
        out.print(layout.apply(plans));
    }

    @Override
    public JsonObject json() {
        return new JsonObject().withEach("groups", groups, group -> new JsonObject()
                .with("group", group.name())
                .with("outcome", group.failed() ? "FAILED" : execute ? "EXECUTED" : "PLANNED")
                .with("createsGroup", group.isCreated())
                .withEach("partitions", group.offsets().entrySet(), each -> JsonObject.ofPartition(each.getKey())
                        .with("offset", each.getValue())));
    }
}
