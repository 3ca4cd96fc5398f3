package io.barnabas.tests.integration.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.LocalCluster;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests common mistakes of new users. Each must get a prompt message that names the cause and the fix, without a stack
 * trace. {@code StartMistakesIT} covers mistakes in starting servers.
 */
@Tag("slow")
class NewcomerMistakesIT {
    /** The commands give up after five seconds. This limit is generous, but below the clients' own minute. */
    private static final Duration LIMIT = Duration.ofSeconds(55);

    private static final String NOWHERE = "nowhere.invalid";
    /** The doctor's default of two seconds is too short for a busy machine. */
    private static final String LONG_TIMEOUT = "--timeout-ms=30000";

    @TempDir
    static Path work;

    private static LocalCluster cluster;

    @BeforeAll
    static void start() {
        cluster = LocalCluster.started(work);
        cluster.tool("kafka-topics.sh", "--create", "--topic", "orders", "--partitions", "3")
                .awaitExit(LocalCluster.START_LIMIT);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** A command line and its expected output. */
    private record Mistake(String name, int exit, String input, List<String> command, List<String> says) {
        static Mistake typed(String name, int exit, String... command) {
            return new Mistake(name, exit, "", List.of(command), List.of());
        }

        Mistake withInput(String text) {
            return new Mistake(name, exit, text, command, says);
        }

        Mistake says(String... words) {
            return new Mistake(name, exit, input, command, List.of(words));
        }

        void play() {
            try (RunningProcess tool = Installation.start(
                    work, command.get(0), command.subList(1, command.size()).toArray(String[]::new))) {
                tool.type(input);
                assertAnswered(tool, exit, says);
            }
        }
    }

    private static void assertAnswered(RunningProcess tool, int exit, List<String> says) {
        assertEquals(exit, tool.awaitExit(LIMIT), tool.transcript());
        says.forEach(word -> assertTrue(tool.said(word), () -> "not said: " + word + "\n" + tool.transcript()));
        assertFalse(tool.said("\tat "), () -> "a stack trace\n" + tool.transcript());
    }

    private static Mistake here(String name, int exit, String script, String... arguments) {
        List<String> command = new ArrayList<>(List.of(script, "--bootstrap-server", cluster.bootstrap()));
        if (script.equals("kafka-consumer-groups.sh")) {
            // The default of five seconds is too short for a busy machine.
            command.add("--timeout=30000");
        }
        command.addAll(List.of(arguments));
        return Mistake.typed(name, exit, command.toArray(String[]::new));
    }

    @TestFactory
    @Tag("thorough")
    Stream<DynamicTest> shouldAnswerWithCauseAndCure() {
        return Stream.of(connecting(), topics(), writing(), reading(), tools())
                .flatMap(List::stream)
                .map(mistake -> DynamicTest.dynamicTest(mistake.name(), mistake::play));
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "script has other options elsewhere")
    void shouldPrintForAPersonOnlyOnAStreamThatIsATerminal() throws IOException {
        // Given
        Installation.write(
                work.resolve("typed.sh"),
                "run() { \"$BIN/$1.sh\" --bootstrap-server " + cluster.bootstrap() + " \"${@:2}\"; }",
                "run kafka-topics --delete --topic order",
                "run kafka-topics --delete --topic nothing 2> errors.txt",
                "reset=(--reset-offsets --group $'a\\e[2J' --topic orders --to-earliest --dry-run --timeout 30000)",
                "run kafka-consumer-groups \"${reset[@]}\"",
                "run kafka-consumer-groups \"${reset[@]}\" > plan.txt");
        Map<String, String> environment =
                Map.of("BIN", Installation.HOME.resolve("bin").toString(), "TERM", "xterm", "NO_COLOR", "");

        // When
        try (RunningProcess terminal = RunningProcess.start(
                "terminal", work, environment, List.of("script", "-qec", "bash typed.sh", "/dev/null"))) {
            assertEquals(0, terminal.awaitExit(LIMIT), terminal::transcript);

            // Then
            String newGroup = "WARN: There is no consumer group 'a\\u001b[2J'. Storing offsets for it creates it.";
            assertEquals(
                    List.of(
                            "Error while executing topic command : Topic 'order' does not exist as expected",
                            "ERROR java.lang.IllegalArgumentException",
                            "\033[36mHint: did you mean the topic 'orders'?\033[0m",
                            "Error while executing topic command : Topic 'nothing' does not exist as expected",
                            newGroup,
                            "",
                            "GROUP           TOPIC           PARTITION  NEW-OFFSET",
                            "a\\u001b[2J      orders          0          0",
                            "a\\u001b[2J      orders          1          0",
                            "a\\u001b[2J      orders          2          0",
                            newGroup),
                    terminal.out());
        }
        String errors = Files.readString(work.resolve("errors.txt"));
        assertTrue(
                errors.contains("IllegalArgumentException: Topic 'Optional[nothing]'") && !errors.contains("\033"),
                errors);
        String plan = Files.readString(work.resolve("plan.txt"));
        assertTrue(plan.contains("NEW-OFFSET     a\033[2J "), plan);
    }

    private static List<Mistake> connecting() {
        String wrongPort = "127.0.0.1:" + Ports.free();
        String zooKeeper = "127.0.0.1:" + cluster.zooKeeperPort;
        return List.of(
                Mistake.typed("wrong port", 1, "kafka-topics.sh", "--bootstrap-server", wrongPort, "--list")
                        .says("Nothing listens on " + wrongPort, "Check that the broker is running"),
                Mistake.typed("wrong host", 1, "kafka-topics.sh", "--bootstrap-server", NOWHERE + ":9092", "--list")
                        .says("DNS resolution failed for " + NOWHERE, "check the spelling of the host"),
                Mistake.typed("localhot", 1, "kafka-doctor.sh", LONG_TIMEOUT, "--bootstrap-server", "localhot:9092")
                        .says("'localhot' cannot be resolved", "Did you mean localhost?"),
                misspeltHost("kafka-console-producer.sh"),
                misspeltHost("kafka-console-consumer.sh"),
                Mistake.typed("no port", 1, "kafka-topics.sh", "--bootstrap-server", "localhost", "--list")
                        .says("Invalid url in bootstrap.servers: localhost", "write host:port"),
                Mistake.typed("no server", 1, "kafka-topics.sh", "--list")
                        .says("Missing required argument \"[bootstrap-server]\"", "--bootstrap-server localhost:9092"),
                Mistake.typed("ZooKeeper's port", 1, "kafka-topics.sh", "--bootstrap-server", zooKeeper, "--list")
                        .says("closed the connection without an answer", "ZooKeeper's port is 2181"),
                Mistake.typed(
                                "ZooKeeper's port, examined",
                                1,
                                "kafka-doctor.sh",
                                LONG_TIMEOUT,
                                "--bootstrap-server",
                                zooKeeper)
                        .says("This is ZooKeeper's port. Clients connect to a broker"),
                Mistake.typed("broker's port for ZooKeeper's", 1, "zookeeper-shell.sh", wrongPort, "ls", "/")
                        .says("nothing listens on " + wrongPort, "whether ZooKeeper runs"));
    }

    private static Mistake misspeltHost(String script) {
        return Mistake.typed("localhot, " + script, 1, script, "--bootstrap-server", "localhot:9092", "--topic", "t")
                .says("Hint: did you mean localhost:9092?");
    }

    private static List<Mistake> topics() {
        return List.of(
                here("misspelt topic", 1, "kafka-topics.sh", "--describe", "--topic", "ordrs")
                        .says("does not exist", "did you mean the topic 'orders'?"),
                here("topic twice", 1, "kafka-topics.sh", "--create", "--topic", "orders")
                        .says("Topic 'orders' already exists.", "--if-not-exists"),
                here("blank in a topic's name", 1, "kafka-topics.sh", "--create", "--topic", "my topic")
                        .says("Topic name is invalid", "letters, digits, '.', '_' and '-'"),
                here("three replicas on one broker", 1, "kafka-topics.sh", "--create", "--topic", "t", "--partitions")
                        .says("Option partitions requires an argument"),
                here(
                                "replication factor 3 on one broker",
                                1,
                                "kafka-topics.sh",
                                "--create",
                                "--topic",
                                "t",
                                "--replication-factor",
                                "3")
                        .says("Replication factor: 3 larger than available brokers: 1.", "start more brokers"),
                here("fewer partitions", 1, "kafka-topics.sh", "--alter", "--topic", "orders", "--partitions", "1")
                        .says("higher than the requested 1", "partitions can be added, never removed"),
                here("unknown setting", 1, "kafka-topics.sh", "--create", "--topic", "t", "--config", "retention.mss=1")
                        .says("Unknown topic config name: retention.mss", "kafka-configs.sh --describe --all"),
                here("bad value", 1, "kafka-topics.sh", "--create", "--topic", "t", "--config", "retention.ms=1h")
                        .says("Invalid value 1h for configuration retention.ms: Not a number of type LONG"),
                here("no name", 1, "kafka-topics.sh", "--create").says("Missing required argument \"[topic]\""),
                here("misspelt option", 1, "kafka-topics.sh", "--lsit")
                        .says("lsit is not a recognized option", "--list"));
    }

    private static List<Mistake> writing() {
        return List.of(
                here("message too large", 1, "kafka-console-producer.sh", "--topic", "orders")
                        .withInput("x".repeat(2_000_000) + "\n")
                        .says(
                                "larger than 1048576",
                                "max.request.size",
                                "max.message.bytes",
                                "1 record was not stored"),
                Mistake.typed("producer without a server", 1, "kafka-console-producer.sh", "--topic", "orders")
                        .says("bootstrap-server", "--bootstrap-server localhost:9092"),
                here("Avro producer without a topic", 1, "kafka-avro-console-producer.sh")
                        .says("| kafka-avro-console-producer.sh --bootstrap-server", "value.schema="),
                here("producer without a topic", 1, "kafka-console-producer.sh")
                        .says("Missing required argument \"[topic]\""),
                here(
                                "key without a separator",
                                1,
                                "kafka-console-producer.sh",
                                "--topic",
                                "orders",
                                "--property",
                                "parse.key=true")
                        .withInput("no tab here\n")
                        .says("No key separator found on line number 1"));
    }

    private static List<Mistake> reading() {
        return List.of(
                here(
                                "misspelt --from-beginning",
                                1,
                                "kafka-console-consumer.sh",
                                "--topic",
                                "orders",
                                "--from-begining")
                        .says("from-begining is not a recognized option", "did you mean --from-beginning?"),
                here("consumer without a topic", 1, "kafka-console-consumer.sh", "--from-beginning")
                        .says("Exactly one of --include/--topic is required."),
                here("offset without a partition", 1, "kafka-console-consumer.sh", "--topic", "orders", "--offset", "5")
                        .says("The partition is required when offset is specified"));
    }

    private static List<Mistake> tools() {
        return List.of(
                here("unknown group", 0, "kafka-consumer-groups.sh", "--describe", "--group", "nosuch")
                        .says("Consumer group 'nosuch' does not exist.", "kafka-consumer-groups.sh --list"),
                here(
                                "misspelt setting",
                                1,
                                "kafka-configs.sh",
                                "--alter",
                                "--entity-type",
                                "topics",
                                "--entity-name",
                                "orders",
                                "--add-config",
                                "retention.mss=1")
                        .says("Unknown topic config name: retention.mss"),
                Mistake.typed("no properties file", 1, "kafka-server-start.sh").says("USAGE"),
                Mistake.typed("another folder's properties", 1, "kafka-server-start.sh", "conf/server.properties")
                        .says("conf/server.properties does not exist"));
    }

    @Test
    @Tag("thorough")
    void shouldTellAProducerOfASimilarTopicOnlyUntilItsOwnExists() {
        succeed("", "kafka-topics.sh", "--create", "--topic", "invoices");
        List<String> hint = List.of("Hint: there is no topic 'invoces', so it is created if automatic creation is on."
                + " Did you mean 'invoices'?");

        // Without a record, nothing creates the topic.
        assertEquals(hint, hints(succeed("", "kafka-console-producer.sh", "--topic", "invoces")));
        assertEquals(hint, hints(succeed("one\n", "kafka-console-producer.sh", "--topic", "invoces")));
        assertEquals(List.of(), hints(succeed("two\n", "kafka-console-producer.sh", "--topic", "invoces")));
        assertEquals(List.of(), hints(succeed("", "kafka-console-producer.sh", "--topic", "unlike-any-other")));
    }

    @Test
    @Tag("thorough")
    void shouldTellAConsumerOfASimilarTopic() {
        succeed("", "kafka-topics.sh", "--create", "--topic", "refunds");

        RunningProcess misspelt = succeed("", "kafka-console-consumer.sh", "--topic", "refnds", "--timeout-ms", "1");
        RunningProcess right = succeed("", "kafka-console-consumer.sh", "--topic", "refunds", "--timeout-ms", "1");

        assertTrue(hints(misspelt).toString().contains("Did you mean 'refunds'?"), misspelt.transcript());
        assertEquals(List.of(), misspelt.out());
        assertEquals(List.of(), hints(right));
    }

    @Test
    @Tag("thorough")
    void shouldWarnOfMorePartitionsOnlyIfTheTopicHoldsRecords() {
        succeed("", "kafka-topics.sh", "--create", "--topic", "growing");

        RunningProcess empty = succeed("", "kafka-topics.sh", "--alter", "--topic", "growing", "--partitions", "2");
        succeed("one\n", "kafka-console-producer.sh", "--topic", "growing");
        RunningProcess filled = succeed("", "kafka-topics.sh", "--alter", "--topic", "growing", "--partitions", "3");

        assertEquals(List.of(), empty.err());
        assertEquals(1, filled.err().size(), filled.transcript());
        assertTrue(filled.said("With 3 partitions instead of 2, keys will map to other"), filled.transcript());
        assertEquals(List.of(), empty.out());
        assertEquals(List.of(), filled.out());
    }

    @Test
    void shouldTellThatTopicsOnOneBrokerTolerateNoFailure() {
        String none = "Cannot lose a broker, because a partition has only one in-sync replica: ";

        RunningProcess all = succeed("", "kafka-doctor.sh", LONG_TIMEOUT);
        RunningProcess one = succeed("", "kafka-doctor.sh", LONG_TIMEOUT, "--topic", "orders");

        assertTrue(all.said(none), all.transcript());
        assertTrue(one.out().stream().anyMatch(line -> line.endsWith(none + "orders")), one.transcript());
    }

    private static RunningProcess succeed(String input, String script, String... arguments) {
        RunningProcess tool = cluster.toolWithInput(input, script, arguments);
        assertEquals(0, tool.awaitExit(LIMIT), tool.transcript());
        return tool;
    }

    private static List<String> hints(RunningProcess tool) {
        return tool.err().stream().filter(line -> line.startsWith("Hint: ")).toList();
    }

    @Test
    void shouldTellOfAnAdvertisedListenerThatNobodyCanReach() {
        Path elsewhere = folder("advertised");
        try (LocalCluster lost =
                LocalCluster.started(elsewhere, "advertised.listeners=PLAINTEXT://" + NOWHERE + ":9092")) {
            Mistake.typed(
                            "unreachable listener",
                            1,
                            "kafka-doctor.sh",
                            LONG_TIMEOUT,
                            "--bootstrap-server",
                            lost.bootstrap())
                    .says("broker 0 at " + NOWHERE + ":9092", "set advertised.listeners in")
                    .play();

            try (RunningProcess producer = Installation.start(
                    elsewhere, "kafka-console-producer.sh", "--bootstrap-server", lost.bootstrap(), "--topic", "t")) {
                producer.type("lost\n");
                producer.awaitLine("advertises itself as " + NOWHERE + ":9092", LIMIT);
                producer.awaitLine("check advertised.listeners of that broker", LIMIT);
            }
        }
    }

    @Test
    @Tag("thorough")
    void shouldTellOfAGroupWhoseConsumerIsStillRunning() {
        try (RunningProcess consumer = Installation.start(
                work,
                "kafka-verifiable-consumer.sh",
                "--bootstrap-server",
                cluster.bootstrap(),
                "--topic",
                "orders",
                "--group-id",
                "running")) {
            consumer.awaitLine("partitions_assigned", LocalCluster.START_LIMIT);
            here(
                            "group of a running consumer reset",
                            1,
                            "kafka-consumer-groups.sh",
                            "--reset-offsets",
                            "--group",
                            "running",
                            "--topic",
                            "orders",
                            "--to-earliest",
                            "--execute")
                    .says(
                            "Assignments can only be reset if the group 'running' is inactive",
                            "Stop all of them and try again")
                    .play();
            here("group of a running consumer deleted", 1, "kafka-consumer-groups.sh", "--delete", "--group", "running")
                    .says("could not be deleted", "The group is not empty.", "Stop all of them and try again")
                    .play();
        }
    }

    @Test
    @Tag("thorough")
    void shouldTellOfGroupsThatNeedMoreBrokersThanThereAre() {
        Path elsewhere = folder("offsets");
        try (LocalCluster alone = LocalCluster.started(elsewhere, "offsets.topic.replication.factor=3")) {
            try (RunningProcess consumer = Installation.start(
                    elsewhere,
                    "kafka-console-consumer.sh",
                    "--bootstrap-server",
                    alone.bootstrap(),
                    "--topic",
                    "orders",
                    "--group",
                    "readers")) {
                consumer.awaitLine("lower it in server.properties", LIMIT);
                assertTrue(consumer.said("offsets.topic.replication.factor"), consumer.transcript());
                alone.broker().awaitLine("offsets.topic.replication.factor", LIMIT);
            }
        }
    }

    @Test
    @Tag("thorough")
    void shouldTellOfTwoBrokersWithOneId() {
        Path second = Installation.write(
                work.resolve("second.properties"),
                "broker.id=0",
                "listeners=PLAINTEXT://127.0.0.1:" + Ports.free(),
                "log.dirs=" + work.resolve("second-data"),
                "zookeeper.connect=127.0.0.1:" + cluster.zooKeeperPort);
        Mistake.typed("two brokers with one id", 1, "kafka-server-start.sh", second.toString())
                .says("broker.id", cluster.bootstrap())
                .play();
        assertTrue(cluster.broker().isAlive());
    }

    @Test
    @Tag("thorough")
    void shouldTellOfAWipedZooKeeperBesideAnOldLogDir() {
        Path elsewhere = folder("wiped");
        try (LocalCluster before = LocalCluster.started(elsewhere)) {
            assertEquals(143, before.broker().terminate());
        }
        Path fresh = folder("fresh");
        try (LocalCluster after = new LocalCluster(fresh)) {
            after.startZooKeeper();
            RunningProcess broker = after.launchBroker("log.dirs=" + elsewhere.resolve("data"));
            assertAnswered(broker, 1, List.of("meta.properties", "zookeeper.connect"));
        }
    }

    @Test
    @Tag("thorough")
    void shouldTellOfAPortThatIsTaken() throws IOException {
        try (ServerSocket holder = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Path second = Installation.write(
                    work.resolve("taken.properties"),
                    "broker.id=7",
                    "listeners=PLAINTEXT://127.0.0.1:" + holder.getLocalPort(),
                    "log.dirs=" + work.resolve("taken-data"),
                    "zookeeper.connect=127.0.0.1:" + cluster.zooKeeperPort);
            Mistake.typed("port taken", 1, "kafka-server-start.sh", second.toString())
                    .says("" + holder.getLocalPort(), "netstat -tlnp")
                    .play();
        }
    }

    private static Path folder(String name) {
        try {
            return Files.createDirectories(work.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
