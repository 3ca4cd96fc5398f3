package io.barnabas.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclBindingFilter;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.coordination.AclStore;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.server.security.AclAdmin;
import io.barnabas.server.security.AuthorizableRequest;
import io.barnabas.server.security.Authorizer;
import io.barnabas.server.security.KafkaPrincipal;
import io.barnabas.simulation.broker.Hooks;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.store.SimZooKeeper;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.AssertionFailedError;

/**
 * ACLs that change while brokers lose ZooKeeper. Every broker with a session applies a change within a moment. A broker
 * without one keeps to the last ACLs that it knows.
 */
@Tag("slow")
class AccessControlTest {
    private static final int SIZE = 3;
    private static final int ROUNDS = 12;
    private static final long LIMIT_MS = 30_000;
    private static final long MOMENT_MS = 2_000;
    /** Most changes reach all brokers within this time. */
    private static final int SPREAD_MS = 5;
    /** A message that was sent before a cut still arrives, at the latest after this time. */
    private static final int IN_FLIGHT_MS = 50;

    private static final String NOT_FOLLOWED = "the broker that was away does not follow the ACLs";
    private static final AclBinding MAY_WRITE = new AclBinding(
            ResourcePattern.literal(ResourceType.TOPIC, "orders"),
            new AccessControlEntry("User:alice", "*", AclOperation.WRITE, AclPermissionType.ALLOW));

    private static boolean mayWrite(SimBroker broker) {
        AuthorizableRequest request = new AuthorizableRequest() {
            @Override
            public String listenerName() {
                return "PLAINTEXT";
            }

            @Override
            public SecurityProtocol securityProtocol() {
                return SecurityProtocol.PLAINTEXT;
            }

            @Override
            public ApiKeys apiKey() {
                return ApiKeys.PRODUCE;
            }

            @Override
            public KafkaPrincipal principal() {
                return new KafkaPrincipal("User", "alice");
            }

            @Override
            public InetAddress clientAddress() {
                return InetAddress.getLoopbackAddress();
            }
        };
        Authorizer authorizer = broker.broker().handlers().authorizer();
        return authorizer.authorize(request, AclOperation.WRITE, ResourceType.TOPIC, "orders", Authorizer.Audit.HIDDEN);
    }

    private static CompletableFuture<?> allow(SimBroker broker, boolean allowed) {
        AclStore store = ((AclAdmin.Stored)
                        broker.broker().handlers().authorizer().acls().orElseThrow())
                .store();
        return allowed ? store.create(List.of(MAY_WRITE)).get(0) : store.delete(List.of(AclBindingFilter.ANY));
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 16);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldApplyChangesWhereThereIsASession(long seed) {
        play(seed, Hooks.NONE);
    }

    /** A broker once deadlocked if a new session began while it read notifications. The broken store has that effect. */
    @Test
    void shouldNoticeABrokerThatHangsInANotificationOfALostSession() {
        // Given
        Hooks hanging = new Hooks() {
            @Override
            public MetadataStore store(int brokerId, MetadataStore store) {
                return new BrokenStore(
                        store, writes -> writes, (path, data) -> data, path -> path.startsWith("/kafka-acl-changes"));
            }
        };

        // When
        AssertionFailedError failure =
                assertThrows(AssertionFailedError.class, () -> seeds().forEach(seed -> play(seed, hanging)));

        // Then
        assertTrue(failure.getMessage().startsWith(NOT_FOLLOWED), failure.getMessage());
    }

    private static void play(long seed, Hooks hooks) {
        // Given
        SimulatedCluster cluster = new SimulatedCluster(
                seed,
                SIZE,
                Map.of(
                        "authorizer.class.name", "kafka.security.authorizer.AclAuthorizer",
                        "super.users", "User:node-0;User:node-1;User:node-2"),
                hooks);
        List<SimBroker> brokers = cluster.brokers();
        brokers.forEach(SimBroker::start);
        assertTrue(cluster.runUntil(() -> brokers.stream().allMatch(SimBroker::isServing), LIMIT_MS));
        Random random = new Random(seed);
        for (int round = 0; round < ROUNDS; round++) {
            int away = random.nextInt(SIZE);
            SimBroker cutOff = brokers.get(away);
            SimBroker writer = brokers.get((away + 1) % SIZE);
            boolean allowed = random.nextBoolean();

            // When: the link fails at any step of an earlier change.
            allow(writer, !mayWrite(writer));
            cluster.run(random.nextInt(SPREAD_MS + 1));
            cluster.network().cut(away, SimZooKeeper.NODE);
            cluster.network().cut(SimZooKeeper.NODE, away);
            cluster.run(IN_FLIGHT_MS);
            boolean known = mayWrite(cutOff);
            // Sometimes longer than a session.
            cluster.run(random.nextInt(2 * SimZooKeeper.SESSION_TIMEOUT_MS));
            CompletableFuture<?> changed = allow(writer, allowed);
            assertTrue(cluster.runUntil(changed::isDone, LIMIT_MS));
            changed.join();

            // Then
            assertTrue(
                    cluster.runUntil(
                            () -> brokers.stream().allMatch(broker -> broker == cutOff || mayWrite(broker) == allowed),
                            MOMENT_MS),
                    "round " + round);
            assertEquals(known, mayWrite(cutOff), "round " + round);
            cluster.network().heal(away, SimZooKeeper.NODE);
            cluster.network().heal(SimZooKeeper.NODE, away);
            assertTrue(cluster.runUntil(() -> cutOff.session().isConnected(), LIMIT_MS));
            assertTrue(
                    cluster.runUntil(() -> mayWrite(cutOff) == allowed, MOMENT_MS),
                    NOT_FOLLOWED + " in round " + round);

            // When: its ACLs may have been right by chance.
            allow(writer, !allowed);

            // Then
            assertTrue(
                    cluster.runUntil(() -> brokers.stream().allMatch(broker -> mayWrite(broker) != allowed), MOMENT_MS),
                    NOT_FOLLOWED + " after round " + round);
        }
    }
}
