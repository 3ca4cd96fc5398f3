package io.barnabas.tools.zookeeperbackup;

import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.TopicAssignment;
import io.barnabas.tools.TerseException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The validated input of a restore or a rebuild: the backup, and the inventories of the brokers' disks.
 *
 * @param savedTopics the topics of the backup, by name
 * @param inventories the inventories by broker id; not empty
 * @param lost the brokers that have no inventory
 */
record Evidence(
        Backup backup,
        SortedMap<String, TopicAssignment> savedTopics,
        SortedMap<Integer, Inventory> inventories,
        NavigableSet<Integer> lost,
        long nowMs) {

    /** The age from which an inventory is refused. It may be left from an earlier attempt, and a new one takes seconds. */
    private static final Duration MAX_AGE = Duration.ofDays(1);

    /**
     * Checks that the inventories are complete, current and of one cluster.
     *
     * @param brokers further ids that the cluster had, besides those that the backup knows
     * @throws TerseException if they are not
     */
    static Evidence of(
            Backup backup, List<Inventory> inventories, Set<Integer> brokers, Set<Integer> lost, long nowMs) {
        SortedMap<Integer, Inventory> byBroker = new TreeMap<>();
        for (Inventory inventory : inventories) {
            int id = inventory.broker().id();
            if (byBroker.put(id, inventory) != null) {
                throw new TerseException("Broker " + id + " has two inventories. Give only the newest one.");
            }
            if (lost.contains(id)) {
                throw new TerseException("Broker " + id + " has an inventory, so it is not lost.");
            }
        }
        SortedMap<String, TopicAssignment> topics = new TreeMap<>();
        for (String topic : backup.children(TopicZNode.PARENT)) {
            topics.put(
                    topic,
                    TopicZNode.decode(topic, backup.data(TopicZNode.path(topic)).orElse(null)));
        }
        Evidence evidence = new Evidence(backup, topics, byBroker, new TreeSet<>(lost), nowMs);
        evidence.throwIfOtherCluster();
        evidence.throwIfIncomplete(brokers);
        evidence.throwIfStale();
        return evidence;
    }

    List<Inventory.Broker> brokers() {
        return inventories.values().stream().map(Inventory::broker).toList();
    }

    String clusterId() {
        return brokers().get(0).clusterId();
    }

    /** Whether any broker has zookeeper.set.acl=true. */
    boolean setsAcl() {
        return brokers().stream().anyMatch(broker -> broker.settings().setAcl());
    }

    /** Whether the broker has run as a Barnabas broker. */
    boolean isOurs(int broker) {
        return inventories.containsKey(broker)
                && inventories.get(broker).broker().progress() > 0;
    }

    private void throwIfOtherCluster() {
        String expected = backup.exists() ? backup.header().clusterId() : clusterId();
        String source = backup.exists() ? "the backup" : "that of broker " + inventories.firstKey();
        for (Inventory.Broker broker : brokers()) {
            if (!broker.clusterId().equals(expected)) {
                throw new TerseException("The inventory of broker " + broker.id() + " is of the cluster "
                        + broker.clusterId() + ", but " + source + " is of " + expected + ".");
            }
        }
    }

    private void throwIfIncomplete(Set<Integer> brokers) {
        Set<Integer> missing = new TreeSet<>(brokers);
        missing.addAll(backup.header().liveBrokers());
        savedTopics.values().forEach(topic -> topic.partitions()
                .values()
                .forEach(partition -> missing.addAll(partition.replicas())));
        missing.removeAll(inventories.keySet());
        missing.removeAll(lost);
        if (!missing.isEmpty()) {
            throw new TerseException(
                    "These brokers have no inventory: " + ids(missing) + ".",
                    "take it with --inventory. Only if a broker's disks are gone, or it has left the cluster, declare"
                            + " it with --lost.");
        }
    }

    private void throwIfStale() {
        Inventory.Broker last = brokers().stream()
                .max(Comparator.comparingLong(Inventory.Broker::lastRanMs))
                .orElseThrow();
        for (Inventory.Broker broker : brokers()) {
            String reason = null;
            if (broker.takenMs() < backup.header().takenMs()) {
                reason = "before the backup";
            } else if (broker.takenMs() < last.lastRanMs()) {
                reason = "but broker " + last.id() + " ran until " + time(last.lastRanMs());
            } else if (nowMs - broker.takenMs() > MAX_AGE.toMillis()) {
                reason = "more than a day ago";
            }
            if (reason != null) {
                throw new TerseException(
                        "The inventory of broker " + broker.id() + " may be outdated: it was taken at "
                                + time(broker.takenMs()) + ", " + reason + ".",
                        "take it again while all brokers are stopped, and check the clocks of the machines.");
            }
        }
    }

    static String time(long epochMs) {
        return Instant.ofEpochMilli(epochMs).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** Formats broker ids as the options take them. */
    static String ids(Collection<Integer> brokers) {
        return brokers.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
