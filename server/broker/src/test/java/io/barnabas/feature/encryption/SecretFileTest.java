package io.barnabas.feature.encryption;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.Await;
import io.barnabas.common.ManualTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SecretFileTest {
    private static final long TIMEOUT_MS = 10;

    private final ManualTime time = new ManualTime();
    private final Semaphore hangingReads = new Semaphore(0);
    private final CompletableFuture<String> hangingMount = new CompletableFuture<>();
    private volatile Callable<String> mount = () -> {
        hangingReads.release();
        return hangingMount.get();
    };
    private final SecretFile file = new SecretFile(Path.of("master.key"), () -> mount.call(), TIMEOUT_MS, time);

    @AfterEach
    void releaseTheReaders() {
        hangingMount.complete("");
    }

    @Test
    void shouldTimeOutAndWorkAgainOnceTheHangingReadReturns() {
        assertEquals(
                "The read of master.key has timed out after 10 ms. Check whether its file system hangs.",
                assertThrows(IOException.class, file::readWithTimeout).getMessage());

        hangingMount.complete("key");
        awaitKey();
    }

    @Test
    void shouldReadAReplacedFileAlthoughTheHangingReadNeverReturns() throws InterruptedException {
        // Given
        assertThrows(IOException.class, file::readWithTimeout);
        hangingReads.acquire();

        // When
        mount = () -> "key";

        // Then
        assertThrows(IOException.class, file::readWithTimeout);
        time.pass(2 * TIMEOUT_MS, TimeUnit.MILLISECONDS);
        awaitKey();
    }

    @Test
    void shouldLeaveFewThreadsBehindDuringALongHang() throws InterruptedException {
        // When: a call comes after each timeout, 200 times
        for (int i = 0; i < 200; i++) {
            assertThrows(IOException.class, file::readWithTimeout);
            time.pass(TIMEOUT_MS, TimeUnit.MILLISECONDS);
        }

        // Then: only the calls 0, 2, 6, 14, 30, 62 and 126 have read
        hangingReads.acquire(7);
        assertEquals(0, hangingReads.availablePermits());
    }

    /** Repeats the call, because on a busy machine a healthy read can also exceed the short timeout of this test. */
    private void awaitKey() {
        Await.until("the key is read", () -> {
            try {
                return file.readWithTimeout().equals("key");
            } catch (IOException e) {
                return false;
            }
        });
    }
}
