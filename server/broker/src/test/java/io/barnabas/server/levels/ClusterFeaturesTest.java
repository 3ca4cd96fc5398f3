package io.barnabas.server.levels;

import static io.barnabas.server.levels.ClusterFeature.CONSUMER_GROUPS;
import static io.barnabas.server.levels.ClusterFeature.TRANSACTIONS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.UpdateFeaturesRequestData;
import io.barnabas.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import io.barnabas.common.message.UpdateFeaturesResponseData;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataBroker;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.CoordinationEnvironment;
import io.barnabas.coordination.CoordinationThreads;
import io.barnabas.coordination.TopicAdminConfig;
import io.barnabas.coordination.broker.StoreClusterCoordination;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.memory.NoRegistrationMemory;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.coordination.znode.PersistentZNodes;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.BrokerStart;
import io.barnabas.metadata.EndPoint;
import io.barnabas.metadata.ReplicaAssignment;
import io.barnabas.metadata.TopicAssignment;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.handler.FakeContext;
import io.barnabas.server.handler.admin.UpdateFeaturesHandler;
import io.barnabas.server.metadata.MetadataCache;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Brokers on the store in memory, which answers at once. */
class ClusterFeaturesTest {
    private final InMemoryMetadataServer server = new InMemoryMetadataServer(Runnable::run, () -> 0);
    private final List<Runnable> periodicChecks = new ArrayList<>();
    private final ScheduledExecutorService scheduler = new ScheduledThreadPoolExecutor(1) {
        @Override
        public ScheduledFuture<?> scheduleWithFixedDelay(Runnable check, long first, long delay, TimeUnit unit) {
            periodicChecks.add(check);
            return super.scheduleWithFixedDelay(check, first, delay, unit);
        }
    };
    private final MetadataCache metadata = new MetadataCache();
    private final List<AutoCloseable> open = new ArrayList<>();
    private boolean createsCluster;

    private record Started(ClusterCoordination coordination, ClusterFeatures features) {
        boolean isOn() {
            return features.isOn(CONSUMER_GROUPS);
        }

        String refusal() {
            ApiException refused = assertThrows(ApiException.class, () -> features.throwIfOff(CONSUMER_GROUPS, "c"));
            assertEquals(Errors.UNSUPPORTED_VERSION, refused.error());
            return refused.getMessage();
        }

        /** Returns the error message, or null. */
        String update(int level, int upgradeType) {
            return update(CONSUMER_GROUPS, level, upgradeType);
        }

