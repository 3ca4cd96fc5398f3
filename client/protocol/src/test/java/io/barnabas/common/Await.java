package io.barnabas.common;

import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for conditions, with a deadline. */
public final class Await {
    private static final Duration DEFAULT_LIMIT = Duration.ofSeconds(60);
    private static final int MAX_STRETCH = 3;

    private Await() {}

    /** A condition that may throw; an exception counts as "not yet". */
    @FunctionalInterface
    public interface Condition {
        boolean holds() throws Exception;
    }

    /** Waits for other threads of this process. An exception of the condition fails the test at once. */
    public static void until(String what, BooleanSupplier condition) {
        long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (isOver(startNs, DEFAULT_LIMIT)) {
                throw new AssertionError(timeOut(what, startNs));
            }
            backOff(5);
        }
    }

    /** Waits for other processes, which may refuse requests meanwhile. After {@code limit}, fails with {@code what} and the state. */
    public static void until(String what, Duration limit, Condition condition, Supplier<String> state) {
        long startNs = System.nanoTime();
        Exception last = null;
        while (!isOver(startNs, limit)) {
            try {
                if (condition.holds()) {
                    return;
                }
            } catch (Exception e) {
                last = e;
            }
            // A check may send requests or load a page, which takes CPU time from the work that it waits for.
            backOff((int) Math.max(20, Math.min(since(startNs).toMillis() / 10, 200)));
        }
        throw new AssertionError(timeOut(what, startNs) + "\n" + state.get(), last);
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

    /**
     * Whether a wait that began at this {@link System#nanoTime} should give up. A limit of a minute or more checks nothing but that the
     * test does not hang. While several tests share the cores, a thread gets a tenth of one, so such a limit grows with the load.
     */
    public static boolean isOver(long startNs, Duration limit) {
        double elapsed = (double) since(startNs).toNanos() / limit.toNanos();
        if (elapsed < 1 || limit.compareTo(DEFAULT_LIMIT) < 0) {
            return elapsed >= 1;
        }
        return elapsed >= Math.min(threadsPerCore(), MAX_STRETCH);
    }

    /** How many threads have shared a core in the last minute. At least 1, also where the system does not tell. */
    public static double threadsPerCore() {
        OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();
        return Math.max(1, system.getSystemLoadAverage() / system.getAvailableProcessors());
    }

    private static Duration since(long startNs) {
        return Duration.ofNanos(System.nanoTime() - startNs);
    }

    private static String timeOut(String what, long startNs) {
        return "waited " + since(startNs).toSeconds() + " s for: " + what;
    }
}
