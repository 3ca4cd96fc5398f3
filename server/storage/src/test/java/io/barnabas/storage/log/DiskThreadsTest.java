package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskThreadsTest {
    private static final long MS = 1_000_000;

    private final DiskThreads threads = new DiskThreads(Path.of("data"));
    private long nowNs;

    @Test
    void shouldBeSlowFromOneLongWriteUntilAMinuteWithoutOne() {
        write(100, 150);
        assertTrue(threads.isSlow());

        nowNs += 59_000 * MS;
        write(100, 0);
        assertTrue(threads.isSlow());

        nowNs += 1_000 * MS;
        write(100, 0);
        assertFalse(threads.isSlow());
    }

    @Test
    void shouldCountShortWaitsOnlyInARow() {
        for (int ms : new int[] {20, 20, 0, 20, 20}) {
            write(100, ms);
        }
        assertFalse(threads.isSlow());

        write(100, 20);
        assertTrue(threads.isSlow());
    }

    @Test
    void shouldAllowLargeWritesMoreTime() {
        for (int i = 0; i < 10; i++) {
            write(1_000_000, 20);
        }
        assertFalse(threads.isSlow());
    }

    @Test
    void shouldFinishItsTasksBeforeTheLogsAreClosed() {
        AtomicBoolean ran = new AtomicBoolean();
        threads.execute(() -> ran.set(true));

        threads.stop();

        assertTrue(ran.get());
    }

    @Test
    void shouldLearnOfSlowWritesFromTheLog(@TempDir Path root) throws IOException {
        LogFixture fixture = new LogFixture(root);
        UnifiedLog log = fixture.create(Map.of());
        fixture.append(log, 1, 10);
        assertFalse(log.appendsMayBlock());

        fixture.tickMs = 200;
        fixture.append(log, 1, 10);

        assertTrue(log.appendsMayBlock());
    }

    @Test
    void shouldExpectAnFsyncInAppendsWithFlushMessages(@TempDir Path root) throws IOException {
        assertTrue(new LogFixture(root).create(Map.of("flush.messages", "1000")).appendsMayBlock());
    }

    private void write(int bytes, int ms) {
        threads.onWrite(bytes, nowNs, nowNs + ms * MS);
        nowNs += ms * MS;
    }
}
