package io.barnabas.console.history;

import io.barnabas.console.groups.Lag;

/**
 * The growth of a group's lag over consecutive readings that each were higher than the one before.
 *
 * @param lag the last reading
 * @param from the lag at the first of these readings, in messages
 * @param fromMs the time of the first of these readings
 * @param toMs the time of the last one
 */
public record LagGrowth(String group, Lag lag, long from, long fromMs, long toMs) {
    /** @param last null at the first reading of the group */
    static LagGrowth after(LagGrowth last, String group, Lag lag, long nowMs) {
        return last != null && lag.value() > last.lag.value()
                ? new LagGrowth(group, lag, last.from, last.fromMs, nowMs)
                : new LagGrowth(group, lag, lag.value(), nowMs, nowMs);
    }

    public long durationMs() {
        return toMs - fromMs;
    }
}
