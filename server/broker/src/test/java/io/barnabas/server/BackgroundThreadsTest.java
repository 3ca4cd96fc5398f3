package io.barnabas.server;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.threads.BrokerExecutors;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BackgroundThreadsTest {
    @Test
    void shouldLetARequestOfTheControllerUseTheOtherThreadsDuringTheStop() throws InterruptedException {
        // Given
        BackgroundThreads threads = new BackgroundThreads();
        ExecutorService stateChanges =
                (ExecutorService) threads.executors(Runnable::run).stateChanges();
        CountDownLatch running = new CountDownLatch(1);
        Future<Boolean> request = stateChanges.submit(() -> {
            running.countDown();
            while (!stateChanges.isShutdown()) {
                Thread.onSpinWait();
            }
            threads.scheduler().execute(() -> {});
            return true;
        });
        running.await();

        // When
        threads.stop();

        // Then
        assertDoesNotThrow(() -> request.get());
    }

    @Test
    void shouldRunOtherSlowWorkWhileOneKindIsBlockedAndFull() throws Exception {
        // Given
        BackgroundThreads threads = new BackgroundThreads();
        BrokerExecutors executors = threads.executors(Runnable::run);
        Executor vault = executors.slowWork().apply("vault");
        CompletableFuture<Void> vaultResponds = new CompletableFuture<>();
        List<Integer> tasks =
                IntStream.range(0, BackgroundThreads.MAX_SLOW_TASKS).boxed().toList();
        List<Integer> ran = new ArrayList<>();
        try {
            vault.execute(vaultResponds::join);
            tasks.forEach(task -> vault.execute(() -> ran.add(task)));

            // When
            ApiException full = assertThrows(ApiException.class, () -> vault.execute(() -> {}));
            CompletableFuture.runAsync(() -> {}, executors.slowWork().apply("dns"))
                    .get(1, TimeUnit.MINUTES);
            CompletableFuture.runAsync(() -> {}, executors.conversions()).get(1, TimeUnit.MINUTES);

            // Then
            assertEquals(Errors.REQUEST_TIMED_OUT, full.error());
        } finally {
            vaultResponds.complete(null);
            threads.stop();
        }
        assertEquals(tasks, ran);
    }
}
