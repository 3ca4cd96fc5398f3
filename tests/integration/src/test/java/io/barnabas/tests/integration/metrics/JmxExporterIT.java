package io.barnabas.tests.integration.metrics;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerOfProduct;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.Product;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prometheus' JMX exporter as an agent in our broker. Many users of Apache Kafka have it. */
@Tag("slow")
class JmxExporterIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Path AGENT =
            Installation.HOME.resolve("tests/integration/target/agents/jmx_prometheus_javaagent.jar");

    @TempDir
    Path work;

    private final int port = Ports.free();

    @Test
    void shouldExportWhatDashboardsRead() throws Exception {
        // Given
        // KAFKA_OPTS is split at spaces, and the path of the checkout may have some.
        Path jar = Files.copy(AGENT, work.resolve(AGENT.getFileName()));
        Path rules = Files.copy(resource("jmx-exporter.yml"), work.resolve("rules.yml"));
        List<String> wanted = Files.readAllLines(resource("dashboard-metrics.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();
        // The exporter lowers the case of names in the default locale. In Turkish, BytesInPerSec would get a dotless i.
        String agent = "-Duser.language=en -javaagent:" + jar + "=127.0.0.1:" + port + ":" + rules;
        // Simulate a long class path. The JDK truncates such a command line when it reports it.
        String options = agent + " -Dlong=" + "x".repeat(5_000);
        try (BrokerOfProduct broker = BrokerOfProduct.start(Product.BARNABAS, work, Map.of("KAFKA_OPTS", options))) {
            // When
            Load.run(broker.bootstrap());

            // Then
            Await.until(
                    "all metrics are exported",
                    LIMIT,
                    () -> missing(wanted).isEmpty(),
                    () -> "missing: " + missing(wanted));
        }
    }

    /** Returns the names that the exporter does not export. */
    private List<String> missing(List<String> names) {
        URI metrics = URI.create("http://127.0.0.1:" + port + "/metrics");
        try (InputStream page = metrics.toURL().openStream()) {
            Set<String> exported = new String(page.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split("[{ ]", 2)[0])
                    .collect(Collectors.toSet());
            return names.stream().filter(name -> !exported.contains(name)).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path resource(String name) throws URISyntaxException {
        return Path.of(JmxExporterIT.class.getResource("/" + name).toURI());
    }
}
