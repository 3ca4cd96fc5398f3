package io.barnabas.coordination.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.Controller;
import io.barnabas.coordination.SessionListener;
import io.barnabas.coordination.memory.NoRegistrationMemory;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.zookeeper.ZooKeeperConfig;
import io.barnabas.coordination.zookeeper.ZooKeeperConnector;
import java.io.File;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.test.TestingServer;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ZooKeeperClusterCoordinationTest extends ClusterFixture {
    private static final AtomicInteger CHROOTS = new AtomicInteger();
    // Unlike Curator's TestingServer, it can be told to end a session.
    private static ZooKeeperServer zookeeper;
    private static ServerCnxnFactory connections;

    private final String chroot = "/cluster-" + CHROOTS.incrementAndGet();

    @BeforeAll
    static void start(@TempDir File directory) throws Exception {
        zookeeper = new ZooKeeperServer(directory, directory, ZooKeeperServer.DEFAULT_TICK_TIME);
        connections = ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", 0), 0);
        connections.startup(zookeeper);
    }

    @AfterAll
    static void stop() {
        connections.shutdown();
    }

    @Override
    MetadataStore connect() {
        String address = "127.0.0.1:" + connections.getLocalPort();
        return ZooKeeperConnector.connect(new ZooKeeperConfig(address + chroot, 6_000, 10_000, false, Map.of()));
    }

    @Test
    void shouldReadZooKeepersClockAndLeaveNoZnode() {
        MetadataStore store = connect();
        ClusterCoordination cluster = join(store, new NoRegistrationMemory());
        List<String> znodes = Await.value(store.children("/barnabas"));
        long beforeMs = System.currentTimeMillis();

        long readMs = Await.value(cluster.storeTimeMs());

        assertTrue(beforeMs <= readMs && readMs <= System.currentTimeMillis(), beforeMs + " and " + readMs);
        assertEquals(znodes, Await.value(store.children("/barnabas")));
    }

    @Test
    void shouldFenceItselfWhenTheServerEndsItsSessionAndComeBack() throws Exception {
        // Given
        MetadataStore store = connect();
        ClusterCoordination cluster = join(store, new NoRegistrationMemory());
        Controller controller = startBroker(cluster, 0);
        Await.until("elected", controller::isActive);
        long epoch = cluster.brokerEpoch();
        List<String> told = Collections.synchronizedList(new ArrayList<>());
        cluster.addSessionListener(new SessionListener() {
            @Override
            public void onSessionLost() {
                told.add("lost, controller=" + controller.isActive() + ", epoch=" + cluster.brokerEpoch());
            }

            @Override
            public void onRegistrationEnded(long brokerEpoch) {
                told.add("ended " + brokerEpoch);
            }

            @Override
            public void onReregistered(long brokerEpoch) {
                told.add("back");
            }
        });

        // When
        zookeeper.expire(store.sessionId());

        // Then
        Await.until("back: " + told, () -> told.contains("back"));
        assertEquals("lost, controller=false, epoch=-1", told.get(0));
        assertEquals(List.of("ended " + epoch, "back"), told.subList(told.size() - 2, told.size()));
        Await.until("elected again", controller::isActive);
        Await.until("a later life", () -> cluster.brokerEpoch() > epoch);
        assertEquals("2", text(store, "/controller_epoch"));
    }

    @Test
    void shouldComeBackInTheSameSessionWhenZooKeeperIsRestarted() throws Exception {
        // Given
        try (TestingServer own = new TestingServer()) {
            MetadataStore store = ZooKeeperConnector.connect(
                    new ZooKeeperConfig(own.getConnectString(), 30_000, 10_000, false, Map.of()));
            ClusterCoordination cluster = join(store, new NoRegistrationMemory());
            Controller controller = startBroker(cluster, 0);
            Await.until("elected", controller::isActive);
            Await.until("told of itself", () -> brokers.metadata.containsKey(0));
            long session = store.sessionId();

            // When
            own.stop();
            var created = cluster.topicAdmin().createTopics(List.of(topic("t", 1, 1)), false);
            own.restart();

            // Then
            only(created);
            Await.until("t is known", () -> brokers.knows(0, "t", 1));
            assertEquals(session, store.sessionId());
            cluster.close();
        }
    }

    @Nested
    class Topics extends TopicsContract {
        @Override
        MetadataStore connect() {
            return ZooKeeperClusterCoordinationTest.this.connect();
        }
    }

    @Nested
    class Failover extends FailoverContract {
        @Override
        MetadataStore connect() {
            return ZooKeeperClusterCoordinationTest.this.connect();
        }
    }

    @Nested
    class Registration extends RegistrationContract {
        @Override
        MetadataStore connect() {
            return ZooKeeperClusterCoordinationTest.this.connect();
        }
    }

    @Nested
    class SharedState extends SharedStateContract {
        @Override
        MetadataStore connect() {
            return ZooKeeperClusterCoordinationTest.this.connect();
        }
    }
}
