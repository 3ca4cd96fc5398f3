package io.barnabas.tests.integration.commands;

import static io.barnabas.tests.integration.Installation.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ExampleShell;
import io.barnabas.tests.integration.Help;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.LocalCluster;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.SchemaRegistries;
import io.barnabas.tests.integration.TestSecurity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Runs the examples in the help of every command. Those of kafka-sql.sh need Flink, so SqlIT runs them. */
@Tag("slow")
class HelpExamplesIT {
    private static final String MIGRATION = "zookeeper-security-migration.sh";
    private static final String DIGEST = "org.apache.zookeeper.server.auth.DigestLoginModule required ";
    private static final int PARTITIONS = 3;

    /** Commands that run until they are stopped, with their first result. */
    private static final Map<String, String> ENDLESS = Map.of(
            "kafka-dev.sh", "Kafka is ready at localhost:",
            "kafka-replica-verification.sh", "max lag is ");

    private record Refusal(int exitCode, String text) {}

    /** Subcommands that every cluster with ZooKeeper refuses, so no example can succeed. */
    private static final Map<String, Refusal> REFUSED =
            Map.of("kafka-cluster.sh unregister", new Refusal(1, "does not support the broker unregistration API"));

    /** Commands that need no option. With an empty command line they would use the default ports. */
    private static final List<String> WITHOUT_OPTIONS = List.of("kafka-dev.sh");

    @TempDir
    static Path work;

    /** Several examples wait, so a few commands run at a time. */
    private static final ExecutorService POOL = Executors.newFixedThreadPool(4);

    private static final Map<String, String> REPLACEMENTS = new HashMap<>();
    private static RunningProcess zooKeeper;
    private static LocalCluster cluster;
    private static SchemaRegistries registries;

    @BeforeAll
    static void start() throws Exception {
        String jmxPort = Integer.toString(Ports.free());
        String jmx = " -Dcom.sun.management.jmxremote.";
        String loopback = "-Djava.rmi.server.hostname=127.0.0.1" + jmx + "host=127.0.0.1";
        cluster = new LocalCluster(
                work,
                Map.of(
                        "JMX_PORT",
                        jmxPort,
                        "KAFKA_JMX_OPTS",
                        loopback + jmx + "authenticate=false" + jmx + "ssl=false"));
        registries = new SchemaRegistries(work);
        startZooKeeperWithSasl();
        String sasl = "127.0.0.1:" + Ports.free();
        Path masterKey = write(work.resolve("master.key"), Base64.getEncoder().encodeToString(new byte[32]));
        cluster.startBroker(
                "barnabas.encryption.key.file=" + masterKey,
                "listeners=PLAINTEXT://" + cluster.bootstrap() + ",SASL_PLAINTEXT://" + sasl,
                "sasl.enabled.mechanisms=PLAIN",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config="
                        + TestSecurity.jaas("PLAIN", "alice", "user_alice=\"alice-secret\""),
                "delegation.token.secret.key=secret",
                "authorizer.class.name=kafka.security.authorizer.AclAuthorizer",
                "allow.everyone.if.no.acl.found=true",
                // Otherwise the ACLs that examples add would hide topics from other examples.
                "super.users=User:ANONYMOUS",
                "offsets.topic.num.partitions=1",
                "transaction.state.log.num.partitions=1",
                "transaction.state.log.replication.factor=1",
                "transaction.state.log.min.isr=1");
        String registry = registries.url(registries.start(cluster.bootstrap()));

        REPLACEMENTS.put("localhost:9092", cluster.bootstrap());
        REPLACEMENTS.put("localhost:9093", sasl);
        REPLACEMENTS.put("localhost:2181", cluster.zooKeeperAddress());
        REPLACEMENTS.put("localhost:9999", "127.0.0.1:" + jmxPort);
        REPLACEMENTS.put("http://localhost:8081", registry);
        REPLACEMENTS.put("data/kafka-logs", cluster.dataDir().toString());
        // These examples rely on default ports.
        REPLACEMENTS.put("kafka-dev.sh", "kafka-dev.sh --port 0 --zookeeper-port 0 --registry-port 0");
        for (String script : List.of("kafka-avro-console-producer.sh", "kafka-avro-console-consumer.sh")) {
            REPLACEMENTS.put(script, script + " --property schema.registry.url=" + registry);
        }
        // These commands give up after a few seconds, which is too soon for a busy machine.
        REPLACEMENTS.put("kafka-consumer-groups.sh", "kafka-consumer-groups.sh --timeout 60000");
        REPLACEMENTS.put("kafka-consumer-perf-test.sh", "kafka-consumer-perf-test.sh --timeout 60000");
        REPLACEMENTS.put("kafka-doctor.sh", "kafka-doctor.sh --timeout-ms 60000");
        // The example of check-transactions is for the step of a rollback that follows this one.
        RunningProcess disable = cluster.tool("kafka-features.sh", "disable", "--feature", "transaction.version");
        assertEquals(0, disable.awaitExit(LocalCluster.START_LIMIT), disable::transcript);
        createData();
        RunningProcess users = cluster.toolWithInput(
                "{\"name\":\"bob\"}\n",
                "kafka-avro-console-producer.sh",
                "--topic=users",
                "--property=schema.registry.url=" + registry,
                "--property=value.schema={\"type\":\"record\",\"name\":\"User\",\"fields\":[{\"name\":\"name\",\"type\":\"string\"}]}");
        assertEquals(0, users.awaitExit(LocalCluster.START_LIMIT), users::transcript);
    }

