package io.barnabas.tests.integration.backup;

import static io.barnabas.tests.integration.ClusterAdmin.get;
import static io.barnabas.tests.integration.KeyedCluster.LIMIT;
import static io.barnabas.tests.integration.KeyedCluster.expect;
import static io.barnabas.tests.integration.Product.BARNABAS;
import static io.barnabas.tests.integration.backup.Outcome.ABORTED;
import static io.barnabas.tests.integration.backup.Outcome.COMMITTED;
import static io.barnabas.tests.integration.backup.Outcome.PLAIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.Seeds;
import io.barnabas.tests.integration.backup.Log.Entry;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Backs up a random history with faults, and then restores every run that pruning has kept. {@code -Dbackup.seed} chooses another history,
 * and {@code -Dbackup.steps} a longer one. Each step writes records, makes one change, and starts a run.
 */
@Tag("thorough")
class BackupModelIT {
    private static final String EVENTS = "events";

    /** Compaction removes its tombstones after a second, so that a run can miss them. */
    private static final String TABLE = "table";

    /** It is compacted all the time, but keeps its tombstones. */
    private static final String SCHEMAS = "_schemas";

    private static final List<String> TOPICS = List.of(EVENTS, TABLE, SCHEMAS);
    private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    private final Random random = new Random(Seeds.of("backup.seed"));
    private final long startedNs = System.nanoTime();

    /** The acknowledged records that were not aborted, also those that were deleted or compacted since. */
    private final Map<TopicPartition, NavigableMap<Long, Entry>> committed = new HashMap<>();

    private final NavigableMap<String, Expected> runs =
            new TreeMap<>(Comparator.comparing((String id) -> Integer.valueOf(id.substring(0, id.indexOf('-'))))
                    .thenComparing(id -> id));

    /** The last run before each re-creation of a topic, which pruning must keep. */
    private final Set<String> beforeAccidents = new HashSet<>();

    /** Those of them that were old enough for pruning to keep only that topic and the schemas. */
    private final Set<String> shrunk = new HashSet<>();

    private Site site;
    private Clients clients;
    private Backup backup;
    private int interruptedRestores;

    private enum Change {
        COMPACTION,
        DELETED_RECORDS,
        ADDED_PARTITION,
        RECREATED_TOPIC,
        PRUNING
    }

    private enum Fault {
        NONE,
        OPEN_TRANSACTION,
        KILLED_COMMAND,
        KILLED_BROKER,
        TWO_RUNS
    }

    /**
     * The cluster at the time of a run.
     *
     * @param seen what a consumer saw right after the run
     * @param isComplete false if the run has reported that it lacks topics or groups
     * @param hasCut false if the run has reported that it has none, which only a killed broker may cause
     * @param mayLackTombstones whether the run has warned that it took too long to read {@link #TABLE}
     */
    private record Expected(
            Map<String, List<Log>> seen,
            Map<TopicPartition, List<Entry>> committed,
            boolean isComplete,
            boolean hasCut,
            boolean mayLackTombstones) {}

