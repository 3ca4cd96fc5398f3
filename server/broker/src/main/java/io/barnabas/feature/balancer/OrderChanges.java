package io.barnabas.feature.balancer;

import static java.util.Objects.requireNonNull;

import io.barnabas.balancer.BalancerState;
import io.barnabas.balancer.BalancerState.Factor;
import io.barnabas.balancer.BalancerState.Mode;
import io.barnabas.balancer.BalancerState.Orders;
import io.barnabas.balancer.BalancerState.Task;
import io.barnabas.balancer.Demotions;
import io.barnabas.common.message.AlterBalancerRequestData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.TopicImage;
import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Applies an AlterBalancer request to the balancer's orders and demotions. Each request can be repeated without harm. */
final class OrderChanges {
    static final int NO_BROKER = -1;

    private static final String OPPOSITES = "The request asks for a change and for its opposite.";
    private static final long SAME_THROTTLE = -1;
    private static final long MIN_THROTTLE = 1_000;
    private static final long MAX_THROTTLE = 1_000_000_000_000L;

    /** The most topics whose replication factor changes at a time. With the longest names, the stored state stays below 1 MB. */
    private static final int MAX_FACTORS = 2_000;

    private OrderChanges() {}

    /**
     * Returns the orders after a request.
     *
     * @throws ApiException INVALID_REQUEST
     */
    static Orders apply(Orders before, AlterBalancerRequestData request) {
        Mode mode = request.mode() == null
                ? before.mode()
                : BalancerState.named(Mode.class, request.mode())
                        .orElseThrow(() -> refusal("The modes are off, suggest and on."));
        throwIfContradictory(request, mode);
        SortedSet<Integer> drained = new TreeSet<>(before.drained());
        drained.remove(request.undrain());
        if (request.drain() != NO_BROKER) {
            drained.add(request.drain());
        }
        return new Orders(
                mode,
                request.pause() || (before.paused() && !request.resume()),
                task(before, mode, request, drained),
                request.throttle() == SAME_THROTTLE ? before.throttle() : request.throttle(),
                drained,
                mode == Mode.OFF ? Collections.emptySortedMap() : before.factors());
    }

    /**
     * Returns the replication factors after a request.
     *
     * @throws ApiException INVALID_REQUEST
     */
    static SortedMap<String, Factor> apply(
            SortedMap<String, Factor> before, AlterBalancerRequestData request, MetadataImage metadata) {
        int factor = request.replicationFactor();
        if (request.topics().isEmpty() ? factor != 0 : factor < 1) {
            throw refusal("A change of the replication factor needs a topic, and a factor of 1 or more.");
        }
        SortedMap<String, Factor> factors = new TreeMap<>(before);
        for (String name : request.topics()) {
            TopicImage topic = metadata.topic(name);
            if (topic == null) {
                throw refusal("There is no topic " + name + ".");
            }
            // The metadata counts the replicas that a reassignment is adding, so only the ISR shows that they are
            // there.
            if (before.containsKey(name)
                    || topic.partitions().stream()
                            .anyMatch(each -> each.replicas().size() != factor
                                    || each.isr().size() != factor)) {
                factors.put(name, new Factor(topic.topicId(), factor));
            }
            if (factors.size() > MAX_FACTORS) {
                throw refusal("At most " + MAX_FACTORS
                        + " topics can change their replication factor at a time. Choose fewer topics.");
            }
        }
        return factors;
    }

    /**
     * Returns the demotions after a request.
     *
     * @throws ApiException INVALID_REQUEST
     */
    static Demotions apply(Demotions before, AlterBalancerRequestData request, MetadataImage metadata) {
        throwIfContradictory(request.demote(), request.undemote());
        SortedSet<Integer> demoted = new TreeSet<>(before.demoted());
        SortedSet<Integer> returning = new TreeSet<>(before.returning());
        if (demoted.remove(request.undemote())) {
            returning.add(request.undemote());
        }
        if (request.demote() != NO_BROKER && demoted.add(request.demote())) {
            throwIfUnknown(request.demote(), metadata);
            returning.remove(request.demote());
        }
        return new Demotions(demoted, returning, before.displaced());
    }

    private static void throwIfUnknown(int broker, MetadataImage metadata) {
        if (!metadata.brokers().containsKey(broker)
                && metadata.topicNames().stream()
                        .flatMap(name -> requireNonNull(metadata.topic(name)).partitions().stream())
                        .noneMatch(partition -> partition.replicas().contains(broker))) {
            throw unknownBroker(broker);
        }
    }

    static ApiException unknownBroker(int broker) {
        return refusal("Broker " + broker + " does not run and has no replicas.");
    }

    static ApiException refusal(String sentence) {
        return new ApiException(Errors.INVALID_REQUEST, sentence);
    }

    private static void throwIfContradictory(AlterBalancerRequestData request, Mode mode) {
        if (request.throttle() != SAME_THROTTLE
                && (request.throttle() < MIN_THROTTLE || request.throttle() > MAX_THROTTLE)) {
            throw refusal("The throttle must be from " + MIN_THROTTLE + " to " + MAX_THROTTLE + " bytes per second.");
        }
        throwIfContradictory(request.drain(), request.undrain());
        if (request.pause() && request.resume()) {
            throw refusal(OPPOSITES);
        }
        if (mode == Mode.OFF
                && (request.execute()
                        || request.drain() != NO_BROKER
                        || !request.topics().isEmpty())) {
            throw refusal("The balancer is off. Set the mode suggest or on first.");
        }
    }

    private static void throwIfContradictory(int marked, int unmarked) {
        if (marked < NO_BROKER || unmarked < NO_BROKER) {
            throw refusal("A broker id is 0 or more.");
        }
        if (marked != NO_BROKER && marked == unmarked) {
            throw refusal(OPPOSITES);
        }
    }

    private static Task task(Orders before, Mode mode, AlterBalancerRequestData request, Set<Integer> drained) {
        Task task = before.task();
        if (before.mode() == Mode.ON && mode == Mode.SUGGEST && task == Task.BALANCE) {
            // Of that work, an operator has asked only for the drains.
            task = Task.DRAIN;
        }
        if (request.drain() != NO_BROKER && task == Task.NONE) {
            task = Task.DRAIN;
        }
        if (request.execute() || (mode == Mode.ON && task == Task.DRAIN)) {
            task = Task.BALANCE;
        }
        return mode == Mode.OFF || (task == Task.DRAIN && drained.isEmpty()) ? Task.NONE : task;
    }
}
