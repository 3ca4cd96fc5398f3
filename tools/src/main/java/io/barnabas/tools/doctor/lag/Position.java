package io.barnabas.tools.doctor.lag;

/**
 * The offsets of a partition in one sample.
 *
 * @param committed the group's commit, or {@link #NO_COMMIT}
 * @param stableEnd the last stable offset, at which the first open transaction begins
 * @param content what lies between the commit and the last stable offset
 */
record Position(long committed, long start, long stableEnd, long end, Content content) {
    static final long NO_COMMIT = -1;

    /** Up to this lag, only a fetch tells whether records wait. A larger lag is taken to have records. */
    static final long MAX_MARKERS = 1_000;

    enum Content {
        UNKNOWN,
        RECORDS,
        /** Transaction markers and aborted records. */
        ONLY_MARKERS
    }

    Position with(Content found) {
        return new Position(committed, start, stableEnd, end, found);
    }

    boolean hasCommit() {
        return committed != NO_COMMIT;
    }

    /** The first offset that the group has not committed and that still exists. */
    long next() {
        return Math.max(committed, start);
    }

    /** For a partition without a commit, this is all that it holds. */
    long lag() {
        return Math.max(0, end - next());
    }

    boolean isLagKnown() {
        return hasCommit() || lag() == 0;
    }

    /** The offset that a consumer can reach. One that has passed the last stable offset does not use {@code read_committed}. */
    long reachable() {
        return next() > stableEnd ? end : stableEnd;
    }

    /** The part of the lag that a consumer could read now. */
    long waiting() {
        return content == Content.ONLY_MARKERS ? 0 : Math.max(0, reachable() - next());
    }

    /** Whether the group has read everything before an open transaction. */
    boolean isHeld() {
        return lag() > 0 && waiting() == 0 && stableEnd < end;
    }

    boolean isOutOfRange() {
        return hasCommit() && (committed < start || committed > end);
    }
}
