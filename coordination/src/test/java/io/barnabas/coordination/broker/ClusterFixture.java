package io.barnabas.coordination.broker;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.Await;
import io.barnabas.common.Time;
import io.barnabas.common.Uuid;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.coordination.BrokerProbe;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.Controller;
import io.barnabas.coordination.ControllerConfigs;
import io.barnabas.coordination.CoordinationEnvironment;
import io.barnabas.coordination.RegistrationMemory;
import io.barnabas.coordination.TopicAdmin.NewTopic;
import io.barnabas.coordination.TopicAdminConfig;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.BrokerStart;
import io.barnabas.metadata.EndPoint;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;

/** Starts brokers that share the store of a subclass. */
abstract class ClusterFixture {
    static final BrokerStart CLEAN = new BrokerStart(1, List.of(), List.of());

    final RecordingBrokers brokers = new RecordingBrokers();
    final Set<String> responding = ConcurrentHashMap.newKeySet();
    final Set<String> refusing = ConcurrentHashMap.newKeySet();
    final Set<String> responded = ConcurrentHashMap.newKeySet();
    final Set<Thread> validatingThreads = ConcurrentHashMap.newKeySet();
    volatile boolean hasProbed;
    private final List<ClusterCoordination> started = new ArrayList<>();

    /** A client of the test's own tree. */
    abstract MetadataStore connect();

    @AfterEach
    void leave() {
        started.forEach(ClusterCoordination::close);
    }

    static final class Memory implements RegistrationMemory {
        volatile long epoch = -1;
        volatile long progress;

        @Override
        public OptionalLong lastBrokerEpoch() {
            return epoch < 0 ? OptionalLong.empty() : OptionalLong.of(epoch);
        }

        @Override
        public void remember(long brokerEpoch) {
            epoch = brokerEpoch;
        }

        @Override
        public long progress() {
            return progress;
        }

        @Override
        public void rememberProgress(long count) {
            progress = count;
        }
    }

    ClusterCoordination join(MetadataStore store, RegistrationMemory memory) {
        CoordinationEnvironment environment = new CoordinationEnvironment(
                Time.SYSTEM, bound -> 0, Uuid::randomUuid, this::probe, memory, new SystemThreads(), new Metrics());
        TopicAdminConfig admin = new TopicAdminConfig(2, (short) 1, true, (topic, configs) -> {
            validatingThreads.add(Thread.currentThread());
            if (configs.containsKey("no.such.config")) {
                throw new ApiException(Errors.INVALID_CONFIG, "Unknown topic config name: no.such.config");
            }
        });
        ClusterCoordination cluster = new StoreClusterCoordination(store, environment, admin);
        started.add(cluster);
        return cluster;
    }

    private CompletableFuture<BrokerProbe.Finding> probe(EndPoint endPoint) {
        hasProbed = true;
        if (responding.contains(endPoint.address())) {
            responded.add(endPoint.address());
            return CompletableFuture.completedFuture(BrokerProbe.Finding.RESPONDS);
        }
        BrokerProbe.Finding otherwise =
                refusing.contains(endPoint.address()) ? BrokerProbe.Finding.REFUSED : BrokerProbe.Finding.UNREACHABLE;
        return CompletableFuture.completedFuture(otherwise);
    }

    static BrokerRegistration broker(int id) {
        EndPoint endPoint = new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "host" + id, 9092 + id);
        return new BrokerRegistration(id, List.of(endPoint), Optional.empty(), -1, 0, BrokerRegistration.NO_EPOCH);
    }

    Controller startBroker(ClusterCoordination cluster, int id) {
        Await.value(cluster.registerBroker(broker(id), CLEAN));
        return cluster.startController(ControllerConfigs.of(id, "3.9-IV0"), brokers);
    }

    static NewTopic topic(String name, int partitions, int replicas) {
        return new NewTopic(name, partitions, (short) replicas, Map.of(), Map.of());
    }

    static <T> T only(Map<String, CompletableFuture<T>> outcomes) {
        return Await.value(outcomes.values().iterator().next());
    }

    static ApiException refusal(Map<String, ? extends CompletableFuture<?>> outcomes) {
        CompletableFuture<?> outcome = outcomes.values().iterator().next();
        return (ApiException) assertThrows(CompletionException.class, () -> Await.value(outcome))
                .getCause();
    }

    static String text(MetadataStore store, String path) {
        byte[] data = Await.value(store.get(path)).data();
        return data == null ? null : new String(data, StandardCharsets.UTF_8);
    }
}
