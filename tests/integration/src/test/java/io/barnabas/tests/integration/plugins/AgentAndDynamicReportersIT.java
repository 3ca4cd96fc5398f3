package io.barnabas.tests.integration.plugins;

import static io.barnabas.tests.integration.plugins.ReporterClient.EXAMPLE;
import static io.barnabas.tests.integration.plugins.ReporterClient.REPORTERS;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.tests.integration.BrokerOfProduct;
import io.barnabas.tests.integration.Product;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A broker that starts with an agent, and without a reporter. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("thorough")
class AgentAndDynamicReportersIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String INTERVAL = "example.reporter.interval";

    private BrokerOfProduct broker;
    private ReporterClient client;

    Product product() {
        return Product.BARNABAS;
    }

    @BeforeAll
    void start(@TempDir Path work) throws IOException {
        Map<String, String> environment = new HashMap<>(PluginJars.examples(work));
        // Apache's broker runs without its start script.
        environment.put(product() == Product.APACHE ? "JDK_JAVA_OPTIONS" : "KAFKA_OPTS", "-javaagent:" + agent(work));
        broker = BrokerOfProduct.start(product(), work, environment);
        // Before a reporter can have filled the registry.
        await("agent: kafka.server KafkaServer BrokerState null = ");
        client = ReporterClient.of(broker.bootstrap());
    }

    /** A jar that only names the agent's class. */
    private static Path agent(Path work) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", "com.example.plugins.ExampleAgent");
        Path jar = work.resolve("agent.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        return jar;
    }

    @AfterAll
    void stop() {
        try (BrokerOfProduct stopped = broker) {
            client.close();
        }
    }

    private void await(String line) {
        broker.process().awaitLine(line, LIMIT);
    }

    @Test
    void shouldShowTheAgentThatTheBrokerRuns() {
        await("agent: kafka.server KafkaServer BrokerState null = Byte 3");
        await("agent: kafka.server SessionExpireListener SessionState null = String CONNECTED");
    }

    @Test
    void shouldAddReconfigureAndRemoveAReporter() throws Exception {
        client.set(REPORTERS, EXAMPLE);
        await("reporter: configure 0 null");
        await("reporter: socket-server-metrics connection-count {listener=PLAINTEXT");

        client.set(INTERVAL, "7");
        await("reporter: reconfigure 7");

        client.set(Map.of(REPORTERS, "", INTERVAL, "8"));
        await("reporter: close");

        client.set(REPORTERS, EXAMPLE);
        await("reporter: configure 0 8");
        assertFalse(broker.process().said("reporter: reconfigure 8"), "it was closed");
        assertFalse(broker.process().said("not supported by this broker"));
    }

    @Test
    void shouldRefuseAClassThatIsNoReporter() {
        for (String className : List.of("com.example.Missing", "java.lang.String")) {
            ExecutionException refusal = assertThrows(ExecutionException.class, () -> client.set(REPORTERS, className));

            assertInstanceOf(InvalidRequestException.class, refusal.getCause());
        }
    }
}
