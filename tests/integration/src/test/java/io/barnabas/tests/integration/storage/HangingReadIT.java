package io.barnabas.tests.integration.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.tests.integration.LocalCluster;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests a broker with one network thread while a read hangs. An index file is a named pipe, whose opening waits for a writer. */
@EnabledOnOs(OS.LINUX)
@Tag("thorough")
class HangingReadIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final TopicPartition OLD = new TopicPartition("old", 0);
    private static final TopicPartition NEW = new TopicPartition("new", 0);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @Test
    void shouldServeOtherClientsAndOtherPartitionsOfTheSameFetch() throws Exception {
        try (LocalCluster cluster = new LocalCluster(work, Map.of("KAFKA_OPTS", "-XX:ActiveProcessorCount=2"))) {
            // With two processors, all connections share one network thread.
            cluster.startZooKeeper();
            cluster.startBroker("log.segment.bytes=50000");
            Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrap());
            try (Admin admin = Admin.create(settings);
                    var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
                    var consumer =
                            new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
                // Given
                admin.createTopics(List.of(new NewTopic("old", 1, (short) 1), new NewTopic("new", 1, (short) 1)))
                        .all()
                        .get();
                for (int i = 0; i < 12; i++) {
                    write(producer, OLD);
                }
                Path index = cluster.dataDir().resolve("old-0/00000000000000000000.index");
                Path saved = Files.copy(index, index.resolveSibling("saved"));
                Path pipe = index.resolveSibling("pipe");
                assertEquals(
                        0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
                Files.move(Files.createLink(index.resolveSibling("link"), pipe), index, StandardCopyOption.ATOMIC_MOVE);

                // When
                consumer.assign(List.of(OLD, NEW));
                consumer.seek(OLD, 1);
                consumer.seek(NEW, 0);

                // Then
                for (int i = 0; i < 3; i++) {
                    write(producer, NEW);
                    assertEquals(Set.of("new"), topicsOfNextRecords(consumer));
                }

                // When the read goes on
                Files.move(saved, index, StandardCopyOption.ATOMIC_MOVE);
                try (FileChannel writer = FileChannel.open(pipe, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                    assertEquals(Set.of("old"), topicsOfNextRecords(consumer));
                }
            }
        }
    }

    private static void write(KafkaProducer<byte[], byte[]> producer, TopicPartition partition) throws Exception {
        producer.send(new ProducerRecord<>(partition.topic(), new byte[5_000]))
                .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    private static Set<String> topicsOfNextRecords(KafkaConsumer<byte[], byte[]> consumer) {
        Set<String> topics = new TreeSet<>();
        consumer.poll(LIMIT).forEach(record -> topics.add(record.topic()));
        return topics;
    }
}
