package io.barnabas.simulation.broker;

import io.barnabas.common.Time;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.server.handler.ClientInformation;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.handler.RequestHandlers;
import io.barnabas.server.handler.RequestQuota;
import io.barnabas.server.link.ConnectionNumbers;
import io.barnabas.server.quota.ClientQuotas;
import io.barnabas.server.request.RequestUsage;
import io.barnabas.server.security.Authorizer;
import io.barnabas.server.security.KafkaPrincipal;
import io.barnabas.server.security.sasl.SaslServerAuthenticator;
import io.barnabas.simulation.world.EventQueue;
import io.barnabas.simulation.world.Frame;
import io.barnabas.simulation.world.SimConnection;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The broker's end of a connection, with the rules of the socket server: one request at a time unless its handler lets
 * the next one begin, responses in the order of requests, and a pause when the client exceeds a quota.
 */
public final class ServerEnd implements SimConnection.End {
    /** Handling a request takes no simulated time. The quotas on threads count this instead. */
    public static final long WORK_NS = TimeUnit.MICROSECONDS.toNanos(500);

    private final long number = ConnectionNumbers.next();
    private final SimConnection connection;
    private final RequestHandlers handlers;
    private final ScheduledExecutorService loop;
    private final EventQueue queue;
    private final Time time;
    private final String listener;
    private final Queue<Frame> waiting = new ArrayDeque<>();
    private final Deque<Context> outstanding = new ArrayDeque<>();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private Context blocking;
    private boolean beginning;
    /** Until then no request begins, because the client has exceeded a quota. */
    private long mutedUntilNs;

    /** A broker opens its port before it is registered. It reads from connections afterwards, until it stops. */
    private final BooleanSupplier reading;

    ServerEnd(
            SimConnection connection,
            RequestHandlers handlers,
            ScheduledExecutorService loop,
            EventQueue queue,
            Time time,
            String listener,
            BooleanSupplier reading) {
        this.reading = reading;
        this.connection = connection;
        this.handlers = handlers;
        this.loop = loop;
        this.queue = queue;
        this.time = time;
        this.listener = listener;
    }

    @Override
    public void onFrame(Frame frame) {
        waiting.add(frame);
        beginWaiting();
    }

    /** The broker begins to read. */
    void read() {
        beginWaiting();
    }

    private void beginWaiting() {
        if (beginning || !reading.getAsBoolean()) {
            return;
        }
        beginning = true;
        while (blocking == null && !waiting.isEmpty() && queue.nowNs() >= mutedUntilNs && connection.isOpenAtServer()) {
            begin(waiting.poll());
        }
        beginning = false;
    }

    private void begin(Frame frame) {
        RequestHandler<ApiMessage> handler = handlers.forId(frame.apiKey());
        if (handler == null || frame.version() < handler.minVersion() || frame.version() > handler.maxVersion()) {
            close();
            return;
        }
        ApiMessage request = Codec.decodeRequest(frame.apiKey(), frame.version(), frame.body());
        Context context = new Context(frame, handler, request);
        outstanding.add(context);
        connection.onHandling(frame);
        if (context.holdsBackNext()) {
            blocking = context;
        }
        try {
            ThreadRules.runAsEventLoop(() -> handler.handle(context, request));
        } catch (RuntimeException e) {
            context.fail(e);
        }
        if (context.usage != null) {
            context.usage.onHandled();
        }
    }

