package io.barnabas.common.concurrent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LoopTest {
    private final GuardedScheduler thread = new GuardedScheduler("loop-test", 1);
    private final Loop loop = new Loop(thread, Time.SYSTEM);
    private final List<String> ran = new ArrayList<>();

    @AfterEach
    void stop() {
        thread.shutdown();
    }

    @Test
    void shouldDropTimersAndCallbacksOfAnEarlierGeneration() throws Exception {
        runOnLoop(() -> {
            CompletableFuture<String> read = new CompletableFuture<>();
            read.whenComplete(loop.callback((value, thrown) -> ran.add(value)));
            Runnable watch = loop.callback(() -> ran.add("old watch"));
            loop.schedule(() -> ran.add("old timer"), 0);
            loop.execute(() -> ran.add("task"));

            loop.nextGeneration();
            read.complete("old read");
            watch.run();
            loop.callback(() -> ran.add("new watch")).run();
        });

        assertEquals(List.of("task", "new watch"), ran);
    }

    @Test
    void shouldKnowItsThread() throws Exception {
        assertTrue(thread.submit(loop::inLoop).get());
        assertThrows(AssertionError.class, loop::nextGeneration);
    }

    @Test
    void shouldRunATimerOnceIfItIsSetTwice() throws Exception {
        Loop.Timer timer = loop.timer(() -> ran.add("timer"));

        runOnLoop(() -> {
            timer.set(0);
            timer.set(0);
        });

        assertEquals(List.of("timer"), ran);
    }

    @Test
    void shouldDropQueuedTasksWhenItIsClosed() throws Exception {
        runOnLoop(() -> {
            loop.execute(() -> ran.add("task"));
            loop.schedule(() -> ran.add("timer"), 0);
            loop.close();
        });

        assertEquals(List.of(), ran);
    }

    @Test
    void shouldReportARejectionWithoutThrowing() {
        assertTrue(Loop.tryExecute(thread, () -> {}));

        thread.shutdown();

        assertFalse(Loop.tryExecute(thread, () -> {}));
        assertTrue(loop.schedule(() -> {}, 1).isCancelled());
    }

    /** Also waits for the tasks that it queues. */
    private void runOnLoop(Runnable task) throws Exception {
        CompletableFuture.runAsync(task, thread).get(1, TimeUnit.MINUTES);
        CompletableFuture.runAsync(() -> {}, thread).get(1, TimeUnit.MINUTES);
    }
}
