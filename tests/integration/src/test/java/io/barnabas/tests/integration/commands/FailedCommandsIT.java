package io.barnabas.tests.integration.commands;

import static io.barnabas.tests.integration.Installation.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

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
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs every command that connects to a broker with a wrong password, without the permission that it needs, and without a broker. */
@Tag("thorough")
class FailedCommandsIT {
    /** The user may describe the topic orders, and nothing else. The topic secrets exists too. */
    private static final List<String> COMMANDS =
            """
            kafka-acls.sh CONNECTION --list
            kafka-avro-console-consumer.sh --bootstrap-server BROKER --consumer.config SETTINGS --topic orders --property REGISTRY
            kafka-avro-console-producer.sh --bootstrap-server BROKER --producer.config SETTINGS --topic orders --property REGISTRY --property value.schema="int"
            kafka-backup.sh CONNECTION --backup --to . --topic orders
            kafka-balance.sh CONNECTION --status
            kafka-broker-api-versions.sh CONNECTION
            kafka-clients.sh CONNECTION
            kafka-cluster.sh cluster-id --bootstrap-server BROKER --config SETTINGS
            kafka-configs.sh CONNECTION --describe --topic orders
            kafka-console-consumer.sh --bootstrap-server BROKER --consumer.config SETTINGS --topic orders
            kafka-console-producer.sh --bootstrap-server BROKER --producer.config SETTINGS --topic orders
            kafka-console-share-consumer.sh CONNECTION --topic orders
            kafka-consumer-groups.sh CONNECTION --reset-offsets --group readers --topic orders --to-earliest --execute
            kafka-consumer-perf-test.sh --bootstrap-server BROKER --consumer.config SETTINGS --topic orders --messages 1 --timeout 60000
            kafka-delegation-tokens.sh CONNECTION --create --max-life-time-period -1 --owner-principal User:bob
            kafka-delete-records.sh CONNECTION --offset-json-file ../offsets.json
            kafka-doctor.sh CONNECTION --topic secrets
            kafka-e2e-latency.sh BROKER orders 1 all 10 SETTINGS
            kafka-encryption.sh CONNECTION --status
            kafka-erase.sh CONNECTION --topic orders --key alice --execute
            kafka-features.sh CONNECTION disable --feature group.version --dry-run
            kafka-get-offsets.sh CONNECTION --topic secrets
            kafka-groups.sh CONNECTION --list
            kafka-leader-election.sh --bootstrap-server BROKER --admin.config SETTINGS --election-type preferred --all-topic-partitions
            kafka-log-dirs.sh CONNECTION --describe
            kafka-producer-perf-test.sh --producer-props bootstrap.servers=BROKER --producer.config SETTINGS --topic orders --num-records 1 --record-size 10 --throughput -1
            kafka-reassign-partitions.sh CONNECTION --list
            kafka-replica-verification.sh --broker-list BROKER --command-config SETTINGS --compacted
            kafka-resources.sh CONNECTION --export cluster
            kafka-rolling-restart.sh CONNECTION --status
            kafka-share-groups.sh CONNECTION --delete --group workers
            kafka-streams-application-reset.sh --bootstrap-server BROKER --config-file SETTINGS --application-id totals
            kafka-tier.sh CONNECTION --status
            kafka-topics.sh CONNECTION --create --topic payments
            kafka-transactions.sh CONNECTION describe --transactional-id shop
            kafka-verifiable-consumer.sh --bootstrap-server BROKER --consumer.config SETTINGS --topic orders --group-id readers
            kafka-verifiable-producer.sh --bootstrap-server BROKER --producer.config SETTINGS --topic orders --max-messages 1
            """
                    .lines()
                    .toList();

    /** Brokers answer these commands without any permission. They leave out the groups that the user may not describe. */
    private static final Set<String> NEVER_FORBIDDEN =
            Set.of("kafka-broker-api-versions.sh", "kafka-cluster.sh", "kafka-groups.sh");

    /** Servers, helpers of other scripts, and commands that need no broker. kafka-sql.sh needs Flink, so SqlIT tests its failures. */
    private static final Pattern OTHER_SCRIPTS = Pattern.compile("barnabas|.*\\.bash|windows|"
            + "(cds-archive|completion|install-component|quickstart|connect-.*|schema-registry-.*|zookeeper-.*"
            + "|kafka-(dev|dump-log|jmx|kraft-export|run-class|server-start|server-stop|sql))\\.sh");

    /** A situation, with the words by which a command names it. */
    private enum Obstacle {
        ABSENT_BROKER("Nothing listens on|refused the connection|connection was refused"),
        WRONG_PASSWORD("Invalid username or password"),
        MISSING_PERMISSION(
                "(?i)not authorized|authorization ?(fail|exception)|may not|permission|needs? (Describe|Delete)");

        final Pattern cause;

        Obstacle(String cause) {
            this.cause = Pattern.compile(cause);
        }
    }

    /** Each command waits three seconds for the absent broker, so many run at a time. */
    private static final ExecutorService POOL = Executors.newFixedThreadPool(6);

    @TempDir
    static Path work;

    private static LocalCluster cluster;
    private static SchemaRegistries registries;
    private static String registry;
    private static String secured;
    private static String absent;

