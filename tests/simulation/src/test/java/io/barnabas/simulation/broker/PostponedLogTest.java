package io.barnabas.simulation.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.simulation.disk.SimDisk;
import io.barnabas.simulation.disk.SimDiskThreads;
import io.barnabas.simulation.disk.SimLogs;
import io.barnabas.simulation.world.EventQueue;
import io.barnabas.simulation.world.SimProcess;
import io.barnabas.simulation.world.SimTime;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.manager.LoadHook;
import java.io.IOException;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** A log that cannot be erased at the start, because its volume is full. */
class PostponedLogTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final Uuid TOPIC_ID = new Uuid(1, 2);
    private static final KafkaConfig CONFIG = KafkaConfig.of(Map.of("zookeeper.connect", "zk:2181"));

    private final EventQueue queue = new EventQueue(new Random(1));
    private final SimTime time = new SimTime(queue, 0, 0);
    private final SimDisk disk = new SimDisk(time);
    private SimProcess process;

    @Test
    void shouldLoadItLaterAlthoughItCouldNotBeClosed() throws IOException {
        // Given
        SimStorage before = start(LoadHook.NONE);
        new SimLogs(before.manager(), disk, new SimDiskThreads(before.scheduler()), log -> log)
                .getOrCreate(ORDERS, TOPIC_ID, true);
        process.end();
        SimStorage storage = start(new FillsTheVolume());
        assertTrue(storage.manager().getLog(ORDERS).isEmpty());

        // When
        disk.volumes().get(0).makeRoom();
        storage.manager().loading().retryPostponed();

        // Then
        assertEquals(
                1,
                storage.manager().getLog(ORDERS).map(UnifiedLog::logEndOffset).orElse(-1L));
    }

    private SimStorage start(LoadHook hook) throws IOException {
        process = new SimProcess("broker", 0);
        SimStorage storage = new SimStorage(queue, process, CONFIG, disk.paths().subList(0, 1), time, () -> TOPIC_ID);
        storage.manager().lockLogDirs();
        storage.manager().loading().setHook(hook);
        storage.start();
        for (long endMs = queue.nowMs() + 1_000; queue.nowMs() < endMs; ) {
            queue.step();
        }
        return storage;
    }

    /** Fails once, and leaves something to write when the log is closed. */
    private final class FillsTheVolume implements LoadHook {
        @Override
        public boolean hasWork(TopicPartition partition) {
            return true;
        }

        @Override
        public void prepare(UnifiedLog log, BooleanSupplier cancelled) throws IOException {
            if (log.logEndOffset() == 0) {
                RecordBatchBuilder batch = new RecordBatchBuilder(Compression.NONE);
                batch.append(time.milliseconds(), (byte[]) null, new byte[1]);
                log.appendAsFollower(batch.build());
                disk.volumes().get(0).fill(0);
                throw new IOException("no room for a copy of a segment");
            }
        }
    }
}
