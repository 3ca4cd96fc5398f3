package io.barnabas.feature.balancer.rules;

import io.barnabas.balancer.Goal;
import io.barnabas.common.TopicPartition;
import io.barnabas.controller.ReplicaPlacer;
import io.barnabas.feature.balancer.rules.Placement.Disk;
import io.barnabas.feature.balancer.rules.Placement.Host;
import io.barnabas.feature.balancer.rules.Placement.Part;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Moves the replicas that are where they must not be: on a drained broker, or in a rack with too many others. */
final class Repairs {
    private final Placement placement;
    private final List<Host> ready;
    private final List<Host> awaited;
    private final double ceiling;
    /** A tenth of the mean size of a replica. Smaller replicas go where the fewest replicas are, larger ones where the fewest bytes are. */
    private final long smallBytes;

    /**
     * Prepares the repairs of a placement.
     *
     * @param ceiling see {@link Volumes#ceiling}
     */
    Repairs(Placement placement, double ceiling) {
        this.placement = placement;
        this.ready = placement.hosts.stream().filter(Host::isReady).toList();
        this.awaited = placement.hosts.stream().filter(Host::isAwaited).toList();
        this.ceiling = ceiling;
        this.smallBytes = (long) placement.parts.stream()
                        .mapToLong(part -> part.bytes)
                        .average()
                        .orElse(0)
                / 10;
    }

    /**
     * Moves replicas off the drained brokers, and returns whether it has moved any. The largest go first, so that the small ones can even
     * out the rest.
     */
    boolean drain() {
        boolean changed = false;
        for (Host host : placement.hosts) {
            List<Part> parts = host.broker.drained() ? List.copyOf(host.parts) : List.of();
            for (int i = parts.size() - 1; i >= 0; i--) {
                changed |= mayDrain(parts.get(i)) && drain(parts.get(i));
            }
        }
        return changed;
    }

    private static boolean mayDrain(Part part) {
        return part.isMovable() && Stream.of(part.hosts).allMatch(host -> host.broker.alive() || host.broker.drained());
    }

    private boolean drain(Part part) {
        boolean changed = false;
        for (Host from : part.hosts.clone()) {
            Disk to = from.broker.drained() ? target(part, from, host -> mayTake(host, part, from)) : null;
            if (to != null) {
                placement.move(part, from, to, Goal.DRAIN, from + " is drained");
                changed = true;
            }
        }
        if (changed && !part.isFree()) {
            // It keeps a replica that is down, so the reassignment would never end.
            placement.restore(part);
            return false;
        }
        return changed;
    }

    /**
     * Whether a broker may take a replica from a drained one. The rack of a broker that is down is unknown. Its replica waits if a
     * restarting broker may offer a better rack.
     */
    private boolean mayTake(Host to, Part part, Host from) {
        boolean mayLoseRack = from.broker.rack() == null && to.broker.rack() != null;
        return part.isMoveAllowed(from, to) && !(mayLoseRack && awaitsBetterRack(to, part, from));
    }

    private boolean awaitsBetterRack(Host to, Part part, @Nullable Host from) {
        return awaited.stream()
                .anyMatch(host -> !part.isOn(host) && part.inRack(host.rack, from) < part.inRack(to.rack, from));
    }

    /** Picks the disk for one more replica. Null if there is none, or if a restarting broker may offer a better rack. */
    @Nullable
    Disk targetOfNewReplica(Part part) {
        Disk disk = target(part, null, host -> !part.isOn(host) && !part.isBarredFrom(host));
        return disk == null || (disk.host.broker.rack() != null && awaitsBetterRack(disk.host, part, null))
                ? null
                : disk;
    }

    /**
     * A sentence for each drained broker that keeps replicas although they could move.
     *
     * @param subject names the partition
     */
    Stream<String> drainObstacles(Function<TopicPartition, String> subject) {
        // A partition that waits for a broker that is down is no obstacle, unless its return would not be enough.
        long members =
                placement.hosts.stream().filter(host -> !host.broker.drained()).count();
        return placement.hosts.stream().filter(host -> host.broker.drained()).flatMap(host -> host.parts.stream()
                .filter(part -> mayDrain(part) || part.hosts.length > members)
                .limit(1)
                .map(part -> subject.apply(part.origin.name()) + " cannot leave " + host + ": " + obstacle(part, host)
                        + "."));
    }

