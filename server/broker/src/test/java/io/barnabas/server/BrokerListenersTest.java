package io.barnabas.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.Time;
import io.barnabas.common.Uuid;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.coordination.BrokerProbe.Finding;
import io.barnabas.coordination.CoordinationEnvironment;
import io.barnabas.coordination.TopicAdminConfig;
import io.barnabas.coordination.broker.StoreClusterCoordination;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.memory.InMemoryMetadataStore;
import io.barnabas.coordination.memory.NoRegistrationMemory;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.BrokerStart;
import io.barnabas.metadata.EndPoint;
import io.barnabas.server.config.BrokerConfigs;
import io.barnabas.server.config.CommonHeap;
import io.barnabas.server.config.DynamicBrokerConfig;
import io.barnabas.server.config.HeapBudget;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.handler.Auditor;
import io.barnabas.server.handler.RequestHandlers;
import io.barnabas.server.handler.RequestObserver;
import io.barnabas.server.levels.FeatureLevels;
import io.barnabas.server.network.SocketServer;
import io.barnabas.server.quota.ClientQuotas;
import io.barnabas.server.quota.QuotaWindows;
import io.barnabas.server.security.Authorizer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class BrokerListenersTest {
    private static final KafkaConfig CONFIG = KafkaConfig.of(Map.of(
            "zookeeper.connect", "zk:2181",
            "listeners", "PLAINTEXT://127.0.0.1:0",
            "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,EXTRA:PLAINTEXT,USERS:SASL_PLAINTEXT",
            "sasl.enabled.mechanisms", "SCRAM-SHA-256"));

    private final ScheduledExecutorService threads = Executors.newSingleThreadScheduledExecutor();
    private final InMemoryMetadataStore store = new InMemoryMetadataServer(threads, () -> 0).connect();
    private final StoreClusterCoordination coordination = new StoreClusterCoordination(
            store,
            new CoordinationEnvironment(
                    Time.SYSTEM,
                    bound -> 0,
                    Uuid::randomUuid,
                    endPoint -> CompletableFuture.completedFuture(Finding.UNREACHABLE),
                    new NoRegistrationMemory(),
                    name -> Executors.newSingleThreadScheduledExecutor(),
                    new Metrics()),
            new TopicAdminConfig(1, (short) 1, true, (topic, configs) -> {}));
    private final BrokerListeners listeners =
            new BrokerListeners(CONFIG, coordination, () -> null, null, threads, Runnable::run, Time.SYSTEM);
    private final SocketServer server = new SocketServer(
            Listeners.socketServerConfig(1, CONFIG, listeners.security()),
            new RequestHandlers(
                    List.of(),
                    Authorizer.ALLOW_ALL,
                    RequestObserver.NONE,
                    Auditor.NONE,
                    new ClientQuotas(QuotaWindows.DEFAULT, QuotaWindows.DEFAULT, Time.SYSTEM),
                    null,
                    () -> FeatureLevels.NONE),
            CommonHeap.of(HeapBudget.sharedBytes()),
            Time.SYSTEM);

    @BeforeEach
    void start() {
        server.bind();
        List<EndPoint> endPoints = Listeners.advertised(CONFIG, server::boundPort);
        coordination
                .registerBroker(
                        new BrokerRegistration(1, endPoints, Optional.empty(), -1, 0, -1),
                        new BrokerStart(1, List.of(), List.of()))
                .join();
        server.enableRequestProcessing();
        listeners.follow(new DynamicBrokerConfig(1, BrokerConfigs.of(CONFIG), Runnable::run), server);
    }

    @AfterEach
    void stop() {
        server.close();
        coordination.close();
        threads.shutdownNow();
    }

    private void change(String listenersSetting) {
        listeners.reconfigure(CONFIG, CONFIG.with(Map.of("listeners", listenersSetting)));
    }

    /** The registered addresses, once the store has done what it was asked for. */
    private List<String> registered() throws Exception {
        threads.submit(() -> {}).get();
        return BrokerIdZNode.decode(1, store.get(BrokerIdZNode.path(1)).join().data(), 0).endPoints().stream()
                .map(EndPoint::connectionString)
                .toList();
    }

    @Test
    void shouldAnnounceANewListener() throws Exception {
        change("PLAINTEXT://127.0.0.1:0,EXTRA://127.0.0.1:0");

        List<String> expected = List.of(
                "PLAINTEXT://127.0.0.1:" + server.boundPort("PLAINTEXT"),
                "EXTRA://127.0.0.1:" + server.boundPort("EXTRA"));
        while (!expected.equals(registered())) {
            Thread.onSpinWait();
        }
    }

    @Test
    void shouldKeepAndAnnounceThePreviousListenersIfAPortIsInUse() throws Exception {
        List<String> before = registered();
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            change("PLAINTEXT://127.0.0.1:0,EXTRA://127.0.0.1:" + taken.getLocalPort());
        }

        assertEquals(before, registered());
        assertThrows(IllegalArgumentException.class, () -> server.boundPort("EXTRA"));
    }

    @Test
    void shouldOpenAListenerWithLoginsWhenTheCredentialsAreRead() throws Exception {
        // Given: a store that does not answer.
        BlockingQueue<Boolean> answer = new LinkedBlockingQueue<>();
        threads.execute(() -> {
            try {
                answer.poll(20, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });

        // When
        Thread change = new Thread(() -> change("PLAINTEXT://127.0.0.1:0,USERS://127.0.0.1:0"));
        change.start();
        while (change.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }

        // Then
        assertThrows(IllegalArgumentException.class, () -> server.boundPort("USERS"));
        answer.add(true);
        change.join();
        server.boundPort("USERS");
    }
}
