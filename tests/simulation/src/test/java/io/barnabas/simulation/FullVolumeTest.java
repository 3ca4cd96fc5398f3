package io.barnabas.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.files.SimFileSystem;
import io.barnabas.common.files.SimVolume;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.simulation.world.EventQueue;
import io.barnabas.simulation.world.SimExecutor;
import io.barnabas.simulation.world.SimTime;
import io.barnabas.storage.log.AppendContext;
import io.barnabas.storage.log.DiskFullException;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.manager.LogManager;
import io.barnabas.storage.manager.LogManagers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests the log manager on a volume without one free byte, which a real volume needs privileges for. */
class FullVolumeTest {
    private static final TopicPartition TP = new TopicPartition("orders", 0);

    private final EventQueue queue = new EventQueue(new Random(1));
    private final Time time = new SimTime(queue, 0, 0);
    private final SimVolume volume = new SimVolume(time);
    private final Path directory = new SimFileSystem(volume).getPath("/data");

    private LogManager started() throws IOException {
        LogManager manager = new LogManager(
                LogManagers.settings(List.of(directory)),
                LogConfig.of(Map.of("segment.index.bytes", "120", "segment.bytes", "1000")),
                new SimExecutor(queue, null, "log-scheduler"),
                time);
        LogManagers.start(manager, topic -> Map.of());
        return manager;
    }

    @Test
    void shouldReportRoomAfterATopicIdDidNotFit() throws IOException {
        // Given
        LogManager manager = started();
        AtomicInteger reports = new AtomicInteger();
        manager.setFreeSpaceListener(reports::incrementAndGet);
        manager.getOrCreateLog(TP, Optional.empty(), true);
        volume.fill(0);
        assertThrows(DiskFullException.class, () -> manager.getOrCreateLog(TP, Optional.of(new Uuid(1, 2)), true));

        // When
        volume.makeRoom();
        manager.checkFreeSpace();

        // Then
        assertEquals(1, reports.get());
    }

    @Test
    void shouldStillNoticeSegmentsThatAreRemovedToMakeRoom() throws IOException {
        // Given
        try (LogManager before = started()) {
            UnifiedLog log = before.getOrCreateLog(TP, Optional.empty(), true);
            for (int i = 0; i < 3; i++) {
                RecordBatchBuilder records = new RecordBatchBuilder(Compression.NONE);
                records.append(time.milliseconds(), null, new byte[600]);
                log.appendAsLeader(records.build(), 0, AppendContext.CLIENT);
                if (i == 1) {
                    log.flush();
                }
            }
            volume.fill(0);
        }

        // When
        Files.delete(directory.resolve("orders-0/00000000000000000000.log"));
        volume.makeRoom();

        // Then
        assertTrue(started().getLog(TP).orElseThrow().repair().hasGaps());
    }

    @Test
    void shouldNotUseADirectoryWhoseLogsItHasNotFound() throws IOException {
        // Given
        try (LogManager before = started()) {
            before.getOrCreateLog(TP, Optional.empty(), true);
        }
        Files.delete(directory.resolve("cleaner-offset-checkpoint"));
        volume.fill(0);

        // When, Then
        assertThrows(IOException.class, this::started);
    }

    @Test
    void shouldLoadALogLaterWhoseRecoveryDoesNotFit() throws IOException {
        // Given
        TopicPartition damaged = new TopicPartition("a", 0);
        try (LogManager before = started()) {
            before.getOrCreateLog(TP, Optional.empty(), true);
            before.getOrCreateLog(damaged, Optional.of(new Uuid(1, 2)), true);
        }
        Files.delete(directory.resolve("a-0/00000000000000000000.log"));
        volume.fill(0);
        LogManager manager = started();
        assertEquals(
                List.of(TP),
                manager.allLogs().stream().map(UnifiedLog::topicPartition).toList());

        // When
        volume.makeRoom();
        manager.loading().retryPostponed();

        // Then
        assertTrue(manager.getLog(damaged).isPresent());
    }

    @Test
    void shouldLoadTheOtherLogsIfAnEmptyOneDoesNotFit() throws IOException {
        // Given
        try (LogManager before = started()) {
            before.getOrCreateLog(TP, Optional.empty(), true);
        }
        Files.createDirectory(directory.resolve("a-0"));
        volume.fill(0);

        // When
        LogManager manager = started();

        // Then
        assertEquals(
                List.of(TP),
                manager.allLogs().stream().map(UnifiedLog::topicPartition).toList());
    }
}
