package io.barnabas.server.network.response;

import io.barnabas.server.network.memory.FairMemory;
import io.barnabas.server.network.memory.MemoryPools;
import io.barnabas.server.network.metrics.ConnectionTimer;
import io.barnabas.server.security.KafkaPrincipal;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;

/**
 * Counts the memory of a connection's responses that its socket has not taken. A response cannot wait for memory, because it
 * exists already. So a connection is closed if its user has too many unread responses, unless its request has waited for the room.
 * Used on the event loop.
 */
public final class UnsentResponses {
    /** The unsent bytes that a connection may always have. Fetched records that go out by sendfile take no memory. */
    public static final int FREE_BYTES = 2 * ResponseWriter.MAX_COPIED_BYTES;

    /** How long a client may pause while its user still has room. Consumers do not read while they process records. */
    private static final long PAUSE_NS = 30_000_000_000L;

    private final Channel channel;
    private final MemoryPools pools;
    private final ConnectionTimer timer;

    // Since the last flush.
    private long writtenHeapBytes;
    private long writtenBufferBytes;
    private long allowedBytes;

    private long unsentBufferBytes;
    private long lastProgress;
    private long stalledNs;

    public UnsentResponses(Channel channel, MemoryPools pools, ConnectionTimer timer) {
        this.channel = channel;
        this.pools = pools;
        this.timer = timer;
    }

    /** Counts the objects and the buffer of a written response, or of its request. */
    public void add(long heapBytes, int bufferBytes) {
        writtenHeapBytes += heapBytes;
        writtenBufferBytes += bufferBytes;
    }

    /** Lets the next flush keep the bytes that were granted to a request, even if another request has got them meanwhile. */
    public void allow(long bytes) {
        allowedBytes += bytes;
    }

    /** Flushes the channel. Returns false if the connection must be closed. */
    public boolean flush(KafkaPrincipal user) {
        long heapBytes = writtenHeapBytes;
        long bufferBytes = writtenBufferBytes;
        long freeBytes = FREE_BYTES + allowedBytes;
        allowedBytes = 0;
        writtenHeapBytes = 0;
        writtenBufferBytes = 0;
        channel.flush();
        ChannelOutboundBuffer outbound = channel.unsafe().outboundBuffer();
        if (outbound == null || (outbound.isEmpty() && !FileChunker.holdsBack(outbound))) {
            timer.onFlushed();
            return true;
        }
        FairMemory.Claim buffers = pools.responseBuffers().claim(user, bufferBytes);
        if (unsentBufferBytes + bufferBytes <= freeBytes) {
            buffers.take();
        } else if (!buffers.tryTake()) {
            return false;
        }
        unsentBufferBytes += bufferBytes;
        ChannelPromise sent = channel.newPromise();
        sent.addListener(done -> {
            unsentBufferBytes -= bufferBytes;
            buffers.release();
        });
        endRequests(pools.responseHeap().claim(user, heapBytes), sent);
        if (FileChunker.holdsBack(outbound)) {
            // It is flushed after the last piece.
            channel.write(Unpooled.EMPTY_BUFFER, sent);
        } else {
            // Not through the pipeline, because TLS would encrypt it.
            channel.unsafe().write(Unpooled.EMPTY_BUFFER, sent);
            channel.unsafe().flush();
        }
        return true;
    }

    /**
     * Ends the timing of the written requests once they are sent. Only metrics and logs still need their objects. Without memory for them,
     * the timing ends now and lacks the time of sending.
     */
    private void endRequests(FairMemory.Claim objects, ChannelPromise sent) {
        if (objects.tryTake()) {
            timer.onFlushedPartly(sent);
            sent.addListener(done -> objects.release());
        } else {
            timer.onFlushed();
        }
    }

    /** A number that changes while responses are being sent. */
    public long progress() {
        ChannelOutboundBuffer outbound = channel.unsafe().outboundBuffer();
        return outbound == null ? 0 : outbound.totalPendingWriteBytes() + outbound.currentProgress();
    }

    /** Whether the client has stopped reading, and holds memory that the user's other connections may need. Call it at each sweep. */
    public boolean isStalled(KafkaPrincipal user, long elapsedNs) {
        long progress = progress();
        stalledNs = unsentBufferBytes == 0 || progress != lastProgress ? 0 : stalledNs + elapsedNs;
        lastProgress = progress;
        return stalledNs > PAUSE_NS
                ? pools.responseBuffers().isTight(user)
                : stalledNs > ActivityWatch.STALL_NS && pools.responseBuffers().isUsedUp(user);
    }
}
