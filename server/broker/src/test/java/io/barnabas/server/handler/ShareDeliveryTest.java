package io.barnabas.server.handler;

import static io.barnabas.server.handler.ShareClient.describe;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.LeaderAndIsrRequestData;
import io.barnabas.common.message.LeaderAndIsrRequestData.LeaderAndIsrPartitionState;
import io.barnabas.common.message.LeaderAndIsrRequestData.LeaderAndIsrTopicState;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.ProduceRequestData.PartitionProduceData;
import io.barnabas.common.message.ProduceRequestData.TopicProduceData;
import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.message.ShareFetchResponseData;
import io.barnabas.common.message.ShareFetchResponseData.PartitionData;
import io.barnabas.common.message.WriteTxnMarkersRequestData;
import io.barnabas.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import io.barnabas.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.FileBatchCursor;
import io.barnabas.common.record.FileRecords;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.common.record.Records;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.coordinator.share.DeliveryState;
import io.barnabas.coordinator.share.ShareKey;
import io.barnabas.coordinator.share.ShareState;
import io.barnabas.coordinator.share.ShareStateStore;
import io.barnabas.coordinator.share.StateBatch;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.EndPoint;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.DeadLetterConfigs;
import io.barnabas.server.handler.share.DeliveryRequests;
import io.barnabas.server.handler.share.ShareAcknowledgeHandler;
import io.barnabas.server.handler.share.ShareFetchHandler;
import io.barnabas.server.link.BrokerLink;
import io.barnabas.server.link.LinksByBroker;
import io.barnabas.server.link.ResponseHandler;
import io.barnabas.server.network.SocketServerTest;
import io.barnabas.server.share.DeliveryMetrics;
import io.barnabas.server.share.DeliveryServices;
import io.barnabas.server.share.SharePartitions;
import io.barnabas.server.share.ShareSessions;
import io.barnabas.server.share.deadletter.DeadLetterTopics;
import io.barnabas.server.share.deadletter.DeadLetterWriter;
import io.barnabas.storage.log.FetchIsolation;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** ShareFetch and ShareAcknowledge on real logs and a real share coordinator, whose writes a test can hold back. */
class ShareDeliveryTest {
    private static final int ACCEPT = 1;
    private static final int RELEASE = 2;
    private static final int REJECT = 3;

    private final ScheduledExecutorService loop = Executors.newSingleThreadScheduledExecutor();
    private final BlockingQueue<HeldWrite> held = new LinkedBlockingQueue<>();
    private final Metrics metrics = new Metrics();
    private volatile boolean holdsWrites;
    private volatile String brokerPermissions = "cluster_ClusterAction";
    private final AtomicInteger deadLetterWrites = new AtomicInteger();
    private TestBroker broker;
    private ShareStateStore store;
    private Map<ApiKeys, RequestHandler<?>> handlers;
    private Uuid topicId;
    private ShareKey key;
    private ShareClient a;
    private ShareClient b;

    private record HeldWrite(ShareState change, CompletableFuture<Void> outcome) {}

    private final class LinkToHandlers implements BrokerLink {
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
            FakeContext context = new FakeContext(ApiKeys.PRODUCE, version) {
                @Override
                public void respond(ApiMessage response) {
                    handler.onResponse(response, deadLetterWrites::incrementAndGet);
                }
            };
            context.clientId(clientId)
                    .authorizedBy(new NamedClient(brokerPermissions))
                    .handledBy(broker.handlers.forId(ApiKeys.PRODUCE.id), request);
        }

