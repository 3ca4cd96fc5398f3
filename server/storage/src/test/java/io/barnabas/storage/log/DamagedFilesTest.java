package io.barnabas.storage.log;

import static io.barnabas.storage.log.RewrittenLogs.TP;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.storage.encryption.SegmentKey;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.checkpoint.BrokerMetadataCheckpoint;
import io.barnabas.storage.log.checkpoint.MetaProperties;
import io.barnabas.storage.log.checkpoint.OffsetCheckpointFile;
import io.barnabas.storage.log.segment.LogFileNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Flips a bit in each file of a log directory, cuts it and removes it, and starts on the result: plain and encrypted. */
@Tag("slow")
class DamagedFilesTest {
    private static final TopicPartition OTHER = new TopicPartition(TP.topic(), 1);
    private static final String FOLDER = LogFileNames.directoryName(TP) + "/";
    private static final long NOW = System.currentTimeMillis();
    private static final long LOG_START = 2;
    private static final int BATCH_BYTES = 78;
    private static final int CHECKSUM_AT = 17;

    /**
     * One batch for each character: a dot is no transaction, {@code a} is aborted by {@code A}, and {@code c} is committed by {@code C}.
     * A segment holds six. The log is flushed at the space.
     */
    private static final String BATCHES = "..acC." + ".A.ac." + "C..A.." + "a.A. aA" + "c.C";

    /** The kinds of files, and the bits that the short test flips in them. A negative number counts from the end. */
    private static final Map<String, List<Integer>> BITS = new TreeMap<>(Map.ofEntries(
            // The first magic. In the second batch: an offset that is lower, one that is higher, and the length.
            Map.entry(
                    ".log",
                    List.of(bit(16, 2), bit(BATCH_BYTES + 7, 0), bit(BATCH_BYTES + 7, 6), bit(BATCH_BYTES + 9, 0))),
            Map.entry(".index", List.of(bit(-6, 0), bit(-5, 2), bit(-4, 7), bit(-1, 2))),
            Map.entry(".timeindex", List.of(bit(-10, 0))),
            Map.entry(".txnindex", List.of(bit(9, 0))),
            Map.entry(".snapshot", List.of(bit(-1, 0))),
            Map.entry(SegmentList.NAME, List.of(bit(19, 0), bit(18, 2))),
            Map.entry("txnindex-checkpoint", List.of(bit(-2, 0))),
            Map.entry("leader-epoch-checkpoint", List.of(bit(-2, 0))),
            Map.entry("partition.metadata", List.of(bit(0, 0))),
            Map.entry("erasure.mark", List.of(bit(0, 7), bit(2, 6), bit(-2, 7))),
            Map.entry("empty-batches", List.of()),
            Map.entry("encryption.key", List.of(bit(-2, 0))),
            Map.entry("log-start-offset-checkpoint", List.of(bit(-2, 2))),
            Map.entry("recovery-point-offset-checkpoint", List.of(bit(13, 1), bit(13, 2))),
            Map.entry("replication-offset-checkpoint", List.of(bit(13, 2))),
            Map.entry("cleaner-offset-checkpoint", List.of(bit(-2, 0))),
            Map.entry("meta.properties", List.of(bit(-2, 1))),
            Map.entry(".kafka_cleanshutdown", List.of(bit(-2, 0))),
            Map.entry(".unflushed", List.of()),
            Map.entry(".lock", List.of())));

    @TempDir
    Path root;

    private final List<Long> committed = new ArrayList<>();

    /** @param change returns null to remove the file */
    private record Damage(String file, String how, UnaryOperator<String> change) {
        static Damage flip(String file, int bit, int shiftBytes) {
            return new Damage(file, "bit " + bit, content -> {
                char[] bytes = content.toCharArray();
                bytes[Math.floorMod(Math.floorDiv(bit, 8) + shiftBytes, bytes.length)] ^= (char) (1 << (bit & 7));
                return new String(bytes);
            });
        }

        static Damage cut(String file, int length) {
            return new Damage(file, "cut to " + length, content -> content.substring(0, length));
        }

        boolean isInSegment() {
            return file.endsWith(LogFileNames.LOG);
        }
    }

    /** The records that a {@code read_committed} consumer gets, by their original offsets, and whether an error has stopped it. */
    private record Read(List<Long> records, boolean failed) {}

