package io.barnabas.tools.console;

import io.barnabas.clients.consumer.Consumer;
import io.barnabas.clients.consumer.ConsumerConfig;
import io.barnabas.clients.consumer.ConsumerRecord;
import io.barnabas.common.Quantities;
import io.barnabas.common.TopicPartition;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.Tool;
import io.barnabas.tools.console.RangeReader.Range;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Finds records without a group: first the stored ones, and then new ones unless the search has an end.
 *
 * <p>Producers choose timestamps, so these can be in any order. That is why a search until a time reads to the end of each partition.
 */
final class Search {
    private static final long REFRESH_NS = TimeUnit.SECONDS.toNanos(5);

    private enum Phase {
        NEW,
        STORED,
        FOLLOWING,
        FINISHED
    }

    private final SearchOptions options;
    private final RecordSelection selection;
    private final SearchProgress progress;
    private final Tool tool;
    /** Where the new records of each partition begin. */
    private final Map<TopicPartition, Long> ends = new HashMap<>();

    private SearchScope scope;
    private RangeReader reader;
    private long refreshedNs;
    private Phase phase = Phase.NEW;
    /** Whether the search ends with the ranges that it reads now. */
    private boolean isFinal;
    /** Whether the records in those ranges were counted by the search for the last records. */
    private boolean isRepeat;

    private long offsetsToRead;
    private boolean hasGaps;

    Search(SearchOptions options, RecordSelection selection, SearchProgress progress, Tool tool) {
        this.options = options;
        this.selection = selection;
        this.progress = progress;
        this.tool = tool;
    }

    /** @param settings those of the consumer */
    void connect(Consumer<byte[], byte[]> consumer, ConsoleConsumerOptions source, Map<String, String> settings) {
        scope = new SearchScope(source, settings, consumer);
        long timeoutMs = Long.parseLong(
                settings.get(ConsumerConfig.DEFAULT_API_TIMEOUT_MS).trim());
        reader = new RangeReader(
                consumer,
                Duration.ofMillis(Math.min(timeoutMs, options.maxStallMs)),
                (partition, range) -> leftOut(partition, range, "were deleted before they were read"));
    }

    boolean isFinished() {
        return phase == Phase.FINISHED;
    }

    /** Whether it has reported records that it could not read. */
    boolean hasGaps() {
        return hasGaps;
    }

    /**
     * Returns the next matches. There are none if the search is finished, or has waited so long for new ones.
     *
     * @throws TerseException if the search cannot go on
     */
    List<ConsumerRecord<byte[], byte[]>> poll(Duration wait, int wanted) {
        List<ConsumerRecord<byte[], byte[]>> matches = new ArrayList<>();
        try {
            long idleSinceNs = System.nanoTime();
            do {
                boolean isWaiting = phase == Phase.FOLLOWING;
                step(matches, wanted);
                idleSinceNs = isWaiting ? idleSinceNs : System.nanoTime();
            } while (matches.isEmpty()
                    && !isFinished()
                    && (phase != Phase.FOLLOWING || System.nanoTime() - idleSinceNs < wait.toNanos()));
        } catch (RuntimeException e) {
            progress.erase();
            if (phase == Phase.STORED) {
                tool.err.println("The search has stopped before its end, so its result is incomplete.");
            }
            throw e instanceof FormatterUnavailableException ? new TerseException(e.getMessage()) : e;
        }
        if (matches.isEmpty()) {
            progress.erase();
        } else {
            progress.beforePrinting(matches.size());
        }
        return matches;
    }

