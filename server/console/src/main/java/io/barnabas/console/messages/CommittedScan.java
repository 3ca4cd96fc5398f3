package io.barnabas.console.messages;

import io.barnabas.common.fetch.CommittedFilter;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.InvalidRecordException;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.search.CommitState;
import io.barnabas.common.search.Filter;
import io.barnabas.common.search.Message;
import io.barnabas.common.search.MessageDecoder;
import io.barnabas.console.page.Format;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Finds the messages that a consumer with {@code read_committed} gets, and counts the other matches. Not thread-safe. */
public final class CommittedScan {
    private static final int FETCH_BYTES = 256 << 10;

    private final MessageSearch search;
    private final String topic;
    private final Budget budget;
    private final BatchSearch batches;
    private final MessageDecoder decoder;
    private final Tally tally = new Tally();
    /** The partitions in which the scan has reached an open transaction. */
    private final Set<Integer> blocked = new HashSet<>();

    private final List<String> gaps = new ArrayList<>();
    private long aborted;
    private long unstable;

    /** A leader or the schema registry has failed. The message is for the user. */
    public static final class FetchException extends Exception {
        private static final long serialVersionUID = 1L;

        FetchException(String message) {
            super(message);
        }
    }

    /** @param maxMs the time for all reads together, from now on */
    public CommittedScan(MessageSearch search, String topic, Filter filter, long maxMs) {
        this.search = search;
        this.topic = topic;
        this.budget = search.newBudget(Download.MAX_BYTES, maxMs);
        this.batches = new BatchSearch(filter, Message.MAX_WHOLE_FIELD_BYTES, budget);
        this.decoder = filter.decoder();
    }

    /**
     * Fetches once, and searches the records.
     *
     * @param to the offset after the last one that counts
     * @param found takes a message, or a note about unreadable ones, and returns whether it wants more
     * @return the first offset that was not searched
     */
    public long read(int partition, long from, long to, Predicate<Message> found) throws FetchException {
        Fetched fetched = fetch(partition, from, true);
        long end = Math.min(to, fetched.lastStableOffset());
        if (from >= end) {
            blocked.add(partition);
            return from;
        }
        long next = search(partition, fetched, from, end, tally, found);
        // Nobody could send the skipped messages later without sending the others again.
        if (!decoder.problems().isEmpty()) {
            throw new FetchException(decoder.problems().get(0));
        }
        return next;
    }

    /** Counts the matches from an open transaction on. The leader does not say which of them are committed. */
    public void countUnstable(int partition, long from, long to) throws FetchException {
        long position = from;
        while (position < to && !isSpent()) {
            position = search(partition, fetch(partition, position, false), position, to, new Tally(), message -> {
                unstable++;
                return true;
            });
        }
    }

    private Fetched fetch(int partition, long offset, boolean readCommitted) throws FetchException {
        Fetched fetched = search.fetch(topic, partition, offset, FETCH_BYTES, readCommitted);
        if (fetched == null || fetched.error() != Errors.NONE) {
            throw unreadable(
                    partition,
                    offset,
                    fetched == null
                            ? "Its leader does not answer."
                            : fetched.error().message());
        }
        budget.onFetched(fetched.records().sizeInBytes());
        return fetched;
    }

    private long search(int partition, Fetched fetched, long from, long to, Tally counts, Predicate<Message> found)
            throws FetchException {
        if (fetched.records().firstBatch() == null) {
            if (search.mayBeRemote(topic, partition, from)) {
                return from;
            }
            gaps.add("offsets " + from + " to " + (to - 1) + " of partition " + partition);
            return to;
        }
        CommittedFilter committed = new CommittedFilter(fetched.aborted());
        long position = from;
        try {
            for (RecordBatch batch : fetched.records().batches()) {
                Predicate<Message> taker = committed.accepts(batch) ? found : message -> countAborted();
                if (!batch.isControlBatch()
                        && !batches.search(partition, batch, CommitState.COMMITTED, position, to, counts, taker)) {
                    return Math.min(to, Math.max(position, batches.nextOffset()));
                }
                position = Math.max(position, batch.nextOffset());
            }
        } catch (CorruptRecordException | InvalidRecordException e) {
            // Behind a damaged marker, it is unknown which messages are committed.
            throw unreadable(partition, position, e.getMessage());
        }
        return Math.min(to, position);
    }

    private FetchException unreadable(int partition, long offset, String reason) {
        return new FetchException(
                "Partition " + partition + " of " + topic + " cannot be read at offset " + offset + ". " + reason);
    }

    private boolean countAborted() {
        aborted++;
        return true;
    }

    /** Whether the scan has used up its time or its bytes. */
    public boolean isSpent() {
        return budget.isSpent();
    }

    /** Whether an open transaction keeps {@link #read} from advancing. */
    public boolean isBlocked(int partition) {
        return blocked.contains(partition);
    }

    /** Says which messages were left out, with one text for each reason. */
    public List<String> leftOut() {
        List<String> texts = new ArrayList<>();
        if (aborted > 0) {
            texts.add("Left out: " + Format.count(aborted, "message") + " of aborted transactions.");
        }
        if (!blocked.isEmpty()) {
            texts.add("Left out for now: " + (isSpent() ? "at least " : "") + Format.count(unstable, "message")
                    + " in or after an open transaction.");
        }
        if (!tally.skipped().isEmpty()) {
            texts.add("Left out, because the filter skipped them: " + String.join(", ", tally.skipped()) + ".");
        }
        if (!gaps.isEmpty()) {
            texts.add("The leaders returned nothing for " + String.join(", ", gaps)
                    + ". Unless compaction has removed these messages, reload this page.");
        }
        return texts;
    }
}
