package io.barnabas.common;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for conditions, with a deadline. */
public final class Await {
    private static final Duration DEFAULT_LIMIT = Duration.ofSeconds(60);

    private Await() {}

    /** A condition that may throw; an exception counts as "not yet". */
    @FunctionalInterface
    public interface Condition {
        boolean holds() throws Exception;
    }

    /** Waits for other threads of this process. An exception of the condition fails the test at once. */
    public static void until(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + DEFAULT_LIMIT.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError(timeOut(what, DEFAULT_LIMIT));
            }
            backOff(5);
        }
    }

    /** Waits for other processes, which may refuse requests meanwhile. After {@code limit}, fails with {@code what} and the state. */
    public static void until(String what, Duration limit, Condition condition, Supplier<String> state) {
        long deadline = System.nanoTime() + limit.toNanos();
        Exception last = null;
        while (System.nanoTime() < deadline) {
            try {
                if (condition.holds()) {
                    return;
                }
            } catch (Exception e) {
                last = e;
            }
            backOff(20);
        }
        throw new AssertionError(timeOut(what, limit) + "\n" + state.get(), last);
    }

    public static void until(String what, Duration limit, Condition condition) {
        until(what, limit, condition, () -> "");
    }

    public static <T> T value(CompletableFuture<T> future) {
        return future.orTimeout(DEFAULT_LIMIT.toSeconds(), TimeUnit.SECONDS).join();
    }

    /** Lets other threads run for about this long. Use it to vary the timing, not to wait for a condition. */
    public static void backOff(int ms) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(ms));
    }

    private static String timeOut(String what, Duration limit) {
        return "waited " + limit.toSeconds() + " s for: " + what;
    }
}
