package io.barnabas.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.partition.Batches;
import io.barnabas.partition.LeaderAndIsrState;
import io.barnabas.partition.Partition;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.LogManager;
import io.barnabas.storage.log.LogManagerSettings;
import io.barnabas.storage.log.ManualScheduler;
import io.barnabas.storage.log.PartitionLog;
import io.barnabas.storage.log.UnifiedLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The roles of broker 0, whose log has lost the first of its three records. */
class DamagedReplicasTest {
    private static final TopicPartition TP = new TopicPartition("orders", 0);

    @TempDir
    Path root;

    private LogManager manager;
    private DamagedReplicas damaged;
    private long nowMs;

    @BeforeEach
    void setUp() throws IOException {
        start();
        UnifiedLog log = manager.getOrCreateLog(TP, Optional.empty());
        appendThree(log);
        Files.delete(log.logSegments().get(0).logFile());
        manager.close();
        start();
    }

    @AfterEach
    void close() {
        manager.close();
    }

    private void start() throws IOException {
        manager = new LogManager(
                LogManagerSettings.defaults(List.of(root)),
                LogConfig.of(Map.of("segment.bytes", "100")),
                new ManualScheduler(),
                Time.SYSTEM);
        manager.startup(topic -> Map.of());
        PartitionLogs logs = new LogManagerLogs(manager, new TopicOverrides(null, 1));
        damaged = new DamagedReplicas(0, logs, new FakePeers(), () -> nowMs);
    }

    private static void appendThree(PartitionLog log) {
        for (int i = 0; i < 3; i++) {
            log.appendAsLeader(Batches.of("value"), 0);
        }
    }

    private PartitionLog tell(int leader, Integer... isr) {
        Partition partition = new Partition(TP, 0, 1, () -> 0, broker -> true);
        HostedPartition hosted = new HostedPartition(
                partition,
                new PartitionOwner(Runnable::run, () -> 0, partition::log),
                null,
                null,
                new RefusedFirstBatches(() -> 0));
        LeaderAndIsrState role = new LeaderAndIsrState(1, leader, 1, 1, List.of(isr), List.of(0, 1));
        return damaged.logFor(hosted, Uuid.ZERO_UUID, role, manager.getLog(TP).orElseThrow());
    }

    @Test
    void shouldRefuseToBeInSyncBesideAnotherReplicaAndAskForItsRoleAgain() {
        // Given
        int[] requests = {0};
        manager.setRoomListener(() -> requests[0]++);

        // When
        assertThrows(ApiException.class, () -> tell(0, 0, 1));
        assertThrows(ApiException.class, () -> tell(1, 0, 1));
        for (int second = 0; second < 8; second++) {
            manager.lookForRoom();
        }

        // Then
        assertEquals(4, requests[0]);
        assertEquals(0, tell(-1, 0, 1).logStartOffset());
    }

    @Test
    void shouldBeCopiedAnewAndNotLeadBeforeThatIsDone() throws IOException {
        // When
        assertEquals(0, tell(1, 1).logEndOffset());
        manager.close();
        start();

        // Then
        assertEquals(1, manager.upkeep().strays().size());
        assertThrows(ApiException.class, () -> tell(0, 0));
        PartitionLog copy = tell(1, 1);
        appendThree(copy);
        assertSame(copy, tell(0, 0));
    }

    @Test
    void shouldMoveTheLogStartOnlyWhenNoOtherReplicaHasJoinedInTime() {
        // Given
        assertEquals(0, tell(0, 0).logStartOffset());

        // When
        nowMs += DamagedReplicas.GRACE_MS;

        // Then
        assertEquals(1, tell(0, 0).logStartOffset());
    }
}
