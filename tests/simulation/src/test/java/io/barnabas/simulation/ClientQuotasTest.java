package io.barnabas.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.ThrottledResponse;
import io.barnabas.coordination.store.NotificationFolder;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.server.link.BrokerLink;
import io.barnabas.server.link.LinkException;
import io.barnabas.server.link.ResponseHandler;
import io.barnabas.server.quota.ClientQuotas;
import io.barnabas.server.quota.QuotaWindows;
import io.barnabas.simulation.broker.Hooks;
import io.barnabas.simulation.broker.ServerEnd;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.client.SimAdmin;
import io.barnabas.simulation.client.SimLoad;
import io.barnabas.simulation.client.SimLoad.Kind;
import io.barnabas.simulation.store.SimZooKeeper;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Quotas of users and client ids that change while brokers fail and lose ZooKeeper. Every broker with a session applies a
 * change within a moment. Clients stay near their quotas, and replication is never throttled.
 */
@Tag("slow")
class ClientQuotasTest {
    private static final int SIZE = 3;
    private static final long LIMIT_MS = 60_000;
    private static final long MOMENT_MS = 2_000;
    private static final int SECONDS = 30;
    private static final int PERCENT = 2;
    private static final int ADMIN = 10;
    private static final int FIRST_CLIENT = 11;

    private final Map<ConfigEntity, Map<String, String>> stored = new HashMap<>();
    private long throttledBrokers;
    private SimulatedCluster cluster;
    private List<SimBroker> brokers;
    private Random random;

    private void start(long seed) {
        Hooks hooks = new Hooks() {
            @Override
            public BrokerLink link(int brokerId, int to, BrokerLink link) {
                return new WatchedLink(link);
            }
        };
        Map<String, String> settings = Map.of(
                // The seed may choose segments that are smaller than one record of the load.
                "log.segment.bytes",
                "1000000",
                "authorizer.class.name",
                "kafka.security.authorizer.AclAuthorizer",
                "super.users",
                "User:node-0;User:node-1;User:node-2;User:node-" + ADMIN);
        cluster = new SimulatedCluster(seed, SIZE, settings, hooks);
        brokers = cluster.brokers();
        random = new Random(seed);
        brokers.forEach(SimBroker::start);
        await("all brokers serve", () -> brokers.stream().allMatch(SimBroker::isServing), LIMIT_MS);
    }

    private void await(String what, BooleanSupplier condition, long limitMs) {
        assertTrue(cluster.runUntil(condition, limitMs), what);
    }

    /** Notices when a broker throttles another one. */
    private final class WatchedLink implements BrokerLink {
        private final BrokerLink link;

        WatchedLink(BrokerLink link) {
            this.link = link;
        }

        @Override
        public ScheduledExecutorService loop() {
            return link.loop();
        }

        @Override
        public void send(ApiMessage request, short version, int timeoutMs, ResponseHandler handler) {
            link.send(request, version, timeoutMs, new ResponseHandler() {
                @Override
                public void onResponse(ApiMessage response, Runnable release) {
                    if (response instanceof ThrottledResponse throttled && throttled.throttleTimeMs() > 0) {
                        throttledBrokers++;
                    }
                    handler.onResponse(response, release);
                }

                @Override
                public void onFailure(LinkException failure) {
                    handler.onFailure(failure);
                }
            });
        }

        @Override
        public void close() {
            link.close();
        }
    }

    private void set(SimBroker through, ConfigEntity entity, Map<String, String> quotas) {
        stored.put(entity, quotas);
        CompletableFuture<?> written = through.configStore().alter(entity, present -> quotas);
        await("the quota is stored", written::isDone, LIMIT_MS);
        written.join();
    }

    /** The limits of some clients, as they follow from what is stored. */
    private List<Double> expected() {
        ClientQuotas quotas = new ClientQuotas(QuotaWindows.DEFAULT, QuotaWindows.DEFAULT, Time.SYSTEM);
        stored.forEach(quotas::update);
        return limits(quotas);
    }

    private static List<Double> limits(ClientQuotas quotas) {
        List<Double> limits = new ArrayList<>();
        for (String user : List.of("alice", "bob")) {
            for (String clientId : List.of("app", "tool")) {
                limits.add(quotas.produce().of(user, clientId).burst());
                limits.add(quotas.fetch().of(user, clientId).burst());
                limits.add(quotas.requestTime().of(user, clientId).burst());
            }
        }
        return limits;
    }

    private static List<Double> limits(SimBroker broker) {
        return limits(broker.broker().handlers().quotas());
    }

    private ConfigEntity anyEntity() {
        return new ConfigEntity(List.of(
                        "users/alice",
                        "users/<default>",
                        "clients/app",
                        "clients/<default>",
                        "users/alice/clients/app",
                        "users/<default>/clients/app")
                .get(random.nextInt(6)));
    }

    private Map<String, String> anyQuotas() {
        Map<String, String> quotas = new HashMap<>();
        for (String key : List.of("producer_byte_rate", "consumer_byte_rate", "request_percentage")) {
            if (random.nextBoolean()) {
                quotas.put(key, Integer.toString(1 + random.nextInt(1_000)));
            }
        }
        return quotas;
    }

    private void cutFromZooKeeper(int broker) {
        cluster.network().cut(broker, SimZooKeeper.NODE);
        cluster.network().cut(SimZooKeeper.NODE, broker);
    }

