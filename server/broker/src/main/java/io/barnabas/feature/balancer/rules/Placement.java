package io.barnabas.feature.balancer.rules;

import io.barnabas.balancer.Goal;
import io.barnabas.balancer.Move;
import io.barnabas.feature.balancer.rules.BalancePlan.Load;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A snapshot that the planner changes step by step. It keeps the sums, and knows where a replica may go. */
final class Placement {
    private static final int UNKNOWN_RACK = -1;
    private static final Comparator<Part> BY_RANK = Comparator.comparingInt(part -> part.rank);

    /** The brokers, in the order of their ids. */
    final List<Host> hosts;
    /** All partitions, the smallest first. */
    final List<Part> parts = new ArrayList<>();

    /** The topics with several partitions, in the order of their names. */
    final List<Topic> topics = new ArrayList<>();

    private final List<Part> byName = new ArrayList<>();

    /** A topic, with its smallest partition first. */
    static final class Topic {
        /** Stands for all topics with one partition. */
        static final Topic SINGLE = new Topic(List.of(), Spread.NONE, Spread.NONE);

        final List<Part> parts;
        final Spread replicas;
        final Spread leaders;

        private Topic(List<Part> parts, Spread replicas, Spread leaders) {
            this.parts = parts;
            this.replicas = replicas;
            this.leaders = leaders;
        }
    }

    /** A broker. */
    static final class Host implements Spread.Member {
        /** Its index in {@link #hosts}. */
        final int number;

        final Snapshot.Broker broker;
        /** The number of its rack. Brokers without a rack share one. */
        final int rack;

        /** Reasons for moves. Large plans share them, instead of building one for each step. */
        final String fewReplicas;

        final String fewLeaders;
        final List<Disk> disks = new ArrayList<>();
        /** The partitions with a replica here, the smallest first. */
        final List<Part> parts = new ArrayList<>();

        /** Its capacity, as a multiple of the mean. */
        double weight = 1;

        long bytes;
        long writeRate;
        int leaders;

        private boolean caughtUp;

        private Host(int number, Snapshot.Broker broker, int rack, Map<String, Volume> shared) {
            this.number = number;
            this.broker = broker;
            this.fewReplicas = "broker " + broker.id() + " has too few replicas of the topic";
            this.fewLeaders = "broker " + broker.id() + " leads too few partitions of the topic";
            this.rack = rack;
            for (Snapshot.LogDir dir : broker.dirs()) {
                String name = dir.sharedVolume();
                Volume volume =
                        name == null ? new Volume(dir) : shared.computeIfAbsent(name, absent -> new Volume(dir));
                volume.dirs++;
                disks.add(new Disk(this, dir, volume));
            }
        }

        @Override
        public int number() {
            return number;
        }

        @Override
        public double weight() {
            return weight;
        }

        /** Whether it may give and get replicas and leaders to even out the load. */
        boolean isSteady() {
            return broker.alive() && !broker.restarting() && !broker.drained() && !disks.isEmpty();
        }

        /** Whether it is left alone for now, and is expected to take part again. */
        boolean isAwaited() {
            return broker.restarting() && !caughtUp && !broker.drained();
        }

        /** Whether it may get a replica that an operator has asked for, with a drain or a higher replication factor. */
        boolean isReady() {
            return broker.alive() && !isAwaited() && !broker.drained() && !disks.isEmpty();
        }

        /** Its bytes as if it had the mean capacity. */
        double scaledBytes() {
            return bytes / weight;
        }

        /** The disk with the fewest bytes for its size among those that have room. */
        @Nullable
        Disk diskFor(Part part, double maxFill) {
            Disk best = null;
            for (Disk disk : disks) {
                if (disk.room(maxFill) >= part.bytes && (best == null || disk.scaledBytes() < best.scaledBytes())) {
                    best = disk;
                }
            }
            return best;
        }

        long room(double maxFill) {
            long most = 0;
            for (Disk disk : disks) {
                most = Math.max(most, disk.room(maxFill));
            }
            return most;
        }

        private @Nullable Disk disk(String path) {
            for (Disk disk : disks) {
                if (disk.dir.path().equals(path)) {
                    return disk;
                }
            }
            return null;
        }

