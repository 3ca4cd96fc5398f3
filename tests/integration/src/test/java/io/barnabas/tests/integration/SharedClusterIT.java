package io.barnabas.tests.integration;

import static io.barnabas.tests.integration.KeyedCluster.LIMIT;
import static io.barnabas.tests.integration.KeyedCluster.expect;
import static io.barnabas.tests.integration.Product.BARNABAS;
import static io.barnabas.tests.integration.commands.ToolsIT.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.KeyedRecords.Entry;
import io.barnabas.tests.integration.replication.FailoverDrillIT;
import io.barnabas.tests.integration.security.ErasureIT;
import io.barnabas.tests.integration.security.SecurityIT;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Uses each feature once, on one cluster that the scripts have started: ZooKeeper and three brokers. It is the only such cluster of the
 * first stage. Each test has its own topics, and can run alone.
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the scripts need bash: run these tests in WSL")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SharedClusterIT {
    private static final String ORDERS = "orders";
    private static final int RECORDS = 400;
    /** Larger than what a response copies, so that records are read from files. */
    private static final String LARGE = "x".repeat(2_000);

    @TempDir
    static Path work;

    private static KeyedCluster cluster;
    private static ClusterAdmin admin;
    private static KeyedRecords records;
    private static String bootstrap;
    private static Path store;
    private static TestSecurity security;
    /** Those of broker 1. */
    private static SecuredListeners listeners;

    @BeforeAll
    static void start() throws IOException {
        store = Files.createDirectory(work.resolve("store"));
        security = new TestSecurity(work);
        listeners = new SecuredListeners();
        cluster = new KeyedCluster(
                work,
                FailoverDrillIT.SESSION,
                "auto.leader.rebalance.enable=false",
                "barnabas.tier.url=" + store.toUri(),
                "rlmm.config.remote.log.metadata.topic.num.partitions=1",
                "remote.log.manager.task.interval.ms=300",
                "remote.log.manager.task.retry.backoff.max.ms=1000",
                "log.initial.task.delay.ms=500",
                "log.retention.check.interval.ms=300",
                "group.consumer.min.heartbeat.interval.ms=300",
                "group.consumer.heartbeat.interval.ms=300",
                "share.coordinator.state.topic.num.partitions=1",
                // No lock expires during a test, so a record comes again only if it was released.
                "group.share.max.record.lock.duration.ms=600000",
                "group.share.record.lock.duration.ms=600000",
                "group.share.assignment.interval.ms=0");
        admin = cluster.admin;
        records = cluster.records;
        bootstrap = cluster.brokers.bootstrap();
        TestSecurity.createUsers(work, cluster.zooKeeper.connect(), "alice");
        cluster.brokers.brokers().forEach(SharedClusterIT::launch);
        cluster.brokers.brokers().forEach(ClusterBroker::awaitStarted);
        admin.awaitBrokers(1, 2, 3);
        admin.awaitFeature("group.version", level -> level > 0);
        admin.awaitFeature("share.version", level -> level > 0);

        admin.create(ORDERS, 1, 3, Map.of("segment.bytes", "10000000"));
        ClusterAdmin.get(admin.admin()
                .createAcls(List.of(
                        mayUse("User:alice"), mayUse("User:client"), SecurityIT.mayDescribeCluster("User:client")))
                .all());
        admin.awaitSameAcls();
        // A consumer prints a warning if it has to wait for the creation of the offsets topic.
        ClusterAdmin.get(admin.admin().listConsumerGroupOffsets("any").all());
    }

    private static void launch(ClusterBroker broker) {
        SecuredListeners own = broker.id() == 1 ? listeners : new SecuredListeners();
        broker.launch(BARNABAS, own.settings(security, broker.address()));
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void shouldCreateProduceAndConsume() {
        assertSays(tool("kafka-topics.sh", "--create", "--topic", "first"), 0, List.of("Created topic first."));
        admin.awaitCreated("first", 3);
        assertSays(
                toolWithInput(
                        "a:one\nb:two\nc:three\n",
                        "kafka-console-producer.sh",
                        "--topic",
                        "first",
                        "--property",
                        "parse.key=true",
                        "--property",
                        "key.separator=:"),
                0,
                List.of());
        RunningProcess consumed = tool(
                "kafka-console-consumer.sh",
                "--topic",
                "first",
                "--from-beginning",
                "--max-messages",
                "3",
                "--property",
                "print.key=true",
                "--property",
                "print.offset=true");
        assertSays(consumed, 0, List.of("Offset:0\ta\tone", "Offset:1\tb\ttwo", "Offset:2\tc\tthree"));
        assertEquals(List.of("Processed a total of 3 messages"), consumed.consumerErr());
    }

    @Test
    void shouldServeApachesJavaClientWithEveryCodec() {
        // Given
        admin.create("codecs", 3, 3, Map.of());
        List<String> codecs = List.of("none", "gzip", "snappy", "lz4", "zstd");

        // When
        for (int i = 0; i < codecs.size(); i++) {
            Events.write(bootstrap, "codecs", i * RECORDS, (i + 1) * RECORDS, codecs.get(i));
        }

        // Then
        Events.assertHolds(bootstrap, "codecs", codecs.size() * RECORDS);
    }

    @Test
    void shouldServeClientsThatHaveACertificateOrLogIn() throws Exception {
        Map<Integer, Map<String, String>> clients = Map.of(
                listeners.ssl, security.certifiedClient(),
                listeners.saslPlaintext, security.client("SASL_PLAINTEXT", "SCRAM-SHA-256", "alice"),
                listeners.saslSsl, security.client("SASL_SSL", "SCRAM-SHA-256", "alice"));
        int expected = 0;
        for (var client : clients.entrySet()) {
            try (KafkaProducer<String, String> producer = producer(client.getKey(), client.getValue())) {
                for (int i = 0; i < RECORDS; i++) {
                    producer.send(new ProducerRecord<>(ORDERS, LARGE));
                }
                producer.flush();
            }
            expected += RECORDS;
            int found = Events.read("127.0.0.1:" + client.getKey(), ORDERS, client.getValue())
                    .get(0)
                    .size();
            assertEquals(expected, found, client.getValue().get("security.protocol"));
        }
    }

    @Test
    void shouldTellClientsWhyTheyAreRefused() throws Exception {
        Map<String, String> wrongPassword = security.client("SASL_SSL", "SCRAM-SHA-256", "alice");
        wrongPassword.put("sasl.jaas.config", TestSecurity.jaas("SCRAM-SHA-256", "mallory"));
        assertInstanceOf(SaslAuthenticationException.class, refusal(listeners.saslSsl, wrongPassword));

        Map<String, String> otherMechanism = security.client("SASL_SSL", "SCRAM-SHA-512", "alice");
        assertInstanceOf(UnsupportedSaslMechanismException.class, refusal(listeners.saslSsl, otherMechanism));

        Map<String, String> unknownAuthority = security.client("SASL_SSL", "PLAIN", "bob");
        unknownAuthority.keySet().removeIf(key -> key.startsWith("ssl.truststore"));
        assertInstanceOf(SslAuthenticationException.class, refusal(listeners.saslSsl, unknownAuthority));

        assertInstanceOf(
                SslAuthenticationException.class, refusal(listeners.ssl, security.tlsClient()), "no certificate");
        assertInstanceOf(
                TopicAuthorizationException.class,
                refusal(listeners.saslPlaintext, security.client("SASL_PLAINTEXT", "PLAIN", "bob")));
    }

    /** The permissions are exactly those of docs/develop/schema-registry.md. */
    @Test
    void shouldServeASchemaRegistry() throws Exception {
        // Given
        allowAlice("--topic _schemas --operation Read --operation Write --operation Describe"
                + " --operation DescribeConfigs --operation Create");
        allowAlice("--group schema-registry --operation Read");
        try (SchemaRegistries registries = new SchemaRegistries(work)) {
            // When
            registries.start("127.0.0.1:" + listeners.saslSsl, security.client("SASL_SSL", "SCRAM-SHA-256", "alice"));

            // Then
            assertEquals(1, registries.register(0, "order"), registries.process(0)::transcript);
        }
    }

    @Test
    void shouldShowMetricsToAClientWhoseCertificateAllowsIt() throws Exception {
        cluster.broker(1)
                .process()
                .awaitLine("Metrics for Prometheus are at https://127.0.0.1:" + listeners.http, LIMIT);

        HttpResponse<String> metrics = get("/metrics", security.certifiedClient());

        assertEquals(200, metrics.statusCode(), metrics.body());
        assertTrue(metrics.body().contains("\nkafka_certificate_expiry_timestamp_seconds{listener=\"SASL_SSL\""));
        assertEquals(403, get("/metrics", security.tlsClient()).statusCode());
        assertEquals(200, get("/ready", security.tlsClient()).statusCode());
    }

    @Test
    void shouldShowAclsButNoSettingsInTheConsoleToAClientThatMayOnlyDescribe() throws Exception {
        cluster.broker(1).process().awaitLine("The console is at", LIMIT);

        String acls = get("/acls", security.certifiedClient()).body();

        assertTrue(acls.replaceAll("(<[^>]*>|\\s)+", " ").contains(" User:alice Allow All Topic orders * "), acls);
        assertTrue(acls.contains("<a href=\"/\">shop</a>"), acls);
        assertEquals(403, get("/settings", security.certifiedClient()).statusCode());
        assertEquals(403, get("/quotas", security.certifiedClient()).statusCode());
        assertEquals(
                "A client certificate is required.",
                get("/acls", security.tlsClient()).body().strip());
    }

    @Test
    void shouldGoOnWhereAClassicGroupStopped() {
        admin.create("resume", 1, 3, Map.of());
        send("resume", "1", "2", "3", "4", "5");
        assertEquals(
                List.of("1", "2"),
                consume("--topic", "resume", "--group", "r", "--from-beginning", "--max-messages", "2")
                        .out());
        assertEquals(
                List.of("3", "4", "5"),
                consume("--topic", "resume", "--group", "r", "--from-beginning", "--max-messages", "3")
                        .out());
        assertEquals(
                List.of(),
                consume("--topic", "resume", "--group", "r", "--from-beginning", "--timeout-ms", "2000")
                        .out());
        assertEquals(
                List.of("1", "2"),
                consume("--topic", "resume", "--from-beginning", "--max-messages", "2")
                        .out());
    }

    @Test
    void shouldTellAScriptTheLagOfAGroupThatAResetHasCreated() {
        admin.create("backlog", 1, 3, Map.of());
        Events.write(bootstrap, "backlog", 0, 5, "none");
        String group = "--timeout 60000 --json --group late ";

        expect(
                0,
                cluster.command(
                        "kafka-consumer-groups.sh", group + "--reset-offsets --topic backlog --to-offset 2 --execute"),
                "\"outcome\":\"EXECUTED\",\"createsGroup\":true");
        RunningProcess described = cluster.command("kafka-consumer-groups.sh", group + "--describe");

        expect(0, described, "\"totalLag\":3,\"unknownLagCount\":0");
        assertEquals(1, described.out().size(), described::transcript);
    }

    @Test
    void shouldSharePartitionsInAGroupOfTheConsumerProtocol() {
        // Given
        admin.create("halves", 2, 3, Map.of());
        Set<String> seen = ConcurrentHashMap.newKeySet();
        Map<String, String> protocol = Map.of("group.protocol", "consumer");

        // When
        try (GroupMember one = new GroupMember(bootstrap, "halves", "halves", seen, protocol);
                GroupMember two = new GroupMember(bootstrap, "halves", "halves", seen, protocol)) {
            Await.until(
                    "each has a partition",
                    LIMIT,
                    () -> one.owned().size() == 1 && two.owned().size() == 1);
            Events.write(bootstrap, "halves", 0, RECORDS, "none");

            // Then
            Await.until("they read all records", LIMIT, () -> seen.size() == RECORDS);
            var groups = ClusterAdmin.get(
                    admin.admin().describeConsumerGroups(Set.of("halves")).all());
            assertEquals(GroupType.CONSUMER, groups.get("halves").type());
        }
    }

    @Test
    void shouldReleaseAndRejectInAShareGroup() {
        admin.create("outcomes", List.of(List.of(1), List.of(2)));
        expect(
                0,
                cluster.command(
                        "kafka-configs.sh", "--group outcomes --alter --add-config share.auto.offset.reset=earliest"));
        send("outcomes", "a", "b", "four");

        assertEquals(List.of("Delivery:1,a"), printed("outcomes", "--max-messages 1 --release"));
        assertEquals(List.of("Delivery:2,a"), printed("outcomes", "--max-messages 1 --reject"));
        printed(
                "outcomes",
                "--max-messages 1 --reject-message-on-error --value-deserializer"
                        + " org.apache.kafka.common.serialization.IntegerDeserializer");
        assertEquals(List.of("Delivery:1,four"), printed("outcomes", "--max-messages 1"));
    }

    @Test
    void shouldServeACommittedTransactionButNoAbortedOne() {
        // Given
        admin.create("payments", 3, 3, Map.of());

        // When
        try (KafkaProducer<String, String> producer = records.producer(Map.of("transactional.id", "shop"))) {
            producer.initTransactions();
            producer.beginTransaction();
            records.forget("payments", records.write(producer, "payments", 30, n -> "aborted")::contains);
            producer.abortTransaction();
            producer.beginTransaction();
            records.write(producer, "payments", 30, n -> "committed");
            producer.commitTransaction();
        }

        // Then
        Await.until(
                "the commit has its markers",
                LIMIT,
                () -> records.read("payments").size() >= 30);
        records.assertServed("payments");
        RunningProcess search = cluster.command(
                "kafka-console-consumer.sh", "--topic payments --last 40 --until-end --filter offset>=0 --json");
        expect(0, search, "Processed a total of 30 messages");
        assertTrue(search.out().stream().allMatch(line -> line.contains("\"key\":\"committed\"")), search::transcript);

        // A group that has committed each record still lags by the last marker.
        Map<TopicPartition, OffsetAndMetadata> commits = new HashMap<>();
        for (int i = 0; i < 3; i++) {
            TopicPartition partition = new TopicPartition("payments", i);
            commits.put(
                    partition, new OffsetAndMetadata(Math.max(0, admin.offset(partition, OffsetSpec.latest()) - 1)));
        }
        ClusterAdmin.get(
                admin.admin().alterConsumerGroupOffsets("billing", commits).all());
        expect(0, cluster.command("kafka-doctor.sh", "--group billing --json"), "\"kind\":\"ONLY_MARKERS\"");
    }

    @Test
    void shouldEncryptEveryReplicaOfATopic() {
        // Given
        String secret = "secret-mark";
        admin.create("secrets", 1, 3, Map.of());
        records.write("secrets", "none", 100, n -> secret);
        assertEquals(cluster.segments("secrets", 1), Marks.filesWith(cluster.broker(1), secret));

        // When
        expect(0, cluster.command("kafka-encryption.sh", "--enable --topic secrets"), "All replicas are encrypted.");
        records.write("secrets", "none", 100, n -> secret);

        // Then
        Marks.assertNowhere(cluster.brokers, secret);
        records.assertServed("secrets");
    }

    @Test
    void shouldEraseOnlyWithExecuteAndWriteATombstoneOnRequest() {
        // Given
        String person = "person-erin";
        cluster.create("table", List.of(List.of(1, 2)), Map.of());
        records.write("table", "zstd", 70, ErasureIT.withOthers(person));

        // When, then
        expect(0, cluster.command("kafka-erase.sh", "--topic table --key " + person), "Found 10 records");
        expect(
                0,
                cluster.command("kafka-erase.sh", "--topic table --key '" + person + "'"),
                "Without its quotes, it would match 10 records.");
        records.assertServed("table");

        // When
        expect(
                0,
                cluster.command("kafka-erase.sh", "--topic table --key " + person + " --execute --tombstone"),
                "Wrote 1 tombstone.");

        // Then
        records.forget("table", entry -> entry.key().equals(person));
        List<Entry> expected = new ArrayList<>(records.expected("table"));
        expected.add(new Entry(0, 70, person, null));
        assertEquals(expected, records.read("table"));
        Marks.assertNowhere(cluster.brokers, " of " + person);
    }

    @Test
    void shouldBackUpATopicAndRestoreItUnderAnotherName() throws IOException {
        // Given
        Files.createDirectory(work.resolve("backup"));
        admin.create("saved", 3, 3, Map.of());
        Events.write(bootstrap, "saved", 0, RECORDS, "lz4");

        // When
        expect(0, cluster.command("kafka-backup.sh", "--to backup --backup --topic saved"));
        expect(
                0,
                cluster.command(
                        "kafka-backup.sh", "--from backup --restore --topic saved --as restored --execute --json"),
                "\"restoredAs\":\"restored\",\"partitionCount\":3,\"replicationFactor\":3,\"records\":" + RECORDS + ",",
                "\"executed\":true");
        expect(
                0,
                cluster.command("kafka-backup.sh", "--from backup --end-freeze --topic restored --json"),
                "\"retentionMs\":604800000,\"retentionBytes\":null,",
                "\"leftOut\":[],\"executed\":false}");

        // Then
        Events.assertHolds(bootstrap, "restored", RECORDS);
    }

    @Test
    void shouldTierATopicWithOneSetting() {
        // Given
        TopicPartition partition = new TopicPartition("history", 0);
        cluster.create("history", List.of(List.of(1)), TieredCluster.TOPIC_SETTINGS);

        // When
        Events.write(bootstrap, "history", 0, 2_000, "none");
        Await.until(
                "half of it is only remote", LIMIT, () -> admin.offset(partition, OffsetSpec.earliestLocal()) >= 1_000);

        // Then
        Events.assertHolds(bootstrap, "history", 2_000);
        admin.delete(List.of("history"));
        Await.until(
                "only the marker is left",
                LIMIT,
                () -> TieredCluster.filesIn(store).count() == 1);
        cluster.brokers.assertNoErrorsOfOurs();
    }

    @Test
    void shouldMoveAPartitionToOtherBrokers() {
        // Given
        admin.create("moved", List.of(List.of(1)));
        Events.write(bootstrap, "moved", 0, RECORDS, "none");
        Path plan = Installation.write(
                work.resolve("plan.json"),
                "{\"version\":1,\"partitions\":[{\"topic\":\"moved\",\"partition\":0,\"replicas\":[2,3]}]}");

        // When
        expect(0, tool("kafka-reassign-partitions.sh", "--execute", "--reassignment-json-file", plan.toString()));

        // Then
        admin.awaitLeader("moved", 0, 2);
        admin.awaitInSync("moved", 2);
        Events.assertHolds(bootstrap, "moved", RECORDS);
    }

    /** It is the last test, because it moves the coordinators. */
    @Test
    @Order(Integer.MAX_VALUE)
    void shouldGoOnAtOnceWhenTheControllerIsKilledWhoLeadsAsWell() {
        // Given
        int controller = admin.controller();
        admin.create("led", List.of(List.of(controller, controller % 3 + 1, (controller + 1) % 3 + 1)));
        try (SteadyProducer producer = SteadyProducer.apache(bootstrap, "led", 1, 50)) {
            producer.awaitMore(20, cluster.brokers);

            // When
            cluster.broker(controller).kill();

            // Then
            producer.awaitMore(50, cluster.brokers);
            Duration pause = producer.longestPause();
            assertTrue(pause.compareTo(FailoverDrillIT.NOTICED) < 0, "writes stood still for " + pause);
            launch(cluster.broker(controller));
            cluster.broker(controller).awaitStarted();
            admin.awaitInSync("led", 3);
            Ledger ledger = producer.finish();
            assertEquals(List.of(), ledger.failures());
            ledger.assertHeldBy(Events.read(bootstrap, "led"));
        }
    }

    private static RunningProcess tool(String script, String... arguments) {
        return toolWithInput("", script, arguments);
    }

    private static RunningProcess toolWithInput(String input, String script, String... arguments) {
        List<String> all = new ArrayList<>(List.of("--bootstrap-server", bootstrap));
        all.addAll(List.of(arguments));
        return Installation.runWithInput(work, input, script, all.toArray(String[]::new));
    }

    private static void send(String topic, String... values) {
        try (KafkaProducer<String, String> producer = Events.producer(bootstrap, "none")) {
            Stream.of(values).forEach(value -> producer.send(new ProducerRecord<>(topic, 0, null, value)));
        }
    }

    private static RunningProcess consume(String... arguments) {
        RunningProcess consumer = tool("kafka-console-consumer.sh", arguments);
        assertFalse(expect(0, consumer).contains("\tat "), consumer::transcript);
        return consumer;
    }

    /** The output of a share consumer whose topic and group have this name. */
    private static List<String> printed(String name, String options) {
        RunningProcess consumer = cluster.command(
                "kafka-console-share-consumer.sh",
                "--topic " + name + " --group " + name
                        + " --formatter-property print.delivery=true --formatter-property key.separator=, " + options);
        expect(0, consumer);
        return consumer.out();
    }

    private static void allowAlice(String what) {
        expect(0, cluster.command("kafka-acls.sh", "--add --allow-principal User:alice " + what));
        admin.awaitSameAcls();
    }

    private static AclBinding mayUse(String principal) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, ORDERS, PatternType.LITERAL),
                new AccessControlEntry(principal, "*", AclOperation.ALL, AclPermissionType.ALLOW));
    }

    private static HttpResponse<String> get(String path, Map<String, String> client) throws Exception {
        return HttpClient.newBuilder()
                .sslContext(TestSecurity.sslContext(client))
                .build()
                .send(
                        HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + listeners.http + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }

    private static KafkaProducer<String, String> producer(int port, Map<String, String> client) {
        Map<String, Object> settings = new HashMap<>(client);
        settings.put("bootstrap.servers", "127.0.0.1:" + port);
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private static Throwable refusal(int port, Map<String, String> client)
            throws InterruptedException, TimeoutException {
        try (KafkaProducer<String, String> producer = producer(port, client)) {
            producer.send(new ProducerRecord<>(ORDERS, "refused")).get(LIMIT.toSeconds(), TimeUnit.SECONDS);
            throw new AssertionError("The record was accepted");
        } catch (ExecutionException e) {
            return e.getCause();
        }
    }
}
