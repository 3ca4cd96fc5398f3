package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.record.MemoryRecords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Batches that are appended together have the same outcomes and leave the same files as batches appended one by one. */
@Tag("slow")
class GroupedAppendsTest {
    private static final int FIRST_SEEDS = 12;
    private static final int SEEDS = 60;
    private static final int BATCHES = 150;
    private static final Map<String, String> CONFIG = Map.of(
            "segment.bytes", "9000", "index.interval.bytes", "300", "max.message.bytes", "2500", "segment.ms", "5000");

    @TempDir
    Path root;

    @Test
    void shouldDoWhatSingleAppendsDo() throws IOException {
        compare(0, FIRST_SEEDS);
    }

    @Test
    @Tag("thorough")
    void shouldDoWhatSingleAppendsDoWithMoreSeeds() throws IOException {
        compare(FIRST_SEEDS, SEEDS);
    }

    private void compare(int from, int to) throws IOException {
        for (int seed = from; seed < to; seed++) {
            LogFixture together = new LogFixture(root.resolve("together-" + seed));
            LogFixture alone = new LogFixture(root.resolve("alone-" + seed));
            UnifiedLog grouped = together.create(CONFIG);
            UnifiedLog single = alone.create(CONFIG);
            Random random = new Random(seed);
            List<Supplier<MemoryRecords>> batches = batches(random, together.now);

            // When
            List<String> outcomes = new ArrayList<>();
            for (int next = 0; next < batches.size(); ) {
                int end = Math.min(batches.size(), next + 1 + random.nextInt(12));
                List<LeaderAppend> group = batches.subList(next, end).stream()
                        .map(batch -> new LeaderAppend(batch.get(), AppendContext.CLIENT, false))
                        .toList();
                grouped.appendAsLeader(group, 3);
                group.forEach(append -> outcomes.add(outcome(append)));
                next = end;
            }
            List<String> expected =
                    batches.stream().map(batch -> outcome(single, batch.get())).toList();

            // Then
            assertEquals(expected, outcomes, "seed " + seed);
            assertEquals(alone.files(), together.files(), "seed " + seed);
            for (String file : alone.files()) {
                assertArrayEquals(
                        Files.readAllBytes(alone.directory().resolve(file)),
                        Files.readAllBytes(together.directory().resolve(file)),
                        "seed " + seed + ", " + file);
            }
        }
    }

    /** Plain, idempotent and transactional producers; some batches are repeated, out of order or too large. */
    private static List<Supplier<MemoryRecords>> batches(Random random, long start) {
        int[] sequences = new int[4];
        List<Supplier<MemoryRecords>> batches = new ArrayList<>();
        long time = start;
        for (int i = 0; i < BATCHES; i++) {
            int producer = random.nextInt(6);
            int count = 1 + random.nextInt(4);
            int size = random.nextInt(30) == 0 ? 3000 : random.nextInt(400);
            time += random.nextInt(200);
            long now = time;
            if (producer >= sequences.length) {
                batches.add(() -> LogFixture.batch(now, count, size));
                continue;
            }
            int sequence = sequences[producer] + (random.nextInt(20) == 0 ? 1 : 0);
            boolean transactional = producer == 3;
            Supplier<MemoryRecords> batch = () -> LogFixture.producer(producer, sequence, transactional, count, now);
            batches.add(batch);
            if (random.nextInt(10) == 0) {
                batches.add(batch);
            }
            if (sequence == sequences[producer]) {
                sequences[producer] += count;
            }
        }
        return batches;
    }

    private static String outcome(UnifiedLog log, MemoryRecords records) {
        LeaderAppend append = new LeaderAppend(records, AppendContext.CLIENT, false);
        log.appendAsLeader(List.of(append), 3);
        return outcome(append);
    }

    private static String outcome(LeaderAppend append) {
        return append.failure() instanceof ApiException refused
                ? refused.error() + ": " + refused.getMessage()
                : append.infoOrThrow().toString();
    }
}
