import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.coordination.znode.ClusterIdZNode;
import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.coordination.znode.ControllerEpochZNode;
import io.barnabas.coordination.znode.ExportCheckZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.metadata.ReplicaAssignment;
import io.barnabas.metadata.TopicAssignment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;

/**
 * Writes the znodes of a stopped cluster with 200 brokers, and topics of 10 partitions with 3 replicas. Arguments: ZooKeeper, partitions.
 * With "checks" for the second, it writes what the check of each machine leaves for an export.
 */
public class StoppedZnodes {
    private static final int BROKERS = 200;
    private static final int TOPIC_PARTITIONS = 10;
    private static final List<Op> WRITES = new ArrayList<>();

    public static void main(String[] args) throws Exception {
        try (ZooKeeper zooKeeper = new ZooKeeper(args[0], 30_000, event -> {})) {
            if (args[1].equals("checks")) {
                for (int broker = 0; broker < BROKERS; broker++) {
                    create(
                            ExportCheckZNode.path(broker),
                            ControllerEpochZNode.encode(ControllerEpochZNode.INITIAL_EPOCH));
                }
                zooKeeper.multi(WRITES);
                return;
            }
            ExportCheckZNode.FOLDERS.forEach(path -> create(path, null));
            List.of("/cluster", "/brokers", "/brokers/ids", TopicZNode.PARENT, "/config", "/config/topics")
                    .forEach(path -> create(path, null));
            create(ClusterIdZNode.PATH, ClusterIdZNode.encode(Uuid.randomUuid().toString()));
            for (int first = 0; first < Integer.parseInt(args[1]); first += TOPIC_PARTITIONS) {
                createTopic(first);
                // ZooKeeper keeps its last 500 transactions in memory, so large ones would exhaust its heap.
                if (WRITES.size() > 100) {
                    zooKeeper.multi(WRITES);
                    WRITES.clear();
                }
            }
            zooKeeper.multi(WRITES);
        }
    }

    private static void createTopic(int first) {
        String topic = "topic-" + first;
        Map<Integer, ReplicaAssignment> partitions = new HashMap<>();
        for (int i = 0; i < TOPIC_PARTITIONS; i++) {
            int leader = first + i;
            partitions.put(
                    i, ReplicaAssignment.of(List.of(leader % BROKERS, (leader + 1) % BROKERS, (leader + 2) % BROKERS)));
        }
        create(
                TopicZNode.path(topic),
                TopicZNode.encode(new TopicAssignment(topic, Optional.of(Uuid.randomUuid()), partitions)));
        create(ConfigZNode.path(ConfigEntity.topic(topic)), ConfigZNode.encode(Map.of("retention.ms", "86400000")));
        create(TopicPartitionZNode.partitionsPath(topic), null);
        partitions.forEach((index, assignment) -> {
            TopicPartition partition = new TopicPartition(topic, index);
            LeaderAndIsr state = new LeaderAndIsr(LeaderAndIsr.NO_LEADER, assignment.replicas());
            create(TopicPartitionZNode.partitionPath(partition), null);
            create(
                    TopicPartitionZNode.statePath(partition),
                    TopicPartitionZNode.encode(new PartitionRegistration(state, 1)));
        });
    }

    private static void create(String path, byte[] data) {
        WRITES.add(Op.create(path, data, OPEN_ACL_UNSAFE, PERSISTENT));
    }
}
