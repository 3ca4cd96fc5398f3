package io.barnabas.clients.consumer.assignor;

import io.barnabas.common.TopicPartition;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The partitions that the group leader assigns to one member.
 *
 * @param userData the assignor's own, or null
 */
public record Assignment(List<TopicPartition> partitions, ByteBuffer userData) {}
