package io.barnabas.feature.balancer.rules;

import io.barnabas.balancer.Goal;
import io.barnabas.feature.balancer.rules.Placement.Disk;
import io.barnabas.feature.balancer.rules.Placement.Host;
import io.barnabas.feature.balancer.rules.Placement.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Spreads the replicas of one topic. Partitions of a topic tend to grow, shrink and be read alike. So a broker that has its share of
 * each topic keeps its share of the load, also of the load that cannot be measured or has yet to come.
 */
final class TopicReplicas {
    private final Placement placement;
    private final Spread spread;
    private final double ceiling;
    private final List<Holding> holdings = new ArrayList<>();
    private final double meanBytes;
    private boolean begun;
    private boolean lacksRoom;

    /** The topic's replicas on one broker. */
    private final class Holding {
        final Host host;
        /** The partitions, the smallest first. */
        final List<Part> parts = new ArrayList<>();

        long bytes;
        double level;

        Holding(Host host) {
            this.host = host;
        }

        /** The size of replicas with which the count and the bytes reach their shares together. */
        double idealBytes(int direction) {
            double share = spread.share(host);
            double steps = direction * (share - parts.size());
            return steps < 1 ? meanBytes : direction * (share * meanBytes - bytes) / steps;
        }
    }

    private TopicReplicas(Placement placement, Placement.Topic topic, double ceiling) {
        this.placement = placement;
        this.spread = topic.replicas;
        this.ceiling = ceiling;
        placement.hosts.forEach(host -> holdings.add(new Holding(host)));
        long bytes = 0;
        int replicas = 0;
        for (Part part : topic.parts) {
            for (Host host : part.hosts) {
                holdings.get(host.number).parts.add(part);
                holdings.get(host.number).bytes += part.bytes;
                bytes += part.bytes;
                replicas++;
            }
        }
        this.meanBytes = (double) bytes / replicas;
        holdings.removeIf(holding -> !holding.host.isSteady());
    }

    /**
     * Spreads all topics, and returns whether it has moved anything.
     *
     * @param sameSide see {@link Leveller#level}
     */
    static boolean spreadAll(Placement placement, double ceiling, boolean sameSide) {
        List<Host> steady = placement.steadyHosts();
        boolean changed = false;
        for (Placement.Topic topic : placement.topics) {
            Spread spread = topic.replicas;
            spread.settled = spread.settled || !spread.isUneven(steady);
            changed |= !spread.settled && new TopicReplicas(placement, topic, ceiling).spread(sameSide);
        }
        return changed;
    }

    private boolean spread(boolean sameSide) {
        boolean changed = true;
        while (changed) {
            List<Holding> givers = sorted(-1);
            List<Holding> takers = sorted(1);
            changed = round(givers, takers, false) || (sameSide && round(givers, takers, true));
        }
        spread.settled = !lacksRoom;
        return begun;
    }

    /** Pairs the lowest brokers with the highest. Each gives and takes one replica at most, so that the order stays right. */
    private boolean round(List<Holding> givers, List<Holding> takers, boolean sameSide) {
        boolean changed = false;
        for (Holding to : takers) {
            for (int i = givers.size() - 1; i >= 0 && spread.level(givers.get(i).host, -1) > to.level; i--) {
                Holding from = givers.get(i);
                if ((sameSide || spread.areOnOppositeSides(from.host, to.host))
                        && spread.wants(from.host, to.host, begun)
                        && moveOne(from, to)) {
                    givers.remove(i);
                    changed = true;
                    break;
                }
            }
        }
        return changed;
    }

    /** The holdings by their level, the lowest first. Among equals the bytes of all topics decide, which saves moves for the next goal. */
    private List<Holding> sorted(int change) {
        holdings.forEach(holding -> holding.level = spread.level(holding.host, change));
        holdings.sort((a, b) -> a.level != b.level
                ? Double.compare(a.level, b.level)
                : Double.compare(a.host.scaledBytes(), b.host.scaledBytes()));
        return new ArrayList<>(holdings);
    }

    private boolean moveOne(Holding from, Holding to) {
        double aim = (from.idealBytes(-1) + to.idealBytes(1)) / 2;
        Part part = nearest(
                from.parts, aim, each -> each.isMoveAllowed(from.host, to.host) && each.isFree() && hasRoom(to, each));
        Disk disk = part == null ? null : to.host.diskFor(part, ceiling);
        if (part == null || disk == null) {
            return false;
        }
        from.parts.remove(part);
        from.bytes -= part.bytes;
        to.parts.add(Amount.firstAtLeast(to.parts, each -> each.bytes, (double) part.bytes), part);
        to.bytes += part.bytes;
        placement.move(part, from.host, disk, Goal.TOPICS, to.host.fewReplicas);
        begun = true;
        return true;
    }

    /** Whether a broker has room for a replica. An empty replica needs room too, because it is going to grow. */
    private boolean hasRoom(Holding to, Part part) {
        boolean hasRoom = to.host.room(ceiling) > part.bytes;
        lacksRoom |= !hasRoom;
        return hasRoom;
    }

    private static @Nullable Part nearest(List<Part> parts, double bytes, Predicate<Part> allowed) {
        int up = Amount.firstAtLeast(parts, part -> part.bytes, bytes);
        int down = up - 1;
        while (down >= 0 || up < parts.size()) {
            boolean larger =
                    down < 0 || (up < parts.size() && parts.get(up).bytes - bytes <= bytes - parts.get(down).bytes);
            Part part = parts.get(larger ? up++ : down--);
            if (allowed.test(part)) {
                return part;
            }
        }
        return null;
    }
}
