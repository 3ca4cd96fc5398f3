package io.barnabas.clients;

import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.Errors;
import java.util.List;

/**
 * The id and partitions of a topic.
 *
 * @param error why it cannot be used, or NONE
 * @param name its name; null when it was requested by an unknown id
 * @param id its id; ZERO_UUID if the broker is too old to send it
 * @param internal whether it belongs to the brokers
 * @param partitions the partitions in the order of their numbers
 * @param authorizedOperations a bit per operation, or the smallest int if they were not requested
 */
public record TopicMetadata(
        Errors error,
        String name,
        Uuid id,
        boolean internal,
        List<PartitionMetadata> partitions,
        int authorizedOperations) {

    /** The partition of a number, or null. */
    public PartitionMetadata partition(int number) {
        if (number >= 0 && number < partitions.size() && partitions.get(number).partition() == number) {
            return partitions.get(number);
        }
        for (PartitionMetadata partition : partitions) {
            if (partition.partition() == number) {
                return partition;
            }
        }
        return null;
    }
}