    private void mute(int delayMs) {
        if (delayMs > 0) {
            mutedUntilNs = Math.max(mutedUntilNs, queue.nowNs() + TimeUnit.MILLISECONDS.toNanos(delayMs));
            loop.schedule(this::beginWaiting, delayMs + 1, TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public void onClosed() {
        waiting.clear();
        closed.complete(null);
    }

    private void close() {
        connection.closeByServer();
        closed.complete(null);
    }

    private void flush() {
        while (!outstanding.isEmpty() && outstanding.peek().ended) {
            Context first = outstanding.poll();
            if (first.reply != null) {
                connection.toClient("response", first.reply);
            }
        }
        beginWaiting();
    }

    private final class Context implements RequestContext {
        private final Frame frame;
        private final RequestHandler<ApiMessage> handler;
        private final ApiMessage request;
        /** Null while no client has a quota. */
        private final RequestUsage usage;

        private boolean ended;
        private Frame reply;

        Context(Frame frame, RequestHandler<ApiMessage> handler, ApiMessage request) {
            this.frame = frame;
            this.handler = handler;
            this.request = request;
            ClientQuotas quotas = handlers.quotas();
            this.usage = quotas.isActive()
                    ? new RequestUsage(quotas, quotas.accountsOf(principal(), clientId()), this, request, time)
                    : null;
            if (usage != null) {
                usage.addTimeNs(WORK_NS);
            }
        }

        private void end(Frame response) {
            if (ended) {
                throw new IllegalStateException("a second answer to " + apiKey());
            }
            ended = true;
            reply = response;
            if (blocking == this) {
                blocking = null;
            }
            flush();
        }

        @Override
        public void respond(ApiMessage response) {
            mute(usage == null ? 0 : usage.end(response));
            byte[] bytes;
            try {
                bytes = Codec.encode(response, frame.version());
            } catch (UncheckedIOException e) {
                closeConnection(e.getMessage());
                return;
            }
            end(new Frame(frame.apiKey(), frame.version(), frame.correlationId(), null, bytes));
        }

        @Override
        public void noResponse() {
            mute(usage == null ? 0 : usage.end(null));
            end(null);
        }

        @Override
        public void fail(Throwable cause) {
            Errors error = cause instanceof ApiException known ? known.error() : Errors.UNKNOWN_SERVER_ERROR;
            if (error == Errors.UNKNOWN_SERVER_ERROR) {
                queue.fail(new IllegalStateException("the handler of " + apiKey() + " failed: " + cause, cause));
            }
            ApiMessage response = handler.errorResponse(request, frame.version(), error, cause.getMessage());
            if (response == null) {
                closeConnection(cause.getMessage());
            } else {
                respond(response);
            }
        }

        @Override
        public void closeConnection(String reason) {
            end(null);
            close();
        }

        @Override
        public RequestQuota quota() {
            return usage == null ? RequestQuota.UNLIMITED : usage;
        }

        @Override
        public boolean isConnected() {
            return connection.isOpenAtServer();
        }

        @Override
        public void addCloseListener(Runnable listener) {
            closed.thenRunAsync(listener, loop);
        }

        @Override
        public ApiKeys apiKey() {
            return ApiKeys.forId(frame.apiKey());
        }

        @Override
        public short apiVersion() {
            return frame.version();
        }

        @Override
        public int correlationId() {
            return frame.correlationId();
        }

        @Override
        public String clientId() {
            return frame.clientId();
        }

        @Override
        public String listenerName() {
            return listener;
        }

        @Override
        public InetAddress clientAddress() {
            return InetAddress.getLoopbackAddress();
        }

        @Override
        public SecurityProtocol securityProtocol() {
            return SecurityProtocol.PLAINTEXT;
        }

        @Override
        public KafkaPrincipal principal() {
            // As if each machine had a certificate of its own.
            return new KafkaPrincipal(KafkaPrincipal.USER_TYPE, "node-" + connection.clientNode());
        }

        @Override
        public void authorizing(Runnable work) {
            work.run();
        }

        @Override
        public Authorizer authorizer() {
            return handlers.authorizer();
        }

        @Override
        public long connectionNumber() {
            return number;
        }

        @Override
        public String connectionId() {
            return "connection-" + connection.clientNode();
        }

        @Override
        public int requestBytes() {
            return frame.body().length;
        }

        @Override
        public Executor executor() {
            return loop;
        }

        @Override
        public void releaseRequest() {
            // The garbage collector frees the request.
        }

        @Override
        public boolean tryWaitForDisk() {
            return true;
        }

        @Override
        public boolean tryWaitForDecompression() {
            return true;
        }

        @Override
        public boolean tryPause() {
            blocking = this;
            return true;
        }

        @Override
        public void onDequeued() {
            // The simulation has no metrics of requests.
        }

        @Override
        public void resume(Runnable rest) {
            Loop.tryExecute(loop, () -> {
                if (!reading.getAsBoolean()) {
                    closeConnection("The broker is stopping");
                    return;
                }
                ThreadRules.runAsEventLoop(rest);
                if (blocking == this && !holdsBackNext()) {
                    blocking = null;
                    beginWaiting();
                }
            });
        }

        private boolean holdsBackNext() {
            return !handler.pipelined(request) || usage != null && usage.isDelayed();
        }

        @Override
        public Runnable tryHoldHeap(long bytes) {
            return () -> {};
        }

        @Override
        public SaslServerAuthenticator login() {
            return null;
        }

        @Override
        public void refuseLogin(ApiMessage message, String reason) {
            throw new IllegalStateException("There is no login to refuse: " + reason);
        }

        @Override
        public boolean isTokenAuthenticated() {
            return false;
        }

        @Override
        public void onClientInformation(ClientInformation information) {
            // Only metrics and logs use it.
        }

        @Override
        public ClientInformation clientInformation() {
            return ClientInformation.UNKNOWN;
        }
    }
}
