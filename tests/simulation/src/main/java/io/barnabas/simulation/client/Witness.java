package io.barnabas.simulation.client;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.coordinator.common.PartitionId;
import java.util.Collection;

/** Observes the acknowledgements and responses that clients get. */
public interface Witness {
    /** Separates the epoch from the member id in the metadata of a committed offset. */
    String COMMITTED_BY = " by ";

    /** acks=all: the batch was acknowledged at this offset. */
    void onAcknowledged(TopicPartition partition, long baseOffset, long producerId, int baseSequence, int count);

    /**
     * A broker rejected a producer's sequence number, so acknowledged records are missing.
     *
     * @return whether that had to be expected, and the producer may give up
     */
    boolean onLostSequence(TopicPartition partition, int brokerId, String what);

    /** Whether the batch was written, but is no longer on the disks. A broker that has restarted cannot recognize its repetition then. */
    boolean isOnlyRemote(TopicPartition partition, long producerId, int baseSequence);

    /** A consumer got records and a high watermark from the leader. */
    void onFetched(TopicPartition partition, long fetchOffset, long highWatermark, MemoryRecords records);

    /** A commit was confirmed. */
    void onCommitted(String group, TopicPartition partition, long offset);

    /** Before a client requests a committed offset: the response must contain at least what was confirmed until now. */
    long confirmed(String group, TopicPartition partition);

    /** The epoch of the broker's registration in ZooKeeper, -1 without one. */
    long brokerEpoch(int brokerId);

    /**
     * A group's offset was read; -1 for none. It must be at least {@code atLeast}, the value of {@link #confirmed} when
     * it was requested.
     *
     * @param coordinator the broker that answered
     * @param brokerEpoch its {@link #brokerEpoch} when the offset was requested
     */
    void onOffsetFetched(
            String group, int coordinator, long brokerEpoch, TopicPartition partition, long offset, long atLeast);

    /** A classic member was given partitions in a generation. */
    void onAssigned(String group, int generation, String client, String member, Collection<TopicPartition> partitions);

    /** A client consumes exactly these partitions now. */
    void onHolds(String group, String client, String member, Collection<PartitionId> partitions);
}
