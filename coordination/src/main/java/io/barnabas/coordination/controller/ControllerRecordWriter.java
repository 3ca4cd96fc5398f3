package io.barnabas.coordination.controller;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.controller.ControllerRecord;
import io.barnabas.controller.ControllerRecord.Persisted;
import io.barnabas.coordination.store.AssignmentWriter;
import io.barnabas.coordination.store.FencedStore;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.MetadataStoreException;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.coordination.znode.DeleteTopicsZNode;
import io.barnabas.coordination.znode.EligibleReplicasZNode;
import io.barnabas.coordination.znode.ExtraTopicConfigZNode;
import io.barnabas.coordination.znode.IsrChangeNotificationZNode;
import io.barnabas.coordination.znode.LogDirEventNotificationZNode;
import io.barnabas.coordination.znode.PreferredReplicaElectionZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.coordination.znode.UncleanStartZNode;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.EligibleReplicas;
import io.barnabas.metadata.ReplicaAssignment;
import io.barnabas.metadata.TopicAssignment;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Writes the controller's records. The version of {@code /controller_epoch} fences every transaction. Many records share a
 * transaction, and transactions are pipelined, so a thousand partitions need only a few concurrent requests.
 */
final class ControllerRecordWriter {
    /** Records per transaction. With at most 1,000 bytes each, they stay well below the server's request limit. */
    private static final int RECORDS_PER_MULTI = 300;

    private final MetadataStore store;
    private final FencedStore fenced;
    private final AssignmentWriter assignments;

    ControllerRecordWriter(MetadataStore store, FencedStore fenced) {
        this.store = store;
        this.fenced = fenced;
        this.assignments = new AssignmentWriter(fenced);
    }

    /**
     * Writes the records, and completes when all are in the store. If it fails, some may still be there. Assignments are written first, so
     * that no state refers to a reassignment that the topic does not contain.
     *
     * @param tracked the partitions that have a znode with eligible replicas
     */
    CompletableFuture<Void> write(List<Persisted> records, Set<TopicPartition> tracked) {
        Writes writes = new Writes(tracked);
        records.forEach(record -> record.accept(writes));
        return writes.moves.isEmpty()
                ? writes.writeOthers()
                : Futures.all(writes.moves).thenCompose(nothing -> writes.writeOthers());
    }

    /** The writes of one decision. Those of assignments start at once, the others with {@link #writeOthers}. */
    private final class Writes implements Persisted.Visitor {
        private final List<CompletableFuture<?>> moves = new ArrayList<>();
        private final List<Supplier<CompletableFuture<?>>> others = new ArrayList<>();
        private final List<ControllerRecord.PartitionCreated> created = new ArrayList<>();

        /** The writes of each changed partition, which share a transaction. */
        private final List<List<Write>> changes = new ArrayList<>();

        private final Set<TopicPartition> tracked;

        Writes(Set<TopicPartition> tracked) {
            this.tracked = tracked;
        }

        @Override
        public void on(ControllerRecord.PartitionCreated record) {
            created.add(record);
        }

        @Override
        public void on(ControllerRecord.PartitionChanged record) {
            changes.add(change(record, tracked.contains(record.partition())));
        }

        @Override
        public void on(ControllerRecord.TopicRemoved record) {
            List<String> eligible = tracked.stream()
                    .filter(partition -> partition.topic().equals(record.topic()))
                    .map(EligibleReplicasZNode::path)
                    .toList();
            StoreFutures.chunks(eligible, RECORDS_PER_MULTI).forEach(this::delete);
            others.add(() -> removeTopic(record.topic()));
        }

        @Override
        public void on(ControllerRecord.TopicDeletionRefused record) {
            others.add(() -> fenced.deleteTree(DeleteTopicsZNode.path(record.topic())));
        }

        @Override
        public void on(ControllerRecord.AssignmentChanged record) {
            moves.add(assignments.change(record.topic(), record.partitions()));
        }

        @Override
        public void on(ControllerRecord.LegacyReassignmentsDropped record) {
            others.add(() -> assignments.dropLegacy(record.partitions()));
        }

