package io.barnabas.tests.integration.plugins;

import static io.barnabas.tests.integration.plugins.ReporterClient.BYTES;
import static io.barnabas.tests.integration.plugins.ReporterClient.REPORTERS;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerOfProduct;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.Product;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both reporters of {@code io.strimzi:metrics-reporter}, as published. */
@Tag("plugins")
class StrimziReporterIT {
    Product product() {
        return Product.BARNABAS;
    }

    @Test
    void shouldServeMetricsOfBothKinds(@TempDir Path work) throws Exception {
        // Given
        String address = "http://127.0.0.1:" + Ports.free();
        try (BrokerOfProduct broker = BrokerOfProduct.start(
                        product(),
                        work,
                        PluginJars.published(work),
                        REPORTERS + "=io.strimzi.kafka.metrics.KafkaPrometheusMetricsReporter",
                        "kafka.metrics.reporters=io.strimzi.kafka.metrics.YammerPrometheusMetricsReporter",
                        "prometheus.metrics.reporter.listener=" + address);
                ReporterClient client = ReporterClient.of(broker.bootstrap())) {
            // When
            client.fill("orders");

            // Then
            for (String sample : List.of(
                    "kafka_server_brokertopicmetrics_bytesinpersec_total{topic=\"orders\"} " + BYTES,
                    "kafka_log_log_size{partition=\"0\",topic=\"orders\"} " + BYTES,
                    "kafka_server_socket_server_metrics_connection_count{")) {
                Await.until("the page has " + sample, Duration.ofSeconds(60), () -> page(address)
                        .contains(sample));
            }
        }
    }

    private static String page(String address) throws IOException {
        try (InputStream page = URI.create(address + "/metrics").toURL().openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
