package io.barnabas.tests.integration.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scripts of the container image, in a plain folder instead of a container. */
@Tag("thorough")
class ContainerIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    Path root;

    @Test
    void shouldRunZooKeeperAndABrokerForVariablesOfKRaft() throws IOException {
        // Given what Testcontainers sets for Apache's image
        int port = Ports.free();
        int controllerPort = Ports.free();
        Map<String, String> variables = Map.of(
                "KAFKA_NODE_ID", "1",
                "KAFKA_PROCESS_ROLES", "broker,controller",
                "KAFKA_CONTROLLER_LISTENER_NAMES", "CONTROLLER",
                "KAFKA_CONTROLLER_QUORUM_VOTERS", "1@localhost:" + controllerPort,
                "KAFKA_LISTENERS", "PLAINTEXT://127.0.0.1:" + port + ",CONTROLLER://:" + controllerPort,
                "KAFKA_ADVERTISED_LISTENERS", "PLAINTEXT://127.0.0.1:" + port,
                "KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR", "1");

        try (RunningProcess container = start(variables)) {
            // When
            container.awaitLine("Transitioning from RECOVERY to RUNNING", LIMIT);
            RunningProcess topics = Installation.run(
                    root,
                    "kafka-topics.sh",
                    "--bootstrap-server",
                    "127.0.0.1:" + port,
                    "--create",
                    "--topic",
                    "orders");
            container.terminate();

            // Then
            assertTrue(topics.said("Created topic orders."), topics.transcript());
            assertTrue(container.said("This container runs a ZooKeeper server instead"), container.transcript());
            Path data = root.resolve("var/lib/kafka/data");
            assertTrue(Files.exists(data.resolve(".kafka_cleanshutdown")), container.transcript());
            assertTrue(Files.isDirectory(data.resolve(".zookeeper/version-2")), "ZooKeeper's data are on the volume");
        }
    }

    @Test
    void shouldAdmitOnlyTheGivenUsersAndKeepTheirPasswordsOffCommandLines() throws IOException {
        // Given a password that needs escapes, and a JVM that notes its arguments
        String password = "s3cret\"]\\u";
        Path java = Files.createDirectories(root.resolve("jdk/bin")).resolve("java");
        Path commandLines = root.resolve("command-lines");
        Files.writeString(
                java,
                "#!/bin/sh\necho \"$*\" >> '" + commandLines + "'\nexec '" + System.getProperty("java.home")
                        + "/bin/java' \"$@\"\n");
        assertTrue(java.toFile().setExecutable(true));
        String broker = "127.0.0.1:" + Ports.free();
        String controller = "127.0.0.1:" + Ports.free();
        Map<String, String> variables = Map.of(
                "JAVA_HOME", root.resolve("jdk").toString(),
                // This JDK would get archives of its own, which take half a minute.
                "BARNABAS_NO_CDS", "1",
                "KAFKA_CFG_CONTROLLER_QUORUM_VOTERS", "1@" + controller,
                "KAFKA_CFG_LISTENERS", "INTERNAL://" + broker + ",CONTROLLER://" + controller,
                "KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP", "INTERNAL:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                "KAFKA_CFG_INTER_BROKER_LISTENER_NAME", "INTERNAL",
                "KAFKA_CFG_SASL_MECHANISM_INTER_BROKER_PROTOCOL", "SCRAM-SHA-512",
                "KAFKA_INTER_BROKER_USER", "broker",
                "KAFKA_INTER_BROKER_PASSWORD", password,
                "KAFKA_CFG_SASL_ENABLED_MECHANISMS", "SCRAM-SHA-512");

        try (RunningProcess container = start(variables)) {
            // When
            container.awaitLine("Transitioning from RECOVERY to RUNNING", LIMIT);

            // Then
            RunningProcess admitted = createTopic(broker, "broker", password);
            assertTrue(admitted.said("Created topic orders."), admitted.transcript());
            RunningProcess refused = createTopic(broker, "user", "bitnami");
            assertTrue(refused.said("invalid credentials"), refused.transcript());
            String arguments = Files.readString(commandLines);
            assertTrue(arguments.contains("--entity-name broker") && !arguments.contains("s3cret"), arguments);
            container.terminate();
        }
    }

    private RunningProcess createTopic(String broker, String user, String password) throws IOException {
        Properties settings = new Properties();
        settings.put("security.protocol", "SASL_PLAINTEXT");
        settings.put("sasl.mechanism", "SCRAM-SHA-512");
        settings.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username='" + user + "' password='"
                        + password.replace("\\", "\\\\") + "';");
        Path file = root.resolve(user + ".properties");
        try (OutputStream text = Files.newOutputStream(file)) {
            settings.store(text, null);
        }
        return Installation.run(
                root,
                "kafka-topics.sh",
                "--bootstrap-server",
                broker,
                "--command-config",
                file.toString(),
                "--create",
                "--topic",
                "orders");
    }

    private RunningProcess start(Map<String, String> variables) {
        Map<String, String> environment = new HashMap<>(variables);
        environment.put("BARNABAS_ROOT", root.toString());
        return RunningProcess.start(
                "container",
                root,
                environment,
                List.of(Installation.HOME.resolve("scripts/container/run").toString()));
    }

    @Test
    void shouldKeepThePathsOfOtherImages() throws IOException {
        // Given
        Path home = root.resolve("opt/barnabas");
        Files.createDirectories(home.resolve("bin"));
        Files.createDirectories(home.resolve("container/bin"));
        Files.createFile(home.resolve("bin/kafka-topics.sh"));
        Files.createFile(home.resolve("container/bin/cub"));

        // When
        RunningProcess install = RunningProcess.start(
                "install",
                root,
                Map.of(),
                List.of(
                        Installation.HOME.resolve("scripts/container/install").toString(),
                        "/opt/barnabas",
                        root.toString()));

        // Then
        assertEquals(0, install.awaitExit(LIMIT), install.transcript());
        for (String link : List.of("usr/bin/kafka-topics", "usr/bin/kafka-topics.sh")) {
            assertEquals(Path.of("/opt/barnabas/bin/kafka-topics.sh"), Files.readSymbolicLink(root.resolve(link)));
        }
        assertEquals(Path.of("/opt/barnabas/container/bin/cub"), Files.readSymbolicLink(root.resolve("usr/bin/cub")));
        for (String link : List.of("opt/kafka", "opt/bitnami/kafka")) {
            assertEquals(Path.of("/opt/barnabas"), Files.readSymbolicLink(root.resolve(link)));
        }
        for (String script : List.of(
                "etc/confluent/docker/run",
                "etc/confluent/docker/ensure",
                "etc/kafka/docker/run",
                "opt/bitnami/scripts/kafka/run.sh",
                "opt/bitnami/scripts/zookeeper/healthcheck.sh",
                "entrypoint.sh",
                "run.sh",
                "docker-entrypoint.sh")) {
            assertTrue(Files.isExecutable(root.resolve(script)), script);
        }
        assertTrue(Files.isDirectory(root.resolve("var/lib/kafka/data")));
        assertTrue(Files.getPosixFilePermissions(home.resolve("config")).contains(PosixFilePermission.GROUP_WRITE));
    }
}
