package io.barnabas.server.handler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.barnabas.common.Time;
import io.barnabas.common.Uuid;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.LeaderAndIsrRequestData;
import io.barnabas.common.message.LeaderAndIsrRequestData.LeaderAndIsrPartitionState;
import io.barnabas.common.message.LeaderAndIsrRequestData.LeaderAndIsrTopicState;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.ProduceRequestData.PartitionProduceData;
import io.barnabas.common.message.ProduceRequestData.TopicProduceData;
import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.message.ShareFetchResponseData.PartitionData;
import io.barnabas.common.message.WriteTxnMarkersRequestData;
import io.barnabas.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import io.barnabas.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.FileBatchCursor;
import io.barnabas.common.record.FileRecords;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.feature.group.rules.modern.ShareKey;
import io.barnabas.feature.share.deadletter.DeadLetterSources;
import io.barnabas.feature.share.deadletter.DeadLetterTopics;
import io.barnabas.feature.share.deadletter.DeadLetterWriter;
import io.barnabas.feature.share.delivery.DeliveryMetrics;
import io.barnabas.feature.share.delivery.DeliveryServices;
import io.barnabas.feature.share.delivery.SharePartitions;
import io.barnabas.feature.share.delivery.ShareSessions;
import io.barnabas.feature.share.handler.DeliveryRequests;
import io.barnabas.feature.share.handler.ShareAcknowledgeHandler;
import io.barnabas.feature.share.handler.ShareFetchHandler;
import io.barnabas.feature.share.rules.state.ShareState;
import io.barnabas.feature.share.rules.state.ShareStateStore;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.EndPoint;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.link.BrokerLink;
import io.barnabas.server.link.ResponseHandler;
import io.barnabas.server.security.AuthorizableRequest;
import io.barnabas.server.security.Authorizer;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** ShareFetch and ShareAcknowledge on real logs and a real share coordinator, whose writes a test can hold back. */
abstract class ShareDeliveryFixture {
    static final int ACCEPT = 1;
    static final int RELEASE = 2;
    static final int REJECT = 3;

    final ScheduledExecutorService loop = Executors.newSingleThreadScheduledExecutor();
    final BlockingQueue<HeldWrite> held = new LinkedBlockingQueue<>();
    final Metrics metrics = new Metrics();
    volatile boolean holdsWrites;
    volatile String brokerPermissions = "cluster_ClusterAction";
    final AtomicInteger deadLetterWrites = new AtomicInteger();
    TestBroker broker;
    ShareStateStore store;
    DeadLetterWriter deadLetterWriter;
    Map<ApiKeys, RequestHandler<?>> handlers;
    Uuid topicId;
    ShareKey key;
    ShareClient a;
    ShareClient b;

    record HeldWrite(ShareState change, CompletableFuture<Void> outcome) {}

    final class LinkToHandlers implements BrokerLink {
        private final String clientId;

        LinkToHandlers(String clientId) {
            this.clientId = clientId;
        }

        @Override
        public ScheduledExecutorService loop() {
            return loop;
        }

        @Override
        public void send(ApiMessage request, short version, int timeoutMs, ResponseHandler handler) {
            FakeContext context = new FakeContext(ApiKeys.forId(request.apiKey()), version) {
                @Override
                public void respond(ApiMessage response) {
                    handler.onResponse(response, deadLetterWrites::incrementAndGet);
                }
            };
            context.clientId(clientId)
                    .authorizedBy(new NamedClient(brokerPermissions))
                    .handledBy(broker.handlers.forId(request.apiKey()), request);
        }

        @Override
        public void close() {}
    }

    /** The ACLs by which the writer of dead letters decides. */
    private static final class OnlyBobReads implements Authorizer {
        @Override
        public boolean authorize(
                AuthorizableRequest request, AclOperation operation, ResourceType type, String name, Audit audit) {
            return operation == AclOperation.READ
                    && name.equals("t")
                    && request.principal().name().equals("CN=Bob B");
        }

        @Override
        public boolean authorizeByResourceType(AuthorizableRequest request, AclOperation operation, ResourceType type) {
            return false;
        }
    }

