package io.barnabas.server.network;

import io.barnabas.common.Await;
import io.barnabas.common.ManualTime;
import io.barnabas.common.Time;
import io.barnabas.common.message.MetadataRequestData;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.message.SaslAuthenticateRequestData;
import io.barnabas.common.message.SaslHandshakeRequestData;
import io.barnabas.common.message.ShareFetchResponseData;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.network.NetworkTransport;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.group.handler.OffsetFetchHandler;
import io.barnabas.server.config.CommonHeap;
import io.barnabas.server.handler.Auditor;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.handler.RequestHandlers;
import io.barnabas.server.handler.RequestObserver;
import io.barnabas.server.handler.discovery.MetadataHandler;
import io.barnabas.server.handler.records.ProduceHandler;
import io.barnabas.server.handler.security.SaslAuthenticateHandler;
import io.barnabas.server.handler.security.SaslHandshakeHandler;
import io.barnabas.server.levels.FeatureLevels;
import io.barnabas.server.network.listener.ConnectionQuotas;
import io.barnabas.server.network.listener.ListenerEndpoint;
import io.barnabas.server.network.listener.SocketServerConfig;
import io.barnabas.server.network.listener.SocketServerConfig.ConnectionLimits;
import io.barnabas.server.network.listener.SocketServerConfig.RequestLimits;
import io.barnabas.server.network.listener.SocketServerConfig.SocketOptions;
import io.barnabas.server.network.memory.MemoryPools;
import io.barnabas.server.plugin.PluginHost;
import io.barnabas.server.quota.ClientQuotas;
import io.barnabas.server.quota.QuotaWindows;
import io.barnabas.server.security.Authorizer;
import io.barnabas.server.security.listener.ListenerSecurity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** A socket server on a free port, with a handler for every API that a ZooKeeper-mode broker has. */
public final class TestSocketServer implements AutoCloseable {
    static final String CLUSTER_ID = "a-test-cluster-id-here";

    /** With room for clients that connect faster than they are accepted. The kernel would make them wait for a second. */
    private static final SocketOptions SOCKETS = new SocketOptions(100 * 1024, 100 * 1024, 4096);

    /** macOS limits every backlog to 128, and resets further connections. */
    private static final int MAX_UNACCEPTED = 100;

    private static final long SWEEP_INTERVAL_MS = 50;

    public final SocketServer server;
    final CommonHeap heap;
    private final ConnectionQuotas connections;
    private final MemoryPools memory;
    private final AtomicLong connects = new AtomicLong();

    private TestSocketServer(Builder builder) {
        this.heap = CommonHeap.of(builder.maxHeapBytes);
        this.connections = new ConnectionQuotas(builder.connectionLimits, heap.connections());
        this.memory = MemoryPools.of(
                builder.requestLimits, heap.requests(), builder.maxHeapBytes, builder.maxDirectBytes, builder.time);
        this.server = new SocketServer(
                new SocketServerConfig(
                        0,
                        List.of(
                                new ListenerEndpoint("PLAINTEXT", builder.security, "127.0.0.1", 0),
                                new ListenerEndpoint("INTERNAL", ListenerSecurity.PLAINTEXT, "127.0.0.1", 0)),
                        2,
                        SOCKETS,
                        builder.connectionLimits,
                        builder.requestLimits),
                new RequestHandlers(
                        new ArrayList<>(builder.handlers.values()),
                        builder.authorizer,
                        builder.observer,
                        builder.auditor,
                        builder.quotas,
                        builder.plugins,
                        builder.levels),
                builder.time,
                builder.transport,
                builder.sweepIntervalMs,
                connections,
                memory);
        server.bind();
        server.enableRequestProcessing();
    }

    /** Connections that are open. */
    int connectionCount() {
        return connections.total();
    }

    /** The counted bytes of requests that are incomplete or not answered. */
    long queuedRequestBytes() {
        return memory.usedBytes();
    }

    /** Requests that wait for memory. */
    int waitingRequests() {
        return memory.waiting();
    }

