package io.barnabas.simulation.invariant;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.ControllerZNode;
import io.barnabas.coordination.znode.EligibleReplicasZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.TopicAssignment;
import io.barnabas.partition.Leader;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.disk.LogFiles;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Records what happened, for the invariants. It changes nothing in the cluster. */
public final class Histories {
    private static final Pattern TOPIC = Pattern.compile("/brokers/topics/([^/]+)");
    private static final Pattern STATE = Pattern.compile("/brokers/topics/([^/]+)/partitions/(\\d+)/state");

    private final List<SimBroker> brokers;
    private final InMemoryMetadataServer store;
    private final Map<String, PartitionHistory> partitions = new TreeMap<>();
    private final Map<String, TopicAssignment> topics = new TreeMap<>();
    private final int minIsr;
    private final boolean electsUncleanly;
    private int forgiven;
    private boolean apacheControls;
    private boolean hasApacheControlled;

    /** @param settings the settings of all brokers */
    public Histories(List<SimBroker> brokers, InMemoryMetadataServer store, Map<String, String> settings) {
        this.brokers = brokers;
        this.store = store;
        this.minIsr = Integer.parseInt(settings.get("min.insync.replicas"));
        this.electsUncleanly = Boolean.parseBoolean(settings.get("unclean.leader.election.enable"));
    }

    int minIsr() {
        return minIsr;
    }

    /** The transaction log and the metadata of the tier have a setting of their own that forbids it. */
    boolean mayElectUncleanly(PartitionHistory history) {
        return electsUncleanly
                && !history.partition.topic().equals(InternalTopics.TRANSACTION_STATE)
                && !TierLedger.isMetadata(history.partition);
    }

    boolean hasApacheControlled() {
        return hasApacheControlled;
    }

    InMemoryMetadataServer store() {
        return store;
    }

    List<SimBroker> brokers() {
        return brokers;
    }

    /** Topics as ZooKeeper has them now, by name. */
    public Map<String, TopicAssignment> topics() {
        return topics;
    }

    Collection<PartitionHistory> all() {
        return partitions.values();
    }

    /** Returns the number of partitions that were allowed to lose records. */
    public int forgiven() {
        return forgiven;
    }

    /** Returns the number of partitions so far, also those of deleted topics. */
    public int partitions() {
        return partitions.size();
    }

    /** Returns the number of tombstones that compaction has dropped, and with them their keys. */
    public int droppedTombstones() {
        return all().stream()
                .mapToInt(history -> history.droppedTombstones.size())
                .sum();
    }

    PartitionHistory of(Uuid topicId, TopicPartition partition) {
        return partitions.computeIfAbsent(
                topicId + "/" + partition.partition(), key -> new PartitionHistory(topicId, partition));
    }

    /** Returns the history of the partition in the current topic of that name, or null. */
    public PartitionHistory of(TopicPartition partition) {
        TopicAssignment topic = topics.get(partition.topic());
        return topic == null || topic.topicId().isEmpty()
                ? null
                : of(topic.topicId().get(), partition);
    }

    /** The deletion of the partition's topic is requested next. Its replicas then lose their records in any order. */
    public void onDeleting(TopicPartition partition) {
        of(partition).isDeleted = true;
        of(partition).forgiven = true;
    }

    /** Names a partition of an existing topic as Kafka 4's groups do. */
    public PartitionId id(TopicPartition partition) {
        return new PartitionId(topics.get(partition.topic()).topicId().orElseThrow(), partition.partition());
    }

    /** Whether a coordinator may have lost state that it had acknowledged. */
    public boolean areInternalTopicsForgiven() {
        return forgiven > 0
                && all().stream().anyMatch(history -> history.partition.topic().startsWith("__") && history.forgiven);
    }

    /** Returns whether the partition's topic still exists and its records are still guaranteed. */
    boolean exists(PartitionHistory history) {
        return of(history.partition) == history && !history.forgiven;
    }

    /** The log a broker has of a partition on its disk; null when it has none, or one of another topic. */
    LogFiles log(int brokerId, PartitionHistory history) {
        LogFiles files = brokers.get(brokerId).disk().log(history.partition);
        return files == null || !files.topicId().equals(history.topicId) ? null : files;
    }

