package io.barnabas.tests.integration.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.LocalCluster;
import io.barnabas.tests.integration.RunningProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests console consumers in groups: they resume at committed offsets, share partitions, and take over from stopped members. */
@Tag("slow")
class ConsoleGroupIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration SHORT_SESSION = Duration.ofSeconds(6);

    /** The test does not wait until it expires, so a member with this session must leave its group when it stops. */
    private static final Duration LONG_SESSION = LIMIT.multipliedBy(2);

    private static final int SIGTERM_EXIT = 143;
    private static final int SIGINT_EXIT = 130;

    @TempDir
    static Path work;

    private static final List<RunningProcess> CONSUMERS = new ArrayList<>();

    private static LocalCluster cluster;
    private static KafkaProducer<String, String> producer;
    private static int round;

    @BeforeAll
    static void start() {
        cluster = LocalCluster.started(work, "offsets.topic.num.partitions=4");
        producer = Events.producer(cluster.bootstrap(), "none");
        // A consumer prints a warning if it has to wait for the creation of the offsets topic.
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            ClusterAdmin.get(admin.listConsumerGroupOffsets("any").all());
        }
    }

    @AfterAll
    static void stop() {
        CONSUMERS.forEach(RunningProcess::close);
        producer.close();
        cluster.close();
    }

    private static void create(String topic, int partitions) {
        RunningProcess created = cluster.tool(
                "kafka-topics.sh", "--create", "--topic", topic, "--partitions", Integer.toString(partitions));
        assertEquals(0, created.awaitExit(LIMIT), created.transcript());
    }

    private static void produce(String topic, int partition, String... values) {
        for (String value : values) {
            producer.send(new ProducerRecord<>(topic, partition, null, value));
        }
        producer.flush();
    }

    private static RunningProcess consumer(String... arguments) {
        List<String> all = new ArrayList<>(List.of("--bootstrap-server", cluster.bootstrap()));
        all.addAll(List.of(arguments));
        RunningProcess consumer = Installation.start(work, "kafka-console-consumer.sh", all.toArray(String[]::new));
        CONSUMERS.add(consumer);
        return consumer;
    }

    private static RunningProcess member(String topic, Duration session) {
        return consumer(
                "--topic",
                topic,
                "--group",
                "shared-" + topic,
                "--from-beginning",
                "--consumer-property",
                "session.timeout.ms=" + session.toMillis(),
                "--consumer-property",
                "heartbeat.interval.ms=500");
    }

    private static RunningProcess ran(String... arguments) {
        RunningProcess consumed = consumer(arguments);
        assertEquals(0, consumed.awaitExit(LIMIT), consumed.transcript());
        assertFalse(consumed.said("\tat "), consumed.transcript());
        return consumed;
    }

    @Test
    void shouldCommitWhatWasShownWhenInterrupted() {
        for (String signal : List.of("INT", "TERM")) {
            String topic = "interrupted-" + signal;
            produce(topic, 0, "1", "2", "3");
            RunningProcess consumer = consumer("--topic", topic, "--group", signal, "--from-beginning");
            Await.until("it prints all records", LIMIT, () -> consumer.out().contains("3"), consumer::transcript);

            consumer.signal(signal);

            assertEquals(signal.equals("INT") ? SIGINT_EXIT : SIGTERM_EXIT, consumer.awaitExit(LIMIT));
            assertEquals(List.of("Processed a total of 3 messages"), consumer.consumerErr());
            produce(topic, 0, "4");
            RunningProcess next = ran("--topic", topic, "--group", signal, "--from-beginning", "--max-messages", "1");
            assertEquals(List.of("4"), next.out(), next.transcript());
        }
    }

    @Test
    @Tag("thorough")
    void shouldShareTheWorkAndTakeOverFromWhoIsGone() {
        create("pair", 2);
        RunningProcess one = member("pair", SHORT_SESSION);
        awaitShared("pair", one);

        RunningProcess two = member("pair", LONG_SESSION);
        awaitShared("pair", one, two);

        one.killHard();
        awaitShared("pair", two);

        RunningProcess three = member("pair", LONG_SESSION);
        awaitShared("pair", two, three);

        assertEquals(SIGTERM_EXIT, two.terminate(), two.transcript());
        awaitShared("pair", three);
        three.terminate();
    }

    /** Writes a new value to both partitions, again and again, until the members print equal shares of it. */
    private static void awaitShared(String topic, RunningProcess... members) {
        Await.until(members.length + " members share the partitions", LIMIT, () -> {
            String value = "round-" + round++;
            produce(topic, 0, value);
            produce(topic, 1, value);
            Await.until(value + " is printed twice", LIMIT, () -> printed(value, members) >= 2);
            return Stream.of(members).allMatch(member -> printed(value, member) == 2 / members.length);
        });
    }

    private static long printed(String value, RunningProcess... members) {
        return Stream.of(members)
                .flatMap(member -> member.out().stream())
                .filter(value::equals)
                .count();
    }

    @Test
    @Tag("thorough")
    void shouldReadAllTopicsThatMatch() {
        produce("match-1", 0, "one");
        produce("match-2", 0, "two");
        produce("other", 0, "three");
        RunningProcess consumed =
                ran("--include", "match-.*|nothing", "--group", "m", "--from-beginning", "--max-messages", "2");
        assertEquals(Set.of("one", "two"), Set.copyOf(consumed.out()));
        assertEquals(
                List.of("three"),
                ran("--whitelist", "oth.r", "--from-beginning", "--max-messages", "1")
                        .out());
    }

    @Test
    @Tag("thorough")
    void shouldShowWhatTheCoordinatorWrote() {
        produce("watched", 0, "1", "2");
        ran("--topic", "watched", "--group", "watcher", "--from-beginning", "--max-messages", "2");
        assertFormatted(
                "kafka.coordinator.group.GroupMetadataManager$OffsetsMessageFormatter",
                "[watcher,watched,0]::OffsetAndMetadata(offset=2, leaderEpoch=");
        assertFormatted(
                "org.apache.kafka.tools.consumer.GroupMetadataMessageFormatter",
                "{\"key\":{\"version\":2,\"data\":{\"group\":\"watcher\"}},\"value\":{\"version\":3,"
                        + "\"data\":{\"protocolType\":\"consumer\",\"generation\":1,\"protocol\":\"range\"");
    }

    /** The JSON formatters end no line, so the reader has to end before its output is seen. */
    private static void assertFormatted(String formatter, String text) {
        String topic = "__consumer_offsets";
        long records = cluster.tool("kafka-get-offsets.sh", "--topic", topic).out().stream()
                .mapToLong(line -> Long.parseLong(line.replaceFirst(".*:", "")))
                .sum();
        RunningProcess reader =
                ran("--topic", topic, "--from-beginning", "--max-messages", "" + records, "--formatter", formatter);
        assertTrue(reader.said(text), reader::transcript);
    }
}
