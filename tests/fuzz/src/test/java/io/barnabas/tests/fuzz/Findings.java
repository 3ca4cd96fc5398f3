package io.barnabas.tests.fuzz;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.netty.handler.codec.PrematureChannelClosureException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.log4j.Level;
import org.apache.log4j.Logger;
import org.apache.log4j.spi.LoggingEvent;
import org.apache.log4j.varia.NullAppender;
import org.junit.jupiter.api.function.Executable;

/**
 * Detects the failures that do not reach a fuzz target as exceptions: large allocations, and exceptions that a server catches
 * and logs.
 */
public final class Findings {
    /** One input that takes longer is a hang. The limit is far above the usual milliseconds, because machines can be busy. */
    public static final int HANG_S = 60;

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final AtomicReference<AssertionError> LOGGED = new AtomicReference<>();

    static {
        Logger.getRootLogger().removeAllAppenders();
        Logger.getRootLogger().setLevel(Level.WARN);
        // These log unexpected exceptions only for debugging.
        Logger.getLogger("io.barnabas.http").setLevel(Level.DEBUG);
        Logger.getLogger("io.barnabas.server.security.sasl").setLevel(Level.DEBUG);
        Logger.getRootLogger().addAppender(new NullAppender() {
            @Override
            public synchronized void doAppend(LoggingEvent event) {
                Throwable cause = event.getThrowableInformation() == null
                        ? null
                        : event.getThrowableInformation().getThrowable();
                // Refused logins, and clients that leave.
                boolean isExpected = cause instanceof IOException || cause instanceof PrematureChannelClosureException;
                if (event.getLevel().isGreaterOrEqual(Level.ERROR) || (cause != null && !isExpected)) {
                    LOGGED.compareAndSet(null, new AssertionError("Logged: " + event.getMessage(), cause));
                }
            }
        });
    }

    private Findings() {}

    /**
     * Runs the code for one input, which has a few kilobytes.
     *
     * @param maxMebibytes the heap that all threads together may allocate meanwhile, including garbage
     */
    public static void expectNone(int maxMebibytes, Executable code) throws Throwable {
        long maxBytes = (long) maxMebibytes << 20;
        if (allocatedBy(code) > maxBytes) {
            // Only the second run counts, because the first may have loaded classes.
            long bytes = allocatedBy(code);
            assertTrue(bytes <= maxBytes, "The input allocates " + bytes + " bytes");
        }
    }

    private static long allocatedBy(Executable code) throws Throwable {
        long[] threads = THREADS.getAllThreadIds();
        long before = Arrays.stream(THREADS.getThreadAllocatedBytes(threads)).sum();
        code.execute();
        AssertionError logged = LOGGED.getAndSet(null);
        if (logged != null) {
            throw logged;
        }
        return Arrays.stream(THREADS.getThreadAllocatedBytes(threads)).sum() - before;
    }
}
