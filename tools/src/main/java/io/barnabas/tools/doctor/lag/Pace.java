package io.barnabas.tools.doctor.lag;

import java.util.List;
import java.util.TreeSet;

/** The speed of the producers and of one consumer in some partitions, in offsets per second. */
record Pace(List<Track> tracks, double producedPerSec, double consumedPerSec) {
    /** A shorter span would make the time between two samples a large error. */
    private static final long MIN_SPAN_MS = 4_000;

    /** Rates that differ by less than this factor count as equal. */
    private static final double TOLERANCE = 1.1;

    /**
     * Measures from the first commit to the last, because commits move in steps.
     *
     * @param tracks partitions with a commit
     * @return null without two commits that are far enough apart, and if the next one is overdue
     */
    static Pace of(List<Track> tracks, long nowMs) {
        TreeSet<Long> times = new TreeSet<>();
        tracks.forEach(track -> times.addAll(track.commits().keySet()));
        if (times.isEmpty()
                || times.last() - times.first() < MIN_SPAN_MS
                || !tracks.stream().allMatch(Track::isMeasurable)) {
            return null;
        }
        long consumed = 0;
        for (Track track : tracks) {
            Position first = track.at(times.first());
            if (!first.hasCommit()) {
                // Only the consumer knows where it has started, so its first commit is the start of the measurement.
                first = track.at(track.commits().firstKey());
            }
            consumed += track.last().committed() - first.committed();
        }
        if (tracks.stream()
                .allMatch(track ->
                        track.commits().isEmpty() || nowMs - track.commits().lastKey() >= track.patienceMs())) {
            return null;
        }
        return new Pace(
                tracks,
                tracks.stream().mapToDouble(Track::producedPerSec).sum(),
                1000.0 * consumed / (times.last() - times.first()));
    }

    static Pace sum(List<Pace> paces) {
        return new Pace(
                paces.stream().flatMap(pace -> pace.tracks.stream()).toList(),
                paces.stream().mapToDouble(Pace::producedPerSec).sum(),
                paces.stream().mapToDouble(Pace::consumedPerSec).sum());
    }

    Cause.Kind kind() {
        if (producedPerSec > consumedPerSec * TOLERANCE) {
            return Cause.Kind.TOO_SLOW;
        }
        return consumedPerSec > producedPerSec * TOLERANCE ? Cause.Kind.CATCHING_UP : Cause.Kind.STEADY_LAG;
    }

    /** For a consumer that is catching up: the time until the lag is gone at these rates. */
    long catchUpMs() {
        long lag = tracks.stream().mapToLong(track -> track.last().lag()).sum();
        return Math.round(1000.0 * lag / (consumedPerSec - producedPerSec));
    }
}
