package io.barnabas.console.action;

import io.barnabas.common.search.Message;
import io.barnabas.console.action.MessageSending.Content;
import io.barnabas.console.action.MessageSending.Target;
import io.barnabas.console.messages.CommittedScan;
import io.barnabas.console.messages.CommittedScan.FetchException;
import io.barnabas.console.messages.SearchRange;
import io.barnabas.console.page.Format;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The offsets of the messages that one confirmation sends, in the order of partitions and offsets. It keeps no content. */
final class ReplaySelection {
    static final int MAX_MESSAGES = 10_000;
    /** The limit for the messages without compression. The message that exceeds it is the last one. */
    static final long MAX_BYTES = 100_000_000;

    private final SearchRange range;
    /** The first offset of each partition that was not searched. */
    private final Map<Integer, Long> positions;

    private final List<Entry> entries = new ArrayList<>();
    private long bytes;
    private int tombstones;
    private long inexact;
    private String firstInexact;

    /** @param checksum reveals another message at the same offset, as after an unclean leader election */
    record Entry(int partition, long offset, int checksum) {
        static Entry of(Message message) {
            return new Entry(message.partition(), message.offset(), new Content(message).checksum());
        }

        String place() {
            return ReplaySelection.place(partition, offset);
        }
    }

    /** Searches the range up to the limits. */
    ReplaySelection(SearchRange range, CommittedScan scan, Target target) throws FetchException {
        this.range = range;
        positions = new TreeMap<>(range.starts());
        for (int partition : range.ends().keySet()) {
            long end = range.ends().get(partition);
            while (positions.get(partition) < end && !isFull() && !scan.isSpent() && !scan.isBlocked(partition)) {
                positions.put(
                        partition, scan.read(partition, positions.get(partition), end, found -> add(found, target)));
            }
        }
        // Counting comes last, so that it takes no time from messages that can be sent.
        for (int partition : range.ends().keySet()) {
            if (scan.isBlocked(partition)) {
                scan.countUnstable(
                        partition, positions.get(partition), range.ends().get(partition));
            }
        }
    }

    private boolean add(Message message, Target target) {
        if (!message.isWhole()) {
            if (inexact++ == 0) {
                firstInexact = place(message.partition(), message.offset());
            }
            return true;
        }
        check(message, target);
        entries.add(Entry.of(message));
        bytes += new Content(message).batch(0).sizeInBytes();
        tombstones += message.value().size() < 0 ? 1 : 0;
        return !isFull();
    }

    /** Checks that the message suits the target, and names it if it does not. */
    static void check(Message message, Target target) {
        try {
            target.check(message);
        } catch (ActionException e) {
            throw new ActionException(
                    "The message at " + place(message.partition(), message.offset()) + ": " + e.getMessage());
        }
    }

    private static String place(int partition, long offset) {
        return "offset " + offset + " of partition " + partition;
    }

    boolean isFull() {
        return entries.size() == MAX_MESSAGES || bytes >= MAX_BYTES;
    }

    List<Entry> entries() {
        return entries;
    }

    int tombstones() {
        return tombstones;
    }

    /** Says how many messages cannot be copied exactly. */
    Optional<String> leftOut() {
        return Optional.ofNullable(firstInexact)
                .map(first -> "Left out: " + Format.count(inexact, "message")
                        + " that the console cannot copy exactly, the first at " + first
                        + ". The unreadable rest of a batch counts as one.");
    }

    /** The part of the range that remains after the first {@code sent} messages. */
    SearchRange rest(int sent) {
        Map<Integer, Long> next = new TreeMap<>(positions);
        entries.subList(sent, entries.size()).forEach(entry -> next.merge(entry.partition, entry.offset, Math::min));
        return range.from(next);
    }

    /** For each partition: its number, the count of messages, and their first and last offset. */
    List<List<String>> rows() {
        List<List<String>> rows = new ArrayList<>();
        entries.stream()
                .collect(Collectors.groupingBy(
                        Entry::partition, TreeMap::new, Collectors.summarizingLong(Entry::offset)))
                .forEach((partition, offsets) -> rows.add(List.of(
                        partition.toString(),
                        Format.count(offsets.getCount()) + " from offset " + offsets.getMin() + " to "
                                + offsets.getMax())));
        return rows;
    }
}
