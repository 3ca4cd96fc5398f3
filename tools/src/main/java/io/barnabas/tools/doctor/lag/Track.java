package io.barnabas.tools.doctor.lag;

import io.barnabas.common.TopicPartition;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The positions of one partition over time. */
final class Track {
    /** A consumer commits what it has polled a moment ago, so it has caught up if it commits the end of that time. */
    private static final long COMMIT_DELAY_MS = 2_000;

    /** The longest usual interval between commits, which is that of Kafka Connect. */
    private static final long RARE_COMMITS_MS = 60_000;

    final TopicPartition partition;

    private final NavigableMap<Long, Position> positions = new TreeMap<>();

    /** The times at which the commit had moved, and whether it had reached the end. */
    private final NavigableMap<Long, Boolean> commits = new TreeMap<>();

    private long longestPauseMs;

    /** @param samples the last of them has a position of the partition */
    Track(TopicPartition partition, List<Sample> samples) {
        this.partition = partition;
        for (Sample sample : samples) {
            Position position = sample.positions().get(partition);
            if (position == null) {
                continue;
            }
            long atMs = sample.atMs();
            if (!positions.isEmpty() && position.committed() != last().committed()) {
                longestPauseMs = Math.max(longestPauseMs, atMs - lastCommitMs());
                Position earlier = at(atMs - COMMIT_DELAY_MS);
                long end = position.next() > position.stableEnd() ? earlier.end() : earlier.stableEnd();
                commits.put(atMs, position.next() >= end);
            }
            positions.put(atMs, position);
        }
    }

    Position last() {
        return positions.lastEntry().getValue();
    }

    /** The position of that time, or the first one. */
    Position at(long atMs) {
        return positions.floorEntry(Math.max(atMs, positions.firstKey())).getValue();
    }

    NavigableMap<Long, Boolean> commits() {
        return commits;
    }

    private long lastCommitMs() {
        return commits.isEmpty() ? positions.firstKey() : commits.lastKey();
    }

    /** For how long the condition has been true without a break. */
    long durationMs(Predicate<Position> condition) {
        long sinceMs = positions.lastKey();
        for (var entry : positions.descendingMap().entrySet()) {
            if (!condition.test(entry.getValue())) {
                break;
            }
            sinceMs = entry.getKey();
        }
        return positions.lastKey() - sinceMs;
    }

    /** For how long the commit has stood still although there was something to read. */
    long stillMs() {
        return durationMs(each -> each.committed() == last().committed() && each.waiting() > 0);
    }

    /** For how long the group has waited for the same transaction. */
    long heldMs() {
        return durationMs(each -> each.isHeld() && each.stableEnd() == last().stableEnd());
    }

    /** The time without a commit that is still normal for this partition. */
    long patienceMs() {
        return Math.max(LagRules.PATIENCE_MS, 2 * longestPauseMs);
    }

    /** Whether records wait for certain. A lag of 1 is also what an application leaves that commits the offset of its last record. */
    boolean hasRecords() {
        Position last = last();
        if (!last.hasCommit()) {
            // The consumer may have started at the end, so only what has come since then waits for certain.
            return at(positions.lastKey() - LagRules.PATIENCE_MS).stableEnd() > at(0).stableEnd() + 1;
        }
        return last.waiting() > 1
                && (last.content() == Position.Content.RECORDS
                        || last.next() > last.stableEnd()
                        || last.waiting() > Position.MAX_MARKERS);
    }

    /** Whether the group was at the end, and its next commit is not overdue. */
    boolean isCaughtUp() {
        Position last = last();
        if (last.isHeld()) {
            // A transactional producer nearly always has an open transaction. It does no harm if the transactions end.
            return at(0).stableEnd() < last.stableEnd() && heldMs() < LagRules.PATIENCE_MS;
        } else if (last.waiting() == 0) {
            return true;
        }
        boolean wasAtEnd = !commits.isEmpty() && commits.lastEntry().getValue();
        boolean hadNothingToRead = positions.tailMap(lastCommitMs()).values().stream()
                .anyMatch(each -> each.waiting() == 0 && !each.isHeld());
        return (wasAtEnd || hadNothingToRead) && stillMs() < (commits.size() == 1 ? RARE_COMMITS_MS : patienceMs());
    }

    boolean wasOutOfRange() {
        return positions.values().stream().anyMatch(Position::isOutOfRange);
    }

    /** Whether the commit has only moved forward through existing records, so that it shows the speed of a consumer. */
    boolean isMeasurable() {
        return !wasOutOfRange()
                && commits.keySet().stream()
                        .allMatch(atMs -> at(atMs).committed() > at(atMs - 1).committed());
    }

    double producedPerSec() {
        long spanMs = positions.lastKey() - positions.firstKey();
        return spanMs == 0 ? 0 : 1000.0 * (last().end() - at(0).end()) / spanMs;
    }
}
