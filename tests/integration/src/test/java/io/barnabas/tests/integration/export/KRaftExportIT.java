package io.barnabas.tests.integration.export;

import static io.barnabas.tests.integration.ClusterAdmin.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.ApacheKafka;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.LocalCluster;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.RunningProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One broker with two log directories becomes Apache Kafka 4, with the settings that the plan prints. */
@Tag("slow")
class KRaftExportIT {

    private static final Duration LIMIT = LocalCluster.START_LIMIT;
    private static final String COMMAND = "kafka-kraft-export.sh";
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @TempDir
    Path work;

    private final int saslPort = Ports.free();
    private final List<RunningProcess> processes = new ArrayList<>();
    private LocalCluster cluster;
    private List<String> settings;
    private String file;

    @BeforeEach
    void startZooKeeper() {
        cluster = new LocalCluster(work);
        cluster.startZooKeeper();
        settings = List.of(
                "broker.id=1",
                "listeners=PLAINTEXT://" + cluster.bootstrap() + ",SASL_PLAINTEXT://127.0.0.1:" + saslPort,
                "log.dirs=" + work.resolve("a") + "," + work.resolve("b"),
                "zookeeper.connect=" + cluster.zooKeeperAddress(),
                "sasl.enabled.mechanisms=SCRAM-SHA-256",
                "listener.name.sasl_plaintext.scram-sha-256.sasl.jaas.config="
                        + "org.apache.kafka.common.security.scram.ScramLoginModule required;",
                "authorizer.class.name=kafka.security.authorizer.AclAuthorizer",
                "super.users=User:ANONYMOUS",
                "delegation.token.secret.key=key",
                "offsets.topic.replication.factor=1",
                "offsets.topic.num.partitions=1",
                "log.cleaner.dedupe.buffer.size=8388608");
        file = write("server.properties", settings);
    }

    @AfterEach
    void stop() {
        processes.forEach(RunningProcess::close);
        cluster.close();
    }

    @Test
    void shouldKeepRecordsOffsetsAndPermissionsInApacheKafka4() throws Exception {
        // Given
        RunningProcess broker = startOurs();
        fill();
        List<Object> before = describe();
        broker.terminate();

        // When
        PrintedPlan ofCluster = export();
        PrintedPlan ofBroker = command("--broker", file, "--execute");
        String address = "127.0.0.1:" + Ports.free();
        RunningProcess controller = launchKafka4(
                "controller",
                address,
                Stream.concat(
                        ofCluster.section("The server.properties").stream(), ofBroker.section("Set on each").stream()));
        RunningProcess apache = launchKafka4("broker", address, ofBroker.changed(settings).stream());
        controller.awaitLine("Kafka Server started", LIMIT);
        apache.awaitLine("Kafka Server started", LIMIT);

        // Then
        assertEquals(before, describe());
        send(ORDERS.topic(), "third");
        assertEquals(List.of("second", "third"), readFromCommittedOffset());
        var denied = assertThrows(ExecutionException.class, () -> send("orders-secret", "x"));
        assertInstanceOf(TopicAuthorizationException.class, denied.getCause());
        apache.killHard();
        assertFails(Installation.start(work, COMMAND, "--undo", "--broker", file, "--execute"), "KRaft has opened");
    }

    @Test
    @Tag("thorough")
    void shouldKeepBothProductsAwayUntilTheExportIsUndone() throws Exception {
        // Given
        RunningProcess broker = startOurs();
        fill();
        List<Object> before = describe();
        broker.terminate();

        // When
        export();
        assertFails(Installation.start(work, "kafka-server-start.sh", file), "has exported this cluster");
        assertFails(ApacheKafka.java("on-znodes", work, "kafka.Kafka", file), "ClusterIdZNode");
        command("--broker", file, "--execute");
        assertFails(Installation.start(work, "kafka-server-start.sh", file), "has converted this directory");
        command(
                "--undo",
                "--zookeeper",
                cluster.zooKeeperAddress(),
                "--lost",
                "1",
                "--controllers-deleted",
                "--execute");
        assertFails(ApacheKafka.java("on-directories", work, "kafka.Kafka", file), "version");
        command("--undo", "--broker", file, "--execute");
        startOurs();

        // Then
        assertEquals(before, describe());
        send(ORDERS.topic(), "third");
        assertEquals(List.of("second", "third"), readFromCommittedOffset());
    }

    private RunningProcess startOurs() {
        RunningProcess broker = Installation.start(work, "kafka-server-start.sh", file);
        processes.add(broker);
        broker.awaitLine("started (kafka.server.KafkaServer)", LIMIT);
        return broker;
    }

    private RunningProcess launchKafka4(String name, String controller, Stream<String> lines) {
        List<String> filled = lines.map(line -> line.replace("HOST:PORT", controller)
                        .replace(
                                "PATH/controller-ID",
                                work.resolve("kraft/controller-3000").toString())
                        .replace("node.id=ID", "node.id=3000")
                        .replace("THE_SAME_SECRET", "key"))
                .toList();
        RunningProcess process = ApacheKafka.java(
                name, work, List.of(), ApacheKafka.KRAFT_RELEASE, "kafka.Kafka", write(name + ".properties", filled));
        processes.add(process);
        return process;
    }