    @Test
    void shouldRestoreWhatAConsumerSawAtTheTimeOfEachKeptRun() throws Exception {
        backup = Backup.inFolder(work);
        try (Site source = new Site(
                work,
                2,
                2,
                Site.NO_RETENTION,
                BrokerCluster.FOUR_NETWORK_THREADS,
                // A restore keeps to this limit, so it needs many batches for each partition, and can be killed between
                // them.
                "message.max.bytes=2000",
                "log.index.size.max.bytes=4096",
                "log.cleaner.backoff.ms=100",
                "log.cleaner.min.cleanable.ratio=0.01")) {
            site = source;
            clients = site.clients;
            logs.of(site.brokers);
            site.start(BARNABAS, 1, 2);
            clients.create(EVENTS, 2, 2, Map.of());
            // Each replica is compacted at its own time. With two, a consumer could see a record that the run's leader
            // no longer had.
            clients.create(
                    TABLE,
                    2,
                    1,
                    Map.of("cleanup.policy", "compact", "segment.bytes", "2048", "delete.retention.ms", "1000"));
            clients.create(SCHEMAS, 1, 1, Map.of("cleanup.policy", "compact", "segment.bytes", "2048"));
            write(COMMITTED, 1_500, () -> {});
            save(Fault.NONE, "");

            List<Change> changes = new ArrayList<>();
            List<Fault> faults = new ArrayList<>();
            for (int step = 0; step < Integer.getInteger("backup.steps", 10); step++) {
                Change change = draw(changes, Change.values());
                Fault fault = draw(faults, Fault.values());
                System.out.println("Step " + step + ": " + change + ", then a run with " + fault);
                List<Outcome> outcomes = new ArrayList<>();
                for (int i = 0; i < Outcome.values().length; i++) {
                    write(draw(outcomes, Outcome.values()), 1 + random.nextInt(150), () -> {});
                }
                make(change);
                for (String topic : TOPICS) {
                    List<Long> ends = clients.ends(topic, IsolationLevel.READ_COMMITTED);
                    clients.commit(topic, ends.stream().map(this::upTo).toList());
                }
                if (fault == Fault.OPEN_TRANSACTION) {
                    write(random.nextBoolean() ? COMMITTED : ABORTED, 30, () -> save(fault, ""));
                } else {
                    save(fault, "");
                }
            }
            save(Fault.NONE, "");

            expect(0, backup.from("--verify"), "All are intact");
            assertTrue(
                    runs.keySet().containsAll(beforeAccidents),
                    () -> runs.keySet() + " lacks one of " + beforeAccidents);
            runs.forEach(this::restoreIntoRunningCluster);
            assertTrue(interruptedRestores > 0, "a restore was interrupted");
        }
        List<String> complete =
                runs.keySet().stream().filter(run -> runs.get(run).isComplete).toList();
        restoreAsNewCluster(complete.get(random.nextInt(complete.size())));
    }

    /** Takes the values in a random order, but each of them once before any repeats, so that even a short history has them all. */
    private <T> T draw(List<T> deck, T[] values) {
        if (deck.isEmpty()) {
            deck.addAll(List.of(values));
        }
        return deck.remove(random.nextInt(deck.size()));
    }

    /** Returns the limit itself in half of the cases, because the end of a log is the hardest offset. */
    private long upTo(long limit) {
        double share = random.nextDouble();
        return random.nextBoolean() ? limit : (long) (share * limit);
    }

