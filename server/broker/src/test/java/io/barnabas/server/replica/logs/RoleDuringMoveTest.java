package io.barnabas.server.replica.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.StopReplicaRequestData;
import io.barnabas.common.message.StopReplicaRequestData.StopReplicaTopicV1;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.partition.InMemoryLog;
import io.barnabas.partition.Partition;
import io.barnabas.server.replica.ReplicaFixture;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The controller changes a replica's role during its move between log directories. No role may keep the deleted original. */
class RoleDuringMoveTest {
    private final ReplicaFixture broker = new ReplicaFixture();
    private String outcome = "running";

    /** The move of an empty log. */
    private final class Move implements LogMove {
        @Override
        public MemoryRecords read(int maxBytes) {
            return new MemoryRecords(ByteBuffer.allocate(0));
        }

        @Override
        public int append(MemoryRecords records) {
            return 0;
        }

        @Override
        public void flush() {}

        @Override
        public boolean maybeFinish() {
            outcome = "finished";
            return true;
        }

        @Override
        public long lag() {
            return 0;
        }

        @Override
        public void abandon() {
            outcome = "abandoned";
        }

        @Override
        public String directory() {
            return "/other";
        }
    }

    @BeforeEach
    void lead() {
        sendRole(0, 0);
    }

    private void sendRole(int leader, int epoch) {
        broker.manager.becomeLeaderOrFollower(
                ReplicaFixture.leaderAndIsr(1, leader, epoch, List.of(0, 1), 0), (short) 7);
    }

    @Test
    void shouldAssertThatOnlyItsOwnerReplacesTheLog() {
        Partition partition = broker.manager.partition("orders", 0);

        assertThrows(AssertionError.class, () -> partition.replaceLog(new InMemoryLog()));
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, false", "0, true"})
    void shouldTakeTheCopyIfTheMoveEndsWhileTheRoleIsApplied(int leader, boolean originalFails) {
        // Given
        Partition partition = broker.manager.partition("orders", 0);
        InMemoryLog copy = new InMemoryLog();
        broker.logs.afterLookUp = () -> {
            broker.logs.afterLookUp = () -> {};
            broker.logs.given = copy;
            broker.manager.forEachHosted((tp, hosted) -> hosted.executeAlways(() -> partition.replaceLog(copy)));
            if (originalFails) {
                throw new ApiException(Errors.KAFKA_STORAGE_ERROR, "The log is closed");
            }
        };

        // When
        sendRole(leader, 1);

        // Then
        assertSame(copy, partition.log());
        assertEquals(1, partition.state().leaderEpoch());
    }

    @ParameterizedTest
    @CsvSource({"false, finished", "true, abandoned"})
    void shouldAbandonTheMoveOnlyIfTheReplicaWasStoppedBeforeItsNextRole(boolean isStopped, String expected) {
        // Given
        ManualLoop mover = new ManualLoop();
        broker.logs.move = new Move();
        broker.manager.start(new ManualLoop(), mover);
        broker.manager.alterReplicaLogDirs(Map.of(new TopicPartition("orders", 0), "/other"), errors -> {
            // When
            if (isStopped) {
                var topic = new StopReplicaTopicV1().setName("orders").setPartitionIndexes(List.of(0));
                broker.manager.stopReplica(new StopReplicaRequestData()
                        .setControllerEpoch(1)
                        .setBrokerEpoch(-1)
                        .setTopics(List.of(topic)));
            }
            sendRole(0, 1);
        });
        mover.run();
        broker.loop.run();

        // Then
        assertEquals(expected, outcome);
    }
}
