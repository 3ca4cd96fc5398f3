package io.barnabas.feature.balancer.rules;

import io.barnabas.balancer.Goal;
import io.barnabas.balancer.Move;
import io.barnabas.common.TopicPartition;
import io.barnabas.feature.balancer.rules.Placement.Disk;
import io.barnabas.feature.balancer.rules.Placement.Host;
import io.barnabas.feature.balancer.rules.Placement.Part;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plans the moves that balance a cluster. It works through the {@linkplain Goal goals} again and again until a pass changes nothing.
 * Whether a pass finds a step depends only on where the replicas are, so a second plan after the first one is empty. A goal that
 * cannot be reached becomes a note, and does not hold up the others.
 */
public final class Planner {
    /** The most passes over the goals, which bounds the time. Random clusters need less than half as many. */
    private static final int MAX_PASSES = 40;

    private static final int MAX_NOTES = 20;
    /**
     * The smallest distance from the mean write rate that counts, in bytes per second. Smaller differences are not worth the pause that a
     * leader change means for clients.
     */
    private static final long MIN_WRITE_RATE = 100 * 1024;

    private static final int MIN_REPLICAS = 2;
    private static final int GOALS = Goal.values().length;
    private static final ToLongFunction<Part> RATE = part -> part.writeRate;

    private final Placement placement;
    private final Options options;
    /** The brokers that are not drained. A broker that is away counts for the mean, because it is expected back. */
    private final List<Host> members;
    /** Whether no member is restarting. While one is, the others must not share out what has to go to that broker soon. */
    private final boolean nobodyRestarts;
    // Once a plan changes anything, it levels what was uneven at its start. Else other goals could leave that just
    // below the trigger.
    private final boolean bytesWereUneven;
    private final boolean ratesWereUneven;
    private final Set<Goal> acted = EnumSet.noneOf(Goal.class);
    private final RackExits exits = new RackExits();

    /**
     * The goals and thresholds of a plan.
     *
     * @param minBytes a smaller distance from the mean moves nothing; 1 or more
     * @param begun whether an earlier plan was not finished. Then it also acts between 5 and 10 % from the mean
     */
    public record Options(Set<Goal> goals, long minBytes, boolean begun) {}

    private Planner(Snapshot snapshot, Options options) {
        this.placement = new Placement(snapshot);
        Capacities.assign(placement.hosts);
        this.options = options;
        this.members =
                placement.hosts.stream().filter(host -> !host.broker.drained()).toList();
        this.nobodyRestarts = members.stream().noneMatch(host -> host.broker.restarting());
        this.bytesWereUneven = bytes().isUneven(Host::isSteady);
        this.ratesWereUneven = writeRates().isUneven(Host::isSteady);
    }

    /**
     * Plans the moves for a snapshot. The same arguments give the same plan, in whatever order the snapshot lists brokers and partitions.
     */
    public static BalancePlan plan(Snapshot snapshot, Options options) {
        return new Planner(snapshot, options).plan(snapshot.factors());
    }

    /**
     * Says in a sentence why the drained brokers can never be emptied, if that is so. What passes with time is no reason.
     *
     * @param subject names the partition
     */
    public static Optional<String> whyUndrainable(Snapshot snapshot, Function<TopicPartition, String> subject) {
        Placement placement = atRest(snapshot);
        if (placement.steadyHosts().isEmpty()) {
            return Optional.of("No broker would be left.");
        }
        Repairs repairs = new Repairs(placement, new Volumes(placement).ceiling());
        repairs.drain();
        return repairs.drainObstacles(subject).findFirst();
    }

    /** Says in a sentence why a partition cannot get its new replication factor, if that is so. What passes with time is no reason. */
    public static Optional<String> whyNotResizable(Snapshot snapshot) {
        Resizer resizer = new Resizer(atRest(snapshot), snapshot.factors());
        resizer.resize();
        return resizer.obstacles(TopicPartition::toString).findFirst();
    }

