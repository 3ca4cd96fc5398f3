package io.barnabas.simulation.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.files.SimVolume;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.replica.logs.LogMove;
import io.barnabas.simulation.disk.SimDisk;
import io.barnabas.simulation.disk.SimDiskThreads;
import io.barnabas.simulation.disk.SimLogs;
import io.barnabas.simulation.disk.StoredBatch;
import io.barnabas.simulation.disk.WatchedLog;
import io.barnabas.simulation.world.EventQueue;
import io.barnabas.simulation.world.SimProcess;
import io.barnabas.simulation.world.SimTime;
import io.barnabas.storage.log.cleaner.TombstoneHolds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Crashes the log of one follower again and again. A cluster's run has few crashes, so it rarely hits a truncation or a
 * cleaning. -Dsimulation.seeds sets the number of runs.
 */
@Tag("slow")
class LogCrashTest {
    private static final long SEEDS = 5 * Long.getLong("simulation.seeds", 200);
    private static final long BASIC_SEEDS = 60;
    private static final int LIVES = 10;
    private static final Uuid TOPIC_ID = new Uuid(1, 2);
    private static final KafkaConfig CONFIG = KafkaConfig.of(Map.of(
            "zookeeper.connect", "zk:2181",
            "log.segment.bytes", "600",
            "log.index.interval.bytes", "100",
            "log.index.size.max.bytes", "120",
            "log.initial.task.delay.ms", "100",
            "log.flush.offset.checkpoint.interval.ms", "1000",
            "barnabas.log.dir.unflushed.bytes", "300",
            "log.segment.delete.delay.ms", "500",
            "log.retention.ms", "-1",
            "log.cleaner.io.buffer.size", "8192"));

    @TestFactory
    Stream<DynamicTest> shouldRecoverExactlyWhatIsIntact() {
        return crashes(1, BASIC_SEEDS);
    }

    @TestFactory
    @Tag("thorough")
    Stream<DynamicTest> shouldRecoverExactlyWhatIsIntactWithMoreSeeds() {
        return crashes(BASIC_SEEDS + 1, SEEDS);
    }

    private static Stream<DynamicTest> crashes(long first, long last) {
        return LongStream.rangeClosed(first, last)
                .mapToObj(seed -> DynamicTest.dynamicTest("seed " + seed, () -> new Machine(seed).play()));
    }

    @TestFactory
    Stream<DynamicTest> shouldKeepAMovedLogWhenThePowerFails() {
        return LongStream.rangeClosed(1, 20)
                .mapToObj(seed -> DynamicTest.dynamicTest("seed " + seed, () -> new Machine(seed).move()));
    }

    @TestFactory
    Stream<DynamicTest> shouldLeaveNoHoleWhenAFullTruncationIsInterrupted() {
        return IntStream.rangeClosed(1, 50)
                .mapToObj(operations -> DynamicTest.dynamicTest(
                        "after " + operations + " operations", () -> new Machine(1).startAnew(operations)));
    }

    private static final class Machine {
        private final Random random;
        private final EventQueue queue;
        private final SimTime time;
        private final SimDisk disk;
        private final SimVolume volume;
        private final TopicPartition partition;
        private SimStorage storage;
        private int leaderEpoch;
        private long committedEnd;

        Machine(long seed) {
            random = new Random(seed * 0x9E3779B97F4A7C15L);
            queue = new EventQueue(random);
            time = new SimTime(queue, 0, 0);
            disk = new SimDisk(time);
            volume = disk.volumes().get(0);
            partition = new TopicPartition(seed % 3 == 0 ? "table" : "orders", 0);
        }

        void play() {
            for (int life = 0; life < LIVES; life++) {
                SimProcess process = new SimProcess("broker", 0);
                disk.beforeStart();
                storage = new SimStorage(queue, process, CONFIG, disk.paths().subList(0, 1), time, () -> TOPIC_ID);
                try {
                    live();
                } catch (IOException e) {
                    assertTrue(volume.isFailing() || volume.getUsableSpace() == 0, e::toString);
                }
                process.end();
                switch (random.nextInt(4)) {
                    case 0 -> storage.manager().shutdown(-1);
                    case 1 -> queue.note("kill -9");
                    default -> disk.losePower(random);
                }
                volume.makeRoom();
            }
        }

        void move() throws IOException {
            // Given a flushed log
            SimProcess process = new SimProcess("broker", 0);
            SimLogs logs = startWithBothDirectories(process);
            logs.prefer(partition, "/d0");
            logs.getOrCreate(partition, TOPIC_ID, true);
            WatchedLog log = logs.log(partition);
            for (int offset = 0; offset < 20; offset++) {
                log.appendAsFollower(batch(offset, 0));
            }
            log.real().flush();

            // When the power fails right after its move
            LogMove move = logs.beginMove(partition, "/d1", copy -> {});
            while (!move.maybeFinish()) {
                move.append(move.read(1_000));
            }
            process.end();
            disk.losePower(random);

            // Then only the copy is there, with all records
            logs = startWithBothDirectories(new SimProcess("broker", 0));
            assertTrue(logs.getOrCreate(partition, TOPIC_ID, false).isIn("/d1"));
            assertEquals(20, logs.log(partition).logEndOffset());
        }

