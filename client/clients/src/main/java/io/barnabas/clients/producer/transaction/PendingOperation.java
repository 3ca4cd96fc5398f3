package io.barnabas.clients.producer.transaction;

import io.barnabas.clients.errors.InterruptException;
import io.barnabas.clients.errors.TimeoutException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * An operation of the transactional API that a caller waits for. It continues when the caller's wait times out. Until a
 * caller has received the outcome, only the same method may be called again.
 */
public final class PendingOperation {
    private final String call;
    private final String awaited;
    private final CompletableFuture<Void> outcome = new CompletableFuture<>();
    private volatile boolean learned;

    /**
     * @param call the name of the API method, such as {@code commitTransaction}
     * @param awaited the name of the awaited request, for messages
     */
    PendingOperation(String call, String awaited) {
        this.call = call;
        this.awaited = awaited;
    }

    String call() {
        return call;
    }

    void complete() {
        outcome.complete(null);
    }

    void fail(RuntimeException failure) {
        outcome.completeExceptionally(failure);
    }

    boolean isDone() {
        return outcome.isDone();
    }

    /** Whether a caller has received the result. */
    boolean isLearned() {
        return learned;
    }

    /**
     * Waits until the operation completes.
     *
     * @param timeoutMs 0 or more
     * @throws TimeoutException if the time is up; the operation continues, and the same call waits for it again
     * @throws RuntimeException the failure of the operation
     */
    public void await(long timeoutMs) {
        try {
            outcome.get(timeoutMs, TimeUnit.MILLISECONDS);
            learned = true;
        } catch (java.util.concurrent.TimeoutException e) {
            throw new TimeoutException("Timeout expired after " + timeoutMs + "ms while awaiting " + awaited);
        } catch (InterruptedException e) {
            throw new InterruptException("Received interrupt while awaiting " + awaited);
        } catch (ExecutionException e) {
            learned = true;
            throw (RuntimeException) e.getCause();
        }
    }
}
