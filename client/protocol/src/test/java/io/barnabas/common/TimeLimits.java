package io.barnabas.common;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Extends JUnit's default time limit, which the root pom sets, to the two cases that JUnit leaves out. A dynamic test, such as a seed,
 * has no limit there. And JUnit only interrupts a test, which an endless loop or a blocked socket ignores. JUnit finds this extension
 * as a service.
 */
public final class TimeLimits implements InvocationInterceptor {
    private static final String MINUTES = "barnabas.test.minutes";
    private static final String MODE = "junit.jupiter.execution.timeout.mode";

    /** The time that an interrupted test has to end. */
    private static final Duration GRACE = Duration.ofMinutes(1);

    @Override
    public void interceptDynamicTest(
            Invocation<Void> invocation, DynamicTestInvocationContext test, ExtensionContext context) throws Throwable {
        Duration limit = limit(context);
        if (limit.isZero()) {
            invocation.proceed();
        } else {
            haltIfStuck(() -> interruptAfter(limit, invocation, System.err::println), context);
        }
    }

    @Override
    public void interceptTestMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        haltIfStuck(invocation, context);
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        haltIfStuck(invocation, context);
    }

    @Override
    public <T> T interceptTestFactoryMethod(
            Invocation<T> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        return haltIfStuck(invocation, context);
    }

    @Override
    public void interceptBeforeAllMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        haltIfStuck(invocation, context);
    }

    @Override
    public void interceptBeforeEachMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        haltIfStuck(invocation, context);
    }

    @Override
    public void interceptAfterEachMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        haltIfStuck(invocation, context);
    }

    @Override
    public void interceptAfterAllMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        haltIfStuck(invocation, context);
    }

    /** Returns zero if there is no limit, as in an IDE. */
    private static Duration limit(ExtensionContext context) {
        return context.getConfigurationParameter(MINUTES)
                .filter(minutes -> !context.getConfigurationParameter(MODE).equals(Optional.of("disabled")))
                .map(minutes -> Duration.ofMinutes(Long.parseLong(minutes)))
                .orElse(Duration.ZERO);
    }

    /** Runs a test. At the limit, reports all threads and interrupts it, and the test fails whatever it does then. */
    static <T> T interruptAfter(Duration limit, Invocation<T> test, Consumer<String> report) throws Throwable {
        Thread thread = Thread.currentThread();
        CompletableFuture<Void> interrupted = new CompletableFuture<>();
        CompletableFuture<Void> end = unlessEnded(limit, () -> {
            report.accept(allThreads());
            thread.interrupt();
            interrupted.complete(null);
        });
        Throwable failure = null;
        T result = null;
        try {
            result = test.proceed();
        } catch (Throwable e) {
            failure = e;
        }
        if (!end.complete(null)) {
            // The interrupt must not hit the next test.
            interrupted.join();
            Thread.interrupted();
            throw new AssertionError("timed out after " + limit.toSeconds() + " s", failure);
        }
        if (failure != null) {
            throw failure;
        }
        return result;
    }

    private static <T> T haltIfStuck(Invocation<T> invocation, ExtensionContext context) throws Throwable {
        Duration limit = limit(context);
        if (limit.isZero()) {
            return invocation.proceed();
        }
        CompletableFuture<Void> end = unlessEnded(limit.plus(GRACE), () -> {
            // Surefire buffers System.err, and a halt would lose the end of it.
            new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8)
                    .println(allThreads() + "\nEnding the JVM, because this test ignores its time limit: "
                            + context.getUniqueId());
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
            Runtime.getRuntime().halt(1);
        });
        try {
            return invocation.proceed();
        } finally {
            end.complete(null);
        }
    }

    /** Runs the action after the limit, unless the returned future has been completed by then. */
    private static CompletableFuture<Void> unlessEnded(Duration limit, Runnable action) {
        CompletableFuture<Void> end = new CompletableFuture<Void>().orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS);
        end.whenComplete((nothing, error) -> {
            if (error instanceof TimeoutException) {
                action.run();
            }
        });
        return end;
    }

    private static String allThreads() {
        StringBuilder text = new StringBuilder();
        Thread.getAllStackTraces().forEach((thread, frames) -> {
            text.append("\n\"" + thread.getName() + "\" " + thread.getState() + "\n");
            for (StackTraceElement frame : frames) {
                text.append("\tat " + frame + "\n");
            }
        });
        return text.toString();
    }
}
