package io.barnabas.console.groups;

import java.util.List;

/**
 * A consumer group.
 *
 * @param members the consumers that are in it now
 * @param offsets the offsets that it has committed, by topic
 */
public record ConsumerGroup(String id, int members, List<GroupOffset> offsets) {}
