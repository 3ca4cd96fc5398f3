package io.barnabas.tools.topicbackup;

import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.CallOptions;
import io.barnabas.clients.admin.ListConsumerGroupOffsetsSpec;
import io.barnabas.clients.admin.ListOffsetsOptions;
import io.barnabas.clients.admin.ListTransactionsOptions;
import io.barnabas.clients.admin.OffsetSpec;
import io.barnabas.clients.admin.ProducerState;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.clients.admin.TransactionState;
import io.barnabas.clients.partition.LeaderClient;
import io.barnabas.clients.partition.PartitionTarget;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.record.RecordBatch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

/** The {@link CutSource} of a running cluster. */
final class LiveCutSource implements CutSource, AutoCloseable {
    /** Shorter than the client's own limit, because the run is saved without a cut too. */
    private static final int TIMEOUT_MS = 10_000;

    private final Admin admin;
    private final Transfer transfer;
    private final Supplier<LeaderClient> clients;
    private final Set<TopicPartition> partitions = new HashSet<>();
    private final Map<String, String> failures = new TreeMap<>();

    /** Null until the first fetch, which most runs do not need. */
    private LeaderClient client;

    LiveCutSource(
            Admin admin, Map<String, String> clientSettings, Transfer transfer, Collection<TopicDescription> topics) {
        this.admin = admin;
        this.transfer = transfer;
        this.clients = LeaderClient.factory(
                clientSettings, "", topics.stream().map(TopicDescription::name).toList());
        for (TopicDescription topic : topics) {
            if (topic.partitions().stream().anyMatch(each -> each.leader() == null)) {
                failures.put(topic.name(), "A partition was offline.");
            } else {
                topic.partitions().forEach(each -> partitions.add(new TopicPartition(topic.name(), each.partition())));
            }
        }
    }

    @Override
    public Map<TopicPartition, Long> starts() throws InterruptedException {
        return list(OffsetSpec.EARLIEST, false);
    }

    @Override
    public Map<TopicPartition, Long> highWatermarks() throws InterruptedException {
        return list(OffsetSpec.LATEST, false);
    }

    @Override
    public Map<TopicPartition, Long> lastStableOffsets() throws InterruptedException {
        return list(OffsetSpec.LATEST, true);
    }

    private Map<TopicPartition, Long> list(OffsetSpec spec, boolean isCommitted) throws InterruptedException {
        Map<TopicPartition, OffsetSpec> specs = new HashMap<>();
        partitions.forEach(partition -> specs.put(partition, spec));
        Map<TopicPartition, Long> offsets = new HashMap<>();
        await(admin.listOffsets(specs, new ListOffsetsOptions(isCommitted, TIMEOUT_MS)))
                .forEach((partition, found) -> offsets.put(partition, found.offset()));
        return offsets;
    }

    @Override
    public Map<TopicPartition, List<ProducerState>> producers() throws InterruptedException {
        return await(admin.describeProducers(List.copyOf(partitions), new CallOptions(TIMEOUT_MS)));
    }

    private <T> Map<TopicPartition, T> await(Map<TopicPartition, CompletableFuture<T>> responses)
            throws InterruptedException {
        Map<TopicPartition, T> values = new HashMap<>();
        for (var response : responses.entrySet()) {
            try {
                values.put(response.getKey(), response.getValue().get());
            } catch (ExecutionException e) {
                failures.putIfAbsent(response.getKey().topic(), Source.reasonOf(e.getCause()));
            }
        }
        partitions.removeIf(partition -> failures.containsKey(partition.topic()));
        values.keySet().retainAll(partitions);
        return values;
    }

    @Override
    public Map<Long, TransactionState> states(Set<Long> producerIds) throws ExecutionException, InterruptedException {
        Map<Long, TransactionState> states = new HashMap<>();
        if (!producerIds.isEmpty()) {
            admin.listTransactions(new ListTransactionsOptions(Set.of(), producerIds, -1)).get().values().stream()
                    .flatMap(List::stream)
                    .forEach(each -> states.put(each.producerId(), each.state()));
        }
        return states;
    }

    @Override
    public Map<TopicPartition, Map<String, SavedPartition.Commit>> offsets()
            throws ExecutionException, InterruptedException {
        List<String> problems = new ArrayList<>();
        var offsets = new Source(admin, new TreeMap<>()).groupOffsets(Map.of(), problems::add);
        if (!problems.isEmpty()) {
            throw new ExecutionException(new IllegalStateException(problems.get(0)));
        }
        return offsets;
    }

    @Override
    public Map<TopicPartition, Map<String, SavedPartition.Commit>> stableOffsets(Set<String> groups)
            throws ExecutionException, InterruptedException {
        Map<String, ListConsumerGroupOffsetsSpec> specs = new HashMap<>();
        groups.forEach(group -> specs.put(group, ListConsumerGroupOffsetsSpec.ALL));
        Map<TopicPartition, Map<String, SavedPartition.Commit>> offsets = new HashMap<>();
        for (var group : admin.listConsumerGroupOffsets(specs, true).entrySet()) {
            group.getValue().get().forEach((partition, commit) -> {
                if (commit != null) {
                    offsets.computeIfAbsent(partition, first -> new TreeMap<>())
                            .put(group.getKey(), new SavedPartition.Commit(commit.offset(), commit.metadata()));
                }
            });
        }
        return offsets;
    }

    @Override
    public Iterable<RecordBatch> fetch(TopicPartition partition, long offset) throws InterruptedException {
        if (client == null) {
            client = clients.get();
        }
        try {
            PartitionData response =
                    new RetryingLeader(client, PartitionTarget.byName(partition)).fetch(offset, -1, false);
            transfer.count(response.records() == null ? 0 : response.records().sizeInBytes());
            return Leader.batches(response);
        } catch (ApiException e) {
            failures.putIfAbsent(partition.topic(), Source.reasonOf(e));
            return List.of();
        }
    }

    @Override
    public Map<String, String> failures() {
        return failures;
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
        }
    }
}
