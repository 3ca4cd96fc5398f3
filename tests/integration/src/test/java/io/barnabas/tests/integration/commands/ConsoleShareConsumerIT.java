package io.barnabas.tests.integration.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code kafka-console-share-consumer.sh} against two brokers. Each test has a topic and a group of one name. */
@Tag("thorough")
class ConsoleShareConsumerIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String SCRIPT = "kafka-console-share-consumer.sh";

    @TempDir
    static Path work;

    private static ZooKeeperEnsemble zooKeeper;
    private static BrokerCluster brokers;
    private static ClusterAdmin admin;
    private static KafkaProducer<String, String> producer;

    @BeforeAll
    static void start() {
        zooKeeper = ZooKeeperEnsemble.started(work, 1);
        brokers = new BrokerCluster(
                work,
                zooKeeper,
                2,
                "min.insync.replicas=1",
                "offsets.topic.replication.factor=2",
                "offsets.topic.num.partitions=1",
                "share.coordinator.state.topic.num.partitions=1",
                // No lock expires during a test, so a record comes again only if it was released.
                "group.share.max.record.lock.duration.ms=600000",
                "group.share.record.lock.duration.ms=600000",
                "group.share.assignment.interval.ms=0");
        brokers.start(Product.BARNABAS);
        admin = new ClusterAdmin(brokers);
        admin.awaitBrokers(1, 2);
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", brokers.bootstrap()), new StringSerializer(), new StringSerializer());
    }

    @AfterAll
    static void stop() {
        producer.close();
        admin.close();
        brokers.close();
        zooKeeper.close();
    }

    /** Creates a topic with one partition on each broker, and a group that starts with its oldest records. */
    private static void create(String name) {
        admin.create(name, List.of(List.of(1), List.of(2)));
        RunningProcess set = Installation.run(
                work,
                "kafka-configs.sh",
                "--bootstrap-server",
                brokers.bootstrap(),
                "--group",
                name,
                "--alter",
                "--add-config",
                "share.auto.offset.reset=earliest");
        assertEquals(0, set.awaitExit(LIMIT), set::transcript);
    }

    private static void send(String topic, int partition, String... values) {
        Stream.of(values).forEach(value -> producer.send(new ProducerRecord<>(topic, partition, null, value)));
        producer.flush();
    }

    private static String commandLine(String name, String options) {
        return "--bootstrap-server " + brokers.bootstrap() + " --topic " + name + " --group " + name
                + " --formatter-property print.delivery=true --formatter-property key.separator=, " + options;
    }

    private static RunningProcess consumer(String name, String options) {
        return Installation.start(work, SCRIPT, commandLine(name, options).split(" "));
    }

    private static List<String> printed(String name, String options) {
        try (RunningProcess consumer = consumer(name, options)) {
            assertEquals(0, consumer.awaitExit(LIMIT), consumer::transcript);
            return consumer.out();
        }
    }

    @Test
    void shouldTakeNoMoreRecordsThanItPrints() {
        create("limit");
        send("limit", 0, "a", "b", "c");
        send("limit", 1, "d", "e", "f");

        List<String> lines = new ArrayList<>(printed("limit", "--max-messages 2"));
        lines.addAll(printed("limit", "--max-messages 4"));

        assertEquals(
                Stream.of("a", "b", "c", "d", "e", "f")
                        .map(value -> "Delivery:1," + value)
                        .toList(),
                lines.stream().sorted().toList());
    }

    @Test
    void shouldNotAcceptWhatItCouldNotPrint() {
        create("unprinted");
        send("unprinted", 0, "a");

        // The pipe has no reader by the time the JVM has started.
        String script = Installation.HOME.resolve("bin/" + SCRIPT).toString();
        String line = "\"$0\" " + commandLine("unprinted", "--max-messages 1 | true");

        try (RunningProcess shell = RunningProcess.start(
                "closed-pipe", work, Map.of(), List.of("bash", "-o", "pipefail", "-c", line, script))) {
            assertEquals(1, shell.awaitExit(LIMIT), shell::transcript);
        }

        assertEquals(List.of("Delivery:2,a"), printed("unprinted", "--max-messages 1"));
    }

    @Test
    void shouldFollowAMovedLeader() {
        create("moved");
        send("moved", 0, "before");
        try (RunningProcess consumer = consumer("moved", "")) {
            consumer.awaitLine("before", LIMIT);

            ClusterAdmin.get(admin.admin()
                    .alterPartitionReassignments(Map.of(
                            new TopicPartition("moved", 0), Optional.of(new NewPartitionReassignment(List.of(2)))))
                    .all());
            admin.awaitLeader("moved", 0, 2);
            send("moved", 0, "after");

            consumer.awaitLine("Delivery:1,after", LIMIT);
        }
    }

    @Test
    void shouldExplainWhyANewGroupGetsNothing() {
        admin.create("late", List.of(List.of(1)));
        send("late", 0, "old");
        try (RunningProcess consumer = consumer("late", "--timeout-ms 1000")) {
            assertEquals(0, consumer.awaitExit(LIMIT), consumer::transcript);
            assertEquals(List.of(), consumer.out());
            assertTrue(consumer.said("starts at the end of the topic"), consumer::transcript);
        }
    }
}
