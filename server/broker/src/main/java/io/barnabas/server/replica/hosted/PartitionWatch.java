package io.barnabas.server.replica.hosted;

import static java.util.Objects.requireNonNull;

import io.barnabas.partition.Partition;
import io.barnabas.server.replica.traffic.TrafficMetric;
import io.barnabas.server.replica.waiting.WaitList;
import io.barnabas.storage.log.FetchIsolation;
import org.jspecify.annotations.Nullable;

/** A hosted partition for a long-lived reader that serves consumers by its own rules. Thread-safe. */
public final class PartitionWatch {
    private final HostedPartition hosted;
    private volatile WaitList.@Nullable Ticket ticket;

    public PartitionWatch(HostedPartition hosted) {
        this.hosted = hosted;
    }

    public Partition partition() {
        return hosted.partition();
    }

    /**
     * Reports every later change of the role, the high watermark or the log start offset. Call once.
     *
     * @param listener runs on the thread that made the change, under a lock. It must not block
     */
    public void start(Runnable listener) {
        ticket = hosted.fetchWaits(FetchIsolation.HIGH_WATERMARK).join(index -> listener.run(), 0);
    }

    /** Ends the reports after a {@link #start}. */
    public void stop() {
        requireNonNull(ticket).leave();
    }

    /** Counts records that a response to a consumer contains. */
    public void onSent(int bytes) {
        hosted.traffic().mark(TrafficMetric.BYTES_OUT, bytes);
    }
}
