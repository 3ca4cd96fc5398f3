package io.barnabas.feature.tier;

import io.barnabas.common.Uuid;
import io.barnabas.feature.tier.store.StoreCalls;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteStore;
import io.barnabas.storage.tier.SegmentFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A store for copies and deletions, whose calls run on the test's thread. */
public final class PlayedStore implements StoreCalls, StoreCalls.Watch, RemoteStore {
    /** A copy that waits for the test. */
    record Held(Runnable call, CompletableFuture<?> result) {}

    final Map<Uuid, RemoteSegment> objects = new LinkedHashMap<>();
    final List<RemoteSegment> attempts = new ArrayList<>();
    final Queue<Held> held = new ArrayDeque<>();
    boolean isDown;
    boolean holdsCopies;
    /** Whether copies take effect, but are reported as failed. */
    boolean losesResponses;

    /** Whether it plays the built-in store, and not a plugin. Set it before the first election. */
    boolean isWatched;

    long period;
    int lookups;
    /** The start of a segment whose lookups fail. */
    long unreadableOffset = -1;

    int listings;
    int customBytes = 8;
    Consumer<RemoteSegment> deletionListener = segment -> {};

    /** The start offsets of the stored segments. */
    List<Long> offsets() {
        return objects.values().stream()
                .map(RemoteSegment::startOffset)
                .sorted()
                .toList();
    }

    @Override
    public <T> CompletableFuture<T> submit(Kind kind, long bytes, Call<T> call) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Runnable run = () -> {
            try {
                result.complete(call.run(this));
            } catch (IOException e) {
                result.completeExceptionally(e);
            }
        };
        if (kind == Kind.COPY && holdsCopies) {
            held.add(new Held(run, result));
        } else {
            run.run();
        }
        return result;
    }

    @Override
    public Optional<Watch> watch() {
        return isWatched ? Optional.of(this) : Optional.empty();
    }

    @Override
    public long period() {
        return period;
    }

    @Override
    public CompletableFuture<Boolean> has(RemoteSegment segment) {
        lookups++;
        return submit(Kind.DELETE, 0, store -> {
            throwIf(isDown || segment.startOffset() == unreadableOffset);
            return objects.containsKey(segment.id());
        });
    }

    @Override
    public CompletableFuture<Optional<RemoteSegment>> oldestSegment(Uuid topicId, int partition) {
        listings++;
        return submit(Kind.READ, 0, store -> {
            throwIf(isDown);
            return objects.values().stream()
                    .filter(each -> each.partition().partition() == partition)
                    .findFirst();
        });
    }

    @Override
    public ByteBuffer copy(RemoteSegment segment, SegmentFiles files) throws IOException {
        attempts.add(segment);
        throwIf(isDown);
        objects.put(segment.id(), segment);
        throwIf(losesResponses);
        return ByteBuffer.allocate(customBytes);
    }

    @Override
    public void delete(RemoteSegment segment) throws IOException {
        throwIf(isDown);
        deletionListener.accept(segment);
        objects.remove(segment.id());
    }

    private static void throwIf(boolean fails) throws IOException {
        if (fails) {
            throw new IOException("Connection refused");
        }
    }

    @Override
    public InputStream readLog(RemoteSegment segment, int position, int length) {
        throw new UnsupportedOperationException();
    }

    @Override
    public InputStream readIndex(RemoteSegment segment, Index index) {
        throw new UnsupportedOperationException();
    }
}