        @Override
        public String toString() {
            return "broker " + broker.id();
        }
    }

    /** A file system with one or more log directories. */
    static final class Volume {
        /** Its size; -1 if unknown. */
        final long totalBytes;

        long usedBytes;
        int dirs;

        private Volume(Snapshot.LogDir dir) {
            this.totalBytes = dir.totalBytes();
            this.usedBytes = dir.otherBytes();
        }
    }

    /** A log directory. */
    static final class Disk {
        final Host host;
        final Snapshot.LogDir dir;
        final Volume volume;
        /** Its capacity, as a multiple of the mean. */
        double weight = 1;

        long bytes;

        private Disk(Host host, Snapshot.LogDir dir, Volume volume) {
            this.host = host;
            this.dir = dir;
            this.volume = volume;
        }

        double scaledBytes() {
            return bytes / weight;
        }

        /** The used share of its volume, 0 to 1; 0 if that is unknown. */
        double fill() {
            return volume.totalBytes <= 0 ? 0 : (double) volume.usedBytes / volume.totalBytes;
        }

        long excess(double maxFill) {
            return Snapshot.LogDir.excess(volume.totalBytes, volume.usedBytes, maxFill);
        }

        long room(double maxFill) {
            return Math.max(0, -excess(maxFill));
        }

        @Override
        public String toString() {
            return dir.path() + " on " + host;
        }
    }

    /** A partition. */
    static final class Part {
        final Snapshot.Partition origin;
        // These three copies save a cache miss for each candidate of each step.
        final long bytes;
        final long writeRate;
        private final boolean unrestricted;
        /** The brokers of its replicas, the preferred leader first. */
        Host[] hosts;

        Topic topic = Topic.SINGLE;

        private @Nullable Disk[] disks;
        /** Whether this plan changes its number of replicas. It then gets no other change, so that the move only adds or only removes. */
        private boolean resized;

        private int rank;
        private @Nullable Goal goal;
        private String reason = "";

        private Part(Snapshot.Partition origin, Map<Integer, Host> byId) {
            this.origin = origin;
            this.bytes = origin.bytes();
            this.writeRate = origin.writeRate();
            this.unrestricted = origin.movable() && origin.barred().isEmpty();
            this.hosts = new Host[origin.replicas().size()];
            this.disks = new Disk[hosts.length];
            for (int i = 0; i < hosts.length; i++) {
                hosts[i] = Objects.requireNonNull(byId.get(origin.replicas().get(i)));
                disks[i] = hosts[i].disk(origin.dirs().get(i));
            }
        }

        /**
         * Whether it may move. A reassignment ends only when all its replicas are in sync, so none of them may be down, or on a failed
         * disk of a drained broker.
         */
        boolean isFree() {
            for (int i = 0; i < hosts.length; i++) {
                Snapshot.Broker broker = hosts[i].broker;
                if (!broker.alive() || (broker.drained() && disks[i] == null)) {
                    return false;
                }
            }
            return isMovable();
        }

        boolean isMovable() {
            return !resized && (unrestricted || origin.movable());
        }

        boolean isOn(Host host) {
            return indexOf(host) >= 0;
        }

        @Nullable
        Disk diskOn(Host host) {
            return disks[indexOf(host)];
        }

        /** The number of its replicas in a rack, without the one on this broker. */
        int inRack(int rack, @Nullable Host except) {
            int count = 0;
            for (Host host : hosts) {
                count += host != except && host.rack == rack ? 1 : 0;
            }
            return count;
        }

        /** Whether it survives the loss of racks as well as before if the replica on this broker goes to that rack. */
        boolean keepsRacks(Host from, int rack) {
            return from.rack == UNKNOWN_RACK || Racks.isAsSafe(inRack(from.rack, from), inRack(rack, from));
        }

        boolean isMoveAllowed(Host from, Host to) {
            return fits(from, to) && !isBarredFrom(to);
        }

        /** Whether it may go there to even out the load, which must not make its topic uneven. */
        boolean mayLevel(Host from, Host to) {
            return isMoveAllowed(from, to) && isFree() && topic.replicas.allows(from, to);
        }

        boolean fits(Host from, Host to) {
            return !isOn(to) && keepsRacks(from, to.rack);
        }

