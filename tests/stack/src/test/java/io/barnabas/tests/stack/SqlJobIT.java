package io.barnabas.tests.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.Help;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.RunningProcess;
import java.io.File;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Named jobs of SQL through crashes and through mistakes of the operator. */
@Tag("thorough")
class SqlJobIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Duration FREEZE = Duration.ofSeconds(5);
    private static final long START_MS = Instant.parse("2020-01-01T00:00:00Z").toEpochMilli();
    private static final long HOUR_MS = 3_600_000;
    private static final int CUSTOMERS = 7;
    private static final List<String> TARGETS = List.of("big", "unpaid", "daily", "shipped");
    private static final String FILTER = "INSERT INTO big SELECT id, amount FROM orders WHERE amount > 2;";
    private static final String JOB = FILTER
            + """
            INSERT INTO unpaid SELECT customer, COUNT(*) AS n, SUM(amount) AS owes FROM orders
              GROUP BY customer HAVING SUM(amount) > 0;
            INSERT INTO daily SELECT window_start, COUNT(*) AS n
              FROM TABLE(TUMBLE(TABLE orders, DESCRIPTOR(ts), INTERVAL '1' DAY)) GROUP BY window_start, window_end;
            INSERT INTO shipped SELECT o.id, o.amount, p.parcel FROM orders o JOIN parcels p ON o.id = p.id;
            """;

    @TempDir
    Path work;

    private final List<RunningProcess> processes = new ArrayList<>();
    private final List<Order> orders = new ArrayList<>();
    private final List<ConsumerRecord<String, String>> results = new ArrayList<>();
    private final int[] owes = new int[CUSTOMERS];
    private LocalStack stack;
    private Admin admin;
    private KafkaProducer<String, String> producer;
    private KafkaConsumer<String, String> consumer;

    private record Order(int id, int customer, int amount, long timeMs) {}

    @BeforeEach
    void start() throws Exception {
        succeed(Installation.HOME.resolve("bin/install-component.sh").toString(), "sql");
        stack = new LocalStack(work);
        RunningProcess started = stack.run("start", "kafka");
        assertTrue(started.out().contains("kafka is [UP]"), () -> started.transcript() + stack.logs());
        Map<String, Object> client = Map.of(
                "bootstrap.servers",
                stack.bootstrap(),
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest");
        admin = Admin.create(client);
        producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
        consumer = new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer());
        create("orders", 2);
        create("parcels", 1);
        for (String target : TARGETS) {
            create(target, 1);
        }
        consumer.assign(
                TARGETS.stream().map(topic -> new TopicPartition(topic, 0)).toList());
        while (orders.size() < 50) {
            order();
        }
        producer.flush();
    }

    @AfterEach
    void stop() {
        processes.forEach(RunningProcess::close);
        if (consumer != null) {
            consumer.close();
            producer.close();
            admin.close();
        }
        if (stack != null) {
            stack.close();
        }
    }

    @Test
    void shouldWriteEachResultOnceThroughTwoCrashesAndAFrozenBroker() throws Exception {
        // When
        for (int crash = 0; crash < 2; crash++) {
            RunningProcess job = job("jobs", JOB);
            orderUntilCurrent(job, TARGETS);
            killAtCheckpoint(job);
        }
        RunningProcess job = job("jobs", JOB);
        orderUntilCurrent(job, TARGETS);
        succeed("sh", "-c", "kill -s STOP " + stack.pid("kafka"));
        try {
            for (long end = System.nanoTime() + FREEZE.toNanos(); System.nanoTime() < end; ) {
                order();
                TimeUnit.MILLISECONDS.sleep(50);
            }
        } finally {
            succeed("sh", "-c", "kill -s CONT " + stack.pid("kafka"));
        }
        orderUntilCurrent(job, TARGETS);
        // Only the clock can end the last window. Each partition gets an order in its last millisecond.
        long lastMs = START_MS + (orders.size() / 24 + 1) * 24L * HOUR_MS - 1;
        send(new Order(orders.size(), 0, -1_000_000, lastMs));
        send(new Order(orders.size(), 1, 1_000_000, lastMs));

        // Then
        Map<String, List<String>> expected = expected();
        Await.until(
                "the results",
                LIMIT,
                () -> poll(job) && actual().equals(expected),
                () -> "expected " + expected + "\nbut was " + actual() + job.transcript());
        List<String> rows = results.stream()
                .filter(record -> record.value() != null)
                .map(record -> record.topic() + record.value())
                .toList();
        assertEquals(Set.copyOf(rows).size(), rows.size(), "No record appears twice");

        // When: an event arrives after the end of its window
        send(new Order(orders.size(), 0, 0, START_MS));

        // Then
        job.awaitLine("Late events that are missing in the results: 1.", LIMIT);
    }

    @Test
    void shouldRefuseWhatWouldMakeResultsWrong() throws Exception {
        // Given: a job, and a copy of its folder from before its last run
        RunningProcess first = job("jobs", FILTER);
        orderUntilCurrent(first, List.of("big"));
        refused("already running", job("jobs", FILTER));
        first.terminate();
        succeed("cp", "-r", work.resolve("jobs").toString(), work.resolve("old").toString());
        RunningProcess second = job("jobs", FILTER);
        orderUntilCurrent(second, List.of("big"));

        // Then: commands that are refused do not disturb the one that runs
        refused("old copy", job("old", FILTER));
        refused("has run before", job("empty", FILTER));
        refused("has changed", job("old", FILTER.replace("> 2", "> 3")));
        refused("must read a topic", job("values", "INSERT INTO big VALUES (1, 3)"));
        refused("cannot resume", job("copy", "CREATE TABLE copy AS SELECT id FROM orders"));
        refused("has no key", sql("INSERT INTO sums SELECT SUM(amount) AS owes FROM orders GROUP BY customer"));
        orderUntilCurrent(second, List.of("big"));
        second.terminate();
        assertEquals(1, SqlIT.errors(second).size(), second::transcript);

        // When: a command has crashed between creating its topic and writing its folder
        create("_sql-job.crashed.1", 1);

        // Then
        refused("delete the topic _sql-job.crashed.1", sql("--job", "crashed", "--job-dir", work.toString(), FILTER));

        // When: retention deletes records that the job has not read
        order();
        order();
        producer.flush();
        admin.deleteRecords(Map.of(new TopicPartition("orders", 0), RecordsToDelete.beforeOffset(-1)))
                .all()
                .get();

        // Then
        refused("--skip-deleted", job("jobs", FILTER));

        // When: the topic is another one with the same name
        producer.close();
        admin.deleteTopics(List.of("orders")).all().get();
        Await.until(
                "the deletion", LIMIT, () -> !admin.listTopics().names().get().contains("orders"));
        create("orders", 2);

        // Then
        refused("the topic orders was deleted", job("jobs", FILTER));
    }

    @Test
    void shouldGoOnAfterABadRecordANewPartitionAndRetention() throws Exception {
        // Given
        String statements =
                "CREATE TABLE orders (id INT, amount INT); CREATE VIEW few AS SELECT * FROM orders WHERE id < 1;"
                        + "CREATE VIEW sent AS SELECT parcel FROM parcels;"
                        + "INSERT INTO big SELECT id FROM few; INSERT INTO shipped SELECT parcel, '' AS note FROM sent WHERE parcel < 1";
        RunningProcess first = job("jobs", statements);
        awaitValues(first, "big", "{'id':0}");
        awaitValues(first, "shipped", "{'parcel':0,'note':''}");

        // When
        producer.send(new ProducerRecord<>("orders", 0, null, json("{'id':-1,'amount':0.5}")))
                .get();
        producer.send(new ProducerRecord<>("orders", 0, null, json("{'id':-2}")))
                .get();

        // Then
        refused("add --skip-unfit", first);

        // When
        admin.deleteRecords(Map.of(new TopicPartition("parcels", 0), RecordsToDelete.beforeOffset(-1)))
                .all()
                .get();
        RunningProcess second = job("jobs", "--skip-unfit", "--skip-deleted", statements);

        // Then
        awaitValues(second, "big", "{'id':0}", "{'id':-2}");
        second.awaitLine("Skipped records of orders: 1.", LIMIT);

        // When
        admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(3)))
                .all()
                .get();
        producer.send(new ProducerRecord<>("orders", 2, null, json("{'id':-3}")))
                .get();

        // Then
        awaitValues(second, "big", "{'id':0}", "{'id':-2}", "{'id':-3}");
    }

    @Test
    void shouldRunAJobOfTheFirstFormatVersionWithItsSavedPlan() throws Exception {
        // Given: a job that format version 1 has saved. A new one would be refused, because it swaps two columns.
        create("_sql-job.old.1", 1);
        String definition;
        try (InputStream saved = getClass().getResourceAsStream("/sql-job-version-1.json")) {
            definition = new String(saved.readAllBytes(), StandardCharsets.UTF_8);
        }
        for (TopicListing topic : admin.listTopics().listings().get()) {
            definition =
                    definition.replace("ID of " + topic.name(), topic.topicId().toString());
        }
        Files.writeString(Files.createDirectories(work.resolve("old/1")).resolve("definition.json"), definition);
        producer.send(new ProducerRecord<>("parcels", json("{'parcel':1000,'id':7}")))
                .get();

        // When
        RunningProcess job = sql(
                "--job",
                "old",
                "--job-dir",
                work.toString(),
                "INSERT INTO unpaid SELECT parcel + 1 AS parcel, id FROM parcels WHERE parcel = 1000");

        // Then
        awaitValues(job, "unpaid", "{'id':1001,'parcel':7}");
        job.awaitLine("its arithmetic and casts are not checked", LIMIT);
    }

    private void awaitValues(RunningProcess job, String target, String... values) {
        List<String> expected = Stream.of(values).map(SqlJobIT::json).sorted().toList();
        Await.until(
                "the results",
                LIMIT,
                () -> poll(job) && actual().get(target).equals(expected),
                () -> actual() + job.transcript());
    }

    /** Mostly hits the time between a checkpoint and its commit. The next run aborts that transaction, as its timeout would. */
    private void killAtCheckpoint(RunningProcess job) {
        Set<File> before = checkpoints();
        long deadline = System.nanoTime() + LIMIT.toNanos();
        while (before.containsAll(checkpoints())) {
            assertTrue(job.isAlive() && System.nanoTime() < deadline, job::transcript);
            LockSupport.parkNanos(200_000);
        }
        job.killHard();
    }

    private Set<File> checkpoints() {
        return children(work.resolve("jobs/report/1").toFile())
                .flatMap(SqlJobIT::children)
                .filter(checkpoint -> new File(checkpoint, "_metadata").exists())
                .collect(Collectors.toSet());
    }

    private static Stream<File> children(File folder) {
        return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of);
    }

    private static void refused(String reason, RunningProcess command) {
        assertEquals(1, command.awaitExit(LIMIT), command::transcript);
        assertTrue(command.said(reason), command::transcript);
    }

    /** Sends orders until each target has results that were written after this call began. */
    private void orderUntilCurrent(RunningProcess job, List<String> targets) {
        long sinceMs = START_MS + orders.size() * HOUR_MS;
        int id = orders.size();
        Await.until(
                "new results",
                LIMIT,
                () -> {
                    order();
                    return poll(job) && targets.stream().allMatch(target -> hasResult(target, id, sinceMs));
                },
                job::transcript);
    }

    private boolean hasResult(String target, int fromId, long fromMs) {
        return results.stream()
                .filter(record -> record.topic().equals(target) && record.value() != null)
                .anyMatch(record -> switch (target) {
                    case "daily" -> record.value().compareTo(day(fromMs, 0)) > 0;
                    case "unpaid" -> number(record.value(), "n") > fromId / CUSTOMERS + 1;
                    case "shipped" -> number(record.value(), "parcel") >= fromId;
                    default -> number(record.value(), "id") >= fromId;
                });
    }

    private static int number(String json, String field) {
        return Integer.parseInt(json.replaceAll(".*\"" + field + "\":(\\d+).*", "$1"));
    }

    /** Sends an order an hour after the last. Now and then, a customer pays all debts. */
    private void order() {
        int id = orders.size();
        int customer = id % CUSTOMERS;
        int amount = id % 3 == 0 ? -owes[customer] : id % 5 + 1;
        owes[customer] += amount;
        send(new Order(id, customer, amount, START_MS + id * HOUR_MS));
    }

    // The comparison of the results finds a record that was not written.
    @SuppressWarnings("FutureReturnValueIgnored")
    private void send(Order order) {
        orders.add(order);
        String value = json(
                "{'id':%d,'customer':%d,'amount':%d,'ts':%d}", order.id, order.customer, order.amount, order.timeMs);
        producer.send(new ProducerRecord<>("orders", order.id % 2, null, value));
        // A parcel belongs to an order of long ago, so the join needs its state.
        if (order.id % 2 == 0) {
            producer.send(new ProducerRecord<>("parcels", json("{'parcel':%d,'id':%d}", order.id, order.id / 2)));
        }
    }

    private Map<String, List<String>> expected() {
        Map<String, List<String>> rows = new TreeMap<>();
        TARGETS.forEach(target -> rows.put(target, new ArrayList<>()));
        int[] counts = new int[CUSTOMERS];
        int[] sums = new int[CUSTOMERS];
        Map<Long, Integer> days = new HashMap<>();
        for (Order order : orders) {
            if (order.amount > 2) {
                rows.get("big").add(json("{'id':%d,'amount':%d}", order.id, order.amount));
            }
            if (2 * order.id < orders.size()) {
                rows.get("shipped")
                        .add(json("{'id':%d,'amount':%d,'parcel':%d}", order.id, order.amount, 2 * order.id));
            }
            counts[order.customer]++;
            sums[order.customer] += order.amount;
            days.merge(order.timeMs - order.timeMs % (24 * HOUR_MS), 1, Integer::sum);
        }
        days.forEach((startMs, count) -> rows.get("daily").add(day(startMs, count)));
        for (int customer = 0; customer < CUSTOMERS; customer++) {
            if (sums[customer] > 0) {
                rows.get("unpaid")
                        .add(json(
                                "{'customer':%1$d}={'customer':%1$d,'n':%2$d,'owes':%3$d}",
                                customer, counts[customer], sums[customer]));
            }
        }
        rows.values().forEach(Collections::sort);
        return rows;
    }

    /** The records without a key, and the last value of each key. */
    private Map<String, List<String>> actual() {
        Map<String, List<String>> rows = new TreeMap<>();
        for (String target : TARGETS) {
            List<String> all = new ArrayList<>();
            Map<String, String> last = new HashMap<>();
            results.stream().filter(record -> record.topic().equals(target)).forEach(record -> {
                if (record.key() == null) {
                    all.add(record.value());
                } else {
                    last.compute(record.key(), (key, old) -> record.value());
                }
            });
            last.forEach((key, value) -> all.add(key + "=" + value));
            Collections.sort(all);
            rows.put(target, all);
        }
        return rows;
    }

    private static String day(long startMs, int count) {
        LocalDateTime start = LocalDateTime.ofInstant(Instant.ofEpochMilli(startMs), ZoneOffset.UTC);
        return json("{'window_start':'%s','n':%d}", DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(start), count);
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private static String json(String format, Object... values) {
        return String.format(Locale.ROOT, format, values).replace('\'', '"');
    }

    private boolean poll(RunningProcess job) {
        assertTrue(job.isAlive(), job::transcript);
        consumer.poll(Duration.ofMillis(30)).forEach(results::add);
        return true;
    }

    private void create(String topic, int partitions) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1)))
                .all()
                .get();
    }

    private RunningProcess job(String folder, String... arguments) {
        Stream<String> options =
                Stream.of("--job", "report", "--job-dir", work.resolve(folder).toString(), "--max-delay", "1");
        return sql(Stream.concat(options, Stream.of(arguments)).toArray(String[]::new));
    }

    private RunningProcess sql(String... arguments) {
        String[] all = Stream.concat(Stream.of("--bootstrap-server", stack.bootstrap()), Stream.of(arguments))
                .toArray(String[]::new);
        RunningProcess process = Installation.start(work, Map.of("TZ", "UTC"), Help.SQL, all);
        processes.add(process);
        return process;
    }

    private void succeed(String... command) {
        RunningProcess process = RunningProcess.start(command[0], work, Map.of(), List.of(command));
        assertEquals(0, process.awaitExit(Duration.ofMinutes(5)), process::transcript);
    }
}
