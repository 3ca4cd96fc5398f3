package io.barnabas.simulation;

import io.barnabas.common.TopicPartition;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.memory.InMemoryMetadataStore;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.coordination.znode.ControllerEpochZNode;
import io.barnabas.coordination.znode.ControllerZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.metadata.ReplicaAssignment;
import io.barnabas.metadata.TopicAssignment;
import io.barnabas.simulation.world.EventQueue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * A controller of another kind, such as Apache's. It wins an election, writes states and assignments one by one, and dies
 * before it has told any broker. It knows nothing of standbys.
 */
final class ApacheController {
    private static final int BROKER_ID = 99;

    private final InMemoryMetadataServer server;
    private final EventQueue queue;
    private final Random random;
    private final InMemoryMetadataStore session;
    private final int epoch;
    private final Write fence;

    private ApacheController(InMemoryMetadataServer server, EventQueue queue, Node epochNode) {
        this.server = server;
        this.queue = queue;
        this.random = queue.random();
        this.session = server.connect();
        this.epoch = ControllerEpochZNode.decode(epochNode.data()) + 1;
        this.fence = Write.check(ControllerEpochZNode.PATH, epochNode.stat().version() + 1);
    }

    /** Replaces the present controller, if there is one. */
    static void takeOver(InMemoryMetadataServer server, EventQueue queue) {
        if (server.peek(ControllerZNode.PATH) == null) {
            return;
        }
        ApacheController controller = new ApacheController(server, queue, server.peek(ControllerEpochZNode.PATH));
        queue.note("an Apache controller takes over with epoch " + controller.epoch);
        controller.session.multi(List.of(
                Write.delete(ControllerZNode.PATH, MetadataStore.ANY_VERSION),
                Write.createEphemeral(ControllerZNode.PATH, ControllerZNode.encode(BROKER_ID, 0)),
                Write.setData(
                        ControllerEpochZNode.PATH,
                        ControllerEpochZNode.encode(controller.epoch),
                        MetadataStore.ANY_VERSION)));
        controller.writeLater(1 + queue.random().nextInt(8));
    }

    /** The last write comes with its death, so that a standby cannot have read it. */
    private void writeLater(int writes) {
        queue.afterMs(random.nextInt(100), "Apache's controller writes", () -> {
            List<TopicPartition> partitions = server.dump().keySet().stream()
                    .flatMap(path -> TopicPartitionZNode.ofStatePath(path).stream())
                    .toList();
            TopicPartition partition = partitions.get(random.nextInt(partitions.size()));
            if (random.nextInt(3) == 0) {
                reorderReplicas(partition);
            } else {
                changeState(partition);
            }
            if (writes > 1) {
                writeLater(writes - 1);
            } else {
                session.close();
            }
        });
    }

    private void reorderReplicas(TopicPartition partition) {
        String path = TopicZNode.path(partition.topic());
        Node node = server.peek(path);
        TopicAssignment topic = TopicZNode.decode(partition.topic(), node.data());
        Map<Integer, ReplicaAssignment> partitions = new TreeMap<>(topic.partitions());
        if (!partitions.get(partition.partition()).isBeingReassigned()) {
            List<Integer> replicas =
                    new ArrayList<>(partitions.get(partition.partition()).replicas());
            Collections.rotate(replicas, 1);
            partitions.put(partition.partition(), ReplicaAssignment.of(replicas));
            byte[] data = TopicZNode.encode(topic.withPartitions(partitions));
            session.multi(List.of(fence, Write.setData(path, data, node.stat().version())));
        }
    }

    /** Elects any in-sync replica, unless one has failed or restarted. Those are left to the next controller. */
    private void changeState(TopicPartition partition) {
        String path = TopicPartitionZNode.statePath(partition);
        Node node = server.peek(path);
        LeaderAndIsr now = TopicPartitionZNode.decode(
                        partition, node.data(), node.stat().version())
                .leaderAndIsr();
        boolean undisturbed = now.isr().stream()
                .map(id -> server.peek(BrokerIdZNode.path(id)))
                .allMatch(broker ->
                        broker != null && broker.stat().czxid() < node.stat().mzxid());
        if (undisturbed && now.hasLeader()) {
            LeaderAndIsr next =
                    now.newLeader(now.isr().get(random.nextInt(now.isr().size())));
            byte[] data = TopicPartitionZNode.encode(new PartitionRegistration(next, epoch));
            session.multi(List.of(fence, Write.setData(path, data, node.stat().version())));
        }
    }
}
