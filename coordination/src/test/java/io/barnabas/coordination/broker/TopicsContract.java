package io.barnabas.coordination.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.message.LeaderAndIsrRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.Controller;
import io.barnabas.coordination.TopicAdmin;
import io.barnabas.coordination.TopicAdmin.NewPartitions;
import io.barnabas.coordination.TopicAdmin.NewTopic;
import io.barnabas.coordination.memory.NoRegistrationMemory;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.metadata.Tiering;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests topics from their creation to their deletion. */
abstract class TopicsContract extends ClusterFixture {
    @Test
    void shouldServeATopicFromItsCreationToItsDeletion() {
        // Given
        MetadataStore store = connect();
        ClusterCoordination cluster = join(store, new NoRegistrationMemory());
        Controller controller = startBroker(cluster, 0);
        Await.until("elected", controller::isActive);
        Await.until("told of itself", () -> brokers.metadata.containsKey(0));

        // When
        Map<String, String> settings = Map.of("retention.ms", "5", "confluent.key.schema.validation", "true");
        var created = only(cluster.topicAdmin()
                .createTopics(List.of(new NewTopic("orders", 3, (short) 1, Map.of(), settings)), false));

        // Then
        Await.until("orders is known", () -> brokers.knows(0, "orders", 3));
        assertEquals(3, created.numPartitions());
        assertEquals(
                "{\"partitions\":{\"0\":[0],\"1\":[0],\"2\":[0]},\"topic_id\":\"" + created.topicId()
                        + "\",\"adding_replicas\":{},\"removing_replicas\":{},\"version\":3}",
                text(store, "/brokers/topics/orders"));
        assertEquals("{\"version\":1,\"config\":{\"retention.ms\":\"5\"}}", text(store, "/config/topics/orders"));
        assertEquals(
                "{\"version\":1,\"topic_id\":\"" + created.topicId()
                        + "\",\"config\":{\"confluent.key.schema.validation\":\"true\"}}",
                text(store, "/barnabas/topic_config/orders"));
        assertEquals(
                "{\"controller_epoch\":1,\"leader\":0,\"version\":1,\"leader_epoch\":0,\"isr\":[0]}",
                text(store, "/brokers/topics/orders/partitions/2/state"));
        assertEquals("1", text(store, "/controller_epoch"));
        assertEquals("{\"features\":{},\"version\":2,\"status\":1}", text(store, "/feature"));

        // When
        Await.value(cluster.topicAdmin()
                .createPartitions(List.of(new NewPartitions("orders", 5, Optional.empty())), false)
                .get("orders"));

        // Then
        Await.until("orders has grown", () -> brokers.knows(0, "orders", 5));

        // When
        assertEquals(Optional.of(created.topicId()), only(cluster.topicAdmin().deleteTopics(List.of("orders"))));

        // Then
        Await.until("orders is forgotten", () -> brokers.knows(0, "orders", 0));
        for (String path : List.of(
                "/brokers/topics/orders",
                "/config/topics/orders",
                "/barnabas/topic_config/orders",
                "/admin/delete_topics/orders")) {
            Await.until(path + " is gone", () -> Await.value(store.exists(path, null))
                    .isEmpty());
        }
    }

    @Test
    void shouldReplaceTheSettingsThatADeletedTopicHasLeft() {
        // Given
        MetadataStore store = connect();
        ClusterCoordination cluster = join(store, new NoRegistrationMemory());
        Await.value(cluster.registerBroker(broker(0), CLEAN));
        byte[] left = ConfigZNode.encode(Map.of("retention.ms", "1"));
        Await.value(store.multi(List.of(Write.create("/config/topics/t", left))));

        // When: two clients create it at once
        List<CompletableFuture<String>> outcomes = Stream.of("100", "200")
                .map(ms -> cluster.topicAdmin()
                        .createTopics(
                                List.of(new NewTopic("t", 1, (short) 1, Map.of(), Map.of("segment.ms", ms))), false)
                        .get("t")
                        .handle((created, thrown) -> thrown == null
                                ? ms
                                : Errors.forException(thrown).name()))
                .toList();

        // Then
        List<String> results = outcomes.stream().map(Await::value).sorted().toList();
        assertEquals(
                "{\"version\":1,\"config\":{\"segment.ms\":\"" + results.get(0) + "\"}}",
                text(store, "/config/topics/t"));
        assertEquals("TOPIC_ALREADY_EXISTS", results.get(1));
        assertEquals(1, Await.value(store.children("/config/changes")).size());
    }

    @Test
    void shouldNotCreateATopicThatALeftOverMarkWouldDelete() {
        // Given
        MetadataStore store = connect();
        ClusterCoordination cluster = join(store, new NoRegistrationMemory());
        Await.value(cluster.registerBroker(broker(0), CLEAN));
        Await.value(store.multi(List.of(Write.create("/admin/delete_topics/t", null))));

        // When
        var outcomes = cluster.topicAdmin().createTopics(List.of(topic("t", 1, 1)), false);

        // Then
        assertEquals("Topic 't' is marked for deletion.", refusal(outcomes).getMessage());
    }