    /** The cluster as if no broker were restarting, and every partition could move. */
    private static Placement atRest(Snapshot snapshot) {
        Placement placement = new Placement(new Snapshot(
                snapshot.brokers().stream()
                        .map(each -> new Snapshot.Broker(
                                each.id(), each.rack(), each.alive(), false, each.drained(), each.dirs()))
                        .toList(),
                snapshot.partitions().stream()
                        .map(each -> new Snapshot.Partition(
                                each.name(),
                                each.replicas(),
                                each.dirs(),
                                each.bytes(),
                                each.writeRate(),
                                true,
                                each.barred()))
                        .toList(),
                Set.of(),
                snapshot.factors()));
        Capacities.assign(placement.hosts);
        return placement;
    }

    private BalancePlan plan(Map<String, Integer> factors) {
        Map<Integer, BalancePlan.Load> before = placement.loads();
        // First, so that no other goal copies a replica that is going to be removed.
        Resizer resizer = new Resizer(placement, factors);
        resizer.resize();
        boolean changed = true;
        for (int pass = 0; changed && pass < MAX_PASSES; pass++) {
            changed = false;
            exits.known.clear();
            for (Goal goal : Goal.values()) {
                if (options.goals().contains(goal) && pursue(goal)) {
                    acted.add(goal);
                    changed = true;
                }
            }
        }
        List<Move> moves = placement.moves();
        moves.sort(Comparator.comparingInt(
                move -> move.goal().ordinal() + (move.copies().isEmpty() ? 0 : GOALS)));
        List<String> notes = Stream.concat(
                        resizer.notes(),
                        Stream.of(Goal.values())
                                .filter(options.goals()::contains)
                                .flatMap(this::notes))
                .limit(MAX_NOTES)
                .toList();
        return new BalancePlan(moves, notes, before, placement.loads());
    }

    private boolean pursue(Goal goal) {
        Volumes volumes = new Volumes(placement);
        double ceiling = volumes.ceiling();
        return switch (goal) {
            case DRAIN -> new Repairs(placement, ceiling).drain();
            case RACKS -> new Repairs(placement, ceiling).spreadOverRacks();
            case VOLUMES -> volumes.relieve(options.begun());
            case TOPICS -> TopicReplicas.spreadAll(placement, volumes.levellingCeiling(), nobodyRestarts);
            case BYTES -> levelBytes(volumes.levellingCeiling());
            case LEADERS -> levelLeaders();
            case REPLICAS -> levelReplicas(volumes.levellingCeiling());
        };
    }

    private Stream<String> notes(Goal goal) {
        return switch (goal) {
            case DRAIN -> drainNotes();
            case RACKS -> Stream.empty();
            case VOLUMES -> new Volumes(placement).notes();
            case BYTES ->
                notes(
                        bytes(),
                        "Racks, full volumes, even topics, large partitions or brokers that are away allow no better.");
            case LEADERS -> notes(writeRates(), "No leader change improves that.");
            // Racks or bytes come first, so uneven counts are normal.
            case TOPICS, REPLICAS -> Stream.empty();
        };
    }

    private static Stream<String> notes(Leveller<Host> leveller, String why) {
        return leveller.outliers().map(host -> "In the end, " + leveller.describe(host) + ". " + why);
    }

    private Stream<String> drainNotes() {
        Stream<String> kept = placement.hosts.stream()
                .filter(host -> host.broker.drained() && !host.parts.isEmpty())
                .map(host -> "The drained " + host + " keeps " + host.parts.size() + " of its replicas.");
        // The console shows notes to users who may not see every topic.
        return Stream.concat(kept, new Repairs(placement, Volumes.MAX_FILL).drainObstacles(name -> "A partition"));
    }

    private Leveller<Host> bytes() {
        return new Leveller<>(members, host -> host.bytes, host -> host.weight, options.minBytes(), "bytes");
    }