        @Override
        public void close() {}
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
        store = broker.features.shareStates();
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
        DeadLetterWriter deadLetters = new DeadLetterWriter(
                new DeadLetterTopics(
                        () -> KafkaConfig.of(Map.of("zookeeper.connect", "localhost:2181")),
                        broker.metadataCache,
                        broker.cluster),
                broker.features.groupConfigs(),
                broker.features::featureLevels,
                broker.metadataCache,
                new LinksByBroker<>(
                        (id, endPoint, clientId) -> new LinkToHandlers(clientId),
                        id -> new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "host", 9092),
                        DeadLetterWriter.CLIENT_ID,
                        (id, link) -> link,
                        BrokerLink::close),
                loop,
                Time.SYSTEM);
        DeliveryServices services = new DeliveryServices(
                holding, broker.features.groupConfigs(), Time.SYSTEM, loop, loop, deadLetters, counters);
        DeliveryRequests requests = new DeliveryRequests(
                broker.features.clusterFeatures(),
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
        assertEquals(Set.of(), NamedClient.ASKED_IN_CALLBACKS);
    }

    private ShareClient client(String memberId) {
        return new ShareClient(handlers::get, loop, memberId, topicId);
    }

    private void configure(String setting, String value) {
        broker.cluster
                .alter(ConfigEntity.group("g"), stored -> Map.of(setting, value))
                .join();
    }

    private void produce(int count) {
        produce(0, count, 10, new RecordBatchBuilder(Compression.NONE));
    }

    private void produce(int partition, int count, int valueBytes, RecordBatchBuilder batch) {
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
        ProduceResponseData response = ask(request, 9).response();
        assertEquals(0, response.responses().get(0).partitionResponses().get(0).errorCode());
    }

    private FakeContext ask(ApiMessage request, int version) {
        return new FakeContext(ApiKeys.forId(request.apiKey()), version)
                .handledBy(broker.handlers.forId(request.apiKey()), request)
                .awaited();
    }

    private void produceInTransaction(long producerId) {
        produce(
                0,
                2,
                10,
                new RecordBatchBuilder(Compression.NONE)
                        .producerState(producerId, (short) 0, 0)
                        .transactional(true));
    }

    private void endTransaction(long producerId, boolean commit) {
        WritableTxnMarker marker = new WritableTxnMarker()
                .setProducerId(producerId)
                .setTransactionResult(commit)
                .setTopics(List.of(new WritableTxnMarkerTopic().setName("t").setPartitionIndexes(List.of(0))));
        ask(new WriteTxnMarkersRequestData().setMarkers(List.of(marker)), 1);
    }

    private void elect(int leader, int epoch) {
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

    private HeldWrite nextWrite() throws InterruptedException {
        return Objects.requireNonNull(held.poll(10, TimeUnit.SECONDS), "no write");
    }

    /** Lets the event loop finish what has been started. */
    private void assertWaits(FakeContext... requests) {
        for (int i = 0; i < 5; i++) {
            CompletableFuture.runAsync(() -> {}, loop).join();
        }
        for (FakeContext request : requests) {
            assertNull(request.response);
            assertNull(request.failure);
        }
    }

    private static List<Long> baseOffsets(PartitionData partition) throws IOException {
        List<Long> offsets = new ArrayList<>();
        for (FileBatchCursor cursor = ((FileRecords) partition.records()).batches(0); cursor.next(); ) {
            offsets.add(cursor.header().baseOffset());
        }
        return offsets;
    }

    @Test
    void shouldConfirmOnlyWhatIsStoredAndWriteOneChangeAtATime() throws InterruptedException {
        IntStream.range(0, 3).forEach(i -> produce(10));
        ShareClient c = client("c");
        assertEquals(List.of("0-9x1", "10-19x1", "20-29x1"), List.of(a.fetch(1), b.fetch(1), c.fetch(1)));
        holdsWrites = true;

        FakeContext first = a.startAcknowledge(0, 9, ACCEPT);
        HeldWrite write = nextWrite();
        FakeContext repeated = a.startAcknowledge(0, 9, ACCEPT);
        FakeContext second = b.startAcknowledge(10, 19, ACCEPT);
        FakeContext third = c.startAcknowledge(20, 29, ACCEPT);
        assertWaits(first, repeated, second, third);
        assertEquals(0, held.size());

        write.outcome().complete(null);
        assertEquals(Errors.NONE, ShareClient.errorOf(first));
        assertEquals(Errors.NONE, ShareClient.errorOf(repeated));
        write = nextWrite();
        assertEquals(30, write.change().startOffset());
        assertWaits(second, third);
        write.outcome().complete(null);
        assertEquals(Errors.NONE, ShareClient.errorOf(third));
    }

    @Test
    void shouldWriteAgainAfterAnUnknownOutcome() throws InterruptedException {
        produce(10);
        a.fetch(1);
        holdsWrites = true;

        FakeContext acknowledge = a.startAcknowledge(5, 9, ACCEPT);
        HeldWrite write = nextWrite();
        write.outcome().completeExceptionally(new ApiException(Errors.NOT_COORDINATOR));

        assertEquals(Errors.REQUEST_TIMED_OUT, ShareClient.errorOf(acknowledge));
        assertEquals(write.change(), nextWrite().change());
        assertEquals("", b.fetch(500));
    }

    @Test
    void shouldStoreTheStartOffsetBeforeTheFirstAnswer() throws InterruptedException {
        store.reset(key, ShareState.NOT_STARTED).join();
        produce(10);
        holdsWrites = true;

        FakeContext fetch = a.send(a.fetchRequest(500, 0));
        HeldWrite write = nextWrite();
        assertWaits(fetch);
        assertEquals(10, write.change().startOffset());
        write.outcome().complete(null);
        assertEquals("", describe(fetch));
    }

    @Test
    void shouldStartByDuration() {
        store.reset(key, ShareState.NOT_STARTED).join();
        configure("share.auto.offset.reset", "by_duration:PT1H");
        produce(0, 2, 10, new RecordBatchBuilder(Compression.NONE).append(1, null, new byte[1]));
        assertEquals("1-2x1", a.fetch(500));
    }

    @Test
    void shouldContinueFromTheStoredStateAfterALeaderChange() {
        produce(10);
        a.fetch(500);
        assertEquals(Errors.NONE, a.acknowledge(2, 4, ACCEPT, RELEASE, ACCEPT));
        assertEquals("3-3x2", a.fetch(500));
        FakeContext waiting = b.await(500);

        elect(-1, 1);
        assertEquals("partition NOT_LEADER_OR_FOLLOWER", describe(waiting));
        assertEquals(
                broker.port(),
                waiting.<ShareFetchResponseData>response()
                        .nodeEndpoints()
                        .get(0)
                        .port());
        assertEquals(Errors.NOT_LEADER_OR_FOLLOWER, a.acknowledge(0, 0, ACCEPT));
        elect(0, 2);
        assertEquals("0-1x1 3-3x2 5-9x1", b.fetch(500));

        // A new epoch of the same leader keeps the locks.
        elect(0, 3);
        assertEquals(Errors.NONE, b.acknowledge(0, 1, ACCEPT));
    }

    @Test
    void shouldGoBackWhenAnUncleanElectionHasLostRecords() {
        produce(10);
        store.reset(key, 50).join();
        assertEquals("", a.fetch(500));

        elect(0, 2);
        produce(5);
        assertEquals("10-14x1", a.fetch(500));

        StateBatch lost = new StateBatch(12, 20, DeliveryState.ACKNOWLEDGED, (short) 1);
        store.write(key, new ShareState(store.summary(key).join().stateEpoch(), 2, 10, 0, List.of(lost)))
                .join();
        elect(0, 4);
        assertEquals("10-14x1", a.fetch(500));
    }

    @Test
    void shouldNoticeThatTheOffsetsWereResetOrDeleted() {
        produce(10);
        a.fetch(500);
        store.reset(key, 4).join();
        assertEquals("4-9x1", b.fetch(500));

        store.reset(key, 7).join();
        assertEquals(Errors.NOT_LEADER_OR_FOLLOWER, b.acknowledge(4, 4, ACCEPT));
        assertEquals("7-9x1", b.fetch(500));

        store.delete(key).join();
        assertEquals("partition UNKNOWN_SERVER_ERROR", client("c").fetch(500));
    }

    @Test
    void shouldWakeWaitingFetchesInTheirOrder() {
        FakeContext first = a.await(1);
        FakeContext second = b.await(1);
        FakeContext third = client("c").await(1);

        produce(10);
        assertEquals("0-9x1", describe(first));
        assertWaits(second, third);
        a.acknowledge(0, 9, RELEASE);
        assertEquals("0-9x2", describe(second));
        b.disconnect();
        assertEquals("0-9x3", describe(third));
    }

    @Test
    void shouldPassAFreedWindowOnFromFetchToFetch() {
        configure("share.partition.max.record.locks", "100");
        IntStream.of(100, 10, 10).forEach(this::produce);
        assertEquals("0-99x1", a.fetch(500));
        FakeContext first = b.await(1);
        FakeContext second = client("c").await(1);

        a.acknowledge(0, 99, ACCEPT);
        assertEquals("100-109x1", describe(first));
        assertEquals("110-119x1", describe(second));
    }

    @Test
    void shouldWaitForMinBytesWithoutHoldingUpOthers() {
        a.fetch(0);
        FakeContext patient = a.send(a.fetchRequest(500).setMaxWaitMs(600_000).setMinBytes(1000));
        FakeContext eager = b.await(500);

        produce(1);
        assertEquals("0-0x1", describe(eager));
        produce(100);
        assertEquals("1-100x1", describe(patient));
    }

    @Test
    void shouldNotCountADeliveryThatDoesNotHappen() {
        FakeContext abandoned = a.await(500);
        a.disconnect();
        produce(10);
        assertEquals("", describe(abandoned));

        b.quota = new RequestQuota() {
            @Override
            public boolean admitFetch(long recordBytes) {
                return false;
            }
        };
        assertEquals("", b.fetch(500));
        assertEquals("0-9x1", client("c").fetch(500));
    }

    @Test
    void shouldDeliverAgainWhenALockExpires() {
        configure("share.record.lock.duration.ms", "1000");
        produce(10);
        a.fetch(500);

        assertEquals("0-9x2", describe(b.await(500)));
        assertEquals(Errors.INVALID_RECORD_STATE, a.acknowledge(0, 9, ACCEPT));
        MetricName name = MetricName.of("kafka.server", "SharePartitionMetrics", "AcquisitionLockTimeoutPerSec");
        assertTrue(
                ((Meter) metrics.get(name.with("group", "g").with("topic", "t").with("partition", "0"))).count() >= 10);
    }

    @Test
    void shouldDeliverOnlyCommittedRecords() {
        configure("share.isolation.level", "read_committed");
        produceInTransaction(1);
        produceInTransaction(2);
        produceInTransaction(3);
        produce(1);
        FakeContext waiting = a.await(500);

        endTransaction(1, false);
        assertWaits(waiting);
        endTransaction(2, true);
        assertEquals("2-3x1", describe(waiting));
        endTransaction(3, false);
        assertEquals("6-6x1", a.fetch(500));
        assertEquals("", a.fetch(500));
        a.acknowledge(2, 3, ACCEPT);
        a.acknowledge(6, 6, ACCEPT);
        assertEquals(10, store.summary(key).join().startOffset());
    }

    @Test
    void shouldFollowTheStartOfTheLog() {
        produce(10);
        broker.replicaManager.deleteRecords(new TopicPartition("t", 0), 6, 0, loop, (offset, error) -> {});
        assertEquals("6-9x1", a.fetch(500));
    }

    @Test
    void shouldSendOnlyTheBatchesThatItNeeds() throws IOException {
        IntStream.range(0, 4).forEach(i -> produce(0, 2, 10_000, new RecordBatchBuilder(Compression.NONE)));
        assertEquals("0-5x1", a.fetch(6));
        a.acknowledge(3, 3, RELEASE);

        assertEquals(
                List.of(2L),
                baseOffsets(
                        ShareClient.partitionsOf(b.send(b.fetchRequest(500, 0))).get(0)));
        assertEquals("6-7x1", describe(b.send(b.fetchRequest(500).setMaxBytes(1))));
    }

    @Test
    void shouldLetPartitionsTakeTurns() {
        store.reset(new ShareKey("g", new PartitionId(topicId, 1)), 0).join();
        for (int i = 0; i < 4; i++) {
            produce(i % 2, 1 + i % 2, 10, new RecordBatchBuilder(Compression.NONE));
        }
        for (String expected : List.of("0-0x1", "0-1x1", "1-1x1", "2-3x1")) {
            assertEquals(expected, describe(a.send(a.fetchRequest(1, 0, 1))));
        }
    }

    @Test
    void shouldNotLetALateRequestMoveASessionToAnAbandonedConnection() {
        produce(10);
        ShareClient abandoned = client("c");
        ShareClient current = client("c");
        assertEquals("0-9x1", current.fetch(500));

        assertNotNull(abandoned.send(abandoned.fetchRequest(500, 0)).awaited().closeReason);
        abandoned.disconnect();
        assertEquals(Errors.NONE, current.acknowledge(0, 9, ACCEPT));
    }

    @Test
    void shouldKeepTheRulesOfSessions() {
        produce(10);
        assertEquals(Errors.INVALID_SHARE_SESSION_EPOCH, b.acknowledge(0, 0, ACCEPT));
        assertEquals("SHARE_SESSION_NOT_FOUND", b.fetch(500));
        assertEquals("0-9x1", a.fetch(500));
        a.epoch = 5;
        assertEquals("INVALID_SHARE_SESSION_EPOCH", a.fetch(500));

        // A new session keeps the locks, also when the old connection closes.
        ShareClient again = client("a");
        assertEquals("", again.fetch(500));
        a.disconnect();
        assertEquals(Errors.INVALID_REQUEST, again.acknowledge(0, 2, ACCEPT, ACCEPT));
        assertEquals(Errors.INVALID_REQUEST, again.acknowledge(0, 0, 4));
        again.epoch = ShareSessions.CLOSE;
        assertEquals(Errors.NONE, again.acknowledge(0, 3, ACCEPT));

        assertEquals("4-9x2", client("c").fetch(500));
        client("d").fetch(500);
        client("e").fetch(500);
        assertEquals("SHARE_SESSION_LIMIT_REACHED", client("f").fetch(500));
    }

    @Test
    void shouldRequireReadOnGroupAndTopicInEveryRequest() {
        produce(10);
        a.permissions = "group_Describe topic_All";
        assertEquals("GROUP_AUTHORIZATION_FAILED", a.fetch(500));
        assertEquals(Errors.GROUP_AUTHORIZATION_FAILED, a.acknowledge(0, 0, ACCEPT));

        assertEquals("0-9x1", b.fetch(500));
        produce(10);
        b.permissions = "group_All topic_Describe";
        assertEquals("partition TOPIC_AUTHORIZATION_FAILED", describe(b.send(b.fetchRequest(500))));
        assertEquals(Errors.TOPIC_AUTHORIZATION_FAILED, b.acknowledge(0, 0, ACCEPT));
    }

    @Test
    void shouldAnswerUnsupportedVersionWhileTheFeatureIsOff() {
        ShareClient client = new ShareClient(api -> broker.handlers.forId(api.id), loop, "m", topicId);
        produce(1);
        assertEquals("0-0x1", client.fetch(1));

        broker.cluster.alter(ConfigEntity.features(), stored -> Map.of("epoch", "9", "share.version", "0"));
        assertEquals("UNSUPPORTED_VERSION", client.fetch(1));
        assertEquals(Errors.UNSUPPORTED_VERSION, client.acknowledge(0, 0, ACCEPT));
    }

    private void useDeadLetters(String topic, boolean copy, Map<String, String> ofTopic) {
        Map<String, String> settings = new HashMap<>(ofTopic);
        settings.put(DeadLetterConfigs.GROUP_ENABLE, "true");
        broker.cluster.create(topic, 1);
        broker.cluster.alter(ConfigEntity.topic(topic), stored -> settings).join();
        broker.cluster
                .alter(
                        ConfigEntity.group("g"),
                        stored -> Map.of(
                                DeadLetterConfigs.TOPIC_NAME,
                                topic,
                                DeadLetterConfigs.COPY_RECORD,
                                "" + copy,
                                "share.delivery.count.limit",
                                "2"))
                .join();
    }

    private void awaitStartOffset(long offset) {
        SocketServerTest.await(() -> store.summary(key).join().startOffset() == offset);
    }

    /** For each letter its key, the size of its value, and the values of its headers. */
    private List<String> deadLetters() throws IOException {
        List<String> letters = new ArrayList<>();
        Records read = broker.replicaManager
                .partition("dlq.t", 0)
                .log()
                .read(0, 1 << 20, FetchIsolation.LOG_END, true)
                .records();
        for (FileBatchCursor cursor = ((FileRecords) read).batches(0); cursor.next(); ) {
            cursor.load(1 << 20)
                    .forEach(record ->
                            letters.add((record.hasKey() ? StandardCharsets.UTF_8.decode(record.key()) : "-") + " "
                                    + (record.hasValue() ? record.value().remaining() : -1) + " "
                                    + Stream.of(record.headers())
                                            .map(header -> new String(header.value(), StandardCharsets.UTF_8))
                                            .collect(Collectors.joining(","))));
        }
        return letters;
    }

    @Test
    void shouldWriteADeadLetterForEveryRecordThatIsGivenUp() throws IOException {
        useDeadLetters("dlq.t", true, Map.of("max.message.bytes", "1000"));
        RecordBatchBuilder batch = new RecordBatchBuilder(Compression.NONE);
        batch.append(1, null, new byte[1])
                .append(1, new byte[] {'k'}, new byte[7], new Header("colour", new byte[] {'r'}));
        produce(0, 2, 2000, batch);
        a.fetch(500);
        broker.replicaManager.deleteRecords(new TopicPartition("t", 0), 1, 0, loop, (offset, error) -> {});

        a.acknowledge(0, 3, REJECT, RELEASE, RELEASE, ACCEPT);
        assertEquals("1-2x2", a.fetch(500));
        a.acknowledge(1, 2, RELEASE, REJECT);

        awaitStartOffset(4);
        assertEquals(
                List.of(
                        "- -1 deleted,t,0,0,g,1,Offset rejected by client.",
                        "k 7 r,t,0,1,g,2,Offset delivery count exceeded the threshold.",
                        "- -1 too large,t,0,2,g,2,Offset rejected by client."),
                deadLetters());
    }

    @Test
    void shouldArchiveARecordOnlyAfterItsDeadLetterAlsoWithAnotherLeader() throws IOException {
        useDeadLetters("dlq.t", false, Map.of());
        brokerPermissions = "cluster_Describe";
        produce(1);
        a.fetch(500);

        assertEquals(Errors.NONE, a.acknowledge(0, 0, REJECT));
        SocketServerTest.await(() -> deadLetterWrites.get() >= 2);
        assertEquals(
                List.of(new StateBatch(0, 0, DeliveryState.ARCHIVING, (short) 1)),
                store.read(key, 0).join().batches());

        elect(0, 2);
        brokerPermissions = "cluster_ClusterAction";
        assertEquals("", a.fetch(500));
        awaitStartOffset(1);
        assertEquals(List.of("- -1 t,0,0,g,1,Offset rejected by client."), deadLetters());
    }

    @Test
    void shouldNotWriteADeadLetterBeforeTheRejectIsStored() throws InterruptedException {
        useDeadLetters("dlq.t", false, Map.of());
        produce(1);
        a.fetch(500);
        holdsWrites = true;

        FakeContext reject = a.startAcknowledge(0, 0, REJECT);
        HeldWrite write = nextWrite();
        assertWaits(reject);
        assertEquals(0, deadLetterWrites.get());
        write.outcome().complete(null);
        assertEquals(1, nextWrite().change().startOffset());
    }

    @Test
    void shouldSplitManyDeadLettersAndGiveThemKeysInACompactedTopic() throws IOException {
        useDeadLetters("dlq.t", true, Map.of("max.message.bytes", "1000", "cleanup.policy", "compact"));
        produce(20);
        a.fetch(500);

        a.acknowledge(0, 19, REJECT);
        awaitStartOffset(20);
        assertEquals(20, deadLetters().size());
        assertEquals(
                "t-0@19 10 t,0,19,g,1,Offset rejected by client.", deadLetters().get(19));
    }

    @Test
    void shouldNotSendItsOwnDeadLetterInACircle() throws IOException {
        useDeadLetters("dlq.t", true, Map.of());
        Header own = new Header("__dlq.errors.group", new byte[] {'g'});
        for (int offset = 0; offset < 2; offset++) {
            produce(0, 0, 0, new RecordBatchBuilder(Compression.NONE).append(1, null, new byte[1], own));
            a.fetch(500);
            a.acknowledge(offset, offset, REJECT);
            awaitStartOffset(offset + 1);
            // The first one was put back into an ordinary topic, and needs a new letter.
            assertEquals(1, deadLetters().size());
            broker.cluster
                    .alter(ConfigEntity.topic("t"), stored -> Map.of(DeadLetterConfigs.GROUP_ENABLE, "true"))
                    .join();
        }
    }
}
