package io.barnabas.common.concurrent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Await;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class MeasuredPoolTest {
    @Test
    void shouldCountATaskWhileItRunsAndNotAfterwards() {
        // Given
        AtomicLong nowNs = new AtomicLong(1_000);
        MeasuredPool pool = new MeasuredPool(DaemonThreads.named("measured"), 4, 1, 1, nowNs::get);
        CompletableFuture<Void> begun = new CompletableFuture<>();
        CompletableFuture<Void> mayEnd = new CompletableFuture<>();

        // When one of four threads works
        pool.execute(() -> {
            begun.complete(null);
            mayEnd.join();
        });
        begun.join();
        nowNs.addAndGet(400);
        long whileRunningNs = pool.busyNs();
        mayEnd.complete(null);
        pool.shutdown();
        Await.until("the task has ended", pool::isTerminated);
        nowNs.addAndGet(400);

        // Then
        assertEquals(100, whileRunningNs);
        assertEquals(100, pool.busyNs());
    }
}
