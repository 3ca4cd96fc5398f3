package io.barnabas.tools.compacted;

import static io.barnabas.common.record.ControlRecordType.ABORT;
import static io.barnabas.common.record.ControlRecordType.COMMIT;
import static io.barnabas.tools.compacted.FakeReplica.Entry.end;
import static io.barnabas.tools.compacted.FakeReplica.Entry.plain;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tools.compacted.FakeReplica.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TableComparisonTest {
    private static final int SEEDS = 200;

    private final List<Entry> history = new ArrayList<>();
    private final FakeReplica one = new FakeReplica(1, history);
    private final FakeReplica two = new FakeReplica(2, history);
    private final FakeReplica three = new FakeReplica(3, history);
    private final List<FakeReplica> replicas = List.of(one, two, three);

    @Test
    void shouldNameAReplicaThatMissedATombstone() throws IOException {
        // Given
        write(plain("customer", "address"), plain("customer", null), plain(null, "no key"));
        one.log.remove(1L);
        two.compact(2);

        // When, Then
        assertFindings(
                "1 key differs between brokers [1] and [2, 3]", "  \"customer\": offset 0 on [1], no value on [2, 3]");
    }

    @Test
    void shouldNameAReplicaThatMissedAnAbortMarker() throws IOException {
        // Given
        write(
                plain("balance", "100"),
                Entry.of(7, "balance", "0"),
                end(7, ABORT),
                Entry.of(7, "b", "1"),
                end(7, COMMIT));
        three.log.remove(2L);

        // When, Then
        assertFindings(
                "1 key differs between brokers [1, 2] and [3]", "  \"balance\": offset 0 on [1, 2], offset 1 on [3]");
    }

    @Test
    void shouldNameAStuckReplicaAndStillCompareTheValuesOfTheOthers() throws IOException {
        // Given
        write(Entry.of(7, "a", "1"), end(7, ABORT), plain("b", "1"));
        one.log.remove(1L);
        three.log.put(2L, plain("b", "2"));

        // When, Then
        assertFindings(
                "the last stable offset of broker 1 is stuck at 0, while another replica has reached 3",
                "1 key differs between brokers [2] and [3]",
                "  \"b\": offset 2 on [2], offset 2 on [3]");
    }

    @Test
    void shouldCountMoreKeysThanFitIntoMemoryAndShowThreeShortExamples() throws IOException {
        // Given
        IntStream.range(0, 25).forEach(n -> write(plain("\n" + "k".repeat(100) + n, "1")));
        two.log.clear();

        // When
        List<String> findings = compare(2, 5);

        // Then
        assertEquals("25 keys differ between brokers [1, 3] and [2]", findings.get(0));
        assertTrue(findings.get(1).startsWith("  \"\\x0a" + "k".repeat(79) + "\"...: offset "), findings.get(1));
        assertEquals(4, findings.size());
    }

    @Test
    void shouldNotTakeALaggingReplicaForAStuckOne() {
        // Given
        write(Entry.of(7, "a", "1"));
        history.add(end(7, COMMIT));
        one.catchUp();
        two.catchUp();

        // When
        IOException failure = assertThrows(IOException.class, () -> compare(10, 1));

        // Then
        assertEquals("broker 3 does not catch up to offset 2", failure.getMessage());
    }

    @Test
    void shouldAcceptRetentionWithinAnOpenTransaction() throws IOException {
        // Given
        write(plain("a", "1"), Entry.of(7, "b", "1"), plain("c", "1"), plain("d", "1"));
        two.start = 3;

        // When, Then
        assertFindings();
    }

    @Test
    void shouldAcceptAReplicaThatCompactsPastTheCutOff() throws IOException {
        // Given: whenever broker 2 is about to return "b", the key gets a new value and only that broker drops the old
        // one
        write(plain("a", "1"), plain("b", "1"), plain("c", "1"));
        two.beforeFetch = offset -> {
            if (offset == 1) {
                write(plain("b", "newer"));
                two.compact(history.size());
            }
        };

        // When, Then
        assertFindings();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void shouldAcceptATombstoneThatGoesAfterItsValueWasRead(int pass) throws IOException {
        // Given: "b" is damaged, so that all three passes run
        write(plain("a", "1"), plain("a", null), plain("b", "1"));
        one.compact(2);
        three.log.remove(2L);
        duringPass(pass, two, () -> two.compact(2));

        // When, Then
        assertFindings("1 key differs between brokers [1, 2] and [3]", "  \"b\": offset 2 on [1, 2], no value on [3]");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void shouldFindAMissedTombstoneThatGoesAfterItsValueWasRead(int pass) throws IOException {
        // Given
        write(plain("a", "1"), plain("a", null), plain("b", "1"));
        one.log.remove(1L);
        three.log.remove(1L);
        duringPass(pass, two, () -> two.compact(2));

        // When, Then
        assertFindings("1 key differs between brokers [1, 3] and [2]", "  \"a\": offset 0 on [1, 3], no value on [2]");
    }

    @Test
    void shouldIgnoreValuesAfterTheCutOff() throws IOException {
        // Given: a suspect gets two new values, and one replica drops the first during the last pass
        write(plain("b", "1"), plain("a", null), plain("c", "1"));
        one.compact(2);
        duringPass(1, one, () -> write(plain("a", "1")));
        duringPass(3, two, () -> {
            write(plain("a", "2"));
            two.compact(5);
        });

        // When, Then
        assertFindings();
    }

    @Test
    void shouldNotBlameAReplicaForRetentionDuringTheLastPass() throws IOException {
        // Given
        write(plain("a", "1"), plain("b", "1"), plain("c", "1"));
        three.log.remove(1L);
        duringPass(3, two, () -> two.start = 2);

        // When, Then
        assertFindings();
    }

    @Test
    void shouldFindExactlyTheDamagedKeysWhileTheLogsChange() throws IOException {
        int damaged = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            damaged += new TableComparisonTest().compareWithModel(seed) > 0 ? 1 : 0;
        }
        assertTrue(damaged > SEEDS / 5, damaged + " seeds had damage");
    }

    private long compareWithModel(int seed) throws IOException {
        // Given: with odd seeds, a replica has missed records of keys that are not written again
        SplittableRandom random = new SplittableRandom(seed);
        boolean isDamaged = seed % 2 == 1;
        IntStream.range(0, 30).forEach(n -> write(randomEntry(random, isDamaged ? "old" : "new")));
        replicas.get(random.nextInt(3)).log.keySet().removeIf(offset -> isDamaged && random.nextInt(5) == 0);
        write(end(0, COMMIT), end(1, COMMIT));
        long before = countDifferentKeys(0);
        for (FakeReplica replica : replicas) {
            replica.compact(random.nextInt(20));
            // A pass that outlasts delete.retention.ms can miss damage, but must not invent any.
            replica.keepsTombstones = isDamaged;
            replica.beforeFetch = offset -> change(random);
        }

        // When
        List<String> findings = compare(1 + random.nextInt(8), 1 + random.nextInt(6));

        // Then: only retention can have removed damage meanwhile
        write(end(0, COMMIT), end(1, COMMIT));
        long after = countDifferentKeys(Math.max(one.start, Math.max(two.start, three.start)));
        long found = findings.stream()
                .filter(line -> !line.startsWith(" "))
                .mapToLong(line -> Long.parseLong(line.substring(0, line.indexOf(' '))))
                .sum();
        assertTrue(
                after <= found && found <= before,
                "seed " + seed + ": " + after + " to " + before + " keys differ: " + findings);
        return after;
    }

    private void change(SplittableRandom random) {
        FakeReplica replica = replicas.get(random.nextInt(3));
        int choice = random.nextInt(200);
        if (choice < 30) {
            history.add(randomEntry(random, "new"));
        } else if (choice < 50) {
            replica.compact(random.nextLong(2L * history.size()));
        } else if (choice == 50) {
            replica.start = Math.min(replica.highWatermark, replica.start + random.nextInt(30));
        } else {
            replica.catchUp();
        }
    }

    private static Entry randomEntry(SplittableRandom random, String keyPrefix) {
        if (random.nextInt(4) == 0) {
            return end(random.nextInt(2), random.nextBoolean() ? COMMIT : ABORT);
        }
        return Entry.of(random.nextInt(-1, 2), keyPrefix + random.nextInt(8), random.nextInt(3) == 0 ? null : "value");
    }

    private long countDifferentKeys(long from) {
        List<Map<String, Long>> tables =
                replicas.stream().map(replica -> replica.table(from)).toList();
        return history.stream()
                .map(Entry::key)
                .distinct()
                .filter(key ->
                        tables.stream().map(table -> table.get(key)).distinct().count() > 1)
                .count();
    }

    /** Runs the change when a pass has read offset 0 of the replica. */
    private static void duringPass(int pass, FakeReplica replica, Runnable change) {
        AtomicInteger passes = new AtomicInteger();
        replica.beforeFetch = offset -> {
            if (offset == 1 && passes.incrementAndGet() == pass) {
                change.run();
            }
        };
    }

    private void write(Entry... entries) {
        history.addAll(List.of(entries));
        replicas.forEach(FakeReplica::catchUp);
    }

    private void assertFindings(String... expected) throws IOException {
        assertEquals(List.of(expected), compare(10, 1));
    }

    private List<String> compare(int maxSuspects, int batchesPerFetch) throws IOException {
        TableComparison comparison = new TableComparison(replicas, maxSuspects, batchesPerFetch);
        comparison.run();
        return comparison.findings();
    }
}
