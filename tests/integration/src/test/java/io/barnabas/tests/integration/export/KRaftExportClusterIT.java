package io.barnabas.tests.integration.export;

import static io.barnabas.tests.integration.ClusterAdmin.get;
import static io.barnabas.tests.integration.TieredCluster.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.ApacheKafka;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.GroupMember;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.TieredCluster;
import io.barnabas.tests.integration.WireClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three brokers with two log directories each become Apache Kafka 4 with three controllers. */
class KRaftExportClusterIT {
    private static final String ORDERS = "orders";
    private static final String SECRET = "orders-secret";
    private static final String COMPACTED = "prices";
    private static final String PAYMENTS = "payments";
    private static final TopicPartition TIERED = new TopicPartition("history", 0);
    private static final int STEP = 10;
    private static final int MANY = 1_000;
    private static final byte GROUP_RESOURCE = 32;
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required";

    private static final List<String> SETTINGS = List.of(
            "sasl.enabled.mechanisms=SCRAM-SHA-256",
            "listener.name.sasl_plaintext.scram-sha-256.sasl.jaas.config=" + SCRAM + ";",
            "authorizer.class.name=kafka.security.authorizer.AclAuthorizer",
            "super.users=User:ANONYMOUS",
            "delegation.token.secret.key=" + KRaftCluster.TOKEN_KEY,
            "transaction.state.log.num.partitions=1",
            "share.coordinator.state.topic.num.partitions=1",
            "log.cleaner.backoff.ms=300");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    private final int[] saslPorts = {Ports.free(), Ports.free(), Ports.free()};
    /** The protocol of each consumer group. */
    private final Map<String, String> groups = new HashMap<>(Map.of("billing", "classic"));

    private TieredCluster cluster;
    private KRaftCluster kraft;
    private KafkaProducer<String, String> transactional;
    private DelegationToken token;

    @AfterEach
    void stop() {
        if (transactional != null) {
            transactional.close(Duration.ZERO);
        }
        kraft.close();
        cluster.close();
    }

    @Test
    @Tag("thorough")
    void shouldExportBarnabasWithItsGroupsAndItsTier() throws Exception {
        // Given
        Path store = Files.createDirectory(work.resolve("store"));
        configure(3, "barnabas.tier.url=" + store.toUri()).start(Product.BARNABAS);
        groups.put("shipping", "consumer");
        cluster.admin.create(ORDERS, 3, 3, Map.of());
        setForGroup("shipping", "consumer.session.timeout.ms", "50000");
        setForGroup("workers", "share.auto.offset.reset", "earliest");
        Events.write(bootstrap(), ORDERS, 0, STEP, "none");
        assertShareGroupReads(0);
        cluster.create(TIERED.topic(), Map.of(0, List.of(1, 2, 3)));
        Events.write(bootstrap(), TIERED.topic(), 0, MANY, "none");
        cluster.awaitOnlyRemote(TIERED, MANY / 2);
        fill();

        // When
        exportAndCompare();

        // Then
        assertEquals("50000", ofGroup("shipping", "consumer.session.timeout.ms"));
        assertEquals("earliest", ofGroup("workers", "share.auto.offset.reset"));
        var features = get(cluster.admin.admin().describeFeatures().featureMetadata());
        assertEquals(2, features.finalizedFeatures().get("transaction.version").maxVersionLevel());
        assertShareGroupReads(STEP);
        assertClientsGoOn();
        cluster.awaitOnlyRemote(TIERED, MANY / 2);
        Events.assertHolds(bootstrap(), TIERED.topic(), MANY);
    }

    @Tag("rolls")
    @ParameterizedTest
    @ValueSource(strings = {ApacheKafka.RELEASE, "2.8.2"})
    void shouldExportApacheKafka(String release) throws Exception {
        // Given
        configure(3).withApacheRelease(release).start(Product.APACHE);
        cluster.admin.create(ORDERS, 3, 3, Map.of());
        Events.write(bootstrap(), ORDERS, 0, STEP, "none");
        fill();

        // When
        exportAndCompare();

        // Then
        assertClientsGoOn();
    }