    private static void startZooKeeperWithSasl() {
        Path jaas = write(work.resolve("zookeeper.jaas"), "Server { " + DIGEST + "user_kafka=\"secret\"; };");
        Path properties = write(
                work.resolve("zookeeper.properties"),
                "dataDir=" + work.resolve("zookeeper"),
                "clientPort=" + cluster.zooKeeperPort,
                "admin.enableServer=false",
                "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider");
        zooKeeper = Installation.start(
                work,
                Map.of("KAFKA_OPTS", "-Djava.security.auth.login.config=" + jaas),
                "zookeeper-server-start.sh",
                properties.toString());
        zooKeeper.awaitLine("PrepRequestProcessor (sid:0) started", LocalCluster.START_LIMIT);
    }

    /** Creates the topics orders and customers, the group readers and a transactional id. */
    private static void createData() throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrap(), "transactional.id", "shop");
        try (Admin admin = Admin.create(settings);
                KafkaProducer<String, String> producer =
                        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(
                            new NewTopic("orders", PARTITIONS, (short) 1), new NewTopic("customers", 1, (short) 1)))
                    .all()
                    .get();
            producer.initTransactions();
            producer.beginTransaction();
            for (int i = 0; i < 3 * PARTITIONS; i++) {
                producer.send(new ProducerRecord<>("orders", i % PARTITIONS, "customer-" + i, "order " + i));
            }
            producer.send(new ProducerRecord<>("customers", "customer-42", "Clara"));
            producer.commitTransaction();
            admin.alterConsumerGroupOffsets(
                            "readers", Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(1)))
                    .all()
                    .get();
        }
    }

    @AfterAll
    static void stop() throws InterruptedException {
        POOL.shutdownNow();
        POOL.awaitTermination(1, TimeUnit.MINUTES);
        registries.close();
        cluster.close();
        zooKeeper.close();
    }

    @TestFactory
    List<DynamicTest> shouldRunTheExamplesOfEveryCommand() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        for (String script : Help.scripts()) {
            if (!script.equals(Help.SQL) && !script.equals(MIGRATION)) {
                Future<?> run = POOL.submit(() -> runExamples(script));
                tests.add(dynamicTest(script, run::get));
            }
        }
        // This one runs last and alone, because it locks the broker out of ZooKeeper.
        tests.add(dynamicTest(MIGRATION, () -> runExamples(MIGRATION)));
        return tests;
    }

    private static Void runExamples(String script) throws IOException {
        Path folder = Files.createDirectory(work.resolve(script));
        if (script.equals("kafka-kraft-export.sh")) {
            runOnStoppedCluster(folder, script);
            return null;
        }
        write(
                folder.resolve("client.properties"),
                "security.protocol=SASL_PLAINTEXT",
                "sasl.mechanism=PLAIN",
                "sasl.jaas.config=" + TestSecurity.jaas("PLAIN", "alice"));
        write(folder.resolve("broker.jaas"), "Client { " + DIGEST + "username=\"kafka\" password=\"secret\"; };");
        if (script.equals("kafka-tier.sh")) {
            createEmptyStore(folder);
        }
        ExampleShell shell = new ExampleShell(folder, REPLACEMENTS);
        for (Help help : Help.of(folder, script)) {
            if (script.equals("kafka-resources.sh")) {
                createTeam(folder, help);
            }
            Refusal refusal = REFUSED.get(help.command());
            for (String example : help.examples()) {
                if (ENDLESS.containsKey(script) && !example.contains("--compacted")) {
                    shell.stopAfter(example, ENDLESS.get(script));
                } else if (refusal != null) {
                    RunningProcess refused = shell.run(example, refusal.exitCode());
                    assertTrue(refused.said(refusal.text()), refused::transcript);
                } else {
                    shell.succeed(example);
                }
            }
        }
        return null;
    }

    /** The export ends a cluster, so it gets one of its own. */
    private static void runOnStoppedCluster(Path folder, String script) throws IOException {
        try (LocalCluster own = LocalCluster.started(Files.createDirectory(folder.resolve("cluster")))) {
            own.broker().terminate();
            Files.copy(own.brokerProperties(), folder.resolve("server.properties"));
            ExampleShell shell = new ExampleShell(folder, Map.of("localhost:2181", own.zooKeeperAddress()));
            Help.of(folder, script).forEach(help -> help.examples().forEach(shell::succeed));
        }
    }

    /** Writes the file that the help shows in its comments. */
    private static void createTeam(Path folder, Help help) throws IOException {
        String indent = "  #   ";
        write(folder.resolve("billing.txt"), "billing-secret");
        Files.write(
                Files.createDirectory(folder.resolve("team")).resolve("billing.yaml"),
                help.lines().stream()
                        .filter(line -> line.startsWith(indent))
                        .map(line -> line.substring(indent.length()))
                        .toList());
    }

    private static void createEmptyStore(Path folder) throws IOException {
        write(
                folder.resolve("server.properties"),
                "zookeeper.connect=" + cluster.zooKeeperAddress(),
                "barnabas.tier.url=" + folder.toUri());
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            Path markers = folder.resolve(
                            ClusterAdmin.get(admin.describeCluster().clusterId()))
                    .resolve("markers");
            Files.createFile(Files.createDirectories(markers).resolve("marker"));
        }
    }

    @TestFactory
    @Tag("thorough")
    List<DynamicTest> shouldAnswerAnEmptyCommandLineWithOneLineAndAnExample() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        for (String script : Help.scripts()) {
            if (!script.equals(Help.SQL) && !WITHOUT_OPTIONS.contains(script)) {
                Future<RunningProcess> run = POOL.submit(() -> Installation.run(work, script));
                tests.add(dynamicTest(script, () -> assertShortAnswer(script, run.get())));
            }
        }
        return tests;
    }

    private static void assertShortAnswer(String script, RunningProcess command) {
        assertEquals(List.of(), command.out(), command::transcript);
        assertTrue(
                String.join("\n", command.err()).matches(".+\n(Hint: .+\n)?Example: .*" + script + " .+"),
                command::transcript);
    }
}
