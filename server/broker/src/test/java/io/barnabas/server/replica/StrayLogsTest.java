package io.barnabas.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataPartitionState;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataTopicState;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.ReplicaAssignment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Broker 0 has a log of a partition that belongs to the brokers 1 and 2, according to its metadata. */
class StrayLogsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final ReplicaFixture broker = new ReplicaFixture();
    private final List<CompletableFuture<Map<TopicPartition, PartitionImage>>> reads = new ArrayList<>();
    private final StrayLogs strays =
            new StrayLogs(0, broker.logs, broker.metadataCache, broker.manager::hasRole, this::read, Runnable::run);

    private PartitionImage moved;

    @BeforeEach
    void move() {
        broker.logs.topicIds.put(ORDERS, ReplicaFixture.TOPIC_ID);
        moved = update(1, List.of(1, 2), List.of(1, 2));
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
        broker.logs.loading.add(ORDERS);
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
