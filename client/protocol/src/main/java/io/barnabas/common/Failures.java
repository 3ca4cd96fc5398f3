package io.barnabas.common;

import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which unexpected errors fail one request or task, and which end the process.
 *
 * <p>An error is fatal if the JVM itself cannot be trusted any more (no heap or threads left, {@link InternalError}), or
 * if an assertion has failed. A broker that ends is replaced by the other replicas. Everything else, such as a class or a
 * native library that cannot be loaded, fails only the work that met it.
 *
 * <p>Fatal errors go to the thread's {@link Thread.UncaughtExceptionHandler}. Only a main class makes that end the
 * process, with {@link #haltOnFatalErrors}. So a broker inside a test or a simulation never halts its JVM.
 */
public final class Failures {
    private static final Logger LOG = LoggerFactory.getLogger(Failures.class);

    private Failures() {}

    /** Makes a fatal error on any thread end the process at once, with exit code 1. */
    public static void haltOnFatalErrors() {
        Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> {
            boolean isFatal = isFatal(thrown);
            try {
                LOG.error(
                        "{} error in thread {}",
                        isFatal ? "Exiting after a fatal" : "Uncaught",
                        thread.getName(),
                        thrown);
            } finally {
                if (isFatal) {
                    // An orderly shutdown would wait for the thread that has failed.
                    Runtime.getRuntime().halt(1);
                }
            }
        });
    }

    /**
     * Reports a fatal error, which ends a server's process. Call it wherever {@link Error} is caught.
     *
     * @return the exception with which the work fails if the process continues
     * @throws AssertionError if it is one and the process continues, so that it fails the test
     */
    public static RuntimeException triage(Throwable thrown) {
        if (isFatal(thrown)) {
            Thread thread = Thread.currentThread();
            thread.getUncaughtExceptionHandler().uncaughtException(thread, thrown);
        }
        if (thrown instanceof AssertionError failed) {
            throw failed;
        }
        return thrown instanceof RuntimeException exception ? exception : new IllegalStateException(thrown);
    }

    /** Wraps a task for an executor, which would hide its failure and never repeat it. The failure is logged instead. */
    public static Runnable guarded(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RejectedExecutionException e) {
                LOG.debug("A task could not hand on its work, because the server stops", e);
            } catch (RuntimeException | Error e) {
                LOG.error(
                        "Unexpected error in a task of thread {}",
                        Thread.currentThread().getName(),
                        triage(e));
            }
        };
    }

    private static boolean isFatal(Throwable thrown) {
        if (thrown instanceof OutOfMemoryError) {
            // Clients can use up the direct memory, and closing their connections frees it. Only the message tells.
            return thrown.getMessage() == null || !thrown.getMessage().contains(" direct ");
        }
        // A stack overflow is over when the stack has unwound, and deeply nested input can cause one.
        return thrown instanceof AssertionError
                || (thrown instanceof VirtualMachineError && !(thrown instanceof StackOverflowError));
    }
}
