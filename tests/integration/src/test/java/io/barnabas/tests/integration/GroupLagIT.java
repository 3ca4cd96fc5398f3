package io.barnabas.tests.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests the lag of a group that our broker coordinates. The group reads partitions on our broker and on Apache's. */
class GroupLagIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int RECORDS = 10;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    private final int httpPort = Ports.free();
    private final HttpClient http = HttpClient.newHttpClient();

    @Test
    void shouldShowTheLagInPartitionsOfAllLeaders() throws Exception {
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster cluster = logs.of(new BrokerCluster(
                        work,
                        zooKeeper,
                        2,
                        "min.insync.replicas=1",
                        "offsets.topic.num.partitions=1",
                        "barnabas.http.listener=127.0.0.1:" + httpPort))) {
            // Given
            cluster.start(Product.BARNABAS, Product.APACHE);
            try (ClusterAdmin admin = new ClusterAdmin(cluster)) {
                admin.awaitBrokers(1, 2);
                admin.create("__consumer_offsets", List.of(List.of(1)));
                admin.create("orders", List.of(List.of(1), List.of(2)));
                produce(cluster.bootstrap());

                // When
                ClusterAdmin.get(admin.admin()
                        .alterConsumerGroupOffsets(
                                "billing",
                                Map.of(
                                        new TopicPartition("orders", 0), new OffsetAndMetadata(RECORDS - 3),
                                        new TopicPartition("orders", 1), new OffsetAndMetadata(RECORDS - 4)))
                        .all());
            }

            // Then
            Await.until("the lag is known", LIMIT, () -> lags().size() == 2, cluster::state);
            assertEquals(
                    List.of(
                            "kafka_consumergroup_lag{consumergroup=\"billing\",topic=\"orders\",partition=\"0\"} 3",
                            "kafka_consumergroup_lag{consumergroup=\"billing\",topic=\"orders\",partition=\"1\"} 4"),
                    lags());
            Await.until(
                    "the console shows the age in both partitions",
                    LIMIT,
                    () -> page("/group?name=billing").matches(".* orders 0 3 3 days 7 10 .*orders 1 4 5 days 6 10 .*"),
                    cluster::state);
            Await.until(
                    "the topic shows its group",
                    LIMIT,
                    () -> page("/topic?name=orders").contains(" billing 7 5 days 0 Empty "),
                    cluster::state);
            String apache = page("/settings?broker=2");
            assertTrue(apache.contains(" broker.id 2 the file of this broker "), apache);
        }
    }

    private static void produce(String bootstrap) {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>("orders", 0, daysAgo(3), null, "a"));
                producer.send(new ProducerRecord<>("orders", 1, daysAgo(5), null, "b"));
            }
        }
    }

    private static long daysAgo(int days) {
        return Instant.now().minus(Duration.ofDays(days).plusHours(1)).toEpochMilli();
    }

    /** The text of a page of the console. */
    private String page(String path) throws Exception {
        URI address = URI.create("http://127.0.0.1:" + httpPort + path);
        return http.send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString())
                .body()
                .replaceAll("(?:<[^>]*>|\\s)++", " ");
    }

    private List<String> lags() throws Exception {
        URI metrics = URI.create("http://127.0.0.1:" + httpPort + "/metrics");
        return http.send(HttpRequest.newBuilder(metrics).build(), HttpResponse.BodyHandlers.ofLines())
                .body()
                .filter(line -> line.startsWith("kafka_consumergroup_lag{"))
                .sorted()
                .toList();
    }
}
