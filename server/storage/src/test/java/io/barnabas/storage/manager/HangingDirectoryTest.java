package io.barnabas.storage.manager;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.DaemonThreads;
import io.barnabas.common.concurrent.GuardedScheduler;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.storage.log.DiskState;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.OffsetQuery;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.checkpoint.CleanShutdownFile;
import io.barnabas.storage.log.cleaner.CleanerSettings;
import io.barnabas.storage.log.cleaner.LogCleaner;
import io.barnabas.storage.space.FileDescriptors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Directory a hangs: a thread keeps the lock of its log, and its probe does not return. Directory b is healthy. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HangingDirectoryTest {
    private static final TopicPartition HANGING = new TopicPartition("t", 0);
    private static final TopicPartition HEALTHY = new TopicPartition("t", 1);

    @TempDir
    Path root;

    private final CompletableFuture<Void> resumed = new CompletableFuture<>();
    private final List<ExecutorService> pools = new CopyOnWriteArrayList<>();
    private ExecutorService secondProber;
    private LogManager manager;
    private UnifiedLog hanging;
    private UnifiedLog healthy;

    @BeforeEach
    void start() throws IOException {
        manager = new LogManager(
                LogManagers.settings(List.of(root.resolve("a"), root.resolve("b"))),
                LogConfig.of(Map.of("cleanup.policy", "compact,delete")),
                new ManualLoop(),
                Time.SYSTEM,
                new LogEnvironment(this::pool, FileDescriptors.unlimited(), Uuid::randomUuid));
        manager.useThreads(name -> new GuardedScheduler(name, 1));
        LogManagers.start(manager, topic -> Map.of());
        hanging = create(HANGING);
        healthy = create(HEALTHY);
        CompletableFuture<Void> locked = new CompletableFuture<>();
        pool("writer", 1).execute(() -> {
            try (var replacement = hanging.replacements().begin()) {
                replacement.ifNotAborted(() -> {
                    locked.complete(null);
                    resumed.join();
                });
            } catch (IOException e) {
                locked.completeExceptionally(e);
            }
        });
        locked.join();
    }

    private ExecutorService pool(String name, int threads) {
        ExecutorService pool = DaemonThreads.pool(name, threads, Integer.MAX_VALUE, 1);
        pools.add(pool);
        if (name.equals("log-probe-" + root.resolve("a"))) {
            pool.execute(resumed::join);
        } else if (name.equals("log-probe-" + root.resolve("b"))) {
            secondProber = pool;
        }
        return pool;
    }

    @AfterEach
    void stop() {
        manager.watcher().giveUp(hanging.logDir());
        resume();
    }

    /** Lets the disk respond, and waits for all that has waited for it. */
    private void resume() {
        resumed.complete(null);
        manager.close();
        List.copyOf(pools).forEach(LogEnvironment::finish);
    }

    private UnifiedLog create(TopicPartition tp) {
        return manager.getOrCreateLog(tp, Optional.empty(), true);
    }

    private void tickUntil(DiskState state) {
        while (hanging.logDir().watch().state() != state) {
            healthy.logDir().watch().onProgress();
            manager.watcher().tick();
        }
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            LockSupport.parkNanos(1_000_000);
        }
    }

    /** Whether a thread with this name waits for the lock of a log. */
    private static boolean isBlocked(String name) {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> thread.getKey().getName().equals(name))
                .flatMap(thread -> Stream.of(thread.getValue()))
                .anyMatch(frame -> frame.getClassName().endsWith(".LogLock"));
    }

    @Test
    void shouldCreateAndDeleteInTheHealthyDirectoryWhileADeletionWaits() throws Exception {
        // Given
        pool("deleter", 1).execute(() -> manager.asyncDelete(HANGING));
        await(() -> manager.getLog(HANGING).isEmpty());
        tickUntil(DiskState.STALLED);
        TopicPartition added = new TopicPartition("t", 2);
        manager.preferLogDir(added, hanging.logDir());

        // When
        UnifiedLog log = create(added);
        manager.asyncDelete(HEALTHY);

        // Then
        assertSame(healthy.logDir(), log.logDir());
        assertFalse(Files.exists(root.resolve("b/t-1")));
    }

    @Test
    void shouldCheckpointTheHealthyDirectoryWhileRetentionWaits() throws Exception {
        // When
        manager.cleanupLogs();
        manager.checkpointHighWatermarks();

        // Then
        await(() -> Files.readString(root.resolve("b/replication-offset-checkpoint"))
                .contains("t 1 0"));
        assertEquals("", Files.readString(root.resolve("a/replication-offset-checkpoint")));
    }

    @Test
    void shouldKeepTheCheckpointsOfADirectoryThatFailsWhileTheyWait() throws Exception {
        // Given
        Path file = Files.writeString(root.resolve("a/log-start-offset-checkpoint"), "0\n1\nt 0 7\n");
        manager.cleanupLogs();
        await(() -> isBlocked("log-scheduler-" + root.resolve("a")));
        manager.checkpointLogStartOffsets();

        // When
        hanging.logDir().takeOffline("A write has failed", new IOException("Input/output error"));
        resume();

        // Then
        assertEquals("0\n1\nt 0 7\n", Files.readString(file));
    }

    @Test
    void shouldKeepTheStateOfAPartitionWhoseDirectoryFailsWhileAWriteWaits() {
        // Given
        tickUntil(DiskState.STALLED);

        // When
        hanging.logDir().takeOffline("Another write has failed", new IOException("Input/output error"));

        // Then
        assertEquals(DiskState.STALLED, manager.watcher().state(HANGING));
        assertEquals(DiskState.RESPONSIVE, manager.watcher().state(HEALTHY));
    }

    @Test
    void shouldRefuseSearchesByTimeOnlyInTheHangingDirectory() {
        // Given
        tickUntil(DiskState.STALLED);
        assertEquals(-1, hanging.offsetForTimestamp(0).offset());

        // When
        tickUntil(DiskState.HANGING);

        // Then
        ApiException refusal = assertThrows(ApiException.class, () -> hanging.offsetForTimestamp(0));
        assertEquals(Errors.NOT_LEADER_OR_FOLLOWER, refusal.error());
        assertEquals(0, hanging.offsetForTimestamp(OffsetQuery.EARLIEST).offset());
        assertEquals(-1, healthy.offsetForTimestamp(0).offset());
    }

    @Test
    void shouldReplaceACleanerThreadThatWaits() throws Exception {
        // Given
        List<ScheduledExecutorService> threads = new CopyOnWriteArrayList<>();
        IntFunction<ScheduledExecutorService> factory = id -> {
            threads.add(new GuardedScheduler("cleaner of " + root, 1));
            return threads.get(threads.size() - 1);
        };
        CleanerSettings settings = new CleanerSettings(1, 1 << 20, 0.9, 1 << 16, Double.MAX_VALUE, 60_000);
        try (LogCleaner cleaner = new LogCleaner(settings, manager, factory, Time.SYSTEM)) {
            cleaner.start();
            await(() -> isBlocked("cleaner of " + root));

            // When
            tickUntil(DiskState.HANGING);

            // Then
            assertEquals(2, threads.size());
            // The new thread has finished a round.
            threads.get(1).submit(() -> {}).get();
        }
        pools.addAll(threads);
    }

    @Test
    void shouldGiveUpAFailedDirectoryThatHangsDuringTheStop() {
        // Given: only work that holds no log's lock waits for directory b, such as a checkpoint
        secondProber.execute(resumed::join);
        healthy.logDir().takeOffline("A write has failed", new IOException("Input/output error"));

        // When
        manager.watcher().onStopping();
        for (int tick = 0; tick < 100; tick++) {
            manager.watcher().tick();
        }

        // Then
        assertTrue(manager.watcher().isGivenUp(healthy.logDir()));
    }

    @Test
    void shouldStopWithoutMarkingTheHangingDirectoryEvenIfItResumes() {
        // Given
        tickUntil(DiskState.HANGING);

        // When
        manager.shutdown(5);
        resume();

        // Then
        assertTrue(new CleanShutdownFile(root.resolve("b")).exists());
        assertFalse(new CleanShutdownFile(root.resolve("a")).exists());
    }
}
