package io.barnabas.feature.transaction.coordinator;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.WriteTxnMarkersRequestData;
import io.barnabas.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import io.barnabas.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import io.barnabas.common.message.WriteTxnMarkersResponseData;
import io.barnabas.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerPartitionResult;
import io.barnabas.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerResult;
import io.barnabas.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerTopicResult;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.transaction.rules.TransactionMarker;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/** Converts markers to WriteTxnMarkers requests, and reads the responses. */
final class MarkerRequests {
    /** The number of partitions from which a request takes no further marker. */
    private static final int MAX_PARTITIONS = 5_000;

    /** Identical markers, which are sent as one. */
    record Lane(MarkerTerm term, TransactionMarker marker) {}

    private MarkerRequests() {}

    /**
     * Removes the markers of the next request, and drops those of ended terms. The response identifies markers by producer id
     * only, so a request contains each id once.
     */
    static List<OutgoingMarker> take(Map<Lane, Queue<OutgoingMarker>> lanes) {
        Map<Long, OutgoingMarker> batch = new LinkedHashMap<>();
        int partitions = 0;
        Iterator<Queue<OutgoingMarker>> waiting = lanes.values().iterator();
        while (waiting.hasNext() && partitions < MAX_PARTITIONS) {
            Queue<OutgoingMarker> lane = waiting.next();
            OutgoingMarker first = lane.element();
            long producerId = first.marker().producer().producerId();
            if (first.term().isOver()) {
                waiting.remove();
            } else if (!batch.containsKey(producerId)) {
                waiting.remove();
                List<TopicPartition> joined = new ArrayList<>();
                lane.forEach(each -> joined.addAll(each.partitions()));
                batch.put(producerId, first.to(joined));
                partitions += joined.size();
            }
        }
        return new ArrayList<>(batch.values());
    }

    static WriteTxnMarkersRequestData request(Collection<OutgoingMarker> batch) {
        List<WritableTxnMarker> markers = new ArrayList<>(batch.size());
        for (OutgoingMarker each : batch) {
            markers.add(new WritableTxnMarker()
                    .setProducerId(each.marker().producer().producerId())
                    .setProducerEpoch(each.marker().producer().epoch())
                    .setTransactionResult(each.marker().commit())
                    .setCoordinatorEpoch(each.marker().coordinatorEpoch())
                    .setTransactionVersion(each.marker().version().id())
                    .setTopics(byTopic(each.partitions())));
        }
        return new WriteTxnMarkersRequestData().setMarkers(markers);
    }

    private static List<WritableTxnMarkerTopic> byTopic(List<TopicPartition> partitions) {
        Map<String, WritableTxnMarkerTopic> topics = new LinkedHashMap<>();
        for (TopicPartition partition : partitions) {
            topics.computeIfAbsent(
                            partition.topic(),
                            name -> new WritableTxnMarkerTopic().setName(name).setPartitionIndexes(new ArrayList<>()))
                    .partitionIndexes()
                    .add(partition.partition());
        }
        return new ArrayList<>(topics.values());
    }

    /** The error of each partition in a response, by producer id. */
    static Map<Long, Map<TopicPartition, Errors>> errorsOf(WriteTxnMarkersResponseData response) {
        Map<Long, Map<TopicPartition, Errors>> answers = new HashMap<>();
        for (WritableTxnMarkerResult marker : response.markers()) {
            Map<TopicPartition, Errors> errors = answers.computeIfAbsent(marker.producerId(), id -> new HashMap<>());
            for (WritableTxnMarkerTopicResult topic : marker.topics()) {
                for (WritableTxnMarkerPartitionResult partition : topic.partitions()) {
                    errors.put(
                            new TopicPartition(topic.name(), partition.partitionIndex()),
                            Errors.forCode(partition.errorCode()));
                }
            }
        }
        return answers;
    }
}
