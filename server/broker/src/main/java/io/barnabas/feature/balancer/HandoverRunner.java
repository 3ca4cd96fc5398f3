package io.barnabas.feature.balancer;

import static java.util.Objects.requireNonNull;

import io.barnabas.balancer.Demotions;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerHandover;
import io.barnabas.feature.balancer.rules.Handovers;
import io.barnabas.feature.balancer.rules.Handovers.Step;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.server.config.keys.ReplicationConfigs;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the steps of {@link Handovers}, in rounds. It needs no measurements and copies nothing, so neither the mode nor a pause
 * applies. A step that fails is found again in the next round.
 */
final class HandoverRunner {
    private static final Logger LOG = LoggerFactory.getLogger(HandoverRunner.class);
    private static final int MAX_STEPS_PER_ROUND = 500;

    private final StoredState stored;
    private final ClusterCalls calls;
    private final Loop loop;
    private final ClusterSurvey.Own moves;
    private final long lagTimeMaxMs;
    /**
     * The partitions whose ISR has just grown. Apache's leader lets a follower join at the high watermark, which stands still
     * below min.insync.replicas. So its election would drop records that were written with acks=1, until it has caught up or left again.
     */
    private final Map<TopicPartition, Long> catchingUpUntilMs = new HashMap<>();

    /** The partitions whose preferred leader the controller has refused as damaged, during the current returns. */
    private final Set<TopicPartition> damaged = new TreeSet<>();

    private MetadataImage seen = MetadataImage.EMPTY;
    /** Whether the controller ignored demotions when it was last read. */
    private boolean reorders;
    /** The last result for the stored demotions. A maintenance can last days, and a new one takes 100 ms at 200,000 partitions. */
    private @Nullable Handovers latest;

    HandoverRunner(BalancerParts parts, StoredState stored, ClusterSurvey.Own moves) {
        this.stored = stored;
        this.calls = parts.calls();
        this.loop = parts.loop();
        this.moves = moves;
        this.lagTimeMaxMs = parts.config().get(ReplicationConfigs.REPLICA_LAG_TIME_MAX_MS);
    }

    /** Whether it needs further rounds. */
    boolean isActive() {
        return !stored.demotions().equals(Demotions.NONE);
    }

    /** The progress of each broker, if these were the demotions. */
    List<BalancerHandover> describe(Demotions demotions) {
        Handovers handovers = demotions.equals(stored.demotions())
                ? current(calls.metadata())
                : new Handovers(demotions, calls.metadata(), reorders, damaged);
        return demotions.brokers().stream()
                .map(broker -> DescribeBalancerMessages.handover(broker, handovers.progress(broker)))
                .toList();
    }

    private Handovers current(MetadataImage image) {
        if (latest == null || !latest.isFor(stored.demotions(), image, reorders, damaged)) {
            // Without demotions no round follows that would release the image.
            latest = new Handovers(stored.demotions(), isActive() ? image : MetadataImage.EMPTY, reorders, damaged);
        }
        return latest;
    }

    /** Runs one round, and returns whether it has stored or dropped an order. Only one round may run at a time. */
    CompletableFuture<Boolean> round() {
        if (!isActive()) {
            seen = MetadataImage.EMPTY;
            catchingUpUntilMs.clear();
            damaged.clear();
            return CompletableFuture.completedFuture(false);
        }
        MetadataImage image = calls.metadata();
        CompletableFuture<Void> known = image == seen ? CompletableFuture.completedFuture(null) : readController();
        return known.thenCompose(read -> {
            Handovers handovers = current(image);
            catchingUpUntilMs.values().removeIf(untilMs -> untilMs <= loop.nowMs());
            if (image != seen) {
                recordJoins(handovers);
            }
            seen = image;
            Map<TopicPartition, Step> steps = dueSteps(handovers);
            // The metadata lags behind the store, and does not show reassignments.
            return steps.isEmpty()
                    ? endReturns(handovers).thenApply(nothing -> false)
                    : stored.read(steps.keySet()).thenCompose(states -> take(handovers, steps, states));
        });
    }

    /** Finds out whether the controller ignores demotions. */
    CompletableFuture<Void> readController() {
        return stored.ignoresDemotions(calls.metadata().controllerId()).thenAccept(ignores -> reorders = ignores);
    }

    private void recordJoins(Handovers handovers) {
        handovers.partitions().forEach((name, state) -> {
            PartitionImage before = seen.partition(name);
            if (before != null && !before.isr().containsAll(state.isr())) {
                catchingUpUntilMs.put(name, loop.nowMs() + lagTimeMaxMs);
            }
        });
    }

    private Map<TopicPartition, Step> dueSteps(Handovers handovers) {
        Map<TopicPartition, Step> steps = new TreeMap<>();
        handovers.steps().forEach((name, step) -> {
            boolean waits = step == Step.ELECT ? catchingUpUntilMs.containsKey(name) : moves.running(name) != null;
            if (!waits && steps.size() < MAX_STEPS_PER_ROUND) {
                steps.put(name, step);
            }
        });
        return steps;
    }

    /** Takes the steps that are also due according to the store. */
    private CompletableFuture<Boolean> take(
            Handovers handovers, Map<TopicPartition, Step> steps, Map<TopicPartition, PartitionImage> states) {
        Demotions before = stored.demotions();
        SortedMap<TopicPartition, Integer> displaced = new TreeMap<>(before.displaced());
        Map<TopicPartition, List<Integer>> orders = new TreeMap<>();
        Set<TopicPartition> elections = new TreeSet<>();
        steps.entrySet().removeIf(each -> handovers.next(each.getKey(), states.get(each.getKey())) != each.getValue());
        steps.forEach((name, step) -> {
            switch (step) {
                case REMEMBER ->
                    displaced.put(
                            name, requireNonNull(states.get(name)).replicas().get(0));
                case REORDER -> orders.put(name, handovers.order(name, requireNonNull(states.get(name))));
                case ELECT -> elections.add(name);
                case FORGET -> displaced.remove(name);
                case NONE, WAIT -> throw new IllegalStateException(step + " is no action");
            }
        });
        if (!orders.isEmpty()) {
            LOG.info("Reordering replicas for the demoted brokers {}: {}", before.demoted(), orders);
        }
        // The reordering comes first, which leaves an operator's reassignment only one round trip to collide.
        return calls.reassign(orders)
                .thenCompose(refusals -> calls.electPreferred(elections))
                .thenAccept(damaged::addAll)
                .thenCompose(nothing -> stored.change(
                        state -> state.withDemotions(new Demotions(before.demoted(), before.returning(), displaced))))
                .thenApply(nothing -> !displaced.equals(before.displaced()));
    }

    /** Ends the return of the brokers that have got all leadership that they can get. */
    private CompletableFuture<Void> endReturns(Handovers handovers) {
        Demotions before = stored.demotions();
        SortedSet<Integer> returning = new TreeSet<>(before.returning());
        returning.removeIf(broker -> handovers.progress(broker).pending() == 0);
        if (returning.isEmpty()) {
            damaged.clear();
        }
        return stored.change(
                state -> state.withDemotions(new Demotions(before.demoted(), returning, before.displaced())));
    }
}
