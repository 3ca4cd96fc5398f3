package io.barnabas.coordination.broker;

import static io.barnabas.common.Await.value;
import static io.barnabas.coordination.broker.ClusterFixture.CLEAN;
import static io.barnabas.coordination.broker.ClusterFixture.broker;
import static io.barnabas.coordination.broker.ClusterFixture.only;
import static io.barnabas.coordination.broker.ClusterFixture.refusal;
import static io.barnabas.coordination.broker.ClusterFixture.topic;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.balancer.BalancerState;
import io.barnabas.balancer.BalancerState.Mode;
import io.barnabas.balancer.BalancerState.Orders;
import io.barnabas.balancer.BalancerState.Task;
import io.barnabas.balancer.BalancerState.ThrottledReplica;
import io.barnabas.balancer.Demotions;
import io.barnabas.balancer.Goal;
import io.barnabas.balancer.Move;
import io.barnabas.common.Await;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.coordination.BalancerStore;
import io.barnabas.coordination.BalancerStore.Election;
import io.barnabas.coordination.BalancerStore.Term;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.CoordinationEnvironment;
import io.barnabas.coordination.TopicAdmin;
import io.barnabas.coordination.TopicAdmin.NewPartitions;
import io.barnabas.coordination.TopicAdminConfig;
import io.barnabas.coordination.memory.NoRegistrationMemory;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.BalancerZNode;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.coordination.zookeeper.ZooKeeperConfig;
import io.barnabas.coordination.zookeeper.ZooKeeperConnector;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.metadata.ReplicaAssignment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The balancer's election and state in a real ZooKeeper. */
@Tag("slow")
class BalancerStoreTest {
    private static final TopicPartition T0 = new TopicPartition("t", 0);
    private static final BalancerState BUSY = new BalancerState(
            new Orders(Mode.ON, true, Task.BALANCE, 5_000_000_000L, new TreeSet<>(Set.of(2))),
            List.of(new Move(
                    T0,
                    List.of(2),
                    List.of(1),
                    new TreeMap<>(Map.of(1, "/a")),
                    1L << 40,
                    7,
                    Goal.DRAIN,
                    "broker 2 is drained")),
            new TreeMap<>(Map.of(1, Set.of("1777", "2777"))),
            new TreeSet<>(Set.of(new ThrottledReplica(T0, 1, false), new ThrottledReplica(T0, 2, true))),
            new Demotions(new TreeSet<>(Set.of(3)), new TreeSet<>(Set.of(4)), new TreeMap<>(Map.of(T0, 3))));

    private final List<ClusterCoordination> brokers = new ArrayList<>();
    private final AtomicInteger changesSeenBySecond = new AtomicInteger();
    private TestingServer zooKeeper;
    private MetadataStore store;
    private BalancerStore first;
    private BalancerStore second;

    @BeforeEach
    void start() throws Exception {
        zooKeeper = new TestingServer();
        first = join(1).balancerStore(1, () -> {});
        second = join(2).balancerStore(2, changesSeenBySecond::incrementAndGet);
    }

    private ClusterCoordination join(int id) {
        store = ZooKeeperConnector.connect(
                new ZooKeeperConfig(zooKeeper.getConnectString(), 30_000, 10_000, false, Map.of()));
        ClusterCoordination cluster = new StoreClusterCoordination(
                store,
                new CoordinationEnvironment(
                        Time.SYSTEM,
                        bound -> 0,
                        Uuid::randomUuid,
                        endPoint -> new CompletableFuture<>(),
                        new NoRegistrationMemory(),
                        new SystemThreads(),
                        new Metrics()),
                new TopicAdminConfig(1, (short) 1, true, (topic, configs) -> {}));
        brokers.add(cluster);
        value(cluster.registerBroker(broker(id), CLEAN));
        return cluster;
    }

    @AfterEach
    void stop() throws IOException {
        brokers.forEach(ClusterCoordination::close);
        zooKeeper.close();
    }

    @Test
    void shouldHandTheStateToASuccessor() {
        Term term = value(first.elect(null)).term();
        assertEquals(BalancerState.INITIAL, term.state());
        assertEquals(new Election(1, null), value(second.elect(null)));
        value(term.store(BUSY));
        assertEquals(new Election(1, term), value(first.elect(term)));

        brokers.remove(0).close();

        Await.until("told", () -> changesSeenBySecond.get() > 0);
        assertEquals(BUSY, value(second.elect(null)).term().state());
    }

