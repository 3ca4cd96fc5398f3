package io.barnabas.storage.tier;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.tier.RemoteSegment.State;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Tests a store: it writes a tiny segment of a topic that does not exist, reads it, and deletes it. */
public final class StoreProbe {
    /** The partition of the test segment. Its topic id is random. */
    public static final TopicPartition PARTITION = new TopicPartition("__barnabas_probe", 0);

    private static final byte[] EPOCHS = "0\n1\n0 0\n".getBytes(UTF_8);

    /** A whole number of entries of each kind of index. */
    private static final int INDEX_BYTES = 24;

    /** A failed test, as two sentences for the operator. */
    public record Problem(String cause, String cure) {}

    private StoreProbe() {}

    /**
     * Runs the test. Blocks for as long as the store does.
     *
     * @param id random; names the segment and its topic
     * @return the first step that has failed, if any
     * @throws IOException if the temporary files cannot be written
     */
    public static Optional<Problem> run(RemoteStore store, Uuid id, int brokerId, long nowMs) throws IOException {
        Record record = new Record(0, nowMs, null, ByteBuffer.wrap(id.toString().getBytes(UTF_8)), new Header[0]);
        ByteBuffer batch =
                MemoryRecords.withRecords(Compression.NONE, List.of(record)).buffer();
        byte[] records = new byte[batch.remaining()];
        batch.get(records);
        RemoteSegment segment = new RemoteSegment(
                id,
                PARTITION,
                id,
                0,
                0,
                nowMs,
                brokerId,
                nowMs,
                List.of(new EpochEntry(0, 0)),
                records.length,
                null,
                State.COPY_STARTED,
                true);
        Path folder = Files.createTempDirectory("barnabas-probe");
        Path log = folder.resolve("00000000000000000000.log");
        Path index = folder.resolve("00000000000000000000.index");
        Path timeIndex = folder.resolve("00000000000000000000.timeindex");
        Path snapshot = folder.resolve("00000000000000000001.snapshot");
        try {
            Files.write(log, records);
            for (Path file : List.of(index, timeIndex, snapshot)) {
                Files.write(file, new byte[INDEX_BYTES]);
            }
            SegmentFiles files = new SegmentFiles(log, index, timeIndex, null, snapshot, ByteBuffer.wrap(EPOCHS));
            return Optional.ofNullable(test(store, segment, files, records));
        } finally {
            for (Path file : List.of(log, index, timeIndex, snapshot, folder)) {
                Files.deleteIfExists(file);
            }
        }
    }

    private static @Nullable Problem test(
            RemoteStore store, RemoteSegment segment, SegmentFiles files, byte[] records) {
        ByteBuffer custom = null;
        Problem problem = null;
        try {
            custom = store.copy(segment, files);
        } catch (IOException e) {
            problem = problem("write", e, "Check the store's address and credentials, and the permission to write.");
        }
        if (problem == null) {
            problem = read(store, step(segment, State.COPY_FINISHED, custom), records);
        }
        try {
            // A failed copy may have left some parts too.
            store.delete(step(segment, State.DELETE_STARTED, custom));
        } catch (IOException e) {
            if (problem == null) {
                problem = problem("delete", e, "Allow the broker to delete, or expired segments stay for ever.");
            }
        }
        return problem;
    }

    private static @Nullable Problem read(RemoteStore store, RemoteSegment segment, byte[] records) {
        // A range without the first and the last byte shows a store that ignores or shifts it.
        byte[] middle = Arrays.copyOfRange(records, 1, records.length - 1);
        try (InputStream log = store.readLog(segment, 1, middle.length);
                InputStream epochs = store.readIndex(segment, RemoteStore.Index.LEADER_EPOCH)) {
            return Arrays.equals(middle, log.readNBytes(records.length))
                            && Arrays.equals(EPOCHS, epochs.readNBytes(EPOCHS.length + 1))
                    ? null
                    : new Problem(
                            "The remote store returned other bytes than those of the test segment",
                            "Do not use this store. It must serve ranges of objects, whose last position is inclusive.");
        } catch (IOException e) {
            return problem(
                    "read", e, "Allow the broker to read, or it would delete local records that it cannot get back.");
        }
    }

    private static RemoteSegment step(RemoteSegment segment, State next, @Nullable ByteBuffer custom) {
        return segment.with(next, custom, segment.brokerId(), segment.eventTimestampMs());
    }

    private static Problem problem(String verb, IOException failure, String cure) {
        // The message of a subclass is often only a path.
        String why = failure.getClass() == IOException.class ? failure.getMessage() : failure.toString();
        return new Problem("Could not " + verb + " a test segment in the remote store: " + why, cure);
    }
}
