package io.barnabas.console.groups;

import java.util.List;

/**
 * A consumer group.
 *
 * @param members the consumers that are in it now
 * @param offsets its offsets in all partitions of its topics, also in those without a commit
 */
public record ConsumerGroup(String id, int members, List<GroupOffset> offsets) {}
