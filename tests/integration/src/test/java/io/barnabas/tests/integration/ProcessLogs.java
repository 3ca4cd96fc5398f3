package io.barnabas.tests.integration;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.opentest4j.TestAbortedException;

/**
 * Prints the last output of a test's processes when it fails, because CI keeps nothing but the output of the build. It also fails the
 * test if an assertion of the product has failed in a process: a test that restarts its brokers would not notice that. JUnit finds this
 * extension as a service, so it applies to every integration test.
 */
public final class ProcessLogs implements InvocationInterceptor, AfterEachCallback, AfterAllCallback {
    private static final int MAX_PROCESSES = 10;
    private static final int MAX_LINES = 40;

    /** The processes that run, and those that have ended during the present test. */
    private static final Queue<RunningProcess> RECENT = new ConcurrentLinkedQueue<>();

    private static final Map<RunningProcess, String> FAILED_ASSERTIONS = new ConcurrentHashMap<>();

    static void add(RunningProcess process) {
        RECENT.add(process);
    }

    /** @param line the first line of the stack trace */
    static void addFailedAssertion(RunningProcess process, String line) {
        FAILED_ASSERTIONS.putIfAbsent(process, line);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        assertNoAssertionHasFailed();
    }

    @Override
    public void afterAll(ExtensionContext context) {
        assertNoAssertionHasFailed();
    }

    static void assertNoAssertionHasFailed() {
        List<String> traces = new ArrayList<>();
        for (RunningProcess process : List.copyOf(FAILED_ASSERTIONS.keySet())) {
            String first = FAILED_ASSERTIONS.remove(process);
            traces.add(process.transcript()
                    .lines()
                    .dropWhile(line -> !line.equals(first))
                    .limit(MAX_LINES)
                    .collect(Collectors.joining("\n", "--- " + process.name() + "\n", "")));
        }
        assertTrue(traces.isEmpty(), () -> "An assertion has failed in a process:\n" + String.join("\n", traces));
    }

    @Override
    public void interceptBeforeAllMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        run(invocation, context);
    }

    @Override
    public void interceptBeforeEachMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        run(invocation, context);
    }

    @Override
    public void interceptTestMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        run(invocation, context);
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        run(invocation, context);
    }

    @Override
    public void interceptDynamicTest(
            Invocation<Void> invocation, DynamicTestInvocationContext test, ExtensionContext context) throws Throwable {
        run(invocation, context);
    }

    private static void run(Invocation<Void> invocation, ExtensionContext context) throws Throwable {
        try {
            invocation.proceed();
        } catch (TestAbortedException skipped) {
            throw skipped;
        } catch (Throwable failure) {
            System.err.println(context.getDisplayName() + " failed: " + failure);
            ends().forEach(System.err::println);
            throw failure;
        } finally {
            RECENT.removeIf(process -> !process.isAlive());
        }
    }

    /** Servers print more than commands, so the processes with the most output come first. */
    private static List<String> ends() {
        record Output(int lines, String end) {}
        return RECENT.stream()
                .map(process -> new Output(process.out().size() + process.err().size(), process.transcript(MAX_LINES)))
                .sorted(Comparator.comparingInt(Output::lines).reversed())
                .limit(MAX_PROCESSES)
                .map(Output::end)
                .toList();
    }
}
