package io.barnabas.tests.integration.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Apache's producer limits its batches in flight per connection, not per partition. While a stalled leader owes it five
 * answers, it sends new batches to the next leader. What it repeats then is older than the five batches that a leader remembers.
 */
@Tag("thorough")
class StalledLeaderIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String TOPIC = "orders";

    /** Too large for two records to share a batch. */
    private static final String VALUE = "x".repeat(200);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    @Test
    void shouldRecognizeRepeatedBatchesThatNewerOnesHaveOvertaken() throws Exception {
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster cluster = logs.of(new BrokerCluster(
                        work, zooKeeper, 3, BrokerCluster.FOUR_NETWORK_THREADS, "zookeeper.session.timeout.ms=8000"));
                ClusterAdmin admin = new ClusterAdmin(cluster.start(Product.BARNABAS));
                KafkaProducer<String, String> producer = producer(cluster)) {
            ClusterBroker next = cluster.broker(admin.controller());
            ClusterBroker leader = cluster.broker(next.id() % 3 + 1);
            ClusterBroker slow = cluster.broker(leader.id() % 3 + 1);
            admin.create(TOPIC, List.of(List.of(leader.id(), next.id(), slow.id())));
            // Without an idle connection, the producer would queue its metadata requests behind the batches.
            admin.create("other", List.of(List.of(next.id(), leader.id(), slow.id())));
            producer.send(new ProducerRecord<>("other", "")).get(LIMIT.toSeconds(), TimeUnit.SECONDS);
            assertOffsets(0, send(producer, 0, 1));
            Path copy = next.dataDir().resolve(TOPIC + "-0/00000000000000000000.log");
            long batchBytes = Files.size(copy);

            // Given: five batches that the next leader has, and for which the leader cannot answer yet
            slow.pause();
            List<Future<RecordMetadata>> unanswered = send(producer, 1, 6);
            Await.until("the next leader has six batches", LIMIT, () -> Files.size(copy) == 6 * batchBytes);
            leader.pause();
            slow.resume();

            // When
            assertOffsets(6, send(producer, 6, 10));
            leader.kill();

            // Then
            assertOffsets(1, unanswered);
            assertEquals(
                    IntStream.range(0, 10).mapToObj(Integer::toString).toList(),
                    Events.read(cluster.bootstrap(), TOPIC).get(0).stream()
                            .map(ConsumerRecord::key)
                            .toList());
        }
    }

    /** The request timeout is the default, which is longer than the leader's session. */
    private static KafkaProducer<String, String> producer(BrokerCluster cluster) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap(), "batch.size", "0", "metadata.max.age.ms", "500"),
                new StringSerializer(),
                new StringSerializer());
    }

    private static List<Future<RecordMetadata>> send(KafkaProducer<String, String> producer, int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(n -> producer.send(new ProducerRecord<>(TOPIC, Integer.toString(n), VALUE)))
                .toList();
    }

    private static void assertOffsets(long first, List<Future<RecordMetadata>> sent) throws Exception {
        for (int i = 0; i < sent.size(); i++) {
            assertEquals(
                    first + i,
                    sent.get(i).get(LIMIT.toSeconds(), TimeUnit.SECONDS).offset());
        }
    }
}
