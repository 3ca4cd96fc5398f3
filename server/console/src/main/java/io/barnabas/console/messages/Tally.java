package io.barnabas.console.messages;

import io.barnabas.common.FieldFilter.Outcome;
import io.barnabas.common.search.Filter;
import io.barnabas.common.search.Message;
import io.barnabas.console.page.Format;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Counts the searched messages by their outcome. The steps of a search pass it on in their addresses, as {@code 5.80.2.0.0.0.3.0.0}. */
final class Tally {
    // The counts of matches that are left out follow those of the outcomes.
    private static final int ABORTED = Outcome.values().length;
    private static final int UNSTABLE = ABORTED + 1;
    /** The offsets from an open transaction on that were not searched. */
    private static final int UNCOUNTED = ABORTED + 2;

    private final long[] counts = new long[UNCOUNTED + 1];

    /** @throws NumberFormatException if the text is neither empty nor from {@link #text} */
    static Tally parse(String text) {
        Tally tally = new Tally();
        String[] numbers = text.isEmpty() ? new String[0] : text.split("[.]");
        for (int i = 0; i < Math.min(numbers.length, tally.counts.length); i++) {
            tally.counts[i] = Long.parseUnsignedLong(numbers[i]);
        }
        return tally;
    }

    String text() {
        return Arrays.stream(counts).mapToObj(Long::toString).collect(Collectors.joining("."));
    }

    void add(Outcome outcome) {
        counts[outcome.ordinal()]++;
    }

    /** Counts a match that is left out, because its transaction was aborted. */
    void addAborted() {
        counts[ABORTED]++;
    }

    /** Counts matches that are left out, because they are in or after an open transaction. */
    void addUnstable(long matches, long uncountedOffsets) {
        counts[UNSTABLE] += matches;
        counts[UNCOUNTED] += uncountedOffsets;
    }

    void add(Tally other) {
        Arrays.setAll(counts, i -> counts[i] + other.counts[i]);
    }

    /** A copy without the counts of another tally. */
    Tally without(Tally other) {
        Tally rest = new Tally();
        Arrays.setAll(rest.counts, i -> counts[i] - other.counts[i]);
        return rest;
    }

    Tally copy() {
        return without(new Tally());
    }

    /** A copy from before a message was found. Notes about records that are no data were not counted. */
    Tally before(Message found) {
        Tally earlier = copy();
        earlier.counts[Outcome.MATCH.ordinal()] -= found.value() == null ? 0 : 1;
        return earlier;
    }

    long total() {
        return Arrays.stream(counts, 0, ABORTED).sum();
    }

    /** A sentence about the matches that are left out because they are not committed; empty if there are none. */
    String leftOut() {
        List<String> phrases = new ArrayList<>();
        if (counts[ABORTED] > 0) {
            phrases.add(Format.count(counts[ABORTED], "message") + " of aborted transactions");
        }
        long unstable = counts[UNSTABLE] + counts[UNCOUNTED];
        if (unstable > 0) {
            phrases.add((counts[UNCOUNTED] > 0 ? "up to " : "") + Format.count(unstable, "message")
                    + " in or after an open transaction");
        }
        return phrases.isEmpty() ? "" : "Left out: " + String.join(", and ", phrases) + ".";
    }

    /** Says how many messages the filter has no result for, with one phrase for each reason. */
    List<String> skipped() {
        return Filter.skipped(counts);
    }
}
