package io.barnabas.coordination.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.Controller;
import io.barnabas.coordination.EncryptionRules;
import io.barnabas.coordination.EncryptionRules.Limits;
import io.barnabas.coordination.TopicAdmin.NewPartitions;
import io.barnabas.coordination.TopicAdmin.NewTopic;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.BrokerStart;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.Tiering;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests where encryption can be turned on, and where encrypted replicas are placed. Runs with ZooKeeper and with the in-memory store. */
abstract class EncryptionContract extends ControllerFixture {
    private static final Map<String, String> ENCRYPTED = Map.of(EncryptionRules.SETTING, "true");
    private static final Map<String, String> PLAIN = Map.of(EncryptionRules.SETTING, "false");

    private ClusterCoordination joinWithKey(int id) {
        return join(id, new BrokerStart(1, List.of(), List.of(EncryptionRules.FEATURE)));
    }

    /** Closing the result stops the broker. */
    private MetadataStore joinAsApache(int id) {
        MetadataStore store = connect();
        byte[] data = BrokerIdZNode.encode(ClusterFixture.broker(id));
        Await.value(store.multi(List.of(Write.createEphemeral(BrokerIdZNode.path(id), data))));
        return store;
    }

    private void set(ConfigEntity entity, Map<String, String> configs) {
        Await.value(clusters.get(0).configStore().alter(entity, present -> configs));
    }

    /** Returns the error with its message, or NONE. */
    private static String outcome(CompletableFuture<?> result) {
        return Await.value(result.handle((done, thrown) -> thrown == null
                ? "NONE"
                : Errors.forException(thrown) + " " + Futures.cause(thrown).getMessage()));
    }

    private String create(NewTopic topic, boolean validateOnly) {
        return outcome(clusters.get(0)
                .topicAdmin()
                .createTopics(List.of(topic), validateOnly)
                .get(topic.name()));
    }

    private String create(String name, int replicas, Map<String, String> configs) {
        return create(new NewTopic(name, 6, (short) replicas, Map.of(), configs), false);
    }

    private String createOn(String name, Integer... replicas) {
        return create(new NewTopic(name, -1, (short) -1, Map.of(0, List.of(replicas)), Map.of()), false);
    }

    private String extend(String name, int count, Optional<List<List<Integer>>> replicas) {
        return outcome(clusters.get(0)
                .topicAdmin()
                .createPartitions(List.of(new NewPartitions(name, count, replicas)), false)
                .get(name));
    }

    private String change(ConfigEntity entity, Map<String, String> before, Map<String, String> after) {
        return outcome(clusters.get(0).encryptionRules().checkChange(entity, before, after));
    }

    private Set<Integer> brokersOf(MetadataStore store, String topic) {
        return TopicZNode.decode(
                        topic, Await.value(store.get(TopicZNode.path(topic))).data())
                .partitions()
                .values()
                .stream()
                .flatMap(partition -> partition.replicas().stream())
                .collect(Collectors.toSet());
    }

    private static void assertRefused(Errors error, String reason, String outcome) {
        assertTrue(outcome.startsWith(error.name()) && outcome.contains(reason), outcome);
    }

    private void assertCannotTurnOn(String reason) {
        NewTopic topic = new NewTopic("new", 1, (short) 1, Map.of(), ENCRYPTED);
        assertRefused(Errors.INVALID_CONFIG, reason, create(topic, true));
        assertRefused(Errors.INVALID_CONFIG, reason, create(topic, false));
        assertRefused(Errors.INVALID_CONFIG, reason, change(ConfigEntity.defaultBroker(), Map.of(), ENCRYPTED));
        assertRefused(Errors.INVALID_CONFIG, reason, change(ConfigEntity.topic("t"), PLAIN, ENCRYPTED));
    }

    @Test
    void shouldTurnEncryptionOnOnlyIfAllBrokersCanEncrypt() {
        joinWithKey(0);
        ClusterCoordination withoutKey = join(1);
        assertCannotTurnOn("broker 1 has no master key");

        withoutKey.close();
        assertEquals("NONE", create("first", 1, ENCRYPTED));

        joinWithKey(2).close();
        MetadataStore apache = joinAsApache(2);
        assertCannotTurnOn("broker 2 runs Apache Kafka");

        apache.close();
        assertEquals("NONE", createOn("t", 0, 3));
        assertCannotTurnOn("broker 3 is down");

        joinWithKey(3).close();
        assertEquals("NONE", change(ConfigEntity.defaultBroker(), Map.of(), ENCRYPTED));
    }

    @Test
    void shouldRefuseEncryptionWithTieredStorageWhicheverComesFirst() {
        joinWithKey(0);
        ConfigEntity topic = ConfigEntity.topic("t");

        assertRefused(Errors.INVALID_CONFIG, "The topic t would have both.", create("t", 1, tiered(ENCRYPTED)));
        assertRefused(Errors.INVALID_CONFIG, "would have both", change(topic, ENCRYPTED, tiered(ENCRYPTED)));
        assertRefused(Errors.INVALID_CONFIG, "would have both", change(topic, tiered(Map.of()), tiered(ENCRYPTED)));
        assertEquals("NONE", change(topic, Map.of(), tiered(Map.of())));
        // A topic that has both already can be changed, and repaired.
        assertEquals("NONE", change(topic, tiered(ENCRYPTED), tiered(ENCRYPTED)));
        assertEquals("NONE", change(topic, tiered(ENCRYPTED), tiered(PLAIN)));
    }

