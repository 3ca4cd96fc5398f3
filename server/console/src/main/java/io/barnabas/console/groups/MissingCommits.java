package io.barnabas.console.groups;

import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds the partitions without a commit to the offsets of groups. It takes whole topics, because a group has no assignment during a
 * rebalance, or after its consumers have crashed. An object has the budget of one page or sample.
 */
final class MissingCommits {
    static final int MAX_ADDED = 100_000;

    /** Stands for all missing partitions of a topic once the budget is spent. No leader answers for it, so its lag stays unknown. */
    private static final int OTHERS = Integer.MAX_VALUE;

    private final MetadataImage metadata;
    private int left = MAX_ADDED;

    MissingCommits(MetadataImage metadata) {
        this.metadata = metadata;
    }

    /** @param assigned the topics that the group's members consume */
    List<GroupOffset> addTo(List<GroupOffset> committed, Stream<String> assigned) {
        Set<TopicPartition> known =
                committed.stream().map(GroupOffset::partition).collect(Collectors.toSet());
        List<GroupOffset> all = new ArrayList<>(committed);
        Set<String> withCommits = known.stream().map(TopicPartition::topic).collect(Collectors.toSet());
        Stream.concat(withCommits.stream(), assigned)
                .distinct()
                .map(metadata::topic)
                .filter(Objects::nonNull)
                .forEach(topic -> {
                    // Every group can be assigned all topics. Beyond the budget, one entry makes its lag a lower limit.
                    if (left >= 0 || withCommits.contains(topic.name()) || all.size() == committed.size()) {
                        add(topic, known, all);
                    }
                });
        return all;
    }

    private void add(TopicImage topic, Set<TopicPartition> known, List<GroupOffset> all) {
        for (int index = 0; index < topic.indexLimit(); index++) {
            if (!known.contains(new TopicPartition(topic.name(), index))) {
                boolean isSpent = --left < 0;
                all.add(new GroupOffset(
                        new TopicPartition(topic.name(), isSpent ? OTHERS : index),
                        GroupOffset.UNKNOWN,
                        GroupOffset.UNKNOWN));
                if (isSpent) {
                    return;
                }
            }
        }
    }
}
