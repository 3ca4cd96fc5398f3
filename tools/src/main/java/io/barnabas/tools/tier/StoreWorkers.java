package io.barnabas.tools.tier;

import io.barnabas.storage.tier.BuiltInStore;
import io.barnabas.storage.tier.DamagedObjectException;
import io.barnabas.storage.tier.ObjectKey;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteStore.Index;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Calls the store for many segments, a few at a time. The first failure of the store ends a call. */
final class StoreWorkers implements AutoCloseable {
    private static final int THREADS = 16;

    /**
     * The result of reading a segment.
     *
     * @param segment the segment as its objects describe it; null if one of them is missing or damaged
     */
    record Inspection(ObjectKey key, RemoteSegment segment, boolean isDamaged) {}

    interface Call<T, R> {
        R run(T input) throws IOException;
    }

    private final BuiltInStore store;
    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);

    StoreWorkers(BuiltInStore store) {
        this.store = store;
    }

    ObjectKey keyOf(RemoteSegment segment) {
        return store.keyOf(segment);
    }

    /** Whether the listing has both objects of the segment, and its size. */
    boolean isStored(SurveyedPartition partition, RemoteSegment segment) {
        StoredSegment objects = partition.objectsOf(keyOf(segment));
        return objects.isComplete() && objects.logBytes() == segment.sizeBytes();
    }

    /** Reads the descriptions of segments. Their records are not read, unless {@code allBytes} is set. */
    List<Inspection> describe(List<ObjectKey> keys, boolean allBytes) throws IOException, InterruptedException {
        return map(keys, key -> inspect(key, allBytes ? store::verify : store::describe));
    }

    /** Reads the description and the last byte of segments. */
    List<Inspection> probe(List<ObjectKey> keys) throws IOException, InterruptedException {
        return map(
                keys,
                key -> inspect(key, same -> {
                    RemoteSegment segment = store.describe(key);
                    int length = Math.min(1, segment.sizeBytes());
                    try (InputStream in = store.readLog(segment, segment.sizeBytes() - length, length)) {
                        var unused = in.read();
                    }
                    return segment;
                }));
    }

    static Inspection inspect(ObjectKey key, Call<ObjectKey, RemoteSegment> read) throws IOException {
        try {
            return new Inspection(key, read.run(key), false);
        } catch (NoSuchFileException | DamagedObjectException e) {
            return new Inspection(key, null, e instanceof DamagedObjectException);
        }
    }

    /** Opens all records of a segment. */
    InputStream readLog(RemoteSegment segment) throws IOException {
        return store.readLog(segment, 0, segment.sizeBytes());
    }

    ByteBuffer readIndex(RemoteSegment segment, Index index) throws IOException {
        try (InputStream in = store.readIndex(segment, index)) {
            return ByteBuffer.wrap(in.readAllBytes());
        }
    }

    /** Reads the descriptions of the complete segments that the metadata lacks. */
    List<RemoteSegment> unrecorded(SurveyedPartition partition) throws IOException, InterruptedException {
        List<ObjectKey> keys = partition.stored().keySet().stream()
                .filter(key -> partition.recorded().stateOf(key.segmentId()) == null
                        && partition.objectsOf(key).isComplete())
                .toList();
        return describe(keys, false).stream()
                .map(Inspection::segment)
                .filter(Objects::nonNull)
                .toList();
    }

    void delete(List<ObjectKey> keys) throws IOException, InterruptedException {
        map(keys, key -> {
            store.delete(key);
            return key;
        });
    }

    private <T, R> List<R> map(List<T> inputs, Call<T, R> call) throws IOException, InterruptedException {
        List<R> results = new ArrayList<>();
        Deque<Future<R>> running = new ArrayDeque<>();
        try {
            for (T input : inputs) {
                running.add(threads.submit(() -> call.run(input)));
                if (running.size() == 2 * THREADS) {
                    results.add(running.remove().get());
                }
            }
            while (!running.isEmpty()) {
                results.add(running.remove().get());
            }
            return results;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
