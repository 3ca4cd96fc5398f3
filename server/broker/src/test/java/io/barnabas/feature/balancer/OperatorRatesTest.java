package io.barnabas.feature.balancer;

import static io.barnabas.metadata.ReplicationThrottles.FOLLOWER_RATE;
import static io.barnabas.metadata.ReplicationThrottles.LEADER_RATE;
import static io.barnabas.metadata.ReplicationThrottles.LOG_DIRS_RATE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.balancer.BalancerState;
import io.barnabas.common.ManualLoop;
import io.barnabas.common.Time;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.broker.StoreConfigStore;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.metadata.ConfigEntity;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperatorRatesTest {
    private static final List<Integer> BROKERS = List.of(1, 2, 3);

    private final ManualLoop thread = new ManualLoop();
    private boolean silent;
    private final ConfigStore configs = new StoreConfigStore(
            new InMemoryMetadataServer(
                            task -> {
                                if (!silent) {
                                    task.run();
                                }
                            },
                            () -> 0)
                    .connect(),
            Time.SYSTEM);
    private BalancerState state = BalancerState.INITIAL;
    private final OperatorRates.Reader reader =
            new OperatorRates.Reader(configs, () -> state, new Loop(thread, Time.SYSTEM));

    private void set(ConfigEntity entity, Map<String, String> settings) {
        configs.alter(entity, before -> settings).join();
    }

    private OperatorRates read(long waitMs) {
        CompletableFuture<OperatorRates> rates = reader.read(BROKERS);
        thread.advance(waitMs);
        return rates.getNow(null);
    }

    @Test
    void shouldNameEachRateAndItsSource() {
        // Given
        set(ConfigEntity.broker(1), Map.of(LEADER_RATE, "2000000000", FOLLOWER_RATE, "5000"));
        set(ConfigEntity.broker(2), Map.of(LEADER_RATE, "2000000000"));
        set(ConfigEntity.defaultBroker(), Map.of(FOLLOWER_RATE, "7000", LOG_DIRS_RATE, "9000"));

        // When
        OperatorRates rates = read(0);

        // Then
        assertEquals(
                List.of(
                        "Copies from brokers 1, 2 are limited to 2 GB/s instead of the throttle: " + LEADER_RATE
                                + " is set there.",
                        "Copies to broker 1 are limited to 5 kB/s instead of the throttle: " + FOLLOWER_RATE
                                + " is set there.",
                        "Copies to each other broker are limited to 7 kB/s instead of the throttle: " + FOLLOWER_RATE
                                + " is set as the cluster-wide default.",
                        "Copies between the log directories of each broker are limited to 9 kB/s instead of the throttle: "
                                + LOG_DIRS_RATE + " is set as the cluster-wide default."),
                rates.sentences());
        assertEquals(5_000, rates.of(1, FOLLOWER_RATE, 1));
        assertEquals(7_000, rates.of(2, FOLLOWER_RATE, 1));
        assertEquals(1, rates.of(3, LEADER_RATE, 1));
    }

    @Test
    void shouldLeaveOutTheBalancersRatesThatChangeDuringTheRead() {
        // Given
        set(ConfigEntity.broker(1), Map.of(LEADER_RATE, "1777"));
        set(ConfigEntity.broker(2), Map.of(LEADER_RATE, "2777"));
        state = state.withThrottles(new TreeMap<>(Map.of(1, Set.of("1777"))), state.throttledReplicas());

        // When
        CompletableFuture<OperatorRates> rates = reader.read(BROKERS);
        state = state.withThrottles(new TreeMap<>(Map.of(2, Set.of("2777"))), state.throttledReplicas());
        thread.advance(0);

        // Then
        assertEquals(List.of(), rates.getNow(null).sentences());
    }

    @Test
    void shouldSayThatTheRatesAreUnknownIfTheStoreDoesNotRespond() {
        silent = true;

        assertEquals(
                List.of("The brokers' settings could not be read from ZooKeeper, so other rates may apply."),
                read(2_000).sentences());
    }

    @ParameterizedTest
    @CsvSource({
        "8000, 4000, 4000, 3000",
        "2000, 4000, 2000, 5000",
        "8000, , 1000, 9000",
        "100, , 100, 81000",
        ", 0, 0, 8001000"
    })
    void shouldExpectTheTimeOfTheLowerRateOfSenderAndReceiver(String sender, String receiver, long rate, long ms) {
        // Given
        set(ConfigEntity.broker(1), sender == null ? Map.of() : Map.of(LEADER_RATE, sender));
        set(ConfigEntity.broker(2), receiver == null ? Map.of() : Map.of(FOLLOWER_RATE, receiver));
        DescribeBalancerMessages.Preview preview = new DescribeBalancerMessages.Preview(
                List.of(Moves.move(0, 8_000, List.of(1), List.of(2))), List.of(), List.of(), List.of());

        // When
        DescribeBalancerResponseData plan =
                preview.addTo(new DescribeBalancerResponseData().setThrottle(1_000), read(0), 1);

        // Then
        assertEquals(rate, plan.plannedRate());
        assertEquals(ms, plan.plannedMs());
        assertEquals(ms, plan.planned().get(0).expectedMs());
    }
}
