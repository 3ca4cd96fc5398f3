package io.barnabas.server.network.memory;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Time;
import io.barnabas.common.metrics.Meter;
import io.barnabas.server.security.KafkaPrincipal;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The memory that large requests of all connections share while they arrive, and until they are answered if they still
 * need their bytes. Thread-safe. It takes no lock while there is enough memory.
 *
 * <p>These rules prevent many large requests, or a single huge one, from blocking the others:
 * <ol>
 *   <li>Requests of up to 64 KiB are not counted while they arrive, so they never wait for larger ones. The first 16
 *       KiB of a larger request are not counted either, unless other requests wait.
 *   <li>A larger request reserves memory step by step while its bytes arrive, as long as half of the memory is free. After that it
 *       reserves its whole size at once. Otherwise slow senders would fill the memory with parts of requests, and all wait for the rest.
 *       If there is no memory, its connection stops reading and waits in a queue. Users take turns there, so that one
 *       whose many requests wait for a busy thread or a slow disk does not hold up the others.
 *   <li>The first connection in the queue may exceed the capacity, one at a time, until it has released its memory or
 *       the capacity suffices again. So a partly read request can always be completed. At most the capacity plus one
 *       request of the maximum size is in use.
 *   <li>While connections wait, the {@code ConnectionSweeper} closes a connection that holds memory and makes no
 *       progress for some seconds. So clients that announce much and send little cannot block the others. The time in the
 *       queue does not count.
 * </ol>
 */
public final class RequestMemory {
    private static final long MIN_CAPACITY = 8L * 1024 * 1024;
    private static final int SHARE_OF_DIRECT_MEMORY = 4;
    /** The announced size of an unusually large request is believed up to the capacity divided by this. */
    private static final int BELIEVED_PARTS = 8;

    private final long capacity;
    private final Time time;
    private final Meter depletedNs = new Meter("time", TimeUnit.NANOSECONDS);
    private final AtomicLong used = new AtomicLong();

    /** The waiting leases by {@link MemoryLease#turn}. The first user is served next, and then moves to the end. */
    @GuardedBy("queue")
    private final Map<Object, Queue<MemoryLease>> queue = new LinkedHashMap<>();

    private volatile int waiting;
    private volatile @Nullable MemoryLease overdraft;

    @GuardedBy("queue")
    private long firstWaitsSinceNs;

    RequestMemory(long capacity, Time time) {
        this.capacity = capacity;
        this.time = time;
    }

    /**
     * What {@code queued.max.request.bytes} is when it is not set (Kafka: unlimited): a quarter of the direct memory
     * the JVM may use, and at least 8 MiB. It decides how many slow senders are read at the same time.
     */
    static long defaultCapacity(long maxDirectMemoryBytes) {
        return Math.max(MIN_CAPACITY, maxDirectMemoryBytes / SHARE_OF_DIRECT_MEMORY);
    }

    /** Bytes granted at this moment. */
    public long usedBytes() {
        return used.get();
    }

    /** The bytes that can be granted without an overdraft. */
    public long capacity() {
        return capacity;
    }

    /** Connections that wait. */
    int waiting() {
        return waiting;
    }

    /** Time in which connections waited, nanoseconds. */
    public Meter depletedNs() {
        return depletedNs;
    }

    /** Whether a connection waits. */
    boolean hasWaiting() {
        return waiting > 0;
    }

    /** Whether a connection of another user waits. */
    boolean hasWaitingExcept(KafkaPrincipal user) {
        synchronized (queue) {
            return queue.values().stream()
                    .anyMatch(leases -> !leases.element().user.equals(user));
        }
    }

    /** The bytes that a request of {@code wholeBytes} reserves in all when its buffer grows to {@code bufferBytes}. */
    int reservationFor(int bufferBytes, int wholeBytes) {
        if (used.get() + bufferBytes <= capacity / 2) {
            return bufferBytes;
        }
        long believedBytes = Math.max(Integer.BYTES + MemoryPools.MAX_USUAL_BYTES, capacity / BELIEVED_PARTS);
        return (int) Math.max(bufferBytes, Math.min(wholeBytes, believedBytes));
    }

    /** Whether more than half of the capacity is used. */
    public boolean isScarce() {
        return used.get() > capacity / 2;
    }

    /** Whether the used memory exceeds the capacity. */
    boolean isExceeded() {
        return used.get() > capacity;
    }

    /** Counts bytes that are held already; never refused. */
    void add(long bytes) {
        used.addAndGet(bytes);
    }

    /** Grants the bytes, or queues the lease and calls {@link MemoryLease#onGranted} later. */
    boolean reserve(MemoryLease lease, long bytes) {
        if (waiting == 0 && tryAdd(bytes)) {
            return true;
        }
        synchronized (queue) {
            // Counted before the second try, so that a release after this try sees a waiting lease.
            waiting++;
            if (overdraft == lease) {
                used.addAndGet(bytes);
            } else if (!queue.isEmpty() || !tryAdd(bytes)) {
                if (overdraft != null) {
                    if (queue.isEmpty()) {
                        firstWaitsSinceNs = time.nanoseconds();
                    }
                    lease.wantedBytes = bytes;
                    queue.computeIfAbsent(lease.turn, first -> new ArrayDeque<>(1))
                            .add(lease);
                    return false;
                }
                overdraft = lease;
                used.addAndGet(bytes);
            }
            waiting--;
            return true;
        }
    }

    /** Releases bytes and grants them to waiting leases. */
    void release(MemoryLease lease, long bytes) {
        used.addAndGet(-bytes);
        if (waiting > 0 || overdraft != null) {
            grant(lease);
        }
    }

    /** Forgets a lease that waits. */
    void cancel(MemoryLease lease) {
        synchronized (queue) {
            Queue<MemoryLease> leases = queue.get(lease.turn);
            if (leases != null && leases.remove(lease)) {
                if (leases.isEmpty()) {
                    queue.remove(lease.turn);
                }
                onRemoved();
            }
        }
    }

    @GuardedBy("queue")
    private void onRemoved() {
        waiting--;
        if (queue.isEmpty()) {
            depletedNs.mark(time.nanoseconds() - firstWaitsSinceNs);
        }
    }

    private void grant(MemoryLease releasing) {
        synchronized (queue) {
            if (!isExceeded() || (overdraft == releasing && releasing.heldBytes() == 0)) {
                overdraft = null;
            }
            while (!queue.isEmpty()) {
                Queue<MemoryLease> leases = queue.values().iterator().next();
                MemoryLease first = leases.element();
                if (!tryAdd(first.wantedBytes)) {
                    if (overdraft != null) {
                        return;
                    }
                    overdraft = first;
                    used.addAndGet(first.wantedBytes);
                }
                leases.remove();
                queue.remove(first.turn);
                if (!leases.isEmpty()) {
                    queue.put(first.turn, leases);
                }
                onRemoved();
                first.onGranted();
            }
        }
    }

    @SuppressWarnings("GuardedBy") // it does not read the queue
    boolean holdsLock() {
        return Thread.holdsLock(queue);
    }

    private boolean tryAdd(long bytes) {
        long before = used.get();
        while (before + bytes <= capacity) {
            if (used.compareAndSet(before, before + bytes)) {
                return true;
            }
            before = used.get();
        }
        return false;
    }
}
