package io.barnabas.coordination.controller;

import io.barnabas.common.TopicPartition;
import io.barnabas.controller.ControllerRecord;
import io.barnabas.controller.ControllerRecord.Persisted;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.znode.DeleteTopicsZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionRegistration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The state of the store after the records of a decision could not be written. Any of their transactions may have been applied. Only the
 * znodes that they touch are read.
 */
final class FailedWrite {
    /** How the controller goes on. */
    enum Remedy {
        /** The decision is still valid: write the {@link #unwritten} records. */
        WRITE_THE_REST,
        /** Somebody else has written a state: take over the {@link #states}, and decide the event again. */
        DECIDE_AGAIN,
        /** Somebody else has created or deleted a state, or has written one while more than states was half written. */
        READ_EVERYTHING
    }

    private final List<Persisted> unwritten = new ArrayList<>();
    private final Map<TopicPartition, PartitionRegistration> states = new TreeMap<>();
    private boolean conflict;
    private boolean unexpected;

    /** Whether the records write more than the states show: assignments or eligible replicas. */
    private boolean writesMore;

    private FailedWrite(List<Persisted> records, Map<String, Node> nodes) {
        for (Persisted record : records) {
            Node node = nodes.get(path(record));
            if (record instanceof ControllerRecord.PartitionCreated created) {
                if (node == null) {
                    unwritten.add(record);
                } else {
                    unexpected |= !isWritten(
                            created.partition(), node, created.registration(), LeaderAndIsr.INITIAL_PARTITION_EPOCH);
                }
            } else if (record instanceof ControllerRecord.PartitionChanged changed) {
                onChange(changed, node);
                writesMore |= changed.eligible() != null;
            } else if (!(record instanceof ControllerRecord.TopicRemoved) || node != null) {
                // These writes can be repeated. But without its mark, a topic of that name would be a new one.
                unwritten.add(record);
                writesMore |= record instanceof ControllerRecord.AssignmentChanged;
            }
        }
    }

    /**
     * Reads the znodes that the records touch, and compares them with the records.
     *
     * @param thread decodes the znodes and completes the result
     */
    static CompletableFuture<FailedWrite> read(MetadataStore store, List<Persisted> records, Executor thread) {
        List<String> paths = records.stream()
                .map(FailedWrite::path)
                .filter(path -> !path.isEmpty())
                .toList();
        return store.getAll(paths)
                .thenApplyAsync(
                        found -> {
                            Map<String, Node> nodes = new HashMap<>();
                            for (int i = 0; i < paths.size(); i++) {
                                String path = paths.get(i);
                                found.get(i).ifPresent(node -> nodes.put(path, node));
                            }
                            return new FailedWrite(records, nodes);
                        },
                        thread);
    }

    /** The znode that shows whether a record has been written; empty if that does not matter. */
    private static String path(Persisted record) {
        if (record instanceof ControllerRecord.PartitionCreated created) {
            return TopicPartitionZNode.statePath(created.partition());
        }
        if (record instanceof ControllerRecord.PartitionChanged changed) {
            return TopicPartitionZNode.statePath(changed.partition());
        }
        return record instanceof ControllerRecord.TopicRemoved removed ? DeleteTopicsZNode.path(removed.topic()) : "";
    }

    private void onChange(ControllerRecord.PartitionChanged changed, @Nullable Node node) {
        int basedOn = changed.registration().leaderAndIsr().partitionEpoch();
        if (node == null) {
            unexpected = true;
        } else if (node.stat().version() == basedOn) {
            unwritten.add(changed);
        } else {
            conflict |= !isWritten(changed.partition(), node, changed.registration(), basedOn + 1);
        }
    }

    private boolean isWritten(TopicPartition partition, Node node, PartitionRegistration wanted, int partitionEpoch) {
        PartitionRegistration found = TopicsMirror.decodeState(partition, node);
        states.put(partition, found);
        return found.equals(wanted.withPartitionEpoch(partitionEpoch));
    }

    Remedy remedy() {
        if (unexpected || (conflict && writesMore)) {
            return Remedy.READ_EVERYTHING;
        }
        return conflict ? Remedy.DECIDE_AGAIN : Remedy.WRITE_THE_REST;
    }

    List<Persisted> unwritten() {
        return unwritten;
    }

    /** The states that have changed in the store, whoever wrote them. */
    Map<TopicPartition, PartitionRegistration> states() {
        return states;
    }
}
