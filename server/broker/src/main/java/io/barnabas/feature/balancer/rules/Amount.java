package io.barnabas.feature.balancer.rules;

import io.barnabas.feature.balancer.rules.Placement.Part;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * How much weight one step should shift, in bytes or in bytes per second.
 *
 * @param aim the best weight, at most {@code enough}
 * @param enough a heavier step overshoots
 * @param most a heavier step does not help
 * @param first whether it would start the levelling. It then has to be twice as heavy as the lightest later step, so that a step that
 *     the last plan has just rejected is not taken after a little growth
 */
record Amount(double aim, double enough, double most, boolean first) {
    /** Steps below this share of the mean weight are not worth a reassignment. */
    private static final double MIN_SHARE = 0.1;

    Amount atMost(double limit) {
        return new Amount(Math.min(aim, limit), Math.min(enough, limit), Math.min(most, limit), first);
    }

    Amount aimingAt(double weight) {
        return new Amount(Math.min(weight, enough), enough, most, first);
    }

    /**
     * Picks the allowed partition that fits best. It overshoots only if there is no other.
     *
     * @param parts the lightest first
     * @param total their weight
     */
    @Nullable
    Part pick(List<Part> parts, long total, ToLongFunction<Part> weight, Predicate<Part> allowed) {
        double least = least(total, parts.size());
        if (least > most) {
            return null;
        }
        int start = firstAtLeast(parts, weight, Math.max(aim, least));
        int up = start;
        for (; up < parts.size() && weight.applyAsLong(parts.get(up)) <= enough; up++) {
            if (allowed.test(parts.get(up))) {
                return parts.get(up);
            }
        }
        for (int down = start - 1; down >= 0 && weight.applyAsLong(parts.get(down)) >= least; down--) {
            if (allowed.test(parts.get(down))) {
                return parts.get(down);
            }
        }
        for (; up < parts.size() && weight.applyAsLong(parts.get(up)) <= most; up++) {
            if (allowed.test(parts.get(up))) {
                return parts.get(up);
            }
        }
        return null;
    }

    /** The lightest step that is worth taking from this many partitions with this total weight. */
    double least(long total, int count) {
        return Math.max(1, (first ? 2 : 1) * MIN_SHARE * total / Math.max(1, count));
    }

    static int firstAtLeast(List<Part> parts, ToLongFunction<Part> weight, double least) {
        int low = 0;
        int high = parts.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (weight.applyAsLong(parts.get(middle)) < least) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