    private static int bit(int position, int bit) {
        return position * 8 + bit;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldSurviveDamageOfEveryFile(boolean killed) throws IOException {
        damageEveryFile(killed, false);
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldSurviveDamageAtFurtherPositions(boolean killed) throws IOException {
        damageEveryFile(killed, true);
    }

    private void damageEveryFile(boolean killed, boolean thorough) throws IOException {
        // Given
        Map<String, String> plain = write(false, killed);
        Map<String, String> encrypted = write(true, killed);
        Set<String> kinds = new TreeSet<>(BITS.keySet());
        kinds.remove(killed ? ".kafka_cleanshutdown" : LogFileNames.UNFLUSHED);
        assertEquals(
                kinds, encrypted.keySet().stream().map(DamagedFilesTest::kind).collect(Collectors.toSet()));
        assertTrue(encrypted.keySet().containsAll(plain.keySet()));

        // When, then
        List<String> faults = new ArrayList<>();
        for (String file : encrypted.keySet()) {
            if (file.startsWith(FOLDER) || !file.contains("/")) {
                int header = file.endsWith(LogFileNames.LOG) ? SegmentKey.HEADER_BYTES : 0;
                List<Damage> damages = damages(file, encrypted.get(file).length() - header, header, thorough);
                List<Damage> same = damages(file, plain.getOrDefault(file, "").length(), 0, thorough);
                for (int i = 0; i < damages.size(); i++) {
                    Damage inPlain = i < same.size() && plain.containsKey(file) ? same.get(i) : null;
                    if (header > 0 && inPlain == null) {
                        // A plain segment has no header. Its first batch is the nearest thing.
                        inPlain = Damage.flip(file, bit(CHECKSUM_AT, 0), 0);
                    }
                    try {
                        Read limit = inPlain == null ? null : start(plain, false, inPlain);
                        Read read = start(encrypted, true, damages.get(i));
                        assertTrue(
                                read == null || limit == null || read.records().containsAll(limit.records()),
                                "the encrypted log has " + read + ", the plain one " + limit);
                    } catch (AssertionError | RuntimeException e) {
                        faults.add(file + ", " + damages.get(i).how() + ": " + e);
                    }
                }
            }
        }
        assertEquals("", String.join("\n", faults));
    }

    private static String kind(String file) {
        return file.replaceFirst("^(.*/)?\\d*", "");
    }

    /** The damages of the header come last. */
    private static List<Damage> damages(String file, int length, int header, boolean thorough) {
        List<Damage> damages = new ArrayList<>(List.of(new Damage(file, "removed", content -> null)));
        if (length > 0) {
            damages.add(Damage.cut(file, header + length / 2));
            if (thorough) {
                damages.add(Damage.cut(file, 0));
                damages.add(Damage.cut(file, header + length - 1));
            }
            // Segments, batches, entries and lines repeat, and a checksum covers most of a batch.
            boolean isSegment = file.endsWith(LogFileNames.LOG);
            IntStream bits = thorough && !file.matches(".*(snapshot|key|0006.*)")
                    ? IntStream.range(0, Math.min(length, isSegment ? 3 * BATCH_BYTES : 34))
                            .filter(at -> !isSegment || at % BATCH_BYTES <= CHECKSUM_AT || at % 16 == 0)
                            .map(at -> bit(at, at % 7))
                    : BITS.get(kind(file)).stream().mapToInt(Integer::intValue);
            bits.forEach(bit -> damages.add(Damage.flip(file, bit, header)));
        }
        for (int at = 0; at < header; at += thorough ? 7 : 40) {
            damages.add(Damage.flip(file, bit(at - header, 0), header));
        }
        return damages;
    }

    private RewrittenLogs logs(boolean encrypted) {
        RewrittenLogs logs = new RewrittenLogs(root.resolve("logs"));
        logs.settings.putAll(Map.of(
                "segment.bytes", Integer.toString(6 * BATCH_BYTES),
                "segment.index.bytes", "120",
                "retention.ms", "86400000"));
        logs.encrypt(encrypted);
        return logs;
    }

    /** Returns the files of the log directory by their relative paths. */
    private Map<String, String> write(boolean encrypted, boolean killed) throws IOException {
        RewrittenLogs logs = logs(encrypted);
        PlatformFiles.deleteTree(logs.root);
        Files.createDirectory(logs.root);
        new BrokerMetadataCheckpoint(logs.root).write(MetaProperties.of(1, "cluster"));
        logs.start();
        append(logs.manager.getOrCreateLog(OTHER, Optional.empty(), true), new RecordBatchBuilder(Compression.NONE));
        UnifiedLog log = logs.manager.getOrCreateLog(TP, Optional.of(new Uuid(1, 2)), true);
        committed.clear();
        Map<Character, Integer> sequences = new HashMap<>();
        for (int i = 0; i < BATCHES.length(); i++) {
            char each = BATCHES.charAt(i);
            long offset = log.logEndOffset();
            if (offset >= LOG_START && (each == '.' || each == 'c')) {
                committed.add(offset);
            }
            switch (each) {
                case ' ' -> log.flusher().flushWithProducers();
                case '.' -> append(log, new RecordBatchBuilder(Compression.NONE));
                case 'A' -> end(log, 'a', ControlRecordType.ABORT);
                case 'C' -> end(log, 'c', ControlRecordType.COMMIT);
                default ->
                    append(
                            log,
                            new RecordBatchBuilder(Compression.NONE)
                                    .producerState(each, (short) 0, sequences.merge(each, 1, Integer::sum) - 1)
                                    .transactional(true));
            }
        }
        log.maybeIncrementLogStartOffset(LOG_START);
        log.repair().updateErasureMark(none -> new ErasureMark(1, Set.of(new Uuid(3, 4))));
        // Consumers read a log with this mark in another way, so one of the two has it.
        if (encrypted) {
            try (SegmentReplacement erasure = log.replacements().begin()) {
                erasure.expectEmptyBatches();
            }
        }
        new OffsetCheckpointFile(logs.root, OffsetCheckpointFile.CLEANER).write(Map.of(TP, 6L));
        logs.manager.checkpointLogRecoveryOffsets();
        logs.manager.checkpointLogStartOffsets();
        logs.manager.checkpointHighWatermarks();
        if (killed) {
            logs.kill();
        } else {
            logs.close();
        }
        return files(logs.root);
    }

    private static void append(UnifiedLog log, RecordBatchBuilder builder) {
        long offset = log.logEndOffset();
        builder.append(
                NOW + offset,
                (byte[]) null,
                Long.toString(1_000_000_000 + offset).getBytes(ISO_8859_1));
        log.appendAsLeader(builder.build(), epochAt(offset), AppendContext.CLIENT);
        log.updateHighWatermark(log.logEndOffset());
    }

    private static void end(UnifiedLog log, long producerId, ControlRecordType type) {
        long offset = log.logEndOffset();
        MemoryRecords marker = MemoryRecords.withEndTransactionMarker(
                0, NOW + offset, producerId, (short) 0, new EndTransactionMarker(type, 0));
        log.appendAsLeader(marker, epochAt(offset), AppendContext.COORDINATOR);
        log.updateHighWatermark(log.logEndOffset());
    }

    private static int epochAt(long offset) {
        return (int) Math.min(offset / 10, 2);
    }

    private static Map<String, String> files(Path directory) throws IOException {
        Map<String, String> files = new TreeMap<>();
        RewrittenLogs.files(directory)
                .forEach((path, content) ->
                        files.put(directory.relativize(path).toString().replace('\\', '/'), content));
        return files;
    }

    /** Starts on a damaged copy of the files, and checks what holds for any damage. Returns null if the log is not served. */
    private Read start(Map<String, String> files, boolean encrypted, Damage damage) throws IOException {
        RewrittenLogs logs = logs(encrypted);
        PlatformFiles.deleteTree(logs.root);
        Map<String, String> damaged = new TreeMap<>(files);
        damaged.compute(damage.file(), (name, content) -> damage.change().apply(content));
        Map<String, String> before = new TreeMap<>();
        for (Map.Entry<String, String> file : damaged.entrySet()) {
            Path path = logs.root.resolve(file.getKey());
            if (!Files.isDirectory(path.getParent())) {
                Files.createDirectories(path.getParent());
            }
            Files.write(path, file.getValue().getBytes(ISO_8859_1));
            if (file.getKey().startsWith(FOLDER)) {
                before.put(file.getKey().substring(FOLDER.length()), file.getValue());
            }
        }
        if (isRefused(logs.root)) {
            assertEquals(BrokerMetadataCheckpoint.NAME, damage.file());
            return null;
        }
        Path folder = logs.root.resolve(FOLDER);
        logs.start();
        try {
            logs.manager.cleanupLogs();
            Read read = null;
            if (logs.manager.isOffline(TP)) {
                assertTrue(
                        damage.file().matches(".*(partition.metadata|encryption.key)")
                                || (encrypted && damage.isInSegment()),
                        "it is offline");
                assertEquals(before, files(folder));
            } else {
                assertKeepsSegments(before, folder, damage);
                read = check(logs.log(), damage);
            }
            assertEquals(
                    List.of(0L), LogFixture.offsets(logs.manager.getLog(OTHER).orElseThrow(), 0));
            assertFalse(logs.manager.areAllOffline());
            return read;
        } finally {
            logs.kill();
        }
    }

    /** Recovery may end the log at a damaged segment, but only if that is the last one or unflushed. */
    private static void assertKeepsSegments(Map<String, String> before, Path folder, Damage damage) throws IOException {
        long damaged = damage.isInSegment() ? LogFileNames.offset(damage.file().substring(FOLDER.length())) : -1;
        long end = damaged >= BATCHES.indexOf(' ') / 6 * 6L ? damaged : Long.MAX_VALUE;
        for (Map.Entry<String, String> file : before.entrySet()) {
            String name = file.getKey();
            // The mark of a gap takes the place of a segment without any bytes.
            if (name.endsWith(LogFileNames.LOG)
                    && LogFileNames.offset(name) < end
                    && !file.getValue().isEmpty()) {
                Path path = folder.resolve(name);
                assertTrue(
                        Files.exists(path) && file.getValue().equals(Files.readString(path, ISO_8859_1)),
                        name + " has changed");
            }
        }
    }

    /** A broker does not start on a directory that may be another broker's. Its BrokerIdentityTest checks that. */
    private static boolean isRefused(Path directory) {
        try {
            return new BrokerMetadataCheckpoint(directory)
                    .read()
                    .filter(meta -> meta.brokerId().orElse(1) != 1
                            || !meta.clusterId().orElse("cluster").equals("cluster"))
                    .isPresent();
        } catch (IOException e) {
            return true;
        }
    }

    private Read check(UnifiedLog log, Damage damage) throws IOException {
        log.updateHighWatermark(log.logEndOffset());
        boolean lacksFirst = Files.notExists(LogFileNames.file(log.directory(), 0, LogFileNames.LOG));
        long start = lacksFirst && damage.isInSegment() ? log.logStartOffset() : LOG_START;
        List<Long> expected =
                committed.stream().filter(offset -> offset >= start).toList();
        // The broker checks the offset only of the batch at which a read begins.
        Read read = read(log, Math.max(start, log.logStartOffset()), damage.isInSegment() ? 1 : 3 * BATCH_BYTES);
        if (damage.isInSegment()) {
            int count = Math.min(read.records().size(), expected.size());
            assertEquals(expected.subList(0, count), read.records(), "records are skipped without an error");
            assertTrue(
                    count == expected.size() || read.failed() || log.lastStableOffset() < BATCHES.length() - 1,
                    "the last records are hidden");
        } else {
            assertEquals(new Read(expected, false), read);
        }
        long end = log.logEndOffset();
        for (int i = 0; i < 3; i++) {
            append(log, new RecordBatchBuilder(Compression.NONE));
        }
        assertEquals(List.of(end, end + 1, end + 2), LogFixture.offsets(log, end));
        return read;
    }

    private static Read read(UnifiedLog log, long start, int maxBytes) throws IOException {
        List<Long> records = new ArrayList<>();
        try {
            for (long next = start, before = -1; next > before && next < log.lastStableOffset(); ) {
                before = next;
                FetchDataInfo fetched = log.read(next, maxBytes, FetchIsolation.TXN_COMMITTED, true);
                for (RecordBatch batch : LogFixture.memory(fetched).batches()) {
                    batch.ensureValid();
                    next = batch.nextOffset();
                    boolean aborted = fetched.abortedTransactions().stream()
                            .anyMatch(txn -> txn.producerId() == batch.producerId()
                                    && txn.firstOffset() <= batch.baseOffset()
                                    && batch.baseOffset() <= txn.lastOffset());
                    if (!aborted && !batch.isControlBatch()) {
                        String value = ISO_8859_1
                                .decode(batch.iterator().next().value())
                                .toString();
                        records.add(Long.parseLong(value) - 1_000_000_000);
                    }
                }
            }
            return new Read(records, false);
        } catch (CorruptRecordException e) {
            return new Read(records, true);
        } catch (ApiException e) {
            assertTrue(
                    Set.of(Errors.CORRUPT_MESSAGE, Errors.KAFKA_STORAGE_ERROR).contains(e.error()), e.toString());
            return new Read(records, true);
        }
    }
}
