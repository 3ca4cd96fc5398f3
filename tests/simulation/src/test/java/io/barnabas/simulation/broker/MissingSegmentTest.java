package io.barnabas.simulation.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.partition.FollowerLog;
import io.barnabas.partition.Partition;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.simulation.disk.SimDisk;
import io.barnabas.simulation.disk.SimLogs;
import io.barnabas.simulation.world.EventQueue;
import io.barnabas.simulation.world.SimProcess;
import io.barnabas.simulation.world.SimTime;
import io.barnabas.storage.log.UnifiedLog;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The simulation wraps each log. A partition must still see all that it sees of a real broker's log. */
class MissingSegmentTest {
    private static final TopicPartition RECENT = new TopicPartition(SimLogs.RECENT, 0);
    private static final Uuid TOPIC_ID = new Uuid(1, 2);
    private static final KafkaConfig CONFIG = KafkaConfig.of(Map.of("zookeeper.connect", "zk:2181"));

    @Test
    void shouldTellTheLeaderWhereConsumersCanBeginToRead() throws IOException {
        // Given a follower with one batch in each of three segments
        EventQueue queue = new EventQueue(new Random(1));
        SimTime time = new SimTime(queue, 0, 0);
        SimDisk disk = new SimDisk(time);
        SimStorage storage =
                new SimStorage(queue, new SimProcess("broker", 0), CONFIG, disk.paths(), time, () -> TOPIC_ID);
        storage.manager().lockLogDirs();
        storage.start();
        SimLogs logs = new SimLogs(storage.manager(), disk, storage.diskThreads(), log -> log);
        Partition partition = new Partition(RECENT, 0, 1, () -> 0, broker -> true);
        partition.replaceLog(logs.getOrCreate(RECENT, TOPIC_ID, true));
        for (int i = 0; i < 3; i++) {
            RecordBatchBuilder batch = new RecordBatchBuilder(Compression.NONE);
            batch.append(time.milliseconds(), (byte[]) null, new byte[600]);
            partition.log().appendAsLeader(batch.build(), 0);
        }
        UnifiedLog real = logs.log(RECENT).real();
        real.flush();
        real.logSegments().get(0).closeUntilUse();

        // When
        Files.delete(real.logSegments().get(0).logFile());
        real.repair().check();

        // Then
        assertEquals(1, new FollowerLog(partition, 1).firstReadableOffset());
    }
}