    private Leveller<Host> writeRates() {
        return new Leveller<>(members, host -> host.writeRate, host -> 1, MIN_WRITE_RATE, "writes to lead");
    }

    private Leveller<Host> replicas() {
        return new Leveller<>(members, host -> host.parts.size(), host -> host.weight, MIN_REPLICAS, "replicas");
    }

    private boolean levelBytes(double ceiling) {
        boolean changed = levelBrokers(ceiling);
        for (Host host : placement.steadyHosts()) {
            changed |= levelDisks(host, ceiling);
        }
        return changed;
    }

    private boolean levelBrokers(double ceiling) {
        Leveller<Host> bytes = bytes();
        Leveller<Host> counts = replicas();
        boolean copies = acted.stream().anyMatch(goal -> goal != Goal.LEADERS);
        return bytes.begun(options.begun() || (bytesWereUneven && copies))
                .level(Host::isSteady, nobodyRestarts, (from, to, amount, reason) -> {
                    if (!exits.exist(from, to)) {
                        return false;
                    }
                    // Replicas of this size even out the counts with the same bytes.
                    double size = bytes.deficit(to) / Math.max(1, counts.deficit(to));
                    Part part = pickReplica(
                            from, to, (size > 0 ? amount.aimingAt(size) : amount).atMost((double) to.room(ceiling)));
                    // A swap costs two copies, where one may do once the restarting broker can give or take again.
                    return part != null
                            ? move(part, from, to.diskFor(part, ceiling), Goal.BYTES, reason)
                            : nobodyRestarts && swapReplicas(from, to, amount, ceiling, reason);
                });
    }

    private boolean swapReplicas(Host from, Host to, Amount amount, double ceiling, String reason) {
        // Both copies may go to one volume.
        double roomThere = to.room(ceiling) / 1.5;
        long roomBack = from.room(ceiling);
        Swap swap = Swap.find(
                from.parts.stream()
                        .filter(part -> part.bytes <= roomThere && part.isMoveAllowed(from, to) && part.isFree()),
                to.parts.stream()
                        .filter(part -> part.bytes <= roomBack && part.isMoveAllowed(to, from) && part.isFree()),
                part -> part.bytes,
                amount,
                amount.least(from.bytes, from.parts.size()));
        if (swap == null) {
            return false;
        }
        Disk back = from.diskFor(swap.light(), ceiling);
        return move(swap.heavy(), from, to.diskFor(swap.heavy(), ceiling), Goal.BYTES, reason)
                && move(swap.light(), to, back, Goal.BYTES, reason);
    }

    /** Picks a replica to move. It prefers one that leaves the disks and the shares of leaders even, which saves later moves. */
    private static @Nullable Part pickReplica(Host from, Host to, Amount amount) {
        Predicate<Part> allowed = part -> part.mayLevel(from, to);
        Disk fullest = Collections.max(from.disks, Comparator.comparingDouble(Disk::scaledBytes));
        boolean leader = (to.leaders + 0.5) * from.parts.size() < (to.parts.size() + 1.0) * from.leaders;
        Predicate<Part> preferred = part -> (part.hosts[0] == from) == leader && part.diskOn(from) == fullest;
        Part best =
                amount.atMost(amount.enough()).pick(from.parts, from.bytes, part -> part.bytes, preferred.and(allowed));
        return best != null ? best : amount.pick(from.parts, from.bytes, part -> part.bytes, allowed);
    }

    private boolean levelDisks(Host host, double ceiling) {
        Leveller<Disk> bytes =
                new Leveller<>(host.disks, disk -> disk.bytes, disk -> disk.weight, options.minBytes(), "bytes");
        return bytes.begun(options.begun()).level(disk -> true, true, (from, to, amount, reason) -> {
            Part part = amount.atMost((double) to.room(ceiling))
                    .pick(
                            host.parts,
                            host.bytes,
                            each -> each.bytes,
                            each -> each.diskOn(host) == from && each.isFree());
            return part != null && move(part, host, to, Goal.BYTES, reason);
        });
    }

