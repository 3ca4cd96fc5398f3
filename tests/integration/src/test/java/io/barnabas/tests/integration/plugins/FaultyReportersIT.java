package io.barnabas.tests.integration.plugins;

import static io.barnabas.tests.integration.plugins.ReporterClient.EXAMPLE;
import static io.barnabas.tests.integration.plugins.ReporterClient.REPORTERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tests.integration.BrokerOfProduct;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.LocalCluster;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reporters that fail or hang, and a broker that has none. */
@Tag("thorough")
class FaultyReportersIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String HANGING = "com.example.plugins.HangingReporter";

    @TempDir
    Path work;

    @Test
    void shouldEndTheStartOnlyIfAFailingReporterIsInTheFile() throws Exception {
        try (LocalCluster cluster = new LocalCluster(work, PluginJars.examples(work))) {
            cluster.startZooKeeper();

            RunningProcess failed = cluster.launchBroker(REPORTERS + "=" + HANGING, "example.reporter.fail=true");
            assertEquals(1, failed.awaitExit(LIMIT));
            assertTrue(
                    failed.said("The plugin " + HANGING + " failed: java.lang.IllegalStateException: No collector"),
                    failed::transcript);

            String leftOut = "ERROR The broker continues without the reporter " + HANGING;
            RunningProcess broker = cluster.startBroker("example.reporter.fail=true");
            try (ReporterClient client = ReporterClient.of(cluster.bootstrap())) {
                client.set(REPORTERS, HANGING + "," + EXAMPLE);
            }
            broker.awaitLine(leftOut, LIMIT);
            broker.awaitLine("reporter: init", LIMIT);

            broker.terminate();
            RunningProcess restarted = cluster.startBroker("example.reporter.fail=true");
            assertTrue(restarted.said(leftOut) && restarted.said("reporter: init"), restarted::transcript);
        }
    }

    @Test
    void shouldServeClientsAndOtherReportersAndStopWhileAReporterHangs() throws Exception {
        try (LocalCluster cluster = new LocalCluster(work, PluginJars.examples(work))) {
            // Given
            cluster.startZooKeeper();
            RunningProcess broker = cluster.startBroker(
                    REPORTERS + "=" + HANGING + "," + EXAMPLE, "barnabas.plugin.timeout.ms=2000", "num.io.threads=1");
            broker.awaitLine("The plugin " + HANGING + " did not answer", LIMIT);

            // When
            try (ReporterClient client = ReporterClient.of(cluster.bootstrap())) {
                client.fill("orders");

                // Then
                broker.awaitLine("MetricsRegistryListener did not answer", LIMIT);
                broker.awaitLine("reporter: added socket-server-metrics connections {clientSoftwareName=apache", LIMIT);
                client.set("log.retention.ms", "60000");
            }
            broker.terminate();
            assertTrue(broker.said("shut down completed"), broker::transcript);
        }
    }

    @Test
    void shouldLoadNothingForTheJmxExporterOrForAChangeOfOtherSettings() throws Exception {
        // Given
        Path jar = Installation.HOME.resolve("tests/integration/target/agents/jmx_prometheus_javaagent.jar");
        // KAFKA_OPTS is split at spaces, and the path of the checkout may have some.
        Path exporter = Files.copy(jar, work.resolve(jar.getFileName()));
        Path rules = Installation.write(work.resolve("rules.yml"), "rules: []");
        Map<String, String> environment = new HashMap<>(PluginJars.examples(work));
        environment.put(
                "KAFKA_OPTS",
                "-javaagent:" + exporter + "=127.0.0.1:" + Ports.free() + ":" + rules + " -Xlog:class+load:file="
                        + work.resolve("classes-%p"));
        try (BrokerOfProduct broker = BrokerOfProduct.start(Product.BARNABAS, work, environment);
                ReporterClient client = ReporterClient.of(broker.bootstrap())) {
            // When
            client.set("log.retention.ms", "60000");
            client.set("num.recovery.threads.per.data.dir", "2");
            broker.process().awaitLine("Takes effect when this broker is restarted", LIMIT);

            // Then
            String classes = Files.readString(work.resolve("classes-" + broker.pid()));
            assertTrue(classes.contains("io.barnabas.server.metrics.MetricBean"));
            for (String unwanted : List.of("org.apache.kafka.", "com.yammer.", "io.barnabas.plugins.", "PluginPool")) {
                assertFalse(classes.contains(unwanted), unwanted);
            }
        }
    }
}
