package io.barnabas.tests.integration.storage;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.SmallDisk;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests what an operator sees of a broker in recovery. A file of one log is a named pipe, so its loading waits for the test. */
@EnabledOnOs(OS.LINUX)
@Tag("thorough")
class VisibleRecoveryIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    private final HttpClient http = HttpClient.newHttpClient();
    private final String console = "127.0.0.1:" + Ports.free();

    @ParameterizedTest
    @EnumSource(Product.class)
    void shouldShowTheRecoveryAndStartOnlyAfterIt(Product controller) throws Exception {
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster cluster = new BrokerCluster(work, zooKeeper, 2);
                ClusterAdmin admin = new ClusterAdmin(cluster)) {
            // Given
            cluster.broker(1).start(controller);
            ClusterBroker broker = cluster.broker(2);
            broker.start(Product.BARNABAS, "barnabas.http.listener=" + console);
            await("/caught-up", 200, "OK");
            admin.create("loaded", List.of(List.of(2)));
            admin.create("slow", List.of(List.of(1, 2)));
            Path file = broker.dataDir().resolve("slow-0/partition.metadata");
            write(cluster, "slow");
            broker.kill();
            Path saved = Files.move(file, work.resolve("saved"));
            Path pipe = work.resolve("pipe");
            SmallDisk.run("mkfifo", pipe.toString());
            Files.createLink(file, pipe);

            // When
            broker.launch(Product.BARNABAS, "barnabas.http.listener=" + console);

            // Then
            await("/caught-up", 503, "Logs that are still to be recovered: 1.");
            assertShowsRecovery(broker);

            // When the loading goes on
            SmallDisk.run("cp", saved.toString(), pipe.toString());
            Files.move(saved, file, StandardCopyOption.ATOMIC_MOVE);

            // Then
            broker.awaitStarted();
            await("/caught-up", 200, "OK");
            admin.awaitInSync("slow", 2);
            write(cluster, "loaded");
            await("/metrics", 200, "kafka_server_kafkaserver_brokerstate 3");
            assertFalse(get("/metrics").body().contains("torecover"));
            await("/brokers", 200, "</html>");
        }
    }

    private void assertShowsRecovery(ClusterBroker broker) {
        await("/health", 200, "OK");
        await("/ready", 503, "Logs that are still to be recovered: 1.");
        String dir = "{dir=\"" + broker.dataDir() + "\"";
        await("/metrics", 200, "kafka_server_kafkaserver_brokerstate 2");
        await("/metrics", 200, "kafka_log_logmanager_remaininglogstorecover" + dir + "} 1");
        await("/metrics", 200, "kafka_log_logmanager_remainingsegmentstorecover" + dir);
        await("/brokers", 503, "Logs that are still to be recovered: 1.");
        RunningProcess doctor =
                Installation.run(work, "kafka-doctor.sh", "--timeout-ms=20000", "--bootstrap-server", broker.address());
        doctor.awaitExit(LIMIT);
        assertTrue(doctor.said("refused the connection"), doctor::transcript);
        assertFalse(broker.process().said("] started"), broker.process()::transcript);
    }

    private static void write(BrokerCluster cluster, String topic) {
        try (NumberedWriter writer = new NumberedWriter(cluster.bootstrap(), topic, 1, "value")) {
            writer.send(10);
            writer.assertAllAcknowledged(cluster.broker(2).process());
        }
    }

    private void await(String path, int status, String part) {
        String[] last = {""};
        Await.until(
                path + " responds with " + status + " and " + part,
                LIMIT,
                () -> {
                    HttpResponse<String> response = get(path);
                    last[0] = response.statusCode() + " " + response.body();
                    return response.statusCode() == status && response.body().contains(part);
                },
                () -> last[0]);
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + console + path))
                .timeout(LIMIT)
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString());
    }
}
