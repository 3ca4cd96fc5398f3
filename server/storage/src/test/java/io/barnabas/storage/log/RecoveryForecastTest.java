package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.files.SimFileSystem;
import io.barnabas.common.files.SimVolume;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.InvalidRecordException;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.log.checkpoint.LeaderEpochCheckpointFile;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.log.stopped.LastBatch;
import io.barnabas.storage.log.stopped.StoppedLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the forecast with a real recovery, on random logs with several kinds of damage at once. {@code -Dseed=N} sets the first seed,
 * and {@code -Dseeds=N} their number.
 */
@Tag("slow")
class RecoveryForecastTest {
    private static final long FIRST_SEED = Long.getLong("seed", 1);
    private static final int SEEDS = Integer.getInteger("seeds", 3_000);

    private static final int EPOCH_AT = 12;
    private static final int OFFSET_DELTA_AT = 23;
    private static final List<String> SEGMENT_FILES =
            List.of(LogFileNames.LOG, LogFileNames.INDEX, LogFileNames.TIME_INDEX, LogFileNames.TXN_INDEX);

    private enum Damage {
        FLIPPED_BIT,
        CUT,
        ZEROS,
        PADDED,
        REMOVED,
        /** An interrupted swap of the file's segment. */
        SWAPPED
    }

    private final List<String> history = new ArrayList<>();
    private Random random;
    private LogFixture fixture;
    private Map<String, String> config;

    /**
     * Whether the checkpoint of the leader epochs still fits the offsets of the batches. If not, the recovered log believes the file, and
     * the forecast rightly has the epoch of the last batch.
     */
    private boolean epochsFit;

    /** The positions of the batches in each {@code .log}, before any damage. */
    private final Map<String, List<Integer>> positions = new HashMap<>();

    @Test
    void shouldEndLikeTheRecoveryAfterCombinedDamage() throws IOException {
        compare(FIRST_SEED, SEEDS);
    }

    @Test
    void shouldNotTakeTheEpochOfACutBatchWhoseOffsetIsZeroed() throws IOException {
        compare(7_019_632, 1);
    }

