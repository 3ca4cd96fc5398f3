package io.barnabas.server.replica.append;

import io.barnabas.server.replica.hosted.HostedPartition;
import io.barnabas.server.replica.hosted.PartitionOwner;
import io.barnabas.server.replica.hosted.ProducerMemory;
import io.barnabas.server.replica.hosted.WaitingAppends;
import io.barnabas.storage.log.DiskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Groups the appends of producers to one partition. Requests that arrive in the same round of a network thread are
 * appended together, because a few large writes cost half as much as many small ones. Under light load each request is
 * appended alone.
 */
public final class AppendQueue implements WaitingAppends, Runnable {
    /** The number of waiting appends from which markers are refused, and producers need room as on a stalled disk. */
    private static final int MAX_WAITING = PartitionOwner.MAX_WAITING_EVENTS;

    private static final int MAX_GROUP_BYTES = 1024 * 1024;

    /**
     * The size from which a batch of the {@link ValidationPool} is written by a thread of the log directory. The pool can validate such
     * batches faster than one network thread can both read and write them, so that its other connections would wait again.
     */
    private static final int LARGE_BYTES = 64 * 1024;

    private final HostedPartition hosted;
    private final List<AppendCheck> checks;
    private final PendingVerifications verifications;
    private final PendingDuplicates duplicates;
    private final Queue<PartitionAppend> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger size = new AtomicInteger();

    /**
     * @param producerMemory the first check of every append, because the later ones may remember its producer
     * @param refusals shared by all partitions
     */
    public AppendQueue(HostedPartition hosted, ProducerMemory producerMemory, RefusedFirstBatches refusals) {
        this.hosted = hosted;
        this.verifications = new PendingVerifications(hosted);
        this.duplicates = new PendingDuplicates(hosted);
        this.checks = List.of(
                append -> append.checkProducerMemory(producerMemory, refusals),
                refusals,
                new PendingDecompression(hosted),
                new PendingSchemas(hosted),
                verifications);
    }

    /** The queue with which the partition was made. */
    static AppendQueue of(HostedPartition hosted) {
        return (AppendQueue) hosted.appends();
    }

    /** The checks that an append must pass, in this order. */
    List<AppendCheck> checks() {
        assert hosted.owner().isCurrent();
        return checks;
    }

    /** Refused batches that may be in the log already. */
    PendingDuplicates duplicates() {
        assert hosted.owner().isCurrent();
        return duplicates;
    }

    /**
     * Adds an append. It runs at the end of this iteration of the event loop, together with those that wait already.
     *
     * @param turnEnd runs what it is given after the connections that are ready now
     * @return false if there is no room for it to wait; the append is dropped then
     */
    boolean add(PartitionAppend append, Executor turnEnd) {
        boolean isLong = size.get() >= MAX_WAITING;
        if (append.isMarker() ? isLong : (isLong || hosted.isStalled()) && !append.tryWaitForDisk()) {
            return false;
        }
        boolean isLarge = append.decompressed() != null && append.sizeInBytes() >= LARGE_BYTES;
        // Add the append before counting it, so that every counted append is in the queue.
        waiting.add(append);
        if (size.getAndIncrement() == 0) {
            try {
                turnEnd.execute(isLarge ? () -> hosted.executeOnDiskThread(this) : () -> hosted.executeAlways(this));
            } catch (RejectedExecutionException e) {
                // The network threads are stopping, so this iteration is the last one.
                hosted.executeAlways(this);
            }
        }
        return true;
    }

    @Override
    public void onDiskState(DiskState state) {
        if (state == DiskState.HANGING) {
            refuseWaiting();
        } else if (state == DiskState.STALLED) {
            // Frees the request memory that they share with other requests, as far as they find other room.
            waiting.forEach(PartitionAppend::tryWaitForDisk);
        }
    }

    @Override
    public void onRoleChange() {
        verifications.onRoleChange();
    }

    /** Refuses the appends that wait, so that their requests release their memory. Thread-safe. */
    private void refuseWaiting() {
        for (PartitionAppend append = waiting.poll(); append != null; append = waiting.poll()) {
            size.decrementAndGet();
            append.refuseForHang();
        }
    }

    @Override
    public void flush() {
        if (size.get() > 0) {
            hosted.executeAlways(this);
        }
    }

    /** Appends what waits, up to a size or a marker. */
    @Override
    public void run() {
        assert hosted.owner().isCurrent();
        // The count is negative for a moment if refuseWaiting takes an append before add has counted it.
        int counted = Math.max(0, size.get());
        int taken = 0;
        long bytes = 0;
        List<PartitionAppend> group = new ArrayList<>(counted);
        while (taken < counted && bytes < MAX_GROUP_BYTES) {
            PartitionAppend append = waiting.poll();
            if (append == null) {
                // The others have been refused meanwhile.
                break;
            }
            taken++;
            bytes += append.sizeInBytes();
            if (append.runChecks()) {
                group.add(append);
                bytes += append.decompressedBytes();
            }
            if (append.isMarker()) {
                // The checks of later batches must see that the transaction has ended.
                break;
            }
        }
        try {
            PartitionAppend.appendAll(hosted, group);
            hosted.countProducers();
        } finally {
            // Only an append to an empty queue starts a run, so the rest needs one from here, also after a failure.
            if (size.addAndGet(-taken) > 0) {
                hosted.executeAlways(this);
            }
        }
    }
}
