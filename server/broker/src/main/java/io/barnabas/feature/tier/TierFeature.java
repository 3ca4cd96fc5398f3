package io.barnabas.feature.tier;

import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.Feature;
import io.barnabas.feature.FeatureContext;
import io.barnabas.feature.tier.metadata.TierMetadata;
import io.barnabas.feature.tier.reads.FollowerStart;
import io.barnabas.feature.tier.reads.RemoteReader;
import io.barnabas.feature.tier.rules.PartitionSegments;
import io.barnabas.feature.tier.store.AsyncSemaphore;
import io.barnabas.feature.tier.store.StoreCalls;
import io.barnabas.feature.tier.store.StoreRemains;
import io.barnabas.feature.tier.store.TierMetrics;
import io.barnabas.server.handler.ApiServices;
import io.barnabas.server.handler.ConfigCheck;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.storage.log.FetchDataInfo;
import io.barnabas.storage.log.FetchIsolation;
import io.barnabas.storage.log.RemoteTier;
import io.barnabas.storage.log.TierStart;
import io.barnabas.storage.log.TieredLog;
import io.barnabas.storage.log.segment.TimestampAndOffset;
import io.barnabas.storage.manager.LogManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Tiered storage (KIP-405). A broker has this feature only if it has a remote store. */
public final class TierFeature implements Feature, RemoteTier {
    private static final int LOOKUPS_AT_A_TIME = 4;

    private final Loop loop;
    private final StoreCalls store;
    private final TierMetadata metadata;
    private final DeletedTopics deletedTopics;
    private final TieredReplicas replicas;
    private final RemoteReader reader;
    private final BrokerClient leaders;
    private final FollowerStart followerStart;
    private final TierContext context;
    private final ReplicaPoll poll;

    public TierFeature(FeatureContext broker, StoreCalls store, LogManager logs) {
        this.loop = new Loop(broker.executors().tier(), broker.time());
        this.store = store;
        this.metadata = new TierMetadata(broker, loop);
        var metrics = new TierMetrics(broker.metrics());
        this.context = new TierContext(
                broker, loop, logs, store, metadata, metrics, new AsyncSemaphore(loop, LOOKUPS_AT_A_TIME));
        var deleter = new RemoteDeleter(context);
        this.deletedTopics = new DeletedTopics(context, deleter);
        this.poll = new ReplicaPoll(context, broker.brokerClient("tier-leave-" + broker.brokerId()));
        this.replicas = new TieredReplicas(context, deleter, deletedTopics, poll);
        this.reader = new RemoteReader(
                broker.currentConfig(),
                loop,
                broker.time(),
                broker.executors().slowWork(),
                store,
                metadata,
                metrics,
                RemoteReader.CHUNK_BYTES);
        this.leaders = broker.brokerClient("tier-start-" + broker.brokerId());
        this.followerStart =
                new FollowerStart(broker.brokerId(), leaders::sendInVersion, loop, metadata, store, metrics);
        broker.metrics().gauge(MetricName.of("kafka.server", "TierCache", "SizeBytes"), reader::cacheBytes);
        broker.metrics()
                .gauge(
                        MetricName.of("kafka.server", "Tier", "MaxCopyStalledMs"),
                        () -> replicas.status(Map.of()).stream()
                                .mapToLong(TierStatus.Partition::stalledMs)
                                .reduce(0, Math::max));
        logs.useTier(this);
    }

    @Override
    public List<RequestHandler<?>> handlers(ApiServices services) {
        return List.of(
                DescribeTierHandler.of(this::status, this::testStore, this::leftMs),
                new LeaveTierHandler(context).handler());
    }

    @Override
    public List<ConfigCheck> configChecks() {
        return List.of(new TierSwitch(context, poll));
    }

    private CompletableFuture<OptionalLong> leftMs(Uuid topicId) {
        String topic = context.broker().metadataCache().image().topicName(topicId);
        return topic == null
                ? CompletableFuture.failedFuture(Errors.UNKNOWN_TOPIC_ID.exception())
                : loop.adopt(context.broker().coordination().configStore().tierLeftMs(topic));
    }

    private CompletableFuture<List<String>> testStore(int timeoutMs) {
        return loop.adopt(store.test(), timeoutMs, "The remote store").handle((done, thrown) -> {
            List<String> problems = new ArrayList<>(status().problems());
            if (thrown instanceof TimeoutException) {
                problems.add(
                        "The remote store has not finished a test within " + timeoutMs + " ms. It is slow or away.");
            }
            return problems;
        });
    }

    @Override
    public void start(ApiServices services) {
        metadata.start(services.topicAdmin(), services.configStore());
        deletedTopics.start();
        replicas.start();
    }

    @Override
    public void stop() {
        loop.close();
        metadata.stop();
        leaders.close();
        poll.client().close();
        reader.stop();
    }

    /** Returns the current state. Any thread may call it, and it does not block. */
    public TierStatus status() {
        List<String> problems = Stream.of(
                        store.problem().stream(),
                        metadata.problem().stream(),
                        replicas.problems().stream(),
                        deletedTopics.problems().stream())
                .flatMap(some -> some)
                .toList();
        return new TierStatus(replicas.status(reader.problems()), problems, deletedTopics.unknownTopics());
    }

    @Override
    public boolean mayHaveSegments(Uuid topicId, int partition) {
        PartitionSegments segments = metadata.segments(topicId, partition);
        return segments == null || !segments.all().isEmpty();
    }

    @Override
    public CompletableFuture<Optional<String>> findRemains(Uuid topicId) {
        return StoreRemains.find(store, topicId);
    }

    @Override
    public FetchDataInfo tryRead(
            TieredLog log,
            long offset,
            int maxBytes,
            FetchIsolation isolation,
            boolean minOneMessage,
            int prepareBytes) {
        return reader.tryRead(log, offset, maxBytes, isolation, minOneMessage, prepareBytes);
    }

    @Override
    public CompletableFuture<TimestampAndOffset> search(TieredLog log, long timestamp, long endOffset) {
        return reader.search(log, timestamp, endOffset);
    }

    @Override
    public CompletableFuture<TimestampAndOffset> searchMax(TieredLog log, long minTimestamp, long endOffset) {
        return reader.searchMax(log, minTimestamp, endOffset);
    }

    @Override
    public CompletableFuture<TierStart> findStart(TieredLog log, int leaderId, int leaderEpoch) {
        return followerStart.find(log, leaderId, leaderEpoch);
    }
}
