package io.barnabas.server.network.outgoing;

import io.barnabas.common.Failures;
import io.barnabas.common.message.ApiMessages;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.MessageReader;
import io.barnabas.common.protocol.MessageWriter;
import io.barnabas.common.protocol.RequestHeader;
import io.barnabas.common.protocol.ResponseHeader;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.metadata.EncodedUpdateMetadata;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.link.LinkException;
import io.barnabas.server.network.frame.FrameAccumulator;
import io.barnabas.server.network.frame.FrameGuard;
import io.barnabas.server.network.frame.FrameMemory;
import io.barnabas.server.network.frame.InvalidFrameException;
import io.barnabas.server.network.memory.FrameReceiveAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.handler.stream.ChunkedStream;
import io.netty.handler.stream.ChunkedWriteHandler;
import java.io.ByteArrayInputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * One connection to another broker. It sends requests and receives their responses in the same order, on its event
 * loop.
 *
 * <p>Records in a Fetch response point into the receive buffer, which is kept until the caller releases it. All other
 * responses are decoded completely.
 */
final class LinkConnection extends ChannelInboundHandlerAdapter {
    /** The maximum size of a response in bytes. Its buffer grows as bytes arrive, or to the size of an earlier response. */
    static final int MAX_RESPONSE_BYTES = 1 << 30;
    /** The connection trusts an announced length up to this limit after it has received a response of that length. */
    private static final int MAX_BELIEVED_BYTES = 32 << 20;

    private static final int LENGTH_BYTES = 4;
    private static final int FIRST_BYTES = 256;
    private static final int CHUNK_BYTES = 64 << 10;
    private static final Runnable NOTHING = () -> {};
    private static final Set<ApiKeys> SETUP_APIS =
            Set.of(ApiKeys.API_VERSIONS, ApiKeys.SASL_HANDSHAKE, ApiKeys.SASL_AUTHENTICATE);

    private final NettyBrokerLink link;
    private final Channel channel;
    private final FrameAccumulator accumulator;
    private final FrameReceiveAllocator receiveAllocator;
    private final Deque<PendingRequest> inFlight = new ArrayDeque<>();
    /** Requests that wait until a re-authentication is complete; null if there is none. */
    private @Nullable Deque<PendingRequest> held;

    private int nextCorrelationId;
    private int guessBytes = FIRST_BYTES;
    private boolean inRead;
    private boolean unflushed;
    private boolean served;
    private boolean ended;

    LinkConnection(NettyBrokerLink link, Channel channel) {
        this.link = link;
        this.channel = channel;
        this.accumulator =
                new FrameAccumulator(MAX_RESPONSE_BYTES, channel.alloc(), FrameMemory.UNLIMITED, FrameGuard.NONE);
        this.receiveAllocator = new FrameReceiveAllocator(accumulator);
        DeadConnections.detectWhileIdle(channel.config());
    }

    /** Reads from the socket into the frames' buffers. Only without TLS, where the bytes are the same. */
    void readDirectly() {
        channel.config().setRecvByteBufAllocator(receiveAllocator);
    }

    /** Whether the socket has connected to itself. This can happen when the target is an unused port of this machine. */
    boolean isToItself() {
        return channel.localAddress() != null && channel.localAddress().equals(channel.remoteAddress());
    }

    /** Sends a request. The requests of one iteration of the event loop are flushed together. */
    void send(PendingRequest request) {
        if (held == null) {
            write(request);
        } else {
            held.add(request);
        }
    }

    /** Sends a request of a login, also while others are held back. */
    void sendNow(PendingRequest request) {
        if (ended) {
            request.fail(new LinkException(LinkException.Cause.CLOSED, "The connection to " + link + " is closed"));
            return;
        }
        link.onSent();
        write(request);
        maybeFlush();
    }

    /** Holds back requests until {@link #release}. Those already sent are answered before the next login. */
    void hold() {
        held = new ArrayDeque<>();
    }

    /** Sends what was held back, unless the connection has ended meanwhile. */
    void release() {
        Deque<PendingRequest> waiting = held;
        if (waiting != null) {
            held = null;
            waiting.forEach(this::write);
            maybeFlush();
        }
    }

    private void write(PendingRequest request) {
        RequestHeader header = request.header(nextCorrelationId, link.clientId());
        byte[] shared =
                request.message() instanceof EncodedUpdateMetadata metadata && metadata.shared().length > CHUNK_BYTES
                        ? metadata.shared()
                        : null;
        ByteBuf frame = encode(header, request.message(), shared);
        if (frame == null) {
            link.onResponded();
            request.fail(new LinkException(
                    LinkException.Cause.MALFORMED, "A request to " + link + " cannot be written: see the log"));
            return;
        }
        nextCorrelationId = nextCorrelationId == Integer.MAX_VALUE ? 0 : nextCorrelationId + 1;
        guessBytes = Math.max(FIRST_BYTES, Math.min(frame.readableBytes(), CHUNK_BYTES));
        inFlight.add(request);
        unflushed = true;
        channel.write(frame, channel.voidPromise());
        if (shared != null) {
            writeInChunks(shared);
        }
    }

