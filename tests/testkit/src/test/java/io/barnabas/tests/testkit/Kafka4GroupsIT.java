package io.barnabas.tests.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.testkit.KafkaCluster;
import io.barnabas.testkit.Topic;
import io.barnabas.testkit.WithKafka;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kafka 4's consumer groups and share groups work on one broker without settings. */
@Tag("thorough")
@WithKafka(topics = @Topic("jobs"))
class Kafka4GroupsIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @BeforeAll
    static void send(KafkaCluster kafka) {
        try (var producer =
                new KafkaProducer<>(kafka.clientProperties(), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("jobs", "paint"));
        }
    }

    @Test
    void shouldServeTheConsumerProtocol(KafkaCluster kafka) {
        var properties = kafka.consumerProperties("readers");
        properties.put("group.protocol", "consumer");
        try (var consumer = new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("jobs"));
            assertEquals("paint", consumer.poll(LIMIT).iterator().next().value());
        }
    }

    @Test
    void shouldServeShareGroups(KafkaCluster kafka) throws ExecutionException, InterruptedException {
        // Given
        try (Admin admin = Admin.create(kafka.clientProperties())) {
            var group = new ConfigResource(ConfigResource.Type.GROUP, "workers");
            var earliest = new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), OpType.SET);
            admin.incrementalAlterConfigs(Map.of(group, List.of(earliest)))
                    .all()
                    .get();
        }
        var properties = kafka.clientProperties();
        properties.put("group.id", "workers");

        try (var consumer = new KafkaShareConsumer<>(properties, new StringDeserializer(), new StringDeserializer());
                Admin admin = Admin.create(kafka.clientProperties())) {
            // When
            consumer.subscribe(List.of("jobs"));

            // Then
            assertEquals("paint", consumer.poll(LIMIT).iterator().next().value());
            assertEquals(
                    List.of(Optional.empty()), List.copyOf(consumer.commitSync().values()));
            var state = admin.describeTopics(List.of("__share_group_state"))
                    .allTopicNames()
                    .get();
            assertEquals(1, state.get("__share_group_state").partitions().size());
        }
    }
}