        void startAnew(int operations) throws IOException {
            // Given
            SimProcess process = new SimProcess("broker", 0);
            SimLogs logs = startWithBothDirectories(process);
            logs.prefer(partition, "/d0");
            logs.getOrCreate(partition, TOPIC_ID, true);
            WatchedLog log = logs.log(partition);
            for (int offset = 0; offset < 10; offset++) {
                log.appendAsFollower(batch(offset, 0));
            }

            // When
            volume.failAfter(operations, () -> {});
            isServed(() -> log.truncateFullyAndStartAt(100));
            process.end();

            // Then it is the old log or the new one
            logs = startWithBothDirectories(new SimProcess("broker", 0));
            logs.getOrCreate(partition, TOPIC_ID, false);
            WatchedLog loaded = logs.log(partition);
            assertEquals(loaded.logStartOffset() == 100 ? 100 : 10, loaded.logEndOffset());
        }

        private SimLogs startWithBothDirectories(SimProcess process) throws IOException {
            disk.beforeStart();
            storage = new SimStorage(queue, process, CONFIG, disk.paths(), time, () -> TOPIC_ID);
            storage.start();
            pass(1_000);
            return new SimLogs(storage.manager(), disk, new SimDiskThreads(storage.scheduler()), log -> log);
        }

        private void live() throws IOException {
            if (random.nextInt(3) == 0) {
                strike();
            }
            storage.start();
            pass(300);
            WatchedLog log = open();
            for (int steps = random.nextInt(60); log != null && steps > 0; steps--) {
                WatchedLog open = log;
                isServed(() -> step(open));
            }
        }

        /** Null if the directory is offline. */
        private WatchedLog open() {
            SimLogs logs = new SimLogs(storage.manager(), disk, new SimDiskThreads(storage.scheduler()), log -> log);
            if (!isServed(() -> logs.getOrCreate(partition, TOPIC_ID, true))) {
                volume.makeRoom();
                pass(1_500);
                // As a broker does every few seconds. A transaction index that is built again needs room.
                storage.manager().loading().retryPostponed();
                if (!isServed(() -> logs.getOrCreate(partition, TOPIC_ID, true))) {
                    assertTrue(
                            storage.hasOfflineDirectory(), "The log is not served although its volume has room again");
                    return null;
                }
            }
            WatchedLog log = logs.log(partition);
            assertNull(log.recoveryDefect());
            committedEnd = Math.min(committedEnd, log.logEndOffset());
            return log;
        }

        private static boolean isServed(Runnable work) {
            try {
                work.run();
                return true;
            } catch (ApiException e) {
                assertEquals(Errors.KAFKA_STORAGE_ERROR, e.error(), e::toString);
                return false;
            }
        }

        private void step(WatchedLog log) {
            switch (random.nextInt(30)) {
                case 0 -> strike();
                case 1 -> volume.makeRoom();
                case 2 -> volume.writeBack(random);
                case 3 -> leaderEpoch++;
                case 4, 5 -> truncate(log);
                case 6, 7, 8 -> pass(random.nextInt(1_000));
                case 9, 10 -> {
                    if (log.real().config().compact() || random.nextBoolean()) {
                        committedEnd = log.logEndOffset();
                        log.updateHighWatermark(committedEnd);
                    }
                    storage.cleanOnce(TombstoneHolds.withoutReplicas());
                }
                case 11 -> appendAcrossEpochs(log);
                default -> log.appendAsFollower(batch(log.logEndOffset(), leaderEpoch));
            }
        }

        private void strike() {
            if (random.nextBoolean()) {
                volume.failAfter(1 + random.nextInt(40), () -> {});
            } else {
                volume.fill(random.nextBoolean() ? 0 : random.nextInt(300));
            }
        }

        private void truncate(WatchedLog log) {
            List<StoredBatch> batches = log.files().batches();
            int first = log.files().indexOf(committedEnd);
            if (first < batches.size()) {
                leaderEpoch++;
                log.truncateTo(batches.get(first + random.nextInt(batches.size() - first))
                        .baseOffset());
            }
        }

        /** If the append fails, later ones continue in the old epoch. */
        private void appendAcrossEpochs(WatchedLog log) {
            ByteBuffer first = batch(log.logEndOffset(), leaderEpoch).buffer();
            ByteBuffer second = batch(log.logEndOffset() + 1, leaderEpoch + 1).buffer();
            ByteBuffer both = ByteBuffer.allocate(first.remaining() + second.remaining());
            try {
                log.appendAsFollower(
                        new MemoryRecords(both.put(first).put(second).flip()));
            } finally {
                // A failed volume may have kept the batches.
                leaderEpoch += volume.isFailing() ? 1 : 0;
            }
            leaderEpoch++;
        }

        private MemoryRecords batch(long offset, int epoch) {
            RecordBatchBuilder batch = new RecordBatchBuilder(Compression.NONE)
                    .baseOffset(offset)
                    .partitionLeaderEpoch(epoch)
                    .transactional(true);
            if (random.nextInt(3) == 0) {
                ControlRecordType type = random.nextBoolean() ? ControlRecordType.ABORT : ControlRecordType.COMMIT;
                batch.producerState(random.nextInt(2), (short) 0, -1)
                        .control(true)
                        .appendControlRecord(
                                time.milliseconds(), type, new EndTransactionMarker(type, 0).serializeValue());
            } else {
                byte[] key = {(byte) random.nextInt(4)};
                batch.producerState(random.nextInt(2), (short) 0, (int) offset)
                        .append(time.milliseconds(), key, new byte[random.nextInt(100)]);
            }
            return batch.build();
        }

        private void pass(long ms) {
            EventQueue.Event end = queue.afterMs(ms + 1, "end of the pause", () -> {});
            while (!end.isDone()) {
                queue.step();
            }
        }
    }
}
