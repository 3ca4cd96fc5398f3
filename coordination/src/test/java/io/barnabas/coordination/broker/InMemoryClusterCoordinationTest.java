package io.barnabas.coordination.broker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.message.ListPartitionReassignmentsRequestData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.Controller;
import io.barnabas.coordination.SessionListener;
import io.barnabas.coordination.TopicAdmin.NewTopic;
import io.barnabas.coordination.controller.StoreController;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.memory.InMemoryMetadataStore;
import io.barnabas.coordination.memory.NoRegistrationMemory;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.ProgressZNode;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class InMemoryClusterCoordinationTest extends ClusterFixture {
    private final ExecutorService executor = Executors.newSingleThreadExecutor();
    private final InMemoryMetadataServer server = new InMemoryMetadataServer(executor, System::currentTimeMillis);

    @AfterEach
    void stop() {
        leave();
        executor.shutdownNow();
    }

    @Override
    InMemoryMetadataStore connect() {
        return server.connect();
    }

    @Test
    void shouldCheckTheTopicsOfALargeRequestOneAfterTheOther() {
        // Given a store that answers when half of the request is read
        InMemoryMetadataStore store = connect();
        ClusterCoordination cluster = join(store, new NoRegistrationMemory());
        Await.until("elected", startBroker(cluster, 0)::isActive);
        AtomicBoolean isSuspended = new AtomicBoolean(true);
        store.suspend();
        List<NewTopic> list = IntStream.range(0, 2_000)
                .mapToObj(i -> topic((i % 2 == 0 ? "t." : "t_") + i / 2, 1, 1))
                .toList();
        Collection<NewTopic> topics = new ArrayDeque<>(list) {
            private static final long serialVersionUID = 1;

            @Override
            public Iterator<NewTopic> iterator() {
                return list.stream()
                        .peek(topic -> {
                            if (topic.name().equals("t.500") && isSuspended.getAndSet(false)) {
                                store.reconnect();
                                Await.until("the checks begin", () -> !validatingThreads.isEmpty());
                            }
                        })
                        .iterator();
            }
        };

        // When
        var outcomes = cluster.topicAdmin().createTopics(topics, false);

        // Then
        assertEquals(1, validatingThreads.size());
        for (int i = 0; i < topics.size() / 2; i++) {
            Await.value(outcomes.get("t." + i));
            assertEquals(
                    Errors.INVALID_TOPIC_EXCEPTION,
                    refusal(Map.of("", outcomes.get("t_" + i))).error());
        }
    }

    @Test
    void shouldFenceItselfWhenItsSessionIsLostAndComeBack() {
        // Given
        InMemoryMetadataStore store = connect();
        ClusterCoordination cluster = join(store, new NoRegistrationMemory());
        Controller controller = startBroker(cluster, 0);
        Await.until("elected", controller::isActive);
        long epoch = cluster.brokerEpoch();
        AtomicLong reregistered = new AtomicLong();
        cluster.addSessionListener(new SessionListener() {
            @Override
            public void onReregistered(long brokerEpoch) {
                reregistered.set(brokerEpoch);
            }
        });

        // When
        store.expireUnnoticed();
        store.learnOfExpiry();

        // Then
        Await.until("registered again", () -> reregistered.get() > epoch);
        Await.until("elected again", controller::isActive);
        assertEquals("2", text(store, "/controller_epoch"));
    }

    @Test
    void shouldStopDecidingWhileSuspendedAndCatchUpAfterwards() {
        // Given
        InMemoryMetadataStore store = connect();
        ClusterCoordination cluster = join(store, new NoRegistrationMemory());
        Controller controller = startBroker(cluster, 0);
        Await.until("elected", controller::isActive);
        Await.until("told of itself", () -> brokers.metadata.containsKey(0));
        ClusterCoordination other = join(connect(), new NoRegistrationMemory());

        // When
        store.suspend();
        only(other.topicAdmin().createTopics(List.of(topic("t", 1, 1)), false));

        // Then
        assertFalse(brokers.knows(0, "t", 1));

        // When
        store.reconnect();

        // Then
        Await.until("t is known", () -> brokers.knows(0, "t", 1));
    }

    @Test
    void shouldListReassignmentsIfItsTermBeginsWhileSuspended() {
        // Given: a reassignment, and a standby that is told of a suspension while its reads still succeed
        ClusterCoordination first = join(connect(), new NoRegistrationMemory());
        String moving = "{\"version\":2,\"partitions\":{\"0\":[2,0]},"
                + "\"adding_replicas\":{\"0\":[2]},\"removing_replicas\":{\"0\":[0]}}";
        Await.value(connect().multi(List.of(Write.create("/brokers/topics/t", moving.getBytes(UTF_8)))));
        startBroker(first, 0);
        Await.until("t is known", () -> brokers.knows(0, "t", 1));
        StoreController standby = (StoreController) startBroker(join(connect(), new NoRegistrationMemory()), 1);
        Await.until("the election is lost", () -> standby.activeControllerId() == 0);
        standby.onSuspended();
        var all = new ListPartitionReassignmentsRequestData().setTopics(null);

        // When
        first.close();
        Await.until(
                "it answers",
                () -> Await.value(standby.listPartitionReassignments(all)).errorCode() == 0);

        // Then
        assertEquals(
                1, Await.value(standby.listPartitionReassignments(all)).topics().size());
    }

    @Test
    void shouldSurviveLostRepliesAndRequestsWhenCreatingTopics() {
        // Given
        InMemoryMetadataStore store = connect();
        ClusterCoordination cluster = join(store, new NoRegistrationMemory());
        InMemoryMetadataStore controllerStore = connect();
        ClusterCoordination controlling = join(controllerStore, new NoRegistrationMemory());
        Controller controller = startBroker(controlling, 0);
        Await.until("elected", controller::isActive);
        Await.until("told of itself", () -> brokers.metadata.containsKey(0));

        // When
        store.loseReplies(1);
        controllerStore.loseReplies(1);
        only(cluster.topicAdmin().createTopics(List.of(topic("t", 2, 1)), false));

        // Then
        Await.until("t is known", () -> brokers.knows(0, "t", 2));

        // When
        controllerStore.loseRequests(1);
        only(cluster.topicAdmin().createTopics(List.of(topic("u", 2, 1)), false));

        // Then
        Await.until("u is known", () -> brokers.knows(0, "u", 2));
    }

    @Test
    void shouldNoticeALostReplyWhenRegistering() {
        InMemoryMetadataStore store = connect();
        ClusterCoordination cluster = join(store, new NoRegistrationMemory());
        Await.value(StoreFutures.createMissing(store, StartZNodes.FOLDERS));
        store.loseReplies(1);

        long epoch = Await.value(cluster.registerBroker(broker(0), CLEAN));

        assertEquals(epoch, Await.value(store.get("/brokers/ids/0")).stat().czxid());
        assertEquals(1, Await.value(store.get("/brokers/ids/0")).stat().version());
    }

    @Test
    void shouldHoldANewElectionWhenTheControllerNodeIsDeleted() {
        // Given
        InMemoryMetadataStore store = connect();
        ClusterCoordination cluster = join(store, new NoRegistrationMemory());
        Controller controller = startBroker(cluster, 0);
        Await.until("elected", controller::isActive);
        Await.until("told of itself", () -> brokers.metadata.containsKey(0));

        // When
        Await.value(store.multi(List.of(MetadataStore.Write.delete("/controller", -1))));

        // Then
        Await.until("a second term", () -> "2".equals(text(store, "/controller_epoch")));
        Await.until("in office", controller::isActive);
    }

    @Test
    void shouldServeTopicsOfOldClustersAndGiveThemIds() {
        // Given
        InMemoryMetadataStore store = connect();
        ClusterCoordination cluster = join(store, new NoRegistrationMemory());
        Await.value(store.multi(List.of(
                MetadataStore.Write.create(
                        "/brokers/topics/old", "{\"version\":1,\"partitions\":{\"0\":[0]}}".getBytes(UTF_8)),
                MetadataStore.Write.create("/brokers/topics/old/partitions", null),
                MetadataStore.Write.create("/brokers/topics/old/partitions/0", null))));

        // When
        startBroker(cluster, 0);

        // Then
        Await.until("old is known", () -> brokers.knows(0, "old", 1));
        assertTrue(text(store, "/brokers/topics/old").startsWith("{\"partitions\":{\"0\":[0]},\"topic_id\":\""));
    }

    @Test
    void shouldReadTheClusterAgainOnceATopicCanBeRead() {
        // Given
        InMemoryMetadataStore store = connect();
        ClusterCoordination cluster = join(store, new NoRegistrationMemory());
        Await.value(store.multi(List.of(MetadataStore.Write.create("/brokers/topics/t", "nonsense".getBytes(UTF_8)))));
        Controller controller = startBroker(cluster, 0);
        Await.until("elected", controller::isActive);

        // When
        Await.value(store.multi(List.of(MetadataStore.Write.setData(
                "/brokers/topics/t", "{\"version\":2,\"partitions\":{\"0\":[0]}}".getBytes(UTF_8), 0))));

        // Then
        Await.until("t is known", () -> brokers.knows(0, "t", 1));
    }

    @Test
    void shouldNotBecomeTheControllerOfAClusterThatKraftHasTaken() {
        // Given
        InMemoryMetadataStore store = connect();
        ClusterCoordination cluster = join(store, new NoRegistrationMemory());
        Await.value(store.multi(List.of(MetadataStore.Write.create(
                "/migration",
                "{\"version\":0,\"kraft_controller_id\":3000,\"kraft_metadata_offset\":1}".getBytes(UTF_8)))));

        // When
        Controller controller = startBroker(cluster, 0);
        Await.value(store.get("/migration"));
        Await.value(store.get("/migration"));

        // Then
        assertFalse(controller.isActive());
    }

    @Test
    void shouldReportARestoreOnceAndSkipTheIssuedProducerIds() {
        // Given: two brokers that have seen a change, and counters from before it
        MetadataStore store = connect();
        List<Memory> disks = List.of(new Memory(), new Memory());
        for (int id = 0; id < 2; id++) {
            Memory disk = disks.get(id);
            ClusterCoordination before = register(id, disk);
            byte[] backup = Await.value(store.get(ProgressZNode.path(id))).data();
            before.recordProgress();
            Await.until("counted", () -> disk.progress > 0);
            before.close();
            ClusterCoordination restarted = register(id, disk);
            assertFalse(restarted.isRestored());
            restarted.close();
            Await.value(store.multi(List.of(Write.setData(ProgressZNode.path(id), backup, MetadataStore.ANY_VERSION))));
        }

        // When: a controller has acted on the first one's mark before the second one returns
        ClusterCoordination first = register(0, disks.get(0));
        Await.value(store.multi(List.of(Write.delete("/barnabas/unclean_starts/restore", MetadataStore.ANY_VERSION))));
        ClusterCoordination late = register(1, disks.get(1));

        // Then
        assertTrue(first.isRestored() && late.isRestored());
        assertEquals(List.of(), Await.value(store.children("/barnabas/unclean_starts")));
        assertTrue(Await.value(late.producerIdAllocator(1).nextProducerId()) > 1_000_000_000_000L);
    }

    @Test
    void shouldPauseBetweenTwoCountsAndStillCountTheLastChange() {
        // Given
        Memory disk = new Memory();
        ClusterCoordination cluster = register(0, disk);
        long startNs = System.nanoTime();
        cluster.recordProgress();
        Await.until("counted", () -> disk.progress > 0);
        long first = disk.progress;

        // When
        cluster.recordProgress();
        cluster.recordProgress();

        // Then
        Await.until("counted again", () -> disk.progress == first + 1);
        assertTrue(System.nanoTime() - startNs >= 1_000_000_000L);
    }

    @Test
    void shouldCountTheChangesOfThePauseAtACleanStop() {
        // Given
        Memory disk = new Memory();
        ClusterCoordination cluster = register(0, disk);
        cluster.recordProgress();
        Await.until("counted", () -> disk.progress > 0);
        long first = disk.progress;
        cluster.recordProgress();

        // When
        Await.value(cluster.recordStop(0, Set.of(), Set.of()));

        // Then
        assertTrue(disk.progress > first);
    }

    @Test
    void shouldNotTakeTheCounterOfAnotherBrokersDiskForARestore() {
        // Given: broker 0 has counted more than broker 1
        Memory disk = new Memory();
        register(1, new Memory()).close();
        register(0, disk).recordProgress();
        Await.until("counted", () -> disk.progress > 0);

        // When: broker 1 gets a copy of its disk
        ClusterCoordination cloned = register(1, disk);

        // Then
        assertFalse(cloned.isRestored());
        assertEquals(List.of(), Await.value(connect().children("/barnabas/unclean_starts")));
    }

    private ClusterCoordination register(int id, Memory disk) {
        ClusterCoordination cluster = join(connect(), disk);
        Await.value(cluster.registerBroker(broker(id), CLEAN));
        return cluster;
    }

    @Nested
    class Topics extends TopicsContract {
        @Override
        MetadataStore connect() {
            return InMemoryClusterCoordinationTest.this.connect();
        }
    }

    @Nested
    class Failover extends FailoverContract {
        @Override
        MetadataStore connect() {
            return InMemoryClusterCoordinationTest.this.connect();
        }
    }

    @Nested
    class Registration extends RegistrationContract {
        @Override
        MetadataStore connect() {
            return InMemoryClusterCoordinationTest.this.connect();
        }
    }

    @Nested
    class SharedState extends SharedStateContract {
        @Override
        MetadataStore connect() {
            return InMemoryClusterCoordinationTest.this.connect();
        }
    }
}