    @Test
    void shouldRefuseADefaultOfEncryptionForTieredTopics() {
        // Given
        joinWithKey(0);
        ConfigEntity topic = ConfigEntity.topic("t");
        assertEquals("NONE", create("t", 1, tiered(Map.of())));
        assertEquals("NONE", create("exempt", 1, tiered(PLAIN)));
        assertEquals("NONE", create("local", 1, Map.of()));

        // When / Then
        assertRefused(
                Errors.INVALID_CONFIG,
                "for the tiered topics: t.",
                change(ConfigEntity.defaultBroker(), Map.of(), ENCRYPTED));
        set(topic, tiered(PLAIN));
        assertEquals("NONE", change(ConfigEntity.defaultBroker(), Map.of(), ENCRYPTED));

        // When
        set(ConfigEntity.defaultBroker(), ENCRYPTED);

        // Then
        String reason = "encryption is the cluster's default";
        assertRefused(Errors.INVALID_CONFIG, reason, create("new", 1, tiered(Map.of())));
        assertRefused(Errors.INVALID_CONFIG, reason, change(topic, tiered(PLAIN), tiered(Map.of())));
        assertRefused(Errors.INVALID_CONFIG, reason, change(ConfigEntity.topic("local"), Map.of(), tiered(Map.of())));
        assertEquals("NONE", create("new", 1, tiered(PLAIN)));
    }

    private static Map<String, String> tiered(Map<String, String> configs) {
        Map<String, String> all = new HashMap<>(configs);
        all.put(Tiering.TOPIC_SETTING, "true");
        return all;
    }

    @Test
    void shouldCheckOnlyChangesThatTurnEncryptionOn() {
        joinWithKey(0);
        joinAsApache(1);
        ConfigEntity topic = ConfigEntity.topic("t");
        assertEquals("NONE", change(topic, PLAIN, Map.of()));

        set(ConfigEntity.defaultBroker(), ENCRYPTED);

        assertRefused(Errors.INVALID_CONFIG, "broker 1 runs Apache Kafka", change(topic, PLAIN, Map.of()));
        assertEquals("NONE", change(topic, ENCRYPTED, ENCRYPTED));
        assertEquals("NONE", change(topic, ENCRYPTED, PLAIN));
        assertEquals("NONE", change(topic, Map.of(), PLAIN));
        assertEquals("NONE", change(ConfigEntity.defaultBroker(), ENCRYPTED, Map.of()));
    }

    @Test
    void shouldPlaceNoEncryptedReplicaOnABrokerThatJoinsLater() {
        // Given
        MetadataStore store = connect();
        joinWithKey(0);
        joinWithKey(1);
        assertEquals("NONE", create("own", 2, ENCRYPTED));
        joinAsApache(2);
        join(3);
        String apache = "broker 2 runs Apache Kafka";

        // When / Then
        assertRefused(Errors.INVALID_REPLICA_ASSIGNMENT, apache, extend("own", 7, Optional.of(List.of(List.of(0, 2)))));
        assertEquals("NONE", extend("own", 12, Optional.empty()));
        assertEquals(Set.of(0, 1), brokersOf(store, "own"));
        assertEquals("NONE", create("earlier", 4, Map.of()));

        // When
        set(ConfigEntity.defaultBroker(), ENCRYPTED);

        // Then
        assertEquals("NONE", create("later", 2, Map.of()));
        assertEquals(Set.of(0, 1), brokersOf(store, "later"));
        assertRefused(Errors.INVALID_REPLICATION_FACTOR, apache, create("large", 3, Map.of()));
        assertRefused(Errors.INVALID_REPLICA_ASSIGNMENT, apache, createOn("manual", 0, 2));
        assertRefused(Errors.INVALID_REPLICA_ASSIGNMENT, "broker 9 is down", createOn("manual", 9));
        assertEquals("NONE", create("plain", 4, PLAIN));
        assertEquals(
                new Limits(Set.of("own", "earlier"), Map.of(2, apache, 3, "broker 3 has no master key")),
                Await.value(clusters.get(0)
                        .encryptionRules()
                        .limits(List.of("own", "earlier", "plain"), List.of(0, 1, 2, 3))));
    }

    @Test
    void shouldNotReassignAnEncryptedPartitionToABrokerThatCannotEncrypt() {
        // Given
        Controller controller = controllerOfT();
        joinWithKey(3);
        Await.until("all are known", () -> brokers.reachable.containsKey(3));
        set(ConfigEntity.topic("t"), ENCRYPTED);
        Function<List<Integer>, String> reassign = replicas -> {
            var answer = Await.value(controller.alterPartitionReassignments(reassign(replicas)))
                    .responses()
                    .get(0)
                    .partitions()
                    .get(0);
            return Errors.forCode(answer.errorCode()) + " " + answer.errorMessage();
        };

        // When / Then
        assertRefused(Errors.INVALID_REPLICA_ASSIGNMENT, "broker 2 has no master key", reassign.apply(List.of(0, 2)));
        assertEquals("[]", list(controller));
        // Broker 0 has no key either, but it has its replica already.
        assertEquals("NONE null", reassign.apply(List.of(0, 3)));
        assertEquals("NONE null", reassign.apply(null));
    }
}