    @Tag("rolls")
    @ParameterizedTest
    @ValueSource(strings = {ApacheKafka.RELEASE, "2.8.2"})
    void shouldKeepApacheKafkaAwayUntilTheExportIsUndone(String release) throws Exception {
        // Given
        ClusterBroker broker =
                configure(1).withApacheRelease(release).start(Product.APACHE).broker(1);
        String file = broker.properties().toString();
        cluster.admin.create(ORDERS, 2, 1, Map.of());
        Events.write(bootstrap(), ORDERS, 0, STEP, "none");
        broker.terminate();

        // When
        kraft.export();
        assertFailsToStart(broker, "ClusterIdZNode");
        kraft.execute("--broker", file);
        // Without the mark, only the directories keep the broker from starting.
        kraft.execute("--undo", "--zookeeper", cluster.zooKeeper.connect(), "--lost", "1", "--controllers-deleted");
        assertFailsToStart(broker, "meta.properties");
        kraft.execute("--undo", "--broker", file);
        broker.start(Product.APACHE);

        // Then
        cluster.admin.awaitInSync(ORDERS, 1);
        Events.assertHolds(bootstrap(), ORDERS, STEP);
    }

    private static void assertFailsToStart(ClusterBroker broker, String cause) {
        broker.launch(Product.APACHE);
        RunningProcess process = broker.process();
        assertNotEquals(0, process.awaitExit(LIMIT), process::transcript);
        assertTrue(process.said(cause) && !process.said("Loading logs"), process::transcript);
    }

    private BrokerCluster configure(int size, String... further) throws IOException {
        cluster = TieredCluster.withStore(
                work, size, Stream.concat(SETTINGS.stream(), Stream.of(further)).toArray(String[]::new));
        kraft = new KRaftCluster(work, cluster);
        // Ids that began again at 0 could otherwise exceed the old ones by chance.
        cluster.zooKeeper.shell(
                "create",
                "/latest_producer_id_block",
                "{\"version\":1,\"broker\":1,\"block_start\":\"999000\",\"block_end\":\"999999\"}");
        for (ClusterBroker broker : cluster.brokers.brokers()) {
            List<String> own = List.of(
                    "listeners=PLAINTEXT://" + broker.address() + ",SASL_PLAINTEXT://127.0.0.1:"
                            + saslPorts[broker.id() - 1],
                    "log.dirs=" + broker.dataDir() + "a," + broker.dataDir() + "b");
            Files.write(broker.properties(), own, StandardOpenOption.APPEND);
        }
        return cluster.brokers;
    }

    /** Leaves each group with one step of records to read, and a transaction open. */
    private void fill() throws Exception {
        cluster.admin.create(SECRET, 1, 3, Map.of());
        cluster.admin.create(PAYMENTS, 1, 3, Map.of("retention.ms", "-1"));
        cluster.admin.create(COMPACTED, 1, 3, Map.of("cleanup.policy", "compact", "segment.bytes", "20000"));
        secure(cluster.admin.admin());
        Events.write(bootstrap(), COMPACTED, 0, MANY, "none");
        assertGroupsRead(0);
        Events.write(bootstrap(), ORDERS, STEP, 2 * STEP, "none");
        transactional = producer(Map.of(
                "bootstrap.servers", bootstrap(), "transactional.id", "till", "transaction.timeout.ms", 900_000));
        transactional.initTransactions();
        transactional.beginTransaction();
        transactional.send(new ProducerRecord<>(PAYMENTS, "open")).get();
        cluster.await(
                "the log is compacted",
                () -> Events.read(bootstrap(), COMPACTED).get(0).size() < MANY);
    }

