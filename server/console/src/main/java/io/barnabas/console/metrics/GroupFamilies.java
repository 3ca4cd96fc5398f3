package io.barnabas.console.metrics;

import io.barnabas.console.groups.ConsumerGroup;
import io.barnabas.console.groups.GroupOffset;
import io.barnabas.console.metrics.MetricFamily.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** The consumer groups that this broker coordinates, under the names of the separate Kafka exporter. */
final class GroupFamilies {
    private static final String PREFIX = "kafka_consumergroup_";
    private static final Predicate<GroupOffset> COMMITTED = offset -> !offset.hasNoCommit();

    private final List<OfTopic> topics = new ArrayList<>();
    private final List<OfPartition> partitions = new ArrayList<>();

    /** The offsets of a group in a topic. */
    private record OfTopic(String group, String topic, List<GroupOffset> offsets) {
        SampleBuffer begin(SampleBuffer out) {
            return out.sample().label("consumergroup", group).label("topic", topic);
        }
    }

    private record OfPartition(OfTopic topic, GroupOffset offset) {}

    private GroupFamilies(List<ConsumerGroup> groups) {
        for (ConsumerGroup group : groups) {
            Map<String, OfTopic> ofGroup = new LinkedHashMap<>();
            for (GroupOffset offset : group.offsets()) {
                OfTopic ofTopic = ofGroup.computeIfAbsent(
                        offset.partition().topic(), topic -> new OfTopic(group.id(), topic, new ArrayList<>()));
                ofTopic.offsets().add(offset);
                if (COMMITTED.test(offset)) {
                    partitions.add(new OfPartition(ofTopic, offset));
                }
            }
            topics.addAll(ofGroup.values());
        }
    }

    static List<MetricFamily<?>> of(List<ConsumerGroup> groups) {
        GroupFamilies made = new GroupFamilies(groups);
        return List.of(
                new MetricFamily<>(
                        PREFIX + "members", Type.GAUGE, "Consumers in a group", groups, (group, out) -> out.sample()
                                .label("consumergroup", group.id())
                                .value(group.members())),
                made.offset("current_offset", "Offset that a group has committed", GroupOffset::committed),
                made.offset("lag", "Messages after the offset that a group has committed", GroupOffset::lag),
                made.sum("current_offset_sum", "Sum of current offsets in a topic", COMMITTED, GroupOffset::committed),
                made.sum("lag_sum", "Sum of lags in a topic", COMMITTED, GroupOffset::lag),
                made.sum(
                        "messages_without_commit",
                        "Messages in the partitions of a topic in which a group has no commit yet",
                        offset -> true,
                        GroupOffset::uncounted));
    }

    private MetricFamily<OfPartition> offset(String name, String help, ToLongFunction<GroupOffset> value) {
        return new MetricFamily<>(PREFIX + name, Type.GAUGE, help, partitions, (each, out) -> {
            long offset = value.applyAsLong(each.offset());
            if (offset != GroupOffset.UNKNOWN) {
                each.topic()
                        .begin(out)
                        .label("partition", each.offset().partition().partition())
                        .value(offset);
            }
        });
    }

    /** Returns a family with one sum per group and topic. It omits a sum with an unknown part, which would look like progress. */
    private MetricFamily<OfTopic> sum(
            String name, String help, Predicate<GroupOffset> counts, ToLongFunction<GroupOffset> value) {
        return new MetricFamily<>(PREFIX + name, Type.GAUGE, help, topics, (each, out) -> {
            LongSummaryStatistics parts =
                    each.offsets().stream().filter(counts).mapToLong(value).summaryStatistics();
            if (parts.getCount() > 0 && parts.getMin() != GroupOffset.UNKNOWN) {
                each.begin(out).value(parts.getSum());
            }
        });
    }
}