    @Test
    void shouldKeepTheDemotionsOutOfTheState() {
        value(value(first.elect(null)).term().store(BUSY));

        assertArrayEquals(
                BalancerZNode.encode(BUSY.withDemotions(Demotions.NONE)),
                value(store.get(BalancerZNode.STATE)).data());
    }

    @Test
    void shouldOverwriteDamagedDemotions() {
        value(value(first.elect(null)).term().store(BUSY));
        value(store.multi(
                List.of(Write.setData(BalancerZNode.DEMOTIONS, new byte[] {'?'}, MetadataStore.ANY_VERSION))));

        Term term = value(first.elect(null)).term();
        assertEquals(BUSY.withDemotions(Demotions.NONE), term.state());
        value(term.store(BUSY));

        assertEquals(BUSY, value(first.elect(null)).term().state());
    }

    @Test
    void shouldKnowThatOnlyARegisteredApacheBrokerIgnoresDemotions() {
        Term term = value(first.elect(null)).term();
        value(store.multi(List.of(Write.createEphemeral(BrokerIdZNode.path(3), BrokerIdZNode.encode(broker(3))))));

        assertEquals(true, value(term.ignoresDemotions(3)));
        assertEquals(false, value(term.ignoresDemotions(2)));
        assertEquals(false, value(term.ignoresDemotions(7)));
    }

    @Test
    void shouldReplaceALeaderZnodeWithForeignData() {
        value(StoreFutures.createMissing(store, BalancerZNode.FOLDERS));
        value(store.multi(List.of(Write.create(BalancerZNode.LEADER, new byte[] {'?'}))));

        assertEquals(1, value(first.elect(null)).leader());
    }

    @Test
    void shouldReplaceAndFenceALeaderThatHasLostItsRegistration() {
        Term old = value(first.elect(null)).term();
        brokers.get(0).leave();
        value(store.multi(List.of(Write.delete(BrokerIdZNode.path(1), MetadataStore.ANY_VERSION))));

        assertEquals(2, value(second.elect(null)).leader());

        assertThrows(CompletionException.class, () -> value(old.store(BUSY)));
        assertThrows(CompletionException.class, () -> value(old.read(Set.of(T0))));
        assertThrows(
                CompletionException.class,
                () -> value(old.alterConfig(ConfigEntity.broker(1), all -> Map.of("a", "b"))));
        assertEquals(new Election(2, null), value(first.elect(old)));
    }

    @Test
    void shouldLeaveNoSettingsOfATopicThatDoesNotExist() {
        Term term = value(first.elect(null)).term();

        assertThrows(
                CompletionException.class,
                () -> value(term.alterConfig(ConfigEntity.topic("t"), all -> Map.of("a", "b"))));

        assertEquals(Map.of(), value(brokers.get(0).configStore().read(ConfigEntity.topic("t"))));
    }

    @Test
    void shouldReadAPartitionOnlyWithTheIdOfItsTopic() {
        ClusterCoordination broker = brokers.get(0);
        Uuid id = only(broker.topicAdmin().createTopics(List.of(topic("t", 1, 1)), false))
                .topicId();
        assertEquals(Map.of(), value(broker.storedPartitions(Map.of(T0, id))), "it has no state yet");
        String state = TopicPartitionZNode.statePath(T0);
        value(StoreFutures.createMissing(
                store, List.of(TopicZNode.path("t") + "/partitions", state.replace("/state", ""))));
        byte[] data = TopicPartitionZNode.encode(new PartitionRegistration(new LeaderAndIsr(2, List.of(2)), 1));
        value(store.multi(List.of(Write.create(state, data))));

        assertEquals(2, value(broker.storedPartitions(Map.of(T0, id))).get(T0).leader());
        assertEquals(Map.of(), value(broker.storedPartitions(Map.of(T0, new Uuid(8, 8)))));
    }

    @Test
    void shouldPlaceNoNewReplicasOnADrainedBroker() {
        value(value(first.elect(null)).term().store(BUSY));
        TopicAdmin admin = brokers.get(1).topicAdmin();

        only(admin.createTopics(List.of(topic("t", 4, 1)), false));
        only(admin.createPartitions(List.of(new NewPartitions("t", 8, Optional.empty())), false));

        assertEquals(
                Collections.nCopies(8, ReplicaAssignment.of(List.of(1))),
                List.copyOf(TopicZNode.decode(
                                "t", value(store.get(TopicZNode.path("t"))).data())
                        .partitions()
                        .values()));
        assertTrue(refusal(admin.createTopics(List.of(topic("u", 1, 2)), false))
                .getMessage()
                .contains("drained brokers [2]"));
    }
}