    @BeforeAll
    static void start() throws Exception {
        cluster = new LocalCluster(work);
        registries = new SchemaRegistries(work);
        secured = "127.0.0.1:" + Ports.free();
        absent = "127.0.0.1:" + Ports.free();
        cluster.startZooKeeper();
        cluster.startBroker(
                "listeners=PLAINTEXT://" + cluster.bootstrap() + ",SASL_PLAINTEXT://" + secured,
                "sasl.enabled.mechanisms=PLAIN",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config="
                        + TestSecurity.jaas("PLAIN", "alice", "user_alice=\"alice-secret\""),
                "offsets.topic.num.partitions=1",
                "delegation.token.secret.key=secret",
                "authorizer.class.name=kafka.security.authorizer.AclAuthorizer",
                "super.users=User:ANONYMOUS");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            admin.createTopics(List.of(
                            new NewTopic("orders", 1, (short) 1).configs(Map.of("cleanup.policy", "compact")),
                            new NewTopic("secrets", 1, (short) 1)))
                    .all()
                    .get();
            admin.createAcls(List.of(new AclBinding(
                            new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
                            new AccessControlEntry("User:alice", "*", AclOperation.DESCRIBE, AclPermissionType.ALLOW))))
                    .all()
                    .get();
        }
        registry = registries.url(registries.start(cluster.bootstrap()));
        write(work.resolve("offsets.json"), "{\"partitions\":[{\"topic\":\"orders\",\"partition\":0,\"offset\":0}]}");
    }

    @AfterAll
    static void stop() throws InterruptedException {
        POOL.shutdownNow();
        POOL.awaitTermination(1, TimeUnit.MINUTES);
        registries.close();
        cluster.close();
    }

    @Test
    void shouldCoverEveryScript() throws IOException {
        Set<String> scripts = new TreeSet<>();
        try (Stream<Path> files = Files.list(Installation.HOME.resolve("bin"))) {
            files.map(file -> file.getFileName().toString())
                    .filter(OTHER_SCRIPTS.asMatchPredicate().negate())
                    .forEach(scripts::add);
        }

        COMMANDS.forEach(command -> scripts.remove(script(command)));

        assertEquals(Set.of(), scripts, "Add them to COMMANDS, or to OTHER_SCRIPTS if they connect to no broker.");
    }

    @TestFactory
    List<DynamicTest> shouldFailAndNameTheCause() {
        List<DynamicTest> tests = new ArrayList<>();
        for (String command : COMMANDS) {
            for (Obstacle obstacle : Obstacle.values()) {
                Future<?> run = POOL.submit(() -> check(command, obstacle));
                tests.add(dynamicTest(script(command) + " " + obstacle, run::get));
            }
        }
        return tests;
    }

    @ParameterizedTest
    @CsvSource({"> /dev/full, 1", "| true, 0"})
    void shouldFailOnAFullDiskButNotOnAClosedPipe(String redirection, int exitCode) {
        List<String> shell = List.of("bash", "-o", "pipefail", "-c", "\"$@\" " + redirection, "bash");

        try (RunningProcess list = Installation.start(
                work, shell, Map.of(), "kafka-topics.sh", "--bootstrap-server", cluster.bootstrap(), "--list")) {
            assertEquals(exitCode, list.awaitExit(LocalCluster.START_LIMIT), list::transcript);
            assertEquals(exitCode == 1, list.said("The output could not be written"), list::transcript);
        }
    }

    private static String script(String command) {
        return command.substring(0, command.indexOf(' '));
    }

    private static Void check(String command, Obstacle obstacle) throws IOException {
        // Given
        Path folder = Files.createDirectory(work.resolve(script(command) + "-" + obstacle));
        String login = TestSecurity.jaas("PLAIN", "alice");
        write(
                folder.resolve("client.properties"),
                "security.protocol=SASL_PLAINTEXT",
                "sasl.mechanism=PLAIN",
                "sasl.jaas.config=" + (obstacle == Obstacle.WRONG_PASSWORD ? login.replace("secret", "guess") : login));
        // The default of kafka-consumer-groups.sh, five seconds, is too short for a busy machine, but holds for an
        // absent broker.
        boolean needsTime = command.startsWith("kafka-consumer-groups.sh") && obstacle != Obstacle.ABSENT_BROKER;
        String[] words = (command + (needsTime ? " --timeout 60000" : ""))
                .replace("CONNECTION", "--bootstrap-server BROKER --command-config SETTINGS")
                .replace("BROKER", obstacle == Obstacle.ABSENT_BROKER ? absent : secured)
                .replace("SETTINGS", "client.properties")
                .replace("REGISTRY", "schema.registry.url=" + registry)
                .split(" ");

        // When
        try (RunningProcess run = Installation.start(folder, words[0], Arrays.copyOfRange(words, 1, words.length))) {
            run.type("1\n");
            int exitCode = run.awaitExit(LocalCluster.START_LIMIT);

            // Then
            if (obstacle == Obstacle.MISSING_PERMISSION && NEVER_FORBIDDEN.contains(words[0])) {
                assertEquals(0, exitCode, run::transcript);
            } else {
                assertEquals(1, exitCode, run::transcript);
                assertTrue(obstacle.cause.matcher(run.transcript()).find(), run::transcript);
            }
            assertFalse(run.said("\tat "), run::transcript);
        }
        return null;
    }
}
