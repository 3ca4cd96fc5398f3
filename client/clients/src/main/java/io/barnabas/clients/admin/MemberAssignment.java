package io.barnabas.clients.admin;

import io.barnabas.common.TopicPartition;
import java.util.Set;

/**
 * The partitions that a group member reads.
 *
 * @param topicPartitions the partitions in the order of the assignor
 */
public record MemberAssignment(Set<TopicPartition> topicPartitions) {
    static final MemberAssignment NOTHING = new MemberAssignment(Set.of());
}
