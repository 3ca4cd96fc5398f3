package io.barnabas.feature.balancer.rules;

import static io.barnabas.common.Quantities.count;

import io.barnabas.common.TopicPartition;
import io.barnabas.feature.balancer.rules.Placement.Disk;
import io.barnabas.feature.balancer.rules.Placement.Host;
import io.barnabas.feature.balancer.rules.Placement.Part;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/** Adds and removes replicas, so that topics get a new replication factor. A partition gets its whole change in one move, or none. */
final class Resizer {
    private final Placement placement;
    private final Map<String, Integer> factors;
    private final Repairs repairs;
    private final double ceiling;
    /** The number of brokers that are not drained. */
    private final long members;

    Resizer(Placement placement, Map<String, Integer> factors) {
        this.placement = placement;
        this.factors = factors;
        this.ceiling = new Volumes(placement).ceiling();
        this.repairs = new Repairs(placement, ceiling);
        this.members =
                placement.hosts.stream().filter(host -> !host.broker.drained()).count();
    }

    /** Changes the partitions that can change now. The largest go first, so that the small ones can even out the rest. */
    void resize() {
        for (int i = placement.parts.size() - 1; i >= 0; i--) {
            Part part = placement.parts.get(i);
            if (isPending(part) && part.isMovable() && (factor(part) > part.hosts.length ? raise(part) : lower(part))) {
                placement.finishResizing(part);
            }
        }
    }

    private int factor(Part part) {
        return factors.getOrDefault(part.origin.name().topic(), part.hosts.length);
    }

    private boolean isPending(Part part) {
        return factor(part) != part.hosts.length;
    }

    private boolean raise(Part part) {
        // With more replicas than members, a drained broker could never be emptied.
        if (!part.isFree() || factor(part) > members) {
            return false;
        }
        List<Host> added = new ArrayList<>();
        while (isPending(part)) {
            Disk disk = repairs.targetOfNewReplica(part);
            if (disk == null) {
                added.forEach(host -> placement.remove(part, host));
                return false;
            }
            placement.add(part, disk);
            added.add(disk.host);
        }
        return true;
    }

    /** It waits for a broker that restarts, because that one may be the leader, or the only replica in its rack. */
    private boolean lower(Part part) {
        if (Stream.of(part.hosts).anyMatch(Host::isAwaited)
                || Stream.of(part.hosts).filter(host -> !isLost(part, host)).count() < factor(part)) {
            return false;
        }
        while (isPending(part)) {
            placement.remove(part, Collections.max(List.of(part.hosts), dispensability(part)));
        }
        return true;
    }

    /** Whether a replica cannot be in sync, so that a reassignment that keeps it would never end. */
    private static boolean isLost(Part part, Host host) {
        return !host.broker.alive() || (host.broker.drained() && part.diskOn(host) == null);
    }

    /** Orders a partition's replicas, the first to remove last. Keeping the leader costs no rack: another replica of its rack can go. */
    private Comparator<Host> dispensability(Part part) {
        return Comparator.<Host, Boolean>comparing(host -> isLost(part, host))
                .thenComparing(host -> host != part.hosts[0] || host.broker.drained())
                .thenComparingInt(host -> part.inRack(host.rack, host))
                .thenComparing(host -> host.broker.drained())
                .thenComparing(host -> part.diskOn(host) != null
                        && Objects.requireNonNull(part.diskOn(host)).fill() > ceiling)
                .thenComparingDouble(host -> part.topic.replicas.count(host) / host.weight)
                .thenComparingDouble(Host::scaledBytes)
                .thenComparingDouble(host -> host.parts.size() / host.weight);
    }

    /** Sentences about the partitions that {@link #resize} has not changed. The console shows them to users who may not see every topic. */
    Stream<String> notes() {
        long pending = placement.parts.stream().filter(this::isPending).count();
        if (pending == 0) {
            return Stream.empty();
        }
        // While a broker is awaited, that is the reason, and the survey names it.
        return Stream.concat(
                Stream.of("The replication factor of " + count(pending, "partition") + " cannot change for now."),
                placement.hosts.stream().anyMatch(Host::isAwaited)
                        ? Stream.empty()
                        : obstacles(name -> "A partition").distinct());
    }

    /**
     * A sentence for each partition that {@link #resize} has not changed, although it may move.
     *
     * @param subject names the partition
     */
    Stream<String> obstacles(Function<TopicPartition, String> subject) {
        return placement.parts.stream()
                .filter(part -> isPending(part) && part.isMovable())
                .map(part -> subject.apply(part.origin.name()) + " cannot get " + count(factor(part), "replica") + ": "
                        + obstacle(part) + ".");
    }

    private String obstacle(Part part) {
        List<Host> ready = placement.hosts.stream().filter(Host::isReady).toList();
        if (factor(part) > part.hosts.length && factor(part) > ready.size()) {
            return "the cluster has only " + count(ready.size(), "broker") + " that can take one";
        }
        for (Host host : part.hosts) {
            if (isLost(part, host)) {
                return "its replica on " + host
                        + " is offline. Start that broker, or let a drain replace the replica first";
            }
        }
        List<Host> barred = ready.stream()
                .filter(host -> !part.isOn(host) && part.isBarredFrom(host))
                .toList();
        return factor(part) > ready.size() - barred.size()
                ? barred.get(0) + " lacks the encryption or the tiered storage that it needs"
                : "no volume that it may go to has room for it";
    }
}
