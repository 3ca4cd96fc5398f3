package io.barnabas.feature.transaction.handler;

import io.barnabas.common.ManualTime;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.DescribeTransactionsRequestData;
import io.barnabas.common.message.DescribeTransactionsResponseData;
import io.barnabas.common.message.LeaderAndIsrRequestData;
import io.barnabas.common.message.LeaderAndIsrRequestData.LeaderAndIsrPartitionState;
import io.barnabas.common.message.LeaderAndIsrRequestData.LeaderAndIsrTopicState;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataPartitionState;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataTopicState;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.coordination.ProducerIdAllocator;
import io.barnabas.coordinator.common.CoordinatorMemory;
import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.group.coordinator.ModernServices;
import io.barnabas.feature.transaction.coordinator.TransactionCoordinator;
import io.barnabas.feature.transaction.coordinator.TransactionMarkerSender;
import io.barnabas.metadata.ProducerIdBlock;
import io.barnabas.server.config.HeapShare;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.controlplane.FakeLinks;
import io.barnabas.server.coordinator.runtime.ShardThreads;
import io.barnabas.server.handler.FakeContext;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.replica.FakeLogs;
import io.barnabas.server.replica.NoFetchers;
import io.barnabas.server.replica.ReplicaManager;
import io.barnabas.server.replica.ReplicaManagerConfig;
import io.barnabas.server.replica.ReplicaPeers;
import io.barnabas.server.replica.waiting.RequestTimer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The transaction coordinator and the replicas of broker 0, with logs in memory. The topics {@code orders},
 * {@code bills} and {@code __transaction_state} have one partition each. The coordinator reaches no broker with its markers.
 */
final class CoordinatorFixture implements ProducerIdAllocator {
    private static final KafkaConfig CONFIG = KafkaConfig.of(Map.of("zookeeper.connect", "zk:2181"));
    private static final String STATE_TOPIC = "__transaction_state";

    final FakeLinks links = new FakeLinks();
    final ManualTime time = new ManualTime();
    private final ShardThreads threads = new ShardThreads(time, links.loop, links.loop);
    private final CoordinatorMemory memory = new CoordinatorMemory(Long.MAX_VALUE);
    final MetadataCache metadata = new MetadataCache();
    final TransactionCoordinator coordinator = new TransactionCoordinator(
            0,
            CONFIG,
            metadata,
            threads,
            this,
            new TransactionMarkerSender(
                    new TransactionMarkerSender.Settings(0, (short) 1, 30_000),
                    links,
                    id -> null,
                    metadata,
                    links.loop),
            memory,
            new Metrics());

    final ReplicaManager replicas = new ReplicaManager(
            new ReplicaManagerConfig(0, 30_000, false, 900_000, HeapShare.fixed(1 << 20)),
            new FakeLogs(),
            metadata,
            new RequestTimer(links.loop),
            new ReplicaPeers(() -> -1, new NoFetchers(), (proposal, verdict) -> {}),
            Runnable::run,
            threads.time(),
            new Metrics());

    CompletableFuture<Long> nextProducerId = CompletableFuture.completedFuture(100L);

    CoordinatorFixture() {
        coordinator.start(replicas);
        metadata.update(new UpdateMetadataRequestData()
                .setTopicStates(List.of(topic("orders"), topic("bills"), topic(STATE_TOPIC))));
        lead(STATE_TOPIC, 0);
    }

    /** Makes this broker the leader of the topic's partition. No follower ever fetches. */
    void lead(String topic, Integer... isr) {
        lead(topic, 0, List.of(isr));
    }

    /** Makes this broker the leader in an epoch before which another broker may have led. */
    void leadAgainAfterAnother(String topic) {
        lead(topic, 2, List.of(0));
    }

    private void lead(String topic, int leaderEpoch, List<Integer> isr) {
        LeaderAndIsrTopicState role = new LeaderAndIsrTopicState()
                .setTopicName(topic)
                .setTopicId(new Uuid(1, topic.hashCode()))
                .setPartitionStates(List.of(new LeaderAndIsrPartitionState()
                        .setLeaderEpoch(leaderEpoch)
                        .setPartitionEpoch(leaderEpoch)
                        .setIsr(isr)
                        .setReplicas(isr)));
        replicas.becomeLeaderOrFollower(new LeaderAndIsrRequestData().setTopicStates(List.of(role)), (short) 7);
        links.loop.run();
    }

    private static UpdateMetadataTopicState topic(String name) {
        return new UpdateMetadataTopicState()
                .setTopicName(name)
                .setPartitionStates(List.of(
                        new UpdateMetadataPartitionState().setTopicName(name).setReplicas(List.of(0))));
    }

    /** A group coordinator without shards. It only knows the partition of each group. */
    GroupCoordinator groups() {
        ModernServices modern = new ModernServices(null, null, Runnable::run, memory);
        return new GroupCoordinator(0, CONFIG, metadata, modern, threads, Uuid::randomUuid, new Metrics());
    }

    /** The state and the partitions of a transaction, as DescribeTransactions shows them. */
    String describe(String transactionalId) {
        DescribeTransactionsResponseData response = new FakeContext(ApiKeys.DESCRIBE_TRANSACTIONS, 0)
                .handledBy(
                        new DescribeTransactionsHandler(coordinator),
                        new DescribeTransactionsRequestData().setTransactionalIds(List.of(transactionalId)))
                .response();
        var state = response.transactionStates().get(0);
        StringBuilder text = new StringBuilder(state.transactionState());
        state.topics().forEach(topic -> text.append(' ').append(topic.topic()).append(topic.partitions()));
        return text.toString();
    }

    @Override
    public CompletableFuture<Long> nextProducerId() {
        return nextProducerId;
    }

    @Override
    public CompletableFuture<ProducerIdBlock> allocateBlock() {
        throw new UnsupportedOperationException();
    }
}
