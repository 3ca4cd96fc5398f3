package io.barnabas.simulation.client;

import io.barnabas.common.TopicPartition;
import io.barnabas.coordinator.common.PartitionId;
import java.util.Map;

/**
 * What the members of a share group have in common.
 *
 * @param partitions all of the one topic that they subscribe to
 */
public record ShareJob(String group, String topic, Map<PartitionId, TopicPartition> partitions, ShareWitness witness) {}