    /** Copies the bytes only as fast as the socket takes them. A copy for each of 200 brokers would exhaust direct memory. */
    private void writeInChunks(byte[] bytes) {
        if (channel.pipeline().get(ChunkedWriteHandler.class) == null) {
            channel.pipeline().addBefore(channel.pipeline().context(this).name(), null, new ChunkedWriteHandler());
        }
        channel.writeAndFlush(new ChunkedStream(new ByteArrayInputStream(bytes), CHUNK_BYTES))
                .addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    }

    void maybeFlush() {
        if (unflushed && !inRead) {
            unflushed = false;
            channel.flush();
        }
    }

    /**
     * Encodes a request as a frame. Returns null if it cannot be encoded.
     *
     * @param shared the end of the body if it is written separately, else null
     */
    private @Nullable ByteBuf encode(RequestHeader header, ApiMessage body, byte @Nullable [] shared) {
        ByteBuf frame = channel.alloc().ioBuffer(guessBytes);
        try {
            frame.writeInt(0);
            MessageWriter writer = new MessageWriter(frame);
            header.write(writer);
            if (shared == null) {
                body.write(writer, header.apiVersion());
            } else {
                frame.writeBytes(((EncodedUpdateMetadata) body).head());
            }
            int restBytes = shared == null ? 0 : shared.length;
            frame.setInt(frame.readerIndex(), frame.readableBytes() - LENGTH_BYTES + restBytes);
            return frame;
        } catch (RuntimeException | Error e) {
            NettyBrokerLink.LOG.error(
                    "Could not encode {} version {}", header.api().name, header.apiVersion(), Failures.triage(e));
            frame.release();
            return null;
        }
    }

    /** Whether its socket is open. Unlike {@link #isOpen}, any thread may call it. */
    boolean isSocketOpen() {
        return channel.isOpen();
    }

    boolean isOpen() {
        return !ended;
    }

    /** All requests that are not answered. */
    List<PendingRequest> outstanding() {
        List<PendingRequest> all = new ArrayList<>(inFlight);
        if (held != null) {
            all.addAll(held);
        }
        return all;
    }

    /** Closes the connection and returns the unanswered requests. */
    List<PendingRequest> end() {
        if (!inFlight.isEmpty() && channel.isOpen()) {
            // A reset. After a normal close, the kernel would deliver these requests even minutes later.
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
        }
        List<PendingRequest> unanswered = outstanding();
        inFlight.clear();
        held = null;
        ended = true;
        accumulator.close();
        channel.close();
        return unanswered;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (ended) {
            bytes.release();
            return;
        }
        inRead = true;
        accumulator.add(bytes);
        try {
            ByteBuf frame = accumulator.next();
            while (frame != null) {
                accumulator.believe(Math.min(frame.readableBytes() + LENGTH_BYTES, MAX_BELIEVED_BYTES));
                receiveAllocator.onRequest();
                handleResponse(frame);
                frame = ended ? null : accumulator.next();
            }
        } catch (SchemaException | InvalidFrameException e) {
            link.onBroken(this, LinkException.Cause.MALFORMED, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        receiveAllocator.onTurnEnd();
        inRead = false;
        maybeFlush();
    }

    /** Decodes a response and passes it to its request. It takes ownership of the frame. */
    private void handleResponse(ByteBuf frame) {
        PendingRequest request = inFlight.peek();
        ApiMessage response = null;
        boolean keep = false;
        try {
            if (request == null) {
                throw new SchemaException(
                        "Received a response of " + frame.readableBytes() + " bytes, but no request is in flight");
            }
            response = decode(frame, request.header());
            keep = request.api() == ApiKeys.FETCH;
        } finally {
            if (!keep) {
                frame.release();
            }
        }
        if (!served && !SETUP_APIS.contains(request.api()) && channel.isOpen()) {
            // No earlier, so that the retry of a large request has its full time-out at a broker that reads late.
            served = true;
            DeadConnections.detectWhileSending(channel.config());
        }
        inFlight.poll();
        link.onResponseFrom(this);
        link.onResponded();
        request.respond(response, keep ? releaseOnce(frame) : NOTHING);
    }

    private static Runnable releaseOnce(ByteBuf frame) {
        AtomicBoolean released = new AtomicBoolean();
        return () -> {
            if (released.compareAndSet(false, true)) {
                frame.release();
            }
        };
    }

    private static ApiMessage decode(ByteBuf frame, RequestHeader request) {
        MessageReader reader = new MessageReader(frame, RequestHandler.MAX_CLUSTER_REQUEST_ELEMENTS);
        ResponseHeader header =
                ResponseHeader.read(reader, request.toResponseHeader().headerVersion());
        if (header.correlationId() != request.correlationId()) {
            throw new SchemaException("The response has correlation id " + header.correlationId() + ", but "
                    + request.correlationId() + " was expected");
        }
        ApiMessage response = ApiMessages.newResponse(request.api());
        response.read(reader, request.apiVersion());
        if (reader.remaining() > 0) {
            throw new SchemaException(
                    reader.remaining() + " bytes are left over after the answer to " + request.api().name);
        }
        return response;
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        link.onBroken(this, LinkException.Cause.DISCONNECTED, "the other side closed the connection");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof Error) {
            NettyBrokerLink.LOG.error("Closing the connection to {} because of an unexpected error", link, cause);
        }
        link.onBroken(this, LinkException.Cause.DISCONNECTED, String.valueOf(cause.getMessage()));
    }
}
