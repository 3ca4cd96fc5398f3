package io.barnabas.tools.zookeeperbackup;

import static io.barnabas.tools.zookeeperbackup.Fixtures.CLUSTER;
import static io.barnabas.tools.zookeeperbackup.Fixtures.SETTINGS;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.coordination.zookeeper.Znode;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.ReplicaAssignment;
import io.barnabas.metadata.TopicAssignment;
import io.barnabas.tools.TerseException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The base of tests that make a plan from a backup and inventories. Without saved znodes it is a rebuild. */
abstract class RestorePlanFixture {

    static final long NOW = 1_800_000_000_000L;
    static final Uuid OTHER_ID = new Uuid(2, 2);
    static final TopicPartition T0 = new TopicPartition("t", 0);

    final SortedMap<String, Znode> saved = new TreeMap<>();
    final List<Inventory> inventories = new ArrayList<>();
    final Set<Integer> lost = new HashSet<>();
    RestorePlan plan;

    void assertRefused(String text) {
        String message = assertThrows(TerseException.class, this::plan).getMessage();
        assertTrue(message.contains(text), message);
    }

    void saveTopic(Map<String, String> configs, ReplicaAssignment... partitions) {
        Fixtures.topic("t", configs, List.of(partitions)).forEach(this::save);
    }

    void save(String path, byte[] data) {
        saved.put(path, Znode.of(path, data));
    }

    void disk(int broker, Inventory.Log... logs) {
        inventories.add(Fixtures.inventory(broker, NOW, SETTINGS, List.of(logs)));
    }

    void plan() {
        Backup backup =
                saved.isEmpty() ? Backup.NONE : new Backup(new Backup.Header(CLUSTER, NOW - 1_000, Set.of()), saved);
        plan = Reconciliation.plan(Evidence.of(backup, inventories, Set.of(), lost, NOW));
    }

    boolean has(String path) {
        return plan.znodes().containsKey(path);
    }

    byte[] data(String path) {
        return plan.znodes().get(path).data();
    }

    TopicAssignment topic(String name) {
        return TopicZNode.decode(name, data(TopicZNode.path(name)));
    }

    LeaderAndIsr state(TopicPartition partition) {
        return TopicPartitionZNode.decode(partition, data(TopicPartitionZNode.statePath(partition)), 0)
                .leaderAndIsr();
    }

    Map<String, String> configs(String topic) {
        return ConfigZNode.decode(ConfigEntity.topic(topic), data("/config/topics/" + topic));
    }
}