    private String obstacle(Part part, Host from) {
        if (ready.size() < part.hosts.length) {
            return "it has " + part.hosts.length + " replicas, and " + ready.size() + " of the brokers can take one";
        }
        if (ready.stream().anyMatch(host -> mayTake(host, part, from))) {
            boolean shared = ready.stream()
                    .flatMap(host -> host.disks.stream())
                    .anyMatch(disk -> disk.dir.sharedVolume() != null);
            return "no volume that it may go to has room for it"
                    + (shared
                            ? ". Log directories on one host with the same size and free space count as one volume"
                            : "");
        }
        for (Host host : ready) {
            if (part.fits(from, host) && part.isBarredFrom(host)) {
                return host + " lacks the encryption or the tiered storage that it needs";
            }
        }
        return from.broker.rack() == null
                ? "it may be in fewer racks unless it waits for a broker that restarts"
                : "it would be in fewer racks or less evenly in them, because no other broker can take its place in the rack "
                        + from.broker.rack();
    }

    /**
     * Spreads each partition over more racks, and returns whether it has moved anything. As for new topics, racks count only if every
     * broker has one.
     */
    boolean spreadOverRacks() {
        List<Host> steady = placement.steadyHosts();
        List<ReplicaPlacer.Candidate> candidates = steady.stream()
                .map(host -> new ReplicaPlacer.Candidate(host.broker.id(), Optional.ofNullable(host.broker.rack())))
                .toList();
        long racks = steady.stream().mapToInt(host -> host.rack).distinct().count();
        if (racks < 2 || ReplicaPlacer.isRackInformationIncomplete(candidates)) {
            return false;
        }
        boolean changed = false;
        for (int i = placement.parts.size() - 1; i >= 0; i--) {
            changed |= spread(placement.parts.get(i));
        }
        return changed;
    }

    private boolean spread(Part part) {
        Host from = fullestInLargestRack(part);
        if (from == null || !part.isFree()) {
            return false;
        }
        int others = part.inRack(from.rack, from);
        Disk to = target(
                part,
                from,
                host -> host.isSteady() && part.inRack(host.rack, from) < others && part.isMoveAllowed(from, host));
        if (to == null) {
            return false;
        }
        placement.move(part, from, to, Goal.RACKS, "too many of its replicas are in the rack " + from.broker.rack());
        return true;
    }

    /** The fullest broker in the rack with the most replicas of a partition. Null if no replica that may move shares its rack. */
    private static @Nullable Host fullestInLargestRack(Part part) {
        Host fullest = null;
        int most = 1;
        for (Host host : part.hosts) {
            int others = host.isSteady() ? part.inRack(host.rack, host) : 0;
            if (others > most || (others == most && (fullest == null || host.scaledBytes() > fullest.scaledBytes()))) {
                fullest = host;
                most = others;
            }
        }
        return fullest;
    }

    /**
     * Picks the disk for a replica, or null if no allowed broker has room. The rack with the fewest replicas counts most, then a volume
     * with plenty of room, then the topic, then the load.
     */
    private @Nullable Disk target(Part part, @Nullable Host from, Predicate<Host> allowed) {
        return ready.stream()
                .filter(host -> allowed.test(host) && host.diskFor(part, Volumes.MAX_FILL) != null)
                .min(Comparator.<Host>comparingInt(host -> part.inRack(host.rack, from))
                        .thenComparing(host -> host.diskFor(part, ceiling) == null)
                        .thenComparingDouble(host -> part.topic.replicas.cost(host, 1))
                        .thenComparingDouble(host ->
                                part.bytes <= smallBytes ? host.parts.size() / host.weight : host.scaledBytes()))
                .map(host -> Objects.requireNonNullElse(
                        host.diskFor(part, ceiling), Objects.requireNonNull(host.diskFor(part, Volumes.MAX_FILL))))
                .orElse(null);
    }
}