        boolean isBarredFrom(Host host) {
            return !unrestricted && origin.barred().contains(host.broker.id());
        }

        private int indexOf(Host host) {
            for (int i = 0; i < hosts.length; i++) {
                if (hosts[i] == host) {
                    return i;
                }
            }
            return -1;
        }

        /** Records the goal and the reason of its move. The first copy explains a move. */
        private void explain(Goal why, String clause) {
            if (goal == null || goal == Goal.LEADERS) {
                goal = why;
                reason = clause;
            }
        }
    }

    Placement(Snapshot snapshot) {
        Map<Integer, Host> byId = new HashMap<>();
        Map<String, Integer> racks = new HashMap<>();
        Map<String, Volume> volumes = new HashMap<>();
        List<Snapshot.Broker> brokers = new ArrayList<>(snapshot.brokers());
        brokers.sort(Comparator.comparingInt(Snapshot.Broker::id));
        for (Snapshot.Broker broker : brokers) {
            int rack = racks.computeIfAbsent(Objects.requireNonNullElse(broker.rack(), ""), name -> racks.size());
            byId.put(
                    broker.id(),
                    new Host(
                            byId.size(),
                            broker,
                            broker.alive() || broker.rack() != null ? rack : UNKNOWN_RACK,
                            volumes));
        }
        hosts = List.copyOf(new TreeMap<>(byId).values());
        hosts.forEach(host -> host.caughtUp = snapshot.caughtUp().contains(host.broker.id()));
        snapshot.partitions().forEach(partition -> byName.add(new Part(partition, byId)));
        byName.sort(Comparator.comparing(part -> part.origin.name()));
        parts.addAll(byName);
        parts.sort(Comparator.comparingLong(part -> part.bytes));
        addTopics();
        int rank = 0;
        for (Part part : parts) {
            part.rank = rank++;
            for (int i = 0; i < part.hosts.length; i++) {
                part.hosts[i].parts.add(part);
                count(part, i, 1);
            }
        }
    }

    private void addTopics() {
        Map<String, List<Part>> byTopic = new HashMap<>();
        parts.forEach(part -> byTopic.computeIfAbsent(part.origin.name().topic(), name -> new ArrayList<>())
                .add(part));
        byTopic.values().removeIf(ofTopic -> ofTopic.size() == 1);
        int members =
                (int) hosts.stream().filter(host -> !host.broker.drained()).count();
        for (List<Part> ofTopic : new TreeMap<>(byTopic).values()) {
            Topic topic = new Topic(
                    ofTopic,
                    new Spread(ofTopic.size(), false, hosts.size(), members),
                    new Spread(ofTopic.size(), true, hosts.size(), members));
            ofTopic.forEach(part -> part.topic = topic);
            topics.add(topic);
        }
    }

    /** Moves the replica on a broker to a disk of the same or of another broker. It keeps its place in the list of replicas. */
    void move(Part part, Host from, Disk to, Goal goal, String reason) {
        put(part, part.indexOf(from), to.host, to);
        part.explain(goal, reason);
    }

    /** Adds a replica, at the end of the list. */
    void add(Part part, Disk disk) {
        int index = part.hosts.length;
        part.hosts = Arrays.copyOf(part.hosts, index + 1);
        part.disks = Arrays.copyOf(part.disks, index + 1);
        enter(part, index, disk.host, disk);
    }

    /** Removes a replica. The others keep their order. */
    void remove(Part part, Host host) {
        int index = part.indexOf(host);
        if (index == 0) {
            swap(part, ++index);
        }
        leave(part, index);
        int rest = part.hosts.length - 1;
        System.arraycopy(part.hosts, index + 1, part.hosts, index, rest - index);
        System.arraycopy(part.disks, index + 1, part.disks, index, rest - index);
        part.hosts = Arrays.copyOf(part.hosts, rest);
        part.disks = Arrays.copyOf(part.disks, rest);
    }

    /** Makes the replicas that were added or removed the partition's move. */
    void finishResizing(Part part) {
        part.resized = true;
        part.explain(Goal.REPLICAS, "its replication factor becomes " + part.hosts.length);
    }