    private void step(List<ConsumerRecord<byte[], byte[]>> matches, int wanted) {
        if (phase == Phase.NEW) {
            begin();
        } else if (reader.isDone() && isFinal) {
            scope.unstable()
                    .forEach((partition, range) -> leftOut(partition, range, "are in or after an open transaction"));
            if (!scope.unstable().isEmpty()) {
                tool.hint(
                        "--isolation-level read_uncommitted reads them, and also the records of aborted transactions.");
            }
            phase = Phase.FINISHED;
        } else if (reader.isDone()) {
            Map<TopicPartition, Range> endless = new HashMap<>();
            ends.forEach((partition, end) -> endless.put(partition, new Range(end, RangeReader.ENDLESS)));
            read(Phase.FOLLOWING, endless);
        } else if (phase == Phase.FOLLOWING && (isTimeUp() || System.nanoTime() - refreshedNs >= REFRESH_NS)) {
            refresh();
        } else {
            progress.show(this::status);
            for (ConsumerRecord<byte[], byte[]> record : reader.read()) {
                if (matches.size() < wanted && selection.matches(record, !isRepeat)) {
                    matches.add(record);
                }
            }
        }
    }

    private boolean isTimeUp() {
        return System.currentTimeMillis() >= selection.untilMs;
    }

    private void begin() {
        isFinal = options.untilEnd || isTimeUp();
        Map<TopicPartition, Range> stored = scope.stored(scope.partitions(), isFinal);
        phase = Phase.STORED;
        Map<TopicPartition, Range> ranges =
                options.last == null ? scope.fromStart(stored, selection.sinceMs, options.hasEnd()) : last(stored);
        ranges.forEach((partition, range) -> ends.put(partition, range.to()));
        read(Phase.STORED, ranges);
        isRepeat = options.last != null;
    }

    private Map<TopicPartition, Range> last(Map<TopicPartition, Range> stored) {
        LastRecords last = new LastRecords(options.last, stored);
        for (Map<TopicPartition, Range> windows = last.nextWindows();
                !windows.isEmpty();
                windows = last.nextWindows()) {
            reader.add(windows);
            while (!reader.isDone()) {
                progress.show(
                        () -> "Searched " + Quantities.count(selection.searched(), "record") + " back from the end");
                for (ConsumerRecord<byte[], byte[]> record : reader.read()) {
                    if (selection.matches(record, last.isNew(record))) {
                        last.add(record);
                    }
                }
            }
        }
        Map<TopicPartition, Range> ranges = new HashMap<>(stored);
        ranges.replaceAll((partition, range) -> new Range(last.start(partition), range.to()));
        return ranges;
    }

    /** Adds new partitions and topics, and sets the ends when the time of --until has come. */
    private void refresh() {
        isFinal = isTimeUp();
        Map<TopicPartition, Range> left = reader.left();
        Set<TopicPartition> partitions = new HashSet<>(scope.partitions());
        partitions.removeIf(partition -> !isFinal && left.containsKey(partition));
        Map<TopicPartition, Range> ranges = scope.stored(partitions, isFinal);
        ranges.replaceAll((partition, stored) ->
                new Range(left.getOrDefault(partition, stored).from(), isFinal ? stored.to() : RangeReader.ENDLESS));
        if (isFinal) {
            // A topic that was deleted has no end to wait for.
            left.keySet().forEach(partition -> ranges.putIfAbsent(partition, new Range(0, 0)));
        }
        read(isFinal ? Phase.STORED : Phase.FOLLOWING, ranges);
    }

    private void read(Phase next, Map<TopicPartition, Range> ranges) {
        phase = next;
        isRepeat = false;
        refreshedNs = System.nanoTime();
        reader.add(ranges);
        offsetsToRead = offsetsLeft();
    }

    private long offsetsLeft() {
        return reader.left().values().stream()
                .mapToLong(range -> range.to() - range.from())
                .sum();
    }

    private String status() {
        return "Searched " + Quantities.count(selection.searched(), "record")
                + (phase == Phase.FOLLOWING
                        ? ". Waiting for new ones; --until-end would stop"
                        : " (" + (int) (100 - 100.0 * offsetsLeft() / offsetsToRead) + "%)");
    }

    private void leftOut(TopicPartition partition, Range range, String why) {
        hasGaps = true;
        progress.erase();
        tool.err.println("Left out: the offsets " + range.from() + " to " + (range.to() - 1) + " of " + partition + " "
                + why + ".");
    }

    /** Prints the counts. */
    void report() {
        progress.erase();
        if (phase != Phase.NEW) {
            selection.report(tool);
        }
    }
}
