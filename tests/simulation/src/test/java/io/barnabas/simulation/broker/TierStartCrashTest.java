package io.barnabas.simulation.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.simulation.disk.SimDisk;
import io.barnabas.simulation.world.EventQueue;
import io.barnabas.simulation.world.SimProcess;
import io.barnabas.simulation.world.SimTime;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.TierStart;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.epoch.EpochEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Ends a broker after each operation with which a tiered log starts anew. The log has 8 records, of which 4 are local. */
@Tag("slow")
class TierStartCrashTest {
    private static final TopicPartition TP = new TopicPartition("orders", 0);
    private static final Uuid TOPIC_ID = new Uuid(1, 2);
    private static final KafkaConfig CONFIG =
            KafkaConfig.of(Map.of("zookeeper.connect", "zk:2181", "log.segment.bytes", "150"));
    /** The simulated disk has no sparse files, so each index takes its whole size in memory. */
    private static final int SMALL_INDEX_BYTES = 120;

    private static final int DEFAULT_INDEX_BYTES = 10 * 1024 * 1024;

    @TestFactory
    Stream<DynamicTest> shouldLoadAnOldAnEmptyOrTheNewLog() {
        return IntStream.range(0, 200)
                .mapToObj(run -> DynamicTest.dynamicTest("run " + run, () -> new Machine(run, SMALL_INDEX_BYTES)
                        .startFromTier(1 + run / 2, run % 2 == 0)));
    }

    @Test
    void shouldLoadALogWithIndexesOfTheDefaultSize() throws IOException {
        new Machine(0, DEFAULT_INDEX_BYTES).startFromTier(100, true);
    }

    private static final class Machine {
        private final Random random;
        private final EventQueue queue;
        private final SimTime time;
        private final SimDisk disk;
        private final Map<String, String> topicSettings;
        private SimProcess process;

        Machine(long seed, int indexBytes) {
            random = new Random(seed);
            queue = new EventQueue(random);
            time = new SimTime(queue, 0, 0);
            disk = new SimDisk(time);
            topicSettings = Map.of(
                    "remote.storage.enable", "true",
                    "local.retention.bytes", "0",
                    "segment.bytes", "150",
                    "segment.index.bytes", Integer.toString(indexBytes));
        }

        void startFromTier(int operations, boolean losesPower) throws IOException {
            // Given
            UnifiedLog old = open();
            for (int offset = 0; offset < 8; offset++) {
                old.appendAsLeader(
                        new RecordBatchBuilder(Compression.NONE)
                                .producerState(offset, (short) 0, 0)
                                .append(time.milliseconds(), (byte[]) null, new byte[1])
                                .build(),
                        0);
            }
            old.updateHighWatermark(8);
            old.tier().setCopiedEnd(4, old.truncations());
            old.deleteOldSegments();
            old.flush();
            ByteBuffer fourProducers =
                    ByteBuffer.wrap(Files.readAllBytes(old.directory().resolve("00000000000000000004.snapshot")));
            List<EpochEntry> epochs = List.of(new EpochEntry(0, 0), new EpochEntry(5, 50));

            // When
            disk.volumes().get(0).failAfter(operations, () -> {});
            try {
                old.startFromTier(0, new TierStart(100, epochs, fourProducers));
            } catch (ApiException e) {
                assertTrue(operations < 100, "The test must reach the last operation");
            }
            process.end();
            if (losesPower) {
                disk.losePower(random);
            }

            // Then
            UnifiedLog log = open();
            assertEquals(0, log.logStartOffset());
            if (log.logEndOffset() == 100) {
                assertEquals(100, log.localStartOffset());
                assertEquals(epochs, log.tier().epochs());
                assertEquals(4, log.producerCount());
            } else if (log.logEndOffset() > 0) {
                assertEquals(8, log.logEndOffset());
                assertTrue(log.localStartOffset() >= 4, "A consumer would skip the records in the tier");
                assertEquals(8, log.producerCount());
            } else {
                assertEquals(List.of(), log.tier().epochs());
                assertEquals(0, log.producerCount());
            }
        }

        private UnifiedLog open() throws IOException {
            process = new SimProcess("broker", 0);
            disk.beforeStart();
            SimStorage storage =
                    new SimStorage(queue, process, CONFIG, disk.paths().subList(0, 1), time, () -> TOPIC_ID);
            storage.manager()
                    .reconfigureDefaultLogConfig(LogConfig.of(Map.of("remote.log.storage.system.enable", "true")));
            storage.manager().startLoading(topic -> topicSettings);
            EventQueue.Event loaded = queue.afterMs(1_000, "end of the loading", () -> {});
            while (!loaded.isDone()) {
                queue.step();
            }
            return storage.manager().getOrCreateLog(TP, Optional.of(TOPIC_ID), true);
        }
    }
}
