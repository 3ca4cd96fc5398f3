package io.barnabas.server;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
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
}
