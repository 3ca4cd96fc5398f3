package io.barnabas.tests.integration.plugins;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerOfProduct;
import io.barnabas.tests.integration.Product;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A broker of either product with an authorizer, both policies and a quota callback. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class RequestPluginChecks {
    static final Duration LIMIT = Duration.ofSeconds(60);
    private static final ConfigResource BROKER = new ConfigResource(ConfigResource.Type.BROKER, "0");

    BrokerOfProduct broker;
    Admin admin;

    abstract Product product();

    List<String> furtherSettings() {
        return List.of();
    }

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path work) {
        Stream<String> settings = Stream.of(
                "broker.id=0",
                "num.partitions=2",
                "auto.create.topics.enable=true",
                "authorizer.class.name=com.example.plugins.PrefixAuthorizer",
                "allow.everyone.if.no.acl.found=true",
                "create.topic.policy.class.name=com.example.plugins.EchoPolicy",
                "alter.config.policy.class.name=com.example.plugins.EchoPolicy",
                "example.vetoed.word=vetoed",
                "client.quota.callback.class=com.example.plugins.TeamQuotas");
        broker = BrokerOfProduct.start(
                product(),
                work,
                PluginJars.examples(work),
                Stream.concat(settings, furtherSettings().stream()).toArray(String[]::new));
        admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrap()));
    }

    @AfterAll
    void stop() {
        if (broker != null) {
            admin.close(Duration.ZERO);
            broker.close();
        }
    }

    static Throwable failure(Future<?> outcome) throws InterruptedException {
        try {
            outcome.get();
            return null;
        } catch (ExecutionException e) {
            return e.getCause();
        }
    }

    KafkaProducer<String, String> producer(String clientId) {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", broker.bootstrap(), "client.id", clientId, "enable.idempotence", "false");
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    Throwable write(String clientId, String topic) throws InterruptedException {
        try (var producer = producer(clientId)) {
            return failure(producer.send(new ProducerRecord<>(topic, 0, null, "value")));
        }
    }

    Throwable create(NewTopic topic) throws InterruptedException {
        return failure(admin.createTopics(List.of(topic)).all());
    }

    private Throwable alter(ConfigResource resource, OpType type, String key, String value)
            throws InterruptedException {
        return failure(admin.incrementalAlterConfigs(
                        Map.of(resource, List.of(new AlterConfigOp(new ConfigEntry(key, value), type))))
                .all());
    }

    private static String veto(Throwable failure) {
        return assertInstanceOf(PolicyViolationException.class, failure).getMessage();
    }

    @Test
    void shouldServeAGroupThatTheAuthorizerAllows() throws Exception {
        // Given
        assertNull(write("app", "orders"));
        Map<String, Object> settings =
                Map.of("bootstrap.servers", broker.bootstrap(), "group.id", "billing", "auto.offset.reset", "earliest");

        // When
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            Await.until("a record", LIMIT, () -> !consumer.poll(Duration.ofMillis(100))
                    .isEmpty());
            consumer.commitSync();
        }

        // Then
        assertEquals(
                "billing",
                admin.listConsumerGroups().all().get().iterator().next().groupId());
        var offsets = admin.listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata();
        assertEquals(1, offsets.get().get(new TopicPartition("orders", 0)).offset());
    }

    @Test
    void shouldGiveTheAuthorizerApachesContext() throws Exception {
        assertNull(write("apache-kafka-java-on-SSL", "context"));
        assertInstanceOf(TopicAuthorizationException.class, write("apache-kafka-java-on-PLAINTEXT", "context"));
    }

    @Test
    void shouldChangeAclsThroughTheAuthorizer() throws Exception {
        // Given
        ResourcePattern topic = new ResourcePattern(ResourceType.TOPIC, "guarded", PatternType.LITERAL);
        AccessControlEntry entry = new AccessControlEntry("User:bob", "*", AclOperation.WRITE, AclPermissionType.ALLOW);
        AclBinding acl = new AclBinding(topic, entry);
        AclBinding invalid = new AclBinding(new ResourcePattern(ResourceType.CLUSTER, "x", PatternType.LITERAL), entry);

        // When
        var created = admin.createAcls(List.of(invalid, acl)).values();

        // Then
        assertInstanceOf(InvalidRequestException.class, failure(created.get(invalid)));
        assertNull(failure(created.get(acl)));
        assertEquals(
                List.of(acl),
                List.copyOf(admin.describeAcls(acl.toFilter()).values().get()));
        assertInstanceOf(TopicAuthorizationException.class, write("app", "guarded"));
        assertEquals(
                List.of(acl),
                List.copyOf(admin.deleteAcls(List.of(acl.toFilter())).all().get()));
        assertNull(write("app", "guarded"));
    }

    @Test
    void shouldReconfigureAPluginThatAcceptsTheChange() throws Exception {
        // Given
        assertInstanceOf(TopicAuthorizationException.class, write("app", "denied-topic"));

        // When
        Throwable refusal = alter(BROKER, OpType.SET, "example.denied.prefix", "k");
        assertNull(alter(BROKER, OpType.SET, "example.denied.prefix", "secret"));

        // Then
        assertInstanceOf(InvalidRequestException.class, refusal);
        assertTrue(refusal.getMessage().contains("This prefix would deny kafka-cluster"), refusal::getMessage);
        Await.until("the new prefix applies", LIMIT, () -> write("app", "secret-topic") != null);
        assertNull(write("app", "denied-topic"));
    }

    @Test
    void shouldAskThePolicyAboutEveryNewTopic() throws Exception {
        NewTopic withDefaults = new NewTopic("vetoed-a", Optional.empty(), Optional.empty());
        assertEquals("vetoed-a 2 1 null {}", veto(create(withDefaults)));
        assertEquals(
                "vetoed-b null null {0=[0]} {retention.ms=5}",
                veto(create(new NewTopic("vetoed-b", Map.of(0, List.of(0))).configs(Map.of("retention.ms", "5")))));
        veto(failure(admin.createTopics(List.of(withDefaults), new CreateTopicsOptions().validateOnly(true))
                .all()));

        var outcomes = admin.createTopics(List.of(withDefaults, new NewTopic("accepted", 1, (short) 1)))
                .values();
        veto(failure(outcomes.get("vetoed-a")));
        assertNull(failure(outcomes.get("accepted")));
    }

    @Test
    void shouldNotCreateAVetoedTopicAutomatically() throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", broker.bootstrap());
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            Await.until("the veto", LIMIT, () -> {
                try {
                    return !consumer.partitionsFor("vetoed-automatic").isEmpty();
                } catch (org.apache.kafka.common.KafkaException e) {
                    return e.getCause() instanceof PolicyViolationException;
                }
            });
        }
        assertFalse(admin.listTopics().names().get().contains("vetoed-automatic"));
    }

    @Test
    @SuppressWarnings("deprecation") // AlterConfigs.
    void shouldAskThePolicyAboutTheRequestedSettings() throws Exception {
        // Given
        assertNull(create(new NewTopic("settings", 1, (short) 1).configs(Map.of("cleanup.policy", "delete"))));
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "settings");
        Config all = new Config(Set.of(new ConfigEntry("cleanup.policy", "compact"), new ConfigEntry("flush.ms", "9")));

        // When, then
        assertNull(alter(topic, OpType.SET, "retention.ms", "77"));
        assertEquals(
                "TOPIC settings {cleanup.policy=compact}",
                veto(alter(topic, OpType.APPEND, "cleanup.policy", "compact")));
        assertEquals("TOPIC settings {cleanup.policy=null}", veto(alter(topic, OpType.DELETE, "cleanup.policy", null)));
        assertEquals(
                "TOPIC settings {cleanup.policy=compact, flush.ms=9}",
                veto(failure(admin.alterConfigs(Map.of(topic, all)).all())));
        assertEquals("BROKER 0 {log.retention.ms=9000}", veto(alter(BROKER, OpType.SET, "log.retention.ms", "9000")));
        Config stored = admin.describeConfigs(List.of(topic)).all().get().get(topic);
        assertEquals("77", stored.get("retention.ms").value());
        assertEquals("delete", stored.get("cleanup.policy").value());
    }

    @Test
    void shouldThrottleClientsThatShareTheTagsOfTheCallback() throws Exception {
        // Given
        assertNull(create(new NewTopic("red", 1, (short) 1)));
        ClientQuotaEntity team = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "red"));
        try (var first = producer("red-1");
                var second = producer("red-2");
                var other = producer("blue-1")) {
            assertFalse(isThrottledAfter(first, 1), "it has an answer without a limit");

            // When
            admin.alterClientQuotas(Collections.singleton(new ClientQuotaAlteration(
                            team, List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 10_000.0)))))
                    .all()
                    .get();

            // Then
            Await.until("the limit applies", LIMIT, () -> isThrottledAfter(first, 20_000));
            assertTrue(isThrottledAfter(second, 20_000), "it has used far less than a limit of its own");
            assertFalse(isThrottledAfter(other, 500_000));
        }
    }

    private static boolean isThrottledAfter(KafkaProducer<String, String> producer, int bytes)
            throws ExecutionException, InterruptedException {
        producer.send(new ProducerRecord<>("red", "x".repeat(bytes))).get();
        return throttleMs(producer) > 0;
    }

    static double throttleMs(KafkaProducer<String, String> producer) {
        return producer.metrics().entrySet().stream()
                .filter(metric -> metric.getKey().name().equals("produce-throttle-time-max"))
                .mapToDouble(metric -> (Double) metric.getValue().metricValue())
                .sum();
    }
}
