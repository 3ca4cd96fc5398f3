package io.barnabas.feature.share.coordinator;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.ListOffsetsRequestData;
import io.barnabas.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import io.barnabas.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import io.barnabas.common.message.ListOffsetsResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.EndPoint;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.server.link.BrokerLink;
import io.barnabas.server.link.BrokerLinks;
import io.barnabas.server.link.LinkException;
import io.barnabas.server.link.LinksByBroker;
import io.barnabas.server.link.ResponseHandler;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.replica.ReplicaManager;
import io.barnabas.storage.log.FetchIsolation;
import io.barnabas.storage.log.OffsetQuery;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the leaders of partitions for their high watermarks, from which the lag of a share group follows. */
public final class HighWatermarks implements AutoCloseable {
    /** For this client id, our ListOffsets also accepts ClusterAction, which may be the only permission of a broker. */
    public static final String CLIENT_ID = "share-group-lag";

    private static final Logger LOG = LoggerFactory.getLogger(HighWatermarks.class);
    private static final int TIMEOUT_MS = 5_000;
    private static final short VERSION = 5;
    private static final int CONSUMER = -1;
    private static final int ANY_EPOCH = -1;

    private final int brokerId;
    private final MetadataCache metadataCache;
    private final ReplicaManager replicaManager;
    private final LinksByBroker<BrokerLink> leaders;

    /** @param endPoints the address of a broker's inter-broker listener, null if the broker is not known to be alive */
    public HighWatermarks(
            int brokerId,
            MetadataCache metadataCache,
            ReplicaManager replicaManager,
            BrokerLinks links,
            IntFunction<EndPoint> endPoints) {
        this.brokerId = brokerId;
        this.metadataCache = metadataCache;
        this.replicaManager = replicaManager;
        this.leaders = new LinksByBroker<>(links, endPoints, CLIENT_ID, (broker, link) -> link, BrokerLink::close);
    }

    /** Completes within five seconds, on any thread, and never fails. Partitions without an answer are left out. */
    public CompletableFuture<Map<TopicPartition, Long>> highWatermarks(Collection<TopicPartition> partitions) {
        MetadataImage image = metadataCache.image();
        Map<TopicPartition, Long> found = new ConcurrentHashMap<>();
        Map<Integer, Map<String, ListOffsetsTopic>> byLeader = new TreeMap<>();
        for (TopicPartition partition : new LinkedHashSet<>(partitions)) {
            PartitionImage state = image.partition(partition);
            if (state != null && state.leader() == brokerId) {
                readLocal(partition, found);
            } else if (state != null) {
                byLeader.computeIfAbsent(state.leader(), leader -> new TreeMap<>())
                        .computeIfAbsent(partition.topic(), name -> new ListOffsetsTopic().setName(name))
                        .partitions()
                        .add(new ListOffsetsPartition()
                                .setPartitionIndex(partition.partition())
                                .setTimestamp(OffsetQuery.LATEST));
            }
        }
        List<CompletableFuture<Void>> answers = new ArrayList<>();
        byLeader.forEach((leader, topics) -> answers.add(ask(leader, new ArrayList<>(topics.values()), found)));
        return CompletableFuture.allOf(answers.toArray(new CompletableFuture<?>[0]))
                .handle((nothing, failure) -> found);
    }

    private void readLocal(TopicPartition partition, Map<TopicPartition, Long> found) {
        try {
            found.put(
                    partition,
                    replicaManager
                            .partition(partition.topic(), partition.partition())
                            .latestOffset(FetchIsolation.HIGH_WATERMARK, ANY_EPOCH, true)
                            .offset());
        } catch (ApiException e) {
            LOG.debug("The high watermark of {} is unknown: {}", partition, e.getMessage());
        }
    }

    private CompletableFuture<Void> ask(int leader, List<ListOffsetsTopic> topics, Map<TopicPartition, Long> found) {
        BrokerLink link = leaders.get(leader);
        if (link == null) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> answered = new CompletableFuture<>();
        ResponseHandler handler = new ResponseHandler() {
            @Override
            public void onResponse(ApiMessage response, Runnable release) {
                release.run();
                collect((ListOffsetsResponseData) response, found);
                answered.complete(null);
            }

            @Override
            public void onFailure(LinkException failure) {
                answered.completeExceptionally(failure);
            }
        };
        try {
            link.send(
                    new ListOffsetsRequestData().setReplicaId(CONSUMER).setTopics(topics),
                    VERSION,
                    TIMEOUT_MS,
                    handler);
        } catch (IllegalStateException tooManyRequests) {
            answered.completeExceptionally(tooManyRequests);
        }
        return answered;
    }

    private static void collect(ListOffsetsResponseData response, Map<TopicPartition, Long> found) {
        for (var topic : response.topics()) {
            for (var partition : topic.partitions()) {
                if (partition.errorCode() == Errors.NONE.code()) {
                    found.put(new TopicPartition(topic.name(), partition.partitionIndex()), partition.offset());
                }
            }
        }
    }

    @Override
    public void close() {
        leaders.close();
    }
}
