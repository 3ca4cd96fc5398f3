package io.barnabas.tools.topicbackup;

import io.barnabas.common.record.Record;
import io.barnabas.tools.Report;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Finds the runs that ended before a time, although the clock of the backup's machine may have been behind. No API
 * tells a client the brokers' time, so the records' timestamps are the only other evidence.
 */
final class RunClock {
    private final BackupStore store;
    private final long untilMs;

    /** @param untilMs the largest long if there is no point in time */
    RunClock(BackupStore store, long untilMs) {
        this.store = store;
        this.untilMs = untilMs;
    }

    /** Returns the runs, the oldest first. It passes on a sentence if the clock and the selected records disagree. */
    List<Run> endedBefore(List<Run> runs, Predicate<String> isSelected, Consumer<String> notes) throws IOException {
        List<Run> ended = runs.stream().filter(run -> run.endedMs() <= untilMs).toList();
        List<String> late = new ArrayList<>();
        while (untilMs < Long.MAX_VALUE && !ended.isEmpty()) {
            Run last = ended.get(ended.size() - 1);
            List<SavedTopic> topics = store.topics(last.id()).values().stream()
                    .filter(topic -> last.has(topic.name()) && isSelected.test(topic.name()))
                    .filter(topic -> !topic.name().equals(last.schemasTopic()))
                    .toList();
            if (!isLate(last, topics, runs)) {
                List<String> withLater = topics.stream()
                        .filter(topic -> topic.chunks().stream().anyMatch(chunk -> chunk.maxTimestamp() > untilMs))
                        .map(SavedTopic::name)
                        .toList();
                if (!withLater.isEmpty()) {
                    notes.accept("RECORDS WITH TIMESTAMPS AFTER --until ARE RESTORED, because run " + last.id()
                            + " ended before that time and has them: " + Report.some(withLater)
                            + ". If the backup's clock was behind, choose an older run with --run.");
                }
                break;
            }
            late.add(0, last.id());
            ended = ended.subList(0, ended.size() - 1);
        }
        if (!late.isEmpty()) {
            notes.accept("THE BACKUP'S CLOCK SEEMS TO HAVE BEEN BEHIND. These runs end with records from after --until,"
                    + " so they count as later runs: " + Report.some(late)
                    + ". If the producers' clocks were wrong instead, --run restores a whole run.");
        }
        return ended;
    }

    /**
     * One producer with a wrong clock must not discredit a run. So at least half of the partitions to which a run has
     * added records must be ahead of its clock.
     */
    private boolean isLate(Run last, List<SavedTopic> topics, List<Run> runs) throws IOException {
        List<Chunk> tails = topics.stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> !partition.chunks().isEmpty())
                .map(partition -> partition.chunks().get(partition.chunks().size() - 1))
                .toList();
        for (Chunk tail : tails) {
            if (tail.maxTimestamp() > untilMs) {
                long endedMs = runs.stream()
                        .filter(run -> run.id().equals(tail.run()))
                        .findFirst()
                        .orElse(last)
                        .endedMs();
                List<Chunk> ofRun = tails.stream()
                        .filter(each -> each.run().equals(tail.run()))
                        .toList();
                long ahead = ofRun.stream()
                        .filter(each -> each.maxTimestamp() > endedMs)
                        .count();
                if ((endedMs > untilMs || 2 * ahead >= ofRun.size()) && lastTimestamp(tail) > untilMs) {
                    return true;
                }
            }
        }
        return false;
    }

    private long lastTimestamp(Chunk chunk) throws IOException {
        long[] last = {-1};
        try {
            store.read(List.of(chunk), batch -> {
                for (Record record : batch) {
                    last[0] = record.timestamp();
                }
            });
            return last[0];
        } catch (UnusableException e) {
            return chunk.maxTimestamp();
        }
    }
}