    private void write(Outcome outcome, int count, Runnable whileOpen) {
        List<TopicPartition> partitions = TOPICS.stream()
                .flatMap(topic -> clients.partitions(topic).stream())
                .toList();
        List<ProducerRecord<String, String>> records = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            TopicPartition to = partitions.get(random.nextInt(partitions.size()));
            String key = "key-" + random.nextInt(to.topic().equals(SCHEMAS) ? 1_000 : 30);
            String value = random.nextInt(5) == 0 ? null : outcome + " " + new BigInteger(400, random);
            records.add(clients.record(to.topic(), to.partition(), key, value));
        }
        Map<String, String> settings = Map.of(
                "batch.size", "800", "linger.ms", "5", "compression.type", CODECS.get(random.nextInt(CODECS.size())));
        try (var producer = outcome == PLAIN ? clients.producer(settings) : clients.transaction(settings)) {
            List<Entry> entries = Clients.send(producer, records);
            whileOpen.run();
            outcome.end(producer);
            if (outcome != ABORTED) {
                remember(records, entries);
            }
        }
        TOPICS.forEach(clients::awaitStable);
    }

    private void remember(List<ProducerRecord<String, String>> records, List<Entry> entries) {
        for (int i = 0; i < records.size(); i++) {
            var partition =
                    new TopicPartition(records.get(i).topic(), records.get(i).partition());
            committed
                    .computeIfAbsent(partition, first -> new TreeMap<>())
                    .put(entries.get(i).offset(), entries.get(i));
        }
    }

    private void make(Change change) {
        switch (change) {
            case COMPACTION -> compact();
            case DELETED_RECORDS -> {
                List<Long> ends = clients.ends(EVENTS, IsolationLevel.READ_COMMITTED);
                int partition = random.nextInt(ends.size());
                clients.deleteBefore(EVENTS, partition, upTo(ends.get(partition)));
            }
            case ADDED_PARTITION -> {
                String topic = random.nextBoolean() ? EVENTS : TABLE;
                int count = clients.partitions(topic).size() + 1;
                get(clients.admin
                        .createPartitions(Map.of(topic, NewPartitions.increaseTo(count)))
                        .all());
                Await.until(
                        "the partition exists",
                        LIMIT,
                        () -> clients.partitions(topic).size() == count);
                awaitHealthy();
            }
            case RECREATED_TOPIC -> {
                beforeAccidents.add(runs.descendingKeySet().stream()
                        .filter(run -> has(run, EVENTS))
                        .findFirst()
                        .orElseThrow());
                delete(List.of(EVENTS));
                committed.keySet().removeIf(partition -> partition.topic().equals(EVENTS));
                site.admin.create(EVENTS, 1 + random.nextInt(3), 2, Map.of());
                // The new topic may grow beyond the end of the old one, and must not be taken for its continuation even
                // then.
                write(PLAIN, 1 + random.nextInt(3_000), () -> {});
            }
            case PRUNING -> {
                long halfOfHistory =
                        Duration.ofNanos(System.nanoTime() - startedNs).toSeconds() / 2;
                String plan = expect(0, backup.from("--prune --execute --keep " + halfOfHistory + "s"));
                beforeAccidents.stream()
                        .filter(run -> plan.contains(run + ": " + EVENTS))
                        .forEach(shrunk::add);
                runs.keySet().retainAll(files("runs"));
            }
        }
    }

    private boolean has(String run, String topic) {
        return runs.get(run).isComplete
                || !expect(0, backup.from("--list --run " + run)).contains(topic + ": its last copy");
    }

    /** Waits until the table has no tombstones left. Further records make its segments roll. */
    private void compact() {
        try (var producer = clients.producer(Map.of())) {
            Await.until("the tombstones are gone", LIMIT, () -> {
                var filler = clients.partitions(TABLE).stream()
                        .map(each -> clients.record(TABLE, each.partition(), "filler", "x".repeat(500)))
                        .toList();
                remember(filler, Clients.send(producer, filler));
                return clients.read(TABLE).stream()
                        .flatMap(log -> log.records().stream())
                        .allMatch(each -> each.value() != null);
            });
        }
    }

    private void delete(Collection<String> topics) {
        site.admin.delete(topics);
        Await.until(
                "the topics and their offsets are deleted",
                LIMIT,
                () -> site.zooKeeper.children("/admin/delete_topics").isEmpty()
                        && clients.commits().keySet().stream()
                                .noneMatch(partition -> topics.contains(partition.topic())));
    }

    private void awaitHealthy() {
        site.admin.awaitBrokers(1, 2);
        List.of(EVENTS, "__consumer_offsets", "__transaction_state").forEach(topic -> site.admin.awaitInSync(topic, 2));
        TOPICS.forEach(clients::awaitStable);
    }

    /** Returns the ids of the runs that have a file in this folder of the store. */
    private Set<String> files(String folder) {
        String[] names =
                work.resolve(Backup.FOLDER).resolve(folder).toFile().list((parent, name) -> name.endsWith(".json.gz"));
        return Stream.of(names == null ? new String[0] : names)
                .map(name -> name.replace(".json.gz", ""))
                .collect(Collectors.toSet());
    }

    private void save(Fault fault, String options) {
        Set<String> started = files("started");
        boolean isKilling = fault == Fault.KILLED_COMMAND || fault == Fault.KILLED_BROKER;
        // The limit makes the run last long enough for the kill to hit it.
        RunningProcess command = backup.save(clients.bootstrap, isKilling ? "--rate-limit 0.02" : options);
        List<RunningProcess> commands =
                fault == Fault.TWO_RUNS ? List.of(command, backup.save(clients.bootstrap, "")) : List.of(command);
        if (isKilling) {
            Await.until("the run begins", LIMIT, () -> !started.containsAll(files("started")), command::transcript);
            Await.backOff(random.nextInt(500));
        }
        if (fault == Fault.KILLED_COMMAND) {
            command.killHard();
        } else if (fault == Fault.KILLED_BROKER) {
            ClusterBroker broker = site.brokers.broker(1 + random.nextInt(2));
            broker.kill();
            broker.start(BARNABAS);
            awaitHealthy();
        }
        for (RunningProcess each : commands) {
            int exitCode = each.awaitExit(LIMIT.multipliedBy(3));
            System.out.println(each.transcript());
            assertTrue(exitCode == 0 || exitCode == 3 || isKilling, each::transcript);
            assertFalse(each.said("truncated") || each.said("\tat "), each::transcript);
        }
        boolean isComplete = commands.stream().noneMatch(each -> each.said("NOT SAVED"));
        boolean hasCut = commands.stream().noneMatch(each -> each.said("It has no cut"));
        assertTrue(hasCut || fault == Fault.KILLED_BROKER, command::transcript);
        boolean mayLackTombstones =
                commands.stream().anyMatch(each -> each.said("longer than its delete.retention.ms"));
        Map<TopicPartition, List<Entry>> history = new HashMap<>();
        committed.forEach((partition, entries) -> history.put(partition, List.copyOf(entries.values())));
        var expected = new Expected(
                TOPICS.stream().collect(Collectors.toMap(topic -> topic, clients::read)),
                history,
                isComplete,
                hasCut,
                mayLackTombstones);
        files("runs").forEach(run -> runs.putIfAbsent(run, expected));
        if (mayLackTombstones) {
            save(Fault.NONE, "--full");
        }
    }

    /** No transaction ends during a run, so the records of a run without a cut must be right, too. */
    private String optionsFor(String run) {
        return "--run " + run + (runs.get(run).hasCut ? "" : " --allow-inconsistent");
    }

    private void restoreIntoRunningCluster(String run, Expected expected) {
        delete(clients.topics());
        String options = "--all-groups " + optionsFor(run);
        if (expected.isComplete && (interruptedRestores == 0 || random.nextInt(3) == 0)) {
            try (RunningProcess slow = backup.restore(clients.bootstrap, options + " --rate-limit 0.005")) {
                Await.until(
                        "a record is restored",
                        LIMIT,
                        () -> clients.ends(SCHEMAS, IsolationLevel.READ_UNCOMMITTED)
                                        .get(0)
                                > 0,
                        slow::transcript);
                slow.killHard();
            }
            expect(0, backup.restore(clients.bootstrap, options), "is left from an interrupted restore");
            interruptedRestores++;
        } else {
            expect(0, backup.restore(clients.bootstrap, options));
        }
        check(run, clients, (original, restored) -> assertEquals(original.renumbered(), restored, run));
    }

    private void restoreAsNewCluster(String run) throws IOException {
        try (Site restored = new Site(work, 2, 2)) {
            logs.of(restored.brokers);
            restored.restore(backup, optionsFor(run), 1, 2);
            restored.start(BARNABAS, 1, 2);
            check(run, restored.clients, (original, found) -> assertEquals(original, found, run));
            restored.brokers.assertNoErrorsOfOurs();
        }
    }

    /** @param offsets gets the restored records with their offsets in the source, and the restored log */
    private void check(String run, Clients target, BiConsumer<Log, Log> offsets) {
        Expected expected = runs.get(run);
        List<String> kept = shrunk.contains(run) ? List.of(EVENTS, SCHEMAS) : TOPICS;
        for (String topic : expected.isComplete ? kept : target.topics()) {
            List<Log> restored = target.read(topic);
            assertEquals(
                    expected.seen.get(topic).size(), restored.size(), "the partitions of " + topic + " in run " + run);
            for (int partition = 0; partition < restored.size(); partition++) {
                String where = topic + "-" + partition + " of run " + run;
                Log seen = expected.seen.get(topic).get(partition);
                Log found = restored.get(partition);
                List<Entry> history = expected.committed.getOrDefault(new TopicPartition(topic, partition), List.of());
                List<Entry> contents =
                        found.records().stream().map(each -> each.at(0)).toList();
                Set<Entry> distinct = Set.copyOf(contents);
                List<Entry> originals = history.stream()
                        .filter(each -> distinct.contains(each.at(0)))
                        .toList();
                assertEquals(
                        originals.stream().map(each -> each.at(0)).toList(),
                        contents,
                        "committed records, once and in order: " + where);
                if (topic.equals(EVENTS)) {
                    assertEquals(seen.records(), originals, where);
                } else {
                    // A run also keeps the records that compaction has removed after it had read them.
                    assertTrue(originals.containsAll(seen.records()), "each record that a consumer saw: " + where);
                    if (!expected.mayLackTombstones || !topic.equals(TABLE)) {
                        assertEquals(lastValues(history), lastValues(originals), where);
                    }
                }
                boolean lacksGroups = !expected.isComplete && found.groups().isEmpty();
                offsets.accept(
                        new Log(seen.start(), seen.end(), originals, lacksGroups ? Map.of() : seen.groups()), found);
            }
        }
    }

    private static Map<String, String> lastValues(List<Entry> entries) {
        Map<String, String> values = new TreeMap<>();
        entries.forEach(entry -> values.compute(entry.key(), (key, old) -> entry.value()));
        return values;
    }
}
