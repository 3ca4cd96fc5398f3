package io.barnabas.feature.group.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.JoinGroupRequestData;
import io.barnabas.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import io.barnabas.common.message.JoinGroupResponseData;
import io.barnabas.common.message.OffsetCommitRequestData;
import io.barnabas.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import io.barnabas.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import io.barnabas.common.message.SyncGroupRequestData;
import io.barnabas.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import io.barnabas.common.message.TxnOffsetCommitRequestData;
import io.barnabas.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import io.barnabas.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.CoordinatorMemory;
import io.barnabas.coordinator.common.ShardMemory;
import io.barnabas.coordinator.common.TransactionalProducer;
import io.barnabas.feature.group.rules.common.GroupConfig;
import io.barnabas.feature.group.rules.common.GroupRequest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Classic groups and committed offsets in a coordinator with little heap. */
class GroupMemoryTest {
    private static final int LIMIT_BYTES = 1_000_000;
    private static final int SESSION_MS = 10_000;
    private static final long RETENTION_MS = 60_000;

    private final ShardRunner runner =
            new ShardRunner(new GroupConfig(0, 1, SESSION_MS, 0, Integer.MAX_VALUE, RETENTION_MS, 4096));

    private String user = "mallory";

    @BeforeEach
    void limitMemory() {
        runner.memory = new CoordinatorMemory(LIMIT_BYTES);
        runner.crash();
    }

    private GroupRequest from(int version) {
        return new GroupRequest(runner.nowMs(), (short) version, "client", "/host", user);
    }

    private Errors commit(String group, int partition, String metadata) {
        OffsetCommitRequestData request = new OffsetCommitRequestData()
                .setGroupId(group)
                .setTopics(List.of(new OffsetCommitRequestTopic()
                        .setName("t")
                        .setPartitions(List.of(new OffsetCommitRequestPartition()
                                .setPartitionIndex(partition)
                                .setCommittedMetadata(metadata)))));
        AtomicReference<Short> error = new AtomicReference<>();
        runner.run(shard -> shard.commitOffsets(
                from(8),
                request,
                response ->
                        error.set(response.topics().get(0).partitions().get(0).errorCode())));
        return Errors.forCode(error.get());
    }

    /** Leaves the transaction open. */
    private Errors commitInTransaction(long producerId, int partition) {
        TxnOffsetCommitRequestData request = new TxnOffsetCommitRequestData()
                .setGroupId("g")
                .setTopics(List.of(new TxnOffsetCommitRequestTopic()
                        .setName("t")
                        .setPartitions(List.of(new TxnOffsetCommitRequestPartition().setPartitionIndex(partition)))));
        AtomicReference<Short> error = new AtomicReference<>((short) 0);
        runner.shard
                .commitTransactionalOffsets(
                        from(3),
                        new TransactionalProducer(producerId, (short) 0, null),
                        request,
                        response -> error.set(
                                response.topics().get(0).partitions().get(0).errorCode()))
                .records()
                .forEach(record -> runner.shard.replayTransactional(producerId, 1_000_000, 0, record));
        return Errors.forCode(error.get());
    }

    /** Version 3 joins at once, and version 4 only gets an id. */
    private JoinGroupResponseData join(int version, String group, String member, byte[] metadata) {
        JoinGroupRequestData request = new JoinGroupRequestData()
                .setGroupId(group)
                .setMemberId(member)
                .setSessionTimeoutMs(SESSION_MS)
                .setRebalanceTimeoutMs(SESSION_MS)
                .setProtocolType("consumer")
                .setProtocols(
                        List.of(new JoinGroupRequestProtocol().setName("range").setMetadata(metadata)));
        AtomicReference<JoinGroupResponseData> response = new AtomicReference<>();
        runner.run(shard -> shard.joinGroup(from(version), request, response::set));
        runner.waitMs(0);
        return response.get();
    }

    private Errors join(String group, byte[] metadata) {
        return Errors.forCode(join(3, group, "", metadata).errorCode());
    }