    @Test
    void shouldTellAllOfAThousandPartitionsInOneRequestEach() {
        // Given
        ClusterCoordination cluster = join(connect(), new NoRegistrationMemory());
        Controller controller = startBroker(cluster, 0);
        Await.until("elected", controller::isActive);
        Await.until("told of itself", () -> brokers.metadata.containsKey(0));
        brokers.clear();

        // When
        only(cluster.topicAdmin().createTopics(List.of(topic("many", 1000, 1)), false));

        // Then
        Await.until("all known", () -> brokers.knows(0, "many", 1000));
        assertEquals(
                1,
                brokers.sent().stream()
                        .filter(r -> r instanceof LeaderAndIsrRequestData)
                        .count());
        assertEquals(
                1,
                brokers.sent().stream()
                        .filter(r -> r instanceof UpdateMetadataRequestData)
                        .count());
    }

    @ParameterizedTest
    @ValueSource(strings = {Tiering.COPY_DISABLE, Tiering.DELETE_ON_DISABLE})
    void shouldCreateATopicThatCanLeaveTheTierOnlyWithoutApachesBrokers(String setting) {
        // Given
        ClusterCoordination cluster = join(connect(), new NoRegistrationMemory());
        Await.value(cluster.registerBroker(broker(0), CLEAN));
        TopicAdmin admin = cluster.topicAdmin();
        only(admin.createTopics(List.of(new NewTopic("ours", 1, (short) 1, Map.of(), Map.of(setting, "true"))), false));

        // When
        Write apache = Write.createEphemeral(BrokerIdZNode.path(1), BrokerIdZNode.encode(broker(1)));
        Await.value(connect().multi(List.of(apache)));
        var outcomes = admin.createTopics(
                List.of(
                        new NewTopic("on", 1, (short) 1, Map.of(), Map.of(setting, "true")),
                        new NewTopic("off", 1, (short) 1, Map.of(), Map.of(setting, "false"))),
                false);

        // Then
        ApiException refusal = refusal(Map.of("on", outcomes.get("on")));
        assertEquals(Errors.INVALID_CONFIG, refusal.error());
        assertTrue(refusal.getMessage().endsWith("while broker 1 runs Apache Kafka."), refusal.getMessage());
        Await.value(outcomes.get("off"));
        assertEquals(Set.of("ours", "off"), Set.copyOf(Await.value(connect().children("/brokers/topics"))));
    }

    @Test
    void shouldRefuseTopicsWithKafkasTexts() {
        // Given
        ClusterCoordination cluster = join(connect(), new NoRegistrationMemory());
        Await.value(cluster.registerBroker(broker(0), CLEAN));
        TopicAdmin admin = cluster.topicAdmin();
        only(admin.createTopics(List.of(topic("a.b", 6, 1)), false));

        // Then
        Map<String, NewTopic> refused = new TreeMap<>();
        refused.put("TOPIC_ALREADY_EXISTS Topic 'a.b' already exists.", topic("a.b", 1, 1));
        refused.put(
                "INVALID_REPLICATION_FACTOR Replication factor: 3 larger than available brokers: 1.", topic("t", 1, 3));
        refused.put("INVALID_REPLICATION_FACTOR Replication factor must be larger than 0.", topic("t", 1, 0));
        refused.put("INVALID_PARTITIONS Number of partitions must be larger than 0.", topic("t", 0, 1));
        refused.put("INVALID_TOPIC_EXCEPTION Topic 'a_b' collides with existing topics: a.b", topic("a_b", 1, 1));
        refused.put("INVALID_TOPIC_EXCEPTION Topic name is invalid: '..' is not allowed", topic("..", 1, 1));
        refused.put(
                "INVALID_TOPIC_EXCEPTION Topic name is invalid: 'a,b' contains one or more characters other than ASCII"
                        + " alphanumerics, '.', '_' and '-'",
                topic("a,b", 1, 1));
        refused.put(
                "INVALID_CONFIG Unknown topic config name: no.such.config",
                new NewTopic("t", 1, (short) 1, Map.of(), Map.of("no.such.config", "1")));
        refused.forEach((expected, topic) -> {
            ApiException thrown = refusal(admin.createTopics(List.of(topic), false));
            assertEquals(expected, thrown.error() + " " + thrown.getMessage());
        });
        assertEquals(
                "Topic already has 6 partitions.",
                refusal(admin.createPartitions(List.of(new NewPartitions("a.b", 6, Optional.empty())), false))
                        .getMessage());
        assertEquals(
                "Topic currently has 6 partitions, which is higher than the requested 3.",
                refusal(admin.createPartitions(List.of(new NewPartitions("a.b", 3, Optional.empty())), false))
                        .getMessage());
        assertEquals(
                Errors.UNKNOWN_TOPIC_OR_PARTITION,
                refusal(admin.deleteTopics(List.of("nosuch"))).error());
        assertEquals(
                2,
                only(admin.createTopics(List.of(topic("defaults", -1, -1)), true))
                        .numPartitions());
        assertEquals(
                2,
                only(admin.createTopics(List.of(topic("defaults", -1, -1)), false))
                        .numPartitions());
    }
}
