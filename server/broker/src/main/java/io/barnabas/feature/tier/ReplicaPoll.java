package io.barnabas.feature.tier;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.message.LeaveTierRequestData;
import io.barnabas.common.message.LeaveTierRequestData.LeavingPartition;
import io.barnabas.common.message.LeaveTierResponseData;
import io.barnabas.common.message.LeaveTierResponseData.LeavingReplica;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.server.link.BrokerClient;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Sends LeaveTier to all replicas of some partitions of a topic. Each result fails unless all of them respond. */
record ReplicaPoll(TierContext context, BrokerClient client) {
    /** The response about one replica. */
    record Reply(int brokerId, TopicPartition partition, LeavingReplica state) {
        boolean needsTier() {
            return state.logStartOffset() < state.localStartOffset();
        }

        String name() {
            return "the replica of " + partition + " on broker " + brokerId;
        }
    }

    /** Reads the replicas, and changes nothing. */
    CompletableFuture<List<Reply>> read(Uuid topicId, List<TopicPartition> partitions) {
        return send(topicId, partitions, false, Map.of());
    }

    /** Pauses copying and local retention, and then raises the log starts that are given. */
    CompletableFuture<List<Reply>> pause(
            Uuid topicId, List<TopicPartition> partitions, Map<TopicPartition, Long> starts) {
        return send(topicId, partitions, true, starts);
    }

    private CompletableFuture<List<Reply>> send(
            Uuid topicId, List<TopicPartition> partitions, boolean pause, Map<TopicPartition, Long> starts) {
        assert context.loop().inLoop();
        Map<TopicPartition, Uuid> ids = new LinkedHashMap<>();
        partitions.forEach(partition -> ids.put(partition, topicId));
        // From ZooKeeper, because this broker may not know a new replica yet.
        return context.loop()
                .adopt(context.broker().coordination().storedPartitions(ids))
                .thenCompose(stored -> {
                    Map<Integer, LeaveTierRequestData> requests = new TreeMap<>();
                    for (TopicPartition partition : partitions) {
                        PartitionImage image = stored.get(partition);
                        if (image == null) {
                            throw Errors.UNKNOWN_TOPIC_ID.exception("ZooKeeper lacks " + partition + ", or its id");
                        }
                        var wanted = new LeavingPartition()
                                .setPartition(partition.partition())
                                .setLogStartOffset(starts.getOrDefault(partition, -1L));
                        for (int id : image.replicas()) {
                            requests.computeIfAbsent(id, first -> new LeaveTierRequestData())
                                    .setTopicId(topicId)
                                    .setPause(pause)
                                    .partitions()
                                    .add(wanted);
                        }
                    }
                    String topic = partitions.get(0).topic();
                    return context.onLoop(Futures.values(requests.entrySet().stream()
                            .map(request -> send(request.getKey(), topic, request.getValue()))
                            .toList()));
                })
                .thenApply(byBroker -> byBroker.stream().flatMap(List::stream).toList());
    }

    private CompletableFuture<List<Reply>> send(int brokerId, String topic, LeaveTierRequestData request) {
        return client.<LeaveTierResponseData>sendInVersion(brokerId, request, (short) 0)
                .handle((response, thrown) -> {
                    if (thrown != null || response.errorCode() != Errors.NONE.code()) {
                        throw Errors.REPLICA_NOT_AVAILABLE.exception("broker " + brokerId
                                + " has not reported its replicas: "
                                + (thrown != null ? Futures.cause(thrown).getMessage() : response.errorMessage()));
                    }
                    return response.replicas().stream()
                            .map(state -> new Reply(brokerId, new TopicPartition(topic, state.partition()), state))
                            .toList();
                });
    }
}