    private Errors sync(String group, JoinGroupResponseData joined, int assignmentBytes) {
        SyncGroupRequestData request = new SyncGroupRequestData()
                .setGroupId(group)
                .setMemberId(joined.memberId())
                .setGenerationId(joined.generationId())
                .setAssignments(List.of(new SyncGroupRequestAssignment()
                        .setMemberId(joined.memberId())
                        .setAssignment(new byte[assignmentBytes])));
        AtomicReference<Short> error = new AtomicReference<>();
        runner.run(shard -> shard.syncGroup(from(3), request, response -> error.set(response.errorCode())));
        return Errors.forCode(error.get());
    }

    /** Returns how many requests pass before the first refusal. */
    private static int countUntil(Errors refusal, IntFunction<Errors> request) {
        for (int count = 0; count < 20_000; count++) {
            if (request.apply(count) == refusal) {
                return count;
            }
        }
        throw new AssertionError("No request got " + refusal);
    }

    private int fillWithOffsets() {
        return countUntil(Errors.INVALID_COMMIT_OFFSET_SIZE, partition -> commit("g", partition, ""));
    }

    @Test
    void shouldRefuseNewGroupsFirstAndThenNewPartitionsButNeverKnownOnes() {
        int groups = countUntil(Errors.INVALID_COMMIT_OFFSET_SIZE, i -> commit("group" + i, 0, "abc"));
        int partitions = countUntil(Errors.INVALID_COMMIT_OFFSET_SIZE, i -> commit("group0", i + 1, ""));

        assertTrue(groups > 100 && partitions > 100, groups + " groups, " + partitions + " partitions");
        assertEquals(Errors.COORDINATOR_NOT_AVAILABLE, join("new", new byte[1]));
        assertEquals(Errors.NONE, commit("group1", 0, "x".repeat(32)));
        assertEquals(Errors.INVALID_COMMIT_OFFSET_SIZE, commit("group1", 0, "x".repeat(4_000)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLetAKnownGroupJoinAndCommitWhateverAnotherUserHasTaken(boolean restarts) {
        // Given
        commit("alice", 0, "");
        IntStream.range(0, 500).forEach(i -> commit("mallory" + i, 0, ""));
        countUntil(Errors.INVALID_COMMIT_OFFSET_SIZE, i -> commit("mallory" + i, 0, "x".repeat(4_096)));
        if (restarts) {
            runner.unload(Errors.NOT_COORDINATOR);
            runner.memory = new CoordinatorMemory(LIMIT_BYTES);
            runner.crash();
        }
        countUntil(Errors.COORDINATOR_NOT_AVAILABLE, i -> join("mallory" + i, new byte[1]));
        countUntil(Errors.INVALID_COMMIT_OFFSET_SIZE, i -> commit("mallory499", i + 1, ""));

        // When
        user = "alice";

        // Then
        assertEquals(Errors.NONE, commit("alice", 1, "text"));
        assertEquals(Errors.NONE, sync("alice", join(3, "alice", "", new byte[10]), 100));
        assertEquals(Errors.COORDINATOR_NOT_AVAILABLE, join("new", new byte[1]));
    }

    @Test
    void shouldLetAKnownGroupJoinHoweverFarTheLoadedStateExceedsTheLimit() {
        fillWithOffsets();

        runner.memory = new CoordinatorMemory(LIMIT_BYTES / 3);
        runner.crash();

        assertEquals(Errors.NONE, join("g", new byte[1]));
    }

    @Test
    void shouldKeepTheFormerSizeOfAGroupWhoseMembersHaveLeft() {
        // Given: the only member has left
        commit("large", 0, "");
        join("large", new byte[50_000]);
        runner.waitMs(2 * SESSION_MS);
        int partitions = fillWithOffsets();

        // Then
        assertEquals(Errors.COORDINATOR_NOT_AVAILABLE, join("large", new byte[51_000]));
        assertEquals(Errors.NONE, join("large", new byte[50_000]));
        assertEquals(Errors.INVALID_COMMIT_OFFSET_SIZE, commit("g", partitions, ""));
    }

    @Test
    void shouldCountTheRealSizeOfOffsets() {
        commit("g", 0, "");
        long before = runner.memory.bytes();

        commit("g", 1, "");
        assertEquals(before + 120, runner.memory.bytes());

        commit("g", 1, "\u00ff".repeat(1_000));
        assertEquals(before + 1_160, runner.memory.bytes());

        commit("g", 1, "\u0100".repeat(1_000));
        assertEquals(before + 2_160, runner.memory.bytes());
    }

    @Test
    void shouldLoadMoreThanFitsAndLetItsGroupsGoOn() {
        JoinGroupResponseData member = join(3, "live", "", new byte[10]);
        sync("live", member, 5_000);
        int partitions = fillWithOffsets();

        runner.memory = new CoordinatorMemory(1_000);
        runner.crash();

        assertEquals(Errors.NONE, commit("g", partitions - 1, ""));
        assertEquals(Errors.INVALID_COMMIT_OFFSET_SIZE, commit("g", partitions, ""));
        assertEquals(Errors.NONE, sync("live", join(3, "live", member.memberId(), new byte[200]), 5_000));
        assertEquals(
                Errors.COORDINATOR_NOT_AVAILABLE.code(),
                join(3, "live", member.memberId(), new byte[5_000]).errorCode());
    }

    @Test
    void shouldLetTransactionsCommitKnownPartitionsButNotPileThemUp() {
        int partitions = fillWithOffsets();

        assertEquals(Errors.INVALID_COMMIT_OFFSET_SIZE, commitInTransaction(0, partitions));
        int open = countUntil(Errors.INVALID_COMMIT_OFFSET_SIZE, producer -> commitInTransaction(producer, 0));

        assertTrue(open > 1_000, open + " transactions");
        runner.shard.replayMarker(0, 1_000_001, true);
        assertEquals(Errors.NONE, commitInTransaction(0, 0));
    }

    @Test
    void shouldPileUpFewerOffsetsWhileOtherShardsHaveOpenTransactions() {
        fillWithOffsets();
        ShardMemory others = new ShardMemory(runner.memory, text -> {});
        others.setActive(true);
        others.addOpen((4 << 20) - 300);

        assertEquals(1, countUntil(Errors.INVALID_COMMIT_OFFSET_SIZE, producer -> commitInTransaction(producer, 0)));
    }

    @Test
    void shouldCountMetadataSubscribedTopicsAssignmentsAndPendingMembers() {
        byte[] manyTopics = ByteBuffer.allocate(200_000).putInt(2, 90_000).array();
        assertEquals(Errors.COORDINATOR_NOT_AVAILABLE, join("a", new byte[LIMIT_BYTES]));
        assertEquals(Errors.COORDINATOR_NOT_AVAILABLE, join("a", manyTopics));

        assertEquals(Errors.COORDINATOR_NOT_AVAILABLE, sync("b", join(3, "b", "", new byte[1]), 2 * LIMIT_BYTES));
        assertEquals(Errors.NONE, sync("c", join(3, "c", "", new byte[1]), LIMIT_BYTES - 10_000));
        assertEquals(Errors.COORDINATOR_NOT_AVAILABLE, join("a", new byte[1]));

        int pending = countUntil(
                Errors.COORDINATOR_NOT_AVAILABLE,
                i -> Errors.forCode(join(4, "c", "", new byte[1]).errorCode()));
        assertTrue(pending > 0 && pending < 6, pending + " pending members");
    }

    @Test
    void shouldGiveBackAllMemoryWhenGroupsExpireAndWhenTheShardIsUnloaded() {
        int atFirst = fillWithOffsets();
        expireAll();
        for (int i = 0; i < 5; i++) {
            JoinGroupResponseData member = join(3, "m" + i, "", new byte[2_000]);
            sync("m" + i, member, 3_000);
            join(3, "m" + i, member.memberId(), new byte[] {0, 0, 0, 0, 0, 1, 0, 1, 't', 0, 0, 0, 0});
            join(3, "p" + i, join(4, "p" + i, "", new byte[1]).memberId(), new byte[1]);
            join(4, "q" + i, "", new byte[1]);
            commitInTransaction(i, i);
            commitInTransaction(i, i);
            runner.shard.replayMarker(i, 1_000_001, i % 2 == 0);
            commit("g", i, "x".repeat(1_000));
        }

        expireAll();

        assertEquals(atFirst, fillWithOffsets());
        runner.unload(Errors.NOT_COORDINATOR);
        runner.log.clear();
        runner.crash();
        assertEquals(atFirst, fillWithOffsets());
    }

    private void expireAll() {
        runner.waitMs(2 * RETENTION_MS);
        runner.run(shard -> shard.expireOffsets(runner.nowMs()));
        runner.waitMs(1_000);
    }
}
