package io.barnabas.feature.transaction.handler;

import static io.barnabas.server.handler.ErrorResponses.forEach;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.message.WriteTxnMarkersRequestData;
import io.barnabas.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import io.barnabas.common.message.WriteTxnMarkersResponseData;
import io.barnabas.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerPartitionResult;
import io.barnabas.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerResult;
import io.barnabas.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerTopicResult;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.TransactionVersion;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.replica.ReplicaManager;
import io.barnabas.server.replica.append.PartitionAppend;
import io.barnabas.server.replica.append.TransactionMarkerOperation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** Handles WriteTxnMarkers 0 to 2: a transaction coordinator, or an administrator, ends transactions in partitions led here. */
public final class WriteTxnMarkersHandler implements RequestHandler<WriteTxnMarkersRequestData> {
    private final ReplicaManager replicaManager;
    private final int requestTimeoutMs;

    /**
     * Creates the handler.
     *
     * @param requestTimeoutMs request.timeout.ms: how long the replicas may take, milliseconds
     */
    public WriteTxnMarkersHandler(ReplicaManager replicaManager, int requestTimeoutMs) {
        this.replicaManager = replicaManager;
        this.requestTimeoutMs = requestTimeoutMs;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.WRITE_TXN_MARKERS;
    }

    @Override
    public short maxVersion() {
        return 2;
    }

    @Override
    public void handle(RequestContext context, WriteTxnMarkersRequestData request) {
        // Administrators may end transactions, too.
        if (!Permissions.isClusterAllowed(context, AclOperation.ALTER)) {
            Permissions.requireCluster(context, AclOperation.CLUSTER_ACTION);
        }
        PendingResponse response = new PendingResponse(context);
        List<TransactionMarkerOperation> operations = new ArrayList<>();
        for (WritableTxnMarker marker : request.markers()) {
            List<TopicPartition> hosted = response.takeHosted(marker, replicaManager);
            if (!hosted.isEmpty()) {
                operations.add(new TransactionMarkerOperation(
                        new TransactionMarkerOperation.Marker(
                                marker.producerId(),
                                marker.producerEpoch(),
                                marker.transactionResult(),
                                marker.coordinatorEpoch(),
                                TransactionVersion.forId(marker.transactionVersion())),
                        hosted,
                        requestTimeoutMs,
                        context.executor(),
                        operation -> response.onDone(marker, operation)));
            }
        }
        response.expect(operations.size());
        operations.forEach(replicaManager::appendMarkers);
        response.onDone();
    }

    @Override
    public ApiMessage errorResponse(WriteTxnMarkersRequestData request, short version, Errors error, String message) {
        return new WriteTxnMarkersResponseData()
                .setMarkers(
                        forEach(request.markers(), marker -> new WriteTxnMarkersResponseData.WritableTxnMarkerResult()
                                .setProducerId(marker.producerId())
                                .setTopics(forEach(
                                        marker.topics(),
                                        topic -> new WriteTxnMarkersResponseData.WritableTxnMarkerTopicResult()
                                                .setName(topic.name())
                                                .setPartitions(forEach(
                                                        topic.partitionIndexes(),
                                                        index ->
                                                                new WriteTxnMarkersResponseData
                                                                                .WritableTxnMarkerPartitionResult()
                                                                        .setPartitionIndex(index)
                                                                        .setErrorCode(error.code())))))));
    }

    /** Collects the outcomes by producer and partition, and sends the response after the last one. */
    private static final class PendingResponse {
        private final RequestContext context;

        @GuardedBy("outcomes")
        private final Map<Long, Map<TopicPartition, Errors>> outcomes = new LinkedHashMap<>();
        /** The number of unfinished markers, plus one for the loop that submits them. */
        private final AtomicInteger remaining = new AtomicInteger(1);

        PendingResponse(RequestContext context) {
            this.context = context;
        }

        void expect(int operations) {
            remaining.addAndGet(operations);
        }

        /** The partitions of a marker that this broker hosts, each once. The others get an error. */
        List<TopicPartition> takeHosted(WritableTxnMarker marker, ReplicaManager replicaManager) {
            Map<TopicPartition, Errors> ofProducer = new LinkedHashMap<>();
            List<TopicPartition> hosted = new ArrayList<>();
            marker.topics().forEach(topic -> topic.partitionIndexes().forEach(index -> {
                TopicPartition tp = new TopicPartition(topic.name(), index);
                boolean isHosted = isHosted(tp, replicaManager);
                if (ofProducer.put(tp, isHosted ? Errors.NONE : Errors.UNKNOWN_TOPIC_OR_PARTITION) == null
                        && isHosted) {
                    hosted.add(tp);
                }
            }));
            if (!ofProducer.isEmpty()) {
                synchronized (outcomes) {
                    outcomes.computeIfAbsent(marker.producerId(), id -> new LinkedHashMap<>())
                            .putAll(ofProducer);
                }
            }
            return hosted;
        }

        private static boolean isHosted(TopicPartition tp, ReplicaManager replicaManager) {
            try {
                replicaManager.partition(tp.topic(), tp.partition());
                return true;
            } catch (ApiException e) {
                return false;
            }
        }

        void onDone(WritableTxnMarker marker, TransactionMarkerOperation operation) {
            synchronized (outcomes) {
                Map<TopicPartition, Errors> ofProducer = outcomes.get(marker.producerId());
                for (PartitionAppend append : operation.appends()) {
                    ofProducer.put(new TopicPartition(append.topic(), append.partition()), append.error());
                }
            }
            onDone();
        }

        void onDone() {
            if (remaining.decrementAndGet() == 0) {
                context.respond(response());
            }
        }

        private WriteTxnMarkersResponseData response() {
            WriteTxnMarkersResponseData response = new WriteTxnMarkersResponseData();
            synchronized (outcomes) {
                outcomes.forEach((producerId, ofProducer) -> response.markers().add(result(producerId, ofProducer)));
            }
            return response;
        }

        private static WritableTxnMarkerResult result(long producerId, Map<TopicPartition, Errors> ofProducer) {
            Map<String, WritableTxnMarkerTopicResult> topics = new LinkedHashMap<>();
            ofProducer.forEach((tp, error) -> topics.computeIfAbsent(
                            tp.topic(), name -> new WritableTxnMarkerTopicResult().setName(name))
                    .partitions()
                    .add(new WritableTxnMarkerPartitionResult()
                            .setPartitionIndex(tp.partition())
                            .setErrorCode(error.code())));
            return new WritableTxnMarkerResult().setProducerId(producerId).setTopics(new ArrayList<>(topics.values()));
        }
    }
}
