package io.barnabas.feature.group.rules.modern;

import io.barnabas.common.Uuid;
import io.barnabas.coordinator.common.PartitionId;
import java.util.Collection;
import java.util.Collections;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The partitions for which a share group has state at the share coordinators. Each change there is announced here first, so that
 * no state is forgotten after a failure. Nothing in it changes.
 *
 * @param initializing the partitions that may have state
 * @param initialized the partitions that have state, so that they may be assigned
 * @param deleting topics whose state must be deleted before anything else happens to it
 */
public record StateTopics(
        NavigableSet<PartitionId> initializing, NavigableSet<PartitionId> initialized, NavigableSet<Uuid> deleting) {
    public static final StateTopics NONE = new StateTopics(
            Collections.emptyNavigableSet(), Collections.emptyNavigableSet(), Collections.emptyNavigableSet());

    /** The partitions whose state is valid, if they have one. */
    public NavigableSet<PartitionId> partitions() {
        NavigableSet<PartitionId> all = new TreeSet<>(initializing);
        all.addAll(initialized);
        all.removeIf(partition -> deleting.contains(partition.topicId()));
        return all;
    }

    /** How many of a topic's first partitions are initialized. */
    int usable(Uuid topicId) {
        int count = 0;
        while (initialized.contains(new PartitionId(topicId, count))) {
            count++;
        }
        return count;
    }

    public StateTopics startInitializing(Collection<PartitionId> partitions) {
        return new StateTopics(with(initializing, without(partitions, initialized::contains)), initialized, deleting);
    }

    public StateTopics startDeleting(Set<Uuid> topicIds) {
        Predicate<PartitionId> ofTopics = partition -> topicIds.contains(partition.topicId());
        return new StateTopics(
                without(initializing, ofTopics), without(initialized, ofTopics), with(deleting, topicIds));
    }

    public StateTopics finish(Set<Uuid> deleted, Set<PartitionId> created) {
        return new StateTopics(
                without(initializing, created::contains),
                with(initialized, created),
                without(deleting, deleted::contains));
    }

    private static <T> NavigableSet<T> with(Collection<T> elements, Collection<T> more) {
        NavigableSet<T> result = new TreeSet<>(elements);
        result.addAll(more);
        return result;
    }

    private static <T> NavigableSet<T> without(Collection<T> elements, Predicate<T> gone) {
        NavigableSet<T> result = new TreeSet<>(elements);
        result.removeIf(gone);
        return result;
    }
}