    private void compare(long firstSeed, int seeds) throws IOException {
        List<String> differences = new ArrayList<>();
        int refused = 0;
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            // Given
            SimVolume volume = new SimVolume(Time.SYSTEM);
            fixture = new LogFixture(new SimFileSystem(volume).getPath("/"));
            // The first numbers of neighbouring seeds would be alike.
            random = new Random(seed * 0x9E3779B97F4A7C15L);
            history.clear();
            epochsFit = true;
            LogLoader.Checkpoint stop = writeLog();
            for (int count = 1 + random.nextInt(6); count > 0; count--) {
                damageAFile();
            }
            long changes = volume.changes();
            // When
            LastBatch forecast = StoppedLog.of(fixture.directory())
                    .endAfterRecovery(stop.recoveryPoint(), stop.hadCleanShutdown(), (batch, base) -> {});
            // Then
            assertEquals(changes, volume.changes(), "The forecast has changed a file in seed " + seed);
            try {
                UnifiedLog log = fixture.load(config, stop);
                LastBatch end =
                        new LastBatch(log.logEndOffset(), log.latestEpoch().orElse(-1));
                if (forecast.nextOffset() != end.nextOffset() || (epochsFit && forecast.epoch() != end.epoch())) {
                    differences.add("seed " + seed + ": " + forecast + " instead of " + end + ", " + stop + history);
                }
            } catch (CorruptRecordException | InvalidRecordException e) {
                // The log stays offline, so it has no end to compare.
                refused++;
            } catch (RuntimeException | IOException e) {
                differences.add("seed " + seed + ": the recovery throws " + e + ", " + stop + history);
            }
        }
        assertEquals(
                List.of(), differences.subList(0, Math.min(10, differences.size())), differences.size() + " seeds");
        assertTrue(refused <= 1 + seeds / 10, "Too few logs were compared: recovery has refused " + refused);
    }

    /** Writes a few segments with transactions, gaps and flushes. Then it stops or kills the log. */
    private LogLoader.Checkpoint writeLog() throws IOException {
        config = Map.of(
                "segment.bytes", Integer.toString(400 + random.nextInt(1_600)),
                "index.interval.bytes", Integer.toString(random.nextInt(300)),
                "segment.index.bytes", "480");
        UnifiedLog log = fixture.create(config);
        int epoch = 0;
        int batches = 1 + random.nextInt(30);
        for (int i = 0; i < batches; i++) {
            epoch += random.nextInt(2);
            fixture.now += random.nextInt(3);
            MemoryRecords records = batch();
            long gap = random.nextInt(10) == 0 ? 5 : 0;
            records.buffer().putLong(0, log.logEndOffset() + gap).putInt(EPOCH_AT, epoch);
            log.appendAsFollower(records);
            if (random.nextInt(12) == 0) {
                log.flush();
            } else if (random.nextInt(12) == 0) {
                log.flusher().flushWithProducers();
            }
        }
        boolean isClean = random.nextInt(3) == 0;
        if (isClean) {
            log.flush();
            log.close();
        } else {
            log.lifecycle().closeHandlers();
        }
        positions.clear();
        for (String name : fixture.files()) {
            if (name.endsWith(LogFileNames.LOG)) {
                positions.put(name, positionsIn(fixture.directory().resolve(name)));
            }
        }
        return new LogLoader.Checkpoint(log.recoveryPoint(), 0, 0, isClean);
    }

    private MemoryRecords batch() {
        return switch (random.nextInt(5)) {
            case 0 -> LogFixture.producer(7, 0, true, 1, fixture.now);
            case 1 ->
                MemoryRecords.withEndTransactionMarker(
                        0, fixture.now, 7, (short) 0, new EndTransactionMarker(ControlRecordType.ABORT, 0));
            default -> fixture.batch(1 + random.nextInt(3), random.nextInt(40));
        };
    }

    private static List<Integer> positionsIn(Path file) throws IOException {
        List<Integer> found = new ArrayList<>();
        int position = 0;
        for (RecordBatch batch : new MemoryRecords(ByteBuffer.wrap(Files.readAllBytes(file))).batches()) {
            found.add(position);
            position += batch.sizeInBytes();
        }
        return found;
    }

    /** Prefers the batches to all other files, because these matter only together with them. */
    private void damageAFile() throws IOException {
        boolean isLog = random.nextInt(5) < 2;
        List<String> names = fixture.files().stream()
                .filter(name -> name.endsWith(LogFileNames.LOG) == isLog)
                .toList();
        if (names.isEmpty()) {
            return;
        }
        String name = pick(names);
        Path file = fixture.directory().resolve(name);
        byte[] bytes = Files.readAllBytes(file);
        int at = Math.min(bytes.length, place(name, bytes));
        Damage damage = random.nextBoolean() ? Damage.FLIPPED_BIT : pick(List.of(Damage.values()));
        history.add(damage + " " + name + " at " + at);
        epochsFit &=
                !name.equals(LeaderEpochCheckpointFile.NAME) && !(damage == Damage.FLIPPED_BIT && isOffset(name, at));
        switch (damage) {
            case FLIPPED_BIT -> {
                if (at < bytes.length) {
                    bytes[at] ^= (byte) (1 << random.nextInt(8));
                }
                Files.write(file, bytes);
            }
            case CUT -> Files.write(file, Arrays.copyOf(bytes, at));
            case ZEROS -> {
                Arrays.fill(bytes, at, Math.min(bytes.length, at + 20 + random.nextInt(500)), (byte) 0);
                Files.write(file, bytes);
            }
            case PADDED -> Files.write(file, Arrays.copyOf(bytes, bytes.length + 1 + random.nextInt(100)));
            case REMOVED -> Files.delete(file);
            case SWAPPED -> swap(LogFileNames.offset(name));
        }
    }

    /** Prefers the start and the header of a batch, and the used part of a preallocated index. */
    private int place(String name, byte[] bytes) {
        List<Integer> batches = positions.getOrDefault(name, List.of());
        if (batches.isEmpty()) {
            int used = bytes.length;
            while (used > 0 && bytes[used - 1] == 0) {
                used--;
            }
            return random.nextInt(used + 1);
        }
        int inBatch = random.nextInt(pick(List.of(1, EPOCH_AT, 80)));
        // No checksum covers the leader epoch, so neither side can know the right one.
        boolean isEpoch = inBatch >= EPOCH_AT && inBatch < EPOCH_AT + Integer.BYTES;
        return pick(batches) + inBatch + (isEpoch ? Integer.BYTES : 0);
    }

    private boolean isOffset(String name, int at) {
        return positions.getOrDefault(name, List.of()).stream()
                .map(batch -> at - batch)
                .anyMatch(i ->
                        (i >= 0 && i < Long.BYTES) || (i >= OFFSET_DELTA_AT && i < OFFSET_DELTA_AT + Integer.BYTES));
    }

    /** Leaves copies of a segment's files at random steps of their way from {@code .cleaned} to their own names. */
    private void swap(long base) throws IOException {
        for (String suffix : SEGMENT_FILES) {
            Path file = LogFileNames.file(fixture.directory(), Math.max(0, base), suffix);
            if (Files.exists(file) && random.nextInt(4) > 0) {
                String mark = random.nextInt(6) == 0 ? LogFileNames.CLEANED : LogFileNames.SWAP;
                String name = file.getFileName().toString();
                Files.write(file.resolveSibling(name + mark), Files.readAllBytes(file));
                positions.put(name + mark, positions.getOrDefault(name, List.of()));
            }
        }
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
