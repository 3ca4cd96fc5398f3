package io.barnabas.tools.tier;

import io.barnabas.clients.admin.OffsetSpec;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.clients.admin.TopicPartitionInfo;
import io.barnabas.clients.producer.ProducerRecord;
import io.barnabas.common.Node;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.tier.MetadataRecord;
import io.barnabas.storage.tier.MetadataRecords;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A cluster with one partition, whose log and metadata a test sets. */
final class FakeCluster implements TierCluster {
    static final Uuid TOPIC_ID = new Uuid(1, 1);
    static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    final List<MetadataRecord> records = new ArrayList<>();
    final List<ProducerRecord<byte[], byte[]>> produced = new ArrayList<>();
    Retention retention = new Retention(-1, -1, false);
    long localBytes;
    /** The end of the partitions of other topics. */
    long otherEnd;

    boolean hasTopic = true;
    Node leader = new Node(1, "localhost", 9092);
    long logStart;
    long localStart;
    Switch tiering = new Switch(true, 0);
    /** Oldest first. The last one has no end. */
    List<EpochEntry> epochs = List.of(new EpochEntry(0, 0));
    /** The records that can be appended before a crash. */
    int appendsLeft = Integer.MAX_VALUE;
    /** Runs once when the leader is asked for an offset, which is after the listing of the store. */
    Runnable beforeOffsets = () -> {};

    @Override
    public int metadataPartitions() {
        return 3;
    }

    private boolean isOurs(int index) {
        return index == MetadataRecords.partitionFor(TOPIC_ID, 0, metadataPartitions());
    }

    @Override
    public long readMetadata(int index, long from, Consumer<MetadataRecord> each) {
        if (!isOurs(index)) {
            return 0;
        }
        records.stream().skip(from).forEach(each);
        return records.size();
    }

    @Override
    public void appendMetadata(int index, List<MetadataRecord> appended) {
        for (MetadataRecord record : appended) {
            if (!isOurs(index) || appendsLeft-- <= 0) {
                throw new IllegalStateException("The append has failed");
            }
            records.add(MetadataRecords.decode(ByteBuffer.wrap(MetadataRecords.encode(record))));
        }
    }

    @Override
    public void append(List<ProducerRecord<byte[], byte[]>> appended) {
        produced.addAll(appended);
    }

    @Override
    public Retention retention(String topic) {
        return retention;
    }

    @Override
    public long localBytes(Uuid topicId, TopicPartition partition) {
        return localBytes;
    }

    @Override
    public Optional<TopicDescription> topic(Uuid topicId) {
        var partition = new TopicPartitionInfo(0, leader, List.of(), List.of());
        return Optional.of(new TopicDescription(ORDERS.topic(), TOPIC_ID, false, List.of(partition)))
                .filter(topic -> hasTopic && topicId.equals(TOPIC_ID));
    }

    @Override
    public Map<TopicPartition, Long> offsets(Collection<TopicPartition> partitions, OffsetSpec spec) {
        if (!partitions.isEmpty()) {
            beforeOffsets.run();
            beforeOffsets = () -> {};
        }
        long offset = spec.equals(OffsetSpec.EARLIEST) ? logStart : localStart;
        return partitions.stream()
                .collect(Collectors.toMap(
                        partition -> partition, partition -> partition.equals(ORDERS) ? offset : otherEnd));
    }

    @Override
    public long endOfEpoch(TopicPartition partition, int epoch) {
        if (epochs.stream().noneMatch(entry -> entry.epoch() == epoch)) {
            return -1;
        }
        return epochs.stream()
                .filter(entry -> entry.epoch() > epoch)
                .mapToLong(EpochEntry::startOffset)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    @Override
    public Switch tiering(TopicDescription topic) {
        return tiering;
    }
}
