package io.barnabas.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.FetchResponseData.FetchableTopicResponse;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataPartitionState;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataTopicState;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.ReplicaAssignment;
import io.barnabas.server.replica.logs.PartitionLogs.LastBatch;
import io.barnabas.storage.log.DiskState;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Broker 0 has a log of a partition that belongs to the brokers 1 and 2, according to its metadata. */
class StrayLogsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final ReplicaFixture broker = new ReplicaFixture();
    private final List<CompletableFuture<Map<TopicPartition, PartitionImage>>> reads = new ArrayList<>();
    private final StrayLogs strays =
            new StrayLogs(0, broker.logs, broker.metadataCache, broker.manager, this::read, this::fetch, Runnable::run);
    private final PartitionData response = new PartitionData().setRecords(batch(7, 42));

    private PartitionImage moved;

    @BeforeEach
    void move() {
        broker.logs.topicIds.put(ORDERS, ReplicaFixture.TOPIC_ID);
        moved = update(1, List.of(1, 2), List.of(1, 2));
        broker.logs.lastBatch = new LastBatch(7, 42);
    }

    @Test
    void shouldSetTheLogAsideUnlessTheLeaderHasItsLastBatch() {
        List<Runnable> leaders = List.of(
                () -> response.setRecords(batch(7, 43)),
                () -> response.setRecords(batch(8, 42)),
                () -> response.setRecords(MemoryRecords.EMPTY),
                () -> response.setErrorCode(Errors.OFFSET_OUT_OF_RANGE.code()));
        for (Runnable leader : leaders) {
            move();
            leader.run();

            strays.check();
            reads.remove(0).complete(Map.of(ORDERS, moved));
        }

        assertEquals(List.of(), broker.logs.deleted);
        assertEquals(leaders.size(), broker.logs.setAside.size());
    }

    @Test
    void shouldLeaveTheLogAloneWhileTheLeaderCannotAnswer() {
        response.setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code());

        strays.check();
        reads.get(0).complete(Map.of(ORDERS, moved));

        assertEquals(List.of(), broker.logs.deleted);
        assertEquals(List.of(), broker.logs.setAside);
    }

    @Test
    void shouldSetTheLogOfAnotherTopicIdAsideOnlyWhenTheLeaderServesTheNewOne() {
        // Given a leader whose log has the old id too
        broker.logs.topicIds.put(ORDERS, new Uuid(8, 8));
        update(1, List.of(1, 0), List.of(1));
        response.setErrorCode(Errors.INCONSISTENT_TOPIC_ID.code());
        strays.check();
        assertEquals(List.of(), broker.logs.setAside);

        // When it serves the new id
        response.setErrorCode(Errors.NONE.code());
        strays.check();

        // Then
        assertEquals(List.of(ORDERS), broker.logs.setAside);
        assertTrue(broker.logs.rolesRequested);
    }

    private CompletableFuture<Boolean> fetch(
            int leader, FetchRequestData request, int maxVersion, Function<FetchResponseData, Boolean> reader) {
        return CompletableFuture.completedFuture(new FetchResponseData()
                        .setResponses(List.of(new FetchableTopicResponse().setPartitions(List.of(response)))))
                .thenApply(reader);
    }

    /** The header of a batch in format 2. */
    private static MemoryRecords batch(long offset, int crc) {
        return new MemoryRecords(ByteBuffer.allocate(61)
                .putLong(0, offset)
                .putInt(8, 49)
                .put(16, (byte) 2)
                .putInt(17, crc));
    }

    @Test
    void shouldDeleteTheLogOnlyWhenTheStoreHasConfirmedTheMove() {
        strays.check();
        strays.check();
        assertEquals(1, reads.size(), "one read at a time");
        assertEquals(List.of(), broker.logs.deleted);

        reads.get(0).complete(Map.of(ORDERS, moved));

        assertEquals(List.of(ORDERS), broker.logs.deleted);
    }

    @Test
    void shouldNotAskTheStoreAboutAReplicaOrALogThatMayStillBeNeeded() {
        for (Runnable change : List.<Runnable>of(
                () -> update(1, List.of(1, 0), List.of(1, 0)),
                () -> update(1, List.of(1, 2), List.of(1)),
                () -> update(-1, List.of(1), List.of(1)),
                () -> broker.logs.topicIds.put(ORDERS, new Uuid(8, 8)))) {
            move();
            change.run();

            strays.check();

            assertEquals(List.of(), reads);
        }
    }

    @Test
    void shouldKeepTheLogIfTheStoreKnowsBetter() {
        List<Map<TopicPartition, PartitionImage>> answers = List.of(
                Map.of(),
                Map.of(ORDERS, update(1, List.of(1, 0), List.of(1, 0))),
                Map.of(ORDERS, update(1, List.of(1, 2), List.of(1))),
                Map.of(
                        ORDERS,
                        moved.withAssignment(ReplicaAssignment.of(List.of(1)).reassignTo(List.of(2)))));
        move();

        for (int i = 0; i < answers.size(); i++) {
            strays.check();
            reads.get(i).complete(answers.get(i));
        }

        assertEquals(List.of(), broker.logs.deleted);
    }

    @Test
    void shouldKeepTheLogIfSomethingChangesDuringTheRead() {
        for (Runnable change : List.<Runnable>of(
                () -> update(1, List.of(1, 2, 0), List.of(1, 2)),
                () -> broker.logs.topicIds.put(ORDERS, new Uuid(8, 8)),
                () -> broker.lead(List.of(0), 0))) {
            move();
            strays.check();

            change.run();
            reads.remove(0).complete(Map.of(ORDERS, moved));

            assertEquals(List.of(), broker.logs.deleted);
        }
    }

    @Test
    void shouldKeepTheLogOfARoleThatWaits() {
        broker.setDiskState(ORDERS, DiskState.STALLED);
        broker.lead(List.of(0), 0);

        strays.check();
        reads.get(0).complete(Map.of(ORDERS, moved));

        assertEquals(List.of(), broker.logs.deleted);
    }

    @Test
    void shouldTryAgainAfterAFailure() {
        strays.check();
        reads.get(0).completeExceptionally(new IllegalStateException("no session"));

        strays.check();
        reads.get(1).complete(Map.of(ORDERS, moved));

        assertEquals(List.of(ORDERS), broker.logs.deleted);
    }

    private CompletableFuture<Map<TopicPartition, PartitionImage>> read(Map<TopicPartition, Uuid> topicIds) {
        assertEquals(Map.of(ORDERS, ReplicaFixture.TOPIC_ID), topicIds);
        reads.add(new CompletableFuture<>());
        return reads.get(reads.size() - 1);
    }

    private PartitionImage update(int leader, List<Integer> replicas, List<Integer> isr) {
        UpdateMetadataRequestData update =
                new UpdateMetadataRequestData().setControllerEpoch(1).setBrokerEpoch(broker.brokerEpoch);
        update.topicStates()
                .add(new UpdateMetadataTopicState()
                        .setTopicName(ORDERS.topic())
                        .setTopicId(ReplicaFixture.TOPIC_ID)
                        .setPartitionStates(List.of(new UpdateMetadataPartitionState()
                                .setLeader(leader)
                                .setReplicas(replicas)
                                .setIsr(isr))));
        broker.manager.updateMetadata(update);
        return broker.metadataCache.image().partition(ORDERS);
    }
}
