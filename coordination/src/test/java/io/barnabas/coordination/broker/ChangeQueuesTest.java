package io.barnabas.coordination.broker;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.barnabas.common.Time;
import io.barnabas.common.protocol.Errors;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ChangeQueuesTest {
    private long nowNs;
    private final ChangeQueues queues = new ChangeQueues(new Time() {
        @Override
        public long milliseconds() {
            return 0;
        }

        @Override
        public long nanoseconds() {
            return nowNs;
        }
    });
    private final CompletableFuture<String> first = new CompletableFuture<>();

    private CompletableFuture<String> change(String key) {
        return queues.run(key, () -> completedFuture("done"));
    }

    private static String outcome(CompletableFuture<String> change) {
        return change.exceptionally(thrown -> Errors.forException(thrown).name())
                .getNow("waiting");
    }

    @Test
    void shouldRefuseChangesBeyondTheLimitAndGoOnAfterAFailure() {
        // Given
        CompletableFuture<String> last = queues.run("a", () -> first);
        for (int i = 0; i < ChangeQueues.MAX_WAITING; i++) {
            last = change("a");
        }
        assertEquals("waiting", outcome(last));
        assertEquals("REQUEST_TIMED_OUT", outcome(change("a")));
        assertEquals("done", outcome(change("b")));

        // When
        first.completeExceptionally(new IllegalStateException());

        // Then
        assertEquals("done", outcome(last));
        assertEquals("done", outcome(change("a")));
    }

    @Test
    void shouldNotStartAChangeThatHasWaitedTooLong() {
        // Given
        assertFalse(queues.run("a", () -> first).isDone());
        CompletableFuture<String> late = change("a");

        // When
        nowNs += ChangeQueues.MAX_WAIT_NS + 1;
        first.complete("done");

        // Then
        assertEquals("REQUEST_TIMED_OUT", outcome(late));
    }
}