    private String write(String name, List<String> lines) {
        return Installation.write(work.resolve(name), lines.toArray(String[]::new))
                .toString();
    }

    private PrintedPlan export() {
        command("--check", "--broker", file, "--execute");
        String output = work.resolve("kraft").toString();
        return command(
                "--zookeeper", cluster.zooKeeperAddress(), "--output", output, "--controller-ids", "3000", "--execute");
    }

    private PrintedPlan command(String... arguments) {
        RunningProcess run = Installation.run(work, COMMAND, arguments);
        assertEquals(0, run.awaitExit(LIMIT), run::transcript);
        return new PrintedPlan(run.out());
    }

    private void assertFails(RunningProcess process, String cause) {
        processes.add(process);
        assertNotEquals(0, process.awaitExit(LIMIT), process::transcript);
        assertTrue(process.said(cause), process::transcript);
    }

    private void fill() throws Exception {
        try (Admin admin = admin()) {
            get(admin.createTopics(List.of(
                            new NewTopic(ORDERS.topic(), 2, (short) 1)
                                    .configs(Map.of("retention.ms", "-1", "segment.bytes", "5000")),
                            new NewTopic("orders-secret", 1, (short) 1)))
                    .all());
            get(admin.createAcls(List.of(
                            acl(ResourceType.TOPIC, "orders", PatternType.PREFIXED, AclPermissionType.ALLOW),
                            acl(ResourceType.TOPIC, "orders-secret", PatternType.LITERAL, AclPermissionType.DENY),
                            acl(ResourceType.GROUP, "*", PatternType.LITERAL, AclPermissionType.ALLOW)))
                    .all());
            var credential = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
            get(admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("al/ice", credential, "pw")))
                    .all());
            Map<String, String> entity = new HashMap<>(Map.of(ClientQuotaEntity.USER, "al/ice"));
            entity.put(ClientQuotaEntity.CLIENT_ID, null);
            var quota = new ClientQuotaAlteration.Op("producer_byte_rate", 1e7);
            get(admin.alterClientQuotas(
                            List.of(new ClientQuotaAlteration(new ClientQuotaEntity(entity), List.of(quota))))
                    .all());
            get(admin.alterConsumerGroupOffsets("billing", Map.of(ORDERS, new OffsetAndMetadata(1)))
                    .all());
        }
        Await.until("alice can log in, and has a token", LIMIT, () -> {
            try (Admin alice = Admin.create(asAlice())) {
                return get(alice.createDelegationToken().delegationToken()) != null;
            }
        });
        send(ORDERS.topic(), "first");
        send(ORDERS.topic(), "second");
    }

    private static AclBinding acl(ResourceType type, String name, PatternType pattern, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(type, name, pattern),
                new AccessControlEntry("User:al/ice", "*", AclOperation.ALL, permission));
    }

    private List<Object> describe() {
        try (Admin admin = admin();
                Admin alice = Admin.create(asAlice())) {
            var topic = new ConfigResource(ConfigResource.Type.TOPIC, ORDERS.topic());
            return List.of(
                    get(admin.describeCluster().clusterId()),
                    get(admin.describeTopics(List.of(ORDERS.topic())).allTopicNames())
                            .get(ORDERS.topic())
                            .topicId(),
                    get(admin.describeConfigs(List.of(topic)).all())
                            .get(topic)
                            .get("retention.ms")
                            .value(),
                    Set.copyOf(get(admin.describeAcls(AclBindingFilter.ANY).values())),
                    get(admin.describeUserScramCredentials().all()),
                    get(admin.describeClientQuotas(ClientQuotaFilter.all()).entities()),
                    get(alice.describeDelegationToken().delegationTokens()).stream()
                            .map(token -> token.tokenInfo() + token.hmacAsBase64String())
                            .toList());
        }
    }

    private Admin admin() {
        return Admin.create(Map.<String, Object>of("bootstrap.servers", cluster.bootstrap()));
    }

    private Map<String, Object> asAlice() {
        return new HashMap<>(
                Map.of(
                        "bootstrap.servers", "127.0.0.1:" + saslPort,
                        "security.protocol", "SASL_PLAINTEXT",
                        "sasl.mechanism", "SCRAM-SHA-256",
                        "sasl.jaas.config",
                                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"al/ice\" password=\"pw\";"));
    }

    /** Sends with a new idempotent producer. With the id of an old one, its record would count as a duplicate. */
    private void send(String topic, String value) throws ExecutionException, InterruptedException {
        try (var producer = new KafkaProducer<>(asAlice(), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, 0, null, value)).get();
        }
    }

    private List<String> readFromCommittedOffset() {
        Map<String, Object> config = asAlice();
        config.put("group.id", "billing");
        List<String> values = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(ORDERS));
            Await.until("the consumer has read two records", LIMIT, () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                return values.size() >= 2;
            });
        }
        return values;
    }
}
