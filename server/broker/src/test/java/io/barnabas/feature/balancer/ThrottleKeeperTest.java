package io.barnabas.feature.balancer;

import static io.barnabas.metadata.ReplicationThrottles.FOLLOWER_RATE;
import static io.barnabas.metadata.ReplicationThrottles.FOLLOWER_REPLICAS;
import static io.barnabas.metadata.ReplicationThrottles.LEADER_RATE;
import static io.barnabas.metadata.ReplicationThrottles.LEADER_REPLICAS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.balancer.BalancerState;
import io.barnabas.balancer.Move;
import io.barnabas.common.ManualLoop;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.coordination.BalancerStore;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.broker.StoreConfigStore;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.PartitionImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ThrottleKeeperTest {
    private static final ConfigEntity TOPIC = ConfigEntity.topic("t");
    private static final Move MOVE = Moves.move(0, 1, List.of(1, 2), List.of(1, 3));

    private final ManualLoop thread = new ManualLoop();
    private final Loop loop = new Loop(thread, Time.SYSTEM);
    private final ConfigStore configs =
            new StoreConfigStore(new InMemoryMetadataServer(Runnable::run, () -> 0).connect(), Time.SYSTEM);
    private BalancerState state = BalancerState.INITIAL;
    private int writesUntilCrash = Integer.MAX_VALUE;

    private final class Term implements BalancerStore.Term {
        @Override
        public BalancerState state() {
            return state;
        }

        @Override
        public CompletableFuture<Void> store(BalancerState next) {
            return write(() -> state = next);
        }

        @Override
        public CompletableFuture<Map<TopicPartition, PartitionImage>> read(Set<TopicPartition> partitions) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<Boolean> ignoresDemotions(int brokerId) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<?> alterConfig(ConfigEntity entity, UnaryOperator<Map<String, String>> change) {
            return write(() -> configs.alter(entity, change).join());
        }

        private CompletableFuture<Void> write(Runnable write) {
            return writesUntilCrash-- <= 0
                    ? new CompletableFuture<>()
                    : CompletableFuture.runAsync(write, Runnable::run);
        }
    }

    /** Each call is a new balancer, which knows only what is stored. */
    private boolean reconcile(long writeRate, Set<TopicPartition> reassigned, Move... moves) {
        state = state.withMoves(List.of(moves));
        CompletableFuture<Boolean> done = new ThrottleKeeper(new StoredState(new Term(), loop, () -> {}), configs, loop)
                .reconcile(move -> writeRate, reassigned);
        thread.advance(0);
        return done.getNow(null) != null;
    }

    private void reconcile(Move... moves) {
        assertTrue(reconcile(0, Set.of(), moves));
    }

    private void set(ConfigEntity entity, String name, String value) {
        configs.alter(entity, before -> {
                    Map<String, String> after = new HashMap<>(before);
                    after.put(name, value);
                    return after;
                })
                .join();
    }

    private Map<String, String> of(ConfigEntity entity) {
        return configs.read(entity).join();
    }

    private void assertNoThrottle() {
        Stream.of(TOPIC, ConfigEntity.broker(1), ConfigEntity.broker(2), ConfigEntity.broker(3))
                .forEach(entity -> assertEquals(Map.of(), of(entity)));
        assertEquals(BalancerState.INITIAL, state);
    }

    @Test
    void shouldThrottleAMoveAboveItsWriteRateAndCleanUp() {
        reconcile(5_000_000, Set.of(), MOVE);

        assertEquals(Map.of(LEADER_REPLICAS, "0:1,0:2", FOLLOWER_REPLICAS, "0:3"), of(TOPIC));
        assertEquals(Map.of(LEADER_RATE, "29999777"), of(ConfigEntity.broker(1)));
        assertEquals(Map.of(FOLLOWER_RATE, "24999777"), of(ConfigEntity.broker(3)));

        reconcile();

        assertNoThrottle();
    }

    @Test
    void shouldNotRoundALowThrottleAway() {
        BalancerState.Orders orders = state.orders();
        state = state.withOrders(
                new BalancerState.Orders(orders.mode(), false, orders.task(), 1_000, orders.drained()));

        reconcile(725, Set.of(), MOVE);

        assertEquals(Map.of(FOLLOWER_RATE, "1777"), of(ConfigEntity.broker(3)));
    }

    @Test
    void shouldCleanUpAfterACrashAtAnyWrite() {
        boolean finished = false;
        for (int writes = 0; !finished; writes++) {
            writesUntilCrash = writes;
            finished = reconcile(0, Set.of(), MOVE) && reconcile(5_000_000, Set.of(), MOVE) && reconcile(0, Set.of());
            writesUntilCrash = Integer.MAX_VALUE;

            reconcile();

            assertNoThrottle();
        }
    }

    @Test
    void shouldLeaveWhatTheOperatorHasSetBeforeOrMeanwhile() {
        set(TOPIC, LEADER_REPLICAS, "0:1,7:1");
        set(TOPIC, FOLLOWER_REPLICAS, "*");
        set(ConfigEntity.broker(1), LEADER_RATE, "7777777");
        set(ConfigEntity.defaultBroker(), FOLLOWER_RATE, "1000");

        reconcile(MOVE);
        assertEquals(Map.of(LEADER_REPLICAS, "0:1,7:1,0:2", FOLLOWER_REPLICAS, "*"), of(TOPIC));
        assertEquals(Map.of(), of(ConfigEntity.broker(3)));
        set(ConfigEntity.broker(2), LEADER_RATE, "20000000");
        reconcile(MOVE);
        reconcile();

        assertEquals(Map.of(LEADER_REPLICAS, "0:1,7:1", FOLLOWER_REPLICAS, "*"), of(TOPIC));
        assertEquals(Map.of(LEADER_RATE, "7777777"), of(ConfigEntity.broker(1)));
        assertEquals(Map.of(LEADER_RATE, "20000000"), of(ConfigEntity.broker(2)));
    }

    @Test
    void shouldRestoreItsThrottlesWhenAnotherToolClearsAll() {
        reconcile(MOVE);
        Map<String, String> before = of(TOPIC);
        Stream.of(TOPIC, ConfigEntity.broker(3))
                .forEach(entity -> configs.alter(entity, all -> Map.of()).join());

        reconcile(MOVE);

        assertEquals(before, of(TOPIC));
        assertEquals(Map.of(FOLLOWER_RATE, "19999777"), of(ConfigEntity.broker(3)));
    }

    @Test
    void shouldKeepItsEntriesWhileAnOperatorMovesThePartitionWithAThrottle() {
        reconcile(MOVE);
        set(ConfigEntity.broker(1), LEADER_RATE, "5000");
        set(ConfigEntity.defaultBroker(), FOLLOWER_RATE, "5000");

        reconcile(0, Set.of(MOVE.partition()));
        reconcile(0, Set.of(MOVE.partition()));

        assertEquals(Map.of(LEADER_REPLICAS, "0:1", FOLLOWER_REPLICAS, "0:3"), of(TOPIC));
        reconcile();
        assertEquals(Map.of(), of(TOPIC));
        assertEquals(BalancerState.INITIAL, state);
    }

    @Test
    void shouldNotThrottleAMoveThatAnOperatorHasTakenOver() {
        reconcile(MOVE);

        reconcile(0, Set.of(MOVE.partition()));

        assertNoThrottle();
    }
}