        String update(ClusterFeature feature, int level, int upgradeType) {
            FeatureUpdateKey update = new FeatureUpdateKey()
                    .setFeature(feature.featureName())
                    .setMaxVersionLevel((short) level)
                    .setUpgradeType((byte) upgradeType);
            UpdateFeaturesResponseData response = new FakeContext(ApiKeys.UPDATE_FEATURES, 1)
                    .handledBy(
                            new UpdateFeaturesHandler(() -> true, features),
                            new UpdateFeaturesRequestData().setFeatureUpdates(List.of(update)))
                    .awaited()
                    .response();
            return response.results().get(0).errorMessage();
        }
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : open) {
            each.close();
        }
        scheduler.shutdownNow();
    }

    private MetadataStore connect() {
        MetadataStore store = server.connect();
        open.add(store);
        return store;
    }

    private static BrokerRegistration registration(int id) {
        EndPoint endPoint = new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "host" + id, 9092);
        return new BrokerRegistration(id, List.of(endPoint), Optional.empty(), -1, 0, BrokerRegistration.NO_EPOCH);
    }

    private Started start(int id, String... settings) {
        Map<String, String> all = new HashMap<>(Map.of("zookeeper.connect", "localhost:2181"));
        Stream.of(settings).map(each -> each.split("=")).forEach(pair -> all.put(pair[0], pair[1]));
        KafkaConfig config = KafkaConfig.of(all);
        CoordinationThreads threads = name -> Executors.newSingleThreadScheduledExecutor();
        ClusterCoordination coordination = new StoreClusterCoordination(
                connect(),
                new CoordinationEnvironment(
                        Time.SYSTEM,
                        bound -> 0,
                        Uuid::randomUuid,
                        null,
                        new NoRegistrationMemory(),
                        threads,
                        new Metrics()),
                new TopicAdminConfig(1, (short) 1, true, (topic, configs) -> {}));
        open.add(coordination);
        if (createsCluster) {
            coordination.clusterId(FeatureLevels.ofNewCluster(config));
        }
        coordination
                .registerBroker(registration(id), new BrokerStart(1, List.of(), ClusterFeature.offeredWith(config)))
                .join();
        ClusterFeatures features = new ClusterFeatures(config, coordination, metadata, scheduler, Time.SYSTEM);
        features.start((feature, ids) -> {});
        features.loaded().join();
        return new Started(coordination, features);
    }

    /** Registers a broker as Apache Kafka does. Closing the result ends it. */
    private MetadataStore startApache(int id) {
        MetadataStore store = connect();
        StoreFutures.createMissing(store, PersistentZNodes.paths()).join();
        store.multi(List.of(Write.createEphemeral(BrokerIdZNode.path(id), BrokerIdZNode.encode(registration(id)))))
                .join();
        return store;
    }

    @Test
    void shouldBeOnInANewClusterBeforeItServesAndLeaveApachesZNodesAlone() {
        // When
        Started broker = start(1);

        // Then
        assertTrue(broker.isOn());
        MetadataStore store = connect();
        assertEquals(List.of(), store.children("/config/changes").join());
        assertEquals(List.of(), store.children("/brokers/topics").join());
        assertEquals(Optional.empty(), store.exists("/feature", null).join());
    }

    @Test
    void shouldGoOnWhenTheLastBrokerOfApacheIsReplaced() {
        // Given
        MetadataStore apache = startApache(2);
        Started first = start(1);
        assertEquals("The feature group.version is off, because broker 2 runs Apache Kafka.", first.refusal());
        assertEquals("The feature needs all brokers, but broker 2 runs Apache Kafka.", first.update(1, 1));

        // When
        apache.close();
        Started second = start(2);

        // Then
        assertTrue(second.isOn());
        assertTrue(first.isOn());
    }

    @Test
    void shouldNotTakeABrokerThatWentBackToApacheForOurs() {
        // Given
        start(2, "inter.broker.protocol.version=3.4").coordination().close();
        startApache(2);

        // Then
        assertTrue(start(1).refusal().contains("broker 2 runs Apache Kafka"));
    }

    @Test
    void shouldWaitForABrokerThatIsDownAndHasReplicas() {
        // Given
        MetadataStore apache = startApache(2);
        TopicAssignment topic = new TopicAssignment(
                "t", Optional.empty(), Map.of(0, new ReplicaAssignment(List.of(1, 2), List.of(), List.of())));
        apache.multi(List.of(Write.create(TopicZNode.path("t"), TopicZNode.encode(topic))))
                .join();
        apache.close();

        // Then
        assertTrue(start(1).refusal().contains("broker 2 is down and has a replica of t"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"inter.broker.protocol.version=3.4", "group.coordinator.rebalance.protocols=classic"})
    void shouldStayOffWhileABrokerDoesNotOfferIt(String setting) {
        // Given
        Started old = start(2, setting);

        // Then
        assertTrue(start(1).refusal().contains("broker 2 does not offer it"));
        assertFalse(old.isOn());
    }

    @Test
    void shouldStayOnButNotInABrokerWithAnOldProtocol() {
        // Given
        Started first = start(1);

        // When
        startApache(3);
        Started old = start(2, "inter.broker.protocol.version=3.4");

        // Then
        assertTrue(first.isOn());
        assertFalse(old.isOn());
    }

    @Test
    void shouldStayDisabledUntilItIsUpgraded() {
        // Given
        Started first = start(1);
        assertEquals("The feature has level 1, so this is not an upgrade.", first.update(0, 1));
        assertEquals("The feature has the levels 0 to 1.", first.update(2, 1));

        // When
        assertNull(first.update(0, 2));
        Started second = start(2);

        // Then
        assertTrue(first.refusal().contains("it was disabled"));
        assertTrue(second.refusal().contains("kafka-features.sh upgrade --feature group.version=1"));
        assertNull(second.update(1, 1));
        assertTrue(first.isOn());
    }

    @Test
    void shouldStartANewClusterWithTransactionVersion2UntilABrokerOfApacheJoins() throws Exception {
        // When / Then
        createsCluster = true;
        Started broker = start(1);
        assertEquals(2, broker.features().levels().of(TRANSACTIONS));

        // When / Then
        startApache(2);
        announce(1, 2);
        assertEquals("broker 2 runs Apache Kafka", broker.features().levels().transactionsObstacle());
        assertFalse(start(3).features().isOn(TRANSACTIONS));
    }

    @Test
    void shouldKeepTheLevelOfAClusterThatABrokerWithoutTheFeatureHasCreated() {
        createsCluster = true;
        Started old = start(1, "inter.broker.protocol.version=3.4");
        old.coordination().close();

        FeatureLevels levels = start(1).features().levels();

        assertEquals(0, levels.of(TRANSACTIONS));
        assertNull(levels.transactionsObstacle());
    }

    @Test
    void shouldLeaveTransactionsToTheOperatorAndWaitForAllBrokers() {
        // Given
        Started broker = start(1);
        MetadataStore apache = startApache(2);

        // Then
        assertFalse(broker.features().isOn(TRANSACTIONS));
        assertEquals(
                "The feature needs all brokers, but broker 2 runs Apache Kafka.", broker.update(TRANSACTIONS, 2, 1));

        // When, then
        apache.close();
        assertNull(broker.update(TRANSACTIONS, 2, 1));
        assertEquals(2, start(2).features().levels().of(TRANSACTIONS));
    }

    @Test
    void shouldRaiseTheEpochAboveThatOfALostZooKeeperEvenIfTheLevelStays() {
        // Given
        Map<String, String> backup = Map.of("epoch", "1", "transaction.version", "0");
        Map<String, String> lost = FeatureLevels.change(backup, Map.of(TRANSACTIONS, (short) 2), 1_000);

        // When
        Map<String, String> restored = FeatureLevels.change(backup, Map.of(TRANSACTIONS, (short) 0), 2_000);
        Map<String, String> withLateClock = FeatureLevels.change(restored, Map.of(TRANSACTIONS, (short) 0), 5);

        // Then
        assertEquals(
                List.of(1_000L, 2_000L, 2_001L),
                Stream.of(lost, restored, withLateClock)
                        .map(stored -> FeatureLevels.decode(stored).epoch())
                        .toList());
        assertEquals(5, FeatureLevels.decode(withLateClock).transactionsTimeMs());
    }

    @Test
    void shouldSwitchTransactionsOffWhenABrokerOfApacheJoins() throws Exception {
        // Given
        Started broker = start(1);
        broker.update(TRANSACTIONS, 2, 1);
        announce(1);
        FeatureLevels before = broker.features().levels();
        assertEquals(2, before.of(TRANSACTIONS));

        // When
        startApache(2);
        announce(1, 2);

        // Then
        FeatureLevels after = broker.features().levels();
        assertEquals(0, after.of(TRANSACTIONS));
        assertTrue(after.transactionsEpoch() > before.epoch());
        assertEquals("broker 2 runs Apache Kafka", after.transactionsObstacle());
        assertTrue(broker.isOn());

        // When the operator accepts it, then
        assertNull(broker.update(TRANSACTIONS, 0, 2));
        assertNull(broker.features().levels().transactionsObstacle());
    }

    @Test
    void shouldSwitchTransactionsOffWhenApacheTakesAnIdThatWasNeverAnnouncedAsGone() throws Exception {
        // Given
        Started broker = start(1);
        Started replaced = start(2);
        broker.update(TRANSACTIONS, 2, 1);
        announce(1, 2);

        // When our broker restarts, then
        replaced.coordination().close();
        periodicChecks.get(0).run();
        replaced = start(2);
        periodicChecks.get(0).run();
        assertTrue(broker.features().isOn(TRANSACTIONS));

        // When, then
        replaced.coordination().close();
        startApache(2);
        announce(1, 2);
        periodicChecks.get(0).run();
        assertFalse(broker.features().isOn(TRANSACTIONS));
    }

    /** Sends the live brokers as the controller does, and waits for the check that follows. */
    private void announce(Integer... ids) throws Exception {
        metadata.update(new UpdateMetadataRequestData()
                .setLiveBrokers(Stream.of(ids)
                        .map(id -> new UpdateMetadataBroker().setId(id))
                        .toList()));
        scheduler.submit(() -> {}).get();
    }
}
