package io.barnabas.tools.topicbackup;

import io.barnabas.clients.partition.LeaderClient;
import io.barnabas.common.Quantities;
import io.barnabas.tools.TerminalLine;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** Runs the work on partitions or objects on a few threads, limits its rate, and shows its progress on a terminal. */
final class Transfer {
    /** Each thread of a backup holds the object that it writes, so this bounds the heap. */
    static final int WRITING_THREADS = 4;

    /** The other actions share the memory of {@link Downloads}. */
    static final int READING_THREADS = 16;

    private static final long REDRAW_MS = 250;

    private final int maxThreads;
    private final TerminalLine line;
    private final double bytesPerSecond;
    private final AtomicLong bytes = new AtomicLong();

    /** The time by {@link System#nanoTime} at which the rate limit allows all bytes so far. */
    private final AtomicLong dueNs = new AtomicLong(System.nanoTime());

    /** The work on one item. */
    @FunctionalInterface
    interface Task<T> {
        void run(T item) throws IOException, InterruptedException;
    }

    /** The work on one partition. */
    @FunctionalInterface
    interface ClientTask<T> {
        void run(T item, LeaderClient client) throws IOException, InterruptedException;
    }

    /**
     * @param terminal null if there is none
     * @param bytesPerSecond 0 for no limit
     * @param maxThreads more threads than cores hide the latency of the brokers and the store
     */
    Transfer(PrintStream terminal, double bytesPerSecond, int maxThreads) {
        this.maxThreads = maxThreads;
        this.line = terminal == null ? null : new TerminalLine(terminal);
        this.bytesPerSecond = bytesPerSecond;
    }

    /** Counts bytes that have been read or are about to be written, and waits until the rate limit allows them. Thread-safe. */
    void count(long more) throws InterruptedException {
        bytes.addAndGet(more);
        if (bytesPerSecond > 0) {
            long nowNs = System.nanoTime();
            long costNs = (long) (more / bytesPerSecond * 1e9);
            // A pause earns a credit of at most a second, so that no long burst follows it.
            long due = dueNs.updateAndGet(old -> nowNs + Math.max(old - nowNs, -1_000_000_000L) + costNs);
            TimeUnit.NANOSECONDS.sleep(due - nowNs);
        }
    }

    /**
     * Runs a task for each item. The first failure interrupts the others, and is thrown when all have stopped.
     *
     * @param what the items in the line of progress, such as "partitions"
     */
    <T> void forEach(String what, List<T> items, Task<T> task) throws IOException, InterruptedException {
        forEach(what, items, () -> null, (item, none) -> task.run(item));
    }

    /** The same, with one client for each thread. */
    <T> void forEach(String what, List<T> items, Supplier<LeaderClient> clients, ClientTask<T> task)
            throws IOException, InterruptedException {
        Queue<T> waiting = new ConcurrentLinkedQueue<>(items);
        AtomicLong done = new AtomicLong();
        ExecutorService pool = Executors.newFixedThreadPool(maxThreads);
        CompletionService<Void> threads = new ExecutorCompletionService<>(pool);
        int running = Math.min(maxThreads, items.size());
        for (int i = 0; i < running; i++) {
            var unused = threads.submit(() -> {
                try (LeaderClient client = clients.get()) {
                    for (T item = waiting.poll(); item != null; item = waiting.poll()) {
                        task.run(item, client);
                        done.incrementAndGet();
                    }
                }
                return null;
            });
        }
        try {
            while (running > 0) {
                Future<Void> ended = threads.poll(REDRAW_MS, TimeUnit.MILLISECONDS);
                if (ended != null) {
                    Downloads.await(ended);
                    running--;
                } else if (line != null) {
                    line.show(Quantities.count(done.get()) + " of " + Quantities.count(items.size()) + " " + what
                            + " done, " + Quantities.bytes(bytes.get()) + " of records so far");
                }
            }
        } finally {
            waiting.clear();
            pool.shutdownNow();
            pool.awaitTermination(1, TimeUnit.MINUTES);
            if (line != null) {
                line.erase();
            }
        }
    }
}
