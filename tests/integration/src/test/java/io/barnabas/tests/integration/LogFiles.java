package io.barnabas.tests.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the files of a stopped cluster. Apache's DumpLogSegments must accept them, and the replicas must be identical. */
public final class LogFiles {
    public static final String ALL_KINDS = "log|index|timeindex|txnindex|snapshot";

    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final List<String> COMPLAINTS =
            List.of("isvalid: false", "Mismatches", "mismatch", "Exception", "not found", "Found timestamp", "corrupt");

    /** After a soak, the lines of millions of records would fill the heap of the test. */
    private static final List<String> WITHOUT_INTACT_RECORDS = List.of(
            "bash", "-c", "set -o pipefail; \"$@\" | grep -vE '^([|] offset: |baseOffset: .* isvalid: true$)'", "-");

    /** Byte positions of the length and the leader epoch in a batch. */
    private static final int LENGTH_AT = 8;

    private static final int EPOCH_AT = 12;

    private LogFiles() {}

    /** Checks that Apache's kafka-dump-log --deep-iteration accepts every log, index and snapshot file of every broker. */
    public static void assertDumpsClean(Path work, BrokerCluster cluster) {
        assertDumpsClean(work, cluster, ALL_KINDS);
    }

    /** Checks only the files with these extensions, such as {@code log|snapshot}. */
    public static void assertDumpsClean(Path work, BrokerCluster cluster, String endings) {
        List<Path> files = new ArrayList<>();
        cluster.brokers().forEach(broker -> files.addAll(filesOf(broker, endings)));
        assertTrue(files.size() > cluster.brokers().size(), "there are files: " + files);
        try (RunningProcess dump = ApacheKafka.java(
                "dump",
                work,
                WITHOUT_INTACT_RECORDS,
                ApacheKafka.RELEASE,
                "kafka.tools.DumpLogSegments",
                "--deep-iteration",
                "--files",
                files.stream().map(Path::toString).collect(Collectors.joining(",")))) {
            long megabytes =
                    files.stream().mapToLong(file -> file.toFile().length()).sum() / 1_000_000;
            assertEquals(0, dump.awaitExit(LIMIT.plusSeconds(10 * megabytes)), dump::transcript);
            for (Path file : files) {
                assertTrue(dump.said("Dumping " + file), () -> file + " was not read\n" + dump.transcript());
            }
            for (String complaint : COMPLAINTS) {
                assertFalse(dump.said(complaint), () -> around(dump, complaint));
            }
        }
    }

    private static String around(RunningProcess dump, String complaint) {
        List<String> out = new ArrayList<>(dump.out());
        out.addAll(dump.err());
        StringBuilder text = new StringBuilder("kafka-dump-log says '" + complaint + "':\n");
        String file = "";
        for (int i = 0; i < out.size(); i++) {
            file = out.get(i).startsWith("Dumping ") ? out.get(i) : file;
            if (out.get(i).contains(complaint)) {
                text.append(file).append('\n');
                out.subList(Math.max(0, i - 3), Math.min(out.size(), i + 4))
                        .forEach(line -> text.append("    ").append(line).append('\n'));
            }
        }
        return text.toString();
    }

    /** Skips deleted partitions, because their indexes were not closed, and encrypted ones, which Apache cannot read. */
    private static List<Path> filesOf(ClusterBroker broker, String endings) {
        try (Stream<Path> files = Files.walk(broker.dataDir())) {
            return files.filter(path -> path.toString().matches(".*-\\d+/\\d+\\.(" + endings + ")"))
                    .filter(path -> !Files.exists(path.resolveSibling("encryption.key")))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the replicas of a running cluster have the same size. A stop could leave a follower behind. */
    public static void awaitReplicated(BrokerCluster cluster, String... topics) {
        Await.until("the followers have every record", LIMIT, () -> {
            Map<Path, Integer> sizes = new HashMap<>();
            return cluster.brokers().stream()
                    .flatMap(broker -> partitionsOf(broker, topics).stream())
                    .allMatch(directory -> {
                        int size = log(directory).length;
                        return sizes.computeIfAbsent(directory.getFileName(), absent -> size) == size;
                    });
        });
    }

    /** Checks that all replicas of each partition have the same bytes and a matching leader epoch checkpoint. */
    public static void assertReplicasAlike(BrokerCluster cluster, String... topics) {
        Map<String, Map<Integer, byte[]>> logs = new TreeMap<>();
        for (ClusterBroker broker : cluster.brokers()) {
            for (Path directory : partitionsOf(broker, topics)) {
                byte[] log = log(directory);
                assertEpochsKnown(directory, log);
                logs.computeIfAbsent(directory.getFileName().toString(), p -> new TreeMap<>())
                        .put(broker.id(), log);
            }
        }
        assertFalse(logs.isEmpty(), "there are partitions");
        logs.forEach((partition, copies) -> {
            byte[] first = copies.values().iterator().next();
            copies.forEach((broker, copy) -> assertEquals(
                    -1,
                    Arrays.mismatch(first, copy),
                    () -> partition + " differs between brokers " + copies.keySet() + ", first at this byte in that of "
                            + broker + "; sizes "
                            + copies.values().stream()
                                    .map(bytes -> bytes.length)
                                    .toList()));
        });
    }

    /** Checks that the leader epoch checkpoint has the epoch of every batch, with the offset of the epoch's first batch. */
    private static void assertEpochsKnown(Path directory, byte[] log) {
        String known = read(directory.resolve("leader-epoch-checkpoint"));
        List<String> lines = known.lines().toList();
        ByteBuffer batches = ByteBuffer.wrap(log);
        int last = -1;
        while (batches.hasRemaining()) {
            int at = batches.position();
            int epoch = batches.getInt(at + EPOCH_AT);
            assertTrue(epoch >= last, () -> directory + ": leader epoch " + epoch + " at byte " + at + " goes back");
            if (epoch > last) {
                assertTrue(
                        lines.contains(epoch + " " + batches.getLong(at)),
                        () -> directory + ": leader epoch " + epoch + " begins at offset " + batches.getLong(at)
                                + ", the checkpoint holds\n" + known);
            }
            last = epoch;
            batches.position(at + LENGTH_AT + Integer.BYTES + batches.getInt(at + LENGTH_AT));
        }
    }

    private static List<Path> partitionsOf(ClusterBroker broker, String... topics) {
        try (Stream<Path> directories = Files.list(broker.dataDir())) {
            return directories
                    .filter(path -> Arrays.stream(topics)
                            .anyMatch(topic -> path.getFileName().toString().matches(topic + "-\\d+")))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the concatenated segments of a partition. */
    public static byte[] log(Path directory) {
        try (Stream<Path> segments = Files.list(directory)) {
            ByteArrayOutputStream all = new ByteArrayOutputStream();
            for (Path segment : segments.filter(path -> path.toString().endsWith(".log"))
                    .sorted()
                    .toList()) {
                all.write(Files.readAllBytes(segment));
            }
            return all.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path file) {
        try {
            // Apache creates this file with the log. We create it with the first entry.
            return Files.exists(file) ? Files.readString(file) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