        @Override
        public void on(ControllerRecord.LegacyElectionsHeld record) {
            delete(List.of(PreferredReplicaElectionZNode.PATH));
        }

        @Override
        public void on(ControllerRecord.NotificationsHandled record) {
            StoreFutures.chunks(paths(record), RECORDS_PER_MULTI).forEach(this::delete);
        }

        private void delete(List<String> paths) {
            others.add(() -> fenced.deleteLeniently(paths));
        }

        CompletableFuture<Void> writeOthers() {
            List<CompletableFuture<?>> writes = new ArrayList<>();
            others.forEach(write -> writes.add(write.get()));
            writes.add(createPartitions(created));
            StoreFutures.chunks(changes, RECORDS_PER_MULTI)
                    .forEach(chunk -> writes.add(
                            writeStates(chunk.stream().flatMap(List::stream).toList())));
            return Futures.all(writes);
        }
    }

    private static List<String> paths(ControllerRecord.NotificationsHandled handled) {
        return handled.names().stream()
                .map(name -> switch (handled.kind()) {
                    case ISR_CHANGE -> IsrChangeNotificationZNode.path(name);
                    case LOG_DIR_EVENT -> LogDirEventNotificationZNode.path(name);
                    case UNCLEAN_START -> UncleanStartZNode.path(name);
                })
                .toList();
    }

    /** Returns the error for the client if the topic's znode would be too large with these replicas. */
    Optional<ApiException> refusal(String topic, Map<Integer, ReplicaAssignment> partitions) {
        // All ids have the same length.
        byte[] data = TopicZNode.encode(new TopicAssignment(topic, Optional.of(Uuid.ZERO_UUID), partitions));
        return store.refusal(
                List.of(fenced.fence(), Write.setData(TopicZNode.path(topic), data, MetadataStore.ANY_VERSION)));
    }

    /** Assigns an id to a topic that was created without one (KIP-516). */
    CompletableFuture<TopicAssignment> assignTopicId(TopicAssignment topic, int version, Uuid topicId) {
        TopicAssignment identified = topic.withTopicId(topicId);
        return fenced.multi(
                        List.of(Write.setData(TopicZNode.path(topic.topic()), TopicZNode.encode(identified), version)))
                .thenApply(nothing -> identified);
    }

    private static List<Write> change(ControllerRecord.PartitionChanged record, boolean tracked) {
        Write state = Write.setData(
                TopicPartitionZNode.statePath(record.partition()),
                TopicPartitionZNode.encode(record.registration()),
                record.registration().leaderAndIsr().partitionEpoch());
        EligibleReplicas eligible = record.eligible();
        if (eligible == null && !tracked) {
            return List.of(state);
        }
        // Any version: the version of the state protects both.
        String path = EligibleReplicasZNode.path(record.partition());
        if (eligible == null) {
            return List.of(state, Write.delete(path, MetadataStore.ANY_VERSION));
        }
        byte[] data = EligibleReplicasZNode.encode(eligible);
        return List.of(
                state, tracked ? Write.setData(path, data, MetadataStore.ANY_VERSION) : Write.create(path, data));
    }

    /**
     * Writes partition states in one transaction. A znode of eligible replicas that cannot be deleted must not hold up the state. It is
     * invalid as soon as the state is written without it, and is overwritten when it is needed again. Each further attempt has one obstacle
     * less.
     */
    private CompletableFuture<Void> writeStates(List<Write> writes) {
        return fenced.multi(writes).exceptionallyCompose(thrown -> {
            List<Write> next = new ArrayList<>(writes);
            if (Futures.cause(thrown) instanceof MetadataStoreException failure) {
                String path = failure.path();
                if (failure.code() == Code.NODE_EXISTS) {
                    next.replaceAll(write -> write instanceof Write.Create create
                                    && create.path().equals(path)
                            ? Write.setData(path, create.data(), MetadataStore.ANY_VERSION)
                            : write);
                } else if (failure.code() == Code.NOT_EMPTY) {
                    FencedStore.warnOfLeftover(failure);
                    next.remove(Write.delete(path, MetadataStore.ANY_VERSION));
                }
            }
            return next.equals(writes) ? CompletableFuture.failedFuture(thrown) : writeStates(next);
        });
    }

