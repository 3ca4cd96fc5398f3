package io.barnabas.tests.integration.metrics;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.Await;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Runs clients that affect most broker metrics. They send the same requests in the same order in each run. */
final class Load {
    /** The topic with all records. */
    static final String TOPIC = "orders";
    /** The number of records in the topic, including transaction markers. */
    static final int RECORDS = 104;

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int PER_PRODUCER = 20;
    private static final int MAX_MESSAGE_BYTES = 10_000;
    private static final String GROUP = "billing";
    private static final String LIMITED_CLIENT = "limited";
    private static final TopicPartition FIRST = new TopicPartition(TOPIC, 0);

    private final String bootstrap;

    private Load(String bootstrap) {
        this.bootstrap = bootstrap;
    }

    static void run(String bootstrap) {
        Load load = new Load(bootstrap);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            load.prepare(admin);
            load.produce();
            load.consume();
            load.processInTransactions();
            load.administer(admin);
        } catch (InterruptedException | ExecutionException e) {
            throw new AssertionError("a request failed", e);
        }
    }

    /** Waits until an MBean has counted all records. The markers of a transaction are written after its response. */
    static void awaitCounted(MBeanServerConnection server) {
        String name = "kafka.server:type=BrokerTopicMetrics,name=MessagesInPerSec,topic=" + TOPIC;
        Await.until(name + " is " + RECORDS, LIMIT, () -> server.getAttribute(new ObjectName(name), "Count")
                .equals((long) RECORDS));
    }

    private void prepare(Admin admin) throws InterruptedException, ExecutionException {
        // For a moment after its start, Apache's broker knows no brokers.
        Await.until(
                "the broker knows itself",
                LIMIT,
                () -> !admin.describeCluster().nodes().get().isEmpty());
        Map<String, String> settings = Map.of("max.message.bytes", Integer.toString(MAX_MESSAGE_BYTES));
        NewTopic topic = new NewTopic(TOPIC, 2, (short) 1).configs(settings);
        admin.createTopics(List.of(topic, new NewTopic("gone", 1, (short) 1)))
                .all()
                .get();
        ClientQuotaEntity client = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, LIMITED_CLIENT));
        List<ClientQuotaAlteration.Op> limits = List.of(
                new ClientQuotaAlteration.Op("producer_byte_rate", 1e9),
                new ClientQuotaAlteration.Op("consumer_byte_rate", 1e9),
                new ClientQuotaAlteration.Op("request_percentage", 1e3));
        admin.alterClientQuotas(List.of(new ClientQuotaAlteration(client, limits)))
                .all()
                .get();
    }

    private void produce() throws InterruptedException, ExecutionException {
        send(Map.of("acks", "0", "enable.idempotence", false, "compression.type", "gzip"));
        send(Map.of("acks", "1", "enable.idempotence", false, "compression.type", "lz4"));
        send(Map.of("acks", "all", "client.id", LIMITED_CLIENT));
        try (KafkaProducer<String, String> producer = producer(Map.of())) {
            String tooLarge = "x".repeat(2 * MAX_MESSAGE_BYTES);
            assertThrows(ExecutionException.class, () -> producer.send(new ProducerRecord<>(TOPIC, 0, null, tooLarge))
                    .get());
        }
    }

    private void send(Map<String, Object> settings) throws InterruptedException, ExecutionException {
        try (KafkaProducer<String, String> producer = producer(settings)) {
            send(producer);
        }
    }

    /** One record at a time, so that the number of requests is always the same. */
    private static void send(KafkaProducer<String, String> producer) throws InterruptedException, ExecutionException {
        for (int i = 0; i < PER_PRODUCER; i++) {
            producer.send(new ProducerRecord<>(TOPIC, i % 2, "key", "value " + i))
                    .get();
        }
    }

    private KafkaProducer<String, String> producer(Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", bootstrap);
        return new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
    }

    private void consume() {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", bootstrap,
                "client.id", LIMITED_CLIENT,
                "group.id", GROUP,
                "auto.offset.reset", "earliest");
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(TOPIC));
            int[] read = {0};
            Await.until("the consumer has read all records", LIMIT, () -> {
                read[0] += consumer.poll(Duration.ofMillis(100)).count();
                return read[0] == 3 * PER_PRODUCER;
            });
            consumer.commitSync();
            // Poll for longer than the broker waits for new records.
            consumer.poll(Duration.ofMillis(700));
            // Otherwise only the slower of two brokers may get one, and have its metrics.
            Await.until("the consumer has sent a heartbeat", LIMIT, () -> consumer.metrics().values().stream()
                    .anyMatch(metric ->
                            metric.metricName().name().equals("heartbeat-total") && (double) metric.metricValue() > 0));
        }
    }

    private void processInTransactions() throws InterruptedException, ExecutionException {
        try (KafkaProducer<String, String> producer = producer(Map.of("transactional.id", "billing-1"))) {
            producer.initTransactions();
            producer.beginTransaction();
            send(producer);
            producer.sendOffsetsToTransaction(
                    Map.of(FIRST, new OffsetAndMetadata(1)), new ConsumerGroupMetadata("transfers"));
            producer.commitTransaction();
            producer.beginTransaction();
            send(producer);
            producer.abortTransaction();
        }
    }

    private void administer(Admin admin) throws InterruptedException, ExecutionException {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, TOPIC);
        AlterConfigOp retention =
                new AlterConfigOp(new ConfigEntry("retention.ms", "86400000"), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(topic, List.of(retention))).all().get();
        admin.describeConfigs(List.of(topic)).all().get();
        admin.createPartitions(Map.of(TOPIC, NewPartitions.increaseTo(3))).all().get();
        admin.listOffsets(Map.of(FIRST, OffsetSpec.latest())).all().get();
        admin.deleteRecords(Map.of(FIRST, RecordsToDelete.beforeOffset(2)))
                .all()
                .get();
        admin.describeLogDirs(Set.of(0)).allDescriptions().get();
        admin.describeConsumerGroups(Set.of(GROUP)).all().get();
        admin.listTransactions().all().get();
        assertThrows(ExecutionException.class, () -> admin.electLeaders(ElectionType.PREFERRED, Set.of(FIRST))
                .all()
                .get());
        assertThrows(
                ExecutionException.class,
                () -> admin.describeTopics(Set.of("unknown")).allTopicNames().get());
        admin.deleteTopics(Set.of("gone")).all().get();
    }
}