    /** Records a ZooKeeper write. Returns the partition if the write changed a partition state, otherwise null. */
    PartitionHistory onWrite(Write write) {
        Matcher state = STATE.matcher(write.path());
        if (state.matches()) {
            TopicPartition partition = new TopicPartition(state.group(1), Integer.parseInt(state.group(2)));
            PartitionHistory history = of(partition);
            Node node = store.peek(write.path());
            if (history == null || node == null) {
                return null;
            }
            history.stateBefore = history.state;
            history.state = TopicPartitionZNode.decode(
                    partition, node.data(), node.stat().version());
            onState(history, node);
            return history;
        }
        if (write instanceof Write.Create create && create.path().equals(ControllerZNode.PATH)) {
            apacheControls = ControllerZNode.decode(create.data()) >= brokers.size();
            hasApacheControlled |= apacheControls;
        }
        Matcher topic = TOPIC.matcher(write.path());
        if (topic.matches()) {
            Node node = store.peek(write.path());
            if (node == null) {
                topics.remove(topic.group(1));
            } else {
                topics.put(topic.group(1), TopicZNode.decode(topic.group(1), node.data()));
                judgeDamage();
            }
        }
        return null;
    }

    /**
     * ZooKeeper has gone back to an older copy, while all brokers are down. A replica that is in sync there and lacks
     * records counts as one that has lost them.
     */
    void onRestore() {
        topics.clear();
        store.dump().forEach((path, node) -> TopicZNode.ofPath(path)
                .ifPresent(name -> topics.put(name, TopicZNode.decode(name, node.data()))));
        for (PartitionHistory history : partitions.values()) {
            if (of(history.partition) == history) {
                Node node = store.peek(TopicPartitionZNode.statePath(history.partition));
                history.state = TopicPartitionZNode.decode(
                        history.partition, node.data(), node.stat().version());
                history.guarantors = history.state.leaderAndIsr().isr();
                history.guarantors.forEach(id -> history.damaged.put(id, history.committedEnd()));
                history.eligible = List.of();
                // Only a log can show that an epoch was used.
                history.leaders.keySet().removeIf(epoch -> history.committed.stream()
                        .noneMatch(batch -> batch.leaderEpoch() == epoch));
            }
        }
        judgeDamage();
    }

    /** Returns the end offsets of a broker's logs, for a comparison after a power loss. */
    public Map<PartitionHistory, Long> ends(SimBroker broker) {
        IdentityHashMap<PartitionHistory, Long> ends = new IdentityHashMap<>();
        for (PartitionHistory history : partitions.values()) {
            LogFiles log = log(broker.id(), history);
            if (log != null) {
                ends.put(history, log.endOffset());
            }
        }
        return ends;
    }

    /**
     * A machine has lost power. Its missing records are excused until it has them again. They may include uncommitted
     * ones.
     */
    public void onPowerLoss(SimBroker broker, Map<PartitionHistory, Long> before) {
        judgeDamage();
        ends(broker).forEach((history, end) -> {
            if (end < before.get(history)) {
                history.damaged.merge(broker.id(), before.get(history), Math::max);
                if (end == 0 && !log(broker.id(), history).exists()) {
                    history.withoutLog.add(broker.id());
                }
            }
        });
        judgeDamage();
    }

    /**
     * Decides which records are not guaranteed any more. With a minimum of M in-sync replicas, a record survives as long as
     * at most M - 1 replicas have lost data and not got it back. It does not matter who is alive, or in the in-sync set.
     * A copy that a cancelled reassignment deletes is lost too.
     */
    public void judgeDamage() {
        for (PartitionHistory history : partitions.values()) {
            if (history.damaged.isEmpty() || !exists(history)) {
                continue;
            }
            List<Integer> replicas = replicas(history);
            history.damaged.entrySet().removeIf(entry -> {
                LogFiles log = log(entry.getKey(), history);
                return !replicas.contains(entry.getKey())
                        || log != null && log.endOffset() >= entry.getValue() && history.whatIsMissing(log) == null;
            });
            long lost = history.damaged.size()
                    + history.guarantors.stream()
                            .filter(id -> !replicas.contains(id))
                            .count();
            boolean promised = history.guarantors.isEmpty() || lost < Math.min(minIsr, history.guarantors.size());
            if (!history.damaged.isEmpty() && !promised) {
                forgive(history);
            }
        }
    }

