package io.barnabas.feature.balancer.rules;

import io.barnabas.balancer.Demotions;
import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides how leadership leaves demoted brokers and returns to undemoted ones, in one state of the cluster.
 *
 * <p>Our controller takes it away by itself. Apache's elects only the first replica on request, so there the replicas are rotated until the
 * first is not demoted. The original first replica is then enough to restore their order.
 */
public final class Handovers {
    /** The size above which no further original order is stored. A znode holds 1 MB. */
    private static final int MAX_STORED_BYTES = 300_000;

    private static final int BYTES_PER_NUMBER = 8;

    private final Demotions demotions;
    private final MetadataImage image;
    private final Set<Integer> live;
    private final boolean reorders;
    private final Set<TopicPartition> damaged;
    private final boolean mayStoreMore;
    private final SortedMap<TopicPartition, PartitionImage> partitions = new TreeMap<>();
    private final Map<TopicPartition, Step> steps = new LinkedHashMap<>();
    private final Map<Integer, Progress> progress = new HashMap<>();

    /** The next thing that the balancer has to do for a partition. */
    public enum Step {
        NONE,
        /** Store its preferred leader, before the replicas are reordered. */
        REMEMBER,
        REORDER,
        /** Elect its first replica. */
        ELECT,
        /** Drop the stored preferred leader, which leads again or is no replica any more. */
        FORGET,
        /** Wait for replicas that are not in sync. Apache's controller would keep a reordering open until they are. */
        WAIT
    }

    /**
     * The leadership that has not yet left a broker, or returned to it.
     *
     * @param pending the number of partitions that need only time
     * @param blocked the other partitions, each with a clause that says why
     */
    public record Progress(int pending, SortedMap<TopicPartition, String> blocked) {}

    /**
     * Finds the partitions that have a replica on one of the brokers concerned, and their steps.
     *
     * @param reorders whether the controller ignores demotions
     * @param damaged the partitions whose first replica cannot lead. That can last for days, so a return does not wait for them
     */
    public Handovers(Demotions demotions, MetadataImage image, boolean reorders, Set<TopicPartition> damaged) {
        this.demotions = demotions;
        this.image = image;
        this.live = image.brokers().keySet();
        this.reorders = reorders;
        this.damaged = Set.copyOf(damaged);
        this.mayStoreMore = storedBytes(demotions.displaced()) < MAX_STORED_BYTES;
        Set<Integer> brokers = demotions.brokers();
        if (!brokers.isEmpty()) {
            image.forEachTopic(topic -> topic.partitions().stream()
                    .filter(each -> !Collections.disjoint(brokers, each.replicas()))
                    .forEach(each -> partitions.put(new TopicPartition(topic.name(), each.partitionIndex()), each)));
        }
        Stream.concat(partitions.keySet().stream(), demotions.displaced().keySet().stream())
                .forEach(name -> {
                    Step step = next(name, image.partition(name));
                    if (step != Step.NONE && step != Step.WAIT) {
                        steps.put(name, step);
                    }
                });
    }

    /** Whether it was created with these arguments. */
    public boolean isFor(
            Demotions otherDemotions,
            MetadataImage otherImage,
            boolean otherReorders,
            Set<TopicPartition> otherDamaged) {
        return image == otherImage
                && reorders == otherReorders
                && demotions.equals(otherDemotions)
                && damaged.equals(otherDamaged);
    }

    /** An estimate, for which a topic's name counts once for each broker. */
    private static long storedBytes(Map<TopicPartition, Integer> displaced) {
        return (long) BYTES_PER_NUMBER * displaced.size()
                + displaced.entrySet().stream()
                        .map(each -> each.getKey().topic() + ":" + each.getValue())
                        .distinct()
                        .mapToLong(String::length)
                        .sum();
    }

    /** The partitions with a replica on a broker that is demoted, or has not got everything back. */
    public SortedMap<TopicPartition, PartitionImage> partitions() {
        return partitions;
    }

    /** The next step of each partition for which there is something to do, in a fixed order. */
    public Map<TopicPartition, Step> steps() {
        return steps;
    }

