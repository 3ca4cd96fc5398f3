package io.barnabas.tests.containers;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tests.integration.Installation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.kafka.ConfluentKafkaContainer;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.utility.DockerImageName;

/** Testcontainers' classes for Kafka start our image in the place of Apache's and Confluent's. */
@Tag("containers")
class TestcontainersIT {
    /** {@code withKraft()} takes the tag for a release of Confluent, and refuses those before 7. */
    private static final DockerImageName IMAGE = DockerImageName.parse("barnabas:7.9.0");

    private static final DockerImageName AS_CONFLUENT = IMAGE.asCompatibleSubstituteFor("confluentinc/cp-kafka");

    /** Testcontainers would pull images of its own to clean up, to check the engine, and to find its address. */
    private static final List<String> WITHOUT_PULLS = List.of(
            "env",
            "TESTCONTAINERS_RYUK_DISABLED=true",
            "TESTCONTAINERS_CHECKS_DISABLE=true",
            "TESTCONTAINERS_HOST_OVERRIDE=localhost");

    enum Kind {
        OLD_WITH_ZOOKEEPER,
        OLD_WITH_KRAFT,
        APACHE,
        CONFLUENT
    }

    @RegisterExtension
    final Docker docker = new Docker();

    @ParameterizedTest
    @EnumSource
    void shouldServeClientsAsSoonAsTheContainerHasStarted(Kind kind, @TempDir Path home) {
        // Given a JVM in the engine's network, which does not read the user's settings for Testcontainers
        Engine engine = docker.engine();
        engine.docker("tag", Images.build(engine, "broker"), IMAGE.toString());
        List<String> command = new ArrayList<>(WITHOUT_PULLS);
        command.addAll(Installation.QUICK_JAVA);
        command.addAll(List.of("-Duser.home=" + home, "-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(Application.class.getName(), kind.name()));

        // When
        String output = engine.run(command.toArray(String[]::new));

        // Then
        assertTrue(output.contains("Received hello"), output);
    }

    /** The test of an application: it starts a container, creates a topic, writes in a transaction, and reads in a group. */
    static final class Application {
        private Application() {}

        @SuppressWarnings("deprecation") // Most applications still use the old class.
        public static void main(String[] args) throws Exception {
            switch (Kind.valueOf(args[0])) {
                case OLD_WITH_ZOOKEEPER ->
                    use(new org.testcontainers.containers.KafkaContainer(AS_CONFLUENT), c -> c.getBootstrapServers());
                case OLD_WITH_KRAFT ->
                    use(
                            new org.testcontainers.containers.KafkaContainer(AS_CONFLUENT).withKraft(),
                            c -> c.getBootstrapServers());
                case APACHE ->
                    use(
                            new KafkaContainer(IMAGE.asCompatibleSubstituteFor("apache/kafka")),
                            KafkaContainer::getBootstrapServers);
                case CONFLUENT ->
                    use(new ConfluentKafkaContainer(AS_CONFLUENT), ConfluentKafkaContainer::getBootstrapServers);
            }
        }

        private static <T extends GenericContainer<?>> void use(T container, Function<T, String> bootstrap)
                throws Exception {
            try (container) {
                container.withLogConsumer(frame -> System.out.print(frame.getUtf8String()));
                container.withStartupTimeout(Engine.LIMIT).start();
                exchangeRecord(bootstrap.apply(container));
            }
        }

        private static void exchangeRecord(String bootstrap) throws Exception {
            try (Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", bootstrap))) {
                admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1)))
                        .all()
                        .get();
            }
            try (var producer = new KafkaProducer<>(
                    Map.of("bootstrap.servers", bootstrap, "transactional.id", "shop"),
                    new StringSerializer(),
                    new StringSerializer())) {
                producer.initTransactions();
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("orders", "hello")).get();
                producer.commitTransaction();
            }
            try (var consumer = new KafkaConsumer<>(
                    Map.of("bootstrap.servers", bootstrap, "group.id", "shop", "auto.offset.reset", "earliest"),
                    new StringDeserializer(),
                    new StringDeserializer())) {
                consumer.subscribe(List.of("orders"));
                consumer.poll(Duration.ofMinutes(2)).forEach(read -> System.out.println("Received " + read.value()));
            }
        }
    }
}
