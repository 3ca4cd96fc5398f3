package io.barnabas.metadata;

import io.barnabas.common.TopicPartition;
import java.util.Set;

/**
 * A broker has started, and may have lost records. The mark stays in the store until a controller has acted on it.
 *
 * @param name of its znode
 * @param brokerEpoch of the registration that it came with
 * @param lastMinIsr min.insync.replicas in the server.properties of the previous process. A new machine may lack it
 * @param intact the replicas that it does not concern. The broker cannot list the others, because their disk may be gone
 */
public record UncleanStart(String name, int brokerId, long brokerEpoch, int lastMinIsr, Set<TopicPartition> intact) {}
