package io.barnabas.tests.integration.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Await;
import io.barnabas.common.message.AlterShareGroupOffsetsRequestData;
import io.barnabas.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition;
import io.barnabas.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import io.barnabas.common.message.AlterShareGroupOffsetsResponseData;
import io.barnabas.common.message.ConsumerGroupHeartbeatRequestData;
import io.barnabas.common.message.ConsumerGroupHeartbeatResponseData;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.WireClient;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests the lag of groups that our broker coordinates, in the metrics and in the console. */
@Tag("thorough")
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
                    () -> page("/topic/consumers?name=orders").contains(" billing 7 5 days 0 Empty "),
                    cluster::state);
            assertShows("/settings?broker=2", " broker.id 2 the file of this broker ");
            awaitTraffic(cluster);
        }
    }

    private void awaitTraffic(BrokerCluster cluster) {
        Await.until(
                "the overview shows the traffic, and that it lacks Apache's broker",
                LIMIT.multipliedBy(2),
                () -> {
                    produce(cluster.bootstrap());
                    return page("/").matches(".* Produced [1-9]\\S* .?B/s on 1 of 2 brokers .* broker 2 \\(Apache .*");
                },
                cluster::state);
    }

    @Test
    void shouldShowTheGroupsOfKafka4() throws Exception {
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster cluster = logs.of(new BrokerCluster(
                        work,
                        zooKeeper,
                        1,
                        "min.insync.replicas=1",
                        "offsets.topic.replication.factor=1",
                        "share.coordinator.state.topic.num.partitions=1",
                        "barnabas.http.listener=127.0.0.1:" + httpPort))) {
            // Given
            cluster.start(Product.BARNABAS);
            try (ClusterAdmin admin = new ClusterAdmin(cluster);
                    WireClient client = new WireClient(cluster.broker(1).port(), "till")) {
                admin.awaitBrokers(1);
                admin.create("__consumer_offsets", List.of(List.of(1)));
                admin.create("orders", List.of(List.of(1), List.of(1)));
                produce(cluster.bootstrap());

                // When
                ClusterAdmin.get(admin.admin()
                        .alterConsumerGroupOffsets(
                                "billing", Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(RECORDS - 3)))
                        .all());
                joinAndSetStartOffset(client);
            }

            // Then
            Await.until("the lag is known", LIMIT, () -> lags().size() == 2, cluster::state);
            assertEquals(
                    List.of(
                            "kafka_consumergroup_lag{consumergroup=\"billing\",topic=\"orders\",partition=\"0\"} 3",
                            "kafka_consumergroup_lag{consumergroup=\"workers\",topic=\"orders\",partition=\"0\"} 4"),
                    lags());
            assertShows("/metrics", "kafka_consumergroup_members{consumergroup=\"billing\"} 1 ");
            assertShows(
                    "/topic/consumers?name=orders",
                    " billing at least 3 no commit yet in some partitions at least 3 days 1 Stable consumer"
                            + " workers at least 4 no commit yet in some partitions at least 3 days 0 Empty share ");
            assertShows("/metrics", "_messages_without_commit{consumergroup=\"billing\",topic=\"orders\"} 10 ");
            assertShows("/group?name=billing", " till at least 3 orders 0-1 orders 0-1 ");
            assertShows("/group?name=workers", " errors.deadletterqueue.topic.name none ");
        }
    }

    /** A member joins the consumer group "billing", and the share group "workers" starts 4 records before the end. */
    private static void joinAndSetStartOffset(WireClient client) {
        var start = new AlterShareGroupOffsetsRequestData().setGroupId("workers");
        start.topics()
                .add(new AlterShareGroupOffsetsRequestTopic()
                        .setTopicName("orders")
                        .setPartitions(
                                List.of(new AlterShareGroupOffsetsRequestPartition().setStartOffset(RECORDS - 4))));
        Await.until(
                "the start offset is set",
                LIMIT,
                () -> client.sendRequest(start, 0, new AlterShareGroupOffsetsResponseData()).responses().stream()
                        .anyMatch(topic -> topic.partitions().get(0).errorCode() == 0));
        var join = new ConsumerGroupHeartbeatRequestData()
                .setGroupId("billing")
                .setMemberId("m")
                .setRebalanceTimeoutMs(60_000)
                .setSubscribedTopicNames(List.of("orders"))
                .setTopicPartitions(List.of());
        Await.until("the member has its partitions", LIMIT, () -> {
            var assignment = client.sendRequest(join, 1, new ConsumerGroupHeartbeatResponseData())
                    .assignment();
            return assignment != null && !assignment.topicPartitions().isEmpty();
        });
    }

    private void assertShows(String path, String text) {
        Await.until(path + " shows " + text, LIMIT, () -> page(path).contains(text));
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
