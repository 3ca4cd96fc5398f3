package io.barnabas.coordination.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.Timer;
import io.barnabas.controller.ClusterCounts;
import io.barnabas.controller.ControllerEvent;
import io.barnabas.controller.ControllerRecord;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionRegistration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ControllerMetricsTest {
    private static final TopicPartition T0 = new TopicPartition("t", 0);
    private static final ControllerEvent BROKER_CHANGE = new ControllerEvent.BrokerChange(List.of());

    private final Metrics metrics = new Metrics();
    private boolean active = true;
    private long nowMs;

    private final ControllerMetrics controller = new ControllerMetrics(
            metrics,
            new Time() {
                @Override
                public long milliseconds() {
                    return nowMs;
                }

                @Override
                public long nanoseconds() {
                    return nowMs * 1_000_000;
                }
            },
            () -> active);

    private static MetricName name(String type, String name) {
        return MetricName.of("kafka.controller", type, name);
    }

    private Object value(String type, String name) {
        return ((Gauge) metrics.get(name(type, name))).value();
    }

    @Test
    void shouldCountAnEventWithAllThatFollowsFromIt() {
        // Given
        long first = controller.onQueued();
        long second = controller.onQueued();
        assertEquals(2, value("ControllerEventManager", "EventQueueSize"));

        // When
        controller.onBegin(BROKER_CHANGE, first);
        assertEquals((byte) 2, value("KafkaController", "ControllerState"));
        nowMs += 10;
        controller.onApplied(1);
        controller.onBegin(new ControllerEvent.BrokerFailure(Set.of(1)), controller.onQueued());
        nowMs += 30;
        controller.onApplied(0);

        // Then
        Timer elections = (Timer) metrics.get(name("ControllerStats", "LeaderElectionRateAndTimeMs"));
        assertEquals(1, elections.calls().count());
        assertEquals(40, elections.durations().distribution().mean(), 3);
        assertEquals((byte) 0, value("KafkaController", "ControllerState"));
        assertEquals(1, value("ControllerEventManager", "EventQueueSize"));

        // When the controller starts over
        controller.onBegin(BROKER_CHANGE, second);
        controller.onDropped(0);

        // Then
        assertEquals(1, elections.calls().count());
        assertEquals((byte) 0, value("KafkaController", "ControllerState"));
    }

    @Test
    void shouldShowNothingOfTheClusterOnOtherBrokers() {
        // Given
        ClusterCounts.Deletions none = new ClusterCounts.Deletions(0, 0);
        controller.onCounts(new ClusterCounts(3, 2, 40, 5, 6, none, none));

        // When / Then
        assertEquals(1, value("KafkaController", "ActiveControllerCount"));
        assertEquals(5, value("KafkaController", "OfflinePartitionsCount"));
        active = false;
        for (String name : List.of(
                "ActiveControllerCount",
                "OfflinePartitionsCount",
                "GlobalTopicCount",
                "GlobalPartitionCount",
                "PreferredReplicaImbalanceCount")) {
            assertEquals(0, value("KafkaController", name), name);
        }
    }

    @Test
    void shouldCountOnlyUncleanElections() {
        // When
        PartitionRegistration next = new PartitionRegistration(new LeaderAndIsr(2, List.of(2)), 7);
        controller.onRecord(new ControllerRecord.PartitionChanged(T0, next));
        controller.onRecord(new ControllerRecord.PartitionChanged(T0, next, true, null));

        // Then
        Meter unclean = (Meter) metrics.get(name("ControllerStats", "UncleanLeaderElectionsPerSec"));
        assertEquals(1, unclean.count());
    }
}
