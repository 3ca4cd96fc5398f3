package io.barnabas.server.handler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Apache Kafka's own clients set quotas and exceed them. */
@Timeout(60)
@Tag("slow")
class QuotasOfRealClientsTest {
    private static final int RECORDS = 12;
    private static final int RECORD_BYTES = 10_000;
    /** The bytes of the first second are free. */
    private static final double BYTES_PER_SECOND = 80_000;

    private TestBroker broker;
    private Admin admin;

    @BeforeEach
    void start(@TempDir Path logDir) throws Exception {
        broker = new TestBroker(logDir, Map.of("quota.window.num", "2"));
        admin = Admin.create(settings("admin"));
    }

    @AfterEach
    void stop() {
        admin.close();
        broker.close();
    }

    private Map<String, Object> settings(String clientId) {
        return new HashMap<>(Map.of("bootstrap.servers", broker.bootstrap(), "client.id", clientId));
    }

    private void limit(String type, String name, String key, double value) throws Exception {
        ClientQuotaEntity entity = new ClientQuotaEntity(Map.of(type, name));
        admin.alterClientQuotas(
                        List.of(new ClientQuotaAlteration(entity, List.of(new ClientQuotaAlteration.Op(key, value)))))
                .all()
                .get();
        assertEquals(
                Map.of(entity, Map.of(key, value)),
                admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get());
    }

    private static double max(Map<MetricName, ? extends Metric> metrics, String name) {
        return metrics.entrySet().stream()
                .filter(metric -> metric.getKey().name().equals(name))
                .mapToDouble(metric -> (double) metric.getValue().metricValue())
                .filter(value -> !Double.isNaN(value))
                .max()
                .orElse(0);
    }

    private void produce(String topic, String clientId, boolean throttled) {
        Map<String, Object> settings = settings(clientId);
        settings.put("batch.size", 1);
        try (KafkaProducer<byte[], byte[]> producer =
                new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            // On a slow machine the first round can stay below the quota.
            do {
                for (int i = 0; i < RECORDS; i++) {
                    producer.send(new ProducerRecord<>(topic, new byte[RECORD_BYTES]));
                }
                producer.flush();
            } while (throttled && max(producer.metrics(), "produce-throttle-time-max") == 0);
            assertEquals(throttled, max(producer.metrics(), "produce-throttle-time-max") > 0);
        }
    }

    @Test
    void shouldSlowDownAProducer() throws Exception {
        broker.cluster.create("orders", 1);
        limit(ClientQuotaEntity.CLIENT_ID, "fast", "producer_byte_rate", BYTES_PER_SECOND);

        produce("orders", "fast", true);
        produce("orders", "other", false);
    }

    @Test
    void shouldSlowDownAConsumerWithoutLosingRecords() throws Exception {
        // Given
        broker.cluster.create("orders", 1);
        produce("orders", "producer", false);
        limit(ClientQuotaEntity.USER, "ANONYMOUS", "consumer_byte_rate", BYTES_PER_SECOND);

        // When
        Map<String, Object> settings = settings("consumer");
        settings.put("max.partition.fetch.bytes", 2 * RECORD_BYTES);
        try (KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            TopicPartition partition = new TopicPartition("orders", 0);
            consumer.assign(List.of(partition));
            do {
                consumer.seekToBeginning(List.of(partition));
                int records = 0;
                while (records < RECORDS) {
                    records += consumer.poll(Duration.ofMillis(100)).count();
                }

                // Then, though on a slow machine not in the first round
                assertEquals(RECORDS, records);
            } while (max(consumer.metrics(), "fetch-throttle-time-max") == 0);
        }
    }

    @Test
    void shouldRefuseTooManyNewPartitions() throws Exception {
        // Given
        limit(ClientQuotaEntity.USER, "ANONYMOUS", "controller_mutation_rate", 1);
        CreateTopicsOptions once = new CreateTopicsOptions().retryOnQuotaViolation(false);
        NewTopic large = new NewTopic("large", 14, (short) 1);
        NewTopic late = new NewTopic("late", 1, (short) 1);

        // When
        admin.createTopics(List.of(large), once).all().get();

        // Then
        ExecutionException failure = assertThrows(
                ExecutionException.class,
                () -> admin.createTopics(List.of(late), once).all().get());
        int delayMs = assertInstanceOf(ThrottlingQuotaExceededException.class, failure.getCause())
                .throttleTimeMs();
        assertTrue(delayMs > 0 && delayMs <= 3_000, "delay " + delayMs);
        admin.createTopics(List.of(late)).all().get();
        assertEquals(2, admin.listTopics().names().get().size());
    }
}