    /**
     * Returns the next step for a partition.
     *
     * @param state null if the partition is gone
     */
    public Step next(TopicPartition name, @Nullable PartitionImage state) {
        Integer displaced = demotions.displaced().get(name);
        if (state == null || (displaced != null && !state.replicas().contains(displaced))) {
            return displaced == null ? Step.NONE : Step.FORGET;
        }
        if (!order(name, state).equals(state.replicas())) {
            if (!areAllInSync(state) || state.assignment().isBeingReassigned()) {
                return Step.WAIT;
            }
            return displaced != null ? Step.REORDER : mayStoreMore ? Step.REMEMBER : Step.WAIT;
        }
        Integer first = state.replicas().get(0);
        if (isDemoted(first)) {
            return Step.NONE;
        }
        if (first == state.leader() || damaged.contains(name)) {
            return first.equals(displaced) ? Step.FORGET : Step.NONE;
        }
        if (first.equals(displaced)
                || demotions.returning().contains(first)
                || (reorders && isDemoted(state.leader()))) {
            return isInSync(first, state) ? Step.ELECT : Step.WAIT;
        }
        return Step.NONE;
    }

    /** The order that the replicas of a partition should have. */
    public List<Integer> order(TopicPartition name, PartitionImage state) {
        Integer displaced = demotions.displaced().get(name);
        if (displaced == null && !reorders) {
            return state.replicas();
        }
        List<Integer> order = new ArrayList<>(state.replicas());
        Collections.rotate(order, -Math.max(0, order.indexOf(displaced)));
        // If all are demoted, this ends with the original order.
        for (int i = 0; i < order.size() && isDemoted(order.get(0)); i++) {
            Collections.rotate(order, -1);
        }
        return order;
    }

    /** The progress of a broker that is demoted, or has been. */
    public Progress progress(int broker) {
        return progress.computeIfAbsent(broker, this::countProgress);
    }

    private Progress countProgress(int broker) {
        int pending = 0;
        SortedMap<TopicPartition, String> blocked = new TreeMap<>();
        for (Map.Entry<TopicPartition, PartitionImage> each : partitions.entrySet()) {
            PartitionImage state = each.getValue();
            Step step = next(each.getKey(), state);
            boolean moves = step == Step.REMEMBER || step == Step.REORDER || step == Step.ELECT;
            if (isDemoted(broker) && state.leader() == broker) {
                String obstacle = obstacleToLeaving(state, step);
                if (obstacle == null) {
                    pending++;
                } else {
                    blocked.put(each.getKey(), obstacle);
                }
            } else if (isDemoted(broker)) {
                // Apache's controller would hand such a partition back.
                pending += moves && state.replicas().get(0) == broker ? 1 : 0;
            } else if ((moves || step == Step.WAIT)
                    && order(each.getKey(), state).get(0) == broker) {
                if (moves || isCatchingUp(broker, state)) {
                    pending++;
                } else {
                    blocked.put(
                            each.getKey(),
                            isInSync(broker, state)
                                    ? obstacleToReordering(state)
                                    : "broker " + broker + " cannot serve its replica");
                }
            }
        }
        return new Progress(pending, blocked);
    }

    private @Nullable String obstacleToLeaving(PartitionImage state, Step step) {
        if (state.replicas().size() == 1) {
            return "it has no other replica";
        }
        if (state.replicas().stream().noneMatch(id -> !isDemoted(id) && isInSync(id, state))) {
            return "its other replicas are out of sync or demoted";
        }
        return reorders && step == Step.WAIT ? obstacleToReordering(state) : null;
    }

    private String obstacleToReordering(PartitionImage state) {
        return areAllInSync(state)
                ? "the balancer cannot store the order of further replicas"
                : "its replicas can be reordered only when all are in sync";
    }

    private boolean isCatchingUp(int broker, PartitionImage state) {
        return live.contains(broker)
                && live.contains(state.leader())
                && !state.isr().contains(broker)
                && !state.offlineReplicas().contains(broker);
    }

    private boolean areAllInSync(PartitionImage state) {
        return state.replicas().stream().allMatch(id -> isInSync(id, state));
    }

    private boolean isInSync(int broker, PartitionImage state) {
        return live.contains(broker)
                && live.contains(state.leader())
                && state.isr().contains(broker);
    }

    private boolean isDemoted(int broker) {
        return demotions.demoted().contains(broker);
    }
}
