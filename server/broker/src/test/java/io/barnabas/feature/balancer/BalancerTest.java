package io.barnabas.feature.balancer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.balancer.BalancerState;
import io.barnabas.common.Time;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.message.DescribeBalancerRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataBroker;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.coordination.BalancerStore;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.metadata.MetadataCache;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BalancerTest {
    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
    private final MetadataCache metadata = new MetadataCache();
    private volatile boolean damaged;

    @AfterEach
    void stop() {
        executor.shutdownNow();
    }

    @Test
    void shouldSayThatItsStateIsDamagedUntilItIsRepaired() {
        try (Balancer balancer = balancer()) {
            balancer.start();
            setOnlyBroker(1);
            awaitResponse(balancer, "suggest");

            damaged = true;
            setOnlyBroker(2);
            awaitResponse(balancer, "The balancer cannot run until its znode is repaired or deleted: no JSON");

            damaged = false;
            awaitResponse(balancer, "suggest");
        }
    }

    private Balancer balancer() {
        BalancerStore store = current -> damaged
                ? CompletableFuture.failedFuture(new IllegalArgumentException("no JSON"))
                : CompletableFuture.completedFuture(new BalancerStore.Election(
                        1, fake(BalancerStore.Term.class, Map.of("state", BalancerState.INITIAL))));
        ConfigStore configs = fake(ConfigStore.class, Map.of("read", CompletableFuture.completedFuture(Map.of())));
        return new Balancer(
                1,
                KafkaConfig.of(Map.of("zookeeper.connect", "localhost:2181")),
                metadata,
                new BrokerClient(
                        (id, endPoint, clientId) -> null, id -> null, "balancer", BrokerClient.DEFAULT_TIMEOUT_MS),
                fake(ClusterCoordination.class, Map.of("balancerStore", store, "configStore", configs)),
                executor,
                Time.SYSTEM,
                new Metrics());
    }

    /** Its other methods return null. */
    private static <T> T fake(Class<T> type, Map<String, Object> results) {
        InvocationHandler handler =
                (proxy, method, args) -> method.getName().equals("equals") ? false : results.get(method.getName());
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    /** A change of the brokers starts an election. */
    private void setOnlyBroker(int id) {
        metadata.update(new UpdateMetadataRequestData().setLiveBrokers(List.of(new UpdateMetadataBroker().setId(id))));
    }

    /** @param expected the mode, or the message of the error */
    private static void awaitResponse(Balancer balancer, String expected) {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        String answer = "";
        while (!answer.equals(expected) && System.nanoTime() - deadlineNs < 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
            answer = balancer.describe(new DescribeBalancerRequestData())
                    .handle((status, thrown) -> thrown == null
                            ? status.mode()
                            : Futures.cause(thrown).getMessage())
                    .join();
        }
        assertEquals(expected, answer);
    }
}