    /** Lets the seconds pass, with a sweep after each. */
    void sweep(ManualTime time, int seconds) {
        for (int i = 0; i < seconds; i++) {
            time.pass(1, TimeUnit.SECONDS);
            server.awaitSweepers(ConnectionSweeper::run);
        }
    }

    public static TestSocketServer start() {
        return new Builder().start();
    }

    public int port() {
        return server.boundPort("PLAINTEXT");
    }

    public TestClient connect() {
        long number = connects.incrementAndGet();
        Meter accepted = server.metrics().ofListener("PLAINTEXT").accepted();
        Await.until("room in the backlog", () -> number - accepted.count() < MAX_UNACCEPTED);
        return new TestClient(port());
    }

    /** As another broker does. */
    TestClient connectAsBroker() {
        return new TestClient(server.boundPort("INTERNAL"));
    }

    @Override
    public void close() {
        server.close();
    }

    /** What to start. */
    public static final class Builder {
        private final Map<ApiKeys, RequestHandler<?>> handlers = new TreeMap<>();
        private Authorizer authorizer = Authorizer.ALLOW_ALL;
        private Auditor auditor = Auditor.NONE;
        private RequestObserver observer = RequestObserver.NONE;
        private ListenerSecurity security = ListenerSecurity.PLAINTEXT;
        private ClientQuotas quotas = new ClientQuotas(QuotaWindows.DEFAULT, QuotaWindows.DEFAULT, Time.SYSTEM);
        private PluginHost plugins;
        private Supplier<FeatureLevels> levels = () -> FeatureLevels.NONE;
        private NetworkTransport transport = NetworkTransport.best();
        private Time time = Time.SYSTEM;
        private ConnectionLimits connectionLimits = ConnectionLimits.DEFAULT;
        private RequestLimits requestLimits = RequestLimits.DEFAULT;
        private long sweepIntervalMs = SWEEP_INTERVAL_MS;
        private long maxHeapBytes = 1 << 30;
        private long maxDirectBytes = 1 << 30;

        public Builder() {
            for (ApiKeys api : ApiKeys.zkBrokerApis()) {
                if (api != ApiKeys.API_VERSIONS) {
                    with(api, false, (context, request) -> context.fail(new ApiException(Errors.INVALID_REQUEST)));
                }
            }
            with(ApiKeys.METADATA, false, (context, request) -> context.respond(metadata()));
            with(ApiKeys.PRODUCE, true, TestSocketServer::acknowledge);
            with(ApiKeys.SASL_HANDSHAKE, false, (context, request) -> new SaslHandshakeHandler()
                    .handle(context, (SaslHandshakeRequestData) request));
            with(ApiKeys.SASL_AUTHENTICATE, false, (context, request) -> new SaslAuthenticateHandler()
                    .handle(context, (SaslAuthenticateRequestData) request));
        }

        public Builder with(ApiKeys api, boolean pipelined, BiConsumer<RequestContext, ApiMessage> body) {
            handlers.put(api, new TestHandler(api, pipelined, 0, body));
            return this;
        }

        /** Answers Metadata with a response of the announced size. */
        Builder withMetadata(long announcedBytes, MetadataResponseData response) {
            BiConsumer<RequestContext, ApiMessage> body = (context, request) -> context.respond(response);
            handlers.put(ApiKeys.METADATA, new TestHandler(ApiKeys.METADATA, false, announcedBytes, body));
            return this;
        }

        Builder authorizer(Authorizer newAuthorizer) {
            this.authorizer = newAuthorizer;
            return this;
        }

        Builder auditor(Auditor newAuditor) {
            this.auditor = newAuditor;
            return this;
        }

        Builder observer(RequestObserver newObserver) {
            this.observer = newObserver;
            return this;
        }

        /** How clients connect; other brokers always use plaintext. */
        public Builder security(ListenerSecurity newSecurity) {
            this.security = newSecurity;
            return this;
        }

