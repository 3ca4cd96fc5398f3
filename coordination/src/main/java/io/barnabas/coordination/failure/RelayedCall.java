package io.barnabas.coordination.failure;

import static java.util.Objects.requireNonNullElse;

import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.StoreFutures;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * One side of a request and its response in an ephemeral znode of the caller. The two sides write it in turns, so the store holds only one
 * chunk at a time. The first byte says whether more chunks follow, and empty data asks for the next. Either side ends the call by deleting
 * the znode. Each method may be called when the previous one has completed.
 */
final class RelayedCall {
    static final int CHUNK_BYTES = 128 * 1024;
    /** The default of socket.request.max.bytes. */
    private static final int MAX_BYTES = 100 * 1024 * 1024;

    private final MetadataStore store;
    private final String path;
    /** The last version that this side has written or read. */
    private int version = -1;

    RelayedCall(MetadataStore store, String path) {
        this.store = store;
        this.path = path;
    }

    CompletableFuture<?> send(byte[] message) {
        return send(ByteBuffer.wrap(message));
    }

    private CompletableFuture<?> send(ByteBuffer rest) {
        byte[] chunk = new byte[1 + Math.min(CHUNK_BYTES, rest.remaining())];
        rest.get(chunk, 1, chunk.length - 1);
        if (!rest.hasRemaining()) {
            return write(chunk);
        }
        chunk[0] = 1;
        return write(chunk).thenCompose(written -> read()).thenCompose(empty -> send(rest));
    }

    CompletableFuture<byte[]> receive() {
        return receive(new ByteArrayOutputStream());
    }

    private CompletableFuture<byte[]> receive(ByteArrayOutputStream message) {
        return read().thenCompose(chunk -> {
            if (chunk.length == 0 || message.size() + chunk.length > MAX_BYTES) {
                throw new CoordinationException("The message in " + path + " is empty or too large");
            }
            message.write(chunk, 1, chunk.length - 1);
            return chunk[0] == 0
                    ? CompletableFuture.completedFuture(message.toByteArray())
                    : write(new byte[0]).thenCompose(written -> receive(message));
        });
    }

    /** Fails if the call has ended. A read would not prove the opposite, because a server of the store can lag. */
    CompletableFuture<?> checkOpen() {
        return store.multi(List.of(Write.check(path, version)));
    }

    /** Ends the call, at any time. */
    CompletableFuture<?> end() {
        // Any version: the path is never used again.
        return StoreFutures.repeatIfUnanswered(
                () -> store.multi(List.of(Write.delete(path, MetadataStore.ANY_VERSION))));
    }

    private CompletableFuture<?> write(byte[] data) {
        Write write = version < 0 ? Write.createEphemeral(path, data) : Write.setData(path, data, version);
        version++;
        return store.multi(List.of(write));
    }

    private CompletableFuture<byte[]> read() {
        CompletableFuture<String> changed = new CompletableFuture<>();
        return store.get(path, changed::complete).thenCompose(node -> {
            if (node.stat().version() <= version) {
                return changed.thenCompose(same -> read());
            }
            if (node.stat().version() != ++version) {
                throw new CoordinationException("A chunk of " + path + " was missed");
            }
            return CompletableFuture.completedFuture(requireNonNullElse(node.data(), new byte[0]));
        });
    }
}
