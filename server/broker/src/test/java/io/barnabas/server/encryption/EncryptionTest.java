package io.barnabas.server.encryption;

import static io.barnabas.storage.log.RewrittenLogs.TP;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.storage.log.ManualScheduler;
import io.barnabas.storage.log.RewrittenLogs;
import io.barnabas.storage.log.cleaner.LogRewrites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EncryptionTest {
    private final ManualScheduler thread = new ManualScheduler();
    private RewrittenLogs logs;
    private Encryption encryption;

    @BeforeEach
    void start(@TempDir Path root) throws IOException {
        logs = new RewrittenLogs(root).start();
        encryption = new Encryption(
                logs.manager.upkeep().keys().ring(),
                new LogRewrites(logs.manager, logs.rewriter, thread, Time.SYSTEM),
                new Metrics());
        encryption.start();
        logs.append(3, "a");
    }

    @AfterEach
    void close() {
        logs.close();
    }

    private boolean settles() {
        thread.periodic.forEach(Runnable::run);
        while (thread.waiting() > 0) {
            thread.runAll();
        }
        return encryption.describe(topic -> true).replicas().get(0).settled();
    }

    @Test
    void shouldNotReportALogAsEncryptedWhileItsMoveWritesAPlainCopy() {
        logs.manager.createFutureLog(logs.log(), logs.log().logDir());
        logs.encrypt(true);
        assertFalse(settles());

        logs.manager.abandonFutureLog(TP);
        assertTrue(settles());

        logs.manager.createFutureLog(logs.log(), logs.log().logDir());
        logs.encrypt(true);
        assertTrue(settles());
    }

    @Test
    void shouldDeleteThePlainCopyOfAnInterruptedMove() throws IOException {
        Path segment = logs.log().logSegments().get(0).logFile();
        Path copy = Files.createDirectory(logs.root.resolve("orders-0.abc-future"));
        Files.copy(segment, copy.resolve(segment.getFileName()));
        Path ofPlainTopic = Files.createDirectory(logs.root.resolve("other-0.abc-future"));
        logs.encrypt(true);

        assertTrue(settles());
        assertFalse(logs.isOnDisk("MARK"));
        assertTrue(Files.exists(ofPlainTopic));
    }
}
