package io.barnabas.tools.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.common.security.scram.ScramCredential;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.coordination.broker.StoreConfigStore;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.coordination.zookeeper.ZooKeeperConfig;
import io.barnabas.coordination.zookeeper.ZooKeeperConnector;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.EndPoint;
import io.barnabas.tools.Transcripts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the commands of a transcript one after the other. The transcripts were compared with Apache Kafka 3.9.2's command
 * line by line. The only differences are our own explanations, hidden passwords, and the order when all users are listed from ZooKeeper.
 */
@Timeout(60)
@Tag("slow")
class ConfigCommandTest {
    private static final String TOOL = "kafka-configs";

    private static void replay(String file, String recordedServer, String server) {
        Transcripts.of(TOOL, file)
                .forEach(recorded -> Transcripts.check(
                        new Transcripts.Case(
                                TOOL,
                                recorded.command().replace(recordedServer, server),
                                recorded.out(),
                                recorded.err(),
                                recorded.exit(),
                                recorded.ours()),
                        ConfigCommand::new,
                        normalized(recordedServer, server)));
    }

    private static UnaryOperator<String> normalized(String recordedServer, String server) {
        return text -> text.replace(server, recordedServer)
                .replace("Once a broker runs, --bootstrap-server does the same.", "<advice>")
                .replaceAll("salt=[^,]*,stored_key=[^,]*,server_key=[^,]*", "<credential>")
                .replaceAll("initializationVector.*?encryptedPassword:[^,\\n]*", "<encrypted>");
    }

    @Test
    void shouldPrintWhatApachesCommandPrintsAboutUsersClientsAndAddresses() throws IOException {
        try (UsersBroker broker = new UsersBroker()) {
            replay("kafka-configs-users", "localhost:9092", broker.address());
        }
    }

    private static MetadataStore connect(String zooKeeper) {
        return ZooKeeperConnector.connect(new ZooKeeperConfig(zooKeeper, 30_000, 30_000, false, Map.of()));
    }

    @Test
    void shouldPrintWhatApachesCommandPrintsWithZooKeeper() throws Exception {
        try (TestingServer zooKeeper = new TestingServer();
                MetadataStore store = connect(zooKeeper.getConnectString())) {
            // Given
            StoreConfigStore configs = new StoreConfigStore(store, Time.SYSTEM);
            alter(configs, ConfigEntity.user(null), Map.of("producer_byte_rate", "1"));
            alter(
                    configs,
                    ConfigEntity.user("alice"),
                    Map.of("request_percentage", "200.0", "controller_mutation_rate", "7.5"));
            String credential = "salt=a,stored_key=b,server_key=c,iterations=4096";
            alter(
                    configs,
                    ConfigEntity.user("weird name:x"),
                    Map.of("SCRAM-SHA-256", credential, "SCRAM-SHA-512", credential));
            EndPoint endPoint = new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "a", 9092);
            for (Write write : List.of(
                    Write.create("/brokers", null),
                    Write.create("/brokers/ids", null),
                    Write.createEphemeral(
                            "/brokers/ids/0",
                            BrokerIdZNode.encode(
                                    new BrokerRegistration(0, List.of(endPoint), Optional.empty(), -1, 0, -1))))) {
                store.multi(List.of(write)).join();
            }

            // When / Then
            replay("kafka-configs-zookeeper", "localhost:2181", zooKeeper.getConnectString());
        }
    }

    private static void alter(StoreConfigStore configs, ConfigEntity entity, Map<String, String> settings) {
        configs.alter(entity, present -> settings).join();
    }

    @Test
    void shouldStoreCredentialsAndSecretsBeforeTheFirstBrokerStarts() throws Exception {
        try (TestingServer zooKeeper = new TestingServer()) {
            // Given
            String connect = zooKeeper.getConnectString() + "/kafka";
            String key = "listener.name.a.ssl.key.password";

            // When
            run(
                    "--zookeeper",
                    connect,
                    "--user",
                    "admin",
                    "--alter",
                    "--add-config",
                    "SCRAM-SHA-256=[password=pencil]");
            run(
                    "--zookeeper",
                    connect,
                    "--broker",
                    "0",
                    "--alter",
                    "--add-config",
                    key + "=pencil,password.encoder.secret=ink");

            // Then
            try (MetadataStore store = connect(connect)) {
                StoreConfigStore configs = new StoreConfigStore(store, Time.SYSTEM);
                ScramCredential stored = ScramCredential.decode(
                        configs.read(ConfigEntity.user("admin")).join().get("SCRAM-SHA-256"));
                assertEquals(
                        ScramCredential.ofPassword(ScramMechanism.SCRAM_SHA_256, "pencil", stored.salt(), 4096)
                                .encode(),
                        stored.encode());
                Map<String, String> ofBroker =
                        configs.read(ConfigEntity.broker(0)).join();
                assertEquals(Set.of(key), ofBroker.keySet());
                assertFalse(ofBroker.toString().contains("pencil"));
            }
        }
    }

    private static void run(String... args) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(out, true, StandardCharsets.UTF_8);
        int exit = new ConfigCommand(stream, stream).run(args);
        assertEquals(0, exit, () -> out.toString(StandardCharsets.UTF_8));
    }

    @Test
    void shouldHideSecretsOfTheCommandLine() {
        String shown = HiddenArguments.in("--user a --add-config SCRAM-SHA-256=[iterations=1,password=pencil],"
                + "listener.name.a.plain.sasl.jaas.config=[x required password=\"pencil\";],ssl.keystore.key = pencil,b=1"
                + " --delete-config ssl.key.password");

        assertFalse(shown.contains("pencil"), shown);
        assertTrue(shown.contains("iterations=1,password=[hidden]],"), shown);
        assertTrue(shown.endsWith(",b=1 --delete-config ssl.key.password"), shown);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--broker --add-config=ssl.key.password=pencil",
                "--ip --add-config=ssl.key.password=pencil",
                "--entity-type --add-config=ssl.key.password=pencil",
                "--user a --delete-config SCRAM-SHA-256=[password=pencil]",
                "--user a --add-config SCRAM-SHA-256=password=pencil",
                "--user a --add-config [password=pencil]=b",
                "--user a --add-config password=pencil --add-config password=pencil",
                "--broker 0 --ad-config=ssl.keystore.key=BEGIN\npencil"
            })
    void shouldHideSecretsInUsageErrors(String mistake) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(out, true, StandardCharsets.UTF_8);

        new ConfigCommand(stream, stream).run(("--bootstrap-server localhost:1 --alter " + mistake).split(" "));

        String shown = out.toString(StandardCharsets.UTF_8);
        assertTrue(shown.contains("\nExample: "), shown);
        assertFalse(shown.contains("pencil"), shown);
    }
}
