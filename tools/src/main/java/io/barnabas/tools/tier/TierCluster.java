package io.barnabas.tools.tier;

import io.barnabas.clients.admin.OffsetSpec;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.clients.producer.ProducerRecord;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.storage.tier.MetadataRecord;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The requests with which the command compares a store with its cluster. All of them block, and throw if they have no certain result. */
interface TierCluster {
    /**
     * The settings with which a topic deletes records.
     *
     * @param ms negative for no limit
     * @param bytes the size limit of a partition; negative for none
     */
    record Retention(long ms, long bytes, boolean isCompacted) {
        boolean keepsAll() {
            return ms < 0 && bytes < 0 && !isCompacted;
        }
    }

    /** The number of partitions of {@code __remote_log_metadata}. */
    int metadataPartitions();

    /**
     * Reads a partition of the metadata topic to its present end. A topic that does not exist is empty.
     *
     * @param from 0, or the result of the last call
     */
    long readMetadata(int index, long from, Consumer<MetadataRecord> each);

    /** Commits records in their order. A failure does not separate an update from the record before it. */
    void appendMetadata(int index, List<MetadataRecord> records);

    /** Commits records of other topics in their order. */
    void append(List<ProducerRecord<byte[], byte[]>> records);

    Retention retention(String topic);

    /** Returns the size of a partition on its leader's disk. */
    long localBytes(Uuid topicId, TopicPartition partition);

    /** Returns a topic; empty only if the cluster says that it does not exist. */
    Optional<TopicDescription> topic(Uuid topicId);

    Map<TopicPartition, Long> offsets(Collection<TopicPartition> partitions, OffsetSpec spec);

    /** Returns the offset after an epoch's last record in the leader's log; -1 if the log lacks the epoch. */
    long endOfEpoch(TopicPartition partition, int epoch);

    /**
     * The state of a topic's {@code remote.storage.enable}.
     *
     * @param leftMs when it was last switched off; 0 if that is not known
     */
    record Switch(boolean isOn, long leftMs) {}

    Switch tiering(TopicDescription topic);
}
