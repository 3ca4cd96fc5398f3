package io.barnabas.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.concurrent.GuardedScheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FailuresTest {
    private final List<Throwable> fatal = new ArrayList<>();

    @BeforeEach
    void watchThisThread() {
        Thread.currentThread().setUncaughtExceptionHandler((thread, thrown) -> fatal.add(thrown));
    }

    @AfterEach
    void stopWatching() {
        Thread.currentThread().setUncaughtExceptionHandler(null);
    }

    @Test
    void shouldFailOnlyTheWorkIfTheJvmIsSound() {
        Error direct = new OutOfMemoryError("Cannot reserve 8 bytes of direct buffer memory");
        for (Error error : List.of(new UnsatisfiedLinkError(), new StackOverflowError(), direct)) {
            assertSame(error, Failures.triage(error).getCause());
        }
        assertEquals(List.of(), fatal);
    }

    @Test
    void shouldReportFatalErrors() {
        // Given
        Error memory = new OutOfMemoryError();
        Error assertion = new AssertionError();

        // When
        assertSame(memory, Failures.triage(memory).getCause());
        assertThrows(AssertionError.class, () -> Failures.triage(assertion));

        // Then
        assertEquals(List.of(memory, assertion), fatal);
    }

    @Test
    void shouldEndAServersProcessAfterAFatalErrorInATask() throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process server = new ProcessBuilder(java, "-cp", System.getProperty("java.class.path"), Server.class.getName())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            assertTrue(server.waitFor(60, TimeUnit.SECONDS));
            assertEquals(1, server.exitValue());
            assertEquals("started", server.inputReader().readLine());
        } finally {
            server.destroyForcibly();
        }
    }

    /** Runs for ever, unless the error ends it. */
    static final class Server {
        private Server() {}

        public static void main(String[] args) throws InterruptedException {
            Failures.haltOnFatalErrors();
            System.out.println("started");
            new GuardedScheduler("test", 1).execute(() -> {
                throw new InternalError("expected by the test");
            });
            new CountDownLatch(1).await();
        }
    }

    @Test
    void shouldRepeatAPeriodicTaskAfterAnError() throws InterruptedException {
        // Given
        GuardedScheduler scheduler = new GuardedScheduler("test", 1);
        CountDownLatch runs = new CountDownLatch(2);
        Runnable task = () -> {
            runs.countDown();
            if (runs.getCount() > 0) {
                throw new NoClassDefFoundError("expected by the test");
            }
        };

        try {
            // When
            scheduler.scheduleWithFixedDelay(task, 0, 1, TimeUnit.MILLISECONDS);

            // Then
            assertTrue(runs.await(30, TimeUnit.SECONDS));
        } finally {
            scheduler.shutdownNow();
        }
    }
}
