package io.barnabas.tools.zookeeperbackup;

import io.barnabas.common.Uuid;
import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.ReplicaAssignment;
import io.barnabas.metadata.TopicAssignment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds inventories and znodes for tests. */
final class Fixtures {

    static final String CLUSTER = "cluster-a";
    static final Uuid ID = new Uuid(1, 1);

    static final Map<String, Inventory.InternalTopic> INTERNAL =
            Map.of("__consumer_offsets", new Inventory.InternalTopic(5, Map.of("cleanup.policy", "compact")));

    static final long DAY_MS = 86_400_000;
    static final long CHECK_MS = 300_000;

    static final Map<String, String> DEFAULTS = Map.of(
            "cleanup.policy", "delete",
            "retention.ms", "604800000",
            "retention.bytes", "-1",
            "min.cleanable.dirty.ratio", "0.5");

    static final Inventory.Settings SETTINGS = settings(false, false);
    static final Inventory.Content NO_RECORDS = new Inventory.Content(60_000, Long.MAX_VALUE, 0, List.of(), List.of());

    private Fixtures() {}

    static Inventory.Log log(String topic, int partition, int lastEpoch, long endOffset) {
        return log(topic, partition, ID, new Inventory.End(endOffset, lastEpoch, lastEpoch, -1));
    }

    static Inventory.Log log(String topic, int partition, Uuid id, Inventory.End end) {
        return new Inventory.Log(topic, partition, id.toString(), end, false, false, NO_RECORDS, null);
    }

    /** Returns the log of a topic's first partition, with these segments. */
    static Inventory.Log log(String topic, boolean compacted, Inventory.Segment... segments) {
        var content = new Inventory.Content(0, segments[0].newestMs(), 0, List.of(segments), List.of());
        return new Inventory.Log(
                topic, 0, ID.toString(), new Inventory.End(1, 0, 0, -1), false, compacted, content, null);
    }

    /** Returns a segment that was written at the time of its records. */
    static Inventory.Segment segment(long bytes, long timeMs) {
        return new Inventory.Segment(bytes, timeMs, timeMs, false);
    }

    static Inventory.Settings settings(boolean setAcl, boolean allowsEveryone) {
        return new Inventory.Settings(2, 1000, setAcl, allowsEveryone, allowsEveryone, INTERNAL, DEFAULTS, CHECK_MS);
    }

    /** Returns the inventory of a Barnabas broker. */
    static Inventory inventory(int id, long takenMs, Inventory.Settings settings, List<Inventory.Log> logs) {
        return new Inventory(new Inventory.Broker(id, CLUSTER, takenMs, 0, 77, List.of("/data"), settings), logs);
    }

    /** Returns the znodes of a topic with the id {@link #ID}, by path. */
    static Map<String, byte[]> topic(String name, Map<String, String> configs, List<ReplicaAssignment> partitions) {
        Map<Integer, ReplicaAssignment> byIndex = new HashMap<>();
        partitions.forEach(each -> byIndex.put(byIndex.size(), each));
        return Map.of(
                TopicZNode.path(name),
                TopicZNode.encode(new TopicAssignment(name, Optional.of(ID), byIndex)),
                ConfigZNode.path(ConfigEntity.topic(name)),
                ConfigZNode.encode(configs));
    }

    static ReplicaAssignment on(Integer... brokers) {
        return ReplicaAssignment.of(List.of(brokers));
    }
}