    private CompletableFuture<Void> createPartitions(List<ControllerRecord.PartitionCreated> created) {
        if (created.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        Set<String> topics = new LinkedHashSet<>();
        created.forEach(r -> topics.add(r.partition().topic()));
        List<CompletableFuture<?>> writes = new ArrayList<>();
        topics.forEach(topic -> writes.add(fenced.createFolder(TopicPartitionZNode.partitionsPath(topic))));
        for (List<ControllerRecord.PartitionCreated> chunk : StoreFutures.chunks(created, RECORDS_PER_MULTI)) {
            List<Write> creates = new ArrayList<>();
            chunk.forEach(r -> creates.addAll(createPartition(r)));
            writes.add(fenced.multi(creates)
                    .exceptionallyCompose(thrown ->
                            // An interrupted controller left a partition without a state. Create one by one.
                            MetadataStoreException.codeOf(thrown) == Code.NODE_EXISTS
                                    ? createOneByOne(chunk)
                                    : CompletableFuture.failedFuture(thrown)));
        }
        return Futures.all(writes);
    }

    private static List<Write> createPartition(ControllerRecord.PartitionCreated record) {
        TopicPartition partition = record.partition();
        return List.of(
                Write.create(TopicPartitionZNode.partitionPath(partition), null),
                Write.create(
                        TopicPartitionZNode.statePath(partition), TopicPartitionZNode.encode(record.registration())));
    }

    private CompletableFuture<Void> createOneByOne(List<ControllerRecord.PartitionCreated> created) {
        List<CompletableFuture<?>> writes = new ArrayList<>();
        for (ControllerRecord.PartitionCreated record : created) {
            writes.add(fenced.createFolder(TopicPartitionZNode.partitionPath(record.partition())));
            writes.add(fenced.multi(createPartition(record).subList(1, 2)));
        }
        return Futures.all(writes);
    }

    private CompletableFuture<Void> removeTopic(String topic) {
        return StoreFutures.orElse(
                        store.children(TopicPartitionZNode.partitionsPath(topic)), Code.NO_NODE, List.<String>of())
                .thenCompose(names -> {
                    List<CompletableFuture<?>> deletes = new ArrayList<>();
                    for (List<String> chunk : StoreFutures.chunks(names, RECORDS_PER_MULTI)) {
                        List<String> paths = new ArrayList<>();
                        for (String name : chunk) {
                            String partition = TopicPartitionZNode.partitionsPath(topic) + "/" + name;
                            paths.addAll(List.of(partition + "/state", partition));
                        }
                        deletes.add(fenced.delete(paths));
                    }
                    // The deletion mark is removed last, so that an interrupted deletion is resumed.
                    String config = ConfigZNode.path(ConfigEntity.topic(topic));
                    String mark = DeleteTopicsZNode.path(topic);
                    CompletableFuture<Void> last = removeExtraConfigs(topic)
                            .thenCompose(nothing -> fenced.delete(List.of(
                                    TopicPartitionZNode.partitionsPath(topic), TopicZNode.path(topic), config, mark)));
                    deletes.add(last);
                    // Some znodes may be missing, or have foreign children.
                    return Futures.all(deletes)
                            .exceptionallyCompose(
                                    thrown -> FencedStore.isObstacle(thrown) && last.isCompletedExceptionally()
                                            ? fenced.deleteTree(config)
                                                    .thenCompose(nothing -> fenced.deleteTree(TopicZNode.path(topic)))
                                                    .thenCompose(nothing -> fenced.deleteTree(mark))
                                            : CompletableFuture.failedFuture(thrown));
                });
    }

    /** Deletes the znode with a topic's extra settings. Checks first whether it exists, because few topics have one. */
    private CompletableFuture<Void> removeExtraConfigs(String topic) {
        String path = ExtraTopicConfigZNode.path(topic);
        return store.exists(path, null)
                .thenCompose(found -> found.isPresent()
                        ? fenced.deleteLeniently(List.of(path))
                        : CompletableFuture.completedFuture(null));
    }
}
