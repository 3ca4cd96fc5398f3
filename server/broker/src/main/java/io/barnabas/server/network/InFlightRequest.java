package io.barnabas.server.network;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.Failures;
import io.barnabas.common.Time;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.protocol.RequestHeader;
import io.barnabas.common.protocol.ResponseHeader;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.server.handler.Auditor;
import io.barnabas.server.handler.ClientInformation;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.handler.RequestQuota;
import io.barnabas.server.network.frame.FrameAccumulator;
import io.barnabas.server.network.memory.FairMemory;
import io.barnabas.server.network.memory.MemoryLease;
import io.barnabas.server.network.memory.MemoryPools;
import io.barnabas.server.network.memory.RequestMemory;
import io.barnabas.server.network.metrics.TimedRequest;
import io.barnabas.server.quota.ClientAccounts;
import io.barnabas.server.quota.ClientQuotas;
import io.barnabas.server.request.RequestUsage;
import io.barnabas.server.security.Authorizer;
import io.barnabas.server.security.KafkaPrincipal;
import io.barnabas.server.security.sasl.SaslServerAuthenticator;
import io.netty.buffer.ByteBuf;
import java.net.InetAddress;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One request from its frame to its response. Its states:
 * <pre>
 *   OPEN --respond/noResponse/fail/closeConnection (any thread, once)--> ENDED --(connection's thread)--> completed
 * </pre>
 * The frame and the memory reserved for it go back at {@link #releaseRequest} or when the request is completed.
 */
final class InFlightRequest extends TimedRequest implements RequestContext, Runnable, PluginRequest.Owner {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.server.KafkaApis");
    private static final int OPEN = 0;
    private static final int ENDED = 1;
    private static final AtomicIntegerFieldUpdater<InFlightRequest> STATE =
            AtomicIntegerFieldUpdater.newUpdater(InFlightRequest.class, "state");
    private static final AtomicIntegerFieldUpdater<InFlightRequest> RESERVED =
            AtomicIntegerFieldUpdater.newUpdater(InFlightRequest.class, "reservedBytes");
    private static final AtomicReferenceFieldUpdater<InFlightRequest, ByteBuf> FRAME =
            AtomicReferenceFieldUpdater.newUpdater(InFlightRequest.class, ByteBuf.class, "frame");

    /** The next request of the connection. {@link ResponseOrderer} owns this field. */
    @Nullable
    InFlightRequest next;

    /** The room for unread responses that this request has been granted, or 0. */
    long responseRoomBytes;

    private final Connection connection;
    private final RequestHandler<ApiMessage> handler;
    private final RequestHeader header;
    private final ApiMessage request;
    private final int requestBytes;
    private final int bodyBytes;
    private volatile @Nullable ByteBuf frame;
    private volatile int reservedBytes;
    private MemoryLease lease;
    private final long heapBytes;
    private final MemoryPools pools;
    /** The heap granted to this request, or the room for its response; null if the request is small, or its heap is not counted. */
    private FairMemory.@Nullable Claim heap;

    /** The room for the frame while it waits for a disk or to be decompressed. It replaces the reserved bytes. */
    private volatile FairMemory.@Nullable Claim longWait;

    private boolean isSmall;

    /** Whether the request holds back its connection between {@link #tryPause} and {@link #resume}. */
    private volatile boolean isPausing;

    private volatile int state = OPEN;
    private @Nullable ApiMessage response;
    private @Nullable String closeReason;
    private boolean completed;
    /** The request's use of its client's quotas; null while no client has a quota. */
    private @Nullable RequestUsage usage;

    /** The runner of the request's steps on plugin threads; null unless the request waits for plugins. */
    private @Nullable PluginRequest plugins;

    private Auditor auditor = Auditor.NONE;

    InFlightRequest(
            Connection connection,
            RequestHandler<ApiMessage> handler,
            RequestHeader header,
            ApiMessage request,
            ByteBuf frame,
            int requestBytes,
            int bodyBytes,
            long heapBytes) {
        super(connection.services.time());
        this.connection = connection;
        this.pools = connection.services.memory();
        this.lease = connection.memory().ofArrivingFrame();
        this.handler = handler;
        this.header = header;
        this.request = request;
        this.frame = frame;
        this.requestBytes = requestBytes;
        this.bodyBytes = bodyBytes;
        this.heapBytes = heapBytes;
    }

    RequestHandler<ApiMessage> handler() {
        return handler;
    }

    @Override
    public RequestContext context() {
        return this;
    }

    @Override
    public ApiMessage request() {
        return request;
    }

    @Override
    public @Nullable ApiMessage response() {
        return response;
    }

    /** The version of the response. An ApiVersions request of an unknown version is answered in version 0. */
    short responseVersion() {
        short version = header.apiVersion();
        return version >= handler.minVersion() && version <= handler.maxVersion() ? version : 0;
    }

    ResponseHeader responseHeader() {
        return new ResponseHeader(header.correlationId(), apiKey().responseHeaderVersion(responseVersion()));
    }

    Connection connection() {
        return connection;
    }

    /** The reason to close the connection instead of responding, or null. */
    @Nullable
    String closeReason() {
        return closeReason;
    }

    boolean isCompleted() {
        return completed;
    }

    /** The client's quotas under the stored limits, or null if there are none. */
    @Nullable
    ClientAccounts storedAccounts(ClientQuotas quotas) {
        // Until a client has logged in, it is not known whose quotas apply.
        return quotas.isActive() && connection.authenticator().isPrincipalKnown()
                ? quotas.accountsOf(principal(), clientId())
                : null;
    }

    /**
     * Begins to count the request against the accounts, unless they are null. Call it on the thread that is about to handle the request.
     */
    void beginUsage(ClientQuotas quotas, @Nullable ClientAccounts accounts, Time time) {
        if (accounts != null) {
            usage = new RequestUsage(quotas, accounts, this, request, time);
        }
    }

    /** Shows the request to the auditor, now and when it ends. Call it before the request is handled. */
    void audit(Auditor newAuditor) {
        auditor = newAuditor;
        auditor.onRequest(this, request);
    }

    /** Makes the request's steps run on the threads of plugins from now on. */
    PluginRequest usePlugins() {
        plugins = new PluginRequest(connection.eventLoop(), this);
        return plugins;
    }

    @Override
    public void authorizing(Runnable work) {
        if (authorizer().mayBlock()) {
            requireNonNull(plugins).submit(work);
            return;
        }
        try {
            work.run();
        } catch (RuntimeException e) {
            onStepFailure(e);
        }
    }

    @Override
    public void onStepFailure(Throwable failure) {
        if (isEnded()) {
            LOG.error("The handler of {} failed after it had responded", describe(), failure);
        } else {
            fail(failure);
        }
    }

    @Override
    public void abort(String reason) {
        try {
            connection.eventLoop().execute(() -> connection.closeFor(describe() + " is not executed. " + reason));
        } catch (RejectedExecutionException e) {
            LOG.debug("{} failed at shutdown: {}", describe(), reason);
        }
    }

    @Override
    public boolean isWanted() {
        // A producer with acks=0 leaves without waiting.
        return isConnected() || apiKey() == ApiKeys.PRODUCE;
    }

    @Override
    public void abandon() {
        if (!isEnded()) {
            if (plugin() == null) {
                // It has never got a thread.
                onDequeued();
            }
            end(null, null);
        }
    }

    /**
     * Counts the request against the client's quotas, and sets the throttle time of the response.
     *
     * @return the delay in milliseconds, 0 for none
     */
    int throttle() {
        if (usage == null) {
            return 0;
        }
        int delayMs = usage.end(response);
        onThrottled(delayMs);
        return delayMs;
    }

    /** Called when the handler has returned. */
    void onHandled() {
        if (!isEnded()) {
            connection.timer().onHandled(this);
        }
        if (usage != null) {
            usage.onHandled();
        }
    }

    /** Counts the frame against the shared memory if it is still held after {@code handle} has returned. */
    void maybeReserve() {
        ByteBuf held = frame;
        if (held != null && reservedBytes == 0 && longWait == null) {
            int bytes = held.capacity();
            MemoryLease usual = connection.memory().usual();
            usual.add(bytes);
            reserved(bytes, usual);
            if (frame == null || longWait != null) {
                // Another thread has released or moved the frame meanwhile, and may not have seen the reservation.
                releaseReserved();
            }
        }
    }

    /** Takes over the memory that was reserved while the frame arrived. */
    void reserved(int bytes, MemoryLease from) {
        lease = from;
        // Written last and volatile: a thread that sees the bytes also sees the lease to return them to.
        reservedBytes = bytes;
    }

    /** See {@link io.barnabas.common.protocol.MessageReader#heapBytes}. */
    long heapBytes() {
        return heapBytes;
    }

    /**
     * Keeps the granted heap until {@link #releaseHeap}.
     *
     * @param small whether it was taken from the {@code SmallRequestHeap}
     */
    void holdHeap(FairMemory.@Nullable Claim granted, boolean small) {
        heap = granted;
        isSmall = small;
    }

    void releaseHeap() {
        if (heap != null) {
            heap.release();
        } else if (isSmall) {
            pools.smallRequestHeap().release(heapBytes);
        }
    }

    @Override
    public @Nullable Runnable tryHoldHeap(long bytes) {
        FairMemory.Claim claim = pools.requestHeap().claim(principal(), bytes);
        return claim.tryTake() ? claim::release : null;
    }

    @Override
    public boolean tryWaitForDisk() {
        // The pools hold back large requests. Only the small ones of ever more connections take them this far.
        return tryMoveToLongWaits() || pools.usedBytes() <= 2 * pools.capacity();
    }

    @Override
    public boolean tryWaitForDecompression() {
        // Most of the pool for usual requests stays free for other users. Larger requests have a pool of their own.
        RequestMemory usual = pools.ofClient(principal()).usual();
        return tryMoveToLongWaits()
                || requestBytes > MemoryPools.MAX_USUAL_BYTES
                || usual.usedBytes() <= usual.capacity() / 4;
    }

    @Override
    public boolean tryPause() {
        // A larger frame was read only because its pool had room. A small one is read regardless, so that thousands of
        // connections could
        // fill the memory if their network thread went on reading them.
        if (requestBytes <= FrameAccumulator.FREE_BYTES
                && pools.ofClient(principal()).usual().isScarce()) {
            return false;
        }
        isPausing = true;
        if (plugins == null) {
            connection.onPaused(this);
        }
        return true;
    }

    @Override
    public void resume(Runnable rest) {
        if (!Loop.tryExecute(executor(), () -> continueWith(rest))) {
            releaseRequest();
        }
    }

    private void continueWith(Runnable rest) {
        try {
            if (connection.services.sweeperOf(connection.eventLoop()).isDraining()) {
                // The broker may have recorded the ends of its logs already, and is about to close them.
                closeConnection("The broker is stopping");
            } else {
                rest.run();
            }
        } catch (RuntimeException | Error e) {
            onStepFailure(e);
            Failures.triage(e);
        }
        isPausing = false;
        connection.maybePipeline(this);
    }

    /** Whether the connection's next request must wait for this one. */
    boolean holdsBackNext() {
        return isPausing || !handler.pipelined(request) || (usage != null && usage.isDelayed());
    }

    /** Counts the frame among the long waits instead of its pool. Returns false if the user has no room there. */
    private synchronized boolean tryMoveToLongWaits() {
        ByteBuf held = frame;
        if (held == null || longWait != null) {
            return true;
        }
        FairMemory.Claim claim = pools.longWaits().claim(principal(), held.capacity());
        if (!claim.tryTake()) {
            return false;
        }
        longWait = claim;
        releaseReserved();
        if (frame == null) {
            // Another thread has released the frame meanwhile, and may not have seen the claim.
            claim.release();
        }
        return true;
    }

    /** Completes the ended request on the connection's thread. */
    void complete() {
        completed = true;
        releaseRequest();
    }

    @Override
    public void run() {
        onHandedOver();
        connection.onEnded(this);
    }

    @Override
    public ApiKeys apiKey() {
        return handler.apiKey();
    }

    @Override
    public short apiVersion() {
        return header.apiVersion();
    }

    @Override
    public int correlationId() {
        return header.correlationId();
    }

    @Override
    public String clientId() {
        return header.clientId() == null ? "" : header.clientId();
    }

    @Override
    public String listenerName() {
        return connection.listenerName();
    }

    @Override
    public InetAddress clientAddress() {
        return connection.clientAddress();
    }

    @Override
    public SecurityProtocol securityProtocol() {
        return connection.securityProtocol();
    }

    @Override
    public KafkaPrincipal principal() {
        return connection.authenticator().principal();
    }

    @Override
    public Authorizer authorizer() {
        return connection.authorizer();
    }

    @Override
    public boolean isTokenAuthenticated() {
        return connection.authenticator().isByDelegationToken();
    }

    @Override
    public @Nullable SaslServerAuthenticator login() {
        return connection.authenticator().login();
    }

    @Override
    public void refuseLogin(ApiMessage message, String reason) {
        connection.authenticator().refuse(this, message, reason);
    }

    @Override
    public RequestQuota quota() {
        return usage == null ? RequestQuota.UNLIMITED : usage;
    }

    @Override
    public long connectionNumber() {
        return connection.number;
    }

    @Override
    public String connectionId() {
        return connection.id();
    }

    @Override
    public int requestBytes() {
        return requestBytes;
    }

    @Override
    public int bodyBytes() {
        return bodyBytes;
    }

    @Override
    public Executor executor() {
        return plugins == null ? connection.eventLoop() : plugins;
    }

    @Override
    public boolean isConnected() {
        return connection.isOpen();
    }

    @Override
    public void addCloseListener(Runnable listener) {
        connection.channel.closeFuture().addListener(closed -> listener.run());
    }

    @Override
    public void respond(ApiMessage message) {
        end(message, null);
    }

    @Override
    public void noResponse() {
        end(null, null);
    }

    @Override
    public void closeConnection(String reason) {
        end(null, reason);
    }

    @Override
    public void fail(Throwable cause) {
        ApiMessage response = errorResponse(cause);
        if (response == null) {
            end(null, describe() + " failed, and no error response is available for it");
        } else {
            end(response, null);
        }
    }

    @Override
    public void releaseRequest() {
        if (releaseFrame() && hasBegun() && !isEnded()) {
            onProcessed();
        }
    }

    /** Releases the frame and its reserved memory. Returns whether the frame was still held. */
    boolean releaseFrame() {
        ByteBuf held = FRAME.getAndSet(this, null);
        if (held != null) {
            held.release();
        }
        releaseReserved();
        if (longWait != null) {
            longWait.release();
        }
        return held != null;
    }

    @Override
    public void onClientInformation(ClientInformation information) {
        connection.onClientInformation(information);
    }

    @Override
    public ClientInformation clientInformation() {
        return connection.clientInformation();
    }

    /** The request in a log line. */
    String describe() {
        return apiKey().name + "(apiVersion=" + apiVersion() + ", correlationId=" + correlationId() + ", clientId="
                + header.clientId() + ")";
    }

    /** The error response for a failed request, or null if there is none. Unexpected exceptions are logged here. */
    @Nullable
    ApiMessage errorResponse(Throwable cause) {
        Errors error = Errors.UNKNOWN_SERVER_ERROR;
        String message = error.message();
        if (cause instanceof ApiException known) {
            error = known.error();
            message = known.getMessage();
        } else {
            LOG.error(
                    "[KafkaApi-{}] Unexpected error handling request {} from connection {}",
                    connection.services.brokerId(),
                    describe(),
                    connection.id(),
                    cause);
        }
        try {
            return handler.errorResponse(request, responseVersion(), error, message);
        } catch (RuntimeException | Error e) {
            LOG.error(
                    "Could not create the error response to {}. Closing its connection",
                    describe(),
                    Failures.triage(e));
            return null;
        }
    }

    /** Replaces the response that could not be written, or removes it if the handler allows no other. */
    void replaceResponse(@Nullable ApiMessage message) {
        response = handler.mayReplaceResponse() ? message : null;
    }

    /** Whether the request has been ended. */
    boolean isEnded() {
        return state == ENDED;
    }

    private void end(@Nullable ApiMessage message, @Nullable String reason) {
        if (!STATE.compareAndSet(this, OPEN, ENDED)) {
            throw new IllegalStateException("The request is answered already: " + describe());
        }
        response = message;
        closeReason = reason;
        auditor.onResponse(this, message);
        onResponded();
        if (plugins == null && connection.eventLoop().inEventLoop()) {
            connection.onEnded(this);
            return;
        }
        try {
            executor().execute(this);
        } catch (RejectedExecutionException e) {
            // The socket server is shut down, so there is no connection for the response.
            LOG.debug("Response to {} dropped at shutdown", describe());
            releaseRequest();
        }
    }

    private void releaseReserved() {
        if (reservedBytes > 0) {
            lease.release(RESERVED.getAndSet(this, 0));
        }
    }
}