        Builder quotas(ClientQuotas newQuotas) {
            this.quotas = newQuotas;
            return this;
        }

        Builder plugins(PluginHost host) {
            this.plugins = host;
            return this;
        }

        Builder levels(Supplier<FeatureLevels> newLevels) {
            this.levels = newLevels;
            return this;
        }

        Builder time(Time newTime) {
            this.time = newTime;
            return this;
        }

        /** Connections are checked only in {@link #sweep}. */
        Builder manualSweeps(ManualTime newTime) {
            this.sweepIntervalMs = TimeUnit.DAYS.toMillis(1);
            return time(newTime);
        }

        public Builder transport(NetworkTransport newTransport) {
            this.transport = newTransport;
            return this;
        }

        Builder connectionLimits(ConnectionLimits limits) {
            this.connectionLimits = limits;
            return this;
        }

        Builder requestLimits(RequestLimits limits) {
            this.requestLimits = limits;
            return this;
        }

        Builder maxMemory(long heapBytes, long directBytes) {
            this.maxHeapBytes = heapBytes;
            this.maxDirectBytes = directBytes;
            return this;
        }

        public TestSocketServer start() {
            return new TestSocketServer(this);
        }
    }

    static MetadataResponseData metadata() {
        return new MetadataResponseData().setClusterId(CLUSTER_ID).setControllerId(0);
    }

    /** Answers a Produce request as if everything was appended. */
    static void acknowledge(RequestContext context, ApiMessage message) {
        ProduceRequestData request = (ProduceRequestData) message;
        if (request.acks() == 0) {
            context.noResponse();
            return;
        }
        List<ProduceResponseData.TopicProduceResponse> topics = new ArrayList<>();
        for (ProduceRequestData.TopicProduceData topic : request.topicData()) {
            List<ProduceResponseData.PartitionProduceResponse> partitions = new ArrayList<>();
            for (ProduceRequestData.PartitionProduceData partition : topic.partitionData()) {
                partitions.add(new ProduceResponseData.PartitionProduceResponse()
                        .setIndex(partition.index())
                        .setBaseOffset(
                                partition.records() == null
                                        ? -1
                                        : partition.records().sizeInBytes()));
            }
            topics.add(new ProduceResponseData.TopicProduceResponse()
                    .setName(topic.name())
                    .setPartitionResponses(partitions));
        }
        context.respond(new ProduceResponseData().setResponses(topics));
    }

    private record TestHandler(
            ApiKeys apiKey, boolean pipelined, long announcedBytes, BiConsumer<RequestContext, ApiMessage> body)
            implements RequestHandler<ApiMessage> {
        @Override
        public short minVersion() {
            return apiKey.oldestVersion();
        }

        @Override
        public short maxVersion() {
            return apiKey.latestVersion();
        }

        @Override
        public boolean pipelined(ApiMessage request) {
            return pipelined;
        }

        @Override
        public int heapPerElement() {
            return apiKey == ApiKeys.OFFSET_FETCH
                    ? OffsetFetchHandler.HEAP_PER_ELEMENT
                    : RequestHandler.super.heapPerElement();
        }

        @Override
        public long responseBytes(ApiMessage request) {
            return announcedBytes;
        }

        @Override
        public void handle(RequestContext context, ApiMessage request) {
            body.accept(context, request);
        }

        @Override
        public ApiMessage errorResponse(ApiMessage request, short version, Errors error, String message) {
            return switch (apiKey) {
                case PRODUCE ->
                    new ProduceHandler(null, null, null, null, null, null)
                            .errorResponse((ProduceRequestData) request, version, error, message);
                case METADATA ->
                    new MetadataHandler(null, null, null, null)
                            .errorResponse((MetadataRequestData) request, version, error, message);
                case SHARE_FETCH -> new ShareFetchResponseData().setErrorCode(error.code());
                default -> null;
            };
        }

        @Override
        public boolean mayReplaceResponse() {
            return apiKey != ApiKeys.SHARE_FETCH;
        }
    }
}
