package io.barnabas.tests.conformance;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.RunningProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Runs the programs in {@code client/examples}, and checks what they did in the broker. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("thorough")
class ExamplesIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String ORDERS = "orders";
    private static final int PARTITIONS = 3;

    private Path work;
    private Server server;
    private ClientProgram client;

    @BeforeAll
    void createTopicsAndOrders(@TempDir Path folder) throws ExecutionException, InterruptedException {
        work = folder;
        server = Server.start(
                Server.Broker.BARNABAS,
                work,
                "",
                cluster -> List.of(
                        "auto.create.topics.enable=false",
                        "share.coordinator.state.topic.num.partitions=1",
                        "group.share.min.heartbeat.interval.ms=500",
                        "group.share.heartbeat.interval.ms=500"));
        client = new ClientProgram(Map.of("bootstrap.servers", server.bootstrap()), "");
        runToEnd(Example.java("OrderTopics", work));
        for (int number = 1; number <= 12; number++) {
            send(ORDERS, "order-" + number, "cup");
        }
    }

    @AfterAll
    void stop() {
        if (server != null) {
            server.close();
        }
    }

    @Test
    void shouldCreateTopics() throws ExecutionException, InterruptedException {
        ConfigResource shipments = new ConfigResource(ConfigResource.Type.TOPIC, "shipments");
        try (Admin admin = Admin.create(client.client())) {
            Set<String> names =
                    Set.of(ORDERS, "payments", "paid-orders", "orders-per-minute", "orders-copy", "shipments");
            for (TopicDescription topic :
                    admin.describeTopics(names).all().get().values()) {
                assertEquals(PARTITIONS, topic.partitions().size(), topic.name());
            }
            String retentionMs = admin.describeConfigs(List.of(shipments))
                    .all()
                    .get()
                    .get(shipments)
                    .get("retention.ms")
                    .value();
            assertEquals(Duration.ofDays(1).toMillis(), Long.parseLong(retentionMs));
        }
    }

    @Test
    void shouldProduceInJava() {
        assertProduces(Example.java("OrderProducer", work), "book");
    }

    @Test
    void shouldProduceInPython() {
        assertProduces(installed(Example.python("producer.py")), "pen");
    }

    @Test
    @Tag("rolls")
    void shouldProduceInRust() {
        assertProduces(installed(Example.rust()), "lamp");
    }

    private void assertProduces(Example producer, String product) {
        // When
        RunningProcess process = runUntil(producer, running -> running.out().size() >= 3);

        // Then
        List<Event> orders = events(ORDERS);
        assertEquals(
                orders.stream()
                        .filter(order -> order.value().equals(product))
                        .map(order -> order.key() + " delivered to orders-" + order.partition() + "@" + order.offset())
                        .sorted()
                        .toList(),
                process.out().stream().sorted().toList());
        Map<String, Set<Integer>> partitions =
                orders.stream().collect(groupingBy(Event::key, mapping(Event::partition, toSet())));
        assertTrue(
                partitions.values().stream().allMatch(places -> places.size() == 1),
                () -> "All clients send a key to the same partition: " + partitions);
    }

    @Test
    void shouldConsumeInJava() throws ExecutionException, InterruptedException {
        assertConsumes(Example.java("OrderConsumer", work), "order-consumer");
    }

    @Test
    void shouldConsumeInPython() throws ExecutionException, InterruptedException {
        assertConsumes(installed(Example.python("consumer.py")), "order-consumer-python");
    }

    private void assertConsumes(Example consumer, String group) throws ExecutionException, InterruptedException {
        // Given
        List<Event> orders = events(ORDERS);

        // When
        RunningProcess process = runUntil(consumer, running -> running.out().size() >= orders.size());

        // Then
        assertEquals(
                orders.stream()
                        .map(order -> order.key() + ": " + order.value())
                        .sorted()
                        .toList(),
                process.out().stream().sorted().toList());
        assertEquals(ends(orders), committed(group));
    }

    @Test
    void shouldChooseThePartition() {
        // When
        runToEnd(Example.java("ExpressPartitioner", work));

        // Then
        Map<Boolean, Set<String>> isExpress = events("shipments").stream()
                .collect(groupingBy(event -> event.partition() == 0, mapping(Event::key, toSet())));
        assertEquals(
                Map.of(true, Set.of("express-2", "express-4"), false, Set.of("normal-1", "normal-3", "normal-5")),
                isExpress);
    }

    @Test
    void shouldCopyExactlyOnceAfterAnError() throws ExecutionException, InterruptedException {
        // Given an order that is too large for the copy
        send(ORDERS, "order-13", "cup".repeat(100));
        List<Event> orders = events(ORDERS);
        limitBatches("orders-copy", 200);

        // When the size limit is raised
        try (RunningProcess copy = Example.java("OrderCopy", work).start(work, server.bootstrap())) {
            copy.awaitLine("RecordTooLargeException", LIMIT);
            limitBatches("orders-copy", 1_000_000);
            // The markers of a transaction reach its partitions in any order.
            Await.until(
                    "all are copied",
                    LIMIT,
                    () -> committed("order-copy").equals(ends(orders))
                            && events("orders-copy").size() >= orders.size(),
                    copy::transcript);
        }

        // Then
        assertEquals(texts(orders), texts(events("orders-copy")));
    }

    private void limitBatches(String topic, int bytes) throws ExecutionException, InterruptedException {
        ConfigEntry limit = new ConfigEntry("max.message.bytes", Integer.toString(bytes));
        try (Admin admin = Admin.create(client.client())) {
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.TOPIC, topic),
                            List.of(new AlterConfigOp(limit, AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
        }
    }

    @Test
    void shouldJoinStreams() throws ExecutionException, InterruptedException {
        // Given
        send("payments", "order-1", "card");
        List<String> expected = events(ORDERS).stream()
                .filter(order -> order.key().equals("order-1"))
                .map(order -> order + " paid by card")
                .sorted()
                .toList();

        // When
        runUntil(Example.java("PaidOrders", work), "paid-orders", paid -> paid.size() >= expected.size());

        // Then
        assertEquals(expected, texts(events("paid-orders")));
    }

    @Test
    void shouldCountInWindows() {
        // Given
        Map<String, String> expected = events(ORDERS).stream()
                .collect(toMap(
                        order -> order.value() + "@"
                                + Instant.ofEpochMilli(order.timestampMs()).truncatedTo(ChronoUnit.MINUTES),
                        order -> 1,
                        Integer::sum))
                .entrySet()
                .stream()
                .collect(toMap(Map.Entry::getKey, count -> count.getValue().toString()));

        // When the last count of each window is right
        runUntil(Example.java("OrdersPerMinute", work), "orders-per-minute", counts -> counts.stream()
                .collect(toMap(Event::key, Event::value, (before, after) -> after))
                .equals(expected));
    }

    @Test
    void shouldRetryAJobAndGiveUpAnother() {
        try (RunningProcess queue = Example.java("ShippingQueue", work).start(work, server.bootstrap())) {
            // When
            assertEquals(0, queue.awaitExit(LIMIT), queue::transcript);

            // Then
            assertEquals(
                    List.of(
                            "parcel-1 shipped in attempt 1",
                            "parcel-2 failed in attempt 1",
                            "parcel-2 shipped in attempt 2",
                            "parcel-3 shipped in attempt 1",
                            "parcel-4 failed in attempt 1",
                            "parcel-4 failed in attempt 2",
                            "parcel-4 failed in attempt 3",
                            "parcel-4 is a dead letter: Atlantis",
                            "parcel-5 shipped in attempt 1",
                            "parcel-6 shipped in attempt 1"),
                    queue.out().stream()
                            .map(line -> line.replaceFirst(" \\(worker \\d\\)", ""))
                            .sorted()
                            .toList());
        }
    }

    private static Example installed(Optional<Example> example) {
        assumeTrue(example.isPresent(), "its language or its client library could not be found or installed");
        return example.orElseThrow();
    }

    private void runToEnd(Example example) {
        try (RunningProcess process = example.start(work, server.bootstrap())) {
            assertEquals(0, process.awaitExit(LIMIT), process::transcript);
        }
    }

    /**
     * Stops the example with SIGTERM once the condition holds. SIGINT is not used, because the child processes of a background
     * build ignore it.
     */
    private RunningProcess runUntil(Example example, Predicate<RunningProcess> condition) {
        try (RunningProcess process = example.start(work, server.bootstrap())) {
            Await.until(
                    example.name() + " has done its work", LIMIT, () -> condition.test(process), process::transcript);
            assertEquals(example.codeWhenStopped(), process.terminate(), process::transcript);
            return process;
        }
    }

    /** @param condition is tested on the records of the topic */
    private void runUntil(Example example, String topic, Predicate<List<Event>> condition) {
        List<TopicPartition> partitions = IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toList();
        List<Event> events = new ArrayList<>();
        try (KafkaConsumer<byte[], byte[]> consumer = client.consumer("isolation.level", "read_committed")) {
            consumer.assign(partitions);
            runUntil(example, running -> {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> events.add(Event.of(record)));
                return condition.test(events);
            });
        }
    }

    private void send(String topic, String key, String value) throws ExecutionException, InterruptedException {
        try (KafkaProducer<byte[], byte[]> producer = client.producer()) {
            producer.send(new ProducerRecord<>(topic, ClientProgram.bytes(key), ClientProgram.bytes(value)))
                    .get();
        }
    }

    /** All committed records of a topic. */
    private List<Event> events(String topic) {
        return client.readAll(topic, "isolation.level", "read_committed").stream()
                .map(Event::of)
                .toList();
    }

    private static List<String> texts(List<Event> events) {
        return events.stream().map(Event::toString).sorted().toList();
    }

    /** The offsets after the last events, by partition. */
    private static Map<Integer, Long> ends(List<Event> events) {
        return events.stream().collect(toMap(Event::partition, event -> event.offset() + 1, Math::max));
    }

    private Map<Integer, Long> committed(String group) throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(client.client())) {
            return admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().entrySet().stream()
                    .collect(toMap(entry -> entry.getKey().partition(), entry -> entry.getValue()
                            .offset()));
        }
    }
}
