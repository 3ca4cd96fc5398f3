package io.barnabas.storage.manager;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.LogFixture;
import io.barnabas.storage.log.UnifiedLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the time in which some logs are still being loaded. */
@Timeout(60)
class LogLoadingTest {
    private static final TopicPartition READY = new TopicPartition("a-ready", 0);
    private static final TopicPartition SLOW = new TopicPartition("slow", 0);
    private static final TopicPartition NEW = new TopicPartition("new", 0);

    @TempDir
    Path root;

    private LogFixture fixture;
    private LogManager manager;
    private final Metrics metrics = new Metrics();
    private final CountDownLatch reachedSlow = new CountDownLatch(1);
    private final CountDownLatch release = new CountDownLatch(1);

    /** The log of the slow topic waits for its configuration. */
    private final Function<String, Map<String, String>> configs = topic -> {
        if (topic.equals(SLOW.topic())) {
            reachedSlow.countDown();
            awaitRelease();
        }
        return Map.of();
    };

    private void awaitRelease() {
        try {
            assertTrue(release.await(30, TimeUnit.SECONDS));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Two logs of a broker that was killed after its checkpoints were written. */
    @BeforeEach
    void setUp() throws IOException {
        fixture = new LogFixture(root);
        LogManager killed = manager();
        LogManagers.start(killed, topic -> Map.of());
        for (TopicPartition tp : List.of(READY, SLOW)) {
            UnifiedLog log = killed.getOrCreateLog(tp, Optional.empty(), true);
            for (int i = 0; i < 20; i++) {
                fixture.append(log, 1, 100);
            }
            log.maybeIncrementLogStartOffset(5);
            log.flush();
        }
        killed.checkpointLogRecoveryOffsets();
        killed.checkpointLogStartOffsets();
        killed.checkpointHighWatermarks();
        kill(killed);
        manager = manager();
    }

    @AfterEach
    void tearDown() {
        release.countDown();
        manager.close();
    }

    private LogManager manager() {
        return new LogManager(
                LogManagers.settings(List.of(root)), LogConfig.of(Map.of()), fixture.scheduler, fixture.time);
    }

    private static void kill(LogManager killed) throws IOException {
        for (UnifiedLog log : killed.allLogs()) {
            log.lifecycle().closeHandlers();
        }
        for (LogDir dir : killed.logDirs()) {
            dir.close();
        }
    }

    private void load() throws IOException, InterruptedException {
        manager.startLoading(configs);
        assertTrue(reachedSlow.await(30, TimeUnit.SECONDS));
    }

    private String checkpoint(String name) throws IOException {
        return Files.readString(root.resolve(name));
    }

    @Test
    void shouldBeDoneOnlyWhenAllLogsAreLoaded() throws Exception {
        // When
        load();

        // Then
        assertEquals(20L, manager.getLog(READY).orElseThrow().logEndOffset());
        assertEquals(Optional.empty(), manager.getLog(SLOW));
        assertFalse(manager.loading().done().isDone());
        release.countDown();
        manager.loading().done().join();
        assertEquals(20L, manager.getLog(SLOW).orElseThrow().logEndOffset());
        assertEquals(5L, manager.getLog(SLOW).orElseThrow().logStartOffset());
    }

    @Test
    void shouldHaveApachesGaugesOnlyWhileLogsRemain() throws Exception {
        // Given
        manager.register(metrics);

        // When
        load();

        // Then
        assertEquals(1, manager.loading().remainingLogs());
        assertEquals(1, ((Gauge) metrics.get(gauge("remainingLogsToRecover"))).value());
        assertEquals(0, ((Gauge) metrics.get(segmentsGauge())).value());
        release.countDown();
        manager.loading().done().join();
        assertEquals(0, manager.loading().remainingLogs());
        assertNull(metrics.get(gauge("remainingLogsToRecover")));
        assertNull(metrics.get(segmentsGauge()));
    }

    @Test
    void shouldCountDownTheSegmentsOfTheLogInRecovery() throws Exception {
        // Given
        LogManagers.start(manager, topic -> Map.of("segment.bytes", "1000"));
        UnifiedLog log = manager.getOrCreateLog(NEW, Optional.empty(), true);
        while (log.numberOfSegments() < 3) {
            fixture.append(log, 1, 100);
        }
        kill(manager);
        // The recovery of each segment reads the clock.
        Set<Object> seen = new ConcurrentSkipListSet<>();
        Time sampling = new Time() {
            @Override
            public long milliseconds() {
                if (metrics.get(segmentsGauge()) instanceof Gauge segments) {
                    seen.add(segments.value());
                }
                return fixture.time.milliseconds();
            }

            @Override
            public long nanoseconds() {
                return fixture.time.nanoseconds();
            }
        };
        manager = new LogManager(
                LogManagers.settings(List.of(root)), LogConfig.of(Map.of()), fixture.scheduler, sampling);
        manager.register(metrics);

        // When
        LogManagers.start(manager, topic -> Map.of());

        // Then
        assertEquals(Set.of(0, 1, 2, 3), seen);
    }

    private MetricName gauge(String name) {
        return MetricName.of("kafka.log", "LogManager", name).with("dir", root.toString());
    }

    private MetricName segmentsGauge() {
        return gauge("remainingSegmentsToRecover").with("threadNum", "0");
    }

    @Test
    void shouldKeepInTheCheckpointsWhatIsKnownOfLogsThatAreBeingLoaded() throws Exception {
        // Given
        load();
        fixture.append(manager.getLog(READY).orElseThrow(), 1, 100);

        // When
        manager.checkpointLogRecoveryOffsets();
        manager.checkpointLogStartOffsets();
        manager.checkpointHighWatermarks();

        // Then
        assertEquals("0\n2\na-ready 0 20\nslow 0 20\n", checkpoint("recovery-point-offset-checkpoint"));
        assertEquals("0\n2\na-ready 0 5\nslow 0 5\n", checkpoint("log-start-offset-checkpoint"));
        assertEquals("0\n2\na-ready 0 21\nslow 0 20\n", checkpoint("replication-offset-checkpoint"));
    }

    @Test
    void shouldStopWithoutCallingItACleanStop() throws Exception {
        // Given
        load();
        fixture.append(manager.getLog(READY).orElseThrow(), 1, 100);

        // When
        Thread stop = new Thread(manager::close);
        stop.start();
        while (!stop.isInterrupted() && stop.getState() == Thread.State.NEW) {
            Thread.onSpinWait();
        }
        release.countDown();
        stop.join(30_000);

        // Then
        assertFalse(stop.isAlive());
        boolean all = Files.exists(root.resolve(".kafka_cleanshutdown"));
        assertEquals(manager.loading().remainingLogs() == 0, all, "clean only if the slow one was just in time");
        assertEquals("0\n2\na-ready 0 21\nslow 0 20\n", checkpoint("recovery-point-offset-checkpoint"));
        manager = manager();
        LogManagers.start(manager, topic -> Map.of());
        assertEquals(21L, manager.getLog(READY).orElseThrow().logEndOffset());
        assertEquals(20L, manager.getLog(SLOW).orElseThrow().logEndOffset());
    }

    @Test
    void shouldLoadAllOthersWhenOneCannotBe() throws Exception {
        // When
        manager.startLoading(topic -> {
            if (topic.equals(SLOW.topic())) {
                throw new IllegalStateException("a configuration that makes no sense");
            }
            return Map.of();
        });
        manager.loading().done().join();

        // Then
        assertEquals(0, manager.loading().remainingLogs());
        assertThrows(ApiException.class, () -> manager.getOrCreateLog(SLOW, Optional.empty(), true));
        assertFalse(manager.getLog(READY).orElseThrow().logDir().isOffline());
        manager.close();
        assertFalse(Files.exists(root.resolve(".kafka_cleanshutdown")));
        assertTrue(checkpoint("recovery-point-offset-checkpoint").contains("slow 0 20"));
    }

    @Test
    void shouldRecoverAgainWithoutCheckpointFilesAndAfterACrashInTheMiddle() throws Exception {
        // Given
        for (String name : List.of("recovery-point", "log-start", "replication")) {
            Files.delete(root.resolve(name + "-offset-checkpoint"));
        }
        load();
        kill(manager);
        manager.advanceRecoveryPoints();

        // When
        LogManager again = manager();
        release.countDown();
        manager.loading().done().join();
        LogManagers.start(again, topic -> Map.of());

        // Then
        assertEquals(20L, again.getLog(READY).orElseThrow().logEndOffset());
        assertEquals(20L, again.getLog(SLOW).orElseThrow().logEndOffset());
        again.close();
    }
}