    /** Evens out the leaders. It changes only the order of replicas, so it copies nothing. */
    private boolean levelLeaders() {
        boolean changed = TopicLeaders.spreadAll(placement, nobodyRestarts);
        return levelWriteRates() || changed;
    }

    private boolean levelWriteRates() {
        Leveller<Host> rates = writeRates().begun(ratesWereUneven && !acted.isEmpty());
        if (!rates.isUneven(Host::isSteady)) {
            return false;
        }
        Map<Host, List<Part>> led = new HashMap<>();
        placement.parts.stream().filter(part -> part.writeRate > 0).forEach(part -> led.computeIfAbsent(
                        part.hosts[0], host -> new ArrayList<>())
                .add(part));
        led.values().forEach(parts -> parts.sort(Comparator.comparingLong(RATE)));
        return rates.level(Host::isSteady, nobodyRestarts, (from, to, amount, reason) -> {
            List<Part> given = led.getOrDefault(from, List.of());
            Predicate<Part> shared = each -> each.isOn(from) && each.isOn(to) && each.isFree();
            Part part =
                    amount.pick(given, from.writeRate, RATE, shared.and(each -> each.topic.leaders.allows(from, to)));
            if (part != null) {
                return lead(part, to, led, reason);
            }
            Swap swap = Swap.find(
                    given.stream().filter(shared),
                    to.parts.stream().filter(each -> each.hosts[0] == to).filter(shared),
                    RATE,
                    amount,
                    amount.least(from.writeRate, given.size()));
            return swap != null && lead(swap.heavy(), to, led, reason) && lead(swap.light(), from, led, reason);
        });
    }

    /**
     * Changes a partition's preferred leader, and returns true.
     *
     * @param led the partitions with writes that each broker leads, the lowest rate first
     */
    private boolean lead(Part part, Host leader, Map<Host, List<Part>> led, String reason) {
        if (part.writeRate > 0) {
            Objects.requireNonNull(led.get(part.hosts[0])).remove(part);
            List<Part> taken = led.computeIfAbsent(leader, host -> new ArrayList<>());
            taken.add(Amount.firstAtLeast(taken, RATE, (double) part.writeRate), part);
        }
        placement.lead(part, leader, reason);
        return true;
    }

    /** Moves the smallest replicas, as long as the bytes of both brokers stay even. */
    private boolean levelReplicas(double ceiling) {
        Leveller<Host> counts = replicas();
        Leveller<Host> bytes = bytes();
        return counts.begun(options.begun()).level(Host::isSteady, nobodyRestarts, (from, to, amount, reason) -> {
            double most = Math.min(Math.max(0, bytes.slack(from, to)), (double) to.room(ceiling));
            return amount.most() >= 1
                    && exits.exist(from, to)
                    && from.parts.stream()
                            .takeWhile(part -> part.bytes <= most)
                            .filter(part -> part.mayLevel(from, to))
                            .findFirst()
                            .map(part -> move(part, from, to.diskFor(part, ceiling), Goal.REPLICAS, reason))
                            .orElse(false);
        });
    }

    private boolean move(Part part, Host from, @Nullable Disk to, Goal goal, String reason) {
        placement.move(part, from, Objects.requireNonNull(to), goal, reason);
        return true;
    }

    /**
     * Remembers for one pass whether any replica of a broker may go to a rack. With as many racks as replicas none may, and the planner would
     * search all of them again for each broker of that rack.
     */
    private static final class RackExits {
        private final Map<Host, Map<Integer, Boolean>> known = new HashMap<>();

        boolean exist(Host from, Host to) {
            return known.computeIfAbsent(from, host -> new HashMap<>())
                    .computeIfAbsent(
                            to.rack, rack -> from.parts.stream().anyMatch(part -> part.keepsRacks(from, rack)));
        }
    }
}
