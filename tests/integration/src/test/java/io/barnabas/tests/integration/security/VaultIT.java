package io.barnabas.tests.integration.security;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.message.DescribeEncryptionRequestData;
import io.barnabas.common.message.DescribeEncryptionResponseData;
import io.barnabas.common.message.DescribeEncryptionResponseData.EncryptedReplica;
import io.barnabas.common.message.RewrapKeysRequestData;
import io.barnabas.common.message.RewrapKeysResponseData;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.KeyedCluster;
import io.barnabas.tests.integration.LocalCluster;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.WireClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker with its master key in a real Vault, over TLS and with the smallest policy. The program {@code vault} must be on the PATH. */
@Tag("vault")
class VaultIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String ORDERS = "orders";
    private static final String MARK = "a-readable-value-";
    private static final String FIRST_KEY = "vault:kafka:v1";
    private static final String SECOND_KEY = "vault:kafka:v2";
    private static final String POLICY =
            """
            path "transit/encrypt/kafka" { capabilities = ["update"] }
            path "transit/decrypt/kafka" { capabilities = ["update"] }
            """;

    @TempDir
    Path work;

    private final String address = "127.0.0.1:" + Ports.free();
    private final Map<String, List<String>> written = new TreeMap<>();
    private RunningProcess vault;
    private LocalCluster cluster;
    private String token;

    @BeforeEach
    void start() throws IOException {
        cluster = new LocalCluster(work);
        vault = startVault(
                "server",
                "-dev",
                "-dev-tls",
                "-dev-tls-cert-dir=" + work,
                "-dev-listen-address=" + address,
                "-dev-root-token-id=root",
                "-dev-no-store-token");
        vault.awaitLine("Root Token:", LIMIT);
        vault("secrets", "enable", "transit");
        vault("write", "-f", "transit/keys/kafka");
        vault(
                "policy",
                "write",
                "broker",
                Files.writeString(work.resolve("policy"), POLICY).toString());
        token = vault("token", "create", "-policy=broker", "-no-default-policy", "-field=token");
        Files.writeString(work.resolve("token"), token);
        cluster.startZooKeeper();
        cluster.startBroker(settings());
    }

    @AfterEach
    void stop() {
        cluster.close();
        if (vault != null) {
            vault.killHard();
        }
    }

    @Test
    void shouldRotateTheMasterKeyAndOutlastOutages() throws Exception {
        createTopic(ORDERS);
        produce(ORDERS);
        awaitReplica(ORDERS, replica -> replica.settled() && replica.masterKey().equals(FIRST_KEY));
        rotateAndRetireTheOldKey();
        loseVaultWhileRunning();
        startWithoutVault();

        for (String topic : written.keySet()) {
            assertReadable(topic);
            assertFalse(files(topic).toString().contains(MARK), topic);
        }
        RunningProcess dump = dump();
        assertEquals(0, dump.awaitExit(LIMIT), dump::transcript);
        assertTrue(dump.said("payload: " + MARK + 0), dump::transcript);
    }

    @Test
    void shouldSaveTheKeysInMemoryWhenTheTransitKeyWasMadeAgain() throws Exception {
        // Given
        createTopic(ORDERS);
        produce(ORDERS);

        // When
        vault("write", "transit/keys/kafka/config", "deletion_allowed=true");
        vault("delete", "transit/keys/kafka");
        vault("write", "-f", "transit/keys/kafka");
        createTopic("later");

        // Then
        Await.until("the broker names the problem", LIMIT, () -> String.valueOf(
                        describe("later").masterKeyProblem())
                .contains("may have been made again"));

        // When
        try (WireClient client = new WireClient(cluster.brokerPort, "test")) {
            RewrapKeysResponseData response =
                    client.sendRequest(new RewrapKeysRequestData(), 0, new RewrapKeysResponseData());
            assertTrue(response.oldKeyProblem().contains("may have been made again"), response::toString);
        }
        produce("later");
        KeyedCluster.expect(
                0,
                Installation.run(work, "kafka-encryption.sh", "--bootstrap-server", cluster.bootstrap(), "--rotate"));
        cluster.broker().killHard();
        cluster.startBroker(settings());

        // Then
        assertReadable(ORDERS);
        assertReadable("later");
    }

    private void rotateAndRetireTheOldKey() throws Exception {
        // When Vault has a newer version, then a new topic still gets the one in use
        vault("write", "-f", "transit/keys/kafka/rotate");
        createTopic("between");
        awaitReplica("between", replica -> replica.masterKey().equals(FIRST_KEY));

        // When
        try (WireClient client = new WireClient(cluster.brokerPort, "test")) {
            RewrapKeysResponseData response =
                    client.sendRequest(new RewrapKeysRequestData(), 0, new RewrapKeysResponseData());
            assertEquals(SECOND_KEY, response.masterKey(), response::toString);
        }
        awaitReplica(ORDERS, replica -> replica.settled() && replica.masterKey().equals(SECOND_KEY));
        awaitReplica("between", replica -> replica.masterKey().equals(SECOND_KEY));
        vault("write", "transit/keys/kafka/config", "min_decryption_version=2");
        cluster.broker().killHard();
        cluster.startBroker(settings());

        // Then
        assertReadable(ORDERS);
    }

    private void loseVaultWhileRunning() throws Exception {
        // When
        vault("operator", "seal");
        long segments = segments();
        createTopic("later");
        Await.until("the broker names the outage", LIMIT, () -> describe("later")
                .masterKeyProblem()
                .contains("Vault is sealed"));
        produce(ORDERS);

        // Then
        assertTrue(segments() > segments);
        assertReadable(ORDERS);
        RunningProcess dump = dump();
        assertEquals(1, dump.awaitExit(LIMIT));
        assertTrue(dump.said("is encrypted. The master key " + SECOND_KEY), dump::transcript);

        // When Vault is back, then the new topic comes up
        String line = vault.out().stream()
                .filter(each -> each.startsWith("Unseal Key:"))
                .findFirst()
                .orElseThrow();
        vault("operator", "unseal", line.substring(line.lastIndexOf(' ') + 1));
        produce("later");
    }

    /** A stopped process accepts connections and never answers. After a kill, recovery would cut a log that it cannot read. */
    private void startWithoutVault() throws Exception {
        // Given
        cluster.broker().killHard();
        assertFalse(cluster.broker().said(token));
        Map<String, String> before = files(ORDERS);

        // When
        vault.signal("STOP");
        cluster.startBroker(settings());

        // Then
        awaitReplica(
                ORDERS,
                replica ->
                        replica.offline() && String.valueOf(replica.problem()).contains(SECOND_KEY));
        cluster.broker().awaitLine("The master key " + SECOND_KEY + " is not available", LIMIT);
        assertEquals(before, files(ORDERS));

        // When Vault is back, then the log comes up
        vault.signal("CONT");
        produce(ORDERS);
    }

    private String[] settings() {
        return Stream.of(
                        "url=https://" + address,
                        "key=kafka",
                        "token.file=" + work.resolve("token"),
                        "ssl.truststore.type=PEM",
                        "ssl.truststore.location=" + work.resolve("vault-ca.pem"))
                .map(setting -> "barnabas.encryption.vault." + setting)
                .toArray(String[]::new);
    }

    private RunningProcess startVault(String... arguments) {
        Map<String, String> environment = Map.of(
                "VAULT_ADDR",
                "https://" + address,
                "VAULT_CACERT",
                work.resolve("vault-ca.pem").toString(),
                "VAULT_TOKEN",
                "root");
        List<String> command =
                Stream.concat(Stream.of("vault"), Stream.of(arguments)).toList();
        return RunningProcess.start("vault", work, environment, command);
    }

    /** Runs a command of the administrator, and returns its output. */
    private String vault(String... arguments) {
        try (RunningProcess command = startVault(arguments)) {
            assertEquals(0, command.awaitExit(LIMIT), command::transcript);
            return String.join("\n", command.out());
        }
    }

    private RunningProcess dump() {
        Path properties = Installation.write(
                work.resolve("dump.properties"), "zookeeper.connect=unused:2181", String.join("\n", settings()));
        Path segment = cluster.dataDir().resolve(ORDERS + "-0/00000000000000000000.log");
        return Installation.run(
                work, "kafka-dump-log.sh", "--print-data-log", "--files=" + segment, "--broker-config=" + properties);
    }

    private Map<String, Object> client() {
        return Map.of("bootstrap.servers", cluster.bootstrap());
    }

    private void createTopic(String topic) throws Exception {
        try (Admin admin = Admin.create(client())) {
            NewTopic encrypted = new NewTopic(topic, 1, (short) 1)
                    .configs(Map.of("barnabas.encryption", "true", "segment.bytes", "1024"));
            admin.createTopics(List.of(encrypted)).all().get();
        }
    }

    /** Writes enough batches for several segments. */
    private void produce(String topic) throws Exception {
        List<String> values = written.computeIfAbsent(topic, name -> new ArrayList<>());
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(client(), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < 30; i++) {
                String value = MARK + values.size();
                producer.send(new ProducerRecord<>(topic, value)).get();
                values.add(value);
            }
        }
    }

    private void assertReadable(String topic) {
        List<String> read = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(client(), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            consumer.seekToBeginning(List.of());
            Await.until("the records of " + topic, LIMIT, () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> read.add(record.value()));
                return read.size() >= written.get(topic).size();
            });
        }
        assertEquals(written.get(topic), read);
    }

    private void awaitReplica(String topic, Predicate<EncryptedReplica> condition) {
        Await.until(
                "the state of " + topic,
                LIMIT,
                () -> describe(topic).replicas().stream().anyMatch(condition),
                () -> describe(topic).toString());
    }

    private DescribeEncryptionResponseData describe(String topic) {
        try (WireClient client = new WireClient(cluster.brokerPort, "test")) {
            return client.sendRequest(
                    new DescribeEncryptionRequestData().setTopics(List.of(topic)),
                    0,
                    new DescribeEncryptionResponseData());
        }
    }

    private long segments() throws IOException {
        return files(ORDERS).keySet().stream()
                .filter(name -> name.endsWith(".log"))
                .count();
    }

    /** The files of a topic by name, with one character for each byte. */
    private Map<String, String> files(String topic) throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.list(cluster.dataDir().resolve(topic + "-0"))) {
            for (Path file : files.toList()) {
                contents.put(file.getFileName().toString(), Files.readString(file, ISO_8859_1));
            }
        }
        return contents;
    }
}
