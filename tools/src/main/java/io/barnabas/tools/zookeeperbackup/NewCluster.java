package io.barnabas.tools.zookeeperbackup;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.coordination.znode.ExtraTopicConfigZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.coordination.zookeeper.ClusterZnodes;
import io.barnabas.coordination.zookeeper.ZooKeeperConfig;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.ReplicaAssignment;
import io.barnabas.metadata.TopicAssignment;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.TopicConfigDef;
import io.barnabas.tools.Problem;
import io.barnabas.tools.Report;
import io.barnabas.tools.TerseException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Makes the znodes of a cluster whose logs {@code kafka-backup.sh} has restored. It treats the planned topics as a backup of ZooKeeper, so the
 * cluster gets the same epochs, elections and retention freeze as after {@code zookeeper-backup.sh --restore}.
 */
public final class NewCluster {
    private final Evidence evidence;
    private final RestorePlan plan;

    /**
     * A planned topic.
     *
     * @param replicas the brokers of each partition, the preferred leader first
     * @param endOffsets the end of each partition's log
     */
    public record Topic(
            String name,
            Uuid id,
            Map<String, String> overrides,
            Map<Integer, List<Integer>> replicas,
            List<Long> endOffsets) {}

    /**
     * Plans the znodes.
     *
     * @param inventories the files that {@link #writeInventory} has written
     * @throws TerseException unless each broker has exactly its planned logs, complete
     */
    public NewCluster(String clusterId, Set<Integer> brokers, List<Topic> topics, List<Path> inventories, long nowMs)
            throws IOException {
        List<Inventory> read = new ArrayList<>();
        Set<Integer> missing = new TreeSet<>(brokers);
        for (Path file : inventories) {
            Inventory inventory = Inventory.read(file);
            throwIfIncomplete(file, inventory, clusterId, topics);
            missing.remove(inventory.broker().id());
            read.add(neverRan(inventory));
        }
        if (!missing.isEmpty()) {
            throw new TerseException(
                    "These brokers have no inventory: " + Evidence.ids(missing) + ". Nothing was changed.",
                    "--restore-broker writes the inventory when the broker's logs are complete.");
        }
        RestorePlan saved = new RestorePlan(Backup.NONE);
        topics.forEach(topic -> put(topic, saved));
        Backup backup = new Backup(new Backup.Header(clusterId, 0, brokers), saved.znodes());
        evidence = Evidence.of(backup, read, brokers, Set.of(), nowMs);
        plan = Reconciliation.plan(evidence);
    }

    /** Writes the inventory of a stopped broker to a file. */
    public static void writeInventory(KafkaConfig broker, Path file, long nowMs) throws IOException {
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
            DiskScan.of(broker, nowMs).write(out);
        }
    }

    private static void throwIfIncomplete(Path file, Inventory inventory, String clusterId, List<Topic> topics) {
        int broker = inventory.broker().id();
        if (!inventory.broker().clusterId().equals(clusterId)) {
            throw new TerseException(file + " is of the cluster "
                    + inventory.broker().clusterId() + ", but the plan is for " + clusterId + ". Nothing was changed.");
        }
        record Log(TopicPartition name, String topicId, long end) {}
        Set<Log> planned = new HashSet<>();
        topics.forEach(topic -> topic.replicas().forEach((index, brokers) -> {
            if (brokers.contains(broker)) {
                planned.add(new Log(
                        new TopicPartition(topic.name(), index),
                        topic.id().toString(),
                        topic.endOffsets().get(index)));
            }
        }));
        Set<TopicPartition> wrong = new TreeSet<>();
        for (Inventory.Log log : inventory.logs()) {
            if (!planned.remove(new Log(log.name(), log.topicId(), log.end().offset()))) {
                wrong.add(log.name());
            }
        }
        planned.forEach(log -> wrong.add(log.name()));
        if (!wrong.isEmpty()) {
            throw new TerseException(
                    "These logs of broker " + broker + " are missing, or differ from the plan: "
                            + Report.some(List.copyOf(wrong)) + ". Nothing was changed.",
                    "run --restore-broker for that broker again.");
        }
    }

    /** The checkpoint files are from the restore. Otherwise each broker that was restored later would make this inventory look outdated. */
    private static Inventory neverRan(Inventory inventory) {
        Inventory.Broker broker = inventory.broker();
        return new Inventory(
                new Inventory.Broker(
                        broker.id(), broker.clusterId(), broker.takenMs(), 0, 0, broker.logDirs(), broker.settings()),
                inventory.logs());
    }

    private static void put(Topic topic, RestorePlan into) {
        Map<Integer, ReplicaAssignment> assignments = new HashMap<>();
        topic.replicas().forEach((index, brokers) -> assignments.put(index, ReplicaAssignment.of(brokers)));
        into.put(
                TopicZNode.path(topic.name()),
                TopicZNode.encode(new TopicAssignment(topic.name(), Optional.of(topic.id()), assignments)));
        Map<String, String> ofApache = new TreeMap<>(topic.overrides());
        ofApache.keySet().retainAll(TopicConfigDef.DEF.names());
        into.put(ConfigZNode.path(ConfigEntity.topic(topic.name())), ConfigZNode.encode(ofApache));
        Map<String, String> extras = new TreeMap<>(topic.overrides());
        extras.keySet().removeAll(ofApache.keySet());
        if (!extras.isEmpty()) {
            into.put(ExtraTopicConfigZNode.path(topic.name()), ExtraTopicConfigZNode.encode(topic.id(), extras));
        }
    }

    /** One sentence for each topic whose own settings would delete records. */
    public List<Problem> expiring() {
        return plan.problems(RestorePlan.Finding.EXPIRING);
    }

    /** Whether a broker has an authorizer that lets everybody use a topic without ACLs. */
    public boolean allowsEveryone() {
        return evidence.brokers().stream()
                .anyMatch(broker ->
                        broker.settings().hasAuthorizer() && broker.settings().allowEveryone());
    }

    /**
     * Checks that ZooKeeper has no cluster at that path, and writes the znodes if that is wanted. An interrupted call can be repeated.
     *
     * @param tls the {@code zookeeper.ssl.*} settings
     * @throws CoordinationException if it has one, or cannot be reached
     */
    public void write(String zooKeeper, Map<String, String> tls, boolean execute) {
        int timeoutMs = BackupCommand.TIMEOUT_MS;
        try (ClusterZnodes znodes =
                new ClusterZnodes(new ZooKeeperConfig(zooKeeper, timeoutMs, timeoutMs, evidence.setsAcl(), tls))) {
            znodes.throwIfNotEmpty();
            if (execute) {
                znodes.write(plan.znodes());
            }
        }
    }
}
