package io.barnabas.server.replica.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.barnabas.common.message.StopReplicaRequestData;
import io.barnabas.common.message.StopReplicaRequestData.StopReplicaPartitionState;
import io.barnabas.common.message.StopReplicaRequestData.StopReplicaTopicState;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.protocol.Errors;
import io.barnabas.partition.Batches;
import io.barnabas.server.replica.ReplicaFixture;
import io.barnabas.server.replica.reads.FetchPartition;
import io.barnabas.storage.log.AppendContext;
import io.barnabas.storage.log.LeaderAppend;
import io.barnabas.storage.validation.RecordValidationException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TopicTrafficTest {
    private static final int BATCH = Batches.of("value").sizeInBytes();

    private final ReplicaFixture broker = new ReplicaFixture();

    private static MetricName name(String name) {
        return MetricName.of("kafka.server", "BrokerTopicMetrics", name);
    }

    /** The counter of the whole broker. */
    private long all(String name) {
        return ((Meter) broker.metrics.get(name(name))).count();
    }

    /** The counters that the topic has. */
    private Map<String, Long> ofTopic() {
        Map<String, Long> counts = new TreeMap<>();
        broker.metrics.forEach((name, metric) -> {
            if ("orders".equals(name.tags().get("topic"))) {
                counts.put(name.name(), ((Meter) metric).count());
            }
        });
        return counts;
    }

    private void stop(int partition) {
        StopReplicaTopicState topic = new StopReplicaTopicState().setTopicName("orders");
        topic.partitionStates()
                .add(new StopReplicaPartitionState()
                        .setPartitionIndex(partition)
                        .setLeaderEpoch(-2)
                        .setDeletePartition(true));
        StopReplicaRequestData request =
                new StopReplicaRequestData().setControllerEpoch(1).setBrokerEpoch(-1);
        request.topicStates().add(topic);
        broker.manager.stopReplica(request);
    }

    @Test
    void shouldCountRecordsOnceForTheTopicAndOnceForTheBroker() {
        // Given
        broker.lead(List.of(0), 0, 1);

        // When
        broker.produce(1, 0, 1);
        FetchPartition read = broker.fetch(0, 1, 0).wanted().get(0);
        read.onSent(BATCH);

        // Then
        Map<String, Long> expected = Map.of(
                "TotalProduceRequestsPerSec", 2L,
                "MessagesInPerSec", 2L,
                "BytesInPerSec", 2L * BATCH,
                "TotalFetchRequestsPerSec", 1L,
                "BytesOutPerSec", (long) BATCH);
        assertEquals(expected, ofTopic());
        expected.forEach((name, count) -> assertEquals(count, all(name), name));
    }

    @Test
    void shouldRemoveTheCountersOfATopicWithItsLastPartition() {
        // Given
        broker.lead(List.of(0), 0, 1);
        broker.produce(1, 0);
        FetchPartition inProgress = broker.fetch(0, 1, 0).wanted().get(0);

        // When / Then
        stop(1);
        assertEquals(1, ofTopic().get("MessagesInPerSec"), "one partition is left");
        stop(0);
        assertEquals(Map.of(), ofTopic());
        inProgress.onSent(BATCH);
        assertEquals(Map.of(), ofTopic(), "a response that is still being sent does not bring the topic back");
        assertEquals(BATCH, all("BytesOutPerSec"));
        assertEquals(1, all("MessagesInPerSec"));
    }

    @Test
    void shouldStartAgainFromZeroForANewTopicOfTheSameName() {
        // Given
        broker.lead(List.of(0), 0);
        broker.produce(1, 0);
        stop(0);

        // When
        broker.lead(List.of(0), 0);
        broker.produce(1, 0);

        // Then
        assertEquals(1, ofTopic().get("MessagesInPerSec"));
        assertEquals(2, all("MessagesInPerSec"));
    }

    @Test
    void shouldShowNoProducersOfATopicThatOthersLead() {
        // Given
        broker.lead(List.of(0, 1), 0, 1);
        broker.produce(1, 0);
        broker.fetch(0, 1, 0);

        // When / Then
        broker.manager.becomeLeaderOrFollower(ReplicaFixture.leaderAndIsr(1, 1, 1, List.of(0, 1), 0), (short) 7);
        assertEquals(1, ofTopic().get("MessagesInPerSec"), "it leads partition 1");
        broker.manager.becomeLeaderOrFollower(ReplicaFixture.leaderAndIsr(1, 1, 1, List.of(0, 1), 1), (short) 7);
        assertEquals(Map.of("TotalFetchRequestsPerSec", 1L), ofTopic());
    }

    @Test
    void shouldCountWhatFollowersGetAsReplication() {
        // Given
        broker.lead(List.of(0, 1), 0);
        broker.produce(1, 0);

        // When
        broker.fetch(ReplicaFixture.follower(1), 0, 0).wanted().get(0).onSent(BATCH);

        // Then
        assertEquals(BATCH, all("ReplicationBytesOutPerSec"));
        assertEquals(0, all("ReassignmentBytesOutPerSec"));
        assertEquals(0, all("BytesOutPerSec"));
        assertNull(broker.metrics.get(name("ReplicationBytesOutPerSec").with("topic", "orders")));
    }

    @Test
    void shouldCountTheBytesOfReassignments() {
        // Given
        var request = ReplicaFixture.leaderAndIsr(1, 0, 0, List.of(0, 1), 0);
        request.topicStates().get(0).partitionStates().get(0).setAddingReplicas(List.of(2));
        broker.manager.becomeLeaderOrFollower(request, (short) 7);
        broker.produce(1, 0);

        // When
        broker.fetch(ReplicaFixture.follower(1), 0, 0).wanted().get(0).onSent(BATCH);
        broker.fetch(ReplicaFixture.follower(2), 0, 0).wanted().get(0).onSent(BATCH);

        // Then
        assertEquals(2L * BATCH, all("ReplicationBytesOutPerSec"));
        assertEquals(BATCH, all("ReassignmentBytesOutPerSec"));
    }

    @Test
    void shouldCountRequestsForPartitionsThatAreNotHereForTheBrokerOnly() {
        broker.produce(1, 7);
        broker.fetch(0, 1, 7);

        assertEquals(1, all("TotalProduceRequestsPerSec"));
        assertEquals(1, all("TotalFetchRequestsPerSec"));
        assertEquals(0, all("FailedProduceRequestsPerSec"), "brokers always get some of these");
        assertEquals(Map.of(), ofTopic());
    }

    private void refuse(TopicTraffic traffic, RuntimeException reason) {
        LeaderAppend append = new LeaderAppend(Batches.of("value"), AppendContext.CLIENT, false);
        append.refuse(reason);
        traffic.onProduced(List.of(append));
    }

    @Test
    void shouldCountRefusedRecordsByTheReason() {
        // Given
        TopicTraffic traffic = new TopicTraffic("orders", new BrokerTraffic(broker.metrics));

        // When
        refuse(traffic, Errors.MESSAGE_TOO_LARGE.exception());
        refuse(traffic, Errors.CORRUPT_MESSAGE.exception());
        refuse(traffic, new RecordValidationException(Errors.INVALID_RECORD, "no key", List.of()));
        refuse(traffic, Errors.INVALID_RECORD.exception());
        refuse(traffic, new IllegalStateException("a bug"));

        // Then
        assertEquals(BATCH, all("BytesRejectedPerSec"));
        assertEquals(1, all("InvalidMessageCrcRecordsPerSec"));
        assertEquals(1, all("NoKeyCompactedTopicRecordsPerSec"));
        assertEquals(1, all("InvalidOffsetOrSequenceRecordsPerSec"));
        assertEquals(
                Map.of(
                        "BytesRejectedPerSec", (long) BATCH,
                        "TotalProduceRequestsPerSec", 5L,
                        "FailedProduceRequestsPerSec", 3L),
                ofTopic());
    }
}
