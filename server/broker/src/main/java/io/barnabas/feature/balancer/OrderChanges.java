package io.barnabas.feature.balancer;

import io.barnabas.balancer.BalancerState;
import io.barnabas.balancer.BalancerState.Mode;
import io.barnabas.balancer.BalancerState.Orders;
import io.barnabas.balancer.BalancerState.Task;
import io.barnabas.common.message.AlterBalancerRequestData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Applies an AlterBalancer request to the balancer's orders. Each request can be repeated without harm. */
final class OrderChanges {
    static final int NO_BROKER = -1;

    private static final long SAME_THROTTLE = -1;
    private static final long MIN_THROTTLE = 1_000;
    private static final long MAX_THROTTLE = 1_000_000_000_000L;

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
                drained);
    }

    static ApiException refusal(String sentence) {
        return new ApiException(Errors.INVALID_REQUEST, sentence);
    }

    private static void throwIfContradictory(AlterBalancerRequestData request, Mode mode) {
        if (request.throttle() != SAME_THROTTLE
                && (request.throttle() < MIN_THROTTLE || request.throttle() > MAX_THROTTLE)) {
            throw refusal("The throttle must be from " + MIN_THROTTLE + " to " + MAX_THROTTLE + " bytes per second.");
        }
        if (request.drain() < NO_BROKER || request.undrain() < NO_BROKER) {
            throw refusal("A broker id is 0 or more.");
        }
        if ((request.pause() && request.resume())
                || (request.drain() != NO_BROKER && request.drain() == request.undrain())) {
            throw refusal("The request asks for a change and for its opposite.");
        }
        if (mode == Mode.OFF && (request.execute() || request.drain() != NO_BROKER)) {
            throw refusal("The balancer is off. Set the mode suggest or on first.");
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