    private void secure(Admin admin) {
        var credential = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
        get(admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("alice", credential, "pw")))
                .all());
        get(admin.createAcls(List.of(
                        acl(ORDERS, PatternType.PREFIXED, AclOperation.WRITE, AclPermissionType.ALLOW),
                        acl(SECRET, PatternType.LITERAL, AclOperation.ALL, AclPermissionType.DENY)))
                .all());
        var entity = new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, "alice"));
        var quota = new ClientQuotaAlteration.Op("producer_byte_rate", 1e7);
        get(admin.alterClientQuotas(List.of(new ClientQuotaAlteration(entity, List.of(quota))))
                .all());
        var limit = new AlterConfigOp(new ConfigEntry("message.max.bytes", "500000"), AlterConfigOp.OpType.SET);
        get(admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(limit)))
                .all());
        cluster.await("alice has a token", () -> {
            try (Admin alice = Admin.create(asAlice())) {
                token = get(alice.createDelegationToken().delegationToken());
                return true;
            }
        });
    }

    private static AclBinding acl(String topic, PatternType pattern, AclOperation operation, AclPermissionType type) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, pattern),
                new AccessControlEntry("User:alice", "*", operation, type));
    }

    private void exportAndCompare() throws Exception {
        assertPermissions();
        AdminView before = view();
        cluster.brokers.terminate();

        PrintedPlan plan = kraft.export();
        kraft.convertAndStart(plan);
        for (String command : plan.section("Switch Kafka 4's groups on")) {
            kraft.tool("FeatureCommand", command.split(" ", 2)[1].replace("HOST:PORT", bootstrap()));
        }

        String changes = String.join("\n", plan.section("Lost or changed"));
        List<String> differences = new ArrayList<>();
        Await.until(
                "the admin API shows the same",
                Duration.ofSeconds(90),
                () -> {
                    differences.clear();
                    differences.addAll(before.differences(view()));
                    differences.removeIf(difference -> isListed(difference, changes));
                    return differences.isEmpty();
                },
                () -> differences + "\n" + changes + "\n" + kraft.state());
        assertPermissions();
    }

    /** Whether a line of the plan names the setting and the topic of a difference. */
    private static boolean isListed(String difference, String changes) {
        String[] words = difference.split(" of |: ");
        return changes.lines().anyMatch(line -> line.contains(words[0]) && line.contains("topics/" + words[1]));
    }

    private AdminView view() {
        try (Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", bootstrap()));
                Admin alice = Admin.create(asAlice())) {
            return AdminView.of(admin, alice, List.copyOf(groups.keySet()));
        }
    }

    /** Checks with password and token what the brokers refuse, and what the controllers refuse. */
    private void assertPermissions() {
        String withToken = "tokenauth=true username=\"%s\" password=\"%s\""
                .formatted(token.tokenInfo().tokenId(), token.hmacAsBase64String());
        List<String> expected = List.of(
                "allowed",
                "TopicAuthorizationException",
                "TopicAuthorizationException",
                "TopicAuthorizationException",
                "TopicAuthorizationException",
                "ClusterAuthorizationException",
                "GroupAuthorizationException");
        AclBinding more = acl(PAYMENTS, PatternType.LITERAL, AclOperation.ALL, AclPermissionType.ALLOW);
        for (Map<String, Object> client : List.of(asAlice(), login(withToken))) {
            try (Admin alice = Admin.create(client)) {
                Stream<KafkaFuture<?>> requests = Stream.of(
                        alice.describeTopics(List.of(ORDERS)).allTopicNames(),
                        alice.describeTopics(List.of(SECRET)).allTopicNames(),
                        alice.describeTopics(List.of(PAYMENTS)).allTopicNames(),
                        alice.deleteTopics(List.of(ORDERS)).all(),
                        alice.createTopics(List.of(new NewTopic("new", 1, (short) 1)))
                                .all(),
                        alice.createAcls(List.of(more)).all(),
                        alice.listConsumerGroupOffsets("billing").all());
                assertEquals(
                        expected, requests.map(KRaftExportClusterIT::outcome).toList());
            }
        }
    }

    private static String outcome(KafkaFuture<?> request) {
        try {
            get(request);
            return "allowed";
        } catch (IllegalStateException e) {
            return e.getCause().getClass().getSimpleName();
        }
    }

    private void assertClientsGoOn() throws ExecutionException, InterruptedException {
        assertGroupsRead(STEP);

        Map<String, String> committed = Map.of("isolation.level", "read_committed");
        assertEquals(Map.of(), Events.read(bootstrap(), PAYMENTS, committed));
        transactional.commitTransaction();
        cluster.await(
                "the transaction is visible",
                () -> Events.read(bootstrap(), PAYMENTS, committed).get(0).size() == 1);

        List<String> prices = Events.read(bootstrap(), COMPACTED).get(0).stream()
                .map(record -> record.value())
                .toList();
        assertEquals(values(MANY - STEP), Set.copyOf(prices.subList(prices.size() - STEP, prices.size())));

        // With the id of an old producer, the record would count as a duplicate.
        TopicPartition partition = new TopicPartition(ORDERS, 0);
        long end = cluster.offset(partition, OffsetSpec.latest());
        List<Long> old = producerIds(partition);
        try (KafkaProducer<String, String> producer = producer(asAlice())) {
            assertEquals(
                    end,
                    producer.send(new ProducerRecord<>(ORDERS, 0, null, "new"))
                            .get()
                            .offset());
        }
        List<Long> all = producerIds(partition);
        assertTrue(all.get(0) >= 1_000_000, all::toString);
        assertEquals(old, all.subList(0, all.size() - 1), "the new producer has the highest id");
    }

    private List<Long> producerIds(TopicPartition partition) {
        return get(cluster.admin.admin().describeProducers(List.of(partition)).partitionResult(partition))
                .activeProducers()
                .stream()
                .map(producer -> producer.producerId())
                .sorted()
                .toList();
    }

    /** A group that has lost its offsets would also read older records. */
    private void assertGroupsRead(int from) {
        groups.forEach((group, protocol) -> {
            Set<String> seen = ConcurrentHashMap.newKeySet();
            try (GroupMember member =
                    new GroupMember(bootstrap(), group, ORDERS, seen, Map.of("group.protocol", protocol))) {
                Await.until(
                        group + " reads from " + from,
                        LIMIT,
                        () -> member.owned().size() == 3 && seen.containsAll(values(from)),
                        kraft::state);
            }
            assertEquals(values(from), seen, group);
        });
    }

    private void assertShareGroupReads(int from) {
        List<String> output = kraft.tool(
                "consumer.ConsoleShareConsumer",
                "--bootstrap-server " + bootstrap() + " --group workers --topic " + ORDERS + " --max-messages " + STEP);
        assertEquals(
                values(from),
                Set.copyOf(output.stream()
                        .filter(line -> line.startsWith("event "))
                        .toList()));
    }

    private static Set<String> values(int from) {
        return Set.copyOf(
                IntStream.range(from, from + STEP).mapToObj(Events::value).toList());
    }

    /** The admin client of 3.9 does not know the settings of groups. */
    private void setForGroup(String group, String name, String value) {
        var resource = new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                .setResourceType(GROUP_RESOURCE)
                .setResourceName(group);
        resource.configs()
                .add(new IncrementalAlterConfigsRequestData.AlterableConfig()
                        .setName(name)
                        .setValue(value));
        var request = new IncrementalAlterConfigsRequestData();
        request.resources().add(resource);
        try (WireClient client = new WireClient(cluster.brokers.broker(1).port(), "settings")) {
            client.sendRequest(request, 1);
        }
        cluster.await(group + " has " + name, () -> value.equals(ofGroup(group, name)));
    }

    private String ofGroup(String group, String name) {
        var resource = new DescribeConfigsRequestData.DescribeConfigsResource()
                .setResourceType(GROUP_RESOURCE)
                .setResourceName(group)
                .setConfigurationKeys(List.of(name));
        try (WireClient client = new WireClient(cluster.brokers.broker(1).port(), "settings")) {
            var response = (DescribeConfigsResponseData)
                    client.sendRequest(new DescribeConfigsRequestData().setResources(List.of(resource)), 4);
            return response.results().get(0).configs().get(0).value();
        }
    }

    private String bootstrap() {
        return cluster.brokers.bootstrap();
    }

    private Map<String, Object> asAlice() {
        return login("username=alice password=pw");
    }

    private Map<String, Object> login(String options) {
        return Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + saslPorts[0],
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "SCRAM-SHA-256",
                "sasl.jaas.config",
                SCRAM + " " + options + ";");
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> settings) {
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }
}
