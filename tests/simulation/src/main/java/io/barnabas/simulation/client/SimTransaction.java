package io.barnabas.simulation.client;

import io.barnabas.common.TopicPartition;
import java.util.List;
import java.util.Map;

/**
 * A transaction from its client's point of view.
 *
 * @param name a unique name
 * @param rounds the records to write, round by round. The partitions of a round are written concurrently
 * @param offsets the group's offsets that are committed with it, null for none
 * @param commit true if the client will commit it, false if it will abort it
 */
record SimTransaction(String name, List<Map<TopicPartition, List<Item>>> rounds, GroupOffsets offsets, boolean commit) {
    /** A record; key and value may be null. */
    record Item(String key, String value) {}

    /** The offsets that a member commits for its group. */
    record GroupOffsets(String group, int generation, String memberId, Map<TopicPartition, Long> offsets) {}
}
