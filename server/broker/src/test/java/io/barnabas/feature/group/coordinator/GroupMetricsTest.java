package io.barnabas.feature.group.coordinator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.ConsumerGroupTargetAssignmentMetadataValue;
import io.barnabas.common.message.GroupMetadataKey;
import io.barnabas.common.message.GroupMetadataValue;
import io.barnabas.common.message.GroupMetadataValue.MemberMetadata;
import io.barnabas.common.message.OffsetCommitValue;
import io.barnabas.common.message.ShareGroupTargetAssignmentMetadataValue;
import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.Readings;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.feature.group.rules.GroupCounts;
import io.barnabas.feature.group.rules.common.GroupRecords;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GroupMetricsTest {
    private final Metrics metrics = new Metrics();
    private GroupCounts now = new GroupCounts(
            Map.of(
                    "classic Stable",
                    2,
                    "classic PreparingRebalance",
                    1,
                    "consumer Stable",
                    4,
                    "consumer Empty",
                    3,
                    "share Empty",
                    6),
            5);
    private long nowMs;
    private int counted;

    private final Time time = new Time() {
        @Override
        public long milliseconds() {
            return nowMs;
        }

        @Override
        public long nanoseconds() {
            return nowMs * 1_000_000;
        }
    };

    private Object value(String name) {
        MetricName metric = MetricName.of("kafka.coordinator.group", "GroupMetadataManager", name);
        return ((Gauge) metrics.get(metric)).value();
    }

    private Object attribute(String tag, String value, String attribute) {
        MetricName name =
                MetricName.of("kafka.server", "group-coordinator-metrics", "").with(tag, value);
        return ((Readings) metrics.get(name)).attributes().get(attribute).value();
    }

    @Test
    void shouldCountOnceForAllValuesThatAreReadTogether() {
        // Given
        GroupMetrics.register(
                metrics,
                done -> {
                    counted++;
                    done.accept(now);
                },
                time);

        // When / Then
        assertEquals(3, value("NumGroups"));
        assertEquals(2, value("NumGroupsStable"));
        assertEquals(1, value("NumGroupsPreparingRebalance"));
        assertEquals(0, value("NumGroupsDead"));
        assertEquals(5, value("NumOffsets"));
        assertEquals(3, attribute("protocol", "classic", "group-count"));
        assertEquals(7, attribute("protocol", "consumer", "group-count"));
        assertEquals(4, attribute("state", "Stable", "consumer-group-count"));
        assertEquals(6, attribute("state", "Empty", "share-group-count"));
        assertEquals(1, counted);

        // When
        now = GroupCounts.NONE;
        nowMs += 1_000;

        // Then
        assertEquals(0, value("NumGroups"));
    }

    private static CoordinatorRecord record(ApiMessage value) {
        return new CoordinatorRecord(new GroupMetadataKey(), (short) 2, value, (short) 3);
    }

    @Test
    void shouldCountCommitsAndCompletedRebalances() {
        // Given
        CoordinatorRecord commit = record(new OffsetCommitValue());
        GroupMetadataValue group = new GroupMetadataValue();
        group.members().add(new MemberMetadata());

        // When
        GroupMetrics.meters(metrics)
                .onAppended()
                .accept(List.of(
                        commit,
                        commit,
                        record(group),
                        record(new ConsumerGroupTargetAssignmentMetadataValue()),
                        record(new ConsumerGroupTargetAssignmentMetadataValue().setAssignmentTimestamp(1)),
                        record(new ShareGroupTargetAssignmentMetadataValue().setAssignmentTimestamp(1)),
                        record(new ShareGroupTargetAssignmentMetadataValue().setAssignmentTimestamp(2)),
                        record(new GroupMetadataValue()),
                        GroupRecords.offsetTombstone("g", new TopicPartition("t", 0))));

        // Then
        Readings readings = (Readings) metrics.get(MetricName.of("kafka.server", "group-coordinator-metrics", ""));
        assertEquals(1.0, readings.attributes().get("offset-commit-count").value());
        assertEquals(
                1.0, readings.attributes().get("consumer-group-rebalance-count").value());
        assertEquals(
                2.0, readings.attributes().get("share-group-rebalance-count").value());
        assertEquals(
                1.0,
                readings.attributes().get("group-completed-rebalance-count").value());
    }
}
