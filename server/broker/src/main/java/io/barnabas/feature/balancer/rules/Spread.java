package io.barnabas.feature.balancer.rules;

import java.util.Arrays;
import java.util.List;

/**
 * The numbers of one topic's replicas, or of its leaders, on the brokers. Each broker has a range: its share, rounded down and up, or
 * 10 % around it if that is more. A count outside the range has a cost that grows with the square of the distance. The planner lowers
 * the sum of these costs, and its later goals never raise it. So the goals cannot undo each other, even where racks put the ranges
 * out of reach.
 */
final class Spread {
    /** The spread of topics with one partition, which have nothing to spread. */
    static final Spread NONE = new Spread(0, false, 1, 1);

    private static final double TOLERANCE = 0.1;
    /** The margin in rounding a share, so that volumes of nearly the same size get the same range. */
    private static final double ROUNDING = 0.05;

    private static final double EPSILON = 1e-9;
    /**
     * The most brokers per partition for which a topic keeps a count for each broker. Smaller topics are counted on demand, so that the
     * memory does not grow with topics times brokers.
     */
    private static final int MAX_COUNTS_PER_PARTITION = 8;

    /** Whether no step can improve it before one of its partitions changes. */
    boolean settled;

    private final boolean leaders;
    private final int members;
    private final boolean indexed;
    /** If indexed, the count of each broker. Otherwise the numbers of the brokers, one for each replica or leader. */
    private int[] slots;

    private int total;

    /** A broker. */
    interface Member {
        /** Its number, from 0 on without gaps. */
        int number();

        /** Its capacity, as a multiple of the mean. */
        double weight();
    }

    /**
     * Creates a spread whose counts are 0.
     *
     * @param hosts the number of brokers
     * @param members the number of those that are not drained
     */
    Spread(int partitions, boolean leaders, int hosts, int members) {
        this.leaders = leaders;
        this.members = members;
        this.indexed = hosts <= MAX_COUNTS_PER_PARTITION * partitions;
        this.slots = new int[indexed ? hosts : partitions];
    }

    /**
     * Changes a broker's count.
     *
     * @param change -1, 0 or 1
     */
    void add(Member host, int change) {
        if (this == NONE) {
            return;
        }
        settled = false;
        if (indexed) {
            slots[host.number()] += change;
        } else if (change > 0) {
            slots = total < slots.length ? slots : Arrays.copyOf(slots, 2 * total);
            slots[total] = host.number();
        } else if (change < 0) {
            int slot = 0;
            while (slots[slot] != host.number()) {
                slot++;
            }
            slots[slot] = slots[total - 1];
        }
        total += change;
    }

    int count(Member host) {
        if (indexed) {
            return slots[host.number()];
        }
        int count = 0;
        for (int slot = 0; slot < total; slot++) {
            count += slots[slot] == host.number() ? 1 : 0;
        }
        return count;
    }

    /** A broker's fair count. Replicas follow the capacity of the disks. Leaders take no room. */
    double share(Member host) {
        return (leaders ? 1 : host.weight()) * total / members;
    }

    /** The change of the cost if a broker has this many more. */
    double cost(Member host, int change) {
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
    boolean allows(Member from, Member to) {
        return cost(from, -1) + cost(to, 1) < EPSILON;
    }

    /** Whether a step between two of these brokers may lower the cost. */
    boolean isUneven(List<? extends Member> hosts) {
        double giving = Double.POSITIVE_INFINITY;
        double taking = Double.POSITIVE_INFINITY;
        for (Member host : hosts) {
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
    boolean wants(Member from, Member to, boolean begun) {
        return level(from, -1) > level(to, 1) + EPSILON && cost(from, -1) + cost(to, 1) < (begun ? EPSILON : -EPSILON);
    }

    /** A broker's count as a part of its share, halfway through a change. */
    double level(Member host, int change) {
        return (count(host) + change / 2.0) / share(host);
    }

    boolean areOnOppositeSides(Member from, Member to) {
        return count(from) > share(from) && count(to) < share(to);
    }
}
