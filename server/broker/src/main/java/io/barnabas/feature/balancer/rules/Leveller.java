package io.barnabas.feature.balancer.rules;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Evens out one kind of load among brokers, or among log directories. It acts when one of them is more than 10 % from the mean,
 * and stops at 5 %, so that a cluster at the limit does not move data all the time. Every step lowers the variance, so it ends.
 * Loads are divided by weights before they are compared.
 *
 * @param <B> what has the load
 */
final class Leveller<B> {
    private static final double TRIGGER_SHARE = 0.1;
    /** The heaviest step, as a share of the gap between two members. A heavier step would do little more than swap the roles of the two. */
    private static final double MAX_SHARE_OF_GAP = 0.75;

    private final List<B> members;
    private final ToLongFunction<B> load;
    private final ToDoubleFunction<B> weight;
    private final String what;
    private final double mean;
    private final double trigger;
    private boolean begun;

    /** Tries to shift load. */
    @FunctionalInterface
    interface Step<B> {
        /** Shifts load from one member to another. Returns false if no partition can go that way. */
        boolean take(B from, B to, Amount amount, String reason);
    }

    /** A member during {@link #level}. */
    private final class Bin {
        final B member;
        final int number;
        final double firstDistance;
        final String reason;
        /** The numbers of the bins to which it cannot give. */
        final BitSet refused = new BitSet();

        double current;

        Bin(B member, int number) {
            this.member = member;
            this.number = number;
            this.current = scaled(member);
            this.firstDistance = Math.abs(current - mean);
            this.reason = describe(member);
        }
    }

    /**
     * Creates a leveller for the present mean.
     *
     * @param members all that count for the mean
     * @param weight its share of the load; the mean is 1
     * @param floor smaller distances from the mean never count
     * @param what the name of the load, such as "bytes"
     */
    Leveller(List<B> members, ToLongFunction<B> load, ToDoubleFunction<B> weight, long floor, String what) {
        this.members = members;
        this.load = load;
        this.weight = weight;
        this.what = what;
        this.mean = members.stream().mapToLong(load).average().orElse(0);
        this.trigger = Math.max(TRIGGER_SHARE * mean, (double) floor);
    }

    private double scaled(B member) {
        return load.applyAsLong(member) / weight.applyAsDouble(member);
    }

    /** The load that a member lacks to its share. Negative if it has more. */
    double deficit(B member) {
        return mean * weight.applyAsDouble(member) - load.applyAsLong(member);
    }

    /** The most load that can go from one member to another without taking one of them out of the band. */
    double slack(B from, B to) {
        return Math.min(
                band() * weight.applyAsDouble(from) - deficit(from), band() * weight.applyAsDouble(to) + deficit(to));
    }

    /** The distance from the mean at which it stops. */
    private double band() {
        return trigger / 2;
    }

    /** The members that are too far from the mean. */
    Stream<B> outliers() {
        return members.stream().filter(member -> Math.abs(scaled(member) - mean) > trigger);
    }

    /** A clause such as "broker 1 has 33 % more bytes than the mean". */
    String describe(B member) {
        double distance = scaled(member) - mean;
        if (distance == -mean) {
            return member + " has no " + what;
        }
        return member + " has " + Math.round(100 * Math.abs(distance) / mean) + " % "
                + (distance > 0 ? "more " : "fewer ") + what + " than the mean"
                + (Math.abs(weight.applyAsDouble(member) - 1) > 0.01 ? ", for its capacity" : "");
    }

    /** Lets it act between 5 and 10 % from the mean too, as it does after its own first step. */
    Leveller<B> begun(boolean earlier) {
        begun = earlier;
        return this;
    }

    /** Whether there may be work for {@link #level}. */
    boolean isUneven(Predicate<B> active) {
        return members.stream().filter(active).anyMatch(member -> Math.abs(scaled(member) - mean) > limit());
    }

    /**
     * The distance from the mean above which it acts. Only a step that is possible ends the wait for the trigger. A member that cannot be
     * helped does not.
     */
    private double limit() {
        return begun ? band() : trigger;
    }

    /**
     * Shifts load among the active members.
     *
     * @param sameSide whether it may also shift among those above, or among those below the mean. That helps where racks or full
     *     volumes make the mean unreachable
     * @return whether it has changed anything
     */
    boolean level(Predicate<B> active, boolean sameSide, Step<B> step) {
        if (!isUneven(active)) {
            return false;
        }
        List<Bin> bins = new ArrayList<>();
        members.stream().filter(active).forEach(member -> bins.add(new Bin(member, bins.size())));
        boolean changed = sweep(bins, false, step);
        return (sameSide && sweep(bins, true, step)) || changed;
    }

    private boolean sweep(List<Bin> bins, boolean sameSide, Step<B> step) {
        Comparator<Bin> lowestFirst =
                Comparator.<Bin>comparingDouble(bin -> bin.current).thenComparingInt(bin -> bin.number);
        BitSet finished = new BitSet();
        boolean changed = false;
        bins.sort(lowestFirst);
        int highest = bins.size() - 1;
        while (highest > 0) {
            Bin from = bins.get(highest);
            if (!finished.get(from.number) && give(from, bins, sameSide, step)) {
                if (!begun) {
                    finished.clear();
                }
                begun = true;
                changed = true;
                bins.sort(lowestFirst);
                highest = bins.size() - 1;
            } else {
                finished.set(from.number);
                highest--;
            }
        }
        return changed;
    }

    /** Takes one step to the lowest bin that accepts one. */
    private boolean give(Bin from, List<Bin> bins, boolean sameSide, Step<B> step) {
        double above = from.current - mean;
        for (Bin to : bins) {
            double below = mean - to.current;
            double gap = above + below;
            boolean opposite = above > 0 && below > 0;
            if (gap <= limit() || (!opposite && !sameSide)) {
                return false;
            }
            if (Math.max(above, below) <= limit() || from.refused.get(to.number)) {
                continue;
            }
            double fromWeight = weight.applyAsDouble(from.member);
            double toWeight = weight.applyAsDouble(to.member);
            double equalizing = gap / (1 / fromWeight + 1 / toWeight);
            double enough = opposite ? Math.min(above * fromWeight, below * toWeight) : equalizing;
            Amount amount = new Amount(enough, enough, MAX_SHARE_OF_GAP * 2 * equalizing, !begun);
            String reason = from.firstDistance >= to.firstDistance ? from.reason : to.reason;
            if (step.take(from.member, to.member, amount, reason)) {
                from.current = scaled(from.member);
                to.current = scaled(to.member);
                return true;
            }
            from.refused.set(to.number);
        }
        return false;
    }
}
