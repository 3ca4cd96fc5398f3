package io.barnabas.tools.topicbackup;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;

/** Hides the latency of the store by reading objects before they are needed. Thread-safe. */
final class Downloads implements Closeable {
    /** More than 16, so that 16 are on their way while other threads sign a request or parse a response. */
    static final int IN_FLIGHT = 24;

    /** The limit for the objects that all callers together have requested, and not yet consumed. */
    private static final int MAX_BYTES = 64 << 20;

    private final Semaphore room = new Semaphore(MAX_BYTES, true);
    private final ExecutorService pool = Executors.newFixedThreadPool(IN_FLIGHT, task -> {
        Thread thread = new Thread(task, "download");
        thread.setDaemon(true);
        return thread;
    });

    /** Runs on another thread. */
    @FunctionalInterface
    interface Request<T, R> {
        R send(T item) throws IOException;
    }

    /** Returns the result of a request, or throws its failure. */
    @FunctionalInterface
    interface Response<R> {
        R get() throws IOException;
    }

    /** Runs on the caller's thread. */
    @FunctionalInterface
    interface Receiver<T, R> {
        void accept(T item, Response<R> response) throws IOException, InterruptedException;
    }

    /**
     * Sends a request for each item, and hands over the responses in the order of the items.
     *
     * @param bytes the size of a response. A receiver that calls this method needs 0, or it could wait for itself
     */
    <T, R> void inOrder(Collection<T> all, ToIntFunction<T> bytes, Request<T, R> request, Receiver<T, R> receiver)
            throws IOException {
        List<T> items = List.copyOf(all);
        ToIntFunction<T> cost = item -> Math.min(MAX_BYTES, bytes.applyAsInt(item));
        Deque<Future<R>> ahead = new ArrayDeque<>();
        int sent = 0;
        int held = 0;
        try {
            for (T item : items) {
                // Twice the number of threads keeps all of them busy behind a slow response.
                for (; sent < items.size() && ahead.size() < 2 * IN_FLIGHT; sent++) {
                    T next = items.get(sent);
                    // Only a caller that holds nothing may wait, so callers never wait for each other in a circle.
                    if (!room.tryAcquire(cost.applyAsInt(next), ahead.isEmpty() ? Long.MAX_VALUE : 0, TimeUnit.DAYS)) {
                        break;
                    }
                    held += cost.applyAsInt(next);
                    ahead.add(pool.submit(() -> request.send(next)));
                }
                Future<R> first = ahead.element();
                receiver.accept(item, () -> await(first));
                ahead.remove();
                held -= cost.applyAsInt(item);
                room.release(cost.applyAsInt(item));
            }
        } catch (InterruptedException e) {
            throw interrupted();
        } finally {
            ahead.forEach(unwanted -> unwanted.cancel(true));
            room.release(held);
        }
    }

    /** Returns the result of a task, or throws what the task has thrown. */
    static <R> R await(Future<R> task) throws IOException {
        try {
            return task.get();
        } catch (InterruptedException e) {
            throw interrupted();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e.getCause());
        }
    }

    private static InterruptedIOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("A download was interrupted");
    }

    @Override
    public void close() {
        pool.shutdownNow();
    }
}