    @BeforeEach
    void start(@TempDir Path logDir) throws IOException {
        broker = new TestBroker(
                logDir,
                Map.of(
                        "offsets.topic.replication.factor", "1",
                        "share.coordinator.state.topic.num.partitions", "1",
                        "group.share.min.record.lock.duration.ms", "1000"));
        topicId = broker.cluster.create("t", 2);
        key = new ShareKey("g", new PartitionId(topicId, 0));
        store = broker.shareStates;
        store.reset(key, 0).join();
        ShareStateStore holding = (ShareStateStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ShareStateStore.class}, (proxy, method, args) -> {
                    if (!holdsWrites || !method.getName().equals("write")) {
                        return method.invoke(store, args);
                    }
                    HeldWrite write = new HeldWrite((ShareState) args[1], new CompletableFuture<>());
                    held.add(write);
                    return write.outcome();
                });
        DeliveryMetrics counters = new DeliveryMetrics(metrics);
        deadLetterWriter = new DeadLetterWriter(
                new DeadLetterTopics(
                        () -> KafkaConfig.of(Map.of("zookeeper.connect", "localhost:2181")),
                        broker.metadataCache,
                        broker.cluster),
                new DeadLetterSources(new OnlyBobReads(), null),
                broker.groupConfigs,
                broker.levels::levels,
                broker.metadataCache,
                (id, endPoint, clientId) -> new LinkToHandlers(clientId),
                id -> new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "host", 9092),
                loop,
                Time.SYSTEM);
        DeliveryServices services =
                new DeliveryServices(holding, broker.groupConfigs, Time.SYSTEM, loop, loop, deadLetterWriter, counters);
        DeliveryRequests requests = new DeliveryRequests(
                broker.levels,
                broker.replicaManager,
                broker.metadataCache,
                new ShareSessions(3, counters),
                new SharePartitions(broker.replicaManager, services),
                services);
        handlers = Map.of(
                ApiKeys.SHARE_FETCH, new ShareFetchHandler(requests, 1 << 20),
                ApiKeys.SHARE_ACKNOWLEDGE, new ShareAcknowledgeHandler(requests));
        a = client("a");
        b = client("b");
    }

    @AfterEach
    void stop() {
        broker.close();
        loop.shutdownNow();
        assertEquals(Set.of(), NamedClient.CALLED_IN_CALLBACKS);
    }

    ShareClient client(String memberId) {
        return new ShareClient(handlers::get, loop, memberId, topicId);
    }

    void configure(String setting, String value) {
        broker.cluster
                .alter(ConfigEntity.group("g"), stored -> Map.of(setting, value))
                .join();
    }

    void produce(int count) {
        produce(0, count, 10, new RecordBatchBuilder(Compression.NONE));
    }

    void produce(int partition, int count, int valueBytes, RecordBatchBuilder batch) {
        for (int i = 0; i < count; i++) {
            batch.append(System.currentTimeMillis(), null, new byte[valueBytes]);
        }
        ProduceRequestData request = new ProduceRequestData()
                .setAcks((short) -1)
                .setTransactionalId("x")
                .setTimeoutMs(10_000);
        PartitionProduceData data =
                new PartitionProduceData().setIndex(partition).setRecords(batch.build());
        request.topicData().add(new TopicProduceData().setName("t").setPartitionData(List.of(data)));
        ProduceResponseData response = sendRequest(request, 9).response();
        assertEquals(0, response.responses().get(0).partitionResponses().get(0).errorCode());
    }

    FakeContext sendRequest(ApiMessage request, int version) {
        return new FakeContext(ApiKeys.forId(request.apiKey()), version)
                .handledBy(broker.handlers.forId(request.apiKey()), request)
                .awaited();
    }

    void produceInTransaction(long producerId) {
        produce(
                0,
                2,
                10,
                new RecordBatchBuilder(Compression.NONE)
                        .producerState(producerId, (short) 0, 0)
                        .transactional(true));
    }

    void endTransaction(long producerId, boolean commit) {
        WritableTxnMarker marker = new WritableTxnMarker()
                .setProducerId(producerId)
                .setTransactionResult(commit)
                .setTopics(List.of(new WritableTxnMarkerTopic().setName("t").setPartitionIndexes(List.of(0))));
        sendRequest(new WriteTxnMarkersRequestData().setMarkers(List.of(marker)), 1);
    }

    void elect(int leader, int epoch) {
        LeaderAndIsrPartitionState state = new LeaderAndIsrPartitionState()
                .setTopicName("t")
                .setControllerEpoch(1)
                .setLeader(leader)
                .setLeaderEpoch(epoch)
                .setPartitionEpoch(epoch)
                .setIsr(List.of(0))
                .setReplicas(List.of(0));
        LeaderAndIsrRequestData request = new LeaderAndIsrRequestData().setControllerEpoch(1);
        request.topicStates()
                .add(new LeaderAndIsrTopicState()
                        .setTopicName("t")
                        .setTopicId(topicId)
                        .setPartitionStates(List.of(state)));
        broker.replicaManager.becomeLeaderOrFollower(request, (short) 7);
    }

    HeldWrite nextWrite() throws InterruptedException {
        return Objects.requireNonNull(held.poll(10, TimeUnit.SECONDS), "no write");
    }

    /** Lets the event loop finish what has been started. */
    void assertWaits(FakeContext... requests) {
        for (int i = 0; i < 5; i++) {
            CompletableFuture.runAsync(() -> {}, loop).join();
        }
        for (FakeContext request : requests) {
            assertNull(request.response);
            assertNull(request.failure);
        }
    }

    static List<Long> baseOffsets(PartitionData partition) throws IOException {
        List<Long> offsets = new ArrayList<>();
        for (FileBatchCursor cursor = ((FileRecords) partition.records()).batches(0); cursor.next(); ) {
            offsets.add(cursor.header().baseOffset());
        }
        return offsets;
    }
}
