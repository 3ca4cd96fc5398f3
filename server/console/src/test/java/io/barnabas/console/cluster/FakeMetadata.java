package io.barnabas.console.cluster;

import io.barnabas.common.Uuid;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataBroker;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataPartitionState;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataTopicState;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.metadata.MetadataCache;
import java.util.List;
import java.util.function.IntFunction;

/** Describes clusters. */
public final class FakeMetadata {
    private final MetadataCache cache = new MetadataCache();
    private IntFunction<String> racks = id -> null;

    /** A cluster without topics. */
    public FakeMetadata(int controllerId, Integer... liveBrokers) {
        cache.update(new UpdateMetadataRequestData()
                .setControllerId(controllerId)
                .setLiveBrokers(List.of(liveBrokers).stream()
                        .map(id -> new UpdateMetadataBroker().setId(id))
                        .toList()));
    }

    /** Gives the brokers racks, from the next partition on. */
    public FakeMetadata inRacks(IntFunction<String> racks) {
        this.racks = racks;
        return this;
    }

    /** Adds a partition. */
    public FakeMetadata with(
            String topic, int partition, int leader, List<Integer> replicas, List<Integer> isr, Integer... offline) {
        MetadataImage image = cache.image();
        cache.update(new UpdateMetadataRequestData()
                .setControllerId(image.controllerId())
                .setLiveBrokers(image.brokers().keySet().stream()
                        .map(id -> new UpdateMetadataBroker().setId(id).setRack(racks.apply(id)))
                        .toList())
                .setTopicStates(List.of(new UpdateMetadataTopicState()
                        .setTopicName(topic)
                        .setTopicId(new Uuid(1, topic.hashCode()))
                        .setPartitionStates(List.of(new UpdateMetadataPartitionState()
                                .setPartitionIndex(partition)
                                .setLeader(leader)
                                .setReplicas(replicas)
                                .setIsr(isr)
                                .setOfflineReplicas(List.of(offline)))))));
        return this;
    }

    /** The cluster now. */
    public MetadataImage image() {
        return cache.image();
    }
}
