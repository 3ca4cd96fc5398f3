package io.barnabas.server.fetcher;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Loop;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;

/**
 * The partitions of one fetcher that wait for the throttle. They resume in turns, and only as many at a time as the throttle has room
 * for. All at once would get a large response, and the fetcher's in-sync partitions would wait until it is appended.
 *
 * <p>It is used only on the fetcher's loop.
 */
final class ThrottledPartitions<P extends ThrottledPartitions.Candidate> {
    /** A partition that may have to wait. */
    interface Candidate {
        TopicPartition topicPartition();

        /** Whether it has all committed records. It never waits then. */
        boolean isCaughtUp();

        /** Whether its role has ended. */
        boolean isReleased();
    }

    /** The time between two checks of the throttle. It does not grow, because the unused rate would come as a burst later. */
    static final int CHECK_INTERVAL_MS = 20;

    private final FollowerThrottle throttle;
    private final int fetchMaxBytes;
    private final ScheduledExecutorService loop;
    private final Consumer<List<P>> resume;
    private final Set<P> waiting = new LinkedHashSet<>();
    private boolean checkScheduled;

    /**
     * @param fetchMaxBytes the bytes that one partition gets with a fetch
     * @param resume fetches partitions again
     */
    ThrottledPartitions(
            FollowerThrottle throttle, int fetchMaxBytes, ScheduledExecutorService loop, Consumer<List<P>> resume) {
        this.throttle = throttle;
        this.fetchMaxBytes = fetchMaxBytes;
        this.loop = loop;
        this.resume = resume;
    }

    /** Whether the partition has to wait before its next fetch. */
    boolean mustWait(P partition) {
        return isLimited(partition) && throttle.availableBytes() < 0;
    }

    private boolean isLimited(P partition) {
        return !partition.isCaughtUp() && throttle.isThrottled(partition.topicPartition());
    }

    /** Lets the partition wait behind the others. */
    void add(P partition) {
        waiting.add(partition);
        maybeScheduleCheck();
    }

    /** Shortens the wait of a fetch while partitions wait here. They resume only with the next fetch, and would pile up until then. */
    int limitWaitMs(int maxWaitMs) {
        return waiting.isEmpty() ? maxWaitMs : Math.min(maxWaitMs, CHECK_INTERVAL_MS);
    }

    private void maybeScheduleCheck() {
        if (!checkScheduled && !waiting.isEmpty()) {
            checkScheduled = true;
            Loop.trySchedule(loop, this::check, CHECK_INTERVAL_MS);
        }
    }

    private void check() {
        checkScheduled = false;
        waiting.removeIf(Candidate::isReleased);
        List<P> resumed = new ArrayList<>();
        long availableBytes = throttle.availableBytes();
        for (Iterator<P> each = waiting.iterator(); each.hasNext(); ) {
            P partition = each.next();
            boolean limited = isLimited(partition);
            if (!limited || availableBytes >= 0) {
                availableBytes -= limited ? fetchMaxBytes : 0;
                each.remove();
                resumed.add(partition);
            }
        }
        maybeScheduleCheck();
        resume.accept(resumed);
    }
}