    /** Whether a replica has lost records that are still guaranteed, and does not have them again. */
    public boolean isDamaged() {
        judgeDamage();
        return all().stream().anyMatch(history -> !history.damaged.isEmpty() && exists(history));
    }

    void forgive(PartitionHistory history) {
        forgiven += history.forgiven ? 0 : 1;
        history.forgiven = true;
    }

    /** Whether the state that was just written elects a replica that need not be complete, and may do so. */
    private boolean isUncleanElection(PartitionHistory history) {
        int leader = history.state.leaderAndIsr().leader();
        if (!mayElectUncleanly(history) || leader < 0 || history.stateBefore == null) {
            return false;
        }
        LeaderAndIsr before = history.stateBefore.leaderAndIsr();
        boolean trusted = before.isr().contains(leader) || history.guarantors.contains(leader);
        return before.leader() != leader && (!trusted || history.damaged.containsKey(leader));
    }

    List<Integer> replicas(PartitionHistory history) {
        return topics.get(history.partition.topic())
                .partitions()
                .get(history.partition.partition())
                .replicas();
    }

    /** Apache's controller keeps no eligible replicas, and knows nothing of unclean starts. */
    private void onState(PartitionHistory history, Node node) {
        List<Integer> isr = history.state.leaderAndIsr().isr();
        if (!apacheControls && isUncleanElection(history)) {
            history.electedUncleanly = true;
            forgive(history);
        }
        if (apacheControls) {
            history.guarantors = isr.stream().anyMatch(history.damaged::containsKey) ? isr.subList(0, 1) : isr;
        } else if (isr.size() >= Math.min(minIsr, replicas(history).size())) {
            history.guarantors = isr;
        }
        int leader = history.state.leaderAndIsr().leader();
        if (leader >= 0 && brokers.get(leader).isAlive()) {
            history.lastLeader = leader;
            history.lastComplete = history.guarantors;
        }
        Node eligible = store.peek(EligibleReplicasZNode.path(history.partition));
        history.eligible =
                eligible == null || eligible.stat().mzxid() != node.stat().mzxid()
                        ? List.of()
                        : EligibleReplicasZNode.decode(history.partition, eligible.data())
                                .eligible();
    }

    /** Returns the committed end of a partition; -1 if nothing is guaranteed any more. */
    public long committedEnd(TopicPartition partition) {
        PartitionHistory history = of(partition);
        return history == null || history.forgiven ? -1 : history.committedEnd();
    }

    /** Describes the incomplete recovery: partitions without a leader or a full in-sync set, unfinished deletions, and traces of cuts. */
    public List<String> notWhole() {
        List<String> missing = new ArrayList<>();
        for (TopicAssignment topic : topics.values()) {
            topic.partitions().forEach((number, assignment) -> {
                PartitionHistory history = of(new TopicPartition(topic.topic(), number));
                if (history == null || history.state == null) {
                    missing.add(topic.topic() + "-" + number + " has no state");
                    return;
                }
                var state = history.state.leaderAndIsr();
                boolean led = state.hasLeader()
                        && state.isr().size() == assignment.replicas().size();
                if (!led || assignment.isBeingReassigned()) {
                    missing.add(history + " has " + state + " for " + assignment);
                } else if (ledEpoch(state.leader(), history.partition) != state.leaderEpoch()) {
                    missing.add("broker " + state.leader() + " does not lead " + history);
                }
            });
        }
        store.dump().keySet().stream()
                .filter(path -> path.startsWith("/admin/delete_topics/") || path.equals("/admin/reassign_partitions"))
                .forEach(path -> missing.add(path + " is left"));
        return missing;
    }

    /** Returns the leader epoch in which a broker thinks that it leads a partition, or -1. */
    int ledEpoch(int brokerId, TopicPartition led) {
        SimBroker broker = brokers.get(brokerId);
        int[] epoch = {-1};
        if (broker.isServing()) {
            broker.broker().replicaManager().forEachPartition(partition -> {
                if (partition.topicPartition().equals(led) && partition.state() instanceof Leader leader) {
                    epoch[0] = leader.leaderEpoch();
                }
            });
        }
        return epoch[0];
    }
}
