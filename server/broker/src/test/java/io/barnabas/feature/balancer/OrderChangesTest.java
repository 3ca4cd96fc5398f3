package io.barnabas.feature.balancer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.balancer.BalancerState;
import io.barnabas.balancer.BalancerState.Orders;
import io.barnabas.balancer.BalancerState.Task;
import io.barnabas.common.message.AlterBalancerRequestData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OrderChangesTest {
    private Orders orders = BalancerState.INITIAL.orders();

    private static AlterBalancerRequestData request() {
        return new AlterBalancerRequestData();
    }

    /** A client repeats a request whose answer it has lost. */
    private Task apply(AlterBalancerRequestData request) {
        orders = OrderChanges.apply(orders, request);
        assertEquals(orders, OrderChanges.apply(orders, request));
        return orders.task();
    }

    @Test
    void shouldOnlyDrainUnlessMoreIsAskedFor() {
        assertEquals(Task.DRAIN, apply(request().setDrain(3)));
        assertEquals(Task.NONE, apply(request().setUndrain(3)));
        assertEquals(Task.BALANCE, apply(request().setExecute(true)));
        assertEquals(Task.BALANCE, apply(request().setDrain(3)));
        assertEquals(Task.BALANCE, apply(request().setMode("on")));
        assertEquals(Task.DRAIN, apply(request().setMode("suggest")));
        assertEquals(Task.NONE, apply(request().setMode("off")));
        assertEquals(Set.of(3), orders.drained());
    }

    @Test
    void shouldStayPausedUntilItIsResumed() {
        apply(request().setPause(true));
        apply(request().setExecute(true).setThrottle(5_000));
        assertTrue(orders.paused());

        assertEquals(Task.BALANCE, apply(request().setResume(true)));
        assertFalse(orders.paused());
        assertEquals(5_000, orders.throttle());
    }

    @Test
    void shouldRefuseWhatMakesNoSense() {
        for (AlterBalancerRequestData request : List.of(
                request().setMode("ON"),
                request().setThrottle(999),
                request().setThrottle(Long.MAX_VALUE),
                request().setDrain(-2),
                request().setDrain(1).setUndrain(1),
                request().setPause(true).setResume(true),
                request().setMode("off").setExecute(true),
                request().setMode("off").setDrain(1))) {
            assertEquals(
                    Errors.INVALID_REQUEST,
                    assertThrows(ApiException.class, () -> apply(request)).error());
        }
    }
}
