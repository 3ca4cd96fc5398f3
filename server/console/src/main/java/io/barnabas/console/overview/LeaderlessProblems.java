package io.barnabas.console.overview;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.message.OffsetForLeaderEpochResponseData;
import io.barnabas.console.page.Commands;
import io.barnabas.console.page.Problem;
import io.barnabas.controller.ElectionAdvice;
import io.barnabas.diagnosis.LeaderlessPartition;
import io.barnabas.metadata.LogEnd;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.server.link.BrokerClient;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/** Asks ZooKeeper and the replicas why partitions have no leader. */
final class LeaderlessProblems {
    private static final int MAX_VERSION = 4;
    private static final long ZOOKEEPER_TIMEOUT_MS = 2_000;

    private final BrokerClient brokers;
    private final Function<LeaderlessPartition, CompletableFuture<Optional<LeaderlessPartition.Stored>>> zooKeeper;

    LeaderlessProblems(
            BrokerClient brokers,
            Function<LeaderlessPartition, CompletableFuture<Optional<LeaderlessPartition.Stored>>> zooKeeper) {
        this.brokers = brokers;
        this.zooKeeper = zooKeeper;
    }

    /** One problem for each of the first partitions. Blocks for some seconds if a broker or ZooKeeper does not answer. */
    List<Problem> find(MetadataImage metadata, Stream<TopicPartition> partitions, Commands commands) {
        List<CompletableFuture<Problem>> problems = partitions
                .limit(ElectionAdvice.MAX_PARTITIONS)
                .map(name -> explain(describe(metadata, name), commands))
                .toList();
        return problems.stream().map(CompletableFuture::join).toList();
    }

    private static LeaderlessPartition describe(MetadataImage metadata, TopicPartition name) {
        PartitionImage state = metadata.partition(name);
        List<Integer> online = state.replicas().stream()
                .filter(id -> metadata.brokers().containsKey(id)
                        && !state.offlineReplicas().contains(id))
                .toList();
        return new LeaderlessPartition(
                name, state.leaderEpoch(), state.replicas(), state.isr(), online, metadata.controllerId());
    }

    private CompletableFuture<Problem> explain(LeaderlessPartition partition, Commands commands) {
        List<CompletableFuture<LogEnd>> ends =
                partition.online().stream().map(id -> logEnd(id, partition)).toList();
        return zooKeeper
                .apply(partition)
                .exceptionally(failure -> Optional.empty())
                .completeOnTimeout(Optional.empty(), ZOOKEEPER_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .thenCombine(Futures.all(ends), (stored, answered) -> {
                    ElectionAdvice advice = ElectionAdvice.of(
                            partition,
                            stored.orElse(null),
                            ends.stream()
                                    .map(CompletableFuture::join)
                                    .filter(Objects::nonNull)
                                    .toList());
                    return new Problem(
                            true,
                            advice.title(),
                            String.join(" ", advice.lines()),
                            advice.offersUncleanElection()
                                    ? commands.of("kafka-leader-election", ElectionAdvice.uncleanArguments(partition))
                                    : commands.of(
                                            "kafka-topics",
                                            "--describe --topic "
                                                    + partition.name().topic()));
                });
    }

    /** The result is null if the broker does not tell. */
    private CompletableFuture<LogEnd> logEnd(int brokerId, LeaderlessPartition partition) {
        return brokers.send(
                        brokerId,
                        LogEnd.query(Map.of(partition.name(), partition.leaderEpoch())),
                        MAX_VERSION,
                        (OffsetForLeaderEpochResponseData response) ->
                                LogEnd.fromResponse(brokerId, response).get(partition.name()))
                .exceptionally(failure -> null);
    }
}
