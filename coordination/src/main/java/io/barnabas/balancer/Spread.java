package io.barnabas.balancer;

import io.barnabas.balancer.Placement.Host;
import io.barnabas.balancer.Placement.Part;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The numbers of one topic's replicas, or of its leaders, on the brokers. Each broker has a range: its share, rounded down and up, or
 * 10 % around it if that is more. A count outside the range has a cost that grows with the square of the distance. The planner lowers
 * the sum of these costs, and its later goals never raise it. So the goals cannot undo each other, even where racks put the ranges
 * out of reach.
 */
final class Spread {
    /** For topics with one partition, which have nothing to spread. */
    static final Spread NONE = new Spread(List.of(), false, 1, 1);

    private static final double TOLERANCE = 0.1;
    /** Volumes of nearly the same size get the same range. */
    private static final double ROUNDING = 0.05;

    private static final double EPSILON = 1e-9;
    /** Smaller topics are counted on demand, so that the memory does not grow with topics times brokers. */
    private static final int MAX_COUNTS_PER_PARTITION = 8;

    /** The smallest first. */
    final List<Part> parts;
    /** Whether no step can improve it before one of its partitions changes. */
    boolean settled;

    private final boolean leaders;
    private final int members;
    private final int @Nullable [] counts;
    private int total;

    /**
     * @param hosts the number of brokers
     * @param members the number of those that are not drained
     */
    Spread(List<Part> parts, boolean leaders, int hosts, int members) {
        this.parts = parts;
        this.leaders = leaders;
        this.members = members;
        this.counts = hosts <= MAX_COUNTS_PER_PARTITION * parts.size() ? new int[hosts] : null;
    }

    void add(Host host, int sign) {
        if (this == NONE) {
            return;
        }
        settled = false;
        total += sign;
        if (counts != null) {
            counts[host.number] += sign;
        }
    }

    int count(Host host) {
        if (counts != null) {
            return counts[host.number];
        }
        int count = 0;
        for (Part part : parts) {
            count += (leaders ? part.hosts[0] == host : part.isOn(host)) ? 1 : 0;
        }
        return count;
    }

    /** Replicas follow the capacity of the disks. Leaders take no room. */
    double share(Host host) {
        return (leaders ? 1 : host.weight) * total / members;
    }

    /** The change of the cost if a broker has this many more. */
    double cost(Host host, int change) {
        if (this == NONE) {
            return 0;
        }
        double share = share(host);
        double low = Math.min(Math.floor(share + ROUNDING), Math.ceil((1 - TOLERANCE) * share));
        double high = Math.max(Math.max(1, Math.ceil(share - ROUNDING)), Math.floor((1 + TOLERANCE) * share));
        int count = count(host);
        double before = Math.max(0, Math.max(low - count, count - high));
        double after = Math.max(0, Math.max(low - count - change, count + change - high));
        return (after * after - before * before) / share;
    }

    /** Whether a step between these brokers does not raise the cost. */
    boolean allows(Host from, Host to) {
        return cost(from, -1) + cost(to, 1) < EPSILON;
    }

    /** Whether a step between two of these brokers may lower the cost. */
    boolean isUneven(List<Host> hosts) {
        double giving = Double.POSITIVE_INFINITY;
        double taking = Double.POSITIVE_INFINITY;
        for (Host host : hosts) {
            giving = Math.min(giving, cost(host, -1));
            taking = Math.min(taking, cost(host, 1));
        }
        return giving + taking < -EPSILON;
    }

    /**
     * Whether a step makes it more even.
     *
     * @param begun whether a step has lowered the cost. Then it goes on within the ranges
     */
    boolean wants(Host from, Host to, boolean begun) {
        return level(from, -1) > level(to, 1) + EPSILON && cost(from, -1) + cost(to, 1) < (begun ? EPSILON : -EPSILON);
    }

    /** A broker's count as a part of its share, halfway through a change. */
    double level(Host host, int change) {
        return (count(host) + change / 2.0) / share(host);
    }

    boolean areOnOppositeSides(Host from, Host to) {
        return count(from) > share(from) && count(to) < share(to);
    }
}
