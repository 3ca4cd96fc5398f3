package io.barnabas.coordination.broker;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Json;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.record.KeyHashes;
import io.barnabas.coordination.ErasureStore;
import io.barnabas.coordination.ErasureStore.EndOffset;
import io.barnabas.coordination.ErasureStore.Progress;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.ErasureZNode;
import io.barnabas.coordination.znode.PersistentZNodes;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.Erasure;
import io.barnabas.metadata.Erasure.Receipt;
import io.barnabas.metadata.Erasure.Report;
import io.barnabas.metadata.Erasure.State;
import io.barnabas.metadata.FinishedErasures;
import io.barnabas.metadata.FinishedErasures.Entry;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.metadata.ReplicaAssignment;
import io.barnabas.metadata.TopicAssignment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ErasureStoreTest {
    private static final TopicPartition T0 = new TopicPartition("t", 0);
    private static final Uuid TOPIC_ID = new Uuid(1, 1);
    private static final Uuid ID = new Uuid(2, 2);
    private static final KeyHashes KEYS = KeyHashes.of(new byte[KeyHashes.SECRET_BYTES], List.of(new byte[1]));

    private final InMemoryMetadataServer server = new InMemoryMetadataServer(Runnable::run, () -> 0);
    private final MetadataStore store = server.connect();
    private final ErasureStore erasures = new StoreErasureStore(store);

    @BeforeEach
    void create() {
        StoreFutures.createMissing(store, PersistentZNodes.paths()).join();
        StoreFutures.createMissing(
                        store,
                        List.of(
                                TopicZNode.path("t"),
                                TopicPartitionZNode.partitionsPath("t"),
                                TopicPartitionZNode.partitionPath(T0)))
                .join();
        server.write(List.of(Write.create(
                TopicPartitionZNode.statePath(T0),
                TopicPartitionZNode.encode(new PartitionRegistration(new LeaderAndIsr(1, List.of(1)), 1)))));
        assign(TOPIC_ID, 1);
        create(ID, "User:dpo").join();
    }

    private CompletableFuture<Void> create(Uuid id, String principal) {
        return erasures.create(
                new Erasure(
                        id,
                        principal,
                        "GDPR-17",
                        1,
                        erasures.topics(Set.of("t")).join(),
                        State.OPEN,
                        id.leastSignificantBits(),
                        -1),
                KEYS);
    }

    private void assign(Uuid topicId, Integer... replicas) {
        TopicAssignment topic =
                new TopicAssignment("t", Optional.of(topicId), Map.of(0, ReplicaAssignment.of(List.of(replicas))));
        server.write(List.of(Write.setData(TopicZNode.path("t"), TopicZNode.encode(topic), MetadataStore.ANY_VERSION)));
    }

    private Progress read() {
        return erasures.read(ID).join().orElseThrow();
    }

    private Report confirm() {
        Report report = new Report(new TreeMap<>(Map.of(T0, new Receipt(5, 1L << 40, 7, ""))), 1, -1);
        erasures.report(read(), 1, report).join();
        return report;
    }

    @Test
    void shouldPinAnEndOffsetOnceAndOnlyFromTheCurrentLeader() {
        erasures.pinEndOffsets(read(), Map.of(T0, new EndOffset(3, 7))).join();
        assertEquals(Map.of(T0, Erasure.UNFIXED), read().erasure().endOffsets());

        erasures.pinEndOffsets(read(), Map.of(T0, new EndOffset(1L << 40, 0))).join();
        erasures.pinEndOffsets(read(), Map.of(T0, new EndOffset(9, 0))).join();

        assertEquals(Map.of(T0, 1L << 40), read().erasure().endOffsets());
    }

    @Test
    void shouldNotPinAnEndOffsetThatWasReadBeforeABrokerStarted() {
        Progress before = read();

        erasures.raiseVersion(before).join();
        erasures.raiseVersion(before).join();

        assertEquals(erasures.version(before) + 1, erasures.version(read()));
        assertThrows(CompletionException.class, erasures.pinEndOffsets(before, Map.of(T0, new EndOffset(3, 0)))::join);
    }

    @Test
    void shouldDeleteHashesAndSecretButKeepTheReceipts() {
        Report report = confirm();
        assertArrayEquals(KEYS.hashes(), erasures.keys(ID).join().orElseThrow().hashes());

        erasures.end(read(), State.DONE, 9).join();

        assertEquals(Optional.empty(), erasures.keys(ID).join());
        assertEquals(List.of(), erasures.open().join());
        assertEquals(Map.of(1, report), read().reports());
        assertEquals("GDPR-17", read().erasure().reference());
        assertEquals(Set.of("t"), erasures.finished().join().keySet());
        assertThrows(CompletionException.class, this::confirm);
    }

    @Test
    void shouldNotEndIfAReplicaWasAddedOrAReceiptWithdrawn() {
        confirm();
        Progress confirmed = read();
        assertTrue(confirmed.isConfirmedByAll());
        assign(TOPIC_ID, 1, 2);
        assertThrows(CompletionException.class, erasures.end(confirmed, State.DONE, 9)::join);
        assertFalse(read().isConfirmedByAll());

        assign(TOPIC_ID, 1);
        confirmed = read();
        erasures.report(confirmed, 1, new Report(new TreeMap<>(), 2, -1)).join();
        assertThrows(CompletionException.class, erasures.end(confirmed, State.DONE, 9)::join);
    }

    private void finish(Uuid id, State how) {
        create(id, "User:dpo").join();
        erasures.end(erasures.read(id).join().orElseThrow(), how, 9).join();
    }

    @Test
    void shouldRememberOnlyTheErasuresThatAreDoneForAsLongAsTheirTopicExists() {
        // Given
        finish(new Uuid(4, 1), State.DONE);
        assertEquals(1, erasures.finished().join().get("t").count());
        finish(new Uuid(4, 2), State.ABANDONED);
        finish(new Uuid(4, 3), State.DONE);
        assertEquals(
                new FinishedErasures(TOPIC_ID, 2, List.of(new Entry(new Uuid(4, 1), 1), new Entry(new Uuid(4, 3), 1))),
                erasures.finished().join().get("t"));

        // When the topic is created again, and an erasure of the old one ends last
        assign(new Uuid(3, 3), 1);
        finish(new Uuid(4, 4), State.DONE);
        create(new Uuid(4, 5), "User:dpo").join();
        erasures.end(read(), State.DONE, 9).join();

        // Then
        assertEquals(
                new FinishedErasures(new Uuid(3, 3), 1, List.of(new Entry(new Uuid(4, 4), 1))),
                erasures.finished().join().get("t"));

        // When
        server.write(Stream.of(
                        TopicPartitionZNode.statePath(T0),
                        TopicPartitionZNode.partitionPath(T0),
                        TopicPartitionZNode.partitionsPath("t"),
                        TopicZNode.path("t"))
                .map(path -> Write.delete(path, MetadataStore.ANY_VERSION))
                .toList());
        erasures.end(erasures.read(new Uuid(4, 5)).join().orElseThrow(), State.DONE, 9)
                .join();

        // Then
        assertEquals(Map.of(), erasures.finished().join());
    }

    @Test
    void shouldNotRememberAnErasureThatABrokerOfAnEarlierVersionHasConfirmed() {
        confirm();
        server.write(List.of(Write.create(
                ErasureZNode.reportPath(ID, 2), Json.bytes(Map.of("version", 1, "revision", 1, "confirms", -1)))));

        erasures.end(read(), State.DONE, 9).join();

        assertEquals(State.DONE, read().erasure().state());
        assertEquals(Map.of(), erasures.finished().join());
    }

    @Test
    void shouldNotWaitForATopicThatWasCreatedAgain() {
        assign(new Uuid(3, 3), 1);

        assertEquals(Map.of(), read().replicas());
    }

    @Test
    void shouldTakeTheSameRequestTwiceButNoOtherWithItsId() {
        create(ID, "User:dpo").join();

        assertThrows(CompletionException.class, create(ID, "User:other")::join);
    }

    @Test
    @Tag("slow")
    void shouldLimitTheOpenAndTheEndedErasures() {
        for (int i = 0; i < 1_001; i++) {
            Uuid id = new Uuid(4, 10 + i);
            create(id, "User:dpo").join();
            erasures.end(erasures.read(id).join().orElseThrow(), State.ABANDONED, 9)
                    .join();
        }
        assertEquals(
                List.of(ID, new Uuid(4, 11)),
                erasures.all().join().stream().map(Erasure::id).limit(2).toList());

        for (int i = 1; i < 100; i++) {
            create(new Uuid(5, i), "User:dpo").join();
        }
        assertThrows(CompletionException.class, create(new Uuid(6, 6), "User:dpo")::join);
    }
}
