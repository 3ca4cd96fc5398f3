package io.barnabas.feature.balancer.rules;

import io.barnabas.balancer.Goal;
import io.barnabas.balancer.Move;
import io.barnabas.common.TopicPartition;
import io.barnabas.feature.balancer.rules.Snapshot.Broker;
import io.barnabas.feature.balancer.rules.Snapshot.LogDir;
import io.barnabas.feature.balancer.rules.Snapshot.Partition;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Builds snapshots, and applies moves to them without the planner's code. */
final class TestCluster {
    static final long MB = 1_000_000;

    final Map<Integer, Broker> brokers = new TreeMap<>();
    final Map<TopicPartition, Partition> partitions = new LinkedHashMap<>();

    final Set<Integer> caughtUp = new TreeSet<>();
    final Map<String, Integer> factors = new TreeMap<>();

    /** The brokers from which the partitions that are added next are barred. */
    Set<Integer> barred = Set.of();

    /** The topic of the partitions that are added next. Null gives each its own. */
    String topic;

    /** Adds brokers with the next ids, from 1 on. Each has one log directory on a large volume. */
    TestCluster brokers(String... racks) {
        for (String rack : racks) {
            put(new Broker(brokers.size() + 1, rack, true, false, false, List.of(dir("/a", 1_000_000 * MB, 0))));
        }
        return this;
    }

    /** A log directory with its own volume. */
    static LogDir dir(String path, long totalBytes, long otherBytes) {
        return new LogDir(path, totalBytes, otherBytes, null);
    }

    TestCluster put(Broker broker) {
        brokers.put(broker.id(), broker);
        return this;
    }

    TestCluster dirs(int id, LogDir... dirs) {
        Broker old = brokers.get(id);
        return put(new Broker(id, old.rack(), old.alive(), old.restarting(), old.drained(), List.of(dirs)));
    }

    TestCluster state(int id, boolean alive, boolean restarting, boolean drained) {
        Broker old = brokers.get(id);
        return put(
                new Broker(id, alive ? old.rack() : null, alive, restarting, drained, alive ? old.dirs() : List.of()));
    }

    TestCluster topic(String name) {
        topic = name;
        return this;
    }

    TestCluster drain(int id) {
        return state(id, true, false, true);
    }

    /** Adds equal partitions, in the directory /a. */
    TestCluster add(int count, long bytes, long writeRate, Integer... replicas) {
        for (int i = 0; i < count; i++) {
            add(List.of(replicas), Collections.nCopies(replicas.length, "/a"), bytes, writeRate, true);
        }
        return this;
    }

    void add(List<Integer> replicas, List<String> dirs, long bytes, long writeRate, boolean movable) {
        TopicPartition name = new TopicPartition(topic == null ? "t" + partitions.size() : topic, partitions.size());
        partitions.put(name, new Partition(name, replicas, dirs, bytes, writeRate, movable, barred));
    }

    Snapshot snapshot() {
        return new Snapshot(List.copyOf(brokers.values()), List.copyOf(partitions.values()), caughtUp, factors);
    }

    static Planner.Options options(boolean begun) {
        return new Planner.Options(EnumSet.allOf(Goal.class), MB, begun);
    }

    BalancePlan plan() {
        return Planner.plan(snapshot(), options(false));
    }

    void apply(BalancePlan plan) {
        for (Move move : plan.moves()) {
            Partition old = partitions.get(move.partition());
            List<String> dirs = move.to().stream()
                    .map(id -> move.copies().containsKey(id)
                            ? move.copies().get(id)
                            : old.dirs().get(old.replicas().indexOf(id)))
                    .toList();
            partitions.put(
                    old.name(),
                    new Partition(
                            old.name(), move.to(), dirs, old.bytes(), old.writeRate(), old.movable(), old.barred()));
        }
    }

    /** The number of a topic's replicas on each broker, or of its leaders. */
    List<Long> counts(String name, boolean leaders) {
        return brokers.keySet().stream()
                .map(id -> partitions.values().stream()
                        .filter(each -> each.name().topic().equals(name))
                        .filter(each -> leaders
                                ? each.replicas().get(0).equals(id)
                                : each.replicas().contains(id))
                        .count())
                .toList();
    }

    static String volume(Broker broker, LogDir dir) {
        return dir.sharedVolume() != null ? dir.sharedVolume() : broker.id() + dir.path();
    }

    /** By {@link #volume}. */
    Map<String, Long> usedBytes() {
        Map<String, Long> used = new TreeMap<>();
        brokers.values().forEach(broker -> broker.dirs().forEach(dir -> {
            used.putIfAbsent(volume(broker, dir), dir.otherBytes());
            used.merge(volume(broker, dir), bytes(broker.id(), dir.path()), Long::sum);
        }));
        return used;
    }

    long bytes(int id, String dir) {
        return partitions.values().stream()
                .filter(each -> each.replicas().contains(id)
                        && each.dirs().get(each.replicas().indexOf(id)).equals(dir))
                .mapToLong(Partition::bytes)
                .sum();
    }
}
