package io.barnabas.tools.doctor.lag;

import io.barnabas.clients.admin.ConsumerGroupState;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The rebalances that the samples show. A short one falls between two samples, but it leaves other member ids or a new group epoch.
 *
 * @param count a rebalance lasts until the group is stable, so the restart of an only member counts once
 * @param settled the samples since the last rebalance; empty while one is going on
 * @param runningMs for how long the group has been rebalancing without a break
 */
record Rebalances(int count, int joined, int left, List<Sample> settled, long runningMs) {
    static Rebalances of(List<Sample> samples) {
        int joined = 0;
        int left = 0;
        int count = 0;
        int settledFrom = 0;
        boolean isInside = false;
        Sample before = samples.get(0);
        for (int i = 0; i < samples.size(); i++) {
            Sample sample = samples.get(i);
            int arrivals = onlyIn(sample, before);
            int departures = onlyIn(before, sample);
            if (sample.isRebalancing()
                    || arrivals + departures > 0
                    || !sample.group().groupEpoch().equals(before.group().groupEpoch())) {
                count += isInside ? 0 : 1;
                isInside = true;
                settledFrom = sample.isRebalancing() ? i + 1 : i;
            }
            isInside &= sample.group().state() != ConsumerGroupState.STABLE;
            joined += arrivals;
            left += departures;
            before = sample;
        }
        int runningFrom = samples.size() - 1;
        while (runningFrom > 0
                && before.isRebalancing()
                && samples.get(runningFrom - 1).isRebalancing()) {
            runningFrom--;
        }
        return new Rebalances(
                count,
                joined,
                left,
                samples.subList(settledFrom, samples.size()),
                before.atMs() - samples.get(runningFrom).atMs());
    }

    private static int onlyIn(Sample one, Sample other) {
        Set<String> ids = new HashSet<>(one.memberIds());
        ids.removeAll(other.memberIds());
        return ids.size();
    }

    /** The restart of one member causes two rebalances, in which one member leaves. */
    boolean areRepeated() {
        return count >= 3 || (count == 2 && left >= 2 && joined >= 1);
    }
}
