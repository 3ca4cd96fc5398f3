package io.barnabas.console.action;

import io.barnabas.common.Time;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.common.search.Message;
import io.barnabas.console.action.MessageSending.Content;
import io.barnabas.console.action.MessageSending.Target;
import io.barnabas.console.action.ReplaySelection.Entry;
import io.barnabas.console.messages.CommittedScan;
import io.barnabas.console.messages.CommittedScan.FetchException;
import io.barnabas.console.page.Format;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the selected messages again, and sends them. A batch has only consecutive messages, and is sent after the previous one was
 * acknowledged. So the sent messages are always the first ones, and one offset for each partition says where to continue.
 */
final class ReplayTransfer {
    private static final int MAX_BATCH_BYTES = 256 << 10;

    private final List<Entry> entries;
    private final String topic;
    private final MessageSending sending;
    private final Time time;

    private RecordBatchBuilder batch = new RecordBatchBuilder(Compression.NONE);
    private int batchPartition;
    private int sent;
    private int unknown;

    /** @param topic the target */
    ReplayTransfer(List<Entry> entries, String topic, MessageSending sending, Time time) {
        this.entries = entries;
        this.topic = topic;
        this.sending = sending;
        this.time = time;
    }

    /** Stops with an exception at the first problem. Call once, with a scan that has no filter. */
    void run(CommittedScan scan, Target target) throws FetchException {
        while (next() != null && !scan.isSpent()) {
            Entry first = next();
            long position = scan.read(first.partition(), first.offset(), Long.MAX_VALUE, found -> add(found, target));
            if (first.equals(next()) && (position > first.offset() || scan.isBlocked(first.partition()))) {
                throw changed();
            }
        }
        flush();
        if (next() != null) {
            throw new ActionException("Sending has reached the limits of one confirmation.");
        }
    }

    /** The first message that is neither sent nor in the batch; null if there is none. */
    private Entry next() {
        int index = sent + batch.count();
        return index < entries.size() ? entries.get(index) : null;
    }

    private boolean add(Message message, Target target) {
        if (message.offset() < next().offset()) {
            return true;
        }
        if (!message.isWhole() || !Entry.of(message).equals(next())) {
            throw changed();
        }
        ReplaySelection.check(message, target);
        Content content = new Content(message);
        int partition = target.partitionFor(message);
        // The second batch header in this sum leaves room for the deltas of offset and timestamp.
        int bytes = batch.uncompressedSizeInBytes() + content.batch(0).sizeInBytes();
        if (partition != batchPartition || bytes > Math.min(MAX_BATCH_BYTES, target.maxBatchBytes())) {
            flush();
        }
        batchPartition = partition;
        content.appendTo(batch, time.milliseconds());
        return next() != null && next().partition() == message.partition();
    }

    private ActionException changed() {
        return new ActionException("The message at " + next().place() + " was deleted or replaced since the preview.");
    }

    private void flush() {
        if (batch.isEmpty()) {
            return;
        }
        try {
            sending.produce(topic, batchPartition, batch.build());
        } catch (UnknownOutcomeException e) {
            unknown = batch.count();
            throw e;
        }
        sent += batch.count();
        batch = new RecordBatchBuilder(Compression.NONE);
    }

    /** The number of acknowledged messages. */
    int sent() {
        return sent;
    }

    /** The number of messages after the sent ones that may be stored too. */
    int unknown() {
        return unknown;
    }

    /** Says what was sent. */
    List<String> notes() {
        List<String> notes = new ArrayList<>();
        notes.add("Sent " + Format.count(sent) + " of " + Format.count(entries.size(), "message") + places(0, sent)
                + ".");
        if (unknown > 0) {
            notes.add("Not acknowledged: " + Format.count(unknown, "message") + places(sent, sent + unknown)
                    + ". Partition " + batchPartition + " of " + topic
                    + " gets either all of them or none. Look there before you continue.");
        }
        return notes;
    }

    private String places(int from, int to) {
        return from == to
                ? ""
                : ", from " + entries.get(from).place() + " to "
                        + entries.get(to - 1).place();
    }
}
