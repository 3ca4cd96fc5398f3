package io.barnabas.storage.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.concurrent.Loop;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Detects that the disk of a log directory does not respond. Threads mark their operations with {@link #begin} and {@link #end}. A long
 * operation alone proves nothing, so it starts a probe: a small write with an fsync. A slow probe alone proves nothing either while
 * appends succeed, because it may wait behind the flush of gigabytes. A directory without appends is probed periodically.
 *
 * <p>The operation and the probe may wait for the same slow fsync. So a directory in which appends complete is not stalled. It still hangs
 * after the time-out, because the page cache of a dead disk takes some writes too.
 *
 * <p>Time is counted in calls of {@link #tick}, so a pause of the whole process does not count.
 */
public final class DiskWatch {
    /** The interval between calls of {@link #tick}. */
    public static final long TICK_MS = 500;

    private static final long STALL_MS = 3_000;
    private static final long IDLE_PROBE_MS = 10_000;
    private static final long READ_GRACE_MS = 10_000;

    /** The operations of one thread. Only that thread writes to it while the disk is healthy, so threads do not contend. */
    private static final class Slot {
        private final Thread thread = Thread.currentThread();
        /** Counts the begins and ends of outermost operations, so it is odd during one. */
        private final AtomicLong sequence = new AtomicLong();

        /** The time for which the current operation does not count. Writing the sequence publishes it. */
        private long graceMs;

        private int depth;
        private long sequenceAtTick;
        private long runningMs;
    }

    private final Queue<Slot> slots = new ConcurrentLinkedQueue<>();
    private final ThreadLocal<Slot> ownSlot = ThreadLocal.withInitial(this::newSlot);
    private volatile DiskState state = DiskState.RESPONSIVE;
    private volatile boolean mayBlock;
    private volatile boolean hasProgress;
    private volatile boolean isProbing;

    @GuardedBy("this")
    private long probeMs;
    /** The time since the last append, or the start of the last probe. */
    @GuardedBy("this")
    private long quietMs;

    private Slot newSlot() {
        Slot slot = new Slot();
        slots.add(slot);
        return slot;
    }

    /**
     * Marks the begin of an operation that clients wait for. Call {@link #end} on the same thread, in a {@code finally} block. Operations
     * may be nested. Neither method takes a lock, reads a clock, or allocates after a thread's first call.
     */
    public void begin() {
        begin(0);
    }

    /** As {@link #begin}, for a large read. That takes seconds on a busy disk, which is no reason to probe it or to move its appends. */
    void beginRead() {
        begin(READ_GRACE_MS);
    }

    private void begin(long graceMs) {
        Slot slot = ownSlot.get();
        if (slot.depth++ == 0) {
            slot.graceMs = graceMs;
            slot.sequence.lazySet(slot.sequence.get() + 1);
        }
    }

    /** Marks the end of an operation, whatever its result. */
    public void end() {
        Slot slot = ownSlot.get();
        if (--slot.depth == 0) {
            slot.sequence.lazySet(slot.sequence.get() + 1);
        }
    }

    /** Reports a completed write. */
    public void onProgress() {
        if (!hasProgress) {
            hasProgress = true;
        }
    }

    public DiskState state() {
        return state;
    }

    /** Whether the next write may wait, because an operation or a probe does. It is true seconds before the disk counts as stalled. */
    public boolean mayBlock() {
        return mayBlock;
    }

    /**
     * Updates the state. It never waits for the disk.
     *
     * @param timeoutMs the time without progress after which the disk hangs
     * @param prober runs the probe on a thread that may wait
     */
    public synchronized void tick(long timeoutMs, Executor prober, Runnable probe) {
        long operationMs = longestOperationMs();
        boolean probeWaits = isProbing;
        probeMs = probeWaits ? probeMs + TICK_MS : 0;
        quietMs = hasProgress ? 0 : quietMs + TICK_MS;
        hasProgress = false;

        long stalledMs = Math.min(quietMs, Math.min(probeMs, operationMs));
        long silentMs = Math.min(probeMs, Math.max(operationMs, quietMs));
        // Only the probe ends a hang, because the page cache of a dead disk still takes some writes.
        if (silentMs >= timeoutMs || (probeWaits && state == DiskState.HANGING)) {
            state = DiskState.HANGING;
        } else {
            state = stalledMs >= STALL_MS ? DiskState.STALLED : DiskState.RESPONSIVE;
        }
        mayBlock = operationMs > 0 || silentMs > TICK_MS || state.isStalled();

        if (!probeWaits && (operationMs > 0 || quietMs >= IDLE_PROBE_MS)) {
            quietMs = 0;
            isProbing = true;
            Loop.tryExecute(prober, () -> {
                try {
                    probe.run();
                } finally {
                    isProbing = false;
                }
            });
        }
    }

    @GuardedBy("this")
    private long longestOperationMs() {
        slots.removeIf(slot -> !slot.thread.isAlive());
        long longestMs = 0;
        for (Slot slot : slots) {
            long sequence = slot.sequence.get();
            slot.runningMs = sequence % 2 == 1 && sequence == slot.sequenceAtTick ? slot.runningMs + TICK_MS : 0;
            slot.sequenceAtTick = sequence;
            longestMs = Math.max(longestMs, slot.runningMs - slot.graceMs);
        }
        return longestMs;
    }
}