    /** Takes back all moves of a partition's replicas. */
    void restore(Part part) {
        Map<Integer, Host> byId = new HashMap<>();
        hosts.forEach(host -> byId.put(host.broker.id(), host));
        Part original = new Part(part.origin, byId);
        for (int i = 0; i < part.hosts.length; i++) {
            put(part, i, original.hosts[i], original.disks[i]);
        }
        part.goal = null;
    }

    /** Makes another of its replicas the preferred leader. */
    void lead(Part part, Host leader, String reason) {
        swap(part, part.indexOf(leader));
        part.explain(Goal.LEADERS, reason);
    }

    /** Exchanges the preferred leader with another replica. */
    private static void swap(Part part, int other) {
        Host previous = part.hosts[0];
        Disk previousDisk = part.disks[0];
        count(part, 0, -1);
        count(part, other, -1);
        part.hosts[0] = part.hosts[other];
        part.disks[0] = part.disks[other];
        part.hosts[other] = previous;
        part.disks[other] = previousDisk;
        count(part, 0, 1);
        count(part, other, 1);
    }

    private static void put(Part part, int index, Host host, @Nullable Disk disk) {
        leave(part, index);
        enter(part, index, host, disk);
    }

    private static void leave(Part part, int index) {
        List<Part> left = part.hosts[index].parts;
        left.remove(Collections.binarySearch(left, part, BY_RANK));
        count(part, index, -1);
    }

    private static void enter(Part part, int index, Host host, @Nullable Disk disk) {
        host.parts.add(-Collections.binarySearch(host.parts, part, BY_RANK) - 1, part);
        part.hosts[index] = host;
        part.disks[index] = disk;
        count(part, index, 1);
    }

    private static void count(Part part, int index, int sign) {
        Host host = part.hosts[index];
        Disk disk = part.disks[index];
        host.bytes += sign * part.bytes;
        if (disk != null) {
            disk.bytes += sign * part.bytes;
            disk.volume.usedBytes += sign * part.bytes;
        }
        part.topic.replicas.add(host, sign);
        // A new follower also gives the leaders new ways to go.
        part.topic.leaders.add(host, index == 0 ? sign : 0);
        if (index == 0) {
            host.leaders += sign;
            host.writeRate += sign * part.writeRate;
        }
    }

    List<Host> steadyHosts() {
        return hosts.stream().filter(Host::isSteady).toList();
    }

    Map<Integer, Load> loads() {
        Map<Integer, Load> loads = new TreeMap<>();
        for (Host host : hosts) {
            Map<String, Long> byDir = new TreeMap<>();
            host.disks.forEach(disk -> byDir.put(disk.dir.path(), disk.bytes));
            loads.put(host.broker.id(), new Load(host.bytes, host.parts.size(), host.leaders, host.writeRate, byDir));
        }
        return loads;
    }

    /** The difference to the snapshot, by name. So a replica that the planner has moved twice is copied once, or not at all. */
    List<Move> moves() {
        List<Move> moves = new ArrayList<>();
        for (Part part : byName) {
            Goal goal = part.goal;
            if (goal == null) {
                continue;
            }
            Snapshot.Partition origin = part.origin;
            List<Integer> to =
                    Stream.of(part.hosts).map(host -> host.broker.id()).toList();
            SortedMap<Integer, String> copies = copies(part);
            if (part.resized
                    || !copies.isEmpty()
                    || !to.get(0).equals(origin.replicas().get(0))) {
                moves.add(new Move(
                        origin.name(),
                        origin.replicas(),
                        to,
                        copies,
                        part.bytes,
                        origin.writeRate(),
                        goal,
                        part.reason));
            }
        }
        return moves;
    }

    private static SortedMap<Integer, String> copies(Part part) {
        SortedMap<Integer, String> copies = new TreeMap<>();
        for (int i = 0; i < part.hosts.length; i++) {
            int id = part.hosts[i].broker.id();
            int before = part.origin.replicas().indexOf(id);
            Disk disk = part.disks[i];
            if (disk != null && (before < 0 || !part.origin.dirs().get(before).equals(disk.dir.path()))) {
                copies.put(id, disk.dir.path());
            }
        }
        return copies;
    }
}