    private void healZooKeeper(int broker) {
        cluster.network().heal(broker, SimZooKeeper.NODE);
        cluster.network().heal(SimZooKeeper.NODE, broker);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void shouldApplyChangesWhereThereIsASession(long seed) {
        // Given
        start(seed);
        for (int round = 0; round < 12; round++) {
            SimBroker away = brokers.get(random.nextInt(SIZE));
            boolean killed = random.nextInt(3) == 0;
            List<Double> known = limits(away);

            // When
            if (killed) {
                away.kill();
            } else {
                cutFromZooKeeper(away.id());
            }
            // Sometimes longer than a session.
            cluster.run(random.nextInt(2 * SimZooKeeper.SESSION_TIMEOUT_MS));
            set(brokers.get((away.id() + 1) % SIZE), anyEntity(), anyQuotas());
            List<Double> expected = expected();

            // Then
            await(
                    "round " + round,
                    () -> brokers.stream()
                            .allMatch(broker -> broker == away || limits(broker).equals(expected)),
                    MOMENT_MS);
            if (killed) {
                away.start();
                await("it serves again", away::isServing, LIMIT_MS);
                assertEquals(expected, limits(away), "round " + round);
            } else {
                assertEquals(known, limits(away), "round " + round);
                healZooKeeper(away.id());
                await("it has a session", () -> away.session().isConnected(), LIMIT_MS);
                await("round " + round, () -> limits(away).equals(expected), MOMENT_MS);
            }
        }
    }

    /** Notifications of changes are deleted after 15 minutes. */
    @Test
    void shouldFindOutWhatHasChangedInALongTime() {
        // Given
        start(1);
        cutFromZooKeeper(2);
        set(brokers.get(0), ConfigEntity.user("alice"), Map.of("producer_byte_rate", "5"));
        cluster.run(NotificationFolder.LIFETIME_MS + 10_000);
        set(brokers.get(0), ConfigEntity.user("bob"), Map.of("producer_byte_rate", "6"));
        cluster.run(MOMENT_MS);

        // When
        healZooKeeper(2);

        // Then
        List<Double> expected = expected();
        await("it knows both", () -> limits(brokers.get(2)).equals(expected), LIMIT_MS);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void shouldKeepClientsNearTheirQuotas(long seed) {
        // Given
        start(seed);
        List<Integer> ids = List.of(0, 1, 2);
        new SimAdmin(cluster.network(), ADMIN, ids).create("orders", 1, SIZE);
        allowEverythingWithTopics();
        TopicPartition orders = new TopicPartition("orders", 0);
        List<SimLoad> loads = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            for (int pipeline : new int[] {1, 3}) {
                int node = FIRST_CLIENT + loads.size();
                loads.add(new SimLoad(cluster.network(), node, ids, orders, kind, pipeline));
            }
        }
        // Give the brokers quotas far below the needs of replication.
        for (int id : ids) {
            Map<String, String> little = Map.of("consumer_byte_rate", "100", "request_percentage", "0.01");
            set(brokers.get(0), ConfigEntity.user("node-" + id), little);
        }
        setRate(brokers.get(0), 40_000);
        loads.forEach(SimLoad::start);

        for (int round = 0; round < 2; round++) {
            // When
            int rate = 20_000 * (1 + random.nextInt(3));
            SimBroker failing = brokers.get(random.nextInt(SIZE));
            if (random.nextBoolean()) {
                failing.kill();
            } else {
                cutFromZooKeeper(failing.id());
            }
            cluster.run(random.nextInt(2 * SimZooKeeper.SESSION_TIMEOUT_MS));
            setRate(brokers.get((failing.id() + 1) % SIZE), rate);
            healZooKeeper(failing.id());
            failing.start();
            await("all brokers serve", () -> brokers.stream().allMatch(SimBroker::isServing), LIMIT_MS);
            // A client may still be throttled for its usage under the old quota.
            cluster.run(45_000);

            // Then
            expectRates(loads, rate, "round " + round);
        }
        assertEquals(0, throttledBrokers);
    }

    private void allowEverythingWithTopics() {
        List<AclBinding> bindings = new ArrayList<>();
        for (ResourceType type : List.of(ResourceType.TOPIC, ResourceType.GROUP)) {
            bindings.add(new AclBinding(
                    ResourcePattern.literal(type, "*"),
                    new AccessControlEntry("User:*", "*", AclOperation.ALL, AclPermissionType.ALLOW)));
        }
        brokers.get(0).broker().handlers().authorizer().acls().orElseThrow().create(null, bindings);
    }

    private void setRate(SimBroker through, int bytesPerSecond) {
        set(
                through,
                new ConfigEntity("users/<default>"),
                Map.of(
                        "producer_byte_rate", Integer.toString(bytesPerSecond),
                        "consumer_byte_rate", Integer.toString(bytesPerSecond),
                        "request_percentage", Integer.toString(PERCENT)));
    }

    /** No client exceeds its quota by more than a part of the window over which the brokers count. */
    private void expectRates(List<SimLoad> loads, int rate, String what) {
        double[] used = loads.stream().mapToDouble(SimLoad::usedBytes).toArray();
        long[] answered = loads.stream().mapToLong(SimLoad::responded).toArray();
        long[] lost = loads.stream().mapToLong(SimLoad::lost).toArray();
        cluster.run(SECONDS * 1_000);
        for (int i = 0; i < used.length; i++) {
            SimLoad load = loads.get(i);
            String which = what + ", " + load;
            if (load.kind() == Kind.FIND_COORDINATOR) {
                double percent = (load.responded() - answered[i]) * ServerEnd.WORK_NS * 100.0 / 1e9 / SECONDS;
                expectNear(PERCENT, percent, which);
            } else {
                expectNear(rate, (load.usedBytes() - used[i]) / SECONDS, which);
            }
            assertEquals(lost[i], load.lost(), which);
        }
    }

    private static void expectNear(double quota, double actual, String what) {
        assertTrue(actual > 0.6 * quota && actual < 1.25 * quota, what + " has used " + actual + " of " + quota);
    }
}
