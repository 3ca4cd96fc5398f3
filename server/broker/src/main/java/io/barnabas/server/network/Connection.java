package io.barnabas.server.network;

import io.barnabas.common.Failures;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.server.handler.ClientInformation;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.network.frame.FrameAccumulator;
import io.barnabas.server.network.frame.InvalidFrameException;
import io.barnabas.server.network.listener.AcceptGate;
import io.barnabas.server.network.listener.ListenerEndpoint;
import io.barnabas.server.network.memory.ConnectionMemory;
import io.barnabas.server.network.memory.FrameReceiveAllocator;
import io.barnabas.server.network.memory.LoginMemory;
import io.barnabas.server.network.metrics.ConnectionMetrics;
import io.barnabas.server.network.metrics.ConnectionTimer;
import io.barnabas.server.network.response.ActivityWatch;
import io.barnabas.server.network.response.FlushState;
import io.barnabas.server.network.response.UnsentResponses;
import io.barnabas.server.quota.ClientQuotas;
import io.barnabas.server.security.Authorizer;
import io.barnabas.server.security.KafkaPrincipal;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client's connection. It reads bytes, starts requests one after the other, and sends responses in order.
 * Everything runs on the connection's event loop.
 *
 * <p>The next request begins ({@link #canBegin}) when
 * <ul>
 *   <li>the one before is ended, or is pipelined, its {@code handle} has returned, and it does not pause the connection,
 *   <li>fewer than {@link #MAX_IN_FLIGHT} responses are outstanding,
 *   <li>the client is within its quotas, or has waited long enough,
 *   <li>the client takes its responses: what is written and not yet sent is below the channel's water mark,
 *   <li>its user has heap left for it,
 *   <li>shared memory is not exceeded, or this connection waits for no answer (so it cannot wait for itself), or the request
 *       has its memory already (which it would keep from others while it waits).
 * </ul>
 * Until then bytes that arrive stay where they are; reading stops with the first of them ({@link #updateReading}), so
 * an idle or well-behaved connection never touches its interest set.
 *
 * <p>{@link ConnectionState} is the way from open to closed. {@link ConnectionActivity} and {@link FlushState} decide
 * when responses are flushed. {@link ConnectionAuthenticator} authenticates the client.
 */
final class Connection extends ChannelInboundHandlerAdapter implements Runnable {
    /** The maximum number of requests without a response on one connection. A client that sends more waits. */
    static final int MAX_IN_FLIGHT = 128;

    private static final Logger LOG = LoggerFactory.getLogger("kafka.network.Processor");

    final ConnectionServices services;
    final Channel channel;
    private final ListenerEndpoint listener;
    private final int index;
    final long number;
    final TransactionVersionWatch transactionVersion;
    private final ConnectionMemory memory;
    private final FrameAccumulator accumulator;
    private final FrameReceiveAllocator receiveAllocator;
    private final ConnectionAuthenticator authenticator;
    private final ConnectionMetrics metrics;
    private final ConnectionTimer timer;
    private final UnsentResponses unsent;
    private final ChannelPromise released;

    private final ResponseOrderer orderer = new ResponseOrderer();
    private final ActivityWatch watch = new ActivityWatch();

    private ClientInformation clientInformation = ClientInformation.UNKNOWN;
    private @Nullable InFlightRequest exclusive;
    private ConnectionState state = ConnectionState.OPEN;
    private ConnectionActivity activity = ConnectionActivity.IDLE;
    private FlushState flushState = FlushState.FLUSHED;

    private long lastReadNs;
    private long receivedBytes;
    /** The current throttling of this connection; null unless the client has exceeded a quota. */
    private MutedConnections.@Nullable Mute mute;

    /** The cached result of the quota callback; null without a callback. */
    private @Nullable CallbackAccounts callbackAccounts;

    Connection(ConnectionServices services, Channel channel, ListenerEndpoint listener, int index) {
        this.services = services;
        this.channel = channel;
        this.listener = listener;
        this.index = index;
        this.number = channel.attr(AcceptGate.NUMBER).get();
        this.transactionVersion =
                new TransactionVersionWatch(services.handlers().features());
        this.memory = new ConnectionMemory(
                services.memory().uncounted(), () -> Loop.tryExecute(channel.eventLoop(), this::onMemoryGranted));
        this.accumulator =
                new FrameAccumulator(services.maxRequestBytes(), channel.alloc(), memory, this::checkLargeFrame);
        this.receiveAllocator = new FrameReceiveAllocator(accumulator);
        this.authenticator = new ConnectionAuthenticator(services, listener.security(), this, channel);
        this.metrics = services.metrics().ofConnection(channel.eventLoop(), listener.listenerName());
        this.timer = new ConnectionTimer(services.handlers().observer(), services.time());
        this.unsent = new UnsentResponses(channel, services.memory(), timer);
        this.released = channel.newPromise();
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        lastReadNs = services.time().nanoseconds();
        metrics.onOpened();
        services.sweeperOf(channel.eventLoop()).add(this);
        authenticator.onOpened();
        ctx.fireChannelActive();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        int newBytes = newBytesIn(bytes);
        receivedBytes += newBytes;
        if (state.isClosed()) {
            bytes.release();
            return;
        }
        activity = activity.onRead();
        lastReadNs = services.time().nanoseconds();
        timer.onReady(lastReadNs);
        watch.onActivity();
        metrics.onReceivedBytes(newBytes);
        accumulator.add(bytes);
        beginRequests();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        activity = activity.onReadComplete();
        receiveAllocator.onTurnEnd();
        maybeFlush();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (channel.isWritable()) {
            watch.onActivity();
            resumeRequests();
        } else {
            updateReading();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        released.addListener(done -> {
            metrics.onClosed();
            services.sweeperOf(channel.eventLoop()).remove(this);
        });
        if (outlivesSocket() && hasWaitingRequests() && authenticator.isPrincipalKnown()) {
            beginRequests();
        } else {
            release();
        }
        ctx.fireChannelInactive();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake) {
            authenticator.onHandshake(handshake);
        } else if (event == SslCloseCompletionEvent.SUCCESS) {
            // Some clients keep the socket open until the broker closes it.
            onEndedByClient();
        } else if (event == ChannelInputShutdownEvent.INSTANCE) {
            onEndOfInput();
        }
        ctx.fireUserEventTriggered(event);
    }

    /**
     * Handles the end of the client's input. A producer with acks=0 closes its connection without waiting, so requests that have arrived
     * must still begin.
     */
    private void onEndOfInput() {
        if (state.beginsRequests() && hasWaitingRequests()) {
            onEndedByClient();
        } else {
            maybeFlush();
            close();
        }
    }

    private void onEndedByClient() {
        state = state.onEndedByClient();
        channel.attr(AcceptGate.RELEASED).set(released);
        beginRequests();
    }

    private boolean hasWaitingRequests() {
        return accumulator.bufferedBytes() > 0 || memory.hasPostponed();
    }

    /**
     * Whether requests still begin although the socket is closed. A client that has closed its socket answers any further byte with a
     * reset, even the end of TLS, and Netty may then close the channel. A reset without an orderly end before it drops the requests.
     */
    private boolean outlivesSocket() {
        return state == ConnectionState.ENDED_BY_CLIENT && !channel.isActive();
    }

    /** Whether the client must read responses before its next request begins. */
    private boolean waitsForClient() {
        return !channel.isWritable() && !outlivesSocket();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        closeAfter(cause);
    }

    /**
     * Closes the connection after an unexpected failure. Netty only logs a failure in a task of the event loop, and the
     * client would wait for ever.
     */
    void closeAfter(Throwable cause) {
        if (cause instanceof IOException || cause.getCause() instanceof IOException) {
            LOG.debug("Connection {} with {} disconnected", id(), clientAddress(), cause);
        } else {
            LOG.error("Closing connection {} with {} because of an exception", id(), clientAddress(), cause);
        }
        close();
        Failures.triage(cause);
    }

    /** The scheduled flush. It sends all responses of this iteration of the event loop together. */
    @Override
    public void run() {
        flushState = flushState.onTaskBegun();
        maybeFlush();
    }

    /** Registers a request that is about to be handled on the event loop. */
    void onBegun(InFlightRequest request) {
        assert channel.eventLoop().inEventLoop();
        add(request);
        ClientQuotas quotas = services.handlers().quotas();
        request.beginUsage(
                quotas,
                callbackAccounts == null ? request.storedAccounts(quotas) : callbackAccounts.known(request),
                services.time());
        exclusive = request.holdsBackNext() ? request : null;
    }

    /** Registers a request that waits for a plugin's thread. The next one waits at least until its handler has returned. */
    void onBegunElsewhere(InFlightRequest request) {
        assert channel.eventLoop().inEventLoop();
        add(request);
        exclusive = request;
    }

    /** Called when the handler has returned on a plugin's thread. */
    void onHandledElsewhere(InFlightRequest request) {
        assert channel.eventLoop().inEventLoop();
        request.onHandled();
        maybePipeline(request);
    }

    /** Holds back the next request, because the handler of this one has passed its work to another thread. */
    void onPaused(InFlightRequest request) {
        assert channel.eventLoop().inEventLoop();
        exclusive = request;
    }

    /** Begins the next request if this one has held it back, and no longer needs to. An ended request does that in {@link #onEnded}. */
    void maybePipeline(InFlightRequest request) {
        assert channel.eventLoop().inEventLoop();
        if (!request.isEnded() && !request.holdsBackNext()) {
            exclusive = null;
            resumeRequests();
        }
    }

    private void add(InFlightRequest request) {
        orderer.add(request);
        metrics.onReceived();
        receiveAllocator.onRequest();
        timer.begin(request);
    }

    CallbackAccounts callbackAccounts(Supplier<CallbackAccounts> first) {
        callbackAccounts = callbackAccounts == null ? first.get() : callbackAccounts;
        return callbackAccounts;
    }

    /** Completes an ended request, and sends all responses that are next in order. */
    void onEnded(InFlightRequest request) {
        assert channel.eventLoop().inEventLoop();
        try {
            request.complete();
            sendCompleted(request);
        } catch (RuntimeException | Error e) {
            closeAfter(e);
            orderer.dropCompleted();
        }
        beginRequests();
    }

    private void sendCompleted(InFlightRequest request) {
        timer.onEnded(request, exclusive == request);
        if (exclusive == request) {
            exclusive = null;
        }
        authenticator.countLogin(request.apiVersion() > 0);
        muteFor(request.throttle());
        watch.onActivity();
        for (InFlightRequest done = orderer.poll(); done != null; done = orderer.poll()) {
            if (state.isClosed() || !write(done)) {
                timer.onNotWritten(done);
            }
        }
        if (flushState == FlushState.WRITTEN && !activity.isReading()) {
            flushState = flushState.onScheduled();
            channel.eventLoop().execute(this);
        } else if (state.isDraining()) {
            // The last request may have had no response, so that no flush follows.
            maybeFlush();
        }
    }

    /** Resumes the requests after the client's throttle time has passed. */
    void onUnmuted() {
        mute = null;
        watch.onActivity();
        resumeRequests();
    }

    /** Switches to the client's memory pools when its principal is known for the first time. No later frame has begun. */
    void onAuthenticated() {
        KafkaPrincipal user = authenticator.principal();
        memory.use(services.memory().ofClient(user), user, RequestContext.userOf(user, clientAddress()));
        if (channel.pipeline().get(LoginMemory.Share.class) != null) {
            channel.pipeline().remove(LoginMemory.Share.class);
        }
    }

    void onClientInformation(ClientInformation information) {
        clientInformation = information;
        LOG.debug("Connection {} is {} {}", id(), information.softwareName(), information.softwareVersion());
        metrics.onClientInformation(information);
    }

    ClientInformation clientInformation() {
        return clientInformation;
    }

    /** The time since the last received bytes; 0 while the connection is muted. */
    long silenceNs(long nowNs) {
        return mute == null ? nowNs - lastReadNs : 0;
    }

    /** Closes the connection if it is stalled or idle. The {@link ConnectionSweeper} calls it periodically. */
    void sweep(long elapsedNs) {
        boolean waitsForUs = waitsForBroker();
        if ((waitsForUs || memory.hasPostponed()) && !waitsForClient()) {
            watch.onActivity();
        }
        if (watch.isStalled(elapsedNs, waitsForUs ? 0 : memory.heldBytes(), receivedBytes) && memory.isInTheWay()) {
            closeFor(memory.describeStall(accumulator));
        } else if (!memory.recheckPostponed()) {
            closeFor("its request needs more heap than is left beside groups, producer ids and connections");
        } else if (unsent.isStalled(authenticator.principal(), elapsedNs)) {
            closeFor("it does not read its responses, and its user has much memory in unread responses");
        } else if (watch.isIdle(elapsedNs, services.maxIdleNs(), unsent.progress())) {
            LOG.debug("Closing idle connection {}", id());
            close();
        }
    }

    /** Whether the broker holds the connection back, or owes it a response. */
    boolean waitsForBroker() {
        return mute != null || orderer.size() > 0 || accumulator.isWaiting();
    }

    /** Whether the peer is still connected, as far as this broker knows. Thread-safe. */
    boolean isOpen() {
        return channel.isActive();
    }

    /** Closes the connection without a log line. */
    void close() {
        release();
        channel.close();
    }

    /** Begins no new requests, and closes the connection when the responses to the others are sent. */
    void drain() {
        state = state.onDrain();
        maybeFlush();
    }

    /** Like {@link #drain} for a refused login. */
    void drainAndLinger() {
        state = state.onRefusedLogin();
        maybeFlush();
    }

    ConnectionMemory memory() {
        return memory;
    }

    EventLoop eventLoop() {
        return channel.eventLoop();
    }

    ListenerEndpoint listener() {
        return listener;
    }

    String listenerName() {
        return listener.listenerName();
    }

    InetAddress clientAddress() {
        return remoteAddress().getAddress();
    }

    SecurityProtocol securityProtocol() {
        return listener.security().protocol();
    }

    ConnectionAuthenticator authenticator() {
        return authenticator;
    }

    private void checkLargeFrame(ByteBuf head, int frameBytes) {
        authenticator.checkSize(frameBytes);
        services.dispatcher().check(this, head, frameBytes);
    }

    Authorizer authorizer() {
        return services.handlers().authorizer();
    }

    ConnectionMetrics metrics() {
        return metrics;
    }

    ConnectionTimer timer() {
        return timer;
    }

    int newBytesIn(ByteBuf read) {
        return accumulator.newBytesIn(read);
    }

    /** The bytes of requests that have arrived, decrypted. */
    long receivedBytes() {
        return receivedBytes;
    }

    FrameReceiveAllocator receiveAllocator() {
        return receiveAllocator;
    }

    /** Kafka's name of the connection. */
    String id() {
        return ConnectionId.of((InetSocketAddress) channel.localAddress(), remoteAddress(), index);
    }

    /** Begins requests that have already arrived and were held back. */
    void resumeRequests() {
        timer.onReady(services.time().nanoseconds());
        beginRequests();
    }

    private void beginRequests() {
        if (activity.isDispatching() || state.isClosed()) {
            return;
        }
        activity = activity.onDispatch();
        try {
            while (canBegin()) {
                ConnectionMemory.Postponed postponed = memory.takePostponed();
                if (postponed != null) {
                    services.dispatcher().resume(this, postponed);
                    continue;
                }
                ByteBuf frame = accumulator.next();
                if (frame == null) {
                    if (state == ConnectionState.ENDED_BY_CLIENT && !accumulator.isWaiting()) {
                        drain();
                    }
                    break;
                }
                if (!takenByAuthenticator(frame)) {
                    services.dispatcher().dispatch(this, frame, accumulator.takeReservedBytes());
                }
            }
        } catch (InvalidFrameException e) {
            closeFor(e.getMessage() + ": "
                    + ForeignProtocol.describe(accumulator.head(ForeignProtocol.HEAD_BYTES), listenerName()));
        } catch (LoginFailedException e) {
            authenticator.fail(e.getMessage());
        } catch (InvalidRequestException | SchemaException e) {
            closeFor("INVALID_REQUEST: " + e.getMessage());
        } catch (RuntimeException | Error e) {
            closeAfter(e);
        } finally {
            activity = activity.onDispatchComplete();
        }
        updateReading();
    }

    private boolean takenByAuthenticator(ByteBuf frame) {
        boolean passed = false;
        try {
            boolean taken = authenticator.takes(frame);
            passed = !taken;
            return taken;
        } finally {
            if (!passed) {
                frame.release();
                memory.ofArrivingFrame().release(accumulator.takeReservedBytes());
            }
        }
    }

    private boolean canBegin() {
        int outstanding = orderer.size();
        return exclusive == null
                && mute == null
                && state.beginsRequests()
                && !authenticator.isBusy()
                && !memory.waitsForHeap()
                && outstanding < MAX_IN_FLIGHT
                && !waitsForClient()
                && (outstanding == 0 || accumulator.hasReservation() || !memory.isExceeded());
    }

    private void muteFor(int delayMs) {
        if (delayMs > 0 && !state.isClosed()) {
            LOG.debug("Connection {} exceeds a quota. Its next request waits {} ms", id(), delayMs);
            mute = services.sweeperOf(channel.eventLoop()).muted().mute(this, mute, delayMs);
        }
    }

    private void updateReading() {
        if (state.isClosed()) {
            return;
        }
        boolean wanted =
                channel.isWritable() && !accumulator.isWaiting() && (accumulator.bufferedBytes() == 0 || canBegin());
        receiveAllocator.setPaused(!wanted);
        if (wanted != channel.config().isAutoRead()) {
            channel.config().setAutoRead(wanted);
        }
    }

    private void onMemoryGranted() {
        try {
            if (!state.isClosed() && accumulator.maybeGrow()) {
                resumeRequests();
            }
        } catch (RuntimeException | Error e) {
            closeAfter(e);
        }
    }

    /** Writes the request's response, or closes the connection if it cannot. Returns whether a response was written. */
    private boolean write(InFlightRequest request) {
        if (request.closeReason() != null) {
            closeFor(request.closeReason());
            return false;
        }
        if (request.response() == null) {
            return false;
        }
        if (!channel.isActive()) {
            // Like Apache Kafka, drop the requests behind a response that cannot be sent.
            close();
            return false;
        }
        RuntimeException failure = encode(request, request.response());
        if (failure != null) {
            request.replaceResponse(request.errorResponse(failure));
            if (request.response() == null || encode(request, request.response()) != null) {
                close();
                return false;
            }
        }
        flushState = flushState.onWritten();
        if (!channel.isWritable()) {
            maybeFlush();
        }
        return true;
    }

    /** Writes the response. Returns null on success. Otherwise returns the failure, and nothing has been written. */
    private @Nullable RuntimeException encode(InFlightRequest request, ApiMessage response) {
        try {
            int bytes = services.encoder()
                    .write(channel, request.responseHeader(), response, request.responseVersion(), unsent);
            unsent.add(request.heapBytes(), 0);
            unsent.allow(request.responseRoomBytes);
            metrics.onSent(bytes);
            timer.onWritten(request, bytes);
            return null;
        } catch (RuntimeException failure) {
            return failure;
        }
    }

    private void maybeFlush() {
        if (flushState.hasResponses()) {
            flushState = flushState.onFlushed();
            if (!unsent.flush(authenticator.principal())) {
                closeFor("its user has no memory left for unread responses");
            }
        }
        if (state.isDraining() && orderer.size() == 0) {
            boolean lingering = state == ConnectionState.LINGERING;
            release();
            // Not at once: closing drops responses that still wait for the socket.
            channel.writeAndFlush(Unpooled.EMPTY_BUFFER)
                    .addListener(
                            lingering
                                    ? sent -> authenticator.afterFailureDelay(channel::close)
                                    : ChannelFutureListener.CLOSE);
        }
    }

    /** Closes the connection with a log line. */
    void closeFor(String reason) {
        services.peerLogger().closing(String.valueOf(clientAddress()), id(), reason);
        maybeFlush();
        close();
    }

    private void release() {
        assert channel.eventLoop().inEventLoop();
        if (!state.isClosed()) {
            state = state.onClose();
            services.sweeperOf(channel.eventLoop()).muted().remove(mute);
            released.setSuccess();
            memory.close();
            accumulator.close();
            timer.onFlushed();
        }
    }

    private InetSocketAddress remoteAddress() {
        return (InetSocketAddress) channel.remoteAddress();
    }
}
