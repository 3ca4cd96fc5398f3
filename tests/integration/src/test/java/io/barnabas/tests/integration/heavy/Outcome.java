package io.barnabas.tests.integration.heavy;

import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/** The results of a day as its clients saw them: how often each action was served, and how often it ended with which error. */
final class Outcome {
    private final Map<String, Integer> counts = new LinkedHashMap<>();
    private volatile boolean isServed = true;

    /** Runs the action, counts its result, and returns whether it was served. */
    boolean attempt(String what, Runnable action) {
        try {
            action.run();
            count(what + ": served");
            return true;
        } catch (RuntimeException | AssertionError e) {
            isServed = false;
            // The message of an I/O error has the whole request.
            count(what + ": " + (e instanceof UncheckedIOException ? e.getCause() : e));
            return false;
        }
    }

    /** Attempts the action with the numbers from 0, several at once. None begins after an error, which may take 30 s each. */
    void attempt(String what, int times, int atOnce, IntConsumer action) {
        AtomicInteger next = new AtomicInteger();
        AtomicBoolean hasFailed = new AtomicBoolean();
        Runnable worker = () -> {
            while (!hasFailed.get()) {
                int number = next.getAndIncrement();
                if (number >= times) {
                    return;
                }
                hasFailed.compareAndSet(false, !attempt(what, () -> action.accept(number)));
            }
        };
        together(Stream.generate(() -> worker).limit(atOnce).toArray(Runnable[]::new));
    }

    /** Runs each task on a thread of its own, and waits for all. */
    static void together(Runnable... tasks) {
        CompletableFuture.allOf(Stream.of(tasks)
                        .map(task -> CompletableFuture.runAsync(task, each -> new Thread(each).start()))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }

    private synchronized void count(String result) {
        counts.merge(result, 1, Integer::sum);
    }

    boolean isServed() {
        return isServed;
    }

    @Override
    public synchronized String toString() {
        StringBuilder text = new StringBuilder();
        counts.forEach((result, count) -> text.append("\n  " + count + " x " + result));
        return text.toString();
    }
}
