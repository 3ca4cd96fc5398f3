package io.barnabas.simulation.tier;

import io.barnabas.feature.tier.store.StoreCalls;
import io.barnabas.simulation.tier.SimBucket.Fault;
import io.barnabas.simulation.world.EventQueue;
import io.barnabas.simulation.world.SimProcess;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteStore;
import io.barnabas.storage.tier.SegmentFiles;
import java.io.ByteArrayInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;

/**
 * The calls of one process to the {@link SimBucket}. A call runs at one moment, and its changes reach the store later. So they also arrive
 * after the process has lost its leadership, or has been killed.
 */
public final class SimStoreCalls implements StoreCalls {
    /** The name of the events in which calls run. */
    public static final String THREAD = "remote-store";

    private static final int TIME_LIMIT_MS = 3_000;
    private static final int MAX_HANG_MS = 6_000;
    private static final int USUAL_DELAY_MS = 60;
    private static final long NS_PER_MS = 1_000_000;

    private final EventQueue queue;
    private final SimProcess process;
    private final SimBucket bucket;
    private final UnaryOperator<RemoteStore> wrapper;

    /** @param wrapper returns the store that the broker uses: the store itself, or one with a deliberate defect */
    public SimStoreCalls(EventQueue queue, SimProcess process, SimBucket bucket, UnaryOperator<RemoteStore> wrapper) {
        this.queue = queue;
        this.process = process;
        this.bucket = bucket;
        this.wrapper = wrapper;
    }

    @Override
    public <T> CompletableFuture<T> submit(Kind kind, long bytes, Call<T> call) {
        Fault fault = bucket.nextFault(process.node());
        bucket.count(fault == Fault.NONE ? "calls: " + kind : "faults: " + fault);
        CompletableFuture<T> result = new CompletableFuture<>();
        int durationMs = durationMs(fault);
        if (fault == Fault.HANGING) {
            later(TIME_LIMIT_MS, () -> result.completeExceptionally(new TimeoutException("The store hangs")));
        }
        int startMs = queue.random().nextInt(durationMs);
        long dueMs = queue.nowMs() + startMs;
        later(startMs, () -> {
            // A pause counts towards a hang. Otherwise a copy could arrive any time after it has returned and was
            // discarded.
            int pausedMs = fault == Fault.HANGING ? (int) (queue.nowMs() - dueMs) : 0;
            run(call, fault, Math.max(0, durationMs - startMs - pausedMs), result);
        });
        return result;
    }

    private int durationMs(Fault fault) {
        return switch (fault) {
            case SLOW -> 1 + queue.random().nextInt(TIME_LIMIT_MS);
            case HANGING -> TIME_LIMIT_MS + 1 + queue.random().nextInt(MAX_HANG_MS);
            default -> 1 + queue.random().nextInt(USUAL_DELAY_MS);
        };
    }

    private void later(int delayMs, Runnable work) {
        queue.after(process, delayMs * NS_PER_MS, THREAD, work);
    }

    private <T> void run(Call<T> call, Fault fault, int remainingMs, CompletableFuture<T> result) {
        Connection connection = new Connection(fault);
        Runnable response;
        try {
            T value = call.run(wrapper.apply(connection));
            response = () -> result.complete(value);
        } catch (IOException | RuntimeException e) {
            response = () -> result.completeExceptionally(e);
        }
        Runnable respond = response;
        queue.afterMs(remainingMs, "a call reaches the store", () -> {
            connection.changes.forEach(Runnable::run);
            later(0, respond);
        });
    }

    /** The store as one call sees it. */
    private final class Connection implements RemoteStore {
        private final Fault fault;
        private final List<Runnable> changes = new ArrayList<>();

        Connection(Fault fault) {
            this.fault = fault;
        }

        private void throwIf(Fault... failing) throws IOException {
            if (List.of(failing).contains(fault)) {
                throw new IOException("Simulated fault of the store: " + fault);
            }
        }

        @Override
        public ByteBuffer copy(RemoteSegment segment, SegmentFiles files) throws IOException {
            throwIf(Fault.REFUSED);
            StoredSegment stored = StoredSegment.read(segment, files);
            changes.add(() -> {
                if (!process.isAlive()) {
                    bucket.count("late copies of killed brokers");
                }
                bucket.put(fault == Fault.BROKEN_OFF ? stored.withoutIndexes() : stored);
            });
            throwIf(Fault.BROKEN_OFF, Fault.LOST_RESPONSE);
            return customMetadata(segment);
        }

        @Override
        public InputStream readLog(RemoteSegment segment, int position, int length) throws IOException {
            byte[] log = find(segment).log().array();
            if (position < 0 || length < 1 || position + length > log.length) {
                queue.fail(new IllegalStateException(
                        process + " reads " + length + " bytes at " + position + " of " + segment));
            }
            return stream(log, position, length);
        }

        @Override
        public InputStream readIndex(RemoteSegment segment, Index index) throws IOException {
            byte[] bytes = find(segment).indexes().get(index);
            return stream(bytes, 0, bytes.length);
        }

        private StoredSegment find(RemoteSegment segment) throws IOException {
            throwIf(Fault.REFUSED, Fault.LOST_RESPONSE);
            StoredSegment stored = bucket.get(segment.id());
            // A plugin may need its custom metadata to find the objects.
            if (stored == null
                    || !stored.isComplete()
                    || !customMetadata(segment).equals(segment.customMetadata())) {
                throw new FileNotFoundException("The store does not have " + segment);
            }
            return stored;
        }

        private InputStream stream(byte[] bytes, int position, int length) {
            if (fault != Fault.BROKEN_OFF) {
                return new ByteArrayInputStream(bytes, position, length);
            }
            return new SequenceInputStream(new ByteArrayInputStream(bytes, position, length / 2), new InputStream() {
                @Override
                public int read() throws IOException {
                    throw new IOException("Simulated reset of the connection to the store");
                }

                @Override
                public int read(byte[] target, int offset, int count) throws IOException {
                    return read();
                }
            });
        }

        @Override
        public void delete(RemoteSegment segment) throws IOException {
            throwIf(Fault.REFUSED, Fault.BROKEN_OFF);
            changes.add(() -> bucket.delete(segment.id()));
            throwIf(Fault.LOST_RESPONSE);
        }
    }

    private static ByteBuffer customMetadata(RemoteSegment segment) {
        return ByteBuffer.wrap(segment.id().toString().getBytes(StandardCharsets.US_ASCII));
    }
}
